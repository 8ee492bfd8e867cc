# SPDX-License-Identifier: GPL-3.0-or-later
"""What `aurora` and `aurora-admin` share: the command line with its help, and how a program ends."""

import argparse
import contextlib
import json
import logging
import os
import pkgutil
import re
import sys
import textwrap
from collections.abc import Callable, Sequence
from typing import Any, NoReturn, TextIO

from ... import VERSION
from ...common import shell
from ..exit_codes import BAD_COMMAND, BAD_PARAMETER, INTERRUPTED, UNKNOWN, Exit
from . import completion
from .terminal import make_safe

Commands = dict[str, tuple[Callable[[argparse.Namespace], object], dict[str, Any]]]
COMPLETION = {"help": "Print the script for Bash completion.", "more": 'For ~/.bashrc: eval "$(aurora completion)"'}
WIDTH = 100
ENDLESS = ("logs",)  # commands that only print, and end when nobody reads any more
VERBATIM = ("run", "diff")  # commands that pass on the output of a program that the user chose
FORMATTED = ("query",)  # commands that print in the user's format, and make only the values safe


def discard(stream: TextIO) -> None:
    """Send the stream's further output nowhere, including Python's own flush at the end."""
    os.dup2(os.open(os.devnull, os.O_WRONLY), stream.fileno())


class Output:
    """A stream that outlives its reader, so that `| head` neither stops a change halfway nor hides its exit code."""

    def __init__(self, stream: TextIO, verbatim: bool) -> None:
        self.stream, self.verbatim = stream, verbatim

    def __getattr__(self, name: str) -> Any:
        return getattr(self.stream, name)

    def write(self, text: str) -> int:
        try:
            self.stream.write(text if self.verbatim else make_safe(text))  # a status may quote a task
        except BrokenPipeError:
            discard(self.stream)
        return len(text)

    def flush(self) -> None:
        try:
            self.stream.flush()
        except BrokenPipeError:
            discard(self.stream)


def outlive_readers(stack: contextlib.ExitStack, verb: str) -> None:
    if sys.stdout:  # None if the shell has closed it
        stack.enter_context(contextlib.redirect_stdout(Output(sys.stdout, verb in VERBATIM + FORMATTED)))
    if sys.stderr:
        stack.enter_context(contextlib.redirect_stderr(Output(sys.stderr, verb in VERBATIM)))


def selection(text: str) -> str:
    """Return an argument that selects something. Schedulers take an empty one for everything."""
    if not text.replace(",", " ").strip():
        raise argparse.ArgumentTypeError("must not be empty")
    return text.strip()


class Parser(argparse.ArgumentParser):
    below: Sequence[str] = ()  # the commands of a program or a group

    def error(self, message: str) -> NoReturn:
        if message.endswith("required: verb"):
            self.print_help()
            raise Exit(BAD_PARAMETER, f"{self.prog}: choose one of these commands")
        if unknown := re.match(r"argument verb: invalid choice: '(.*?)'", message):
            raise Exit(BAD_COMMAND, f"{self.prog}: unknown command {unknown[1]}{shell.suggest(unknown[1], self.below)}")
        raise Exit(BAD_PARAMETER, f"{self.prog}: {message}")

    def parse_known_args(self, *given: Any, **more: Any) -> Any:
        options, rest = super().parse_known_args(*given, **more)
        if rest:  # here, where the options of the command are known
            names = [name for action in self._actions for name in action.option_strings]
            self.error(f"unrecognized arguments: {' '.join(rest)}{shell.suggest(rest[0].partition('=')[0], names)}")
        return options, rest


def describe(paragraphs: list[str], examples: list[str]) -> dict[str, Any]:
    """Return the settings of a parser with these texts."""
    return {
        "description": "\n\n".join(textwrap.fill(text, WIDTH) for text in paragraphs if text),
        "epilog": "\n  ".join(["examples:", *examples]) if examples else None,
        "formatter_class": argparse.RawDescriptionHelpFormatter,
        "allow_abbrev": False,
    }


def add_commands(parser: Parser, texts: dict[str, Any], noun: str = "") -> Any:
    """Let the parser take the commands of this group, or all commands, and list them in its help."""
    prefix = f"{noun} " if noun else ""
    listed = {title.removeprefix(prefix): said["help"] for title, said in texts.items() if title.startswith(prefix)}
    lines = [f"  {title:{max(map(len, listed))}}  {text}" for title, text in listed.items()]
    parser.below = [*dict.fromkeys([*(title.split()[0] for title in listed), *listed])]
    parser.usage = "%(prog)s COMMAND [ARGUMENT ...]"
    parser.description = "\n".join([f"{parser.description}\n\ncommands (each has --help):", *lines])
    return parser.add_subparsers(prog=parser.prog, dest="verb", required=True, help=argparse.SUPPRESS)


def make_parser(prog: str, commands: Commands) -> Parser:
    """commands: NAME or NOUN NAME -> (function of the options, its arguments as argparse has them)."""
    texts = json.loads(pkgutil.get_data(__package__, f"help_{prog}.json") or b"")
    about = {**texts["commands"], "completion": COMPLETION}
    parser = Parser(prog=prog, **describe([texts["about"]], texts["examples"]))
    parser.add_argument("--version", action="version", version=VERSION, help="print the version and exit")
    nouns = {"": add_commands(parser, about)}
    for title, (function, arguments) in {**commands, "completion": (lambda _given: print(shell.SCRIPT), {})}.items():
        (noun, _space, name), said = title.rpartition(" "), about[title]
        if noun not in nouns:
            nouns[noun] = add_commands(nouns[""].add_parser(noun, **describe([texts["groups"][noun]], [])), about, noun)
        examples = [f"{prog} {title} {words}" for words in said.get("examples", [])]
        command = nouns[noun].add_parser(name, **describe([said["help"], said.get("more", "")], examples))
        command.set_defaults(run=function, arguments=arguments)
        for argument, settings in arguments.items():
            text = said.get("arguments", {}).get(argument) or texts["arguments"][argument]
            text += " (default: %(default)s)" if settings.get("default") and "(default" not in text else ""
            names = [] if "dest" in settings and argument.isupper() else argument.split()
            command.add_argument(*names, **settings, help=text)
    return parser


def run(prog: str, commands: Commands, read: Callable[[list[str]], list[str]] = list) -> None:
    """The program. read translates a legacy command line."""
    words = sys.argv[1:]
    named = {title: command for title, command in commands.items() if title.split() == words[:2]}
    parser = make_parser(prog, named or commands)  # to build the parsers of all commands takes a tenth of a start
    shell.answer_bash(parser, completion.list_values)
    only_prints, output = True, contextlib.ExitStack()  # as --help does
    try:
        try:
            options = parser.parse_args(read([*words[1:], "--help"] if words[:1] == ["help"] else words))
            if not (only_prints := options.verb in ENDLESS):
                outlive_readers(output, options.verb)
            options.run(options)
        finally:
            print(end="", flush=True)
    except Exit as error:
        print(error, file=sys.stderr)
        sys.exit(error.code)
    except OSError as error:  # of the output
        discard(sys.stdout)
        if "--exit-code" in words:  # 1 would mean a difference
            print(f"{prog}: {error}", file=sys.stderr)
            sys.exit(UNKNOWN)
        sys.exit(0 if only_prints and isinstance(error, BrokenPipeError) else f"{prog}: {error}")
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)  # as shells say it
    except Exception as error:
        logging.exception("unexpected error: %s", error)
        sys.exit(UNKNOWN)
    finally:
        output.close()
