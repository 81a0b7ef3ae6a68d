#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# package_managers.sh conan|vcpkg: installs tfpp with that tool, and builds a consumer. The libraries come from
# the system, so that no network is needed. Exits with 77 if the tool is missing.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
root=$(cd ../../.. && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

mkdir "$work/app"
cp main.cpp "$work/app"
printf '%s\n' 'cmake_minimum_required(VERSION 4.4)' 'project(app LANGUAGES CXX)' 'find_package(tfpp REQUIRED COMPONENTS functions)' \
  'add_executable(consumer main.cpp)' 'target_link_libraries(consumer PRIVATE tfpp::tfpp)' >"$work/app/CMakeLists.txt"

with_conan() {
  export CONAN_HOME=$work/home
  local options=(--no-remote -o 'tfpp/*:boost=system' -o 'tfpp/*:functions=True' -s compiler.cppstd=23) library
  conan profile detect
  # A Conan that is older than the compiler does not know its version.
  echo "compiler: {gcc: {version: ['$(g++ -dumpversion | cut -d. -f1)']}}" >"$CONAN_HOME/settings_user.yml"
  printf 'from conan import ConanFile\nclass Empty(ConanFile):\n    pass\n' >"$work/conanfile.py"
  for library in libyaml/0.2.5 openssl/3.0.0 re2/20220601 utf8proc/2.8.0 zlib/1.2.13; do
    conan create "$work" --name "${library%/*}" --version "${library#*/}" --no-remote
  done
  conan create "$root/packaging" "${options[@]}"
  conan install --requires 'tfpp/[*]' -g CMakeToolchain --output-folder "$work/out" "${options[@]}"
  ./cmake_consumer.sh "$work/app" --toolchain "$work/out/conan_toolchain.cmake"
}

with_vcpkg() {
  local port
  for port in boost-describe boost-json boost-mp11 boost-preprocessor boost-regex boost-system \
    boost-multiprecision libyaml openssl re2 utf8proc zlib; do
    mkdir -p "$work/ports/$port"
    printf '{"name": "%s", "version": "1.81.0"}\n' "$port" >"$work/ports/$port/vcpkg.json"
    echo 'set(VCPKG_POLICY_EMPTY_PACKAGE enabled)' >"$work/ports/$port/portfile.cmake"
  done
  VCPKG_FORCE_SYSTEM_BINARIES=1 VCPKG_DISABLE_METRICS=1 vcpkg install 'tfpp[functions]' --enforce-port-checks \
    --overlay-ports="$root/packaging/vcpkg" --overlay-ports="$work/ports" --binarysource=clear \
    --x-install-root="$work/installed" --x-buildtrees-root="$work/trees" \
    --x-packages-root="$work/packages" --downloads-root="$work/downloads"
  ./cmake_consumer.sh "$work/app" -DCMAKE_PREFIX_PATH="$(echo "$work"/installed/*-*)"
}

version=$(sed -nE 's/^#define TFPP_VERSION_[A-Z]+ ([0-9]+)$/\1/p' "$root/include/tfpp/version.hpp" | paste -sd.)
grep -q "\"version\": \"$version\"" "$root/packaging/vcpkg/tfpp/vcpkg.json" ||
  { echo "the vcpkg port must have the version $version" && exit 1; }
command -v "$1" >/dev/null || { echo "install $1" && exit 77; }
"with_$1"
