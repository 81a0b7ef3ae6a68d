#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# fetch_content.sh [cpm]: builds a consumer with the FetchContent or CPM lines of docs/installing.md, from
# the last commit. For CPM, TFPP_CPM must be the path of CPM.cmake; without it, this exits with 77.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
root=$(cd ../../.. && pwd)
[[ ${1:-} != cpm || -n ${TFPP_CPM:-} ]] || { echo 'set TFPP_CPM to the path of CPM.cmake' && exit 77; }
project=$(mktemp -d)
trap 'rm -rf "$project"' EXIT
cp main.cpp "$project"
{
  printf 'cmake_minimum_required(VERSION 4.4)\nproject(app LANGUAGES CXX)\nadd_executable(app main.cpp)\n'
  printf 'set_target_properties(app PROPERTIES OUTPUT_NAME consumer)\n'
  if [[ ${1:-} == cpm ]]; then
    printf 'include("%s")\n' "$TFPP_CPM"
    grep '^CPMAddPackage' "$root/docs/installing.md"
    printf 'target_link_libraries(app PRIVATE tfpp::tfpp)\n'
  else
    sed -n '/^include(FetchContent)/,/^target_link_libraries/p' "$root/docs/installing.md"
  fi
} >"$project/CMakeLists.txt"
./cmake_consumer.sh "$project" -DTFPP_REPOSITORY="file://$root" -DTFPP_COMMIT="$(git rev-parse HEAD)"
