#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# tools/checks/check_names.py must accept names that exist and reject each kind of misspelling.
set -uo pipefail
check=$(dirname "${BASH_SOURCE[0]}")/../../tools/checks/check_names.py
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
mkdir -p "$root/include/tfpp/text" "$root/docs"
printf '%s\n' '// gone' 'namespace tfpp { struct Document { TFPP_INLINE int size(); }; }' >"$root/include/tfpp/document.hpp"
echo 'int escape();' >"$root/include/tfpp/text/escape.hpp"

echo '`<tfpp/document.hpp>` `text/escape.hpp` `tfpp::Document::size` `size()` `TFPP_INLINE` `std::map`' >"$root/README.md"
"$check" "$root" || exit 1

printf '`%s`\n' '<tfpp/documents.hpp>' text/escapes.hpp tfpp::Documents Document::escape 'gone()' TFPP_INLINED \
  >"$root/docs/page.md"
output=$("$check" "$root") && { echo 'expected the check to fail'; exit 1; }
diff -u - <(echo "$output") <<'END'
docs/page.md:1: the sources have no tfpp/documents.hpp
docs/page.md:2: the sources have no text/escapes.hpp
docs/page.md:3: the sources have no tfpp::Documents
docs/page.md:4: the sources have no Document::escape
docs/page.md:5: the sources have no gone
docs/page.md:6: the sources have no TFPP_INLINED
END
