#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh PREFIX: a project gets the optional functions from the libraries that are installed there, and a
# header-only program gets them from their sources.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
prefix=$1
expected=$(printf '"É"\n' | sha256sum | cut -c 1-8)

configure() { cmake -S . -B "$work/build" -G Ninja --fresh -DCMAKE_PREFIX_PATH="$prefix" "$@" 2>&1; }
fail() { echo "$1" && exit 1; }

configure
[[ $(ninja -C "$work/build" -t commands with) != *share/tfpp/src/* ]] || fail 'the installed library was not used'
cmake --build "$work/build"
[[ $("$work/build/with") == "$expected" ]] || fail 'the functions are not linked'
[[ $("$work/build/without") == unknown ]] || fail 'a program that did not ask for the functions has them'

[[ $("$work/build/with" "$work/build/libplugin.so") == "$expected" ]] || fail 'a plugin took the functions away'
output=$("$work/build/without" "$work/build/libplugin.so") || fail 'the functions outlived their plugin'
cp "$work"/build/lib{plugin,second}.so
[[ $("$work/build/with" "$work"/build/lib{plugin,second}.so) == "$expected" ]] || fail 'two plugins took the functions away'
output=$("$work/build/without" "$work"/build/lib{plugin,second}.so) || fail 'the functions outlived their two plugins'

[[ $("$work/build/other_abi") == unknown ]] || fail 'a program calls functions of another ABI'

touch "$work/libz.so.99"
[[ $(configure -DTFPP_z_LIBRARY="$work/libz.so.99") == *'building tfpp::functions from source'* ]] ||
  fail 'the installed library was used with another zlib'
output=$(configure -DTFPP_re2_LIBRARY=OFF) && fail 'a missing library went unnoticed'
[[ $output == *libre2-dev* ]] || fail 'the missing library was not named'

export PKG_CONFIG_PATH=$prefix/share/pkgconfig
read -ra sources <<<"$(pkg-config --variable=sources tfpp-functions)"
read -ra flags <<<"$(pkg-config --cflags --libs tfpp-functions)"
g++ -std=c++23 main.cpp "${sources[@]}" "${flags[@]}" -o "$work/header_only"
[[ $("$work/header_only") == "$expected" ]] || fail 'a header-only program lacks the functions'
