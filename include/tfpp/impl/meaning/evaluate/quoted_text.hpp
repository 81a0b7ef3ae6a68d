// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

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

/// Stands for a secret in a message.
inline constexpr std::string_view hidden_text = "(sensitive value)";

/// Replaces each string that `quoted_text` has put into a message.
inline std::string without_quoted_texts(std::string_view message) {
  std::string out;
  bool is_inside = false;
  for (std::size_t i = 0; i < message.size(); ++i) {
    if (message[i] == '"') {
      is_inside = !is_inside;
      if (is_inside) out += hidden_text;
    } else if (!is_inside) {
      out += message[i];
    } else if (message[i] == '\\') {
      ++i;
    }
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
