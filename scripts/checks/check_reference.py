#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks that the doc comments cover the public API.

Usage: scripts/checks/check_reference.py XML [ROOT]

XML is the folder of Doxygen's XML output. `./dev docs` creates it and runs this check.

- A header in tfpp/ or tfpp/blocks/ has a header comment.
- A class, struct, enum or concept has a description.
- A function has a description. The overloads of one name in one scope and header share their
  comments, and constructors also share the comment of their class.
- A function with several parameters names each one: in `backticks` or after @param. Parameters
  with default values and the operands of operators are not counted.
- A function whose body throws, or calls one of the library's [[noreturn]] functions, has @throws.
  Its class may have it instead.
- A function has an example, which is an indented block. Its class or header may have it instead.
- The comment of a @name group counts for its functions, except as their description.

Only what the reference shows is checked. That excludes `detail` (but see scripts/site/doxygen_filter.pl), the
generated classes in built_in/, private members, @cond sections, and members whose comment starts
with @private. These functions need no comment: protected members, overrides, destructors, default, copy
and move constructors, copy and move assignments, deleted and defaulted functions, comparisons, `begin`,
`end`, and an iterator's operators.
"""
import re
import sys
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

BOILERPLATE = re.compile(r"~.*|operator(==|!=|<=>|<|>|<=|>=)|begin|end")
COMMENT_OR_STRING = re.compile(r'//.*|"(?:\\.|[^"\\\n])*"')


def text(element):
    return "" if element is None else "".join(element.itertext()).strip()


def find(elements, path):
    """Returns the matches of `path` in the doc comments of `elements`."""
    return [match for element in elements
            for part in ("briefdescription", "detaileddescription", "description")
            for match in element.iterfind(f"{part}/{path}")]


def is_described(elements):
    """Returns whether there is prose, not just an example, @throws or @see."""
    return any((paragraph.text or "").strip() or paragraph.find("computeroutput") is not None or
               paragraph.find("ref") is not None for paragraph in find(elements, "para"))


def has_example(elements):
    return bool(find(elements, "/verbatim") or find(elements, "/programlisting"))


def has_throws(elements):
    return bool(find(elements, "/parameterlist[@kind='exception']"))


def file_of(element):
    return element.find("location").get("file")


def short_name(scope):
    return re.sub(r"<.*", "", scope.findtext("compoundname")).split("::")[-1]


def unnamed_parameters(functions, comments):
    quoted = find(comments, "/computeroutput") + find(comments, "/parametername")
    named = re.findall(r"\w+", " ".join(map(text, quoted)))
    required = [[each.findtext("declname") for each in function.iterfind("param") if each.find("defval") is None]
                for function in functions]
    return dict.fromkeys(name for names in required if len(names) > 1 for name in names if name and name not in named)


def is_exempt(function, scope):
    name, arguments, owner = function.findtext("name"), function.findtext("argsstring"), short_name(scope)
    types = [text(each) for each in function.iterfind("param/type")]
    if name in (owner, "operator=") and re.fullmatch(rf"((const )?{owner} ?&*)?", ",".join(types)):
        return True
    return bool(function.get("prot") != "public" or BOILERPLATE.fullmatch(name) or
                re.search(r"= ?(delete|default)$|\boverride\b", arguments) or
                (name.startswith("operator") and scope.find(".//memberdef[name='operator++']") is not None))


class Reference:
    def __init__(self, xml, root):
        self.include = root / "include"
        compounds = [ElementTree.parse(xml / f"{each.get('refid')}.xml").find("compounddef")
                     for each in ElementTree.parse(xml / "index.xml").iterfind("compound")]
        self.headers = {file_of(each): each for each in compounds if each.get("kind") == "file"}
        self.scopes = [each for each in compounds if each.get("prot", "public") == "public" and
                       each.get("kind") in ("namespace", "class", "struct", "concept")]
        sources = "".join(path.read_text(encoding="utf-8") for path in self.include.glob("**/*.[hi]pp"))
        throwers = set(re.findall(r"\[\[noreturn\]\][^(]*?(\w+)\(", sources))
        self.throwing = re.compile("|".join([r"\bthrow\b", *(rf"\b{name}\(" for name in throwers)]))

    def throws(self, function):
        location = function.find("location")
        if int(location.get("bodyend", -1)) < 0:
            return False
        lines = (self.include / location.get("bodyfile")).read_text(encoding="utf-8").splitlines()
        body = "\n".join(lines[int(location.get("bodystart")) - 1:int(location.get("bodyend"))])
        return bool(self.throwing.search(COMMENT_OR_STRING.sub("", body)))

    def functions(self, scope):
        """Returns the overloads of each function in `scope`, unless all of them are exempt."""
        overloads = defaultdict(list)
        for member in scope.iterfind("sectiondef/memberdef"):
            if member.get("kind") in ("function", "friend") and member.findtext("argsstring"):
                overloads[member.findtext("name"), file_of(member)].append(member)
        return [group for group in overloads.values() if not all(is_exempt(each, scope) for each in group)]

    def gaps(self, overloads, scope):
        """Yields what the overloads of one function lack."""
        checked = [each for each in overloads if not is_exempt(each, scope)]
        owner = [] if scope.get("kind") == "namespace" else [scope]
        name = overloads[0].findtext("name")
        comments = overloads + (owner if name == short_name(scope) else [])
        if not is_described(comments):
            yield "a description"
        comments += [section for section in scope.iterfind("sectiondef") if overloads[0] in section]
        if not name.startswith("operator"):
            yield from (f"the parameter `{each}`" for each in unnamed_parameters(checked, comments))
        if any(map(self.throws, checked)) and not has_throws(comments + owner):
            yield "@throws"
        if not has_example(comments + owner + [self.headers[file_of(each)] for each in checked]):
            yield "an example"

    def entries(self):
        """Yields the element, the name and the gaps of everything that is checked."""
        def described(element, name, what="a description"):
            return element, name, [] if is_described([element]) else [what]

        for name, header in self.headers.items():
            if re.fullmatch(r"tfpp/(blocks/)?\w+\.hpp", name):
                yield described(header, f"<{name}>", "a header comment")
        for scope in self.scopes:
            prefix = scope.findtext("compoundname")
            if scope.get("kind") != "namespace":
                yield described(scope, prefix)
            for enum in scope.iterfind("sectiondef/memberdef[@kind='enum'][@prot='public']"):
                yield described(enum, f"{prefix}::{enum.findtext('name')}")
            for overloads in self.functions(scope):
                yield overloads[0], f"{prefix}::{overloads[0].findtext('name')}", list(self.gaps(overloads, scope))


def main():
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    root = Path(sys.argv[2]) if len(sys.argv) > 2 else Path(__file__).resolve().parents[2]
    entries = list(Reference(Path(sys.argv[1]), root).entries())
    problems = sorted((file_of(element), int(element.find("location").get("line", 1)), name, gaps)
                      for element, name, gaps in entries if gaps)
    for file, line, name, gaps in problems:
        print(f"include/{file}:{line}: {name} lacks {', '.join(gaps)}")
    print(f"reference: {len(entries) - len(problems)} of {len(entries)} headers, types and functions are documented")
    return 1 if problems or not entries else 0


if __name__ == "__main__":
    sys.exit(main())
