#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# run.sh PREFIX: uses the installed sources of tfpp::compiled through pkg-config.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
./pkg_config_sources.sh compiled "$1" tfpp compiled -DTFPP_SEPARATE_COMPILATION
