// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/language/hcl/comments.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/tools/convert/cpp_text.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Translates the comments on arguments and their parts.
namespace tfpp::detail::cpp {

/// The texts of the comments on one item.
struct ItemComments {
  Pieces above{};
  Pieces after{};

  [[nodiscard]] bool empty() const noexcept { return above.empty() && after.empty(); }

  /// Returns the code for a value with these comments.
  [[nodiscard]] std::string around(std::string value) const {
    for (std::size_t i = after.size(); i != 0; --i)
      value = called("comment_next_to", {literal(after[i - 1]), value});
    if (above.empty()) return value;
    return called("comment_above", {literal(separated(above, "\n")), value});
  }

  /// Returns the calls that add these comments to the item at `path`, once it is set.
  [[nodiscard]] Pieces calls(std::string_view path) const {
    Pieces out;
    if (!above.empty())
      out.push_back(called(".comment_above", {literal(separated(above, "\n")), literal(path)}));
    for (const std::string& text : after)
      out.push_back(called(".comment_after", {literal(path), literal(text)}));
    return out;
  }
};

/// Returns the call that adds comments at the end of a list or object, or an empty string.
inline std::string call_for_end(const Pieces& texts) {
  return texts.empty() ? "" : called(".comment_here", {literal(separated(texts, "\n"))});
}

/// Reads the comments of an argument as the builder's calls can place them.
class CommentCalls {
 public:
  explicit CommentCalls(const CommentedItem& argument)
      : root_(argument.item.as_argument().value()), comments_(comments_of(argument)) {}

  [[nodiscard]] bool empty() const noexcept { return comments_.empty(); }
  [[nodiscard]] bool are_inside(ValueRef item) const { return comments_.are_inside(root_, item); }
  /// Returns whether `item` or any part of it ends in a comment.
  [[nodiscard]] bool has_end(ValueRef item) const {
    for (const ValueRef part : item.parts())
      if (has_end(part)) return true;
    return !at_end_of(item).empty();
  }

  /// A comment on the first of several lines goes above the item, where scanners also find it.
  [[nodiscard]] ItemComments on(ValueRef item) const {
    ItemComments out;
    if (!root_.contains(item)) return out;
    for (const CommentPlace place :
         {CommentPlace::above, CommentPlace::opening, CommentPlace::after}) {
      comments_.for_each(root_, item, place, [&](std::string_view text, CommentOrigin origin) {
        const bool follows =
            place == CommentPlace::after && origin.kind != CommentOrigin::native_line;
        (follows ? out.after : out.above).emplace_back(text);
      });
    }
    return out;
  }
  [[nodiscard]] Pieces at_end_of(ValueRef compound) const {
    Pieces out;
    if (!root_.contains(compound)) return out;
    comments_.for_each(root_, compound, CommentPlace::closing,
                       [&](std::string_view text, CommentOrigin) { out.emplace_back(text); });
    return out;
  }

 private:
  ValueRef root_;
  ValueComments comments_;
};

/// The comments inside the text of an expression or template.
class InnerComments {
 public:
  /// @param source must outlive this object
  explicit InnerComments(std::string_view source = {},
                         Lexer::Start start = Lexer::Start::expression)
      : source_(source), spans_(find_comments(source, start)) {}

  /// Returns whether `code` has all the comments. If not, the expression must stay a string. So it
  /// must with a comment on the first of its lines, which no call can place.
  [[nodiscard]] bool are_in(std::string_view code) const {
    if (!spans_.empty() && has_line_break(source_) &&
        !has_line_break(source_.substr(0, spans_[0].begin)))
      return false;
    return static_cast<std::size_t>(std::ranges::count(code, char{comment_start})) == spans_.size();
  }

  /// Gives the values of a list, object or call the comments that precede them or end their lines.
  /// @param places where each item stands, and `all` where their brackets do
  /// @return The calls that add the comments after the last item.
  std::string attach(Pieces& values, const std::vector<TextSpan>& places, TextSpan all) const {
    std::vector<ItemComments> items(values.size() + 1);
    for (std::size_t next = 0; !spans_.empty() && next <= values.size(); ++next) {
      const std::size_t begin = next == 0 ? all.begin : places[next - 1].end;
      const std::size_t end = next == values.size() ? all.end : places[next].begin;
      for (const auto* at = std::ranges::lower_bound(spans_, begin, {}, &TextSpan::begin);
           at != spans_.end() && at->begin < end; ++at) {
        const bool follows = next != 0 && !has_line_break(TextSpan{begin, at->begin}.in(source_));
        ItemComments& item = items[follows ? next - 1 : next];
        read_comment_text((follows ? item.after : item.above).emplace_back(), source_, *at);
      }
    }
    const auto marks = [](const ItemComments& item) {
      return std::string(item.above.size() + item.after.size(), comment_start);
    };
    for (std::size_t i = 0; i < values.size(); ++i)
      values[i] = items[i].around(std::move(values[i])) + marks(items[i]);
    return call_for_end(items.back().above) + marks(items.back());
  }

 private:
  std::string_view source_;
  PlainArray<TextSpan> spans_;
};

}  // namespace tfpp::detail::cpp
