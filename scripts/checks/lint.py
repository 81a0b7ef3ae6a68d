#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Lints every file that unlinted_files.txt does not list, including files that are not committed yet.

    scripts/checks/lint.py [--changed-since COMMIT] [--only PROGRAM]

C++ goes through clang-tidy, shell scripts through shellcheck, and Python through flake8 and, outside tests/, mypy.
With --changed-since, the files that are the same as in that commit are left alone, unless the clone lacks it.
Run it in the top folder of the repository, which has the linters' settings.
"""
import argparse
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

UNLINTED = Path("scripts/checks/unlinted_files.txt")
# Copies of what a release shipped, and what was generated from one. Only upgrade steps change them.
FROZEN = re.compile(r"tests/docs/released/")
CXX_FLAGS = ["-std=c++23", "-Iinclude", "-Isrc", "-Itests",
             "-Ibenchmarks", "-Itests/stored/data", "-Itests/docs/released/generated/classes",
             "-DBOOST_TEST_DYN_LINK", "-DTFPP_SEPARATE_COMPILATION", "-DTFPP_TEST_HAS_FUNCTIONS=1",
             '-DTFPP_TESTS=""', '-DTFPP_DOCS=""', '-DTFPP_COMMAND=""', '-DGUARD_SCHEMAS=""']
# Tests keep their inputs in constants.
TEST_OPTIONS = ["--checks=-bugprone-throwing-static-initialization"]
LIBRARY_FOLDERS = ("core", "files", "functions", "project")

INCLUDE = re.compile(r'^#include "(.*)"', re.MULTILINE)

Command = list[str]


def git(*arguments: str) -> list[str]:
    done = subprocess.run(["git", *arguments], stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        sys.exit("lint: git cannot list the files; run it in a clone")
    return done.stdout.split("\0")[:-1]


def linted_files() -> list[Path]:
    names = set(git("ls-files", "-z", "--cached", "--others", "--exclude-standard"))
    names -= set(UNLINTED.read_text("utf-8").splitlines())
    return sorted(Path(name) for name in names if not FROZEN.match(name) and Path(name).is_file())


def has_commit(commit: str) -> bool:
    return subprocess.run(["git", "cat-file", "-e", commit], stderr=subprocess.DEVNULL, check=False).returncode == 0


def changed_files(commit: str) -> set[Path]:
    names = git("diff", "-z", "--name-only", commit, "--") + git("ls-files", "-z", "--others", "--exclude-standard")
    return {Path(name) for name in names}


def is_script(file: Path, suffix: str, interpreter: bytes) -> bool:
    if file.suffix:
        return file.suffix == suffix
    return re.match(rb"#!.*\b" + interpreter + rb"\b", file.read_bytes()[:100]) is not None


def is_test(unit: Path) -> bool:
    return unit.name == "tests.cpp" or unit.parts[0] == "tests"


def tidy_commands(files: list[Path], scratch: Path) -> list[Command]:
    """Headers and test files are joined into one unit each, because every unit parses the library again."""
    sources = [file for file in files if file.suffix in (".hpp", ".ipp", ".cpp")]
    tests = [file for file in sources if file.name.endswith(".test.cpp") and file.parts[0] == "tests"]
    objects = [file for file in sources if file.parts[0] == "src" and file.parts[1] in LIBRARY_FOLDERS]
    programs = [file for file in sources if file.suffix == ".cpp" and file not in tests + objects]
    included = {file.parent / name for file in programs for name in INCLUDE.findall(file.read_text("utf-8"))}
    headers = [file for file in sources if file.suffix != ".cpp"]
    groups = {"library": [file for file in headers if file.parts[0] == "include"] + objects,
              "tests": [file for file in headers if file.parts[0] != "include"] + tests}
    units = [file for file in programs if file not in included]
    for name, group in groups.items():
        if group:
            units.insert(0, scratch / f"{name}.cpp")
            units[0].write_text("".join(f'#include "{file.resolve()}"  // NOLINT\n' for file in group))
    program = next((name for name in (f"clang-tidy-{n}" for n in range(22, 31)) if shutil.which(name)), "clang-tidy-22")
    # The compiler spells a path as it was included, such as `tests/unit/features/check/../support/x.hpp`.
    names = "|".join(re.escape("/".join(file.parts[-2:])) for file in sources)
    return [[program, "--quiet", "--config-file=.clang-tidy", f"--header-filter=(^|/)({names})$", str(unit),
             *TEST_OPTIONS * is_test(unit), "--", *CXX_FLAGS] for unit in units]


def commands(files: list[Path], scratch: Path) -> list[Command]:
    shell = [str(file) for file in files if is_script(file, ".sh", b"(ba)?sh")]
    python = [str(file) for file in files if is_script(file, ".py", b"python3?")]
    typed = [name for name in python if not name.startswith("tests/")]
    others = [(["shellcheck"], shell), (["flake8"], python), (["mypy", f"--cache-dir={scratch}/mypy"], typed)]
    return tidy_commands(files, scratch) + [command + names for command, names in others if names]


def passes(command: Command) -> bool:
    subject = f" {Path(command[4]).name}" if command[0].startswith("clang-tidy") else ""
    if not shutil.which(command[0]):
        print(f"{command[0]} is not installed\n{command[0]}{subject}: FAILED")
        return False
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    verdict = "passed" if done.returncode == 0 else "FAILED"
    print(f"{done.stdout if done.returncode else ''}{command[0]}{subject}: {verdict}", flush=True)
    return done.returncode == 0


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--changed-since")
    parser.add_argument("--only", default="")
    options = parser.parse_args()
    files = linted_files()
    if options.changed_since and has_commit(options.changed_since):
        files = sorted(changed_files(options.changed_since).intersection(files))
        print(f"{len(files)} files have changed since {options.changed_since}", flush=True)
    elif options.changed_since:
        print(f"This clone lacks the commit {options.changed_since}, so the unchanged files count too.", flush=True)
    with tempfile.TemporaryDirectory() as scratch, ThreadPoolExecutor(2) as pool:
        chosen = [command for command in commands(files, Path(scratch)) if command[0].startswith(options.only)]
        if not chosen:
            print("lint: skipped (there is no file to check)")
        return 0 if all(list(pool.map(passes, chosen))) else 1


if __name__ == "__main__":
    sys.exit(main())
