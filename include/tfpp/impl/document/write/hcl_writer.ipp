// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/json_comments.hpp>
#include <tfpp/impl/document/write/assumed_blocks.hpp>
#include <tfpp/impl/document/write/backend_arguments.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/data_blocks.hpp>
#include <tfpp/impl/document/write/hcl_writer.hpp>
#include <tfpp/impl/document/write/item_order.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/impl/document/write/list_blocks.hpp>

#include <string>

namespace tfpp::detail {

TFPP_INLINE void HclWriter::write_document(const Document& document, Output& out) {
  const Tape& tape = tape_of(document);
  bool has_text = write_items(header_of(document).items());
  if (has_text) {
    hcl_.put('\n');
    // Every item starts with a line break, which the first must not have.
    out.append(hcl_.take().substr(1));
  }
  PlainArray<ItemRef> items;
  tree_of(document).for_each(
      [&](std::size_t comment) { items.push_back(tape.cursor<ItemRef>(comment)); },
      [&](std::uint32_t entry) {
        items.push_back(tape.cursor<ItemRef>(tree_of(document).entry(entry).block));
      });
  Tape sorted;
  if (options_.order == Order::sorted) {
    sorted = sorted_blocks(tape, tree_of(document), JsonWriter::sorted_text);
    items.clear();
    for (const ItemRef item : sorted.items()) items.push_back(item);
  }
  for (const ItemRef item : items) {
    if (exchange_value(has_text, true)) hcl_.put('\n');
    if (const BlockRef block = item.as_block()) {
      write_block(block);
    } else {
      hcl_.write_comment(item.as_comment());
    }
    hcl_.put('\n');
    if (hcl_.is_due()) out.append_chunk(hcl_.take());
  }
  out.append(hcl_.take());
}

TFPP_INLINE void HclWriter::write_block(BlockRef block) {
  const BlockRef outer = hcl_.block();
  // Lists go first, because only that step drops null members.
  Tape respelled;
  if (options_.attributes_as_blocks && !outer)
    block = ListBlocks(respelled).append(block, attributes_of(block));
  Tape with_blocks;
  if (block.label_count() == 2)
    block = DataBlocks(Syntax::native, JsonComments::attach)
                .apply(block, attributes_(block), with_blocks);
  if (block.label_count() == 1 && outer) block = with_backend_arguments(block, with_blocks);
  if (!options_.override_file) check_finished(block, outer, around_);
  Items items = block.items();
  for (; !items.empty() && is_comment_on(items.front(), Attachment::block);
       items = items.after(items.front())) {
    hcl_.write_comment(items.front().as_comment());
    hcl_.new_line();
  }
  hcl_.write_type_and_labels(block);
  hcl_.put(" {");
  const BlockRef around = exchange_value(around_, outer);
  hcl_.enter(block, hcl_.margin() + 2);
  bool has_comments = false;
  for (; !items.empty() && is_comment_on(items.front(), Attachment::opening_brace);
       items = items.after(items.front()))
    hcl_.write_trailing_comment(items.front().as_comment(), !exchange_value(has_comments, true));
  CommentRef closing;
  const bool has_items = write_items(items, &closing) || has_comments;
  hcl_.enter(outer, hcl_.margin() - 2);
  around_ = around;
  if (has_items) hcl_.new_line();
  hcl_.put('}');
  if (closing) hcl_.write_trailing_comment(closing, true);
}

TFPP_INLINE bool HclWriter::write_items(Items items, CommentRef* closing) {
  const std::size_t first = entries_.size();
  push_entries(items, closing);
  const std::size_t last = entries_.size();
  if (options_.order == Order::sorted) sort_entries(first);
  if (options_.order == Order::canonical) put_in_canonical_order(first);
  std::size_t width = 0;
  for (std::size_t i = first, aligned = first; i != last; ++i) {
    const Entry& entry = entries_[i];
    if (i >= aligned) {
      for (width = 0, aligned = i; aligned != last && entries_[aligned].is_aligned; ++aligned)
        if (const std::size_t own = entries_[aligned].width; width < own) width = own;
    }
    if (i != first && are_separated(entries_[i - 1], entry)) hcl_.put('\n');
    if (entry.is_plain) {
      hcl_.write_plain_run(entry.items, width);
      continue;
    }
    hcl_.new_line();
    if (const BlockRef block = entry.items.front().as_block()) {
      write_block(block);
    } else {
      write_entry(entry, width);
    }
  }
  entries_.truncate(first);
  return first != last;
}

TFPP_FLATTEN TFPP_INLINE void HclWriter::push_entries(Items items, CommentRef* closing) {
  AssumedBlocks assumed(hcl_.block());
  while (!items.empty()) {
    ItemRef item = items.front();
    if (item.tag() == Tag::argument && options_.order == Order::insertion) {
      std::uint32_t width = 0;
      if (const ItemRef next = after_plain_run(items, width); next != item) {
        entries_.push_back({items.before(next), item, Tag::argument, true, true, width});
        items = items.from(next);
        continue;
      }
    }
    const CommentedItem next = take_item(items);
    item = next.item;
    if (const ArgumentRef argument = item.as_argument()) {
      const bool is_blocks = assumed.contains(argument);
      entries_.push_back({next.items, item, is_blocks ? Tag::block : Tag::argument,
                          !is_blocks && !is_tall(argument.value()), false,
                          static_cast<std::uint32_t>(argument.name().size())});
    } else if (closing != nullptr && !*closing && is_comment_on(item, Attachment::closing_brace)) {
      *closing = item.as_comment();
    } else {
      entries_.push_back({next.items, item, item.tag()});
    }
  }
}

TFPP_INLINE ItemRef HclWriter::after_plain_run(Items items, std::uint32_t& width) noexcept {
  std::size_t longest = 0;
  auto each = items.begin();
  while (each != items.end() && (*each).tag() == Tag::argument) {
    const ArgumentRef argument = (*each).as_argument();
    const ValueRef value = argument.value();
    if (value.is_compound() && (value.is_object() || is_tall(value))) break;
    auto next = each;
    if (++next != items.end() && (*next).tag() == Tag::comment) break;
    const std::size_t size = argument.name().size();
    if (!has_ascii_name(argument)) break;
    if (longest < size) longest = size;
    each = next;
  }
  width = static_cast<std::uint32_t>(longest);
  return each == items.end() ? ItemRef() : *each;
}

TFPP_INLINE bool HclWriter::are_separated(const Entry& a, const Entry& b) noexcept {
  if (a.tag == Tag::argument && b.tag == Tag::argument) return false;
  return !is_comment_on(a.item, Attachment::block) || !is_comment_on(b.item, Attachment::block);
}

TFPP_NOINLINE TFPP_INLINE void HclWriter::write_entry(Entry entry, std::size_t width) {
  if (entry.tag == Tag::block && entry.item.as_argument()) {
    const BlockExpansion expansion(hcl_.block(), {entry.items, entry.item});
    for (const ItemRef item : expansion.items()) {
      if (item != expansion.items().front()) {
        hcl_.put('\n');
        hcl_.new_line();
      }
      item.as_block() ? write_block(item.as_block()) : hcl_.write_comment(item.as_comment());
    }
    return;
  }
  for (const CommentRef comment : entry.items.before(entry.item).comments())
    hcl_.write_comment_above(comment);
  if (const CommentRef comment = entry.item.as_comment()) return hcl_.write_comment(comment);
  if (const BlockRef block = entry.item.as_block()) return write_block(block);
  hcl_.write_argument({entry.items, entry.item}, width);
}

TFPP_INLINE void HclWriter::sort_entries(std::size_t first) {
  PlainArray<Entry> own;
  own.append(entries_.data() + first, entries_.size() - first);
  const NameNumbers generated = generated_types(hcl_.block() ? hcl_.block().items() : Items());
  const auto key_of = [&](const Entry& entry) {
    std::string key;
    append_name_key(key, entry.item, generated);
    return key;
  };
  sort(own, [&](const Entry& a, const Entry& b) {
    if (a.tag != b.tag) return a.tag < b.tag;
    return a.tag == Tag::block ? key_of(a) < key_of(b) : a.item.name() < b.item.name();
  });
  entries_.truncate(first);
  entries_.append(own.data(), own.size());
}

TFPP_INLINE HclWriter::Section HclWriter::section_of(const Entry& entry) const {
  if (entry.tag == Tag::block) return Section::blocks;
  const BlockRef block = hcl_.block();
  const bool is_meta = block && grammar::find_argument(block.row(), entry.item.name()) != nullptr;
  return is_meta ? Section::meta_arguments : Section::arguments;
}

TFPP_INLINE HclWriter::Section HclWriter::section_of_heading(std::size_t next,
                                                             bool is_interrupted) const {
  if (next == entries_.size()) return Section::blocks;
  const Section section = section_of(entries_[next]);
  if (section != Section::meta_arguments || !is_interrupted) return section;
  // The meta-argument moves up, so the heading must stay with the rest of its group.
  for (; next != entries_.size() && entries_[next].tag != Tag::comment; ++next)
    if (section_of(entries_[next]) == Section::arguments) return Section::arguments;
  return section;
}

TFPP_INLINE void HclWriter::put_in_canonical_order(std::size_t first) {
  PlainArray<Entry> own;
  own.append(entries_.data() + first, entries_.size() - first);
  PlainArray<Section> sections;
  std::size_t last_headed_meta_argument = 0;
  for (std::size_t i = 1; i < own.size(); ++i) {
    if (own[i - 1].tag == Tag::comment && section_of(own[i]) == Section::meta_arguments)
      last_headed_meta_argument = i;
  }
  bool follows_argument = false;
  for (std::size_t i = 0; i <= own.size(); ++i) {
    if (i != own.size() && own[i].tag == Tag::comment) continue;
    if (sections.size() != i) {
      const Section section =
          section_of_heading(first + i, follows_argument || i < last_headed_meta_argument);
      while (sections.size() != i) sections.push_back(section);
    }
    if (i == own.size()) break;
    sections.push_back(section_of(own[i]));
    if (sections.back() == Section::arguments) follows_argument = true;
  }
  own = sorted_copy(own, [&](std::size_t a, std::size_t b) { return sections[a] < sections[b]; });
  entries_.truncate(first);
  entries_.append(own.data(), own.size());
}

}  // namespace tfpp::detail
