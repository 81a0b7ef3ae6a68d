#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# With the newest g++, Boost and CMake, the sources compile without warnings, and a consumer of the installed
# package writes a file that every available Terraform and OpenTofu accepts. `./dev newest` runs the whole suite.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
source scripts/setup/newest.sh
use_newest_toolchain || {
  (($? == 77)) || exit 1
  echo 'the newest toolchain: skipped (install micromamba)'
  exit 0
}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cmake --preset newest
cmake --build build/newest --target tfpp_command
build/newest/tools/tfpp/tfpp check examples/expected/quickstart
echo 'the library and the command with the newest toolchain: passed'

cmake --install build/newest --prefix "$work/prefix" --component tfpp_headers >/dev/null
cmake -S tests/build/toolchains/consumer -B "$work/build" -G Ninja -Dtfpp_ROOT="$work/prefix"
cmake --build "$work/build"
mkdir "$work/out"
(cd "$work/out" && ../build/consumer)
echo 'a consumer with the newest toolchain: passed'

for program in terraform build/judges/bin/terraform build/judges/bin/tofu; do
  if command -v "$program" >/dev/null; then
    CHECKPOINT_DISABLE=1 TF_CLI_CONFIG_FILE=/dev/null "$program" -chdir="$work/out" validate -no-color
    echo "its output in $program: passed"
  else
    echo "its output in $program: skipped (install Terraform, and run ./dev judges)"
  fi
done
