// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/view/text_outline.hpp>

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Follows the path from a top-level block to one of its nodes through the outline of a text. It
/// stops where an edit has added a name, or has changed the number of blocks or elements.
class OutlineSearch {
 public:
  using Part = TextOutline::Part;

  OutlineSearch(const Part& body, BlockRef block, NodeRef node) : found_(&body), node_(node) {
    if (node) search_block(block);
  }

  [[nodiscard]] const Part& found() const noexcept { return *found_; }
  /// Returns the number of nested blocks and arguments on the way to `found()`.
  [[nodiscard]] std::size_t depth() const noexcept { return depth_; }

 private:
  using Parts = std::vector<const Part*>;

  /// JSON may have a list of objects wherever it has a body or a label.
  static Parts objects_in(const Parts& values) {
    Parts out;
    for (const Part* value : values) {
      if (value->is_list) {
        out.insert(out.end(), value->parts.begin(), value->parts.end());
      } else {
        out.push_back(value);
      }
    }
    return out;
  }

  static Parts named(const Parts& values, std::string_view name) {
    Parts out;
    for (const Part* object : objects_in(values))
      for (const Part* member : object->parts)
        if (member->name == name) out.push_back(member);
    return out;
  }

  /// Returns the name that `argument` had before any scope gave it a prefix.
  static std::string_view written_name(BlockRef block, ArgumentRef argument) {
    const std::string_view name = argument.name();
    if (block.row() != grammar::locals_block) return name;
    // All names have the same prefix, so the shortest name still is the shortest.
    std::size_t now = name.size();
    for (const ArgumentRef local : block.items().arguments())
      now = (std::min)(now, local.name().size());
    std::size_t before = now;
    for (const auto [address, other] : block.notes())
      if (other.empty())
        before = (std::min)(before, address.text().size() - address.text().find('.') - 1);
    return name.substr(now - before);
  }

  void search_block(BlockRef parent) {
    const ItemRef item = item_holding(parent, node_);
    if (const BlockRef nested = item.as_block()) return search_nested(parent, nested);
    if (!item.as_argument()) return;
    const Parts arguments = named({found_}, written_name(parent, item.as_argument()));
    if (arguments.size() != 1) return;
    found_ = arguments.front();
    ++depth_;
    search_value(item.as_argument().value());
  }

  void search_nested(BlockRef parent, BlockRef block) {
    Parts bodies = named({found_}, block.type());
    for (const ValueRef label : block.labels()) bodies = named(bodies, label.text());
    // A plain block may have come from a `dynamic` one.
    if (bodies.empty()) bodies = named(named(named({found_}, "dynamic"), block.type()), "content");
    std::vector<NodeRef> siblings;
    for (const BlockRef other : parent.items().blocks())
      if (same_labels(other, block)) siblings.push_back(other);
    if (!enter(siblings, objects_in(bodies))) return;
    ++depth_;
    search_block(block);
  }

  void search_value(ValueRef value) {
    std::vector<NodeRef> elements;
    for (const ValueRef element : value.elements()) elements.push_back(element);
    for (const MemberRef member : value.members()) {
      if (member.key == node_) node_ = member.value;
      elements.push_back(member.value);
    }
    if (const NodeRef inner = enter(elements, found_->parts)) search_value(inner.as_value());
  }

  /// Pairs `nodes` with `parts`, and steps into the pair with the sought node. Returns its node.
  NodeRef enter(const std::vector<NodeRef>& nodes, const Parts& parts) {
    if (nodes.size() != parts.size()) return {};
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      if (!nodes[i].contains(node_)) continue;
      found_ = parts[i];
      return nodes[i];
    }
    return {};
  }

  const Part* found_;
  NodeRef node_;
  std::size_t depth_ = 0;
};

}  // namespace tfpp::detail
