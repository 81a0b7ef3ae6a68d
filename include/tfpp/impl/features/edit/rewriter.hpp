// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/model/settings_note.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Copies blocks while replacing names and references in them.
namespace tfpp::detail {

/// What a `Scope` records about a block, as pairs of addresses:
/// - `{a, b}`: the block refers to `a`, but the program may mean `b` if that is declared.
/// - `{a, ""}`: the program knows the block as `a`, without the prefix.
/// - `{"", b}`: `Scope::resolve` returned `b` for that name before the block was added.
/// - `{former_name_note, b}`: a `moved` or `removed` block names `b`, which got no prefix.
/// - `{inner_note, b}`: `Scope::inner` chose `b`.
/// - `{rendered_note, rendered_note}`: `render_template` wrote the block.
/// - `{added_local_note, b}`, `{orphaned_local_note, b}`: see data_source_locals.hpp.
/// - The notes of emptied_blocks.hpp and settings_note.hpp, which hold no addresses.
using ScopeNotes = std::set<std::pair<std::string, std::string>>;
inline constexpr std::string_view rendered_note = "rendered";
inline constexpr std::string_view former_name_note = "from";
inline constexpr std::string_view inner_note = "inner";
inline constexpr std::string_view added_local_note = "added";
inline constexpr std::string_view orphaned_local_note = "orphaned";

inline bool may_hold_address(MemberRef note) noexcept {
  return !is_about_blocks(note) && note.key.text() != settings_note;
}

inline ScopeNotes notes_of(BlockRef block) {
  ScopeNotes notes;
  for (const auto [used, other] : block.notes()) notes.emplace(used.text(), other.text());
  return notes;
}

/// Returns whether `render_template` has made a top-level block.
inline bool is_rendered(BlockRef block) {
  for (const MemberRef note : block.notes())
    if (note.key.text() == rendered_note) return true;
  return false;
}

/// Returns the addresses by which expressions refer to what `block` declares.
inline std::vector<std::string> declared_by(BlockRef block) {
  std::vector<std::string> addresses;
  if (block.row() == grammar::locals_block) {
    for (const ArgumentRef local : block.items().arguments())
      addresses.push_back(BlockAddress::of_local(local.name()).text());
  } else if (const auto address = BlockAddress::of(block).reference()) {
    addresses.push_back(address->text());
  }
  return addresses;
}

/// The names to replace while a block is copied.
struct NewNames {
  /// The new labels, or null to keep the labels.
  const std::vector<std::string_view>* labels = nullptr;
  /// The old and new name of one of the block's direct arguments.
  std::string_view argument{};
  std::string_view new_argument{};
  /// The new notes, or null to treat the addresses in the old ones as references.
  const ScopeNotes* notes = nullptr;
};

/// Copies blocks to another tape and replaces some of their strings and expressions. Everything
/// else is copied byte for byte.
///
/// `replace(text, role, names)` returns a node's new text, or `nullopt` to keep it. `names` lists
/// the iterators of the enclosing `dynamic` blocks.
template <class Replace>
class BlockRewriter {
 public:
  BlockRewriter(Tape& tape, const Replace& replace)
      : tape_(tape), builder_(tape), replace_(replace) {}

  /// Appends the rewritten copy of `block` to the tape.
  void write(BlockRef block, const NewNames& names = {}) {
    const std::size_t at = open(block, names);
    for (Items rest = block.items(); !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const std::size_t start = tape_.size();
      for (const ItemRef item : next.items) write_item(block, item, names);
      if (next.item.as_argument()) renew_paths(tape_, start);
    }
    builder_.close_block(at);
  }

 private:
  void write_item(BlockRef block, ItemRef item, const NewNames& names) {
    if (const BlockRef nested = item.as_block()) {
      const bool iterates = sees_iterator(block, nested);
      if (iterates) names_.push_back(iterator_of(block));
      write(nested);
      if (iterates) names_.pop_back();
    } else if (const ArgumentRef argument = item.as_argument()) {
      write_argument(block, argument, names);
    } else {
      tape_.append(item);
    }
  }

  std::size_t open(BlockRef block, const NewNames& names) {
    const LabelTexts labels(block);
    const std::size_t at = builder_.open_like(
        block, names.labels == nullptr ? Labels(labels)
                                       : Labels{names.labels->data(), names.labels->size()});
    if (names.notes != nullptr) {
      for (const auto& [used, other] : *names.notes) builder_.note(at, used, other);
      return at;
    }
    const auto replaced = [&](ValueRef address) {
      return replace_(address.text(), TextRole::native, names_)
          .value_or(std::string(address.text()));
    };
    for (const MemberRef note : block.notes()) {
      if (!may_hold_address(note)) {
        builder_.note(at, note.key.text(), note.value.text());
      } else {
        builder_.note(at, replaced(note.key), replaced(note.value));
      }
    }
    return at;
  }

  void write_argument(BlockRef block, ArgumentRef argument, const NewNames& names) {
    if (!names.argument.empty() && argument.name() == names.argument) {
      builder_.argument(names.new_argument, argument.reading());
    } else {
      builder_.argument_like(argument);
    }
    const bool iterates = sees_iterator(block, argument);
    if (iterates) names_.push_back(iterator_of(block));
    write_value(argument.value(), argument.reading(), false);
    if (iterates) names_.pop_back();
  }

  void write_value(ValueRef value, grammar::Reading reading, bool is_key) {
    if (value.is_text() || value.is_expression()) return write_text(value, reading, is_key);
    if (!value.is_compound()) return tape_.append(value);
    const std::size_t at = builder_.open_like(value);
    for (const ValueRef element : value.elements()) write_value(element, reading, false);
    for (const auto [key, member] : value.members()) {
      write_value(key, reading, true);
      write_value(member, reading, false);
    }
    builder_.close_value(at);
  }

  void write_text(ValueRef value, grammar::Reading reading, bool is_key) {
    const TextRole role = role_of(value, reading, is_key);
    std::optional<std::string> text;
    if (role != TextRole::data) text = replace_(value.text(), role, names_);
    if (!text) return tape_.append(value);
    builder_.text_like(value, *text);
  }

  Tape& tape_;
  TapeBuilder builder_;
  const Replace& replace_;
  std::vector<std::string_view> names_{};
};

}  // namespace tfpp::detail
