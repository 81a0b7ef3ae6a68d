# SPDX-License-Identifier: BSL-1.0
"""The list of examples, and the files of a recording."""
import json
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent


def read_json(file: Path) -> Any:
    return json.loads(file.read_text("utf-8"))


def write_json(file: Path, value: Any) -> None:
    file.write_text(json.dumps(value), "utf-8")


@dataclass
class Example:
    repository: str
    folder: str
    variables: dict[str, Any] = field(default_factory=dict)
    # A file of variable values in the folder.
    var_file: str = ""
    # How many of Terraform's values tfpp may leave unknown.
    unknown_in_resources: int = 0
    unknown_in_outputs: int = 0
    # The rules of the errors that a real provider reports, but a stub does not.
    errors: list[str] = field(default_factory=list)

    @property
    def name(self) -> str:
        return str(Path(self.repository, self.folder))


def load_list(file: Path) -> tuple[dict[str, str], list[Example]]:
    """Returns the commit of each repository, and the examples."""
    listed = read_json(file)
    return listed["commits"], [Example(**each) for each in listed["examples"]]


class Recording:
    """What the cache keeps of an example, so that a comparison needs neither Terraform nor the checkouts."""

    def __init__(self, cache: Path, example: Example) -> None:
        self.folder = cache / example.name.replace("/", "+")
        self.tree = self.folder / "tree"
        self.root = self.tree / example.folder
        self.schemas = self.folder / "schemas.json"
        self.plan = self.folder / "plan.json"
        self.mocks = self.folder / "mocks.json"
        # Written last: it marks the recording as whole.
        self.times = self.folder / "times.json"
