// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/utf8.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

/// Finds the defaults of sensitive and ephemeral variables in JSON text.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The bytes [`begin`, `end`) of a file, which no message may quote.
struct SecretSpan {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Collects the defaults of one variable after another, and keeps those that are secret.
class SecretCollector {
 public:
  void add_default(SecretSpan span) { spans_.push_back(span); }
  /// Notes the source text of the value of `sensitive` or `ephemeral`.
  void add_flag(std::string_view value) noexcept {
    is_secret_ = is_secret_ || (value != "false" && value != "\"false\"" && value != "null");
  }
  void end_variable() {
    if (!is_secret_) spans_.resize(kept_);
    kept_ = spans_.size();
    is_secret_ = false;
  }
  [[nodiscard]] const std::vector<SecretSpan>& spans() const noexcept { return spans_; }

 private:
  std::vector<SecretSpan> spans_{};
  std::size_t kept_ = 0;
  bool is_secret_ = false;
};

/// Follows the structure of JSON text without decoding it. Arrays can surround any level of a
/// block, so only objects count as levels.
class JsonSecrets {
 public:
  /// Returns the secret defaults in order, or nothing if the structure is broken. Linear.
  static std::optional<std::vector<SecretSpan>> in(std::string_view source) {
    JsonSecrets scanner(source);
    if (!scanner.value(0, false, 0) || scanner.peek() != '\0') return std::nullopt;
    return scanner.found_.spans();
  }

 private:
  explicit JsonSecrets(std::string_view source)
      : text_(source), at_(text::byte_order_mark_length(source)) {}

  char peek() noexcept {
    at_ = std::min(text_.find_first_not_of(" \t\r\n", at_), text_.size());
    return at_ == text_.size() ? '\0' : text_[at_];
  }
  bool take(char expected) noexcept {
    if (peek() != expected) return false;
    ++at_;
    return true;
  }

  bool string() noexcept {
    if (!take('"')) return false;
    for (; at_ < text_.size() && text_[at_] != '\n'; ++at_) {
      if (text_[at_] == '"') return take('"');
      if (text_[at_] == '\\') ++at_;
    }
    return false;
  }

  bool value(std::size_t level, bool in_variables, std::size_t depth) {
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

  bool member(std::size_t level, bool in_variables, std::size_t depth) {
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
    if (may_be("sensitive") || may_be("ephemeral"))
      found_.add_flag(text_.substr(start, at_ - start));
    return true;
  }

  /// Bounds the recursion. Deeper text counts as broken.
  static constexpr std::size_t deepest = 256;
  std::string_view text_;
  std::size_t at_;
  SecretCollector found_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
