// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/files/places/hcl_items.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE TextSpan HclItems::within(const char* node, TextSpan part) const {
  const HclPlace own = place(node);
  const Tag tag = read_node(node).tag;
  if (tag != Tag::text && tag != Tag::expression) return own.whole;
  const auto [known, is_new] = spellings_.try_emplace(node);
  if (is_new) known->second = spelling_of(node, own);
  const Spelling& spelling = known->second;
  if (spelling.copy) return {*spelling.copy + part.begin, *spelling.copy + part.end};
  const auto start = std::ranges::lower_bound(spelling.starts, part.begin, {}, &Start::stored);
  if (start == spelling.starts.end()) return own.whole;
  return {start->source, std::min(own.core.end, start->source + part.end - part.begin)};
}

TFPP_INLINE BodyItems HclItems::path_to(const char* block, std::size_t offset) const {
  BodyItems path;
  for (const char* item = block + read_head(block).items; item != after_item(block);) {
    const TextSpan span = place(item).whole;
    const Tag tag = read_node(item).tag;
    if (tag == Tag::comment || offset < span.begin || offset >= span.end) {
      item = after_item(item);
      continue;
    }
    path.push_back(item);
    if (tag == Tag::argument) break;
    block = item;
    item += read_head(block).items;
  }
  return path;
}

TFPP_INLINE HclItems::Spelling HclItems::spelling_of(const char* node, const HclPlace& own) const {
  if (const std::size_t shift = own.whole.in(source_.text).find(text_of(node));
      shift != std::string_view::npos)
    return {.copy = own.whole.begin + shift};
  // A heredoc is stored in another spelling, but both have the same syntax tree.
  const std::vector<TextSpan> from =
      node_spans((read_node(node).flags & is_template) != 0 ? parse_template(text_of(node))
                                                            : parse_expression(text_of(node)));
  const std::vector<TextSpan> to =
      node_spans(parse_expression(joined({own.core.in(source_.text), "\n"})));
  Spelling spelling;
  for (std::size_t i = 0; i < from.size() && from.size() == to.size(); ++i) {
    if (spelling.starts.empty() || spelling.starts.back().stored < from[i].begin)
      spelling.starts.push_back({from[i].begin, own.core.begin + to[i].begin});
  }
  return spelling;
}

TFPP_INLINE std::vector<TextSpan> HclItems::node_spans(const ParsedSyntax& parsed) {
  std::vector<TextSpan> spans;
  if (parsed.ok())
    visit(parsed.tree().root(), [&](const SyntaxNode& node) {
      spans.push_back({node.begin_offset(), node.end_offset()});
    });
  return spans;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
