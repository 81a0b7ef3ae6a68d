#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Keeps the benchmark results in history.jsonl, one report per line.

compare  Compares the JSON report on standard input with the last entry of the same compiler. Fails if
         the instruction count of writing or loading has grown by more than 3 %.
         Times vary too much to fail on.
record   Appends the report.
"""
import datetime
import json
import sys
from pathlib import Path

HISTORY = Path(__file__).with_name("history.jsonl")
INSTRUCTIONS = {"writing": "instructions per resource (callgrind)",
                "writing with temporaries": "temporaries: instructions per resource (callgrind)",
                "loading": "load: instructions per resource (callgrind)"}
TOLERANCE = 1.03


def entry_of(report):
    # A row whose name starts with a space or "the same" only qualifies the row above it.
    rows = {row["what"]: float(f"{row['measured']:.5g}") for row in report["rows"]
            if "measured" in row and not row["what"].startswith((" ", "the same"))}
    return {"date": str(datetime.date.today()), "machine": report["machine"],
            "compiler": report["compiler"], "rows": rows}


def release(compiler):
    """Returns the major version from a line such as `g++ (Debian 12.2.0-14) 12.2.0`."""
    return compiler.split()[-1].split(".")[0]


def compare(report):
    now = entry_of(report)
    entries = [json.loads(line) for line in HISTORY.read_text().splitlines()]
    same = [each for each in entries if release(each["compiler"]) == release(now["compiler"])]
    if not same:
        print(f"instructions: skipped (the history has no entry for {now['compiler']})")
        return
    # An entry may have only some of the rows.
    last = {**same[-1], "rows": {what: value for entry in same for what, value in entry["rows"].items()}}
    print(f"{'before':>10} {'now':>10}           before: {last['date']}, {last['machine']}")
    for what, value in now["rows"].items():
        if before := last["rows"].get(what):
            print(f"{before:10g} {value:10g} {value / before - 1:+8.1%}  {what}")
    grown = []
    for work, what in INSTRUCTIONS.items():
        if what not in now["rows"]:
            sys.exit(f"the report has no instruction count for {work}; install valgrind")
        if what not in last["rows"]:
            print(f"instructions: skipped {work} (the history has no count for {now['compiler']})")
            continue
        limit = TOLERANCE * last["rows"][what]
        print(f"instructions: the limit for {work} is {limit:.0f}")
        if now["rows"][what] > limit:
            grown.append(work)
    if grown:
        sys.exit(f"the instruction count for {' and '.join(grown)} grew by more than 3 %; "
                 "if that is intended, run ./dev bench --record")


def record(report):
    with HISTORY.open("a") as history:
        print(json.dumps(entry_of(report)), file=history)


if __name__ == "__main__":
    commands = {"compare": compare, "record": record}
    if len(sys.argv) != 2 or sys.argv[1] not in commands:
        sys.exit(__doc__)
    commands[sys.argv[1]](json.load(sys.stdin))
