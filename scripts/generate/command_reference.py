#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks docs/reference/commands.md against the definitions of a built tfpp command.

- The first column of the page's tables must name each command, as in `tfpp schema show`, and no other.
- An option in an example, such as `tfpp fmt --check` or `fmt --check`, must belong to that command.
- An option that stands alone, such as `--target`, must belong to some command.

It reads the output of `tfpp man`, whose layout is tfpp's own. That of --help changes with the version of CLI11.
"""
import argparse
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

PAGE = Path(__file__).resolve().parents[2] / "docs/reference/commands.md"
OPTION = re.compile(r"(?<![\w-])--?[a-z][\w-]*")
CODE = re.compile(r"^ {4}(.+)|`([^`]+)`")
# The options of the program itself, which the manual page does not list.
PROGRAM_OPTIONS = {"-h", "--help", "--version"}

# The options of each command, by a name such as "schema show".
Commands = dict[str, set[str]]


def commands_in(manual: str) -> Commands:
    plain = re.sub(r"\\f[BIR]|\\&|\\(.)", r"\1", manual)
    commands: Commands = {}
    for entry in plain.split(".SH COMMANDS\n")[1].split(".SH ")[0].split('.SS "tfpp ')[1:]:
        names = " ".join(re.findall(r"^\.TP\n(.*)", entry, re.M))
        commands[entry.partition('"')[0]] = set(OPTION.findall(names))
    return commands


def unknown_options(code: str, commands: Commands) -> Iterator[str]:
    call = code.removeprefix("tfpp ") + " "
    command = max((name for name in commands if call.startswith(name + " ")), key=len, default=None)
    if command:
        owner, known = f"tfpp {command}", commands[command]
    elif code.startswith(("-", "tfpp ")):
        owner, known = "tfpp", PROGRAM_OPTIONS.union(*commands.values())
    else:
        return  # The code calls another program, as `terraform validate -json` does.
    yield from (f"{owner} has no option {option}" for option in OPTION.findall(code) if option not in known)


def problems_in(page: str, commands: Commands) -> Iterator[str]:
    first_cells = " ".join(re.findall(r"^\|([^|]*)", page, re.M))
    listed = set(re.findall(r"`tfpp ([^`]+)`", first_cells))
    yield from (f"add a row for tfpp {name}" for name in sorted(commands.keys() - listed))
    yield from (f"there is no command tfpp {name}" for name in sorted(listed - commands.keys()))
    for number, line in enumerate(page.splitlines(), 1):
        for block, span in CODE.findall(line):
            yield from (f"line {number}: {problem}" for problem in unknown_options(block or span, commands))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--check", required=True, metavar="PROGRAM",
                        help="the tfpp command, such as build/dev/tools/tfpp/tfpp")
    program = parser.parse_args().check
    manual = subprocess.run([program, "man"], stdout=subprocess.PIPE, text=True, check=True).stdout
    problems = list(problems_in(PAGE.read_text(encoding="utf-8"), commands_in(manual)))
    for problem in problems:
        print(f"docs/reference/commands.md: {problem}")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
