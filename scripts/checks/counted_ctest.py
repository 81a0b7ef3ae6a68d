#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Runs ctest with the given arguments, and ends with true counts:

    skipped 119: there is no terraform on PATH; install it
    2104 passed, 0 failed, 119 skipped

A Boost.Test program counts as its cases (tests/support/case_report.hpp), and any other ctest entry as one test.
A skipped entry gives its reason as its last line of output. The exit status is ctest's.
"""
import re
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree

TOTALS = re.compile(r"^cases: (\d+) passed, (\d+) failed, \d+ skipped$", re.MULTILINE)
SKIPPED_CASES = re.compile(r"skipped (\d+) in \S+: (.*)$", re.MULTILINE)
# ctest would cut the output at 1 kB, and the totals with it.
WHOLE_OUTPUT = [f"--test-output-size-{kind}" for kind in ("passed", "failed")]


@dataclass
class Counts:
    passed: int = 0
    failed: int = 0
    skipped: Counter[str] = field(default_factory=Counter)

    def add(self, entry: ElementTree.Element) -> None:
        """Counts one `testcase` element of ctest's JUnit report."""
        output = entry.findtext("system-out") or ""
        skip = entry.find("skipped")
        # ctest also reports a missing program as skipped, but that is a failure.
        if skip is not None and re.match("SKIP_|Disabled", skip.get("message", "")):
            last_line = output.strip().rpartition("\n")[2]
            self.skipped[last_line or f"{entry.get('name')} gives no reason"] += 1
            return
        has_passed = entry.get("status") == "run"
        totals = TOTALS.findall(output)
        passed, failed = map(int, totals[-1]) if totals else (int(has_passed), 0)
        self.passed += passed
        # A program can also fail outside its cases, for example with a leak.
        self.failed += failed if has_passed else max(failed, 1)
        for count, reason in SKIPPED_CASES.findall(output):
            self.skipped[reason] += int(count)


def main(arguments: list[str]) -> int:
    counts = Counts()
    with tempfile.TemporaryDirectory() as folder:
        report = Path(folder) / "report.xml"
        sizes = [word for option in WHOLE_OUTPUT for word in (option, str(1 << 28))]
        status = subprocess.run(["ctest", *arguments, "--output-junit", str(report), *sizes], check=False).returncode
        if report.exists():
            # Tests print control characters that XML does not allow.
            text = re.sub(r"[\x00-\x08\x0b\x0c\x0e-\x1f]", "", report.read_text("utf-8", errors="replace"))
            for entry in ElementTree.fromstring(text).iter("testcase"):
                counts.add(entry)
    if status != 0:
        counts.failed = max(counts.failed, 1)
    for reason, count in counts.skipped.most_common():
        print(f"skipped {count}: {reason}")
    print(f"{counts.passed} passed, {counts.failed} failed, {sum(counts.skipped.values())} skipped")
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
