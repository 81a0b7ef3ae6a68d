#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Merges lcov reports and prints the coverage of each folder, or the uncovered lines of each FILE.

    llvm-cov export --format=lcov ... | coverage_table.py FOLDER [FILE...]

A line or branch is covered if any report covers it.
"""

import collections
import sys
from pathlib import Path


def read_reports(records):
    """Returns {file: {"lines" or "branches": {position: whether it ran}}}."""
    files = collections.defaultdict(lambda: {"lines": {}, "branches": {}})
    for record in records:
        key, _, value = record.strip().partition(":")
        if key == "SF":
            file = files[Path(value).resolve()]
        elif key in ("DA", "BRDA"):
            position, _, count = value.rpartition(",")
            covered = file["lines" if key == "DA" else "branches"]
            covered[position] = covered.get(position, False) or count not in ("0", "-")
    return files


def print_table(files, top):
    def columns(group, kind):
        covered = [ran for file in group for ran in file[kind].values()]
        share = f"{100 * sum(covered) / len(covered):.2f} %" if covered else "-"
        return f"{len(covered):>10}{share:>10}"

    folders = collections.defaultdict(list)
    for path, file in files.items():
        folders[str(path.parent.relative_to(top))].append(file)
    print(f"{'folder':<18}{'lines':>10}{'covered':>10}{'branches':>10}{'covered':>10}")
    for name, group in [*sorted(folders.items()), ("all", files.values())]:
        print(f"{name:<18}{columns(group, 'lines')}{columns(group, 'branches')}")


def print_uncovered(files, path):
    covered = files.get(path.resolve(), {}).get("lines", {})
    for number, line in enumerate(path.read_text(encoding="utf-8").split("\n"), 1):
        if not covered.get(str(number), True):
            print(f"{path}:{number}: {line.strip()}")


def main():
    top = Path(sys.argv[1]).resolve()
    files = {path: file for path, file in read_reports(sys.stdin).items() if top in path.parents}
    if not files:
        sys.exit("No file of the library was measured.")
    if len(sys.argv) == 2:
        print_table(files, top)
    for name in sys.argv[2:]:
        print_uncovered(files, Path(name))


if __name__ == "__main__":
    main()
