#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Tests what scripts/checks/select_tests.py selects for a folder, a file and a suite.
set -euo pipefail
tool=$(dirname "${BASH_SOURCE[0]}")/../../../scripts/checks/select_tests.py
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$work/impl/plan"
printf '%s\n' 'BOOST_FIXTURE_TEST_SUITE(mocked, F)' 'BOOST_AUTO_TEST_CASE(inner) {}' 'BOOST_AUTO_TEST_SUITE_END()' \
  'BOOST_AUTO_TEST_CASE(loose) {}' >"$work/impl/plan/mocks.test.cpp"
echo 'BOOST_AUTO_TEST_CASE(top) {}' >"$work/plan.test.cpp"
printf 'impl/plan/mocks.test.cpp one\nplan.test.cpp two\n' >"$work/programs.txt"

# selects NAME EXPECTED
selects() {
  local found
  found=$("$tool" "$work" "$work/programs.txt" "$1")
  [[ $found == "$2" ]] || { echo "$1 selects $found" && return 1; }
}

selects plan '^(one|two)$ loose,mocked,top'
selects tests/impl/plan/ '^(one)$ loose,mocked'
selects tests/plan.test.cpp '^(two)$ top'
selects mocked '^(one)$ mocked'
selects pla ''
