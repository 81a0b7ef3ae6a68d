// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

#include <string>
#include <string_view>

namespace tfpp::detail {

/// Quotes and escapes a string as Terraform's messages do.
inline std::string quoted_text(std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out = "\"";
  for (const char c : text) {
    switch (c) {
      case '"':
        out += "\\\"";
        break;
      case '\\':
        out += "\\\\";
        break;
      case '\n':
        out += "\\n";
        break;
      case '\r':
        out += "\\r";
        break;
      case '\t':
        out += "\\t";
        break;
      default: {
        const auto byte = static_cast<unsigned char>(c);
        if (byte >= 0x20 && byte != 0x7F) {
          out += c;
          break;
        }
        out += "\\x";
        out += digits[byte >> 4U];
        out += digits[byte & 0xFU];
      }
    }
  }
  return out += '"';
}

/// Quotes a part of a value with these marks. No other code puts a value into a message.
inline std::string shown_text(std::string_view text, EvaluatedMarks marks) {
  return marks == EvaluatedMarks::none ? quoted_text(text) : std::string(hidden_text);
}

}  // namespace tfpp::detail
