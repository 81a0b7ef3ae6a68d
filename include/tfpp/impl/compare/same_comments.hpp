// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/compare/body_parts.hpp>
#include <tfpp/impl/compare/value_comparison.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/model/comment_slots.hpp>
#include <tfpp/impl/document/model/generated_order.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

inline bool is_same_line(const CommentLines::Line& a, const CommentLines::Line& b) {
  if (!a.value && !b.value) return a.path == b.path && a.text == b.text;
  NoListener silent;
  return a.value && b.value &&
         ValueComparison<NoListener>(silent).values(a.value, b.value,
                                                    grammar::Reading::literal_data);
}

/// Returns the lines of a body's comments, grouped by their items. As in JSON, a line of the block
/// itself that starts with a path counts for that item.
inline PlainArray<CommentLines::Line> lines_by_item(const BodyParts& body) {
  NameNumbers names;
  names.add("");
  for (const BodyPart& part : body.parts()) names.add(part.name);
  PlainArray<CommentLines::Line> lines = body.comments().lines();
  for (CommentLines::Line& line : lines) {
    const std::string_view path = path_in(line.text);
    if (line.path.empty() && !path.empty() && names.contains(first_name_of(path)))
      line = {line.text.substr(path.size() + 2), {}, path};
  }
  return sorted_copy(lines,
                     [&](std::size_t a, std::size_t b) { return lines[a].path < lines[b].path; });
}

/// Returns whether each item has the same lines in both bodies, on whichever side of it they are.
inline bool have_same_comments(const BodyParts& a, const BodyParts& b) {
  const std::size_t count = a.comments().lines().size();
  if (b.comments().lines().size() != count) return false;
  std::size_t same = 0;
  while (same < count && is_same_line(a.comments().lines()[same], b.comments().lines()[same]))
    ++same;
  if (same == count) return true;
  const PlainArray<CommentLines::Line> x = lines_by_item(a);
  const PlainArray<CommentLines::Line> y = lines_by_item(b);
  for (std::size_t i = 0; i < count; ++i)
    if (!is_same_line(x[i], y[i])) return false;
  return true;
}

}  // namespace tfpp::detail
