#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# cloned.sh PREFIX: configures a project from `tfpp init` on machines that lack something. Each error must
# name what is missing, and how to get it.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
prefix=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
unset CMAKE_PREFIX_PATH CMAKE_EXPORT_COMPILE_COMMANDS
"$prefix/bin/tfpp" init infra >/dev/null
version=$("$prefix/bin/tfpp" --version | sed -E 's/^tfpp ([0-9]+\.[0-9]+).*/\1/')

fail() { echo "$1" && cat log && exit 1; }
configure() { cmake -S infra -B build -G Ninja --fresh "$@" >log 2>&1; }
# CMake wraps its messages.
says() { [[ $(tr -s ' \n' ' ' <log) == *"$1"* ]]; }
expect() { for part; do says "$part" || fail "the output lacks: $part"; done; }
rejects() { ! configure "$@" || fail 'the project was configured'; }
# rejects_with_only PREFIX: CMake finds no package of this machine outside PREFIX.
rejects_with_only() {
  rejects -DCMAKE_PREFIX_PATH="$1" -DCMAKE_FIND_ROOT_PATH="$1" -DCMAKE_FIND_ROOT_PATH_MODE_PACKAGE=ONLY
}
steps=("needs tfpp $version or later" docs/installing.md 'cmake --install' -DCMAKE_PREFIX_PATH=)

echo '== no tfpp'
mkdir empty
rejects_with_only "$work/empty"
expect "${steps[@]}"

echo '== an older tfpp'
mkdir -p old/share/cmake/tfpp && touch old/share/cmake/tfpp/tfppConfig.cmake
echo 'set(PACKAGE_VERSION 0.2.0)' >old/share/cmake/tfpp/tfppConfigVersion.cmake
rejects_with_only "$work/old"
expect "${steps[@]}" 'version: 0.2.0'

echo '== no Boost'
rejects_with_only "$prefix"
expect 'dependency Boost could not be found' docs/installing.md
! says "${steps[0]}" || fail 'a missing Boost is reported as a missing tfpp'

echo '== Boost without Boost.JSON'
rejects -DCMAKE_PREFIX_PATH="$prefix" -DCMAKE_DISABLE_FIND_PACKAGE_boost_json=ON
expect 'needs Boost.JSON, which was not found' docs/installing.md

echo '== only the core of tfpp'
cmake -S "$root" -B core/build -DTFPP_CORE_ONLY=ON >/dev/null
cmake --install core/build --prefix "$work/core" >/dev/null
rejects -DCMAKE_PREFIX_PATH="$work/core"
expect 'installed with TFPP_CORE_ONLY' 'needs all of tfpp'
! says "${steps[0]}" || fail 'a missing component is reported as a missing tfpp'

echo '== no Boost.Test'
rejects -DCMAKE_PREFIX_PATH="$prefix" -DCMAKE_DISABLE_FIND_PACKAGE_boost_unit_test_framework=ON
grep -qE 'apt-get install libboost-test[0-9]+\.[0-9]+-dev' log || fail 'the package of Boost.Test is not named'

echo '== everything'
configure -DCMAKE_PREFIX_PATH="$prefix" || fail 'the project was not configured'
! says Warning || fail 'CMake warns'
grep -q 'infra/configuration\.cpp' build/compile_commands.json
