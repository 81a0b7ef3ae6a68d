#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Compares the outside headers that tfpp includes with what it declares.

Usage: scripts/checks/check_dependencies.py [ROOT]

Each library must be in the right feature of the vcpkg port, in the Conan recipe and in docs/installing.md, and
the port must have no other. Each source file must be listed in a CMake file.
"""
import json
import re
import sys
from collections.abc import Iterator
from pathlib import Path

INCLUDE = re.compile(r"^\s*#\s*include\s*<([^>]+)>", re.MULTILINE)
LIBRARIES = {"re2": "re2", "yaml.h": "libyaml", "openssl": "openssl", "zlib.h": "zlib", "utf8proc.h": "utf8proc"}
# The C library and POSIX, and their like on Windows.
SYSTEM = {"dirent.h", "fcntl.h", "iconv.h", "io.h", "process.h", "pthread.h", "signal.h", "spawn.h", "sys", "unistd.h"}
FEATURES = ("functions", "terraform")


def library_of(header: str) -> str | None:
    """Returns the name of the header's vcpkg port, or None if it needs none."""
    first, _, rest = header.partition("/")
    if first == "boost":
        return "boost-" + re.split(r"[/.]", rest)[0].replace("_", "-")
    is_standard = not rest and "." not in first
    return None if is_standard or first == "tfpp" or first in SYSTEM else LIBRARIES.get(first, first)


def included(root: Path) -> dict[str, set[str]]:
    """Maps each feature, or "" for the rest, to the libraries that its files include."""
    found: dict[str, set[str]] = {feature: set() for feature in ("", *FEATURES)}
    for path in [*root.glob("include/**/*.[hi]pp"), *root.glob("src/**/*.[ch]pp")]:
        top, folder = path.relative_to(root).parts[:2]
        libraries = map(library_of, INCLUDE.findall(path.read_text(encoding="utf-8")))
        found[folder if top == "src" and folder in FEATURES else ""].update(filter(None, libraries))
    return {feature: names - (found[""] if feature else set()) for feature, names in found.items()}


def declaration_problems(root: Path) -> Iterator[str]:
    port = json.loads((root / "packaging/vcpkg/tfpp/vcpkg.json").read_text(encoding="utf-8"))
    recipe = (root / "packaging/conanfile.py").read_text(encoding="utf-8")
    words = set(re.findall(r"\w+", (root / "docs/installing.md").read_text(encoding="utf-8").lower()))
    for feature, used in included(root).items():
        part = port["features"].get(feature, {}) if feature else port
        declared = {name for name in part.get("dependencies", []) if isinstance(name, str)}
        place = f"vcpkg.json, feature {feature}" if feature else "vcpkg.json"
        yield from (f"{place}: add {name}, whose headers are included" for name in sorted(used - declared))
        yield from (f"{place}: remove {name}, which nothing includes" for name in sorted(declared - used))
        for name in sorted(used):
            if f'"{name.partition("-")[0]}/[' not in recipe:
                yield f"packaging/conanfile.py: require {name}"
            if name.removeprefix("boost-") not in words:
                yield f"docs/installing.md: name {name}"


def source_problems(root: Path) -> Iterator[str]:
    lists = "".join(path.read_text(encoding="utf-8") for path in [root / "CMakeLists.txt", *root.glob("cmake/*.cmake")])
    for path in sorted(root.glob("src/**/*.cpp")):
        name = path.relative_to(root / "src").as_posix()
        if not re.search(rf"(?:[\s(]|src/|\}}/){re.escape(name)}\b", lists):
            yield f"src/{name}: list it in cmake/tfppCompiled.cmake"


def main() -> int:
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).resolve().parents[2]
    problems = [*declaration_problems(root), *source_problems(root)]
    print("\n".join(problems) or "dependencies: all are declared")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
