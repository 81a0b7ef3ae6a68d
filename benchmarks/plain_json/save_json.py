#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Converts the folders of folders.json to C++ without schemas, saves them as JSON, and has Terraform judge that.

    benchmarks/plain_json/save_json.py TFPP ARCHIVE INCLUDE CACHE [--only REGEX] [--details]

TFPP is the command, ARCHIVE is libtfpp_compiled.a, and INCLUDE is the folder of their headers. prepare.py fills CACHE.
Each program and its files stay in CACHE/OWNER+NAME+FOLDER/saved. Exits with 1 unless all folders are valid, and have
the plan of their original where it has one.
"""
import argparse
import difflib
import json
import re
import shutil
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True  # keeps __pycache__ out of the source tree
sys.path[:0] = [str(Path(__file__).resolve().parents[1] / name) for name in ("comments", "public_modules")]
from examples import Example, Recording, read_json, write_json  # noqa: E402
from round_trip import build, run, run_folder  # noqa: E402
from stubs import LIST, Failure, plan, validate  # noqa: E402


def convert(tfpp: Path, folder: Path) -> str:
    """Returns the folder's program, changed only in the names of the files that it saves."""
    done = run(tfpp, "cpp", folder)
    if done.returncode != 0:
        raise Failure(f"tfpp cpp fails\n{done.stderr}")
    functions, start, statements = done.stdout.rpartition("\nint main()")
    return functions + start + statements.replace('.tf"', '.tf.json"')


def put_in_place(saved: Path, root: Path, left_out: tuple[str, ...]) -> None:
    """Replaces the configuration of `root` by the saved one, without some of the blocks in `terraform`."""
    for file in (*root.glob("*.tf"), *root.glob("*.tf.json")):
        if file.name != "stub_override.tf.json":
            file.unlink()
    for file in saved.glob("*.tf.json"):
        text = file.read_text("utf-8")
        # The rest keeps its bytes: parsing it would lose repeated keys and the digits of numbers.
        for start in reversed(list(re.finditer(r'^  "terraform": ', text, re.M))):
            settings, end = json.JSONDecoder().raw_decode(text, start.end())
            for body in settings if isinstance(settings, list) else [settings]:
                for name in left_out:
                    body.pop(name, None)
            text = text[:start.end()] + json.dumps(settings) + text[end:]
        (root / file.name).write_text(text, "utf-8")


def save(program: Path, index: int, source: str, original: Path, saved: Path) -> None:
    shutil.rmtree(saved, ignore_errors=True)
    saved.mkdir()
    (saved / "main.cpp").write_text(source, "utf-8")
    done = run_folder(program, index, original, saved)
    if done.returncode != 0:
        raise Failure(f"the program fails\n{done.stderr}")
    for file in original.glob("[!.]*.tf"):
        if not (saved / f"{file.name}.json").exists():
            raise Failure(f"the program does not save {file.name}.json")


def judge(recording: Recording, saved: Path) -> None:
    """Skips Terraform if the same files have passed before."""
    passed = recording.folder / "passed.json"
    files = {file.name: file.read_text("utf-8") for file in saved.glob("*.tf.json")}
    if passed.exists() and read_json(passed) == files:
        return
    put_in_place(saved, recording.root, ("provider_meta",))
    validate(recording)
    if expected := read_json(recording.plan):
        put_in_place(saved, recording.root, ("provider_meta", "backend", "cloud"))
        before, after = (json.dumps(each, indent=1).splitlines() for each in (expected, plan(recording)))
        if before != after:
            raise Failure("\n".join(["the plans differ", *difflib.unified_diff(before, after, lineterm="")]))
    write_json(passed, files)


def failures_of(recordings: dict[Path, Recording], arguments: argparse.Namespace, scratch: Path) -> dict[Path, str]:
    originals = arguments.cache / "originals"
    sources, failures = {}, {}
    for name in recordings:
        try:
            sources[name] = convert(arguments.tfpp, originals / name)
        except Failure as failure:
            failures[name] = str(failure)
    program = build(sources, arguments.archive, arguments.include, scratch)
    for index, (name, source) in enumerate(sources.items()):
        saved = recordings[name].folder / "saved"
        try:
            save(program, index, source, originals / name, saved)
            judge(recordings[name], saved)
        except Failure as failure:
            failures[name] = str(failure)
    return failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    for option in ("tfpp", "archive", "include", "cache"):
        parser.add_argument(option, type=lambda text: Path(text).resolve())
    parser.add_argument("--only", default="", metavar="REGEX", help="select folders by OWNER/NAME/FOLDER")
    parser.add_argument("--details", action="store_true", help="print the errors and the differences")
    arguments = parser.parse_args()
    examples = [Example(each["repository"], each["folder"]) for each in read_json(LIST)["folders"]]
    recordings = {Path(each.name): Recording(arguments.cache, each)
                  for each in examples if re.search(arguments.only, each.name)}
    if not recordings:
        parser.error("no folder matches --only")
    if not all(each.plan.exists() for each in recordings.values()):
        parser.error(f"{arguments.cache} lacks folders; run prepare.py")
    with tempfile.TemporaryDirectory() as scratch:
        failures = failures_of(recordings, arguments, Path(scratch))
    for name, failure in failures.items():
        print(f"{name}: {failure if arguments.details else failure.splitlines()[0]}")
    planned = {name for name, each in recordings.items() if read_json(each.plan)}
    print(f"{len(recordings) - len(failures)} of {len(recordings)} folders pass; "
          f"{len(planned - failures.keys())} of {len(planned)} plans are equal")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
