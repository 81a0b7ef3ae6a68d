# SPDX-License-Identifier: BSL-1.0
"""Plans an example with Terraform and stub providers, and keeps what a comparison needs."""
import copy
import functools
import json
import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from examples import HERE, Example, Recording, read_json, write_json
from install import Checkouts, NotRecorded, argument, blocks, install

PROVIDER_META = re.compile(r"^  provider_meta .*?^  \}", re.M | re.S)
OFFLINE = os.environ.get("TFPP_TERRAFORM_OFFLINE") or str(HERE.parents[1] / "tests/terraform/replay/terraform-offline")
SCHEMA_FILES = {
    "archive": "archive-v2__rebuilt.json",
    "aws": "aws-v6-full__assembled.json",
    "azurerm": "azurerm-v4-full__assembled.json",
    "external": "external-v2__rebuilt.json",
    "google": "google-v6-full__assembled.json",
    "google-beta": "google-v6-full__assembled.json",
    "http": "http-v3__rebuilt.json",
    "local": "local-v2__terraform-json-has_checks.json",
    "null": "null-v3__upjet-provider-template.json",
    "random": "random-v3-full__assembled.json",
    "time": "time-v0__rebuilt.json",
    "tls": "tls-v4-full__assembled.json",
}
KINDS = {"resource": "resource_schemas", "data": "data_source_schemas", "ephemeral": "ephemeral_resource_schemas"}
DATA_SOURCES: dict[str, dict[str, Any]] = read_json(HERE / "data_sources.json")
# How the stub starts the strings that it makes up.
MADE_UP = "replay:"


@functools.cache
def recorded_schema(provider: str) -> Any:
    schemas = read_json(Path(os.environ["TFPP_SCHEMAS"], SCHEMA_FILES[provider]))["provider_schemas"]
    return schemas[f"registry.terraform.io/hashicorp/{provider.removesuffix('-beta')}"]


def used_schemas(folders: list[Path], schema_of: Callable[[str], Any] = recorded_schema) -> Any:
    """Returns the schemas of only those types that the modules declare, which is the fastest case for Terraform."""
    text = "\n".join(file.read_text("utf-8") for folder in folders for file in folder.glob("*.tf"))
    used = set(re.findall(r'^ *(resource|data|ephemeral) +"?(\w+)', text, re.M))
    if ("data", "terraform_remote_state") in used:
        raise NotRecorded("terraform_remote_state is built in, so no stub can keep it from its backend")
    providers = {}
    for name in SCHEMA_FILES:
        mention = rf'"hashicorp/{name}"|^(    {name} += |provider +"{name}"|(resource|data|ephemeral) +"{name}[_"])'
        if re.search(mention, text, re.M):
            whole = schema_of(name)
            cut = {key: {type_: schema for type_, schema in whole.get(key, {}).items() if (kind, type_) in used}
                   for kind, key in KINDS.items()}
            providers[f"registry.terraform.io/hashicorp/{name}"] = {**whole, **cut}
    return {"format_version": "1.0", "provider_schemas": providers}


def adapt_to_stub(folders: list[Path], schemas: Any) -> Any:
    """Changes the modules so that the stub can serve them, and returns the schemas for it.

    The stub answers a data source with its configuration. So override files set the realistic values, and the
    schemas allow that. The stub has no schema for `provider_meta`, which does not affect a plan.
    """
    adapted = copy.deepcopy(schemas)
    realistic = {}
    for provider in adapted["provider_schemas"].values():
        for type_, schema in provider["data_source_schemas"].items():
            attributes = schema["block"]["attributes"]
            realistic[type_] = {key: value for key, value in DATA_SOURCES.get(type_, {}).items() if key in attributes}
            for name in realistic[type_]:
                attributes[name]["optional"] = True
    for folder in folders:
        overrides: dict[str, dict[str, Any]] = {}
        for (type_, name), body in blocks(folder, "data"):
            if values := {key: value for key, value in realistic.get(type_, {}).items() if not argument(body, key)}:
                overrides.setdefault(type_, {})[name] = values
        if overrides:
            write_json(folder / "stub_override.tf.json", {"data": overrides})
        for file in folder.glob("*.tf"):
            text = PROVIDER_META.sub("", file.read_text("utf-8"))
            file.write_text(text, "utf-8")
    return adapted


def plan(root: Path, schemas: Any) -> tuple[str, Any]:
    """Returns the JSON of the plan, and the CPU time of `terraform plan`."""
    program = shutil.which(os.environ.get("TFPP_TERRAFORM", "terraform"))
    if not program:
        raise NotRecorded("there is no Terraform; set TFPP_TERRAFORM")
    with tempfile.TemporaryDirectory() as name:
        scratch = Path(name)
        (scratch / "terraform").symlink_to(HERE / "timed_terraform.py")
        write_json(scratch / "schemas.json", schemas)
        environment = {**os.environ, "PATH": f"{scratch}{os.pathsep}{os.environ['PATH']}", "PWD": str(root),
                       "TFPP_TERRAFORM": os.path.abspath(program), "TFPP_TIMES": str(scratch / "times.json")}

        def terraform(*arguments: str) -> str:
            command = [os.path.abspath(OFFLINE), "-schemas", f"{scratch}/schemas.json"]
            done = subprocess.run([*command, *arguments, "-no-color"], cwd=root, env=environment, text=True,
                                  capture_output=True, check=False)
            if done.returncode != 0:
                raise NotRecorded(done.stderr.strip()[:1000])
            return done.stdout

        terraform("plan", "-input=false", f"-out={scratch}/plan")
        times = read_json(scratch / "times.json")
        return terraform("show", "-json", f"{scratch}/plan"), times


def resources_in(module: Any) -> Iterator[Any]:
    yield from module.get("resources", [])
    for child in module.get("child_modules", []):
        yield from resources_in(child)


def arguments_by_block(module: Any, prefix: str = "") -> Iterator[tuple[str, set[str]]]:
    for resource in module.get("resources", []):
        yield prefix + resource["address"], set(resource.get("expressions", {}))
    for name, call in module.get("module_calls", {}).items():
        yield from arguments_by_block(call["module"], f"{prefix}module.{name}.")


def data_source_values(planned: Any, schemas: Any) -> dict[str, Any]:
    """Returns, by address, the computed attributes that Terraform knew of each data source."""
    arguments = dict(arguments_by_block(planned["configuration"]["root_module"]))
    read = resources_in(planned.get("prior_state", {}).get("values", {}).get("root_module", {}))
    deferred = ({**change, "values": change["change"]["after"]} for change in planned.get("resource_changes", []))
    mocks = {}
    for source in (*read, *deferred):
        if source["mode"] != "data":
            continue
        schema = schemas["provider_schemas"][source["provider_name"]]["data_source_schemas"][source["type"]]
        configured = arguments[re.sub(r'\[(\d+|"(\\.|[^"\\])*")\]', "", source["address"])]
        values = {}
        for name, value in source["values"].items():
            # An argument that is set to null is computed all the same.
            is_given = (name not in configured or value == DATA_SOURCES.get(source["type"], {}).get(name)
                        or str(value).startswith(f"{MADE_UP}{source['type']}.{name}:"))
            if value is not None and is_given and schema["block"]["attributes"].get(name, {}).get("computed"):
                values[name] = value
        if values:
            mocks[source["address"]] = values
    return mocks


def record(checkouts: Checkouts, example: Example, recording: Recording) -> None:
    shutil.rmtree(recording.folder, ignore_errors=True)
    folders = install(checkouts, example, recording.tree)
    schemas = used_schemas(folders)
    text, times = plan(recording.root, adapt_to_stub(folders, schemas))
    # tfpp gets the modules as they were published, at the same path.
    shutil.rmtree(recording.tree)
    install(checkouts, example, recording.tree)
    recording.plan.write_text(text, "utf-8")
    write_json(recording.schemas, schemas)
    write_json(recording.mocks, data_source_values(json.loads(text), schemas))
    write_json(recording.times, times)
