# SPDX-License-Identifier: BSL-1.0
"""Reads the public declarations of a source tree from Doxygen's XML.

Public is what the reference shows (see scripts/checks/check_reference.py), and the classes of <tfpp/built_in.hpp>.
"""
from __future__ import annotations

import re
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

SETTINGS = """
GENERATE_HTML = NO
XML_OUTPUT = xml
EXCLUDE =
FILTER_PATTERNS = "*/built_in/*=sed -e s/inline.v1::// -e s/tf::/tfpp::typed::/g"
WARN_AS_ERROR = NO
WARN_LOGFILE = /dev/null
"""

# Doxygen does not see this base, through which `Ref` gets its operators.
HIDDEN_BASES = {"tfpp::detail::TypedExpr": "tfpp::ExpressionOperators"}

UNQUALIFIED = re.compile(r"(?<![\w:.])[A-Za-z_]\w*")


def text(element: Element | None, path: str = ".") -> str:
    found = None if element is None else element.find(path)
    return "" if found is None else " ".join("".join(found.itertext()).split())


def split_template(spelling: str) -> tuple[str, list[str]]:
    """Splits `A<B, C<D, E>>` into `A` and its two arguments."""
    name, _, rest = spelling.partition("<")
    arguments, depth = [""], 0
    for character in rest.rstrip()[:-1]:
        depth += (character in "<(") - (character in ">)")
        if character == "," and depth == 0:
            arguments.append("")
        else:
            arguments[-1] += character
    return name.strip(), [each.strip() for each in arguments if each.strip()]


@dataclass(frozen=True)
class TemplateParameter:
    kind: str
    name: str
    default: str


def template_parameters(element: Element) -> list[TemplateParameter]:
    parameters = []
    for each in element.iterfind("templateparamlist/param"):
        kind, name = text(each, "type"), text(each, "declname")
        if not name and re.fullmatch(r"(class|typename) \w+", kind):
            kind, name = kind.split()
        parameters.append(TemplateParameter(kind, name, text(each, "defval")))
    return parameters


@dataclass(frozen=True)
class Scope:
    """A namespace or a class, as part of `owner`: the namespace or type that programs write."""
    element: Element
    owner: str
    bindings: dict[str, str] = field(default_factory=dict)
    is_base: bool = False

    @property
    def name(self) -> str:
        return text(self.element, "compoundname")

    @property
    def is_class(self) -> bool:
        return self.element.get("kind") != "namespace"

    def members(self) -> list[Element]:
        return self.element.findall("sectiondef/memberdef[@prot='public']")


class Declarations:
    def __init__(self, tree: Path, work: Path) -> None:
        settings = (tree / "docs/Doxyfile").read_text(encoding="utf-8") + SETTINGS + f"OUTPUT_DIRECTORY = {work}\n"
        subprocess.run(["doxygen", "-"], input=settings, text=True, cwd=tree, check=True)
        self.compounds: dict[str, Element] = {}
        for entry in ElementTree.parse(work / "xml/index.xml").iterfind("compound"):
            if entry.get("kind") in ("namespace", "class", "struct", "concept"):
                compound = ElementTree.parse(work / f"xml/{entry.get('refid')}.xml").getroot()[0]
                name = text(compound, "compoundname")
                if re.fullmatch(r"tfpp(::\w+)*", name) and compound.get("prot", "public") == "public":
                    self.compounds[name] = compound
        # Doxygen leaves out using-declarations.
        self.imported = sorted(f"tfpp::{name}" for header in tree.glob("include/tfpp/*.hpp")
                               for name in re.findall(r"^using [\w:]+::(\w+);", header.read_text("utf-8"), re.M))
        self.names = {*self.compounds, *self.imported} | {
            f"{name}::{text(member, 'name')}" for name, compound in self.compounds.items()
            for member in compound.iterfind("sectiondef/memberdef") if member.get("kind") in ("enum", "typedef")}

    def qualified(self, spelling: str, scope: Scope, samples: dict[str, str] | None = None) -> str:
        """Returns a type that is written inside `scope` as a program outside of it writes it."""
        bindings = scope.bindings | (samples or {})

        def resolve(match: re.Match[str]) -> str:
            word, outer = match[0], scope.name
            if word in bindings:
                return bindings[word]
            if scope.is_class and f"{outer}::{word}" in self.names:
                return f"{scope.owner}::{word}"
            is_injected = outer.endswith(f"::{word}") and not match.string[match.end():].startswith("<")
            if scope.bindings and is_injected and not scope.is_base:
                return scope.owner
            while outer:
                if f"{outer}::{word}" in self.names:
                    return f"{outer}::{word}"
                outer = outer.rpartition("::")[0]
            return word

        spelling = re.sub(r"\b(constexpr|consteval|friend|static|inline)\b|\.\.\.$", "", spelling)
        return re.sub(r"(?<=[<(]) | (?=[>&*)])", "", UNQUALIFIED.sub(resolve, spelling)).strip()

    def parts(self, spelling: str, owner: str, is_base: bool = False) -> Iterator[Scope]:
        """Yields the class `spelling` and its public bases, as parts of `owner`."""
        name, arguments = split_template(spelling)
        element = self.compounds.get(HIDDEN_BASES.get(name, name))
        if element is None:
            return
        parameters = template_parameters(element)
        values = arguments + [each.default for each in parameters[len(arguments):]]
        scope = Scope(element, owner, {each.name: value for each, value in zip(parameters, values)}, is_base)
        yield scope
        for base in element.iterfind("basecompoundref[@prot='public']"):
            # A class that passes itself to its base is known to programs as `owner`.
            itself = rf"{re.escape(name)}<[^<>]*>"
            yield from self.parts(re.sub(itself, owner, self.qualified(text(base), scope)), owner, True)
