// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Quotes and escapes a string as Terraform's messages do.
inline std::string quoted_text(std::string_view text) {
  constexpr std::string_view special = "\"\\\n\r\t";
  constexpr std::string_view letters = "\"\\nrt";
  std::string out = "\"";
  for (const char c : text) {
    if (static_cast<unsigned char>(c) >= 0x20 && c != '"' && c != '\\' && c != 0x7F) {
      out += c;
    } else if (const std::size_t at = special.find(c); at != std::string_view::npos) {
      (out += '\\') += letters[at];
    } else {
      out += "\\x" + text::to_hex({&c, 1});
    }
  }
  return out += '"';
}

/// Quotes a part of a value with these marks. No other code puts a value into a message.
inline std::string shown_text(std::string_view text, EvaluatedMarks marks) {
  return marks == EvaluatedMarks::none ? quoted_text(text) : std::string(hidden_text);
}

}  // namespace tfpp::detail
