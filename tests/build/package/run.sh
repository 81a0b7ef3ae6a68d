#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Installs tfpp, in full and core-only, and builds the consumer projects against it.
#   run.sh              builds the installation without optimization
#   run.sh optimized    builds it, and the examples, with the real flags and with warnings as errors
#   run.sh vendored     selects the slow consumers that compile tfpp's sources instead
# shellcheck disable=SC2317  # functions that `try` calls
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")" || exit
source_dir=$(cd ../../.. && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
failed=0
flags=-DCMAKE_CXX_FLAGS_RELEASE=-O0
[[ ${1:-} != optimized ]] || flags=-DTFPP_STRICT=ON

# install_tfpp PREFIX CMAKE-ARG...: installs the headers without a build.
install_tfpp() {
  cmake -S "$source_dir" -B "$work/build" --fresh "${@:2}" &&
    cmake --install "$work/build" --prefix "$1" && [[ ! -e $1/bin/tfpp ]]
}

files_in() { (cd "$1" && find . -type f | sort); }

# The headers component must not include the command line, even if it was built.
installs_headers_only() {
  cmake --install "$work/plain" --prefix "$work/headers" --component tfpp_headers &&
    diff <(files_in "$work/whole") <(files_in "$work/headers")
}

# try WHAT COMMAND...: status 77 means skipped, and the last line of output then says what to install.
try() {
  local output
  if output=$("${@:2}" 2>&1); then
    printf '%s: passed\n' "$1"
  elif (($? == 77)); then
    printf '%s: skipped (%s)\n' "$1" "${output##*$'\n'}"
  else
    printf '%s: FAILED\n%s\n' "$1" "$output"
    failed=1
  fi
}

# Follows the README. The build must give no warnings and produce only installed files: the
# libraries and the command line.
builds_and_installs() {
  local log=$work/plain.log
  { cmake -S "$source_dir" -B "$work/plain" -G Ninja -DCMAKE_BUILD_TYPE=Release "$flags" &&
    cmake --build "$work/plain" --parallel "$(nproc)" &&
    cmake --install "$work/plain" --prefix "$work/command"; } 2>&1 | tee "$log" || return
  ! grep -E 'warning:|tests/|examples/' "$log" || return
  diff -r "$work/whole/include" "$work/command/include" || return
  ! grep -q 'Skipping the tfpp tool' "$log" || { echo 'install libcli11-dev' && return 77; }
  [[ $("$work/command/bin/tfpp" --version) == tfpp\ * ]] &&
    [[ -s $work/command/share/man/man1/tfpp.1 ]] &&
    [[ -s $work/command/share/bash-completion/completions/tfpp ]]
}

builds_the_examples() {
  cmake "$work/plain" -DTFPP_BUILD_EXAMPLES=ON && cmake --build "$work/plain" --parallel "$(nproc)"
}

# A core-only installation must reject a request for the full package.
rejects_the_full_package() {
  ! output=$(find_package/run.sh "$1" 2>&1) && [[ $output == *'installed with TFPP_CORE_ONLY'* ]]
}

# The package must install with dpkg, and contain the same files as an installation.
packs_for_debian() {
  local root=$work/root
  cpack --config "$work/plain/CPackConfig.cmake" -B "$work/deb" || return
  mkdir -p "$root/var/lib/dpkg" &&
    dpkg --root="$root" --log=/dev/null --force-depends,not-root,bad-path --install "$work"/deb/tfpp_*.deb &&
    diff <(files_in "$work/command") <(files_in "$root/usr")
}

# apt accepts the package with the distribution's own standard library, so the command must start with that.
starts_with_debians_runtime() {
  mkdir "$work/runtime" && cd "$work/runtime" || return
  apt-get download libstdc++6 libgcc-s1 || { echo 'run apt-get update' && return 77; }
  for package in ./*.deb; do dpkg-deb --extract "$package" . || return; done
  echo 'variable "a" {' >main.tf
  local found
  found=$(LD_PRELOAD=$(find "$PWD" -name libstdc++.so.6 -o -name libgcc_s.so.1 | paste -sd:) "$work/root/usr/bin/tfpp" check . 2>&1)
  [[ $found == *main.tf:1* ]] || { echo "$found" && return 1; }
}

# The package must recommend what a project from `tfpp init` needs, with the Boost that it depends on.
recommends_the_tools() {
  local boost recommended package
  boost=$(dpkg-deb --field "$work"/deb/tfpp_*.deb Depends | grep -o 'libboost-json[0-9.]*-dev') || return
  recommended=$(dpkg-deb --field "$work"/deb/tfpp_*.deb Recommends) || return
  for package in "${boost/json/test}" make ninja-build git; do
    [[ " ${recommended//,/} " == *" $package "* ]] || { echo "$package is not in: $recommended" && return 1; }
  done
}

# The single header must work without any other header of tfpp, and without RTTI.
works_as_a_single_header() {
  mkdir -p "$work/single/tfpp" && "$source_dir/tools/single_header.py" >"$work/single/tfpp/tfpp.hpp" &&
    g++ -std=c++23 -Wall -Wextra -Werror -fno-rtti -I"$work/single" main.cpp -o "$work/single/app" &&
    "$work/single/app" | diff expected.tf.json -
}

rejects_disabled_exceptions() {
  ! output=$(g++ -std=c++23 -fno-exceptions -fsyntax-only -I"$source_dir/include" main.cpp 2>&1) &&
    [[ $(grep -m 1 'error:' <<<"$output") == *'compile without -fno-exceptions'* ]]
}

try_consumers() {
  try 'find_package' find_package/run.sh "$work/whole"
  try 'find_package of the core, no Boost' core_only/run.sh "$work/whole"
  try 'pkg-config' pkg_config/run.sh "$work/whole"
  try 'header-only, <tfpp/src.hpp> and both mixed' modes/run.sh "$work/whole"
  try "the manual's CMake and pkg-config lines" ../../docs/consumers.test.sh "$source_dir/README.md" g++
  try 'add_subdirectory' add_subdirectory/run.sh
  try 'the sources of each compiled target' units/run.sh
  try 'the single header' works_as_a_single_header
  try '-fno-exceptions fails with the reason' rejects_disabled_exceptions
  try 'install of the core alone, no Boost' \
    install_tfpp "$work/core" -DTFPP_CORE_ONLY=ON -DCMAKE_DISABLE_FIND_PACKAGE_Boost=ON
  try 'find_package of the core from it' core_only/run.sh "$work/core"
  try 'a request for the full package fails with the reason' rejects_the_full_package "$work/core"
  return "$failed"
}

try_vendored() {
  try 'tfpp::compiled' compiled/run.sh "$work/whole"
  try 'tfpp::terraform' terraform/run.sh "$work/whole"
  try '<tfpp/src.hpp> with and without the tools' compiled/src_hpp.sh "$work/whole"
  try 'tfpp_add_generator and tfpp_add_test with Make and GNU ld' ./programs.sh 'Unix Makefiles'
  try 'FetchContent' ./fetch_content.sh
  try 'CPM' ./fetch_content.sh cpm
  try 'Conan' ./package_managers.sh conan
  try 'vcpkg' ./package_managers.sh vcpkg
  try 'tfpp_generate with add_subdirectory and Make' generate/run.sh 'Unix Makefiles'
  return "$failed"
}

try 'install without a build' install_tfpp "$work/whole"
if [[ ${1:-} == vendored ]]; then
  try_vendored
  exit
fi
# Most consumers use one core, so they run next to the full build.
try_consumers &
try 'cmake, build, install' builds_and_installs
try 'tfpp_generate with find_package and Ninja' generate/run.sh Ninja "$work/command"
try 'the installed libraries' prebuilt/run.sh "$work/command"
try 'an exported library that links tfpp' exported/run.sh "$work/command"
try 'tfpp::functions' functions/run.sh "$work/command"
try 'the Debian package' packs_for_debian
try "its command with Debian's standard library" starts_with_debians_runtime
try 'what that package recommends' recommends_the_tools
try 'docs/first-project.md with that package' ./start.sh "$work/root/usr"
try 'a new project on a machine that lacks something' ./cloned.sh "$work/command"
try 'a new project with two providers' ./providers.sh "$work/command"
try 'typed classes and a component, added later' ./added_later.sh "$work/command"
try 'the shared components of docs/components.md' ./sharing.sh "$work/command"
try "a team's first month with Terraform" ./first_month.sh "$work/command" terraform
try "a team's first month with OpenTofu" ./first_month.sh "$work/command" tofu
try 'an existing code base with Terraform' ./adoption.sh "$work/command" terraform
try 'an existing code base with OpenTofu' ./adoption.sh "$work/command" tofu
try 'a conversion in place' ./in_place.sh "$work/command"
try 'install of the headers alone' installs_headers_only
[[ ${1:-} != optimized ]] || try 'the examples, optimized' builds_the_examples
wait $! || failed=1
exit "$failed"
