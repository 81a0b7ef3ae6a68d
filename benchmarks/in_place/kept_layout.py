#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Converts one root of each repository of repositories.json in place, and asks Git which lines its saves change.

    benchmarks/in_place/kept_layout.py PREFIX CLONES [--schemas FILE]... [NAME]...

PREFIX and CLONES are those of convert_roots.py. The first save must change no configuration file. Two more start
from files in which one value, and then one resource's name, differs from the C++. They must restore the original bytes,
and add only the move. Changing the files instead of the C++ saves a second build.
Exits with 1 unless 99 % of the files keep every byte, and every later save passes.
"""
import argparse
import json
import os
import re
import sys
import tempfile
from pathlib import Path

from convert_roots import PROJECT, Failure, check_out, init, run

MANIFEST = ".tfpp-manifest.json"
COMPILER = [os.environ.get("CXX", "g++"), "-std=c++23", "-DTFPP_SEPARATE_COMPILATION"]
NAMED_BLOCKS = [r'^resource "(\w+)" "([\w-]+)"', r'^(module) "([\w-]+)"']
# The first letter of a string. Other values of these arguments would be invalid, or would name another state.
VALUE = r'^[ \t]+(?!(?:source|alias|type|bucket|key|region|prefix|path)\b)\w+ *= *"([A-Za-y])'


def precompile(prefix: Path, scratch: Path) -> list[str]:
    """Returns the command that compiles with the precompiled header."""
    (scratch / "all.hpp").write_text("#include <tfpp/all.hpp>\n", "utf-8")
    command = [*COMPILER, f"-I{prefix}/include"]
    run(scratch, *command, "all.hpp")
    return [*command, "-include", str(scratch / "all.hpp")]


def compile_generator(prefix: Path, compiler: list[str], work: Path) -> None:
    """Compiles the generator as one translation unit, next to the repository."""
    project, build = work / PROJECT, work.parent
    if (schemas := project / "providers.tfpp-schemas").exists():
        run(build, prefix / "bin/tfpp", "gen", "--name=infra", "--output=classes", f"--schemas={schemas}")
    sources = [*sorted(project.glob("src/**/*.cpp")), project / "configuration.cpp", project / "main.cpp"]
    (build / "generate.cpp").write_text("".join(f'#include "{file}"\n' for file in sources), "utf-8")
    run(build, *compiler, "-Iclasses", f"-I{project}", f'-DPROJECT_DIRECTORY="{project}"', "-c", "generate.cpp")


def changed_files(work: Path) -> list[str]:
    lines = run(work, "git", "status", "--porcelain", "-z", "--", ".", f":!{PROJECT}", f":!{MANIFEST}")
    return [line[3:] for line in lines.split("\0") if line]


def rename_block(texts: dict[str, str]) -> str:
    """Renames the resource, or else the module call, that has the most references. Returns its new address."""
    whole = "\n".join(texts.values())
    for pattern in NAMED_BLOCKS:
        if blocks := re.findall(pattern, whole, re.M):
            kind, name = max(blocks, key=lambda block: whole.count(".".join(block) + "."))
            uses = rf'(^(?:resource )?"?{kind}"? "|(?<![\w.]){kind}\.){name}(?![\w-])'
            # A name of the same length leaves the alignment of comments as it is.
            other = "Z" + name[1:]
            texts.update({path: re.sub(uses, rf"\g<1>{other}", text, flags=re.M) for path, text in texts.items()})
            return f"{kind}.{other}"
    return ""


def change_value(texts: dict[str, str]) -> None:
    """Changes the middle one of the strings."""
    places = [(path, value.start(1)) for path, text in texts.items() for value in re.finditer(VALUE, text, re.M)]
    if places:
        path, at = places[len(places) // 2]
        texts[path] = texts[path][:at] + "z" + texts[path][at + 1:]


def save_over(work: Path, texts: dict[str, str]) -> str:
    """Saves over an earlier version of the files, and returns the recorded moves."""
    for path, text in texts.items():
        (work / path).write_bytes(text.encode())
    run(work, work.parent / "generate", "--overwrite-edits")
    changed = changed_files(work)
    if others := [path for path in changed if not path.endswith("moved.tf.json")]:
        raise Failure(f"other lines change in {others}:\n{run(work, 'git', 'diff', '-U0')[:1500]}")
    return "".join((work / path).read_text("utf-8") for path in changed)


def save_changes(work: Path, root: str, manifest: str, texts: dict[str, str]) -> str:
    """Takes two saves, because a resource that is both renamed and changed gets no move."""
    with_value, with_name = dict(texts), dict(texts)
    change_value(with_value)
    address = rename_block(with_name)
    save_over(work, {**with_value, MANIFEST: manifest})
    try:
        moves = save_over(work, {**with_name, MANIFEST: manifest})
    except Failure as failure:
        # A save records moves only in generated roots. For a module of other roots, it asks for the block.
        if not (advice := re.search(r'add Moved\("(.+?)", "(.+?)"\) to', str(failure))):
            raise
        save_over(work, {f"{root}/advised_moved.tf.json": json.dumps({"moved": {"from": advice[1], "to": advice[2]}})})
        return "passes with the move that the save asks for"
    if address not in moves:
        raise Failure(f"there is no move from {address}")
    return "passes" + ("" if address else "; nothing to rename") + ("" if with_value != texts else "; no value")


def judge(entry: dict[str, str], work: Path) -> tuple[int, int, bool]:
    """Returns the numbers of kept and of converted files, and whether the later saves pass."""
    manifest = (work / MANIFEST).read_text("utf-8")
    texts = {path: (work / path).read_bytes().decode() for path in json.loads(manifest)["originals"]}
    kept = 0
    try:
        run(work, work.parent / "generate")
        kept = len(texts.keys() - changed_files(work))
        outcome = save_changes(work, entry["root"], manifest, texts)
    except Failure as failure:
        outcome = f"FAILS: {failure}"
    print(f"{entry['repository']}: {kept} of {len(texts)} files keep every byte; the change {outcome}", flush=True)
    return kept, len(texts), outcome.startswith("passes")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("prefix", type=Path)
    parser.add_argument("clones", type=Path)
    parser.add_argument("names", nargs="*", metavar="NAME", help="convert only this OWNER/NAME")
    parser.add_argument("--schemas", type=Path, action="append", default=[], metavar="FILE", help="passed to init")
    arguments = parser.parse_intermixed_args()
    prefix = arguments.prefix.resolve()
    listed = json.loads(Path(__file__).resolve().with_name("repositories.json").read_text("utf-8"))
    results = []
    with tempfile.TemporaryDirectory() as scratch:
        compiler = precompile(prefix, Path(scratch))
        for entry in listed["repositories"] + listed["organisations"]:
            if arguments.names and entry["repository"] not in arguments.names:
                continue
            work = Path(scratch, entry["repository"], "work")
            check_out(arguments.clones.resolve(), entry, work)
            init(arguments, work, "--only", entry["root"])
            compile_generator(prefix, compiler, work)
            run(work.parent, *COMPILER, "generate.o", *sorted(prefix.glob("lib*/**/libtfpp_compiled*.a")),
                "-lboost_json", "-lboost_container", "-o", "generate")
            results.append(judge(entry, work))
    kept, converted, passed = (sum(result[column] for result in results) for column in range(3))
    print(f"{kept} of {converted} files keep every byte; {passed} of {len(results)} changes pass")
    return 0 if results and kept >= 0.99 * converted and passed == len(results) else 1


if __name__ == "__main__":
    sys.exit(main())
