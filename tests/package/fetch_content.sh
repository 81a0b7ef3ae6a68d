#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Builds a consumer with the FetchContent lines of docs/installing.md, from the last commit.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
root=$(cd ../.. && pwd)
project=$(mktemp -d)
trap 'rm -rf "$project"' EXIT
cp main.cpp "$project"
{
  printf 'cmake_minimum_required(VERSION 3.24)\nproject(app LANGUAGES CXX)\nadd_executable(app main.cpp)\n'
  printf 'set_target_properties(app PROPERTIES OUTPUT_NAME consumer)\n'
  sed -n '/^include(FetchContent)/,/^target_link_libraries/p' "$root/docs/installing.md"
} >"$project/CMakeLists.txt"
./cmake_consumer.sh "$project" -DTFPP_REPOSITORY="file://$root" -DTFPP_COMMIT="$(git rev-parse HEAD)"
