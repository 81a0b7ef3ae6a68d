#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Converts one root of each repository of repositories.json in place, and judges the commit and its clone.

    benchmarks/in_place/convert_roots.py PREFIX CLONES [--schemas FILE]... [--large] [--keep DIR] [NAME]...

PREFIX is where tfpp is installed. CLONES/OWNER/NAME must be a clone that has the listed commit; it is only read.
A repository passes if its tests pass in the clone, and the commit has only the root's configuration, the manifest and
the project. Exits with 1 if more than one fails. --large instead times the conversion of one root of the large
repository against that of all its roots, and exits with 1 unless the first takes under a fifth of the second.
"""
import argparse
import filecmp
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path, PurePosixPath

PROJECT = "generator"


class Failure(Exception):
    """A step has failed, or has left something that it should not."""


def run(folder: Path, *command: str | Path) -> str:
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, encoding="utf-8",
                          errors="replace")
    if done.returncode != 0:
        raise Failure(f"{' '.join(map(str, command))} failed:\n{done.stdout[-3000:]}")
    return done.stdout


def check_out(clones: Path, entry: dict[str, str], work: Path) -> None:
    work.parent.mkdir(parents=True)
    run(work.parent, "git", "clone", "--quiet", "--no-checkout", clones / entry["repository"], work)
    run(work, "git", "checkout", "--quiet", "-B", "converted", entry["commit"])


def init(arguments: argparse.Namespace, work: Path, *options: str) -> str:
    schemas = [f"--schemas={file.resolve()}" for file in arguments.schemas]
    return run(work, arguments.prefix.resolve() / "bin/tfpp", "init", PROJECT, "--from", ".", "--in-place", *schemas,
               *options)


def unexpected_changes(work: Path, root: str) -> list[str]:
    """The changes of the last commit that are not the project, the manifest or an edit of the root's configuration."""
    fields = run(work, "git", "show", "--format=", "--name-status", "--no-renames", "-z").split("\0")
    return [f"{status} {path}" for status, path in zip(fields[::2], fields[1::2])
            if not (status == "A" and (path == ".tfpp-manifest.json" or path.startswith(f"{PROJECT}/")))
            and not (status == "M" and str(PurePosixPath(path).parent) == root and path.endswith((".tf", ".tf.json")))]


def convert(arguments: argparse.Namespace, entry: dict[str, str], scratch: Path) -> str:
    """Returns how the test `validate` has ended."""
    work, author, build = scratch / "work", scratch / "author", scratch / "build"
    check_out(arguments.clones.resolve(), entry, work)
    (scratch / "init.txt").write_text(init(arguments, work, "--only", entry["root"]), "utf-8")
    run(work, "cmake", "-S", PROJECT, "-B", build, "-G", "Ninja", f"-DCMAKE_PREFIX_PATH={arguments.prefix.resolve()}")
    run(work, "cmake", "--build", build, "--parallel", str(os.cpu_count()))
    (scratch / "generate.txt").write_text(run(work, build / "generate"), "utf-8")
    run(work, "git", "add", "--all")
    run(work, "git", "-c", "user.name=tfpp", "-c", "user.email=tfpp@example.com", "commit", "--quiet", "-m", "Convert")
    if unexpected := unexpected_changes(work, entry["root"]):
        raise Failure(f"the commit also has {', '.join(unexpected)}")

    # The clone takes the author's path. If it has the same sources, the programs need no second build.
    work.rename(author)
    run(scratch, "git", "clone", "--quiet", author, work)
    sources = [str(file.relative_to(author)) for file in (author / PROJECT).rglob("*") if file.is_file()]
    _, differing, missing = filecmp.cmpfiles(author, work, sources, shallow=False)
    if differing or missing:
        raise Failure(f"the clone lacks {', '.join(differing + missing)}")
    tests = run(work, "ctest", "--test-dir", build, "--output-on-failure")
    run(work, build / "generate")
    if changed := run(work, "git", "status", "--porcelain"):
        raise Failure(f"the generator changes the clone:\n{changed}")
    return "validate was skipped" if "Skipped" in tests else "validate passed" if "validate" in tests else "no root"


def convert_all(arguments: argparse.Namespace, entries: list[dict[str, str]], scratch: Path) -> bool:
    passed = 0
    for entry in entries:
        try:
            outcome = f"passes; {convert(arguments, entry, scratch / entry['repository'])}"
            passed += 1
        except Failure as failure:
            outcome = f"FAILS: {failure}"
        print(f"{entry['repository']}: {outcome}", flush=True)
    print(f"{passed} of {len(entries)} pass")
    return passed > 0 and passed >= len(entries) - 1


def time_large(arguments: argparse.Namespace, entry: dict[str, str], scratch: Path) -> bool:
    seconds = []
    runs: dict[str, list[str]] = {"one": ["--only", entry["root"]], "all": []}
    for name, options in runs.items():
        check_out(arguments.clones.resolve(), entry, scratch / name / "work")
        start = time.monotonic()
        (scratch / name / "init.txt").write_text(init(arguments, scratch / name / "work", *options), "utf-8")
        seconds.append(time.monotonic() - start)
    print(f"one root: {seconds[0]:.1f} s; all roots: {seconds[1]:.1f} s; ratio {seconds[0] / seconds[1]:.3f}")
    return seconds[0] < seconds[1] / 5


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("prefix", type=Path)
    parser.add_argument("clones", type=Path)
    parser.add_argument("names", nargs="*", metavar="NAME", help="convert only this OWNER/NAME")
    parser.add_argument("--schemas", type=Path, action="append", default=[], metavar="FILE", help="passed to init")
    parser.add_argument("--large", action="store_true", help="time the large repository")
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep the clones and builds in this new folder")
    arguments = parser.parse_intermixed_args()
    if arguments.keep and any(arguments.keep.glob("*")):
        parser.error(f"{arguments.keep} is not empty; remove it, or name a new folder")
    listed = json.loads(Path(__file__).resolve().with_name("repositories.json").read_text("utf-8"))
    entries = [each for each in listed["repositories"] if not arguments.names or each["repository"] in arguments.names]
    with tempfile.TemporaryDirectory() as temporary:
        scratch = (arguments.keep or Path(temporary)).resolve()
        try:
            if arguments.large:
                return 0 if time_large(arguments, listed["large"], scratch) else 1
        except Failure as failure:
            sys.exit(str(failure))
        return 0 if convert_all(arguments, entries, scratch) else 1


if __name__ == "__main__":
    sys.exit(main())
