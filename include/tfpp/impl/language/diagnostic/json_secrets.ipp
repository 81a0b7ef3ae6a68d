// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/diagnostic/json_secrets.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void SecretCollector::end_variable() {
  if (!is_secret_) spans_.resize(kept_);
  kept_ = spans_.size();
  is_secret_ = false;
}

TFPP_INLINE std::optional<std::vector<SecretSpan>> JsonSecrets::in(std::string_view source) {
  JsonSecrets scanner(source);
  if (!scanner.value(0, false, 0) || scanner.peek() != '\0') return std::nullopt;
  return scanner.found_.spans();
}

TFPP_INLINE char JsonSecrets::peek() noexcept {
  at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
  return at_ == text_.size() ? '\0' : text_[at_];
}

TFPP_INLINE bool JsonSecrets::take(char expected) noexcept {
  if (peek() != expected) return false;
  ++at_;
  return true;
}

TFPP_INLINE bool JsonSecrets::string() noexcept {
  if (!take('"')) return false;
  for (; at_ < text_.size() && text_[at_] != '\n'; ++at_) {
    if (text_[at_] == '"') return take('"');
    if (text_[at_] == '\\') ++at_;
  }
  return false;
}

TFPP_INLINE bool JsonSecrets::value(std::size_t level, bool in_variables, std::size_t depth) {
  if (peek() == '"') return string();
  const bool is_object = take('{');
  if (!is_object && !take('[')) {
    const std::size_t begin = at_;
    at_ = std::min(text_.find_first_of(" \t\r\n,:{}[]\"", at_), text_.size());
    return at_ != begin;
  }
  if (depth == deepest) return false;
  // A trailing comma does not change the structure.
  while (!take(is_object ? '}' : ']')) {
    if (!(is_object ? member(level, in_variables, depth + 1)
                    : value(level, in_variables, depth + 1)))
      return false;
    if (!take(',')) return take(is_object ? '}' : ']');
  }
  return true;
}

TFPP_INLINE bool JsonSecrets::member(std::size_t level, bool in_variables, std::size_t depth) {
  peek();
  const std::size_t begin = at_;
  if (!string()) return false;
  const std::string_view key = text_.substr(begin + 1, at_ - begin - 2);
  // A key with an escape may be any word.
  const auto may_be = [&](std::string_view word) {
    return key == word || key.find("\\u") != std::string_view::npos;
  };
  if (!take(':')) return false;
  peek();
  const std::size_t start = at_;
  if (!value(level + 1, level == 0 ? may_be("variable") : in_variables, depth)) return false;
  if (in_variables && level == 1) found_.end_variable();
  if (!in_variables || level != 2) return true;
  if (may_be("default")) found_.add_default({begin, at_});
  if (may_be("sensitive") || may_be("ephemeral")) found_.add_flag(text_.substr(start, at_ - start));
  return true;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
