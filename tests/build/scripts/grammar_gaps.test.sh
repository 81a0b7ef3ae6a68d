#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# scripts/checks/grammar_gaps.py must find exactly the gaps in a made-up source tree.
# Skipped (77) without python3.
# usage: grammar_gaps.test.sh COMPILER
set -uo pipefail
command -v python3 >/dev/null || { echo 'install python3' && exit 77; }
tool=$(dirname "${BASH_SOURCE[0]}")/../../../scripts/checks/grammar_gaps.py
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
mkdir -p "$root/version" "$root/internal/configs" "$root/internal/encryption/config"
failed=0

# product MODULE VERSION
product() {
  printf 'module %s\n' "$1" >"$root/go.mod"
  printf '%s\n' "$2" >"$root/version/VERSION"
}
# expect VERDICT LINE...: exactly these lines.
expect() {
  local verdict=$1 output status=0
  output=$(python3 "$tool" --compiler "${compiler:-c++}" "$root") || status=$?
  if [[ $status != "$verdict" || $output != "$(printf '%s\n' "${@:2}")" ]]; then
    printf 'expected %s:\n%s\ngot %s:\n%s\n' "$verdict" "$(printf '%s\n' "${@:2}")" "$status" "$output"
    failed=1
  fi
}
compiler=${1:-}

product github.com/hashicorp/terraform 1.16.0-dev
cat >"$root/internal/configs/moved.go" <<'GO'
package configs

const nameTo = "to"

// &hcl.BodySchema{ in a comment is no schema
var movedBlockSchema = &hcl.BodySchema{
	Attributes: []hcl.AttributeSchema{
		{Name: "from", Required: true}, // {Name: "commented"}
		{Name: nameTo},
	},
}
GO
cat >"$root/internal/configs/moved_test.go" <<'GO'
var movedBlockSchema = &hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: "of_a_test"}}}
GO
expect 0

cat >"$root/internal/configs/resource.go" <<'GO'
var shared = []hcl.AttributeSchema{
	{Name: "count"},
	{Name: "shared_news"},
}
var dataBlockSchema = &hcl.BodySchema{
	Attributes: shared,
	Blocks: []hcl.BlockHeaderSchema{
		{Type: "lifecycle"},
		{Type: "connection", LabelNames: []string{"a"}},
		{Type: "_", LabelNames: []string{"a", "b"}},
	},
}
var nobodyKnowsThis = &hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: "x"}}}
func (p *Parser) decodeOverrideBlock(attributeName string) {
	body.Content(&hcl.BodySchema{
		Attributes: []hcl.AttributeSchema{{Name: attributeName}, {Name: unknownWord}},
	})
}
GO
expect 1 \
  'internal/configs/resource.go: dataBlockSchema: module/data lacks the argument "shared_news"' \
  'internal/configs/resource.go: dataBlockSchema: module/data lacks the block "connection"' \
  'internal/configs/resource.go: dataBlockSchema: module/data: the block "_" has 2 labels, but 0 in the grammar' \
  'internal/configs/resource.go: unknown schema nobodyKnowsThis' \
  'internal/configs/resource.go: decodeOverrideBlock: cannot resolve unknownWord'
rm "$root/internal/configs/resource.go"

# Names that the grammar lists only for later versions or for the other product.
cat >"$root/internal/configs/import.go" <<'GO'
var importBlockSchema = &hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: "identity"}}}
var moduleLifecycleBlockSchema = &hcl.BodySchema{Attributes: []hcl.AttributeSchema{{Name: "enabled"}}}
var configFileSchema = &hcl.BodySchema{Blocks: []hcl.BlockHeaderSchema{{Type: "language"}}}
GO
product github.com/hashicorp/terraform 1.11.3
expect 1 \
  'internal/configs/import.go: importBlockSchema: module/import: the argument "identity" exists, but its first version in the grammar is 1.12' \
  'internal/configs/import.go: configFileSchema: module: the block "language" exists, but its first version in the grammar is never'
product github.com/opentofu/opentofu 1.12.1
expect 0

cat >"$root/internal/encryption/config/config.go" <<'GO'
type EnforceableTargetConfig struct {
	Enforced bool           `hcl:"enforced,optional"`
	Later    bool           `hcl:"later,optional"`
	Fallback *TargetConfig  `hcl:"fallback,block"`
}
type NotOfHcl struct {
	Name string `json:"name"`
}
GO
expect 1 \
  'internal/encryption/config/config.go: EnforceableTargetConfig: module/terraform/encryption/state lacks the argument "later"' \
  'internal/encryption/config/config.go: EnforceableTargetConfig: module/terraform/encryption/plan lacks the argument "later"'
rm "$root/internal/encryption/config/config.go"

# A git directory without a work tree reads the same.
if command -v git >/dev/null; then
  git -C "$root" init --quiet && git -C "$root" add . &&
    git -C "$root" -c user.name=t -c user.email=t@example.org commit --quiet --message=x
  rm -rf "${root:?}/internal"
  expect 0
fi
exit "$failed"
