#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Builds the README's first program with the blocks of docs/installing.md for find_package,
# add_subdirectory and pkg-config. Compares its output with the README.
#   consumers.test.sh README COMPILER
set -euo pipefail
readme=$(realpath "$1")
cd "$(dirname "${BASH_SOURCE[0]}")"
source fences.sh
source_dir=$(cd ../.. && pwd)
export CXX=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/fences" "$work/installing" "$work/app" "$work/app/third_party"
split_fences "$readme" "$work/fences"
split_fences "$source_dir/docs/installing.md" "$work/installing"
cd "$work"

# quietly COMMAND...: prints the command's output only if it fails.
quietly() { "$@" >log 2>&1 || { cat log; return 1; }; }

quietly cmake -S "$source_dir" -B tfpp
quietly cmake --install tfpp --prefix "$work/prefix"
ln -s "$source_dir" app/third_party/tfpp
first=(fences/*.cpp)
cp "${first[0]}" app/main.cpp
shown=(fences/*.json)

# writes_what_is_shown PROGRAM
writes_what_is_shown() {
  rm -f main.tf.json
  "$1" && diff -u "${shown[0]}" main.tf.json
}

blocks=0
for block in installing/*.cmake; do
  grep -qE 'add_subdirectory|find_package.*COMPONENTS core' "$block" || continue
  rm -rf built
  {
    printf 'cmake_minimum_required(VERSION 4.4)\nproject(app LANGUAGES CXX)\n'
    printf 'add_executable(app main.cpp)\n'
    cat "$block"
  } >app/CMakeLists.txt
  quietly cmake -S app -B built -DCMAKE_PREFIX_PATH="$work/prefix" || { cat "$block"; exit 1; }
  quietly cmake --build built
  writes_what_is_shown built/app
  blocks=$((blocks + 1))
done
for block in installing/*.sh; do
  grep -q pkg-config "$block" || continue
  (cd app && PKG_CONFIG_PATH=$work/prefix/share/pkgconfig bash -e "../$block")
  writes_what_is_shown app/app
  blocks=$((blocks + 1))
done
printf '%s methods work\n' "$blocks"
((blocks > 2))
