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
  header api/base/text/utf8.hpp tfpp/error.hpp string_view
  header api/document/tape/tape.hpp tfpp/api/base/text/utf8.hpp
  header value.hpp tfpp/api/document/tape/tape.hpp vector
  header load.hpp tfpp/value.hpp tfpp/impl/load/load.ipp
  header impl/load/load.ipp tfpp/load.hpp boost/json/value.hpp sstream
  header src.hpp tfpp/impl/load/load.ipp
  echo '#include <tfpp/impl/load/load.ipp>' >"$root/src/load.cpp"
  printf '%s\n' 'base: . text' 'document: tape' 'load: .' 'features/edit: .' 'features/check: . uses edit' \
    'features/testing: .' 'tools/plans: .' \
    >"$root/scripts/checks/layers.txt"
  echo 'auto node = read_node(at);' >>"$root/include/tfpp/api/document/tape/tape.hpp"
  echo api/document/tape/tape.hpp >"$root/scripts/checks/raw_tape_files.txt"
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
header api/base/text/number.hpp tfpp/api/document/tape/tape.hpp
expect fail 'text/number.hpp:2: <tfpp/api/document/tape/tape.hpp> needs document/tape, which'
header api/base/text/tables/ranges.hpp tfpp/value.hpp
expect fail 'ranges.hpp:2: <tfpp/value.hpp> needs document/tape, which'
header api/document/tape/index.hpp tfpp/load.hpp
expect fail 'index.hpp:2: <tfpp/load.hpp> needs load, which'
header value.hpp tfpp/load.hpp
expect fail 'load.ipp:3: tfpp::core must not include <boost/json/value.hpp>'
for expensive in iostream regex filesystem iomanip sstream; do
  header api/base/text/utf8.hpp string "$expensive"
  expect fail "utf8.hpp:3: tfpp::core must not include <$expensive>"
done
header impl/base/array.hpp tfpp/impl/document/tape/node.hpp
header impl/document/tape/node.hpp string
expect fail 'array.hpp:2: <tfpp/impl/document/tape/node.hpp> needs document/tape, which'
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
header api/base/text/utf8.hpp tfpp/api/base/text/other.hpp
header api/base/text/other.hpp tfpp/api/base/text/utf8.hpp
expect fail 'form a cycle: tfpp/api/base/text/'
for use in 'after_item(item)' 'block.first_byte()' 'tape.bytes_at(0)' 'flags & BlockFlag::in_array'; do
  echo "auto x = $use;" >>"$root/include/tfpp/value.hpp"
  expect fail 'is private to the tape; use a cursor'
done
echo value.hpp >>"$root/scripts/checks/raw_tape_files.txt"
expect fail 'remove include/tfpp/value.hpp, which has no raw access'
seq 35 >>"$root/scripts/checks/raw_tape_files.txt"
expect fail 'at most 35 files'
printf '%s\n' 'namespace tfpp {' 'struct Shown {};' '}  // namespace tfpp' >>"$root/include/tfpp/impl/load/load.ipp"
expect fail 'load.ipp:6: a public type belongs in a public header'
header impl/base/array.hpp tfpp/api/base/text/utf8.hpp
expect fail 'needs base/text, which base may not use'
# uses FOLDER OTHER: lets a header of FOLDER include one of OTHER.
uses() { header "api/$2/used.hpp" string && header "api/$1/user.hpp" "tfpp/api/$2/used.hpp"; }
uses features/check features/edit && uses tools/plans features/check
expect pass 'in order'
for pair in load:features/edit features/edit:features/check features/testing:features/check \
  features/check:tools/plans tools/plans:features/testing; do
  uses "${pair%:*}" "${pair#*:}"
  expect fail "needs ${pair#*:}, which ${pair%:*} may not use"
done
header api/features/edit/member.hpp string
header verify.hpp tfpp/api/features/edit/member.hpp
expect fail 'member.hpp: one of tfpp/tfpp.hpp, tfpp/load.hpp, tfpp/verify.hpp reaches it'
exit "$failed"
