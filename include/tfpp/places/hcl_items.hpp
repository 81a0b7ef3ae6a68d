// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/expr/native.hpp>
#include <tfpp/expr/visit.hpp>
#include <tfpp/load/reload.hpp>
#include <tfpp/places/item_places.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Locates the nodes of a document that was loaded from native syntax and has not changed since.
/// Construction loads the text again.
class HclItems {
 public:
  explicit HclItems(const Document& document)
      : document_(document),
        source_(DocumentAccess::source(document)),
        places_(reload(source_, document.kind(), source_.text).places) {}

  [[nodiscard]] HclPlace place(const char* node) const { return places_.of(document_, node); }

  /// Returns the type and labels of a block, where Terraform says that it is defined.
  [[nodiscard]] TextSpan head(const char* block) const {
    return {place(block).whole.begin, place(block + read_head(block).items - 1).whole.end};
  }

  /// Returns the source of the bytes `part` of the string or expression at `node`. The first call
  /// for a node is linear in its size; later calls are logarithmic.
  [[nodiscard]] TextSpan within(const char* node, TextSpan part) const {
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

  /// Returns the nested blocks and the argument of `block` that contain `offset`, outermost first.
  [[nodiscard]] BodyItems path_to(const char* block, std::size_t offset) const {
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

 private:
  /// The offset of a syntax node in the stored text and in the source.
  struct Start {
    std::size_t stored = 0;
    std::size_t source = 0;
  };
  /// How the text of a node appears in the source.
  struct Spelling {
    /// The offset of the text, if the source contains it unchanged.
    std::optional<std::size_t> copy{};
    /// Otherwise, its syntax nodes in ascending order.
    std::vector<Start> starts{};
  };

  [[nodiscard]] Spelling spelling_of(const char* node, const HclPlace& own) const {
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

  static std::vector<TextSpan> node_spans(const ParsedSyntax& parsed) {
    std::vector<TextSpan> spans;
    if (parsed.ok())
      visit(parsed.tree().root(), [&](const SyntaxNode& node) {
        spans.push_back({node.begin_offset(), node.end_offset()});
      });
    return spans;
  }

  const Document& document_;
  const Source& source_;
  HclPlaces places_;
  mutable std::unordered_map<const char*, Spelling> spellings_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
