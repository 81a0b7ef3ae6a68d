#!/usr/bin/env bash
# SPDX-License-Identifier: BSL-1.0
# scripts/checks/check_names.py must accept names that exist and reject each kind of misspelling.
# It must also reject a private header in a page for users or in an example.
# shellcheck disable=SC2016  # the backticks are Markdown
set -uo pipefail
check=$(dirname "${BASH_SOURCE[0]}")/../../../scripts/checks/check_names.py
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
diff -u - <(echo "$output") <<'END' || exit 1
docs/page.md:1: the sources have no tfpp/documents.hpp
docs/page.md:2: the sources have no text/escapes.hpp
docs/page.md:3: the sources have no tfpp::Documents
docs/page.md:4: the sources have no Document::escape
docs/page.md:5: the sources have no gone
docs/page.md:6: the sources have no TFPP_INLINED
END

mkdir -p "$root/docs/architecture" "$root/docs/reference" "$root/examples"
printf '%s\n' '#include <tfpp/document.hpp>' '#include <tfpp/blocks/resource.hpp>' \
  '[the source](../include/tfpp/text/escape.hpp)' >"$root/docs/page.md"
echo '`<tfpp/text/escape.hpp>`' >"$root/docs/architecture/text.md"
"$check" "$root" || exit 1

printf '%s\n' '```cpp' '#include <tfpp/text/escape.hpp>' '```' >"$root/docs/page.md"
echo '| escape | `tfpp/text/escape.hpp` |' >"$root/docs/reference/headers.md"
echo '#include "tfpp/impl/base/error.ipp"' >"$root/examples/main.cpp"
output=$("$check" "$root") && { echo 'expected the check to reject private headers'; exit 1; }
diff -u - <(echo "$output") <<'END'
docs/page.md:2: tfpp/text/escape.hpp is private; name a public header that includes it
docs/reference/headers.md:1: tfpp/text/escape.hpp is private; name a public header that includes it
examples/main.cpp:1: tfpp/impl/base/error.ipp is private; name a public header that includes it
END
