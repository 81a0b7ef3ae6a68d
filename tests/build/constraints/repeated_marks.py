#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Fails if a member's definition outside its class lacks the TFPP_LIFETIMEBOUND of its declaration.

Clang 16 reads the mark only from the latest declaration, so header-only programs would lose the warning.
Members of class templates keep it.
"""
import re
import sys
from pathlib import Path

INCLUDE = Path(__file__).resolve().parents[3] / "include"
MARK = "TFPP_LIFETIMEBOUND"
SIGNATURE = r"(\w+|operator[^\w\s(]+)\((?:[^()]|\([^()]*\))*\)(?:\s*(?:const|&|noexcept))*"
CLASS = re.compile(r"^(?:class|struct) (?:\[\[\w+\]\] )?(\w+)[^;{]*\{\n(.*?)^\};", re.M | re.S)
DECLARATION = re.compile(rf"\b{SIGNATURE}\s+{MARK};")
DEFINITION = re.compile(rf"\b(\w+)::{SIGNATURE}(?=\s*\{{)")


def unmarked():
    """Returns the file and the match of each such definition."""
    texts = {file: file.read_text("utf-8") for file in sorted(INCLUDE.rglob("*.[hi]pp"))}
    marked = {(owner, name) for text in texts.values() if MARK in text
              for owner, members in CLASS.findall(text) for name in DECLARATION.findall(members)}
    if not marked:
        sys.exit("found no marked declaration")
    return [(file, found) for file, text in texts.items() for found in DEFINITION.finditer(text)
            if found.groups() in marked]


if __name__ == "__main__":
    sys.exit("\n".join(f"{file}: add {MARK} to {found[1]}::{found[2]}" for file, found in unmarked()) or None)
