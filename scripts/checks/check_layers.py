#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks every #include in include/tfpp against the order of the layers.

Usage: scripts/checks/check_layers.py [ROOT]

- scripts/checks/layers.txt lists the folders of tfpp/api and tfpp/impl, their layers, and what each may use.
- Besides api/ and impl/, blocks/ is the only folder in tfpp/. It belongs to the layer document/blocks.
- A header includes only what its folder may use, directly or through a public header.
- tfpp.hpp, load.hpp and verify.hpp reach only the main path.
- Includes form no cycle. The one exception is a header that ends with its own NAME.ipp.
- Each .ipp is compiled by exactly one file in src/, and, unless it runs Terraform, by tfpp/src.hpp.
- Headers that docs/reference/headers.md assigns to tfpp::core reach neither Boost nor a standard header that
  is expensive to compile.
- Only the files in scripts/checks/raw_tape_files.txt, at most 35, name the byte format of a tape.
- No file in impl/ defines a public type.
- Only impl/base/compiler.hpp uses the extensions of a compiler.
- No header uses a name that Qt or <windows.h> defines as a macro.
"""
import graphlib
import re
import sys
from collections.abc import Iterator
from pathlib import Path, PurePosixPath

INCLUDE = re.compile(r'\s*#\s*include\s*[<"]([^>"]+)[>"]')
EXPENSIVE = {"filesystem", "iomanip", "iostream", "regex", "sstream"}
ALL_DEFINITIONS = "tfpp/src.hpp"
MAIN_HEADERS = ("tfpp/tfpp.hpp", "tfpp/load.hpp", "tfpp/verify.hpp")
TESTING = "features/testing"
MOST_RAW_FILES = 35
RAW_ACCESS = re.compile(
    r"\b(?:(?:read|write)_(?:node\w*|static_node|head)|after_(?:item|value)|value_of_argument|type_of_block|text_bytes"
    r"|(?:set_)?next_of_block|first_byte|bytes_at)\(|\.bytes\(\)"
    r"|\b(?:NodeBytes|BlockHead|(?:Value|Boolean|Expression|Name|Argument|Block|Comment)Flag)\b|\bNode\{Tag\b")
EXTENSION = re.compile(
    r"\b(?:gnu|clang)::|#\s*pragma (?!once)|\b_Pragma\b|\b_MSC_VER\b"
    r"|\b__(?!(?:cplusplus|cpp_\w+|has_include|VA_ARGS__|VA_OPT__|linux__|APPLE__|GLIBC__)\b)\w+")
FOREIGN_MACRO = re.compile(r"\b(?:(?:min|max)\(|(?:emit|signals|slots|foreach|forever|interface|near|far|small)\b)")
ROW_ADDRESS = re.compile(r"[=!]= *&(?:\w+::)*(?:\w+_(?:block|file)|row)\b|&[\w.]*row(?:\(\))? *[=!]=")


def read_includes(root):
    """Maps each header, such as tfpp/load.hpp, to {included header: line number}."""
    headers = {}
    for path in sorted((root / "include").glob("tfpp/**/*.[hi]pp")):
        lines = enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        headers[path.relative_to(root / "include").as_posix()] = {
            match[1]: number for number, line in lines if (match := INCLUDE.match(line))
        }
    return headers


def is_own_definition(header, included):
    return PurePosixPath(included).name == PurePosixPath(header).stem + ".ipp"


def without_definitions(headers):
    """Drops the list of all definitions, and the include from each NAME.hpp to its NAME.ipp."""
    return {
        header: {name: line for name, line in includes.items() if not is_own_definition(header, name)}
        for header, includes in headers.items() if header != ALL_DEFINITIONS
    }


def is_at_root(header):
    return str(PurePosixPath(header).parent) == "tfpp"


def read_layers(text):
    """Maps the folder of each layer to its part and index, and each part to the other parts that it may use."""
    layers, usable = {}, {}
    for part, names, listed in re.findall(r"^([\w/]+):(.*?)(?: uses (.*))?$", text, re.MULTILINE):
        usable[part] = {other for other in usable if "/" not in other or other.split("/")[1] in listed.split()
                        or (part.startswith("tools/") and other.startswith("features/") and other != TESTING)}
        for index, name in enumerate(names.split()):
            layers[str(PurePosixPath(part, name))] = (part, index)
    return layers, usable


def layer_of(header, layers):
    """Returns the folder of the header's layer, or None."""
    inside = re.sub(r"^tfpp/(api|impl)/", "", re.sub(r"^tfpp/blocks/", "document/blocks/", header))
    return next((str(folder) for folder in PurePosixPath(inside).parents if str(folder) in layers), None)


def reachable(headers, starts, follow):
    """Returns `starts` and all that they include through headers for which `follow` is true."""
    seen, pending = set(starts), list(starts)
    while pending:
        header = pending.pop()
        if header in headers and follow(header):
            new = headers[header].keys() - seen
            seen |= new
            pending += new
    return sorted(seen & headers.keys())


def layer_problems(headers, declarations, layers, usable):
    def needed(graph, included):
        reached = reachable(graph, [included], is_at_root)
        return {layer_of(name, layers) for name in reached} - {None}

    for header, includes in headers.items():
        own = layer_of(header, layers)
        if own is None:
            if not is_at_root(header):
                yield f"include/{header}: its folder is not listed in scripts/checks/layers.txt"
            continue
        part, index = layers[own]
        for included, line in includes.items():
            # Within a part, a declaration may have its definition in a higher layer.
            found = {one for one in needed(headers, included) if layers[one][0] not in {part, *usable[part]}}
            if included in declarations[header]:
                found |= {one for one in needed(declarations, included)
                          if layers[one][0] == part and layers[one][1] > index}
            if found:
                yield f"include/{header}:{line}: <{included}> needs {min(found)}, which {own} may not use"


def main_path_problems(headers):
    for header in reachable(headers, MAIN_HEADERS, lambda name: True):
        if re.match(r"tfpp/(api|impl)/(features|tools)/", header):
            yield f"include/{header}: one of {', '.join(MAIN_HEADERS)} reaches it, but it is not on the main path"


def cycle_problems(headers):
    try:
        graphlib.TopologicalSorter(headers).prepare()
    except graphlib.CycleError as error:
        yield "these includes form a cycle: " + " -> ".join(reversed(error.args[1]))


def core_problems(headers, page):
    rows = [row for row in page.splitlines() if row.endswith("(core) |")]
    promised = re.findall(r"`(tfpp/[\w/]+\.hpp)`", "".join(rows))
    if not promised:
        yield "docs/reference/headers.md: no row assigns a header to tfpp::core"
    for header in sorted(set(promised) - headers.keys()):
        yield f"docs/reference/headers.md: {header} does not exist"
    for header in reachable(headers, promised, lambda name: True):
        for included, line in headers[header].items():
            if included.startswith("boost/") or included in EXPENSIVE:
                yield f"include/{header}:{line}: tfpp::core must not include <{included}>"


def definition_problems(root, headers):
    sources = {path.relative_to(root).as_posix(): INCLUDE.findall(path.read_text(encoding="utf-8"))
               for path in sorted(root.glob("src/**/*.cpp"))}
    for name in (header for header in headers if header.endswith(".ipp")):
        owners = [source for source, includes in sources.items() if name in includes]
        if len(owners) != 1:
            yield f"include/{name}: exactly one file in src/ must include it, but {len(owners)} do"
        elif not owners[0].startswith("src/terraform/") and name not in headers.get(ALL_DEFINITIONS, {}):
            yield f"include/{name}: <{ALL_DEFINITIONS}> must include it"


def raw_access_problems(root):
    lines = (root / "scripts/checks/raw_tape_files.txt").read_text(encoding="utf-8").splitlines()
    allowed = {f"include/tfpp/{line}" for line in lines if line and not line.startswith("#")}
    if len(allowed) > MOST_RAW_FILES:
        yield f"scripts/checks/raw_tape_files.txt: at most {MOST_RAW_FILES} files may be listed"
    folders = ("include", "src", "tools", "scripts")
    for path in sorted(path for folder in folders for path in root.glob(f"{folder}/**/*.[chi]pp")):
        name = path.relative_to(root).as_posix()
        code = enumerate((line.split("//")[0] for line in path.read_text(encoding="utf-8").splitlines()), 1)
        uses = [(number, match[0].strip(".(){")) for number, line in code if (match := RAW_ACCESS.search(line))]
        if uses and name in allowed:
            allowed.remove(name)
        elif uses:
            yield f"{name}:{uses[0][0]}: {uses[0][1]} is private to the tape; use a cursor or TapeBuilder"
    for name in sorted(allowed):
        yield f"scripts/checks/raw_tape_files.txt: remove {name}, which has no raw access"


def public_type_problems(root):
    for path in sorted(root.glob("include/tfpp/impl/**/*.[hi]pp")):
        namespaces = []
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if opened := re.match(r"(?:inline )?namespace ([\w: ]+) \{$", line):
                namespaces.append(opened[1])
            elif line.startswith("}  // namespace"):
                namespaces.pop()
            elif re.match(r"(?:class|struct|enum|union)\b[^;]*\{", line) and "detail" not in "".join(namespaces):
                yield f"{path.relative_to(root).as_posix()}:{number}: a public type belongs in a public header"


def portability_problems(root: Path) -> Iterator[str]:
    for path in sorted(path for folder in ("include", "src") for path in root.glob(f"{folder}/**/*.[chi]pp")):
        name = path.relative_to(root).as_posix()
        is_guarded = False
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            code = re.sub(r'"(?:\\.|[^"\\])*"', '""', line).split("//")[0]
            if (match := EXTENSION.search(code)) and not name.endswith("base/compiler.hpp"):
                yield f"{name}:{number}: {match[0]} is an extension; give it a macro in impl/base/compiler.hpp"
            if ROW_ADDRESS.search(code):
                yield f"{name}:{number}: each binary may have its own rows; compare them, and not their addresses"
            is_guarded = (is_guarded or code.startswith("#ifndef")) and not code.startswith("#endif")
            if (match := FOREIGN_MACRO.search(code)) and name.startswith("include") and not is_guarded:
                yield f"{name}:{number}: {match[0].rstrip('(')} may be a macro; rename it, or write (std::min)(a, b)"


def main():
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).resolve().parents[2]
    layers, usable = read_layers((root / "scripts/checks/layers.txt").read_text())
    headers = read_includes(root)
    declarations = without_definitions(headers)
    problems = [
        *layer_problems(headers, declarations, layers, usable),
        *main_path_problems(headers),
        *cycle_problems(declarations),
        *raw_access_problems(root),
        *public_type_problems(root),
        *portability_problems(root),
        *definition_problems(root, headers),
        *core_problems(headers, (root / "docs/reference/headers.md").read_text(encoding="utf-8")),
    ]
    print("\n".join(problems) or f"layers: {len(headers)} headers in order")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
