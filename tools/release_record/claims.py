# SPDX-License-Identifier: BSL-1.0
"""Turns declarations into claims: lines of C++ that compile as long as programs can use the declaration.

A claim says what a program writes, such as a call on a `Resource`. It does not say which file or base
class declares the function, or what its parameters are called.
"""
from __future__ import annotations

import itertools
import re
from collections.abc import Iterator
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from declarations import Declarations, Scope, template_parameters, text
from returned import aliases, data_members, returned_structs
from samples import INSTANCES, arguments_of, samples_of

DEFINITIONS = """\
template <class T> T&& a();
template <class T> void pass(const T&);
template <class Recorded, class Actual>
concept gives = (std::is_same_v<std::remove_cvref_t<Recorded>, std::remove_cvref_t<Actual>> ||
                 std::derived_from<std::remove_cvref_t<Actual>, std::remove_cvref_t<Recorded>>) &&
                (!std::is_reference_v<Recorded> || std::is_convertible_v<Actual, Recorded>);
#define JOIN(x, y) x##y
#define AT_LINE(line) JOIN(line_, line)
#define NAME(name) namespace AT_LINE(__LINE__) { using name; }
#define MEMBER(name, ...) struct AT_LINE(__LINE__) : __VA_ARGS__ { using __VA_ARGS__::name; };
#define VALID(...) void AT_LINE(__LINE__)() { (void)(__VA_ARGS__); }
#define ADDRESS(...) void AT_LINE(__LINE__)() { auto pointer = &__VA_ARGS__; }
#define GIVES(expression, ...) VALID(expression) static_assert(gives<__VA_ARGS__, decltype(expression)>);
#define UNPACK(value, ...) void AT_LINE(__LINE__)() { auto&& [__VA_ARGS__] = value; }
"""

# What a class can do without declaring it.
ABILITIES = ["std::is_default_constructible_v", "std::is_copy_constructible_v", "std::is_move_constructible_v",
             "std::is_copy_assignable_v", "std::is_move_assignable_v", "std::equality_comparable"]

# A struct may have this many data members that the reference does not show.
MOST_HIDDEN_MEMBERS = 8


@dataclass(frozen=True)
class Claim:
    """The ways to state one fact, strongest first. If `subject` is set, one of them is expected to compile."""
    lines: list[str]
    subject: str = ""


def with_result(expression: str, result: str) -> list[str]:
    is_named = result and not re.search(r"\b(auto|detail)\b|^void$", result)
    return ([f"GIVES(({expression}), {result})"] if is_named else []) + [f"VALID({expression})"]


def without_overloads(name: str) -> Claim:
    """Programs can take the address of a function that has no overload. The compiler rejects the line for any other."""
    return Claim([f"ADDRESS({name})"])


def structured_binding(struct: str, size: int) -> str:
    return f"UNPACK((a<{struct}>()), {', '.join(f'm{number}' for number in range(1, size + 1))})"


def operator_use(symbol: str, operands: list[str]) -> str:
    first, rest = operands[0], ", ".join(operands[1:])
    if symbol in ("()", "[]"):
        return f"{first}{symbol[0]}{rest}{symbol[1]}"
    if symbol == "->":
        return f"{first}.operator->()"
    if symbol in ("++", "--") and rest:
        return first + symbol
    return f"{first} {symbol} {rest}" if rest else symbol + first


class Claims:
    def __init__(self, declarations: Declarations) -> None:
        self.declarations = declarations

    def all(self) -> Iterator[Claim]:
        for name, element in sorted(self.declarations.compounds.items()):
            if "::generated" in name:
                continue
            if element.get("kind") == "namespace":
                yield from self.of_scope(Scope(element, name))
                continue
            yield self.of_name(name)
            if element.find("templateparamlist") is None:
                yield from self.of_class(name, name)
        yield from map(self.of_name, self.declarations.imported)
        yield from map(without_overloads, self.declarations.imported)
        for instance in INSTANCES:
            yield from self.of_class(instance, instance)
        yield from map(self.of_returned_struct, returned_structs(self.declarations))

    def of_name(self, name: str) -> Claim:
        outer, _, last = name.rpartition("::")
        return Claim([f"NAME({name})", f"MEMBER({last}, {outer})"], name)

    def of_returned_struct(self, name: str) -> Claim:
        """The compiler finds the number of names, because a structured binding counts internal members too."""
        shown = sum(len(data_members(part)) for part in self.declarations.parts(name, name))
        sizes = [*range(shown, shown + MOST_HIDDEN_MEMBERS + 1), *range(1, shown)]
        return Claim([structured_binding(each, size) for each in self.instances(name) for size in sizes],
                     f"a structured binding of {name}")

    def instances(self, name: str) -> list[str]:
        """Returns the types that may stand for a class. For a template, those are its aliases, or else samples."""
        generics = template_parameters(self.declarations.compounds[name])
        if not generics:
            return [name]
        named = sorted(alias for alias, target in aliases(self.declarations).items() if target.startswith(f"{name}<"))
        return named or [f"{name}<{', '.join(chosen)}>" for chosen in itertools.product(*map(samples_of, generics))]

    def of_class(self, spelling: str, owner: str) -> Iterator[Claim]:
        yield from (Claim([f"static_assert({ability}<{owner}>);"]) for ability in ABILITIES)
        yield Claim([f"VALID(a<std::ostream&>() << a<const {owner}&>())"])
        for scope in self.declarations.parts(spelling, owner):
            yield from self.of_scope(scope)
            for base in scope.element.iterfind("basecompoundref[@prot='public']"):
                if not re.search("<|detail::", text(base)):
                    yield Claim([f"static_assert(std::is_convertible_v<{owner}&, const {text(base)}&>);"])
            fields = [text(each, "name") for each in data_members(scope)]
            if fields and not scope.is_base:
                values = ", ".join(f".{each} = a<decltype({owner}::{each})>()" for each in fields)
                yield Claim([f"VALID({owner}{{{values}}})"])
            for inner in map(text, scope.element.iterfind("innerclass[@prot='public']")):
                nested = f"{owner}::{inner.rpartition('::')[2]}"
                if scope.bindings and not scope.is_base and not nested.endswith("::names"):
                    yield from self.of_class(inner, nested)

    def of_scope(self, scope: Scope) -> Iterator[Claim]:
        for member in scope.members():
            kind, name = member.get("kind"), f"{scope.owner}::{text(member, 'name')}"
            if "::tfpp_" in name:  # What generated classes tell the library about themselves.
                continue
            if kind in ("function", "friend"):
                yield from self.of_function(member, scope)
            elif kind == "variable":
                yield self.of_variable(member, scope)
            else:
                yield self.of_name(name)
                yield from (Claim([f"GIVES(({name}::{text(each, 'name')}), {name})"], name)
                            for each in member.iterfind("enumvalue"))
                target = self.declarations.qualified(text(member, "type"), scope)
                if kind == "typedef" and not scope.is_class and target.startswith("tfpp::") and "<" in target:
                    yield from self.of_class(target, name)

    def of_variable(self, member: Element, scope: Scope) -> Claim:
        name, declared = text(member, "name"), self.declarations.qualified(text(member, "type"), scope)
        whole = f"{scope.owner}::{name}"
        if scope.is_class and member.get("static") == "no":
            return Claim(with_result(f"a<{scope.owner}&>().{name}", f"{declared}&"), whole)
        return Claim(with_result(whole, declared) + [f"NAME({whole})"], whole)

    def of_function(self, member: Element, scope: Scope) -> Iterator[Claim]:
        """Yields a call with the required arguments, one with all, and the function's address."""
        name, signature = text(member, "name"), text(member, "argsstring")
        is_constructor = scope.is_class and scope.name.endswith(f"::{name}")
        is_inherited_boilerplate = scope.is_base and (is_constructor or name == "operator=")
        if not signature or name.startswith("~") or is_inherited_boilerplate or re.search("= ?delete$", signature):
            return
        parameters = member.findall("param")
        required = [each for each in parameters if each.find("defval") is None]
        subject = "" if scope.is_base or "detail::NotAMember" in signature else f"{scope.owner}::{name}{signature}"
        by_name = [] if is_constructor else self.of_name(f"{scope.owner}::{name}").lines
        for passed in (required, parameters):
            yield Claim([*self.calls(member, scope, passed), *by_name], subject)
        if member.get("kind") == "function" and not is_constructor and not template_parameters(member):
            yield without_overloads(f"{scope.owner}::{name}")

    def calls(self, member: Element, scope: Scope, passed: list[Element]) -> Iterator[str]:
        generics = template_parameters(member)
        spellings = [text(each, "type") + text(each, "array") for each in passed]
        deduced = re.findall(r"\w+", " ".join(text(each, "type") + text(each, "array")
                                              for each in member.iterfind("param")))
        choices = [[self.declarations.qualified(sample, scope) for sample in samples_of(each)] for each in generics]
        for chosen in itertools.product(*choices):
            samples = {each.name: sample for each, sample in zip(generics, chosen)}
            explicit = ", ".join(samples[each.name] for each in generics
                                 if each.name not in deduced and not each.default)
            result = self.declarations.qualified(text(member, "type"), scope, samples)
            types = [self.declarations.qualified(each, scope, samples) for each in spellings]
            for arguments in itertools.product(*map(arguments_of, types)):
                for use in self.uses(member, scope, f"<{explicit}>" if explicit else "", list(arguments)):
                    yield from with_result(use, result)

    def uses(self, member: Element, scope: Scope, explicit: str, arguments: list[str]) -> list[str]:
        """Returns the expressions that call `member`, strongest first."""
        name, listed = text(member, "name"), ", ".join(arguments)
        if scope.is_class and scope.name.endswith(f"::{name}"):
            implicit = f"pass<{scope.owner}>({listed if len(arguments) == 1 else '{' + listed + '}'})"
            return ([] if member.get("explicit") == "yes" else [implicit]) + [f"{scope.owner}({listed})"]
        has_object = scope.is_class and member.get("kind") == "function" and member.get("static") == "no"
        const = "const " if member.get("const") == "yes" else ""
        is_lvalue = member.get("refqual") == "lvalue" or (const and member.get("refqual") is None)
        target = f"a<{const}{scope.owner}{'&' if is_lvalue else ''}>()"
        if name.startswith("operator ") and has_object:
            return [f"static_cast<{self.declarations.qualified(name[9:], scope)}>({target})"]
        if re.match(r'operator[^\w" ]', name):
            return [operator_use(name[8:], [target] * has_object + arguments)]
        prefix = f"{target}." if has_object else "" if member.get("kind") == "friend" else f"{scope.owner}::"
        return [f"{prefix}{name}{explicit}({listed})"]
