#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Runs an example in an empty directory and checks its output.
#
#     check.sh MODE PROGRAM [ARG...]
#
# MODE is one of:
#
#     golden        the output equals examples/expected/NAME, byte for byte
#     validate      `terraform validate` succeeds without warnings
#     apply         validate and apply succeed, and the outputs of the last root equal examples/expected/NAME.outputs
#     test          validate and `terraform test` succeed
#     schemas       validate succeeds in each root with stub providers that replay $TFPP_REAL_SCHEMAS
#
# TFPP_TERRAFORM names Terraform or OpenTofu; the default is the `terraform` on PATH.
# TFPP_UPDATE_GOLDEN=1 rewrites the expected files. The script exits with 77 (skipped) if Terraform
# is not installed; TFPP_REQUIRE_TERRAFORM=1 makes that a failure.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
expected=$here/expected
mode=$1
shift
program=$(realpath "$1")
name=$(basename "$program")
shift

# The example and Terraform run in another directory.
[[ ${TFPP_TERRAFORM:-} != [!/]*/* ]] || TFPP_TERRAFORM=$PWD/$TFPP_TERRAFORM

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/out"
# An example that has settings reads them from the current directory, and chooses `out` itself.
if [[ -d $here/$name/settings ]]; then
  cp -r "$here/$name/settings" "$work"
  (cd "$work" && "$program")
else
  (cd "$work/out" && "$program" . "$@")
fi

# expect FOUND EXPECTED: compares $work/FOUND with examples/expected/EXPECTED.
expect() {
  if [[ ${TFPP_UPDATE_GOLDEN:-} == 1 ]]; then
    rm -rf "${expected:?}/$2"
    cp -r "$work/$1" "$expected/$2"
  else
    diff -ru "$expected/$2" "$work/$1"
  fi
}

if [[ $mode == golden ]]; then
  expect out "$name"
  exit
fi

# skip WHY: skips the test because Terraform is not available.
skip() {
  printf '%s: %s\n' "$name" "$1"
  exit 77
}

terraform=("${TFPP_TERRAFORM:-terraform}")
if [[ $mode == schemas ]]; then
  [[ -n ${TFPP_REAL_SCHEMAS:-} ]] || skip 'run ./dev judges, which records the schemas of the providers'
  for needed in terraform node npm openssl; do
    command -v "$needed" >/dev/null || [[ ${TFPP_REQUIRE_TERRAFORM:-} == 1 ]] || skip "install $needed"
  done
  terraform=("${TFPP_TERRAFORM_OFFLINE:-$here/../tests/terraform/replay/terraform-offline}" -schemas "$TFPP_REAL_SCHEMAS")
elif ! command -v "${terraform[0]}" >/dev/null; then
  if [[ ${TFPP_REQUIRE_TERRAFORM:-} == 1 || -n ${TFPP_TERRAFORM:-} ]]; then
    echo "cannot find the program ${terraform[0]}"
    exit 1
  fi
  skip 'install Terraform, or run ./dev judges and name a program in TFPP_TERRAFORM'
fi

# Neither the developer's settings nor an earlier run may change the verdict.
unset "${!TF_@}"
: >"$work/empty.tfrc"
export TF_CLI_CONFIG_FILE=$work/empty.tfrc TF_IN_AUTOMATION=1 CHECKPOINT_DISABLE=1
cd "$work/out"

# validate ROOT: installs its local modules first. The providers need no installation.
validate() (
  cd "$1"
  "${terraform[@]}" get -no-color >/dev/null
  verdict=$("${terraform[@]}" validate -no-color 2>&1) || { printf '%s\n' "$verdict"; exit 1; }
  # Using recorded schemas always causes a warning.
  if [[ $mode != schemas && $verdict == *Warning:* ]]; then
    printf '%s\n' "$verdict"
    exit 1
  fi
)

# An example writes one root, or a directory for each environment.
roots=(main.tf.json)
[[ -e main.tf.json ]] || roots=(*/main.tf.json)
for root in "${roots[@]}"; do validate "$(dirname "$root")"; done
case $mode in
  test) "${terraform[@]}" test -no-color ;;
  apply)
    cd "$(dirname "${roots[-1]}")"
    "${terraform[@]}" apply -no-color -input=false -auto-approve >"$work/log" || {
      cat "$work/log"
      exit 1
    }
    # Each program words its warning about a module without outputs differently.
    : >"$work/outputs"
    [[ $("${terraform[@]}" output -json) == '{}' ]] || "${terraform[@]}" output -no-color >"$work/outputs"
    expect outputs "$name.outputs"
    ;;
esac
