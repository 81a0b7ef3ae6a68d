// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/diagnostic/json_secrets.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/language/syntax/lexer.hpp>

#include <cstddef>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Follows the structure of native syntax by its tokens. With the parser, every program that loads
/// JSON would have to compile that.
class NativeSecrets {
 public:
  /// Returns false if the structure is broken. Linear.
  static bool find(std::string_view source, SecretCollector& found) {
    NativeSecrets scanner(source, found);
    Lexer lexer(source, Lexer::Start::expression);
    while (lexer.next().type != TokenType::end)
      if (!scanner.take(lexer.token())) return false;
    scanner.close_values();
    return scanner.depth_ == 0;
  }

 private:
  /// An argument or member whose value has not ended.
  struct Open {
    std::string_view name{};
    std::size_t begin = 0;
    std::size_t value = 0;
    int depth = 0;
  };
  /// Bounds how often a byte is searched. Deeper values count as a part of those around them.
  static constexpr std::size_t most_open = 4;

  NativeSecrets(std::string_view source, SecretCollector& found) : text_(source), found_(found) {}

  bool take(const Token& token) {
    using enum TokenType;
    const TokenType type = token.type;
    const bool ends_line = type == line_break || type == line_comment;
    if (type > line_comment || !fits_body(type, ends_line)) return false;
    if (assigns(last_.type) && !open_.empty() && open_.back().value == 0)
      open_.back().value = token.begin;
    if (ends_line || type == comma || nesting_change(type) < 0) close_values();
    const std::string_view before = text_.substr(last_.begin, last_.end - last_.begin);
    if (block_.empty() && last_.type == identifier) block_ = before;
    if (assigns(type) && open_.size() < most_open) {
      const Token& key = last_.type == close_quote ? before_last_ : last_;
      open_.push_back({text_.substr(key.begin, key.end - key.begin), key.begin, 0, depth_});
    }
    depth_ += nesting_change(type);
    if (depth_ == 0 && type == close_brace) {
      found_.end_block();
      block_ = {};
    }
    before_last_ = std::exchange(last_, token);
    return depth_ >= 0;
  }

  /// An object may have a colon after its key.
  [[nodiscard]] bool assigns(TokenType type) const noexcept {
    return type == TokenType::equals || (type == TokenType::colon && depth_ > 1);
  }

  /// A variable or an output has only arguments, and blocks without labels.
  bool fits_body(TokenType type, bool ends_line) {
    using enum TokenType;
    if (depth_ != 1 || !grammar::has_word("variable output", block_)) return true;
    if (!open_.empty()) return type != equals && (!ends_line || last_.type != equals);
    if (last_.type == identifier) return type == equals || type == open_brace;
    return ends_line || type == identifier || type == close_brace;
  }

  void close_values() {
    for (; !open_.empty() && open_.back().depth >= depth_; open_.pop_back()) {
      const Open& one = open_.back();
      const bool has_value = one.value != 0 && one.value < last_.end;
      found_.add(block_, one.depth == 1, one.name,
                 text_.substr(one.value, has_value ? last_.end - one.value : 0),
                 {one.begin, last_.end});
    }
  }

  std::string_view text_;
  SecretCollector& found_;
  std::string_view block_{};
  PlainArray<Open> open_{};
  Token last_{};
  Token before_last_{};
  int depth_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
