// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <string_view>

/// Removing comments. Include <tfpp/edit.hpp>.
namespace tfpp {
namespace detail {

void erase_comment_lines(BodyStore& body, std::string_view start);
void erase_comment_lines(Document& document, std::string_view start);

}  // namespace detail

/// Removes the lines of the block's own comments that start with `start`, or with any of its lines.
/// Without `start`, removes all of them. For the comments on an item, start with its path and a
/// colon, as JSON does. Nested blocks keep their comments. Takes linear time.
///
///     web.erase_comments("Generated").comment("Generated on Monday.");
///     web.erase_comments("tags.Name:");
template <class Derived>
template <detail::Included>
Derived& FluentBody<Derived>::erase_comments(std::string_view start) & {
  check_changeable();
  detail::erase_comment_lines(*this, start);
  return self();
}

/// Like `FluentBody::erase_comments`, for the comments at the top of a file and between its blocks.
///
///     doc.erase_comments("Generated").comment("Generated on Monday.");
template <detail::Included>
Document& Document::erase_comments(std::string_view start) & TFPP_LIFETIMEBOUND {
  check_changeable();
  detail::erase_comment_lines(*this, start);
  return *this;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/edit/comments.ipp>
#endif
