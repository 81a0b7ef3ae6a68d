// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <string>
#include <string_view>

/// Writes users' text into the commands that tfpp advises.
namespace tfpp::detail {

/// Returns `text` in quotes, so that a shell takes it for one word and expands nothing.
inline std::string shell_quoted(std::string_view text) {
  // Windows knows only double quotes, so they are used where they are enough.
  const char quote = text.find_first_of("\"$`\\!") == std::string_view::npos ? '"' : '\'';
  std::string out(1, quote);
  for (const char c : text) out += c == quote ? std::string(R"('\'')") : std::string(1, c);
  return out + quote;
}

/// Like `shell_quoted`, but returns a plain name or path as it is.
inline std::string shell_word(std::string_view text) {
  constexpr std::string_view plain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-+./:";
  return !text.empty() && text.find_first_not_of(plain) == std::string_view::npos
             ? std::string(text)
             : shell_quoted(text);
}

}  // namespace tfpp::detail
