// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Copies a block, and replaces some of its values and keys. Comments stay with their items.
class ReplacedValues {
 public:
  /// @param values exactly one, unless `old` is an element of a list. None removes an argument.
  void replace(ValueRef old, std::vector<Value> values) {
    replacements_[old.id()] = std::move(values);
  }

  /// Gives a string or an expression other characters.
  void replace_text(ValueRef old, std::string_view text) {
    Tape tape;
    TapeBuilder(tape).text_like(old, text);
    replace(old, {Value(Stored{tape.cursor<ValueRef>()})});
  }

  void copy(Tape& tape, BlockRef block) const {
    const std::size_t at = TapeBuilder(tape).open_like(block);
    for (Items rest = block.items(); !rest.empty();) copy_item(tape, take_item(rest));
    TapeBuilder(tape).close_block(at);
  }

 private:
  void copy_item(Tape& tape, const CommentedItem& commented) const {
    if (is_removed(commented.item.as_argument())) return;
    const std::size_t start = tape.size();
    bool is_reshaped = false;
    for (const ItemRef item : commented.items) {
      if (const ArgumentRef argument = item.as_argument()) {
        TapeBuilder(tape).argument_like(argument);
        is_reshaped = copy_value(tape, argument.value(), /*keeps_shape=*/true);
      } else if (const BlockRef nested = item.as_block()) {
        copy(tape, nested);
      } else {
        tape.append(item);
      }
    }
    if (commented.item.as_argument()) renew_paths(tape, start);
    if (is_reshaped) reshape(tape, start, commented.item.as_argument());
  }

  [[nodiscard]] bool is_removed(ArgumentRef argument) const {
    if (!argument) return false;
    const auto found = replacements_.find(argument.value().id());
    return found != replacements_.end() && found->second.empty();
  }

  /// Returns whether the replacements add or remove parts. With `keeps_shape`, those are not made.
  bool copy_value(Tape& tape, ValueRef value, bool keeps_shape) const {
    const auto found = replacements_.find(value.id());
    if (found == replacements_.end()) {
      if (value.is_compound()) return copy_parts(tape, value, keeps_shape);
      tape.append(value);
      return false;
    }
    const std::vector<Value>& others = found->second;
    const bool reshapes = others.size() != 1 || node_of(others[0]).is_compound();
    if (reshapes && keeps_shape) {
      tape.append(value);
    } else {
      for (const Value& other : others) tape.append(node_of(other));
    }
    return reshapes;
  }

  bool copy_parts(Tape& tape, ValueRef value, bool keeps_shape) const {
    bool reshapes = false;
    const std::size_t at = TapeBuilder(tape).open_like(value);
    for (const ValueRef element : value.elements())
      reshapes |= copy_value(tape, element, keeps_shape);
    std::unordered_map<std::string_view, std::size_t> counts;
    for (const MemberRef member : value.members()) ++counts[new_key(member.key).text()];
    for (const auto [old_key, member] : value.members()) {
      const ValueRef key = new_key(old_key);
      if (key != old_key && counts[key.text()] > 1) {
        // Only a computed key may repeat another.
        tape.append(node_of(Value(tfpp::to_expr(Stored{key}))));
      } else {
        tape.append(key);
      }
      reshapes |= copy_value(tape, member, keeps_shape);
    }
    TapeBuilder(tape).close_value(at);
    return reshapes;
  }

  [[nodiscard]] ValueRef new_key(ValueRef key) const {
    const auto found = replacements_.find(key.id());
    if (found == replacements_.end()) return key;
    return node_of(found->second.front());
  }

  /// Completes the copy of `argument` at `start`. Its comments can follow their items now, because
  /// the keys and scalars are final.
  void reshape(Tape& tape, std::size_t start, ArgumentRef argument) const {
    Tape whole;
    TapeBuilder(whole).argument_like(argument);
    copy_value(whole, argument.value(), /*keeps_shape=*/false);
    Items items = tape.items(start);
    const CommentedItem partial = take_item(items);
    const ValueRef before = partial.item.as_argument().value();
    const ValueRef after = whole.cursor<ArgumentRef>().value();
    attach_comments(whole, 0, comments_of(partial).moved_to(before, before, after));
    tape.truncate(start);
    tape.append(whole.items());
  }

  /// By the `id` of the old value or key.
  std::unordered_map<const void*, std::vector<Value>> replacements_{};
};

}  // namespace tfpp::detail
