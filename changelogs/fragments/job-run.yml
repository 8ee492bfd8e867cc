---
bugfixes:
  - aurora client - ``aurora job run`` succeeded although a full disk on the agent had lost a part of the output. It now fails.
    This needs the new executor, so run ``site``.
  - aurora client - ``aurora job run`` dropped its input without a word. It now refuses an unread file, and warns of other input that has data.
    If the command needs no input, add ``</dev/null``. ``aurora task run`` warns too.
  - aurora client - ``aurora job run`` fails if the command has removed its log files.
    With a closed standard error, it no longer mixes messages into its output.
  - executor - the last status of a task names the processes whose output the agent could not write, and ``aurora task logs`` prints a note.
  - executor - the scheduler no longer repeats the command of ``aurora job run`` if the agent's disk is full at the command's end.
