// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>
#include <string_view>

/// A note is a pair of strings on a top-level block. It is never written or compared, and copies
/// and edits of the block keep it. tfpp can therefore recognize a block that it has given to the
/// program.
namespace tfpp::detail {

/// Returns the note of `block` for `key`, or an empty string.
inline std::string_view note_of(BlockRef block, std::string_view key) noexcept {
  for (const MemberRef note : block.notes())
    if (note.key.text() == key) return note.value.text();
  return {};
}

/// Returns a copy of `block` whose note for `key` is `value`. An empty value removes the note.
inline BodyStore with_note(const BodyStore& block, std::string_view key, std::string_view value) {
  Tape head;
  TapeBuilder builder(head);
  const std::size_t at = builder.open_like(block.node(), LabelTexts(block.node()));
  for (const MemberRef note : block.node().notes())
    if (note.key.text() != key) builder.note(at, note.key.text(), note.value.text());
  if (!value.empty()) builder.note(at, key, value);
  return BodyStore::copy_of(block.row(), builder.close_block(at), block.items())
      .with_moving_comments();
}

/// Returns whether `block` has this note. A key may have several values.
inline bool has_note(BlockRef block, std::string_view key, std::string_view value) noexcept {
  for (const MemberRef note : block.notes())
    if (note.key.text() == key && note.value.text() == value) return true;
  return false;
}

/// Returns a copy of `block` with a further note for each of `values`.
template <class Values>
BodyStore with_more_notes(const BodyStore& block, std::string_view key, const Values& values) {
  Tape head;
  TapeBuilder builder(head);
  const std::size_t at = builder.open_like(block.node());
  for (const std::string_view value : values) builder.note(at, key, value);
  return BodyStore::copy_of(block.row(), builder.close_block(at), block.items())
      .with_moving_comments();
}

}  // namespace tfpp::detail
