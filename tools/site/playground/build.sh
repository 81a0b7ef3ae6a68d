#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# build.sh FOLDER: builds the playground page there. Needs Emscripten 3.1.50 or newer, and Boost's headers.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
command -v em++ >/dev/null ||
  { echo 'Please put Emscripten on PATH, for example from conda-forge. Debian 12 has too old a version.' >&2 && exit 1; }
# The link exposes Boost without the host's other headers.
headers=$(mktemp -d)
trap 'rm -rf "$headers"' EXIT
ln -s "${BOOST_ROOT:-/usr}/include/boost" "$headers"
mkdir -p "$1"
em++ -std=c++20 -Oz -fwasm-exceptions -I"$here/../../include" -isystem "$headers" -c "$here/playground.cpp" \
  -o "$headers/playground.o"
# Higher levels run Binaryen, whose version in conda-forge does not match Emscripten's.
em++ -O1 -fwasm-exceptions "$headers/playground.o" -lembind -sMODULARIZE -sEXPORT_NAME=createPlayground \
  -sSINGLE_FILE -sALLOW_MEMORY_GROWTH -sSTACK_SIZE=8MB -o "$1/playground.js"
cp "$here/index.html" "$1"
echo "Open $1/index.html in a browser."
