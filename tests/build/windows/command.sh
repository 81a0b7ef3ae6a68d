#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# command.sh LINUX-BUILD WINDOWS-BUILD: the tests of the command, built for Linux, judge tfpp.exe under Wine.
# `./dev windows` sets up Wine.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
tests=$(realpath "$1")/tests/tfpp_tool_tests
TFPP_EXE=$(realpath "$2")/tools/tfpp/tfpp.exe
export TFPP_EXE TFPP_TESTED_COMMAND=$here/tfpp.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

# refuses TEXT ARGUMENT...: the command fails, and its message has the text.
refuses() {
  local status=0
  "$here/tfpp.sh" "${@:2}" 2>message || status=$?
  [[ $status == 2 ]] && grep -qF "$1" message && return
  echo "tfpp ${*:2}: expected status 2 and '$1', but got $status and: $(<message)"
  return 1
}
refuses 'terraform providers schema -json' init new --provider hashicorp/random
refuses '"hashicorp/random"' gen --provider hashicorp/random
refuses 'tofu providers schema -json' schema pack --program tofu
refuses 'terraform get' gen module acme/network/aws
mkdir old
printf 'locals {\n  a = 1\n}\n' >old/main.tf
refuses 'dot -Tsvg' graph --svg old
touch old/.gitignore
refuses 'cannot run git' init new --from old
[[ ! -e new ]]

# Wine shows a link as one only if it leads to a folder.
rm old/.gitignore
mkdir outside
echo secret >outside/key.txt
ln -s ../outside old/keys
echo 'resource "random_pet" "a" {}' >old/main.tf
"$here/tfpp.sh" init new --from old &>message
grep -F 'keys (a link that cannot be followed' message
[[ -z $(find new -name key.txt) ]]
# A conversion goes on without schemas, and says how to make them.
grep -F 'terraform providers schema -json' message

filters=('--run_test=command_*,generate')
while read -r name reason; do
  [[ $name != '#' ]] || continue
  filters+=("--run_test=!$name")
  echo "skipped $name: $reason"
done <"$here/skipped_command_tests.txt"
"$tests" "${filters[@]}" "${@:3}"
