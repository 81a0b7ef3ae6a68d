// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/rewrite/block_spacing.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// An argument, a block or a member of an object, in a text in native syntax.
struct OutlinedItem {
  /// The type of a block, or the type that a `dynamic` block generates.
  std::string name{};
  TextSpan span{};
  bool is_dynamic = false;
  /// Siblings have the same number if no blank line separates them.
  std::size_t group = 0;
  std::vector<OutlinedItem> children{};
};

/// Lists the items of a text in native syntax, in linear time.
class ItemOutline {
 public:
  /// Returns the top-level items.
  static std::vector<OutlinedItem> of(std::string_view text) {
    ItemOutline outline(text);
    BodyParser(outline).read_file(text);
    return std::move(outline.open_.front().children);
  }

  // The handler of `BodyParser`.

  void open_block(const HclBlockHead& head) {
    OutlinedItem block{std::string(head.type.in(text_)), head.type};
    block.is_dynamic = block.name == grammar::dynamic_block.name && head.labels.size() == 1;
    if (block.is_dynamic) block.name = head.labels[0].text.text();
    open_.push_back(std::move(block));
  }
  void close_block(std::size_t end) {
    OutlinedItem block = std::move(open_.back());
    open_.pop_back();
    block.span.end = end;
    add(open_.back(), std::move(block));
  }
  void argument(const HclArgument& argument) {
    add(open_.back(),
        item_of(argument, argument.name.in(text_), argument.name.begin, argument.tree.root()));
  }

 private:
  explicit ItemOutline(std::string_view text) : text_(text), open_(1) {}

  [[nodiscard]] OutlinedItem item_of(const HclArgument& argument, std::string_view name,
                                     std::size_t begin, const SyntaxNode& value) const {
    OutlinedItem item{std::string(name), {begin, argument.extent(value).outer.end}};
    if (value.kind() != SyntaxKind::object) return item;
    for (SyntaxNode::Iterator part = value.begin(); part != value.end(); ++part) {
      const SyntaxNode key = *part;
      add(item, item_of(argument, key.text(), key.begin_offset(), *++part));
    }
    return item;
  }

  void add(OutlinedItem& parent, OutlinedItem item) const {
    if (!parent.children.empty()) {
      const OutlinedItem& previous = parent.children.back();
      item.group = previous.group;
      if (has_blank_line(TextSpan{previous.span.end, item.span.begin}.in(text_))) ++item.group;
    }
    parent.children.push_back(std::move(item));
  }

  std::string_view text_;
  /// The file, and the blocks that are not closed yet.
  std::vector<OutlinedItem> open_;
};

}  // namespace tfpp::detail
