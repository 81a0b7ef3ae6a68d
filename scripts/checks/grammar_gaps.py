#!/usr/bin/env python3
# SPDX-License-Identifier: BSL-1.0
"""Lists the Terraform or OpenTofu arguments and blocks that are missing from tfpp's grammar.

    scripts/checks/grammar_gaps.py SOURCES [--revision REVISION] [--compiler COMPILER]

SOURCES is a checkout of hashicorp/terraform or opentofu/opentofu, or a git directory of one. The schemas of
blocks are literals of hcl.BodySchema in its Go files, and tags of structs for OpenTofu's encryption. Each is checked
against the rows of the grammar that `schema_rows` names for it. Every name that these lack, or have for later
versions only, is a line of output, as is a schema that `schema_rows` does not know. Exits with 1 if there are any.
"""
import argparse
import pathlib
import re
import subprocess
import sys
import tempfile

root = pathlib.Path(__file__).resolve().parents[2]

# The grammar rows that each schema describes. A literal inside a function has the function's name.
resource = ["module/resource"]
lifecycles = ["module/resource/lifecycle", "module/data/lifecycle", "module/ephemeral/lifecycle"]
mocks = ["test/mock_provider", "mock"]
schema_rows = {
    "ResourceBlockSchema": resource,
    "StateStorageBlockSchema": ["module/terraform/state_store"],
    "QueryListResourceBlockSchema": ["query/list"],
    "actionBlockSchema": ["module/action"],
    "actionTriggerSchema": ["module/resource/lifecycle/action_trigger"],
    "checkBlockSchema": ["module/check"],
    "checkRuleBlockSchema": [
        "module/variable/validation", "module/output/precondition", "module/check/assert",
        "module/resource/lifecycle/postcondition"],
    "configFileSchema": ["module"],
    "configFileExperimentsSniffBlockSchema": ["module/terraform"],
    "configFileTerraformBlockSniffRootSchema": ["module"],
    "configFileLegacyVersionConstraintSniffSchema": ["module/terraform"],
    "configFileModernVersionConstraintSniffSchema": ["module/language"],
    "configFileVersionConstraintSniffRootSchema": ["module"],
    "configFileVersionSniffBlockSchema": ["module/terraform"],
    "dataBlockSchema": ["module/data"],
    "decodeOverrideBlock": [
        "test/override_resource", "test/override_data", "test/override_module", "test/run/override_resource"],
    "decodeQueryListBlock": ["query/list"],
    "ephemeralBlockSchema": ["module/ephemeral"],
    "importBlockSchema": ["module/import"],
    "languageBlockSchema": ["module/language"],
    "languageCompatibleWithSchema": ["module/language/compatible_with"],
    "loadTestFile": ["test"],
    "mockDataSchema": mocks,
    "mockProviderBlockSchema": ["test/mock_provider"],
    "mockProviderSchema": ["test/mock_provider"],
    "mockResourceBlockSchema": ["test/mock_provider/mock_resource", "test/mock_provider/mock_data"],
    "mockResourceSchema": ["test/mock_provider/mock_resource", "test/mock_provider/mock_data"],
    "moduleBlockSchema": ["module/module"],
    "moduleLifecycleBlockSchema": ["module/module/lifecycle"],
    "movedBlockSchema": ["module/moved"],
    "outputBlockSchema": ["module/output"],
    "overrideModuleBlockSchema": ["test/override_module", "test/run/override_module"],
    "overrideResourceBlockSchema": ["test/override_resource", "test/run/override_data"],
    "providerBlockSchema": ["module/provider"],
    "provisionerBlockSchema": ["module/resource/provisioner"],
    "queryFileSchema": ["query"],
    "removedBlockSchema": ["module/removed"],
    "removedLifecycleBlockSchema": ["module/removed/lifecycle"],
    "resourceLifecycleBlockSchema": lifecycles,
    "terraformBlockSchema": ["module/terraform"],
    "testFileConfigBlockSchema": ["test/test"],
    "testFileSchema": ["test"],
    "testRunBlockSchema": ["test/run"],
    "testRunModuleBlockSchema": ["test/run/module"],
    "testRunOptionsBlockSchema": ["test/run/plan_options"],
    "variableBlockSchema": ["module/variable"],
    # Structs.
    "EncryptionConfig": ["module/terraform/encryption"],
    "KeyProviderConfig": ["module/terraform/encryption/key_provider"],
    "MethodConfig": ["module/terraform/encryption/method"],
    "RemoteConfig": ["module/terraform/encryption/remote_state_data_sources"],
    "TargetConfig": ["module/terraform/encryption/state/fallback",
                     "module/terraform/encryption/remote_state_data_sources/default"],
    "EnforceableTargetConfig": ["module/terraform/encryption/state", "module/terraform/encryption/plan"],
    "NamedTargetConfig": ["module/terraform/encryption/remote_state_data_sources/remote_state_data_source"],
}
# Schemas that no row describes, and why.
not_of_the_grammar = {
    "fromBlockSchema": "describes files for `terraform state migrate`, which have no JSON form",
    "stateMigrationFileSchema": "the same",
    "schemaForOverrides": "derives a schema from another",
    "schemaWithDynamic": "the same",
}
# Parameterized schemas: a name needs to appear in only one of the rows.
parameters = {"attributeName": ["values", "outputs"]}
folders = ["internal/configs", "internal/encryption/config"]


class Sources:
    """The Go files of a checkout or of a git directory."""

    def __init__(self, path, revision):
        self.path, self.revision = pathlib.Path(path), revision
        self.is_checkout = (self.path / "internal").is_dir() and not revision

    def git(self, *arguments):
        return subprocess.run(["git", "-C", str(self.path), *arguments], check=True, capture_output=True,
                              text=True).stdout

    def read(self, name):
        if self.is_checkout:
            return (self.path / name).read_text()
        return self.git("show", f"{self.revision or 'HEAD'}:{name}")

    def names(self, folder):
        if self.is_checkout:
            names = [f"{folder}/{file.name}" for file in (self.path / folder).glob("*.go")]
        else:
            names = self.git("ls-tree", "--name-only", self.revision or "HEAD", folder + "/").split("\n")
        return sorted(name for name in names if name.endswith(".go") and not name.endswith("_test.go"))


def without_comments(text):
    """Replaces comments with spaces, except inside strings."""
    token = re.compile(r'"(?:\\.|[^"\\])*"|`[^`]*`|//[^\n]*|/\*.*?\*/', re.S)
    return token.sub(lambda match: match[0] if match[0][0] in '"`' else " ", text)


def braced(text, begin):
    """Returns the text between the brace at `begin` and its closing brace."""
    depth = 0
    for match in re.compile(r'"(?:\\.|[^"\\])*"|`[^`]*`|[{}]', re.S).finditer(text, begin):
        if match[0] in "{}":
            depth += 1 if match[0] == "{" else -1
            if depth == 0:
                return text[begin + 1:match.start()]
    raise ValueError("a brace is not closed")


class Package:
    """The constants, lists and schemas of a folder."""

    def __init__(self, files):
        self.files = files
        self.constants = {}
        self.lists = {}
        for text in files.values():
            self.constants.update(re.findall(r'^\s*(?:const\s+)?(\w+)\s*=\s*"([^"]*)"', text, re.M))
            for match in re.finditer(r"var (\w+) = \[\]hcl\.(?:Attribute|BlockHeader)Schema\{", text):
                self.lists[match[1]] = braced(text, match.end() - 1)

    def values(self, word):
        """Resolves an expression to names, or to None if it is unknown."""
        if word.startswith('"'):
            return [word[1:-1]]
        if word in self.constants:
            return [self.constants[word]]
        return parameters.get(word)

    def schemas(self):
        """Yields each schema's file, name and entries (kind, word, labels)."""
        for file, text in self.files.items():
            for match in re.finditer(r"(?:var (\w+) = )?&?hcl\.BodySchema\{", text):
                name = match[1] or re.findall(r"^func (?:\([^)]*\) )?(\w+)", text[:match.start()], re.M)[-1]
                yield file, name, list(self.entries(braced(text, match.end() - 1)))
            for match in re.finditer(r"^type (\w+) struct \{", text, re.M):
                tags = re.findall(r'`hcl:"(\w+),?(\w*)', braced(text, match.end() - 1))
                if tags:
                    yield file, match[1], [("block" if kind == "block" else "argument", f'"{tag}"', None)
                                           for tag, kind in tags if kind not in ("label", "remain")]

    def entries(self, literal):
        for name in re.findall(r"(?:Attributes|Blocks):\s*(?:append\()?([a-z]\w*)\b", literal):
            if name in self.lists:
                literal += self.lists[name]
        for word in re.findall(r'\bName:\s*("[^"]*"|\w+)', literal):
            yield "argument", word, None
        for word, labels in re.findall(r'\bType:\s*("[^"]*"|\w+)(?:\s*,\s*LabelNames:\s*\[\]string\{([^}]*)\})?',
                                       literal):
            yield "block", word, len(re.findall(r'"[^"]*"', labels))


def version_of(text):
    return tuple(int(part) for part in re.match(r"\s*(\d+)\.(\d+)", text).groups())


class Grammar:
    """The rows of the grammar, by path and name."""

    def __init__(self, compiler):
        with tempfile.TemporaryDirectory() as folder:
            program = pathlib.Path(folder) / "grammar_rows"
            subprocess.run([compiler, "-std=c++23", f"-I{root / 'include'}", "-o", str(program),
                            str(root / "scripts/checks/grammar_rows.cpp")], check=True)
            lines = subprocess.run([str(program)], check=True, capture_output=True, text=True).stdout
        self.rows = {}
        for line in lines.splitlines():
            path, kind, name, labels, *since = line.split("\t")
            self.rows.setdefault(path, {}).setdefault(name, []).append((kind, int(labels), since))

    def gap(self, path, kind, name, labels, product, version):
        """Describes the row's mismatch for this name, or returns None."""
        found = self.rows.get(path, {}).get(name)
        if not found:
            return f'{path} lacks the {kind} "{name}"'
        if any(entry[0] == "reserved" for entry in found):
            return None
        for entry_kind, entry_labels, since in found:
            if entry_kind != kind:
                continue
            if labels is not None and entry_labels != labels:
                return f'{path}: the block "{name}" has {labels} labels, but {entry_labels} in the grammar'
            first = since[product]
            is_experimental = since == ["never", "never"]
            if not is_experimental and (first == "never" or version_of(first) > version):
                return f'{path}: the {kind} "{name}" exists, but its first version in the grammar is {first}'
            return None
        return f'{path}: "{name}" is of the kind {kind}, and {found[0][0]} in the grammar'


def gaps(sources, grammar):
    product = 1 if "opentofu" in sources.read("go.mod").split("\n")[0] else 0
    version = version_of(sources.read("version/VERSION"))
    for folder in folders:
        files = {name: without_comments(sources.read(name)) for name in sources.names(folder)}
        package = Package(files)
        for file, schema, entries in package.schemas():
            if schema in not_of_the_grammar or not entries:
                continue
            if schema not in schema_rows:
                yield f"{file}: unknown schema {schema}"
                continue
            for kind, word, labels in entries:
                names = package.values(word)
                if names is None:
                    yield f"{file}: {schema}: cannot resolve {word}"
                    continue
                for path in schema_rows[schema]:
                    found = [grammar.gap(path, kind, name, labels, product, version) for name in names]
                    if None not in found:
                        yield f"{file}: {schema}: {found[0]}"


def main():
    parser = argparse.ArgumentParser(description=__doc__.split("\n")[0])
    parser.add_argument("sources", help="a checkout, or a git directory")
    parser.add_argument("--revision", help="the commit of a git directory; defaults to HEAD")
    parser.add_argument("--compiler", default="c++", help="a C++23 compiler")
    arguments = parser.parse_args()
    found = list(gaps(Sources(arguments.sources, arguments.revision), Grammar(arguments.compiler)))
    print("\n".join(found), end="\n" if found else "")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
