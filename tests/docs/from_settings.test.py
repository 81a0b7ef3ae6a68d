#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Checks that docs/from-settings.md shows the emitter example, and what that prints for each slip.

    from_settings.test.py EMITTER
"""
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
EXAMPLE = ROOT / "examples/emitter"
PAGE = (ROOT / "docs/from-settings.md").read_text("utf-8")
SLIPS = [("prod.yaml", "replicas", "replica"),
         ("base.yaml", "[api]", "[apii]"),
         ("base.yaml", "  batch:", "  api_alarm:\n    image: a\n    port: 1\n  batch:"),
         ("base.yaml", "api", "backend")]


def printed_after(file, old, new):
    with tempfile.TemporaryDirectory() as folder:
        settings = shutil.copytree(EXAMPLE / "settings", Path(folder, "settings"))
        subprocess.run([sys.argv[1]], cwd=folder, check=True, capture_output=True)
        text = (settings / file).read_text("utf-8")
        (settings / file).write_text(re.sub(r"(?<!/)" + re.escape(old), new, text), "utf-8")
        done = subprocess.run([sys.argv[1]], cwd=folder, text=True, capture_output=True, check=False)
        printed = done.stderr.replace(sys.argv[1], "build/generate").rstrip()
        return textwrap.indent(printed or "(the save succeeded)", "    ") + "\n"


def main():
    shown = [re.sub(r"\A(//.*\n)+", "", file.read_text("utf-8")) for file in EXAMPLE.rglob("*.*")]
    shown += [printed_after(*slip) for slip in SLIPS]
    missing = [text for text in shown if text not in PAGE]
    for text in missing:
        print("The page does not show:\n" + text)
    return 1 if missing else 0


if __name__ == "__main__":
    sys.exit(main())
