// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/files/convert/cpp_text.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail::cpp {

/// Turns the comments inside an expression into C++ comments above its elements and members.
class InnerComments {
 public:
  /// @param source must outlive this object
  explicit InnerComments(std::string_view source = {}) : source_(source) {
    if (!has_line_break(source)) return;
    Lexer lexer(source, Lexer::Start::expression);
    for (std::size_t done = 0;; done = lexer.token().end) {
      const Token token = lexer.next();
      for (TextSpan found; (found = find_comment(source, {done, token.begin})).begin != token.begin;
           done = found.end)
        spans_.push_back(found);
      if (token.type == TokenType::line_comment) spans_.push_back({token.begin, token.end});
      if (token.type == TokenType::end) return;
    }
  }

  /// Returns whether `code` has all the comments. If not, the expression must stay a string.
  [[nodiscard]] bool are_in(std::string_view code) const {
    return static_cast<std::size_t>(std::ranges::count(code, char{comment_start})) == spans_.size();
  }

  /// Returns the items of a list or object, each below the comments that precede it or end its
  /// line.
  /// @param places where each item stands, and `all` where their brackets do
  [[nodiscard]] Pieces above(Pieces items, const std::vector<TextSpan>& places,
                             TextSpan all) const {
    Pieces comments(items.size());
    for (std::size_t next = 0; !spans_.empty() && !items.empty() && next <= items.size(); ++next) {
      const std::size_t begin = next == 0 ? all.begin : places[next - 1].end;
      const std::size_t end = next == items.size() ? all.end : places[next].begin;
      for (auto at = std::ranges::lower_bound(spans_, begin, {}, &TextSpan::begin);
           at != spans_.end() && at->begin < end; ++at) {
        const bool follows = next == items.size() ||
                             (next != 0 && !has_line_break(TextSpan{begin, at->begin}.in(source_)));
        comments[follows ? next - 1 : next] += comment_of(at->in(source_));
      }
    }
    for (std::size_t i = 0; i < items.size(); ++i) items[i].insert(0, comments[i]);
    return items;
  }

 private:
  /// Returns the C++ comment, or an empty string if the text has a backslash, a trigraph or a
  /// control character.
  static std::string comment_of(std::string_view text) {
    text.remove_suffix(text.starts_with("/*") ? 2 : 0);
    text.remove_prefix(text.starts_with('#') ? 1 : 2);
    std::string out{comment_start, '/', '/'};
    bool starts_word = true;
    for (std::size_t i = 0; i < text.size(); ++i) {
      const std::string_view rest = text.substr(i);
      const bool is_space = std::string_view(" \t\r\n").find(rest[0]) != std::string_view::npos;
      if (std::exchange(starts_word, is_space) && !is_space)
        out += out.size() == 3 ? " " : std::string{split_comment, ' '};
      if (is_space) continue;
      if (static_cast<unsigned char>(rest[0]) < ' ' || rest[0] == '\\' || rest.starts_with("??") ||
          starts_with_direction_mark(rest))
        return {};
      out += rest[0];
    }
    return out + '\n';
  }

  std::string_view source_;
  std::vector<TextSpan> spans_{};
};

}  // namespace detail::cpp
}  // namespace v1
}  // namespace tfpp
