#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Converts the trees of trees.json to C++ and back, and judges where their comments are then.

    benchmarks/comments/round_trip.py TFPP ARCHIVE INCLUDE TREES [--keep DIR] [--details]

TFPP is the command, ARCHIVE is libtfpp_compiled.a, and INCLUDE is the folder of their headers. TREES/OWNER__NAME must
hold each repository at its listed commit; nothing is downloaded. A folder that tfpp refuses as invalid is named and
skipped. Exits with 1 if fewer than 97 % of the comment lines are in place, one is lost, or `tfpp diff` finds a
difference. judge.py says what is in place. Each program also rewrites its original files with the documents that it
builds, and 99 % of them must keep every byte.
"""
import argparse
import json
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
from judge import Score, judge_files, tf_files  # noqa: E402

INCLUDE_LINE = re.compile(r"^#include <.*>$", re.MULTILINE)
MAIN = re.compile(r"^int main\(\)", re.MULTILINE)
SAVE = re.compile(r'^  (.+)\.save\(\s*("[^"]+\.tf")', re.MULTILINE)
MINIMUM_LINES = 500
REWRITE = """#include <tfpp/rewrite.hpp>
#include <fstream>
#include <sstream>
static std::string original_folder;
static const tfpp::Document& also_rewritten(const tfpp::Document& document, const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(original_folder + "/" + name, std::ios::binary).rdbuf();
  std::ofstream(name + ".rewritten", std::ios::binary) << tfpp::rewrite(text.str(), document, {.name = name});
  return document;
}"""


def run(*command: str | Path, cwd: Path | None = None) -> "subprocess.CompletedProcess[str]":
    return subprocess.run(command, cwd=cwd, capture_output=True, encoding="utf-8", errors="replace")


def convert(tfpp: Path, trees: Path, folders: list[Path]) -> dict[Path, str]:
    programs: dict[Path, str] = {}
    for folder in folders:
        done = run(tfpp, "cpp", trees / folder)
        if done.returncode == 0:
            programs[folder] = done.stdout
        elif "has errors and was not converted" in done.stderr:
            print(f"skipped as invalid: {folder}")
        else:
            sys.exit(f"tfpp cpp failed on {folder}:\n{done.stderr}")
    return programs


def join(programs: dict[Path, str]) -> str:
    """One program that runs the one with the given index, so that headers and templates are compiled only once."""
    includes: dict[str, None] = {}
    parts = []
    for index, (folder, program) in enumerate(programs.items()):
        head, using, rest = program.partition("\nusing namespace")  # a string further down may look like an #include
        includes.update(dict.fromkeys(INCLUDE_LINE.findall(head)))
        body = INCLUDE_LINE.sub("", head) + using + rest
        main = list(MAIN.finditer(body))[-1]
        saves = SAVE.sub(r"  also_rewritten(\1, \2).save(\2", body[main.end():])
        parts.append(f"namespace folder{index} {{\n#line 1 {json.dumps(f'{folder}.cpp')}\n"
                     f"{body[:main.start()]}auto run_folder(){saves}}}")
    cases = [f"case {index}: folder{index}::run_folder(); break;" for index in range(len(programs))]
    return "\n".join([*includes, "#include <cstdlib>", REWRITE, *parts,
                      "int main(int, char** argv) { original_folder = argv[2];",
                      "switch (std::atoi(argv[1])) {", *cases, "} }\n"])


def build(programs: dict[Path, str], library: Path, include: Path, scratch: Path) -> Path:
    source, program = scratch / "all.cpp", scratch / "all"
    source.write_text(join(programs), "utf-8")
    done = run("g++", "-std=c++23", "-O0", "-w", "-fmax-errors=10", "-DTFPP_SEPARATE_COMPILATION", "-I", include,
               source, library, "-lboost_json", "-o", program)
    if done.returncode != 0:
        sys.exit(f"the programs do not compile:\n{done.stderr}")
    return program


def run_folder(program: Path, index: int, original: Path, output: Path) -> "subprocess.CompletedProcess[str]":
    """Runs one of the programs that `build` has joined. It was converted from `original`, and saves into `output`."""
    return run(program, str(index), original, cwd=output)


def measure(arguments: argparse.Namespace, scratch: Path) -> bool:
    tfpp, trees, results = arguments.tfpp.resolve(), arguments.trees.resolve(), scratch / "results"
    listed = json.loads(Path(__file__).resolve().with_name("trees.json").read_text("utf-8"))["trees"]
    names = ["."] if arguments.own else [each["repository"].replace("/", "__") for each in listed]
    files = {name: [name / file for file in tf_files(trees / name)] for name in names}
    for name in names:
        if not files[name]:
            sys.exit(f"{trees / name} has no .tf files; check the repository out there")
    programs = convert(tfpp, trees, sorted({file.parent for name in names for file in files[name]}))
    program = build(programs, arguments.archive, arguments.include, scratch)

    # `tfpp diff` also compares the files that a configuration reads, which no program writes.
    shutil.copytree(trees, results, symlinks=True, ignore=shutil.ignore_patterns("*.tf", "*.tf.json", ".git"))
    for index, (folder, text) in enumerate(programs.items()):
        kept = scratch / "programs" / folder
        kept.mkdir(parents=True, exist_ok=True)
        (kept / "main.cpp").write_text(text, "utf-8")
        (results / folder).mkdir(parents=True, exist_ok=True)
        done = run_folder(program, index, trees / folder, results / folder)
        if done.returncode != 0:
            sys.exit(f"the program for {folder} failed:\n{done.stderr}")
    converted = [file for name in names for file in files[name] if file.parent in programs]
    changed = [file for file in converted
               if (trees / file).read_bytes() != (results / f"{file}.rewritten").read_bytes()]
    for file in list(results.rglob("*.rewritten")):
        file.unlink()

    differing = 0
    for folder in programs:
        done = run(tfpp, "diff", trees / folder, results / folder)
        if done.returncode != 0:
            differing += 1
            print(f"differs: {folder}" + (f"\n{done.stdout}{done.stderr}" if arguments.details else ""))

    scores = {name: judge_files(trees, results, (file for file in files[name] if file.parent in programs))
              for name in names}
    total = sum(scores.values(), Score())
    if arguments.details:
        print(*total.details, sep="\n")
    for name, score in (*scores.items(), ("total", total)):
        print(f"{name:{max(map(len, names))}} {score}")
    print(f"{differing} of {len(programs)} folders differ")
    for file in changed:
        print(f"rewriting changes: {file}")
    print(f"rewriting keeps every byte of {len(converted) - len(changed)} of {len(converted)} files")
    if arguments.own:
        return 0 < total.lines == total.in_place and differing == 0 and not changed
    if total.lines < MINIMUM_LINES:
        print(f"fewer than {MINIMUM_LINES} lines were judged")
    return total.passes() and differing == 0 and total.lines >= MINIMUM_LINES and 100 * len(changed) <= len(converted)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for name in ("tfpp", "archive", "include", "trees"):
        parser.add_argument(name, type=Path)
    parser.add_argument("--keep", type=Path, metavar="DIR", help="keep programs and results in this new folder")
    parser.add_argument("--own", action="store_true", help="judge all folders under TREES; no line may move")
    parser.add_argument("--details", action="store_true", help="list each moved or lost line, and each difference")
    arguments = parser.parse_args()
    if arguments.keep and any(arguments.keep.glob("*")):
        parser.error(f"{arguments.keep} is not empty; remove it, or name a new folder")
    with tempfile.TemporaryDirectory() as temporary:
        scratch = (arguments.keep or Path(temporary)).resolve()
        scratch.mkdir(parents=True, exist_ok=True)
        return 0 if measure(arguments, scratch) else 1


if __name__ == "__main__":
    sys.exit(main())
