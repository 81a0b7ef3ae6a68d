#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# link.sh COMPILER ARG...: links with lld, which needs seconds for a test program where GNU ld needs
# minutes. Debian's mingw-w64 ignores -fuse-ld, so clang drives the link.
exec clang++-22 --target=x86_64-w64-mingw32 -fuse-ld=lld -Qunused-arguments -pthread \
  -L"$(dirname "$("$1" -print-libgcc-file-name)")" "${@:2}"
