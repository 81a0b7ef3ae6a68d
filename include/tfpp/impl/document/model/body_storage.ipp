// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/exchange.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/body_storage.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>

namespace tfpp::detail {

TFPP_INLINE void BodyStorage::swap(BodyStorage& other) noexcept {
  tape_.swap(other.tape_);
  swap_values(row_, other.row_);
  swap_values(comment_code_, other.comment_code_);
  notes_.swap(other.notes_);
  swap_values(items_, other.items_);
  swap_values(first_block_, other.first_block_);
  swap_values(last_block_, other.last_block_);
  swap_values(arguments_, other.arguments_);
  swap_values(depth_, other.depth_);
  swap_values(generates_, other.generates_);
  swap_values(needs_validation_, other.needs_validation_);
}

TFPP_INLINE void BodyStorage::start_block(const text::KeyText& type, Labels labels,
                                          const std::source_location& where) {
  tape_.start_block();
  append_block_head(tape_, *row_, type, labels, where);
  items_ = tape_.size();
  note_size();
}

TFPP_INLINE void BodyStorage::start_block(BlockRef model) {
  items_ = read_head(model.first_byte()).items;
  tape_.append(model.first_byte(), items_);
  set_next_of_block(tape_.bytes_at(0), 0);
  note_size();
}

TFPP_INLINE BlockRef BodyStorage::first_block(std::string_view type) const noexcept {
  BlockRef nested = first_block();
  while (nested && nested.type() != type) nested = nested.next_block();
  return nested;
}

TFPP_INLINE void BodyStorage::commit_argument(std::size_t at, const text::KeyText& name,
                                              std::uint16_t depth) {
  note_depth(depth);
  arguments_.add(tape_, items_, name, at);
  note_size();
}

TFPP_INLINE void BodyStorage::commit_block(std::size_t at, std::uint32_t hash_of_type) {
  link(at, hash_of_type);
  note_size();
}

TFPP_INLINE void BodyStorage::truncate(std::size_t size) noexcept {
  if (size >= tape_.size()) return;
  tape_.truncate(size);
  note_size();
}

TFPP_INLINE void BodyStorage::append(Items added) {
  const std::size_t at = tape_.size();
  tape_.append(added);
  for (const ItemRef item : tape_.items(at)) {
    if (item.as_argument())
      arguments_.add(tape_, items_, text::KeyText::from_text(item.name()), tape_.offset_of(item));
    if (item.as_block()) link(tape_.offset_of(item), text::hash(item.name()));
  }
  note_size();
}

TFPP_INLINE void BodyStorage::mark_generating(std::size_t at) noexcept {
  add_flag(tape_.bytes_at(at), BlockFlag::generates_blocks);
}

TFPP_INLINE void BodyStorage::splice(std::size_t at, std::size_t removed, const Tape& added) {
  tape_.replace(at, removed, added.bytes_at(0), added.size());
  relink();
  arguments_.rebuild(tape_, items_);
}

TFPP_INLINE void BodyStorage::splice_argument(std::size_t at, std::size_t removed,
                                              const Tape& added, std::size_t argument) {
  // This wraps around if the items shrink, and so do the sums.
  const std::size_t distance = added.size() - removed;
  tape_.replace(at, removed, added.bytes_at(0), added.size());
  arguments_.shift(at + removed, static_cast<std::uint32_t>(distance), argument);
  note_size();
  if (last_block_ == none || last_block_ < at) return;
  last_block_ += distance;
  if (first_block_ >= at) {
    first_block_ += distance;
    return;
  }
  char* before = tape_.bytes_at(first_block_);
  while (next_of_block(before) < static_cast<std::size_t>(tape_.bytes_at(at) - before))
    before += next_of_block(before);
  set_next_of_block(before, static_cast<std::uint32_t>(next_of_block(before) + distance));
}

TFPP_INLINE void BodyStorage::move_last_to(std::size_t existing, std::size_t last) {
  Tape added;
  added.append(tape_.items(last));
  tape_.truncate(last);
  splice_argument(existing, tape_.cursor(existing).byte_size(), added, existing);
}

TFPP_INLINE void BodyStorage::erase_namesakes(std::size_t at) {
  if (!arguments_.may_have_namesakes()) return;
  const auto kept = tape_.cursor<ArgumentRef>(at);
  if (const ArgumentRef later = items().after(kept).argument(kept.name())) erase(later);
}

TFPP_INLINE void BodyStorage::erase(ArgumentRef erased) {
  const std::size_t at = tape_.offset_of(erased);
  erase_namesakes(at);
  erased = tape_.cursor<ArgumentRef>(at);
  std::size_t first = items_;
  for (const ItemRef item : items().before(erased))
    if (!is_comment_on(item, Attachment::next_argument))
      first = tape_.offset_of(item) + item.byte_size();
  const ItemRef next = after_argument_comments(items(), erased);
  arguments_.remove();
  splice(first, (next ? tape_.offset_of(next) : tape_.size()) - first, Tape());
}

TFPP_INLINE void BodyStorage::assign(Items others) {
  tape_.replace(items_, tape_.size() - items_, nullptr, 0);
  arguments_ = {};
  last_block_ = none;
  append(others);
}

TFPP_NOINLINE TFPP_INLINE void BodyStorage::relink() {
  last_block_ = none;
  for (const BlockRef nested : items().blocks())
    link(tape_.offset_of(nested), text::hash(nested.type()));
  note_size();
}

TFPP_INLINE bool BodyStorage::is_resource() const noexcept {
  return items_ != 0 && row() == grammar::resource_block;
}

TFPP_INLINE NodeRange<MemberRef> BodyStorage::notes() const noexcept {
  if (is_resource()) return block().notes();
  if (notes_.empty()) return {};
  const Tape& own = notes_.get<OutsideNotes>()->tape;
  return {own.bytes_at(0), own.bytes_at(own.size())};
}

TFPP_INLINE void BodyStorage::add_note(std::string_view key, std::string_view value,
                                       decltype(OutsideNotes::lift) lift) {
  Tape all;
  all.append(notes().bytes().data(), notes().bytes().size());
  for (const std::string_view text : {key, value})
    all.append_scanned<text::json_escape>(Node{Tag::text, 0, 0, node_size(text.size())}, text);
  if (is_resource()) return set_notes_in_head(all.items().bytes());
  notes_ = Opaque::of(OutsideNotes{all, lift});
}

TFPP_INLINE void BodyStorage::restore_notes(BlockRef head, const Opaque& outside) {
  notes_ = outside;
  if (head && is_resource() && !head.notes().is_copy_of(block().notes()))
    set_notes_in_head(head.notes().bytes());
}

TFPP_INLINE void BodyStorage::set_notes_in_head(std::string_view bytes) {
  const std::size_t removed = block().notes().bytes().size();
  tape_.replace(items_ - removed, removed, bytes.data(), bytes.size());
  items_ += bytes.size() - removed;
  BlockHead head = read_head(tape_.bytes_at(0));
  head.items = node_size(items_);
  write_head(tape_.bytes_at(0), head);
  (bytes.empty() ? remove_flag : add_flag)(tape_.bytes_at(0), BlockFlag::has_notes);
  relink();
  arguments_.rebuild(tape_, items_);
}

TFPP_INLINE void BodyStorage::mark_moved_from() noexcept {
  row_ = &grammar::moved_from_row;
  comment_code_ = nullptr;
  items_ = 0;
  last_block_ = none;
  depth_ = 0;
  generates_ = needs_validation_ = false;
  arguments_.restart();
}

TFPP_INLINE bool BodyStorage::is_moved_from() const noexcept {
  return row() == grammar::moved_from_row;
}

TFPP_INLINE void BodyStorage::link(std::size_t at, std::uint32_t hash_of_type) {
  set_next_of_block(tape_.bytes_at(at), 0);
  if (last_block_ == none) {
    first_block_ = at;
  } else {
    set_next_of_block(tape_.bytes_at(last_block_), node_size(at - last_block_));
  }
  last_block_ = at;
  arguments_.note_block(hash_of_type);
  const auto block = tape_.cursor<BlockRef>(at);
  if (block.label_count() == 0 || block.row() != grammar::dynamic_block) return;
  generates_ = true;
  if (items_ != 0) mark_generating(0);
}

}  // namespace tfpp::detail
