#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# A project that contains tfpp can export tfpp's libraries itself, as in 0.3, or leave that to tfpp, as in 0.4.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# exports SET LISTED LINKED: with the targets LISTED in SET, the exported library links LINKED.
exports() {
  cmake -S . -B "$work" -G Ninja -DSET="$1" -DLISTED="$2" >/dev/null
  grep -qF "INTERFACE_LINK_LIBRARIES \"$3\"" "$work"/CMakeFiles/Export/*/parts.cmake ||
    { echo "with '$2' in the set $1, the export does not link $3" >&2 && return 1; }
}

exports parts '' 'tfpp::compiled_core;tfpp::compiled;tfpp::functions'
for set in parts dependencies; do
  exports $set tfpp_compiled 'tfpp::compiled_core;team::tfpp_compiled;tfpp::functions'
  exports $set 'tfpp_compiled_core;tfpp_compiled;tfpp_functions;tfpp_functions_archive' \
    'team::tfpp_compiled_core;team::tfpp_compiled;team::tfpp_functions'
done
echo 'export sets: passed'
