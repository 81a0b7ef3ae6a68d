#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# scripts/checks/check_layers.py must accept a valid tree and reject each kind of violation.
set -uo pipefail
check=$(dirname "${BASH_SOURCE[0]}")/../../../scripts/checks/check_layers.py
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
failed=0

# header NAME INCLUDE...
header() {
  mkdir -p "$(dirname "$root/include/tfpp/$1")"
  { printf '#pragma once\n'; printf '#include <%s>\n' "${@:2}"; } >"$root/include/tfpp/$1"
}
tidy_tree() {
  rm -rf "${root:?}/include" && mkdir -p "$root"/{scripts/checks,docs/reference,src}
  header error.hpp string
  header api/text/utf8.hpp tfpp/error.hpp string_view
  header api/tape/tape.hpp tfpp/api/text/utf8.hpp
  header value.hpp tfpp/api/tape/tape.hpp vector
  header load.hpp tfpp/value.hpp tfpp/impl/files/load/load.ipp
  header impl/files/load/load.ipp tfpp/load.hpp boost/json/value.hpp sstream
  header src.hpp tfpp/impl/files/load/load.ipp
  echo '#include <tfpp/impl/files/load/load.ipp>' >"$root/src/load.cpp"
  printf '%s\n' 'base: base text' 'document: tape' 'files: load' 'check: testing' 'project: plan' \
    >"$root/scripts/checks/layers.txt"
  echo 'auto node = read_node(at);' >>"$root/include/tfpp/api/tape/tape.hpp"
  echo api/tape/tape.hpp >"$root/scripts/checks/raw_tape_files.txt"
  echo '| values | `tfpp/value.hpp` (core) |' >"$root/docs/reference/headers.md"
}
# expect pass|fail WORDS
expect() {
  local output verdict=pass
  output=$("$check" "$root") || verdict=fail
  if [[ $verdict != "$1" || $output != *"$2"* ]]; then
    printf 'expected %s with "%s", got %s:\n%s\n' "$1" "$2" "$verdict" "$output"
    failed=1
  fi
  tidy_tree
}

tidy_tree
expect pass '7 headers in order'
echo 'int n = __builtin_ctz(2);' >>"$root/include/tfpp/value.hpp"
expect fail 'value.hpp:4: __builtin_ctz is an extension'
echo '[[gnu::cold]] void f();' >>"$root/src/load.cpp"
expect fail 'load.cpp:2: gnu:: is an extension'
echo 'int n = std::min(1, 2);' >>"$root/include/tfpp/value.hpp"
expect fail 'min may be a macro'
echo 'bool b = &one.row() == &grammar::data_block;' >>"$root/src/load.cpp"
expect fail 'load.cpp:2: each binary may have its own rows'
header api/text/number.hpp tfpp/api/tape/tape.hpp
expect fail 'text/number.hpp:2: <tfpp/api/tape/tape.hpp> needs the higher layer tfpp/tape'
header api/text/tables/ranges.hpp tfpp/value.hpp
expect fail 'ranges.hpp:2: <tfpp/value.hpp> needs the higher layer tfpp/tape'
header api/tape/index.hpp tfpp/load.hpp
expect fail 'index.hpp:2: <tfpp/load.hpp> needs the higher layer tfpp/load'
header value.hpp tfpp/load.hpp
expect fail 'load.ipp:3: tfpp::core must not include <boost/json/value.hpp>'
for expensive in iostream regex filesystem iomanip sstream; do
  header api/text/utf8.hpp string "$expensive"
  expect fail "utf8.hpp:3: tfpp::core must not include <$expensive>"
done
header impl/base/array.hpp tfpp/impl/document/tape/node.hpp
header impl/document/tape/node.hpp string
expect fail 'array.hpp:2: <tfpp/impl/document/tape/node.hpp> needs the higher layer tfpp/tape'
header impl/files/tape/node.hpp string
expect fail 'files/tape/node.hpp: its folder is not listed'
: >"$root/src/load.cpp"
expect fail 'load.ipp: exactly one file in src/ must include it, but 0 do'
header src.hpp string
expect fail 'load.ipp: <tfpp/src.hpp> must include it'
header text/one.hpp string
expect fail 'text/one.hpp: its folder is not listed'
header surprise/one.hpp string
expect fail 'surprise/one.hpp: its folder is not listed'
rm "$root/include/tfpp/value.hpp"
expect fail 'tfpp/value.hpp does not exist'
: >"$root/docs/reference/headers.md"
expect fail 'no row assigns a header'
header api/text/utf8.hpp tfpp/api/text/other.hpp
header api/text/other.hpp tfpp/api/text/utf8.hpp
expect fail 'form a cycle: tfpp/api/text/'
for use in 'after_item(item)' 'block.first_byte()' 'tape.bytes_at(0)' 'flags & BlockFlag::in_array'; do
  echo "auto x = $use;" >>"$root/include/tfpp/value.hpp"
  expect fail 'is private to the tape; use a cursor'
done
echo value.hpp >>"$root/scripts/checks/raw_tape_files.txt"
expect fail 'remove include/tfpp/value.hpp, which has no raw access'
seq 35 >>"$root/scripts/checks/raw_tape_files.txt"
expect fail 'at most 35 files'
printf '%s\n' 'namespace tfpp {' 'struct Shown {};' '}  // namespace tfpp' >>"$root/include/tfpp/impl/files/load/load.ipp"
expect fail 'load.ipp:6: a public type belongs in a public header'
header api/testing/verdict.hpp string
header api/plan/values.hpp tfpp/api/testing/verdict.hpp
expect fail 'values.hpp:2: <tfpp/api/testing/verdict.hpp> needs tfpp/testing'
exit "$failed"
