#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Nothing depends on the address of a table. Runs the unit tests with a copy of each table in every object file,
# while the linker merges the functions.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -C "$work"
cd "$work"

# One row contains itself, so it is declared `extern` first.
find include -type f -print0 | xargs -0 sed -i -E '/BlockType encryption_fallback_block/b
  s/^( *)inline constexpr (.*(\[\]|BlockType |Rule )[^(]*[{=])/\1static constexpr \2/'
cmake --preset dev -DTFPP_STRICT=OFF -DCMAKE_CXX_FLAGS=-w -DTFPP_BUILD_EXAMPLES=OFF -DTFPP_BUILD_TOOLS=OFF
cmake --build build/dev --target tfpp_unit_tests
copies=$(nm -C build/dev/tests/tfpp_check_tests | grep -c 'grammar::resource_block$')
((copies > 3)) || { echo 'The object files still share their tables.' && exit 1; }
scripts/checks/counted_ctest.py --preset dev --parallel "$(nproc)" -R '^(syntax|expr|document|edit|laws|load|check|functions|project)$'
