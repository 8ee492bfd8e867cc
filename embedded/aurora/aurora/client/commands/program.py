# SPDX-License-Identifier: GPL-3.0-or-later
"""What `aurora` and `aurora-admin` share: the command line, and how a program ends."""

import argparse
import logging
import os
import re
import sys
from typing import Any, Callable, NoReturn

from ... import VERSION
from ..exit_codes import BAD_COMMAND, BAD_PARAMETER, INTERRUPTED, UNKNOWN, Exit

Commands = dict[str, tuple[Callable[[argparse.Namespace], object], dict[str, Any]]]


class Parser(argparse.ArgumentParser):
    def error(self, message: str) -> NoReturn:
        if unknown := re.search(r"argument (?!--).*invalid choice: '([\w-]+)'", message):
            raise Exit(BAD_COMMAND, f"{self.prog}: unknown command {unknown[1]}")
        raise Exit(BAD_PARAMETER, f"{self.prog}: {message}")


def run(prog: str, commands: Commands, read: Callable[[list[str]], list[str]] = list) -> None:
    """The program. commands: NAME or NOUN NAME -> (function of the options, its arguments as argparse has them).

    read makes today's words of those that were typed.
    """
    parser = Parser(prog=prog, allow_abbrev=False)
    parser.add_argument("--version", action="version", version=VERSION)
    nouns = {"": parser.add_subparsers(dest="verb", required=True)}
    for title, (function, arguments) in commands.items():
        noun, _space, name = title.rpartition(" ")
        if noun not in nouns:
            nouns[noun] = nouns[""].add_parser(noun).add_subparsers(dest="verb", required=True)
        command = nouns[noun].add_parser(name, allow_abbrev=False)
        command.set_defaults(run=function, arguments=arguments)
        for argument, settings in arguments.items():
            command.add_argument(*([] if "dest" in settings and argument.isupper() else argument.split()), **settings)
    try:
        try:
            options = parser.parse_args(read(sys.argv[1:]))
            options.run(options)
        finally:
            print(end="", flush=True)
    except Exit as error:
        print(error, file=sys.stderr)
        sys.exit(error.code)
    except OSError as error:  # of the output, which Python's own flush at the end must not meet again
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        sys.exit(0 if isinstance(error, BrokenPipeError) else f"{prog}: {error}")  # who reads may have read enough
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)  # as shells say it
    except Exception as error:
        logging.exception("unexpected error: %s", error)
        sys.exit(UNKNOWN)
