# SPDX-License-Identifier: BSL-1.0
"""Validates and plans a recorded folder with Terraform and stub providers.

Nothing runs `init`, so Terraform installs no provider, and refuses to plan with a backend or with HCP Terraform.
"""
import functools
import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "public_modules"))
from examples import Recording  # noqa: E402
from record import OFFLINE  # noqa: E402

LIST = Path(__file__).resolve().with_name("folders.json")


class Failure(Exception):
    """Says at which step a folder fails, and why."""


@functools.cache
def install_stubs() -> None:
    """The first use needs the settings of npm, which are in the real home folder."""
    subprocess.run([OFFLINE, "-schemas", LIST, "version"], stdout=subprocess.DEVNULL, check=True)


def terraform(recording: Recording, *arguments: str) -> str:
    install_stubs()
    # Public code reads files such as ~/.ssh/id_rsa, which must not get into a plan.
    environment = {"XDG_CACHE_HOME": str(Path.home() / ".cache"), **os.environ, "HOME": str(recording.folder),
                   "PWD": str(recording.root), "REPLAY_REPEATABLE": "1"}
    done = subprocess.run([os.path.abspath(OFFLINE), "-schemas", recording.schemas, *arguments, "-no-color"],
                          cwd=recording.root, env=environment, capture_output=True, encoding="utf-8")
    if done.returncode != 0:
        raise Failure(f"terraform {arguments[0]} fails\n{done.stderr.strip()}")
    return done.stdout


def validate(recording: Recording) -> None:
    terraform(recording, "validate", "-no-tests")


def whole_plan(recording: Recording) -> str:
    """Returns the plan as JSON."""
    file = recording.folder / "plan"
    terraform(recording, "plan", "-input=false", f"-out={file}")
    return terraform(recording, "show", "-json", str(file))


def plan(recording: Recording) -> dict[str, Any]:
    """Returns the parts of the plan that do not depend on the syntax or the time."""
    shown = json.loads(whole_plan(recording))
    parts = {key: shown.get(key) for key in ("variables", "resource_changes", "output_changes", "prior_state")}
    return {**parts, "relevant_attributes": sorted(shown.get("relevant_attributes", []), key=json.dumps)}
