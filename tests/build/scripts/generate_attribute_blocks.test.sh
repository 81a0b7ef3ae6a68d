#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Tests which attributes scripts/generate/generate_attribute_blocks.py lists, and how it joins versions.
set -euo pipefail
tool=$(dirname "${BASH_SOURCE[0]}")/../../../scripts/generate/generate_attribute_blocks.py
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# schema VERSION BODY [KIND]
schema() {
  printf '{"provider_schemas": {"example.com/a/p": {"%s_schemas": {"p_x": {"block": {%s}}}}}}' \
    "${3:-resource}" "$2" >"$scratch/p-$1.json"
}

# gives ROW...: compares the table of the schemas so far, and removes them.
gives() {
  "$tool" "$scratch/table.def" "$scratch"/*.json
  diff -u <(for row in "$@"; do echo "{$row},"; done) <(grep -v '^//' "$scratch/table.def")
  rm "$scratch"/*.json
}

objects='["set", ["object", {"b": "string", "a": "number"}]]'
rule='"rule": {"optional": true, "type": '$objects'}'

# Each kind has its prefix, and computed attributes and plain lists are left out.
others='"seen": {"computed": true, "type": '$objects'}, "names": {"optional": true, "type": ["list", ["map", "bool"]]}'
schema 1 '"attributes": {'"$rule, $others"'}' data_source
schema 2 '"attributes": {'"$rule"'}' ephemeral_resource
gives '"data.p_x", "rule", "a b"' '"ephemeral.p_x", "rule", "a b"'

# Paths lead through real blocks and through other such attributes.
outer='"outer": {"required": true, "type": ["list", ["object", {"inner": '$objects'}]]}'
schema 1 '"block_types": {"real": {"block": {"attributes": {'"$outer"'}}}}'
gives '"p_x", "real.outer", "inner"' '"p_x", "real.outer.inner", "a b"'

# A type that the legacy SDK lacks rules out the whole resource, even from a nested block.
for modern in '"nested_type": {}' '"type": ["object", {}]' '"type": ["tuple", []]' \
  '"type": ["map", ["object", {}]]' '"type": ["list", '"$objects"']'; do
  schema 1 '"attributes": {'"$rule"'}, "block_types": {"real": {"block": {"attributes": {"m": {'"$modern"'}}}}}'
  gives
done

# Inside an attribute, it rules out only the members.
schema 1 '"attributes": {"outer": {"optional": true,
  "type": ["list", ["object", {"inner": '"$objects"', "m": ["object", {}]}]]}}'
gives '"p_x", "outer", "inner m"'

# Versions are ordered as numbers, newest first, and equal ones count once.
schema 1.10 '"block_types": {"rule": {"block": {}}}'
schema 1.9 '"attributes": {'"$rule"'}'
schema 1.8 '"attributes": {'"$rule"'}'
schema 1.7 '"attributes": {"rule": {"optional": true, "type": ["list", ["object", {"a": "number"}]]}}'
gives '"p_x", "rule", "*|a b|a"'
grep -q 'p 1.10, 1.9, 1.8, 1.7$' "$scratch/table.def"

# The rows of a provider without a schema stay.
printf '%s\n' '//   a 2' '{"data.a_x", "rule", "c"},' >>"$scratch/table.def"
schema 2 '"attributes": {'"$rule"'}'
gives '"data.a_x", "rule", "c"' '"p_x", "rule", "a b"'
grep -q '^//   a 2$' "$scratch/table.def"
