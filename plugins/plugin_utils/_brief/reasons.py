# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turns the result of a failed task into text. The text has each reason that Ansible's default callback prints, once."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

import yaml
from ansible.executor.task_result import CallbackTaskResult
from ansible_collections.aurora.cluster.plugins.plugin_utils._errors.disks import TAKES_NOTHING, advise_on_disk

CHANNELS = ("stdout", "module_stdout", "stderr", "module_stderr")
# Keys of a result that are printed in another form, or that give no reason.
SHOWN = {*CHANNELS, "stdout_lines", "stderr_lines", "msg", "reason", "cmd", "exception", "failed_when_result"}
NO_REASON = {
    *(
        "changed",
        "failed",
        "skipped",
        "unreachable",
        "invocation",
        "diff",
        "warnings",
        "deprecations",
        "start",
        "end",
        "delta",
    ),
    *("ansible_facts", "ansible_loop", "ansible_loop_var", "ansible_index_var", "evaluated_to"),
    *("argument_spec_data", "validate_args_context"),
}
# What Ansible puts around a reason, or in the place of one.
FILLER = re.compile(
    r"((Task|Module|Action) failed|Unknown error|One or more items failed|All items completed)([.:]\s*|$)"
)
NO_MESSAGE = "The task failed without an error message. Run again with -v for details."


def is_in(part: str, text: str) -> bool:
    """Tell whether a text contains a part as whole words, so that a1 is not in a10."""
    return re.search(rf"(?<![\w/-]){re.escape(part)}(?![\w/-]|\.\w)", text) is not None


def _remove_filler(message: object) -> str:
    text = "\n".join(map(str, message)) if isinstance(message, list) else str(message or "").strip()
    while found := FILLER.match(text):
        text = text[found.end() :]
    return text


def _list_causes(event: Any, origin: str | None) -> Iterator[str]:
    """Yield the messages of an exception and of its causes. Since ansible-core 2.19, they are not all in `msg`.

    origin: the place in a playbook of the whole task, which its name already identifies.
    """
    yield _remove_filler(event.msg)
    for other in event.events or ():
        yield from _list_causes(other, origin)
    if event.chain and event.chain.follow:
        yield from _list_causes(event.chain.event, origin)
    yield event.help_text or ""
    if (place := event.formatted_source_context) and place != origin:
        yield place.splitlines()[0]


def _list_details(result: CallbackTaskResult, has_message: bool) -> Iterator[str]:
    """Yield the other keys of a result, such as the body of an HTTP error."""
    data, task = result.result, result.task
    if data.get("failed_when_result") is True:
        yield f"failed_when is true: {' and '.join(map(str, task.failed_when))}"
    if task.until and data.get("attempts"):
        yield f"until is false: {' and '.join(map(str, task.until))}"
    # This collection's modules put the whole reason into their message. Their other keys are data.
    if has_message and task.action.startswith("aurora.cluster.") and not data.get("failed_when_result"):
        return
    hidden = SHOWN | NO_REASON | {data.get("ansible_loop_var"), data.get("ansible_index_var")}
    if "results" in data and task.loop is not None:
        hidden.add("results")
    rest = {key: value for key, value in data.items() if key not in hidden and not str(key).startswith("_ansible_")}
    if rest := {key: value for key, value in rest.items() if value not in (None, "", [], {})}:
        plain = json.loads(json.dumps(rest, default=str))
        yield yaml.safe_dump(plain, allow_unicode=True, sort_keys=False, width=float("inf")).rstrip()


def _explain_disk(data: Mapping[str, Any]) -> str:
    """Return the message for a disk that has kept Ansible from starting a module, or ""."""
    said = "\n".join(str(data.get(key) or "") for key in ("msg", "module_stderr", "module_stdout"))
    # Without pipelining, Ansible creates a directory and copies the module there. With it, the module unpacks itself.
    is_start = (
        data.get("unreachable")
        or ("failed to transfer file" in said and "/ansible-tmp-" in said)
        or ("module_stderr" in data and "_ansiballz_main" in said and "run_module" not in said)
    )
    if not is_start or not (full := TAKES_NOTHING.search(said)):
        return ""
    return f"Ansible cannot run a task on the machine, because {advise_on_disk(full[0])}."


def _describe_result(result: CallbackTaskResult) -> str:
    data = result.result
    if "censored" in data:  # the exception may quote a secret, so it is left out too
        return str(data["censored"])
    if disk := _explain_disk(data):
        return disk
    parts = [_remove_filler(data.get("msg")), _remove_filler(data.get("reason"))]
    if result.exception:
        event = result.exception.event
        causes = list(_list_causes(event, event.formatted_source_context))
        # The innermost place is the most exact.
        outer = [cause for cause in causes if cause.startswith("Origin: ")][1:]
        parts += [cause for cause in causes if cause not in outer or causes.count(cause) > 1]
    parts += _list_details(result, any(parts))
    if command := data.get("cmd"):
        parts.append(" ".join(map(str, command)) if isinstance(command, list) else str(command))
    parts += [str(data.get(channel) or "").strip("\r\n") for channel in CHANNELS]
    kept: list[str] = []
    for part in parts:
        if part.strip() and not is_in(part.strip().removesuffix("."), "\n".join(kept)):
            kept.append(part.rstrip())
    return "\n".join(kept)


def _find_label(item: Mapping[str, Any]) -> str:
    return "" if "censored" in item else str(item.get("_ansible_item_label", item.get("item", "")))


def describe_failure(result: CallbackTaskResult, items: Sequence[CallbackTaskResult] = ()) -> str:
    """Return why a task failed. `items` are the failed items of its loop."""
    labels: dict[str, list[str]] = {}
    for item in items:
        labels.setdefault(_describe_result(item) or NO_MESSAGE, []).append(_find_label(item.result))
    texts = []
    for text, names in labels.items():
        named = not any(names) or (len(names) == 1 and is_in(names[0], text.partition("\n")[0]))
        texts.append(text if named else f"{', '.join(names)}: {text}")
    # The loop itself can fail too, for example in the template of a label.
    if (own := _describe_result(result)) and own not in labels:
        texts.append(own)
    return "\n".join(texts) or NO_MESSAGE
