// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>

#include <string_view>

namespace tfpp::detail {

/// What one name in a path means in a body.
struct StepMeaning {
  /// The argument or the nested block that Terraform itself defines under the name, or null.
  const grammar::Argument* own_argument = nullptr;
  const grammar::BlockType* own_block = nullptr;
  /// The first argument or member of that name.
  ValueRef value{};
  /// Whether an object in `value` counts as a nested block.
  bool may_hold_blocks = false;
  /// Whether a path reaches a single such block both with and without `[0]`. That is not so for a
  /// value that the program has set, because the program has chosen its shape.
  bool has_optional_index = false;
  /// Whether a value of that name holds anything that is not among `blocks`.
  bool has_other_value = false;
  /// The static blocks, in order. Each is a stored block, or an object that stands for one.
  PlainArray<NodeRef> blocks{};
  /// The first `dynamic` block that generates more.
  NodeRef generator{};

  /// Returns whether only a provider or a backend can say what the name is.
  [[nodiscard]] bool is_unlisted() const noexcept {
    return own_argument == nullptr && own_block == nullptr;
  }
};

/// Returns whether nothing but its shape says what `argument` is, because it is from JSON or data.
inline bool is_open_to_blocks(ArgumentRef argument) noexcept {
  return !argument.is_decided() || argument.is_from_data();
}

/// Returns whether `value` is an object, or a non-empty list that contains only objects.
inline bool is_body_value(ValueRef value) noexcept {
  for (const ValueRef part : value.elements_or_self())
    if (!part.is_object()) return false;
  return value.is_object() || !value.empty();
}

/// Decides what `name` means in a body of `row`. Reading, editing, comments and predicates all ask
/// this function, so that they agree. Takes time linear in the number of items and members.
/// @param items the items of the body, if it is stored as a block
/// @param object otherwise the object, or the list of objects, that JSON has for the body
inline StepMeaning resolve_step(const grammar::BlockType& row, std::string_view name,
                                Items items = {}, ValueRef object = {}) {
  StepMeaning step{grammar::find_argument(row, name), grammar::find_block(row, name)};
  const bool may_be_block = step.own_argument == nullptr && allows_unlisted_blocks(row);
  const auto add_value = [&](ValueRef value, bool is_data, bool has_optional_index) {
    if (!step.value) {
      step.value = value;
      step.may_hold_blocks = may_be_block && !is_data;
      step.has_optional_index = step.may_hold_blocks && has_optional_index;
    }
    for (const ValueRef body : value.elements_or_self()) {
      if (may_be_block && !is_data && is_body_value(body)) continue;
      step.has_other_value = step.has_other_value || !value.is_null();
      return;
    }
    for (const ValueRef body : value.elements_or_self()) step.blocks.push_back(body);
  };
  for (const ItemRef item : items) {
    if (!step.generator && is_generator_of(item, name)) step.generator = item;
    if (item.as_comment() || item.name() != name) continue;
    const ArgumentRef argument = item.as_argument();
    if (!argument) {
      step.blocks.push_back(item);
      continue;
    }
    // In native syntax, a block that a program has given to a backend may be an argument.
    const bool is_data = argument.is_never_blocks() && !argument.looks_like_blocks() &&
                         argument.reading() != grammar::Reading::backend_argument;
    add_value(argument.value(), is_data,
              is_open_to_blocks(argument) || argument.looks_like_blocks());
  }
  for (const ValueRef part : object ? object.elements_or_self() : NodeRange<ValueRef>()) {
    for (const auto [key, member] : part.members()) {
      if (unmarked_text(key) == name) add_value(member, /*is_data=*/false, true);
      if (key.text() != grammar::dynamic_block.name) continue;
      for (const ValueRef generators : member.elements_or_self())
        if (!step.generator) step.generator = generators.member(name);
    }
  }
  return step;
}

}  // namespace tfpp::detail
