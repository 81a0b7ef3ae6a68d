// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/text_role.hpp>
#include <tfpp/impl/document/view/value_path.hpp>
#include <tfpp/view/block_view.hpp>

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <type_traits>
#include <vector>

/// Visits every value in a block, together with its path and enclosing blocks.
namespace tfpp {
inline namespace v1 {

/// A value and its position, as passed to a visitor. It is valid only during the call.
struct ValuePosition {
  /// The enclosing top-level block.
  BlockView block{};
  /// The path within the block, such as `tags.Name` or `lifecycle.precondition[0].condition`.
  std::string_view path{};
  /// The value, or the key if `is_key` is true.
  ValueReader value{};
  /// Whether this is the key of an object member.
  bool is_key = false;
  /// The iterators of the enclosing `dynamic` blocks. These names are not references.
  std::span<const std::string_view> local_names{};
  /// The enclosing nested blocks, outermost first.
  std::span<const BlockView> nested{};
};

/// An expression and its position, as passed to a visitor. It is valid only during the call.
struct ExpressionPosition {
  ValuePosition position{};
  Expr expression;
};

namespace detail {

/// Returns the name of a `dynamic` block's iterator.
std::string_view iterator_of(const char* dynamic) noexcept;

/// Returns whether `parent` is a `dynamic` block whose iterator is in scope in `nested`.
inline bool sees_iterator(const char* parent, const char* nested) noexcept {
  return read_head(parent).row == &grammar::dynamic_block &&
         read_head(nested).row == &grammar::dynamic_content_block;
}

/// Traverses a block depth-first and tracks the current position.
/// @tparam Path `ValuePath`, or `NoPath` if the visitor does not read the path.
template <class Visitor, class Path = ValuePath>
class BlockWalk {
 public:
  BlockWalk(const char* block, Visitor& visitor) : block_(block), visitor_(visitor) {}

  void walk() { walk_items(block_); }

 private:
  void walk_items(const char* block) {
    BlockNumbers numbers;
    const char* end = after_item(block);
    for (const char* item = block + read_head(block).items; item != end; item = after_item(item)) {
      const Node node = read_node(item);
      const std::size_t length = path_.text().size();
      if (node.tag == Tag::argument) {
        const std::string_view name = text_of(item, node);
        const auto reading = static_cast<grammar::Reading>(node.aux & 0xFFU);
        if (std::is_same_v<Path, NoPath> && reading == grammar::Reading::expression &&
            !may_refer_to_anything(value_of_argument(item, node)))
          continue;
        path_.append_name(name);
        // `labels` is evaluated once per generated block, so it can use the iterator.
        const bool iterates =
            reading == grammar::Reading::expression &&
            read_head(block).row == &grammar::dynamic_block &&
            grammar::role_of(grammar::dynamic_block, name) == grammar::Role::generated_labels;
        if (iterates) names_.push_back(iterator_of(block));
        walk_value(value_of_argument(item),
                   {block, name, reading, (node.flags & never_blocks) != 0});
        if (iterates) names_.pop_back();
      } else if (node.tag == Tag::block) {
        path_.append_block(*read_head(block).row, item, numbers);
        const bool iterates = sees_iterator(block, item);
        if (iterates) names_.push_back(iterator_of(block));
        nested_.emplace_back(item);
        walk_items(item);
        nested_.pop_back();
        if (iterates) names_.pop_back();
      }
      path_.cut(length);
    }
  }

  void walk_value(const char* value, const ValuePlace& place) {
    visit(value, place, false);
    const Node node = read_node(value);
    const std::size_t length = path_.text().size();
    const char* end = after_value(value);
    if (node.tag == Tag::list) {
      std::size_t index = 0;
      for (const char* p = value + sizeof node; p != end; p = after_value(p), ++index) {
        path_.append_index(index);
        walk_value(p, place);
        path_.cut(length);
      }
    } else if (node.tag == Tag::object) {
      for (const char* key = value + sizeof node; key != end;) {
        const char* member = after_value(key);
        path_.append_name(text_of(key));
        visit(key, place, true);
        const std::size_t names = names_.size();
        if (text_of(key) == grammar::dynamic_block.name && may_be_block(place))
          add_iterators(member);
        walk_value(member, place);
        names_.resize(names);
        path_.cut(length);
        key = after_value(member);
      }
    }
  }

  /// Returns whether a provider might read this argument as a nested block.
  static bool may_be_block(const ValuePlace& place) noexcept {
    if (place.block == nullptr || place.is_data) return false;
    const grammar::BlockType& row = *read_head(place.block).row;
    return row.content == grammar::Content::provider_schema &&
           grammar::find_argument(row, place.name) == nullptr;
  }
  /// Adds the iterators that a `dynamic` member would define if it were a block. Only the provider
  /// knows whether it is one, so this overestimates the names in scope.
  void add_iterators(const char* labels) {
    for_each_object(labels, [&](const char* object) {
      for_each_member(object, [&](const char* label, const char* bodies) {
        names_.push_back(text_of(label));
        for_each_object(bodies, [&](const char* body) {
          for_each_member(body, [&](const char* name, const char* value) {
            if (text_of(name) == "iterator" && read_node(value).tag == Tag::text)
              names_.push_back(text_of(value));
          });
        });
      });
    });
  }
  /// Calls `f` with `value` if it is an object, or with each object in it if it is a list.
  template <class F>
  static void for_each_object(const char* value, const F& f) {
    const Tag tag = read_node(value).tag;
    if (tag == Tag::object) f(value);
    if (tag != Tag::list) return;
    const char* end = after_value(value);
    for (const char* p = value + sizeof(Node); p != end; p = after_value(p))
      if (read_node(p).tag == Tag::object) f(p);
  }
  template <class F>
  static void for_each_member(const char* object, const F& f) {
    const char* end = after_value(object);
    for (const char* key = object + sizeof(Node); key != end;) {
      const char* member = after_value(key);
      f(key, member);
      key = after_value(member);
    }
  }

  void visit(const char* node, const ValuePlace& place, bool is_key) {
    if constexpr (std::is_same_v<Path, NoPath>) {
      const Node head = read_node(node);
      const bool is_text = head.tag == Tag::text || head.tag == Tag::expression;
      if (!is_text || role_of(head, place.reading, is_key) == TextRole::data) return;
    }
    visitor_(ValuePosition{BlockView(block_), path_.text(), ValueReader(node, place), is_key,
                           names_, nested_});
  }

  const char* block_;
  Visitor& visitor_;
  Path path_{};
  std::vector<std::string_view> names_{};
  std::vector<BlockView> nested_{};
};

/// Calls `visitor(const ValuePosition&)` with every value and key of a block.
template <class Visitor>
void walk_block(const char* block, Visitor&& visitor) {
  BlockWalk<std::remove_reference_t<Visitor>>(block, visitor).walk();
}

/// Like `walk_block`, but faster: leaves the path empty and skips values that are plain data.
template <class Visitor>
void walk_expressions(const char* block, Visitor&& visitor) {
  BlockWalk<std::remove_reference_t<Visitor>, NoPath>(block, visitor).walk();
}

/// Returns the role of the value at `position`. Only strings and expressions can be more than data.
TextRole role_at(const ValuePosition& position) noexcept;

/// Returns the expression at `position`, or `nullopt` for plain data and for syntax errors.
std::optional<Expr> expression_at(const ValuePosition& position);

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/walk.ipp>
#endif
