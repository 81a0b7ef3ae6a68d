// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/features/rewrite/body_rewriter.hpp>
#include <tfpp/impl/load/json_reading.hpp>
#include <tfpp/impl/load/reload.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Edits JSON text to match a document, preserving the unchanged parts byte for byte.
class DocumentRewriter {
 public:
  /// @param source the text and the options for loading it
  DocumentRewriter(const Source& source, const WriteOptions& options)
      : source_(source), options_(options) {}

  /// Writes the edited text to `out`.
  /// @param is_loaded whether `document` was loaded from this text. If so, blocks are matched by
  ///   origin and the document's order of arguments takes precedence.
  /// @throws Error if the text is not valid JSON, or if `to_json` would reject the document.
  void write(const Document& document, bool is_loaded, Output& out) {
    JsonScan scan = scan_json(source_.text);
    if (!scan.problems.empty()) fail_broken(scan.problems.front().summary);
    before_ = reload(source_, document.kind(), source_.text);
    if (!before_.is_whole) fail_broken("it is nested too deeply");
    const JsonLayout layout(source_.text, std::move(scan.tokens));
    BodyItems items;
    for (const ItemRef item : header_of(before_.document).items()) items.push_back(item);
    for (const ItemRef item : tape_of(before_.document).items()) items.push_back(item);
    const BodyPlaces places(layout, 0, items);
    std::vector<ChangedItem> after = items_after(document);
    if (!is_loaded && before_.needs_reading) take_origins_by_address(after);
    if (is_loaded || before_.needs_reading) match_by_origin(places, after, is_loaded);
    if (!places.is_complete() || !reload_changes(document, after))
      return write_from_scratch(document, Layout::pretty, out);
    JsonEditor editor(layout);
    BodyRewriter rewriter(layout, editor, is_loaded);
    if (!places.parts().empty()) {
      rewriter.rewrite_items(places, std::move(after));
    } else if (!after.empty()) {
      StringOutput text(0);
      write_from_scratch(document, Layout::compact, text);
      editor.replace(0, text.take());
    }
    editor.write(out);
  }

 private:
  [[noreturn]] void fail_broken(std::string_view why) const {
    detail::fail({source_.name.empty() ? "the text" : source_.name,
                  " cannot be written as it was loaded: ", why, "; fix the JSON"});
  }

  void write_from_scratch(const Document& document, Layout layout, Output& out) const {
    WriteOptions options = options_;
    options.layout = layout;
    options.order = Order::insertion;
    if (!options.target) options.target = source_.target;
    JsonWriter(out, options)
        .write_document(header_of(document), tape_of(document), tree_of(document));
  }

  /// Returns the document's top-level items, with each comment before the block group it precedes.
  std::vector<ChangedItem> items_after(const Document& document) {
    std::vector<ChangedItem> after;
    for (const ItemRef item : header_of(document).items()) after.push_back({item});
    header_size_ = after.size();
    const BlockTree& tree = tree_of(document);
    const Tape& tape = tape_of(document);
    std::uint32_t comment = next_comment(tree, tree.root().first_child);
    const auto take_comments = [&](std::uint32_t group) {
      for (; comment != BlockTree::none && comment < group;
           comment = next_comment(tree, tree.group(comment).next_sibling))
        after.push_back({tape.cursor<ItemRef>(tree.group(comment).key)});
    };
    for (const BlockTree::Entry& entry : tree.entries()) {
      const auto block = tape.cursor<BlockRef>(entry.block);
      if (comment != BlockTree::none) take_comments(tree.find_child(tape, 0, block.type()));
      after.push_back({block});
      origins_.resize(after.size(), BlockTree::none);
      origins_.back() = entry.origin;
    }
    take_comments(BlockTree::none);
    origins_.resize(after.size(), BlockTree::none);
    return after;
  }
  static std::uint32_t next_comment(const BlockTree& tree, std::uint32_t id) {
    while (id != BlockTree::none && !tree.group(id).is_comment) id = tree.group(id).next_sibling;
    return id;
  }

  /// Writing a block with a repeated key changes its spelling, so it is compared as it is loaded.
  void take_origins_by_address(const std::vector<ChangedItem>& after) {
    std::map<std::string, std::uint32_t> origins;
    for (const BlockTree::Entry& entry : tree_of(before_.document).entries())
      origins.emplace(BlockView(block_of(before_.document, entry)).address(), entry.origin);
    for (std::size_t j = 0; j < after.size(); ++j) {
      const BlockRef block = after[j].item.as_block();
      const auto found = block && block.label_count() != 0
                             ? origins.find(BlockView(block).address())
                             : origins.end();
      origins_[j] = found == origins.end() ? BlockTree::none : found->second;
    }
  }

  /// Matches loaded blocks by the token at which they started in the text.
  /// @param matches_changed Whether that includes the blocks that have changed.
  void match_by_origin(const BodyPlaces& places, std::vector<ChangedItem>& after,
                       bool matches_changed) {
    const PlainArray<BlockTree::Entry>& entries = tree_of(before_.document).entries();
    // Map each tree entry to its index among the items, which also include comments.
    PlainArray<std::uint32_t> numbers;
    for (std::uint32_t i = 0; i < places.places().size(); ++i) {
      const ItemRef item = places.places()[i].item;
      if (item.as_block()) numbers.push_back(i);
    }
    Document read;
    if (before_.needs_reading) JsonReading::apply(read = before_.document);
    const Document& loaded = before_.needs_reading ? read : before_.document;
    std::vector<bool> is_taken(entries.size(), false);
    for (std::size_t j = 0; j < after.size(); ++j) {
      if (origins_[j] == BlockTree::none) continue;
      const auto from = static_cast<std::size_t>(
          std::ranges::lower_bound(entries, origins_[j], {}, &BlockTree::Entry::origin) -
          entries.begin());
      const bool is_found = from < numbers.size() && from < entries.size() &&
                            entries[from].origin == origins_[j] && !is_taken[from];
      if (!is_found) continue;
      const ItemRef block = places.places()[numbers[from]].item;
      if (block.name() != after[j].item.name()) continue;
      after[j].is_same =
          spells_same_item(block_of(loaded, static_cast<std::uint32_t>(from)), after[j].item);
      if (!after[j].is_same && !matches_changed) continue;
      is_taken[from] = true;
      after[j].match = numbers[from];
      if (after[j].is_same) after[j].item = block;
    }
  }

  /// Writes and reloads the items that may have changed, so that both sides use the loader's
  /// representation. Returns false if the reloaded blocks do not correspond to the originals.
  bool reload_changes(const Document& document, std::vector<ChangedItem>& after) {
    Document changed;
    const Items header = header_of(document).items();
    const bool has_header =
        !all_same(header, header_of(before_.document).items(), spells_same_item);
    if (has_header) DocumentAccess::header(changed).append_items(header);
    PlainArray<std::uint32_t> numbers;
    Tape& tape = DocumentAccess::tape(changed);
    for (std::uint32_t j = 0; j < after.size(); ++j) {
      if (after[j].is_same || !after[j].item.as_block()) continue;
      numbers.push_back(j);
      tape.append(after[j].item);
    }
    if (numbers.empty() && !has_header) return true;
    for (const BlockRef block : tape.items().blocks())
      DocumentAccess::tree(changed).add(tape, block);
    StringOutput text(tape.size());
    write_from_scratch(changed, Layout::compact, text);
    Source like = source_;
    like.text.clear();
    after_ = reload(like, document.kind(), text.take());
    PlainArray<std::uint32_t> order;
    const BlockTree& tree = tree_of(changed);
    take_entries(tree, 0, order);
    const PlainArray<BlockTree::Entry>& entries = tree_of(after_.document).entries();
    if (!after_.is_whole || entries.size() != order.size()) return false;
    for (std::size_t i = 0; i < order.size(); ++i) {
      ChangedItem& item = after[numbers[order[i]]];
      const auto block = tape_of(after_.document).cursor<BlockRef>(entries[i].block);
      if (!same_labels(item.item.as_block(), block)) return false;
      item.item = block;
    }
    if (has_header) replace_header(after);
    return true;
  }

  /// Appends the entries below a tree node in the order in which they are written.
  static void take_entries(const BlockTree& tree, std::uint32_t id,
                           PlainArray<std::uint32_t>& out) {
    const BlockTree::Group& node = tree.group(id);
    for (std::uint32_t entry = node.first_entry; entry != BlockTree::none;
         entry = tree.entry(entry).next)
      out.push_back(entry);
    for (std::uint32_t child = node.first_child; child != BlockTree::none;
         child = tree.group(child).next_sibling)
      take_entries(tree, child, out);
  }

  void replace_header(std::vector<ChangedItem>& after) const {
    std::vector<ChangedItem> items;
    for (const ItemRef item : header_of(after_.document).items()) items.push_back({item});
    items.insert(items.end(), after.begin() + static_cast<std::ptrdiff_t>(header_size_),
                 after.end());
    after.swap(items);
  }

  const Source& source_;
  WriteOptions options_;
  Reloaded before_{};
  /// The changed items after reloading.
  Reloaded after_{};
  std::size_t header_size_ = 0;
  /// The origin token of each item in the document, or `BlockTree::none`.
  std::vector<std::uint32_t> origins_{};
};

}  // namespace tfpp::detail
