# SPDX-License-Identifier: BSL-1.0
"""Prints tfpp's documents, blocks, values and expressions in gdb: `source tfpp_printers.py`.

The running program computes the text, so one of its files must include <tfpp/debug.hpp>.
"""
import contextlib
import re
from typing import Iterator, Optional

import gdb

FUNCTION = "(const char* (*)(const char*, const void*)) &tfpp_debug_text"
PRINTED = re.compile(r"tfpp::(?:detail::)?(Document|BodyStore|StoredValue|Expr|ValueReader|BlockView)")


def printed_base(kind: gdb.Type) -> Optional[gdb.Type]:
    """Returns the class, or that of its bases, which the library prints."""
    kind = kind.strip_typedefs().unqualified()
    if kind.code != gdb.TYPE_CODE_STRUCT:
        return None
    if PRINTED.fullmatch(kind.tag or ""):
        return kind
    bases = (printed_base(field.type) for field in kind.fields() if field.is_base_class)
    return next((base for base in bases if base is not None), None)


@contextlib.contextmanager
def undisturbed() -> Iterator[None]:
    """Keeps a call from stopping at a breakpoint, or at a crash on an object that does not exist yet."""
    enabled = [point for point in gdb.breakpoints() if point.enabled]
    unwinds = gdb.parameter("unwindonsignal")
    gdb.execute("set unwindonsignal on", to_string=True)
    for point in enabled:
        point.enabled = False
    try:
        yield
    finally:
        for point in enabled:
            point.enabled = True
        gdb.execute(f"set unwindonsignal {'on' if unwinds else 'off'}", to_string=True)


class Printer:
    def __init__(self, name: str, address: int) -> None:
        self.name = name
        self.address = address

    def to_string(self) -> str:
        try:
            gdb.parse_and_eval(FUNCTION)
        except gdb.error:
            return "<to print this, include <tfpp/debug.hpp> in one file of the program>"
        try:
            with undisturbed():
                text = gdb.parse_and_eval(f'({FUNCTION})("{self.name}", (const void*) {self.address})')
        except gdb.error as error:
            if "extended state" in str(error):
                return "<this gdb cannot call functions on this processor; use a newer one, or print -raw-values>"
            return "<not constructed yet, or the program is not running; print -raw-values shows the members>"
        return str(text.string("utf-8", "replace")).rstrip("\n")


def printer_for(value: gdb.Value) -> Optional[Printer]:
    if value.type.code in (gdb.TYPE_CODE_REF, gdb.TYPE_CODE_RVALUE_REF):
        value = value.referenced_value()
    base = printed_base(value.type)
    if base is None or base.tag is None or value.address is None:
        return None
    return Printer(base.tag.rpartition("::")[2], int(value.address.cast(base.pointer())))


gdb.pretty_printers.append(printer_for)
