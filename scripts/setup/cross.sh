#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# cross.sh windows|aarch64: prints the path of a file for `clang++ --config` that compiles for this platform.
# Debian's cross libraries are too old for C++23, so it installs those of conda-forge in build/cross.
set -euo pipefail
prefix=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/build/cross/$1
case $1 in
  windows) package=gxx_impl_win-64 target=x86_64-w64-mingw32 ;;
  aarch64) package=gxx_impl_linux-aarch64 target=aarch64-conda-linux-gnu ;;
  *) echo "cross.sh: expected windows or aarch64" >&2 && exit 2 ;;
esac
if [[ ! $prefix/clang.cfg -nt ${BASH_SOURCE[0]} ]]; then
  command -v micromamba >/dev/null || { echo "install micromamba to get the libraries for $1" >&2 && exit 1; }
  rm -rf "$prefix"
  micromamba create -y -q -p "$prefix" --override-channels -c conda-forge "$package>=15" >&2
  gcc=$(echo "$prefix/lib/gcc/$target"/*)
  sysroot=$prefix/$target/sysroot
  if [[ $1 == windows ]]; then
    flags=(--sysroot="$sysroot/usr" -stdlib++-isystem"$gcc/include/c++"{,"/$target",/backward} "-L$gcc")
    # clang poses as g++ 4.2. Boost believes that these libraries lack <mutex> before g++ 6, and then does not compile.
    flags+=(-fgnuc-version=6)
    # The tests use std::generator, which needs this. For mingw-w64, it is not clang's default.
    flags+=(-fsized-deallocation)
  else
    flags=(--sysroot="$sysroot" --gcc-install-dir="$gcc" "-L$prefix/$target/lib")
  fi
  printf '%s\n' --target="$target" "${flags[@]}" -fuse-ld=lld -static >"$prefix/clang.cfg"
fi
echo "$prefix/clang.cfg"
