#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks every #include in include/tfpp against the order of the layers.

Usage: tools/check_layers.py [ROOT]

- Every folder is a layer. tools/layers.txt lists them, lowest first.
- A header includes only its own layer and lower ones, directly or through a public header.
- Includes form no cycle. The one exception is a header that ends with its own NAME.ipp.
- Headers that docs/headers.md assigns to tfpp::core reach neither Boost nor a standard header that
  is expensive to compile.
- compat/ and the headers that forward a path of release 0.1 are in no layer. Any header may include
  compat/, and none may include a forwarding header.
"""
import graphlib
import re
import sys
from pathlib import Path, PurePosixPath

INCLUDE = re.compile(r'\s*#\s*include\s*[<"]([^>"]+)[>"]')
EXPENSIVE = {"filesystem", "iomanip", "iostream", "regex", "sstream"}
FORWARDS = "// Forwards a path of release 0.1."


def read_includes(root):
    """Maps each header, such as tfpp/load.hpp, to {included header: line number}."""
    headers = {}
    for path in sorted((root / "include").glob("tfpp/**/*.[hi]pp")):
        lines = enumerate(path.read_text(encoding="utf-8").splitlines(), 1)
        headers[path.relative_to(root / "include").as_posix()] = {
            match[1]: number for number, line in lines if (match := INCLUDE.match(line))
        }
    return headers


def without_definitions(headers):
    """Drops the include from each NAME.hpp to its NAME.ipp."""
    return {
        header: {name: line for name, line in includes.items() if name != header[:-4] + ".ipp"}
        for header, includes in headers.items()
    }


def forwarding_headers(root, headers):
    return {header for header in headers if FORWARDS in (root / "include" / header).read_text(encoding="utf-8")}


def without_compat(headers, forwarding):
    """Drops compat/ and the forwarding headers."""
    return {header: includes for header, includes in headers.items()
            if not header.startswith("tfpp/compat/") and header not in forwarding}


def forwarding_problems(headers, forwarding):
    for header, includes in headers.items():
        for included in sorted(includes.keys() & forwarding):
            yield f"include/{header}:{includes[included]}: <{included}> is only for programs of release 0.1"


def is_at_root(header):
    return str(PurePosixPath(header).parent) == "tfpp"


def layer_of(header, layers):
    """Returns the index of the header's layer, or None. NAME.[hi]pp belongs to the layer NAME."""
    path = PurePosixPath(header)
    folders = [header[:-4]] if is_at_root(header) else map(str, path.parents)
    return next((layers.index(folder) for folder in folders if folder in layers), None)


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


def layer_problems(headers, layers):
    for header, includes in headers.items():
        own = layer_of(header, layers)
        if own is None:
            if not is_at_root(header):
                yield f"include/{header}: its folder is not listed in tools/layers.txt"
            continue
        for included, line in includes.items():
            reached = reachable(headers, [included], lambda name: layer_of(name, layers) is None)
            highest = max((layer_of(name, layers) or 0 for name in reached), default=0)
            if highest > own:
                yield (f"include/{header}:{line}: <{included}> needs the higher layer "
                       f"{layers[highest]}")


def cycle_problems(headers):
    try:
        graphlib.TopologicalSorter(headers).prepare()
    except graphlib.CycleError as error:
        yield "these includes form a cycle: " + " -> ".join(reversed(error.args[1]))


def core_problems(headers, page):
    rows = [row for row in page.splitlines() if row.endswith("| `tfpp::core` |")]
    promised = re.findall(r"`(tfpp/[\w/]+\.hpp)`", "".join(rows))
    if not promised:
        yield "docs/headers.md: no row assigns a header to tfpp::core"
    for header in sorted(set(promised) - headers.keys()):
        yield f"docs/headers.md: {header} does not exist"
    for header in reachable(headers, promised, lambda name: True):
        for included, line in headers[header].items():
            if included.startswith("boost/") or included in EXPENSIVE:
                yield f"include/{header}:{line}: tfpp::core must not include <{included}>"


def main():
    root = Path(sys.argv[1]) if len(sys.argv) > 1 else Path(__file__).resolve().parent.parent
    layers = ["tfpp/" + name for name in (root / "tools/layers.txt").read_text().split()]
    headers = read_includes(root)
    forwarding = forwarding_headers(root, headers)
    declarations = without_definitions(without_compat(headers, forwarding))
    problems = [
        *forwarding_problems(headers, forwarding),
        *layer_problems(declarations, layers),
        *cycle_problems(declarations),
        *core_problems(headers, (root / "docs/headers.md").read_text(encoding="utf-8")),
    ]
    print("\n".join(problems) or f"layers: {len(headers)} headers in order")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
