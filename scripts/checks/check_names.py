#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks that the C++ names in the prose of the top pages and docs/ exist in the sources.

Usage: scripts/checks/check_names.py [ROOT]

The check reads the spans in `backticks` outside code blocks. It ignores comments in the sources.

- A header, such as `<tfpp/load.hpp>` or `text/escape.hpp`, is the end of a file's path. Paths
  that do not start with one of the repository's folders or layers are skipped.
- A macro or variable such as `TFPP_INLINE` is a word in a source file. So is a call such as `size()`.
  In a chain, only the first call is checked, because later ones may come from a provider's schema.
- In a name such as `Document::add`, each pair of neighboring parts appears together in one source
  file. Names from other libraries are skipped.

The pages for users and the examples must also name no private header, in prose or in code. Only
`tfpp/NAME.hpp` and `tfpp/blocks/NAME.hpp` are public.
"""
import re
import sys
from collections.abc import Iterator
from pathlib import Path

FOLDERS = ["include", "src", "tools", "scripts", "tests", "examples", "benchmarks", "cmake", "packaging", ".ci"]
CODE_OR_SPAN = re.compile(r"^ *```.*?^ *```|^ {4}[^\n]*|`([^`]+)`", re.M | re.S)
COMMENT = re.compile(r"^\s*(//|# ).*", re.M)
WORD = re.compile(r"(?:-D)?(\w+)")
FOREIGN = {"std", "boost", "Boost"}
# A link to a source file has `include/` before the path, and does not tell users to include it.
PRIVATE_HEADER = re.compile(r"(?<![\w/])tfpp/(?!blocks/\w+\.hpp)\w+/[\w/]+\.[hi]pp\b")
FOR_CONTRIBUTORS = {"architecture", "contributing"}


class Sources:
    def __init__(self, root):
        files = [path for folder in FOLDERS for path in (root / folder).rglob("*") if path.is_file()]
        files += [*root.glob("CMakeLists.txt"), *root.glob("dev")]
        self.paths = ["/" + path.relative_to(root).as_posix() for path in files]
        # The folders in built_in/ have the names of those that users generate, such as data/.
        own = {path.name for path in root.glob("include/tfpp/**")}
        own -= {path.name for path in root.glob("include/tfpp/api/**/built_in/*")}
        self.folders = {"tfpp", *FOLDERS, *own}
        self.words = [set(WORD.findall(COMMENT.sub("", path.read_text(encoding="utf-8", errors="replace"))))
                      for path in files if path.suffix not in (".md", ".json", ".tf")]

    def has_words(self, *words):
        return any(each.issuperset(words) for each in self.words)

    def unknown_names(self, span):
        for header in re.findall(r"(?<![\w*/])\w+(?:/[a-z0-9_]+)+\.[hi]pp\b", span):
            if header.split("/")[0] in self.folders and not any(path.endswith("/" + header) for path in self.paths):
                yield header
        for word in re.findall(r"TFPP_\w+", span) + re.findall(r"\w+(?=\(\))", span)[:1]:
            if not self.has_words(word):
                yield word
        for name in re.findall(r"\w+(?:::\w+)+", span):
            parts = name.split("::")
            if parts[0] not in FOREIGN and not all(map(self.has_words, parts, parts[1:])):
                yield name


def private_headers(root: Path) -> Iterator[str]:
    guides = [page for page in root.glob("docs/**/*.md") if page.parent.name not in FOR_CONTRIBUTORS]
    examples = [path for path in root.glob("examples/**/*") if path.suffix in (".md", ".cpp", ".hpp")]
    for path in [*root.glob("README.md"), *sorted(guides), *sorted(examples)]:
        for number, line in enumerate(path.read_text(encoding="utf-8").split("\n"), 1):
            for header in PRIVATE_HEADER.findall(line):
                yield f"{path.relative_to(root)}:{number}: {header} is private; name a public header that includes it"


def main():
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).resolve().parents[2]
    sources, problems = Sources(root), []
    pages = [*root.glob("README.md"), *root.glob("ARCHITECTURE.md"), *root.glob("CONTRIBUTING.md"),
             *sorted(root.glob("docs/**/*.md"))]
    for page in pages:
        text = page.read_text(encoding="utf-8")
        for match in CODE_OR_SPAN.finditer(text):
            for name in sources.unknown_names(match[1] or ""):
                line = text.count("\n", 0, match.start()) + 1
                problems.append(f"{page.relative_to(root)}:{line}: the sources have no {name}")
    problems += private_headers(root)
    print("\n".join(problems) or f"names: {len(pages)} pages match the sources")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
