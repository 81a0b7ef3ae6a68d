#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# Checks a file of code snippets that must not compile:
#   check.sh FILE COMPILER FLAG...
# The file itself must compile. It contains sections of this form:
#   #ifdef CASE_word
#   // expect-error: extended regular expression
#   ...
#   #endif
# Each section must fail with a matching message. Otherwise an unrelated error, such as a misspelled
# name, would pass the test. With expect-first-error, the pattern must match the first error line,
# which is the line that users read. With expect-short-error, the whole output may have at most 30
# lines, apart from those that list the including files.
# TFPP_CASE_STRIDE=N compiles only the first case and every Nth, counted from TFPP_TEST_SEED, unless
# TFPP_TEST_EXHAUSTIVE is 1.
set -uo pipefail
file=$1
shift
# Precompile the includes before the first case, so that they are parsed only once.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
awk '/^#[ \t]*if/ { exit } /^#[ \t]*include/' "$file" >"$work/includes.hpp"
LC_ALL=C "$@" -x c++-header "$work/includes.hpp" -o "$work/includes.hpp.gch"
compile() { LC_ALL=C "$@" -include "$work/includes.hpp" -fsyntax-only "$file" 2>&1; }

failed=0
fail() {
  printf '%s: %s\n' "$file" "$1"
  [[ -z ${2:-} ]] || printf '%s\n' "$2"
  failed=$((failed + 1))
}

output=$(compile "$@") || fail "must compile when no case is chosen, but fails with:" "$output"

# One line per case: its name, which lines to match, and its pattern.
cases=$(awk '
  /^#[ \t]*(ifdef|if|elif)/ && match($0, /CASE_[A-Za-z0-9_]+/) {
    if (name != "") print name " "
    name = substr($0, RSTART, RLENGTH)
  }
  name != "" && sub(/^[ \t]*\/\/ expect-error: /, "") { print name " all " $0; name = "" }
  name != "" && sub(/^[ \t]*\/\/ expect-first-error: /, "") { print name " first " $0; name = "" }
  name != "" && sub(/^[ \t]*\/\/ expect-short-error: /, "") { print name " short " $0; name = "" }
  END { if (name != "") print name " " }' "$file")
[[ -n $cases ]] || fail "contains no case"

# matches LINES PATTERN OUTPUT
matches() {
  if [[ $1 == first ]]; then grep -m1 'error:' <<<"$3" | grep -qE -- "$2"; else grep -qE -- "$2" <<<"$3"; fi
}

stride=${TFPP_CASE_STRIDE:-1}
[[ ${TFPP_TEST_EXHAUSTIVE:-} != 1 ]] || stride=1
seen=0
count=0
while read -r name lines pattern; do
  [[ -n $name ]] || continue
  ((seen++ == 0 || (seen + ${TFPP_TEST_SEED:-0}) % stride == 0)) || continue
  count=$((count + 1))
  if [[ -z $pattern ]]; then
    fail "$name has no '// expect-error: ...'"
  elif output=$(compile "$@" "-D$name" -Wfatal-errors); then
    fail "$name compiles, but must not"
  elif [[ $lines == short ]]; then
    output=$(compile "$@" "-D$name" | grep -vE '^(In file included| +) from ')
    { matches all "$pattern" "$output" && (($(wc -l <<<"$output") <= 30)); } ||
      fail "$name fails, but not with a short error that matches '$pattern':" "$output"
  elif ! matches "$lines" "$pattern" "$output"; then
    # Stopping at the first error is much faster, but omits its notes.
    output=$(compile "$@" "-D$name")
    [[ $lines == first ]] && complaint='its first error does not match' || complaint='nothing matches'
    matches "$lines" "$pattern" "$output" || fail "$name fails, but $complaint '$pattern':" "$output"
  fi
done <<<"$cases"

printf '%s: %d cases, %d failed\n' "$file" "$count" "$failed"
((failed == 0))
