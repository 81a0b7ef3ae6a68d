// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/comment_slots.hpp>
#include <tfpp/impl/document/model/path_step.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Follows a path such as `rule[0].ports[1]` through a body. A single nested block is reached with
/// or without `[0]`, whether it is stored as a block, as an object or as a list of one object.
namespace tfpp::detail {

/// Returns whether `value` has one of the two shapes that JSON gives to a single block.
inline bool has_shape_of_one_block(ValueRef value) noexcept {
  const NodeRange<ValueRef> bodies = value.elements_or_self();
  return !bodies.empty() && bodies.front().is_object() && ++bodies.begin() == bodies.end();
}

/// The nested blocks that the next steps of a path name by their type and labels.
struct NamedBlocks {
  /// The one that the path selects, or null.
  BlockRef selected{};
  bool has_index = false;
  /// The first of them.
  BlockRef first{};
};

/// Reads the steps that lead to one of the blocks among `items`, if there are such steps. A path
/// that ends with the type of the blocks needs no labels.
inline NamedBlocks take_block(Items items, StepScanner& steps) {
  NamedBlocks named;
  std::size_t count = 0;
  StepScanner inside = steps;
  for (const BlockRef block : items.blocks()) {
    StepScanner ahead = steps;
    bool is_named = ahead.take_name(block.type());
    for (const ValueRef label : ahead.at_end() ? NodeRange<ValueRef>() : block.labels())
      is_named = is_named && ahead.take_name(label.text());
    if (!is_named) continue;
    if (count == 0) named.first = block;
    inside = ahead;
    if (std::size_t index = 0; ahead.take_index(index) && index == count) {
      steps = ahead;
      return {block, /*has_index=*/true, named.first};
    }
    ++count;
  }
  if (count != 1 || inside.rest().starts_with('[')) return named;
  steps = inside;
  return {named.first, /*has_index=*/false, named.first};
}

/// Finds the slot above or after an item, by the rest of a path that has named its argument.
class SlotFinder {
 public:
  /// @param argument one of `items`, which are in a body of `row`
  SlotFinder(const grammar::BlockType& row, Items items, ArgumentRef argument)
      : argument_(argument),
        may_be_blocks_(resolve_step(row, argument.name(), items).has_optional_index) {
    append_to_path(path_, argument.name());
  }

  /// Returns the slot that `steps` lead to, whose item is null if they name nothing. The slot's
  /// path is valid while this finder lives.
  CommentSlot find(StepScanner steps, CommentPlace place) {
    ValueRef item = argument_.value();
    while (item && !steps.at_end()) item = enter(item, steps);
    CommentSlot slot{item, place, position_, path_, item == argument_.value()};
    if (!item || slot.is_outside) return slot;
    slot.position = slot.ends_line() ? position_ + positions_in(item) : position_ - 1;
    return slot;
  }

 private:
  ValueRef enter(ValueRef compound, StepScanner& steps) {
    std::size_t index = 0;
    const bool has_index = steps.take_index(index);
    if (may_be_blocks_ && has_shape_of_one_block(compound)) {
      if (compound.is_object() && has_index && index == 0) return compound;
      if (compound.is_list() && !has_index) return element_of(compound, 0);
    }
    return has_index ? element_of(compound, index) : member_of(compound, steps);
  }

  ValueRef element_of(ValueRef list, std::size_t index) {
    path_.append("[").append(std::to_string(index)) += ']';
    for (const ValueRef element : list.elements()) {
      ++position_;
      if (index-- == 0) return element;
      position_ += positions_in(element);
    }
    return {};
  }

  ValueRef member_of(ValueRef object, StepScanner& steps) {
    // Spelling each key would take most of the time.
    const bool has_escapes = steps.rest().find_first_of("\\{") != std::string_view::npos;
    const std::size_t size = path_.size();
    for (const auto [key, value] : object.members()) {
      ++position_;
      const bool needs_spelling = has_escapes || key.is_expression();
      if (needs_spelling || steps.take_name(key.text())) {
        append_to_path(path_, key);
        if (!needs_spelling || steps.take_spelled(std::string_view(path_).substr(size)))
          return value;
        path_.resize(size);
      }
      position_ += positions_in(value);
    }
    return {};
  }

  ArgumentRef argument_;
  bool may_be_blocks_;
  std::string path_{};
  std::size_t position_ = 0;
};

/// Implements `has`. The body is either `items`, or the JSON `object` that stands for a block.
inline bool has_item(const grammar::BlockType& row, std::string_view name, Items items,
                     ValueRef object = {}) {
  const auto exists = [&](std::string_view sought) {
    const StepMeaning step = resolve_step(row, sought, items, object);
    return step.value || step.generator || !step.blocks.empty();
  };
  if (exists(name)) return true;
  if (exists(name.substr(0, name.find_first_of(".[")))) {
    fail({"\"", name,
          "\" is a path, but this call takes a name; for a member, write get(\"tags\")[\"Name\"], "
          "and "
          "for a nested block, blocks(\"disk\")[0].has(\"size\")"});
  }
  return false;
}

/// Returns whether `steps` lead to a nested block, an argument or a part of one.
inline bool leads_to_item(const grammar::BlockType& row, Items items, StepScanner steps) {
  const NamedBlocks named = take_block(items, steps);
  if (const BlockRef nested = named.selected)
    return steps.at_end() || leads_to_item(nested.row(), nested.items(), steps);
  if (named.first) return true;
  const ArgumentRef argument = items.argument(steps.next().text);
  return argument && SlotFinder(row, items, argument).find(steps, CommentPlace::above).item;
}

/// Throws if `name`, which a call takes for the name of an item, is a path to one instead.
inline void reject_path(const grammar::BlockType& row, Items items, std::string_view name) {
  if (name.find_first_of(".[") == std::string_view::npos || items.find(name) ||
      !leads_to_item(row, items, StepScanner(name)))
    return;
  fail({"\"", name,
        "\" is a path, but this call takes the name of an argument or a nested block; to change "
        "or remove what is at a path, call set_in(path, value) or set_in(path, std::nullopt)"});
}

}  // namespace tfpp::detail
