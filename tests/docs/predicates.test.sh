#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# docs/reference/predicates.md must have a row for each public function that returns a verdict, a selector, an
# expectation or a matcher, and for no other.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

declared() {
  local type='(testing::)?((Terraform)?Verdict|(Change)?Selector|Expectation|Matcher)'
  find include/tfpp -name '*.hpp' -not -path '*/impl/*' -exec sed -nE \
    -e '/^namespace (tfpp::)?detail \{/,/^\}  \/\/ namespace (tfpp::)?detail/d' \
    -e "s/^ *(\[\[nodiscard\]\] )?(inline )?$type (\w+)\(.*/\7/p" {} + | sort -u
}

listed() { sed -nE 's/^\| .(\w+\.)?(\w+)\(.*/\2/p' docs/reference/predicates.md | sort -u; }

[[ -n $(declared) ]]
diff -u --label docs/reference/predicates.md <(listed) --label 'the headers' <(declared)
