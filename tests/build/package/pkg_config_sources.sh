#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# pkg_config_sources.sh FOLDER PREFIX PACKAGE VARIABLE [FLAG...]: compiles the program in FOLDER
# with the sources that the pkg-config variable lists, and checks its output.
set -euo pipefail
build=$(mktemp -d)
trap 'rm -rf "$build"' EXIT
cd "$(dirname "${BASH_SOURCE[0]}")/$1"
export PKG_CONFIG_PATH=$2/share/pkgconfig
read -ra flags < <(pkg-config --cflags "$3")
read -ra sources < <(pkg-config --variable="$4" "$3")
read -ra libraries < <(pkg-config --libs "$3")
# One translation unit compiles in half the time.
printf '#include "%s"\n' "$PWD"/*.cpp "${sources[@]}" >"$build/all.cpp"
"${CXX:-g++}" -std=c++23 "${flags[@]}" "${@:5}" "$build/all.cpp" -o "$build/consumer" "${libraries[@]}"
"$build/consumer" | diff ../expected.tf.json -
