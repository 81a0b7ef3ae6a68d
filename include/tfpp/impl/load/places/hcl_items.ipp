// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/load/places/hcl_items.hpp>

#include <algorithm>
#include <string_view>

namespace tfpp::detail {

TFPP_INLINE TextSpan HclItems::within(ValueRef node, TextSpan part) const {
  const HclPlace own = place(node);
  if (!node.is_text() && !node.is_expression()) return own.whole;
  const auto [known, is_new] = spellings_.try_emplace(node);
  if (is_new) known->second = spelling_of(node, own);
  const Spelling& spelling = known->second;
  if (spelling.copy) return {*spelling.copy + part.begin, *spelling.copy + part.end};
  const auto start = std::ranges::lower_bound(spelling.starts, part.begin, {}, &Start::stored);
  if (start == spelling.starts.end()) return own.whole;
  return {start->source, (std::min)(own.core.end, start->source + part.end - part.begin)};
}

TFPP_INLINE std::vector<ItemRef> HclItems::path_to(BlockRef block, std::size_t offset) const {
  const auto contains_offset = [&](ItemRef item) {
    const TextSpan span = place(item).whole;
    return !item.as_comment() && span.begin <= offset && offset < span.end;
  };
  std::vector<ItemRef> path;
  while (block) {
    const Items items = block.items();
    const auto around = std::ranges::find_if(items, contains_offset);
    if (around == items.end()) break;
    block = path.emplace_back(*around).as_block();
  }
  return path;
}

TFPP_INLINE HclItems::Spelling HclItems::spelling_of(ValueRef node, const HclPlace& own) const {
  if (const std::size_t shift = own.whole.in(source_.text).find(node.text());
      shift != std::string_view::npos)
    return {.copy = own.whole.begin + shift};
  // A heredoc is stored in another spelling, but both have the same syntax tree.
  const std::vector<TextSpan> from =
      node_spans(node.is_template() ? parse_template(node.text()) : parse_expression(node.text()));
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

}  // namespace tfpp::detail
