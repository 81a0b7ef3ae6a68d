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
template <class Self, detail::Included>
Self FluentBody::erase_comments(this Self&& me, std::string_view start) {
  detail::changeable(me).check_changeable();
  detail::erase_comment_lines(detail::changeable(me), start);
  return me;
}

/// Like `FluentBody::erase_comments`, for the comments at the top of a file and between its blocks.
///
///     doc.erase_comments("Generated").comment("Generated on Monday.");
template <class Self, detail::Included>
Self Document::erase_comments(this Self&& me, std::string_view start) {
  detail::changeable<Document>(me).check_changeable();
  detail::erase_comment_lines(detail::changeable<Document>(me), start);
  return me;
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/comments.ipp>
#endif
