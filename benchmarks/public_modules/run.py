#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Compares plan_offline with `terraform plan` on public modules. See docs/contributing/test-data.md.

    run.py record CHECKOUTS CACHE     plans with Terraform each example that CACHE lacks
    run.py compare PLAN_MODULE CACHE  plans them with tfpp, and fails if a bar is missed
"""
import argparse
import os
import re
import resource
import statistics
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from compare import Tally, compare_outputs, compare_resources, exact_json
from examples import HERE, Example, Recording, load_list, read_json
from install import Checkouts, NotRecorded
from record import record

# The aim is 50. This is what holds on a noisy machine, so that a failure means a regression.
CPU_RATIO = 27
HEADER = f"""\
{'instances':^23}|{'resource values':^19}|{'output values':^19}|{'CPU ms':^34}|
  all found  miss extra|   all  known  diff|   all  known  diff| Terraform   plan schema   process| ratio"""


@dataclass
class Result:
    resources: Tally = field(default_factory=Tally)
    outputs: Tally = field(default_factory=Tally)
    milliseconds: dict[str, float] = field(default_factory=dict)
    diagnostics: str = ""
    failed: bool = False

    def add(self, other: "Result") -> None:
        self.resources.add(other.resources)
        self.outputs.add(other.outputs)
        for name, time in other.milliseconds.items():
            self.milliseconds[name] = self.milliseconds.get(name, 0) + time

    @property
    def counts(self) -> Counter[str]:
        return self.resources.counts + self.outputs.counts

    @property
    def ratio(self) -> float:
        return self.milliseconds["terraform"] / self.milliseconds["process"]

    def row(self, name: str) -> str:
        counts, times = self.resources.counts, self.milliseconds
        values = "|".join(f"{each['values']:6} {each['known']:6} {each['differ']:5}"
                          for each in (counts, self.outputs.counts))
        return (f"{counts['instances']:5} {counts['found']:5} {counts['missing']:5} {counts['extra']:5}|{values}|"
                f"{times['terraform']:10.0f} {times['planning']:6.0f} {times['schemas']:6.1f} {times['process']:9.0f}|"
                f"{self.ratio:6.0f} {name}{' FAILED' if self.failed else ''}")


def children_seconds() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def measure(program: Path, recording: Recording) -> Result:
    before = children_seconds()
    done = subprocess.run([program, recording.schemas, recording.mocks], cwd=recording.root, capture_output=True,
                          encoding="utf-8", errors="replace", check=False)
    process = children_seconds() - before
    printed = exact_json(done.stdout if done.returncode in (0, 1) and done.stdout else "{}")
    theirs, ours = exact_json(recording.plan.read_text("utf-8")), printed.get("plan", {})
    seconds = {**read_json(recording.times), "process": process,
               **{step: float(printed.get(step, 0)) for step in ("schemas", "planning")}}
    return Result(compare_resources(theirs, ours, read_json(recording.schemas)), compare_outputs(theirs, ours),
                  {name: 1000 * time for name, time in seconds.items()}, done.stderr, done.returncode != 0)


def unknown_value_bars(results: list[tuple[Example, Result]]) -> Iterator[tuple[bool, str]]:
    """Each example has its own bars, so that a gain in one cannot hide a loss in another."""
    for example, result in results:
        for kind, tally, allowed in (("resources", result.resources, example.unknown_in_resources),
                                     ("outputs", result.outputs, example.unknown_in_outputs)):
            unknown = tally.counts["unknown"]
            if unknown or allowed:
                yield unknown <= allowed, f"{unknown} unknown values ({allowed} allowed) in {kind} of {example.name}"


def meets_bars(results: list[tuple[Example, Result]], timed: bool) -> bool:
    total = Result()
    for _, result in results:
        total.add(result)
    print(total.row(f"total: {len(results)} examples from {len({e.repository for e, _ in results})} repositories"))
    counts, times = total.counts, total.milliseconds
    failed = sum(result.failed for _, result in results)
    ratios = [result.ratio for _, result in results]
    bars = [(failed == 0, f"{failed} plans fail"),
            (counts["missing"] + counts["extra"] == 0,
             f"{counts['missing']} of {counts['instances']} instances are missing, {counts['extra']} are extra"),
            (counts["differ"] == 0, f"{counts['differ']} values differ"),
            *unknown_value_bars(results)]
    if timed:
        median = statistics.median(ratios)
        bars.append((median >= CPU_RATIO,
                     f"Terraform takes {median:.1f} times the CPU time of tfpp's process for the median example "
                     f"(lowest {min(ratios):.0f}, in total {total.ratio:.0f}, in total with the stub providers "
                     f"{(times['terraform'] + times['providers']) / times['process']:.0f})"))
    for is_met, text in bars:
        print(f"{'ok    ' if is_met else 'MISSED'} {text}")
    return all(is_met for is_met, _ in bars)


def compare_all(program: Path, cache: Path, examples: list[Example], details: bool, timed: bool) -> bool:
    if lacking := [example.name for example in examples if not Recording(cache, example).times.exists()]:
        sys.exit(f"{cache} lacks {', '.join(lacking)}; run `run.py record` first")
    print(HEADER)
    results = []
    for example in examples:
        result = measure(program, Recording(cache, example))
        if example.errors:
            result.failed = re.findall(r"error: .* \[(\S+)\]", result.diagnostics) != example.errors
        results.append((example, result))
        print(result.row(example.name), flush=True)
        if details:
            for line in [*result.diagnostics.splitlines(), *result.resources.notes, *result.outputs.notes]:
                print(f"    {line}")
    return meets_bars(results, timed)


def record_all(checkouts: Checkouts, cache: Path, examples: list[Example]) -> bool:
    if not os.environ.get("TFPP_SCHEMAS"):
        sys.exit("set TFPP_SCHEMAS; see docs/contributing/test-data.md")
    succeeded = True
    for example in examples:
        recording = Recording(cache, example)
        try:
            if not recording.times.exists():
                record(checkouts, example, recording)
                print(f"recorded {example.name}", flush=True)
        except NotRecorded as reason:
            print(f"cannot record {example.name}: {reason}", flush=True)
            succeeded = False
    return succeeded


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("command", choices=("record", "compare"))
    parser.add_argument("source", type=Path, help="the folder with a clone at each OWNER/NAME, or the program")
    parser.add_argument("cache", type=Path)
    parser.add_argument("--list", type=Path, default=HERE / "examples.json", help="another list of examples")
    parser.add_argument("--only", default="", metavar="REGEX", help="only the examples whose names match")
    parser.add_argument("--details", action="store_true", help="print diagnostics, and what is missing or differs")
    parser.add_argument("--ignore-time", action="store_true", help="skip the bar on CPU time, as for a debug build")
    options = parser.parse_args()
    commits, listed = load_list(options.list)
    examples = [example for example in listed if re.search(options.only, example.name)]
    if not examples:
        parser.error("no example matches")
    source, cache = options.source.resolve(), options.cache.resolve()
    if options.command == "record":
        return 0 if record_all(Checkouts(source, commits), cache, examples) else 1
    return 0 if compare_all(source, cache, examples, options.details, not options.ignore_time) else 1


if __name__ == "__main__":
    sys.exit(main())
