// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/identifiers.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/identifier.hpp>

#include <cstddef>

namespace tfpp {

TFPP_INLINE std::string identifier(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const detail::text::CodePoint code = detail::text::decode_utf8(text, at);
    if (code.length == 0)
      throw Error("cannot convert a string to an identifier: it is not valid UTF-8");
    if (out.empty() && !detail::text::starts_identifier(code.value)) out += '_';
    if (detail::text::continues_identifier(code.value)) {
      out += text.substr(at, code.length);
    } else if (at != 0) {
      out += '_';
    }
    at += code.length;
  }
  if (out.empty()) out = "_";
  return out;
}

TFPP_INLINE const std::string& Identifiers::operator()(std::string_view text) {
  const auto [at, is_new] = texts_.try_emplace(identifier(text), text);
  if (!is_new && at->second != text) {
    detail::fail({"\"", at->second, "\" and \"", text, "\" both become the identifier ", at->first,
                  "; change one of them, or name one of the blocks explicitly"});
  }
  return at->first;
}

}  // namespace tfpp
