// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/expr/static_type.hpp>
#include <tfpp/value.hpp>

#include <string>
#include <string_view>
#include <type_traits>

/// Comments on arguments, elements of lists, members of objects and arguments of calls.
///
/// @see docs/documents.md
namespace tfpp {

namespace detail {

/// The part of `Commented` that does not depend on the value.
class OwnComment {
 public:
  OwnComment(CommentPlace place, std::string_view text);

  void send(ValueSink& sink) const;

 private:
  CommentPlace place_;
  std::string text_;
};

/// A copy of a value, with a comment.
template <class T>
struct Commented {
  static constexpr KnownType known_type = static_type<T>();

  OwnComment comment;
  T commented_value;

  friend void emit_value(ValueSink& sink, const Commented& value) {
    value.comment.send(sink);
    sink.value(value.commented_value);
  }
};

/// Of a range that cannot be copied, the elements are stored.
template <class T>
using CommentedCopy = Commented<std::conditional_t<
    is_char_array<T>, std::string,
    std::conditional_t<Range<T> && !std::copy_constructible<T> && !std::is_array_v<T>, Value, T>>>;

}  // namespace detail

/// Returns `value` with the comment `text` on the lines above it. The result can replace
/// `value` anywhere except in an index or a string template, and has the same checks of its type.
///
///     .set("ami", comment_above("Debian 12", "ami-1"))
///     // In HCL:   # Debian 12
///     //           ami = "ami-1"
///     // In JSON:  "//": "ami: Debian 12", "ami": "ami-1"
///
/// @throws Error if `text` is not valid UTF-8.
template <class T = Object>
[[nodiscard]] detail::CommentedCopy<T> comment_above(std::string_view text, const T& value) {
  return {{detail::CommentPlace::above, text}, value};
}

/// Returns `value` with the comment `text` at the end of its last line. A text of several lines
/// stands above the value instead.
///
///     .set("readers", List{comment_next_to("office", "10.1.0.0/16")})
///     // In HCL:   "10.1.0.0/16", # office
///     // In JSON:  "//": "readers[0]: office", "readers": ["10.1.0.0/16"]
///
/// @throws Error if `text` is not valid UTF-8.
template <class T = Object>
[[nodiscard]] detail::CommentedCopy<T> comment_next_to(std::string_view text, const T& value) {
  return {{detail::CommentPlace::after, text}, value};
}

/// @cond
TFPP_MISTAKE("write comment_next_to(text, value); it takes the text first, as comment_above does",
             Value comment_after(const ValueView&, const ValueView&));
/// @endcond

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/commented.ipp>
#endif
