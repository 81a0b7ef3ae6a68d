// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/json_string.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns `text` with U+FFFD in place of each invalid UTF-8 byte and each unpaired surrogate
/// inside a string. Terraform reads them that way, but Boost.JSON rejects them. Linear.
inline std::string repair_json_text(std::string_view text) {
  std::string repaired;
  repaired.reserve(text.size());
  bool in_string = false;
  while (!text.empty()) {
    const JsonCharacter character =
        in_string ? read_json_character(text) : JsonCharacter{.size = 1};
    // An invalid escape cannot be repaired, so the parser will stop here anyway.
    if (character.error != StringError::none && text.front() == '\\') return repaired.append(text);
    const std::size_t size = character.error == StringError::none ? character.size : 1;
    if (character.is_replaced) {
      repaired += text.front() == '\\' ? "\\ufffd" : "\xEF\xBF\xBD";
    } else {
      repaired += text.substr(0, size);
    }
    if (text.front() == '"') in_string = !in_string;
    text.remove_prefix(size);
  }
  return repaired;
}

}  // namespace tfpp::detail
