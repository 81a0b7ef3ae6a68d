// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/hcl_writer.hpp>

#include <cstddef>
#include <cstdint>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void HclWriter::write_document(const Document& document, Output& out) {
  const Tape& header = document.header();
  const Tape& tape = document.tape();
  bool has_text = write_items(header.data(), header.at(header.size()));
  if (has_text) {
    out_.append('\n');
    // Every item starts with a line break, which the first must not have.
    out.append(take().substr(1));
  }
  PlainArray<const char*> items;
  document.tree().for_each(
      [&](std::size_t comment) { items.push_back(tape.at(comment)); },
      [&](std::uint32_t entry) { items.push_back(tape.at(document.tree().entry(entry).block)); });
  if (options_.order == Order::sorted) sort(items, is_sorted_before);
  for (const char* item : items) {
    if (exchange_value(has_text, true)) out_.append('\n');
    if (read_node(item).tag == Tag::block) {
      write_block(item);
    } else {
      write_comment(item);
    }
    out_.append('\n');
    // Plain text is sent in larger pieces.
    if (needs_spacing_ || out_.view().size() > 4096) out.append_chunk(take());
  }
  out.append(take());
}

TFPP_INLINE void HclWriter::write_block(const char* block) {
  const BlockHead head = read_head(block);
  if (!options_.override_file) check_finished(block, head, block_, around_);
  const char* item = block + head.items;
  const char* end = after_item(block);
  for (; item != end && is_comment_on(item, Attachment::block); item = after_item(item)) {
    write_comment(item);
    new_line();
  }
  write_type_and_labels(block);
  put(" {");
  const char* const around = exchange_value(around_, exchange_value(block_, block));
  margin_ += 2;
  const char* const first = item;
  for (; item != end && is_comment_on(item, Attachment::opening_brace); item = after_item(item))
    write_trailing_comment(item, item == first);
  const char* closing = nullptr;
  const bool has_items = write_items(item, end, &closing) || item != first;
  margin_ -= 2;
  block_ = exchange_value(around_, around);
  if (has_items) new_line();
  out_.append('}');
  if (closing != nullptr) write_trailing_comment(closing, true);
}

TFPP_INLINE void HclWriter::write_type_and_labels(const char* block) {
  const char* word = type_of_block(block);
  write_name(word);
  for (int labels = read_node(block).aux; labels > 0; --labels) {
    word = after_value(word);
    out_.append(' ');
    write_quoted(text_of(word),
                 text::is_identifier(text_of(word)) ? 0 : unsigned{text::template_escape});
  }
}

TFPP_INLINE void HclWriter::write_argument(const char* item, const char* end, std::size_t width) {
  const Node node = read_node(item);
  const char* value = value_of_argument(item, node);
  write_name(item);
  put_equals(width, node.size);
  write_commented_value(value, static_cast<grammar::Reading>(node.aux & 0xFFU), after_value(value),
                        end);
}

TFPP_INLINE void HclWriter::check_unusual_name() {
  if (!text::is_identifier(argument_))
    fail_to_write(block_, argument_,
                  {"native syntax requires an identifier as the name; rename it, or write JSON"});
  needs_spacing_ = true;
}

TFPP_INLINE bool HclWriter::write_items(const char* item, const char* end, const char** closing) {
  const std::size_t first = entries_.size();
  push_entries(item, end, closing);
  const std::size_t last = entries_.size();
  if (options_.order != Order::insertion) reorder(first);
  std::size_t width = 0;
  for (std::size_t i = first, aligned = first; i != last; ++i) {
    const Entry& entry = entries_[i];
    if (i >= aligned) {
      for (width = 0, aligned = i; aligned != last && entries_[aligned].is_aligned; ++aligned)
        if (const std::size_t own = entries_[aligned].width; width < own) width = own;
    }
    if (i != first && are_separated(entries_[i - 1], entry)) out_.append('\n');
    if (entry.is_plain) [[likely]] {
      write_plain_run(entry.item, entry.end, width);
      continue;
    }
    new_line();
    if (entry.begin == entry.item && read_node(entry.item).tag == Tag::block) {
      write_block(entry.item);
    } else {
      write_entry(entry, width);
    }
  }
  entries_.truncate(first);
  return first != last;
}

TFPP_INLINE void HclWriter::push_entries(const char* item, const char* end, const char** closing) {
  AssumedBlocks assumed(block_);
  for (const char* begin = item; item != end;) {
    const Node node = read_node(item);
    if (node.tag == Tag::argument) {
      // Completed in place: copying a freshly written entry stalls on store forwarding.
      entries_.push_back({begin, item, item, Tag::argument, true, true});
      Entry& entry = entries_.back();
      if (begin == item && options_.order == Order::insertion) find_plain_run(entry, end);
      if (entry.end == item) {
        entry.end = after_argument_comments(item, end);
        entry.tag = assumed.contains(item) ? Tag::block : Tag::argument;
        entry.is_aligned = entry.tag == Tag::argument && !is_tall(value_of_argument(item));
        entry.is_plain = false;
        entry.width = node.size;
      }
      begin = item = entry.end;
      continue;
    }
    const char* own = exchange_value(item, after_item(item));
    if (is_comment_on(own, Attachment::next_argument) && item != end) continue;
    if (closing != nullptr && *closing == nullptr &&
        is_comment_on(own, Attachment::closing_brace)) {
      *closing = own;
    } else {
      entries_.push_back({begin, own, item, node.tag});
    }
    begin = item;
  }
}

TFPP_INLINE void HclWriter::find_plain_run(Entry& entry, const char* end) noexcept {
  const char* item = entry.item;
  std::uint32_t width = 0;
  for (Node node = read_node(item); node.tag == Tag::argument;) {
    const char* value = value_of_argument(item, node);
    const Node own = read_node(value);
    if (own.tag >= Tag::list && (own.tag == Tag::object || is_tall(value))) break;
    const char* next = value + sizeof own + own.size;
    const Node following = next == end ? Node() : read_node(next);
    if (!has_ascii_name(item, node) || following.tag == Tag::comment) break;
    if (width < node.size) width = node.size;
    item = next;
    node = following;
  }
  entry.end = item;
  entry.width = width;
}

[[gnu::noinline]] TFPP_INLINE void HclWriter::write_plain_run(const char* item, const char* end,
                                                              std::size_t width) {
  while (item != end) {
    const Node node = read_node(item);
    const char* value = value_of_argument(item, node);
    write_line(argument_ = text_of(item, node), width, value,
               static_cast<grammar::Reading>(node.aux & 0xFFU));
    item = value + sizeof node + read_node(value).size;
  }
}

TFPP_INLINE bool HclWriter::are_separated(const Entry& a, const Entry& b) noexcept {
  if (a.tag == Tag::argument && b.tag == Tag::argument) return false;
  return !is_comment_on(a.item, Attachment::block) || !is_comment_on(b.item, Attachment::block);
}

[[gnu::noinline]] TFPP_INLINE void HclWriter::write_entry(Entry entry, std::size_t width) {
  for (const char* comment = entry.begin; comment != entry.item; comment = after_item(comment)) {
    needs_spacing_ = true;
    write_comment(comment);
    new_line();
  }
  if (entry.tag == Tag::argument) return write_argument(entry.item, entry.end, width);
  if (entry.tag == Tag::comment) return write_comment(entry.item);
  if (read_node(entry.item).tag == Tag::block) return write_block(entry.item);
  const BlockExpansion blocks(block_, entry.item);
  for (const char* block = blocks.begin(); block != blocks.end(); block = after_item(block)) {
    if (block != blocks.begin()) {
      out_.append('\n');
      new_line();
    }
    write_block(block);
  }
}

TFPP_INLINE void HclWriter::reorder(std::size_t first) {
  PlainArray<Entry> own;
  own.append(entries_.data() + first, entries_.size() - first);
  const auto is_meta = [this](const Entry& entry) {
    return block_ != nullptr &&
           grammar::find_argument(*read_head(block_).row, text_of(entry.item)) != nullptr;
  };
  sort(own, [&](const Entry& a, const Entry& b) {
    if (a.tag != Tag::argument || b.tag != Tag::argument) return a.tag < b.tag;
    return options_.order == Order::sorted ? text_of(a.item) < text_of(b.item)
                                           : is_meta(a) && !is_meta(b);
  });
  entries_.truncate(first);
  entries_.append(own.data(), own.size());
}

TFPP_INLINE bool HclWriter::is_sorted_before(const char* a, const char* b) {
  if (read_node(a).tag != Tag::block || read_node(b).tag != Tag::block)
    return read_node(a).tag < read_node(b).tag;
  if (read_head(a).row->ordered && read_head(a).row == read_head(b).row) return false;
  return describe_block(a) < describe_block(b);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
