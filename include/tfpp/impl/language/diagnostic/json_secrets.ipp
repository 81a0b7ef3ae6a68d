// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/diagnostic/json_secrets.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void SecretCollector::add(std::string_view block, bool is_own, std::string_view name,
                                      std::string_view value, SecretSpan span) {
  // A key with an escape may be any word.
  const auto may_be = [](std::string_view key, std::string_view list) {
    return grammar::has_word(list, key) || key.find("\\u") != std::string_view::npos;
  };
  const bool is_written = value.empty() || has_literal(value);
  if (marks_literal(value) || has_password_in_url(value) ||
      (is_written && names_credential_in(block, name)))
    add(span);
  if (!is_own || !may_be(block, "variable output")) return;
  if (may_be(name, "default") || resembles(name, "default") ||
      (is_written && resembles(name, "value")) || may_have_default(value))
    values_.push_back(span);
  if (may_be(name, "ephemeral") || resembles(name, "sensitive"))
    is_secret_ = is_secret_ || (value != "false" && value != "\"false\"" && value != "null");
}

TFPP_INLINE void SecretCollector::end_block() {
  if (is_secret_) spans_.append(values_.data(), values_.size());
  values_.clear();
  is_secret_ = false;
}

TFPP_INLINE PlainArray<SecretSpan> SecretCollector::spans() && {
  sort(spans_, [](const SecretSpan& a, const SecretSpan& b) { return a.begin < b.begin; });
  for (std::size_t i = 1; i < spans_.size(); ++i)
    spans_[i].end = (std::max)(spans_[i].end, spans_[i - 1].end);
  return std::move(spans_);
}

TFPP_INLINE bool JsonSecrets::find(std::string_view source, SecretCollector& found) {
  JsonSecrets scanner(source, found);
  return scanner.value(0, {}, 0) && scanner.peek() == '\0';
}

TFPP_INLINE char JsonSecrets::peek() noexcept {
  for (at_ = (std::min)(at_, text_.size()); at_ != text_.size(); ++at_) {
    const char c = text_[at_];
    if (c != ' ' && c != '\n' && c != '\t' && c != '\r') return c;
  }
  return '\0';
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

TFPP_INLINE bool JsonSecrets::value(std::size_t level, std::string_view block, std::size_t depth) {
  if (peek() == '"') return string();
  const bool is_object = take('{');
  if (!is_object && !take('[')) {
    const std::size_t begin = at_;
    at_ = (std::min)(text_.find_first_of(" \t\r\n,:{}[]\"", at_), text_.size());
    return at_ != begin;
  }
  if (depth == deepest) return false;
  // A trailing comma does not change the structure.
  while (!take(is_object ? '}' : ']')) {
    if (!(is_object ? member(level, block, depth + 1) : value(level, block, depth + 1)))
      return false;
    if (!take(',')) return take(is_object ? '}' : ']');
  }
  return true;
}

TFPP_INLINE bool JsonSecrets::member(std::size_t level, std::string_view block, std::size_t depth) {
  peek();
  const std::size_t begin = at_;
  if (!string()) return false;
  const std::string_view key = text_.substr(begin + 1, at_ - begin - 2);
  if (!take(':')) return false;
  const std::size_t first = text_.find_first_not_of("[ \t\r\n", at_);
  const bool has_members = first < text_.size() && text_[first] == '{';
  peek();
  const std::size_t start = at_;
  if (!value(level + 1, level == 0 ? key : block, depth)) return false;
  found_.add(block, level == 2, key, text_.substr(start, has_members ? 0 : at_ - start),
             {begin, at_});
  if (level == 1) found_.end_block();
  return true;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
