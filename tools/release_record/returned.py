# SPDX-License-Identifier: BSL-1.0
"""Finds the structs that programs get from the library, and may therefore unpack with a structured binding."""
from __future__ import annotations

import re
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from declarations import Declarations, Scope, text


def data_members(scope: Scope) -> list[Element]:
    return [each for each in scope.members() if each.get("kind") == "variable" and each.get("static") == "no"]


def scopes(declarations: Declarations) -> list[Scope]:
    return [Scope(element, name) for name, element in declarations.compounds.items() if "::generated" not in name]


def aliases(declarations: Declarations) -> dict[str, str]:
    """Returns the type that each alias stands for."""
    return {f"{scope.name}::{text(member, 'name')}": declarations.qualified(text(member, "type"), scope)
            for scope in scopes(declarations) for member in scope.members() if member.get("kind") == "typedef"}


def result_types(declarations: Declarations) -> Iterator[str]:
    """Yields the result type of each function. Those of a range or a wrapper name the type that it holds."""
    for scope in scopes(declarations):
        for member in scope.members():
            name = text(member, "name")
            if member.get("kind") in ("function", "friend") and text(member, "argsstring") and name != "operator=":
                converted = name[9:] if name.startswith("operator ") else ""
                trailing = text(member, "argsstring").partition("->")[2]
                yield declarations.qualified(f"{text(member, 'type')} {converted} {trailing}", scope)


def returned_structs(declarations: Declarations) -> list[str]:
    """Returns the classes with public data that a result type names, also through aliases and data members."""
    targets = aliases(declarations)
    pending = list(result_types(declarations))
    seen: set[str] = set()
    structs = []
    while pending:
        for name in set(re.findall(r"\btfpp(?:::\w+)+", pending.pop())) - seen:
            seen.add(name)
            if name in targets:
                pending.append(targets[name])
            held = [declarations.qualified(text(member, "type"), part) for part in declarations.parts(name, name)
                    if part.is_class for member in data_members(part)]
            if held and "::generated" not in name:
                structs.append(name)
                pending += held
    return sorted(structs)
