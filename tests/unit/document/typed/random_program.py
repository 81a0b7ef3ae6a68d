# SPDX-License-Identifier: BSL-1.0
"""Writes a random, valid use of a generated class. It reads the schema independently of tfpp."""
import itertools
import re
from dataclasses import dataclass
from pathlib import Path

NAMES = (Path(__file__).resolve().parents[4] / "include/tfpp/impl/tools/convert/cpp_names.hpp").read_text()
RESERVED = set(re.findall(r"\w+", " ".join(re.findall(r"^inline constexpr [^=]*=([^;]*);", NAMES, re.M))))
META = {"count", "for_each", "provider", "depends_on", "lifecycle"}


@dataclass
class Item:
    """An attribute or block. `type` is a primitive's name, [kind, element], or a dict of items."""
    type: object
    required: bool = False
    settable: bool = True
    is_block: bool = False
    least: int = 1
    most: int = 0


def type_of(spec):
    if isinstance(spec, str):
        return spec
    kind, inner = spec[:2]
    if kind == "object":
        return {name: Item(type_of(each)) for name, each in inner.items()}
    return [kind, [type_of(each) for each in inner] if kind == "tuple" else type_of(inner)]


def nested(mode, block):
    return items_of(block) if mode in ("single", "group") else [mode, items_of(block)]


def items_of(block):
    items = {}
    for name, each in (block.get("attributes") or {}).items():
        inner = each.get("nested_type")
        required = each.get("required", False)
        items[name] = Item(nested(inner["nesting_mode"], inner) if inner else type_of(each["type"]),
                           required, required or each.get("optional", False))
    for name, each in (block.get("block_types") or {}).items():
        least = each.get("min_items", 0)
        items[name] = Item(nested(each["nesting_mode"], each["block"]), least > 0, is_block=True,
                           least=max(least, 1), most=each.get("max_items", 0))
    return dict(sorted(items.items()))


def member(name, is_top=False):
    return re.sub(r"^(?=\d)", "n", name) + "_" * (name in RESERVED or (is_top and name in META))


def class_in(owner, name, items):
    def pascal(words):
        return "".join(word.capitalize() for word in member(words).split("_"))
    earlier = sum(pascal(other) == pascal(name) for other in items if other < name)
    return f"{owner}::{pascal(name)}" + (f"_{earlier + 1}" if earlier else "_" * (pascal(name) in RESERVED))


class RandomProgram:
    """`source` defines the function `name`, which returns a document."""

    VARIABLES = {"string": {"type": "string"}, "number": {"type": "number"},
                 "bool": {"type": "bool"}, "map": {"type": "map(string)"}}

    def __init__(self, rng, name, kind, cls, header, block):
        self.rng, self.name, self.header = rng, name, header
        self.numbers = itertools.count()
        self.budget = 8  # Optional items; required ones are free.
        items = items_of(block)
        if kind != "ephemeral" and "id" in items and not items["id"].required:
            items["id"].settable = False  # Terraform reserves it in providers that use the old SDK.
        meta, steps = rng.choice([("", [""]), (".count(2)", ["[1]", ".splat()"]),
                                  ('.for_each(List{"k"})', ['["k"]', ".splat()"])])
        built = self.construct(cls, items, f'"{name}"')
        used = ", ".join(self.reference("it" + rng.choice(steps), items, True) for _ in range(2))
        self.source = (f"Document {name}() {{\n  const auto it = {built}{meta};\n"
                       f'  return Document().add(it, Locals().set("{name}", List{{{used}}}));\n}}')

    def reference(self, text, of, is_top=False):
        if isinstance(of, dict) and of:
            name = self.rng.choice(list(of))
            return self.reference(f"{text}.{member(name, is_top)}()", of[name].type)
        if not isinstance(of, list) or not isinstance(of[1], dict):
            return text
        steps = [] if ".splat()" in text and of[0] == "map" else [".splat()"]
        if ".splat()" not in text or of[0] != "set":
            steps.append('["k"]' if of[0] == "map" else "[0]")
        return self.reference(text + self.rng.choice(steps), of[1])

    def construct(self, cls, items, label=""):
        required = ", ".join(f".{member(name, bool(label))} = {self.whole(class_in(cls, name, items), item)}"
                             for name, item in items.items() if item.required)
        arguments = ", ".join(filter(None, [label, required and f"{{{required}}}"]))
        return f"{cls}({arguments}){self.setters(cls, items, [], bool(label))}"

    def setters(self, cls, items, names, is_top=False):
        optional = [name for name, item in items.items() if item.settable and not item.required]
        count = min(len(optional), self.budget, self.rng.randint(1, 4))
        self.budget -= count
        out = ""
        for name in names + self.rng.sample(optional, count):
            item, inner = items[name], class_in(cls, name, items)
            is_map = isinstance(item.type, list) and item.type[0] == "map" and isinstance(item.type[1], dict)
            by_key = is_map and self.rng.random() < 0.5
            value = f'"k", {self.one(inner, item.type[1])}' if by_key else self.whole(inner, item)
            out += f"\n    .{member(name, is_top)}({value})"
        return out

    def function(self, cls, items, more=""):
        name = f"b{next(self.numbers)}"
        calls = self.setters(cls, items, [each for each, item in items.items() if item.required])
        return f"[](auto& {name}{more}) {{ (void){name}{calls}; }}"

    def one(self, cls, items):
        return self.rng.choice([self.construct, self.function])(cls, items)

    def whole(self, cls, item):
        """Returns one parameter that makes `item` valid."""
        kind, items = item.type if isinstance(item.type, list) else ("single", item.type)
        if not isinstance(items, dict):
            return self.value(cls, item.type)
        if self.rng.random() < 0.2 or (kind == "map" and item.is_block):
            # Terraform must know the labels of blocks during validation.
            source = 'var("map")' if kind != "map" and self.rng.random() < 0.5 else '{{"k", 1}}'
            source = source if item.least == 1 else f"fn::range({item.least})"
            return f'dynamic_blocks({source}, {self.function(cls, items, ", const Iterator&")})'
        is_single = kind == "single" or item.most == 1
        if kind != "map" and item.least == 1 and (is_single or self.rng.random() < 0.6):
            return self.one(cls, items)
        if not item.is_block:
            return self.value(cls, item.type)
        return "{" + ", ".join(self.construct(cls, items) for _ in range(max(item.least, 2))) + "}"

    def value(self, cls, of):
        if isinstance(of, dict):
            return self.construct(cls, of)
        if isinstance(of, list):
            if of[0] == "map":
                return f'Object{{{{"k", {self.value(cls, of[1])}}}}}'
            elements = of[1] if of[0] == "tuple" else [of[1]]
            return "List{" + ", ".join(self.value(cls, each) for each in elements) + "}"
        text = f"text{next(self.numbers)}_"
        return self.rng.choice({
            "string": [f'"{text}"', f'"${{{text}}}"', f'tmpl("{text}{{}}", var("string"))', "7", "true"],
            "number": ["1", "2.5", '"8"', 'var<types::number>("number") + 1'],
            "bool": ["false", '"true"', '!var("bool")'],
            "dynamic": [f'"{text}"'],
        }[of])
