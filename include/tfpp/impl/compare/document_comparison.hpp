// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/compare/block_comparison.hpp>
#include <tfpp/impl/compare/body_comparison.hpp>
#include <tfpp/impl/compare/canonical_body.hpp>
#include <tfpp/impl/document/model/headings.hpp>
#include <tfpp/impl/document/view/block_address.hpp>

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Compares documents and reports their differences to a listener. Blocks are paired by address, or
/// by content if several share an address. Takes O(n log n) time in the number of blocks.
///
/// The listener's `begin(address)` is called before each block is compared.
template <class Listener>
class DocumentComparison {
 public:
  DocumentComparison(bool with_comments, Listener& listener) noexcept
      : bodies_(with_comments, listener), listener_(listener) {}

  bool documents(const Document& a, const Document& b) {
    begin("");
    bool all_same = a.kind() == b.kind();
    if constexpr (Listener::listens) {
      if (!all_same) listener_.changed_kind(file_row(a.kind()).name, file_row(b.kind()).name);
    }
    const Headings headings_a(a);
    const Headings headings_b(b);
    // Then one of them may have been loaded from JSON, which has the headings inside the blocks.
    joins_headings_ = bodies_.with_comments() && headings_a.exist() != headings_b.exist();
    all_same = files(a, headings_a, b, headings_b) && all_same;
    if (!all_same && !Listener::listens) return false;
    const PlainArray<TopBlock> blocks_a = sorted_blocks(a, headings_a);
    const PlainArray<TopBlock> blocks_b = sorted_blocks(b, headings_b);
    Run x = blocks_a;
    Run y = blocks_b;
    const auto by_key = [](const TopBlock& m, const TopBlock& n) { return m.key.compare(n.key); };
    while ((!x.empty() || !y.empty()) && (all_same || Listener::listens)) {
      const auto [before, after] = take_next_runs(x, y, by_key);
      all_same = run(before, after) && all_same;
    }
    const bool in_order = (!all_same && !Listener::listens) || are_in_order();
    return all_same && in_order;
  }

  /// Compares two blocks that have different addresses, and reports under the new one.
  void renamed(std::string_view address, BlockRef before, BlockRef after) {
    begin(address);
    blocks(before, after);
  }

  /// Likewise for two local values. Their changes are below the path `value`.
  void renamed(std::string_view address, ValueRef before, ValueRef after) {
    begin(address);
    listener_.enter("value");
    bodies_.values(before, after, grammar::Reading::expression);
  }

 private:
  /// A top-level block and the key that pairs it with a block in the other document.
  struct TopBlock {
    std::string_view key{};
    /// A prefix of `key`.
    std::string_view address{};
    BlockRef block{};
    std::size_t number = 0;
    /// The headings that count as its first comments.
    const Headings::Comment* headings = nullptr;
    std::size_t heading_count = 0;

    void add_to(BodyParts& parts) const {
      for (std::size_t i = 0; i < heading_count; ++i)
        if (headings[i].block == number) parts.add_item(headings[i].text, block.row());
      parts.add_block(block);
    }
  };

  /// A range of blocks, usually those that share a key.
  using Run = std::span<const TopBlock>;

  /// Compares the items outside of any block: file-level comments and variable values.
  bool files(const Document& a, const Headings& headings_a, const Document& b,
             const Headings& headings_b) {
    BodyParts x(bodies_.with_comments());
    BodyParts y(bodies_.with_comments());
    add_items_of_file(x, a, headings_a);
    add_items_of_file(y, b, headings_b);
    return bodies_.bodies(x, y, *file_row(a.kind()).row);
  }
  void add_items_of_file(BodyParts& parts, const Document& document,
                         const Headings& headings) const {
    const grammar::BlockType& row = *file_row(document.kind()).row;
    if (holds_values(document.kind())) return parts.add_items(header_of(document).items(), row);
    for (const Headings::Comment& comment : headings.comments())
      if (!joins_headings_ || comment.block == BlockTree::none) parts.add_item(comment.text, row);
  }

  PlainArray<TopBlock> sorted_blocks(const Document& document, const Headings& headings) {
    PlainArray<TopBlock> blocks;
    for (const BlockTree::Entry& entry : tree_of(document).entries()) {
      const BlockRef block = block_of(document, entry);
      std::string key = BlockAddress::of(block).text();
      const std::size_t address_size = key.size();
      // A resource and a block of an unknown type can have the same address.
      key.append(1, '\0').append(block.type());
      const std::string_view kept = strings_.keep(key);
      blocks.push_back({kept, kept.substr(0, address_size), block, blocks.size()});
    }
    for (const Headings::Comment& comment : headings.comments()) {
      if (!joins_headings_ || comment.block == BlockTree::none) continue;
      TopBlock& block = blocks[comment.block];
      if (block.headings == nullptr) block.headings = &comment;
      block.heading_count = static_cast<std::size_t>(&comment - block.headings) + 1;
    }
    sort(blocks, [](const TopBlock& a, const TopBlock& b) { return a.key < b.key; });
    return blocks;
  }

  void begin(std::string_view address) {
    if constexpr (Listener::listens) listener_.begin(address);
  }

  bool run(const Run& a, const Run& b) {
    const TopBlock& any = a.empty() ? b.front() : a.front();
    const grammar::BlockType& row = any.block.row();
    begin(any.address);
    const bool are_single = a.size() == 1 && b.size() == 1;
    if (are_single && row.ordered)
      ordered_.push_back({any.address, row.name, a.front().number, b.front().number});
    if (row.merges || (are_single && a.front().heading_count + b.front().heading_count != 0)) {
      BodyParts x(bodies_.with_comments());
      BodyParts y(bodies_.with_comments());
      add_merged(x, a);
      add_merged(y, b);
      return bodies_.bodies(x, y, row);
    }
    if (!are_single) return several(a, b, row);
    return blocks(a.front().block, b.front().block);
  }

  /// Adds blocks that Terraform merges. Their order has no meaning, so it must not decide that of
  /// their own comments.
  void add_merged(BodyParts& parts, const Run& run) const {
    StringArena strings;
    PlainArray<const TopBlock*> all;
    PlainArray<std::string_view> keys;
    for (const TopBlock& block : run) {
      CommentLines comments;
      for (std::size_t i = 0; i < block.heading_count; ++i)
        if (block.headings[i].block == block.number) comments.add_item(block.headings[i].text);
      for (const CommentRef comment : block.block.items().comments())
        if (bodies_.with_comments() && comment.path().empty()) comments.add_item(comment);
      std::string key;
      for (const CommentLines::Line& line : comments.lines()) {
        if (line.value) CanonicalForm<>::append(key, line.value, grammar::Reading::literal_data);
        (key += line.text) += '\n';
      }
      all.push_back(&block);
      keys.push_back(strings.keep(key));
    }
    for (const TopBlock *const block :
         sorted_copy(all, [&](std::size_t a, std::size_t b) { return keys[a] < keys[b]; }))
      block->add_to(parts);
  }

  bool blocks(BlockRef a, BlockRef b) { return BlockComparison::compare(bodies_, a, b); }

  static Fragment fragment_of(const TopBlock& top) noexcept {
    return {.kind = Fragment::Kind::block, .at = top.block};
  }

  /// A block with its canonical form.
  struct CanonicalBlock {
    std::string_view form{};
    const TopBlock* block = nullptr;
  };

  PlainArray<CanonicalBlock> forms_of(const Run& run) {
    PlainArray<CanonicalBlock> forms;
    std::string form;
    for (const TopBlock& block : run) {
      form.clear();
      CanonicalBody<>::append(form, block.block, bodies_.with_comments());
      forms.push_back({strings_.keep(form), &block});
    }
    return forms;
  }

  /// Compares blocks that share an address. Equal blocks are paired first, in any order, and the
  /// rest are paired by position.
  bool several(const Run& a, const Run& b, const grammar::BlockType& row) {
    if (a.empty() || b.empty()) {
      for (const TopBlock& block : a) listener_.removed(fragment_of(block));
      for (const TopBlock& block : b) listener_.added(fragment_of(block));
      return false;
    }
    PlainArray<CanonicalBlock> x = forms_of(a);
    PlainArray<CanonicalBlock> y = forms_of(b);
    if (!row.ordered) drop_equal(x, y);
    bool all_same = x.size() == y.size();
    std::size_t i = 0;
    for (; i < x.size() && i < y.size() && (all_same || Listener::listens); ++i)
      all_same = blocks(x[i].block->block, y[i].block->block) && all_same;
    for (std::size_t rest = i; rest < x.size(); ++rest)
      listener_.removed(fragment_of(*x[rest].block));
    for (std::size_t rest = i; rest < y.size(); ++rest)
      listener_.added(fragment_of(*y[rest].block));
    return all_same;
  }

  /// Removes pairs of equal blocks and keeps the rest in order.
  static void drop_equal(PlainArray<CanonicalBlock>& a, PlainArray<CanonicalBlock>& b) {
    const auto by_canonical_form = [](const CanonicalBlock& x, const CanonicalBlock& y) {
      return x.form < y.form;
    };
    sort(a, by_canonical_form);
    sort(b, by_canonical_form);
    PlainArray<CanonicalBlock> left_a;
    PlainArray<CanonicalBlock> left_b;
    std::size_t i = 0;
    std::size_t j = 0;
    while (i < a.size() || j < b.size()) {
      const int order = i == a.size() ? 1 : j == b.size() ? -1 : a[i].form.compare(b[j].form);
      if (order < 0) left_a.push_back(a[i]);
      if (order > 0) left_b.push_back(b[j]);
      if (order <= 0) ++i;
      if (order >= 0) ++j;
    }
    const auto by_number = [](const CanonicalBlock& x, const CanonicalBlock& y) {
      return x.block->number < y.block->number;
    };
    sort(left_a, by_number);
    sort(left_b, by_number);
    a.swap(left_a);
    b.swap(left_b);
  }

  /// A block whose order matters, with its position in each document.
  struct Ordered {
    std::string_view address{};
    std::string_view type{};
    std::size_t before = 0;
    std::size_t after = 0;
  };

  /// Returns whether the ordered blocks that both documents contain appear in the same order.
  bool are_in_order() {
    sort(ordered_, [](const Ordered& a, const Ordered& b) { return a.before < b.before; });
    bool in_order = true;
    for (std::size_t i = 1; i < ordered_.size(); ++i)
      in_order = in_order && ordered_[i - 1].after < ordered_[i].after;
    if constexpr (Listener::listens) {
      if (in_order) return true;
      begin("");
      listener_.enter(ordered_[0].type);
      PlainArray<std::string_view> before;
      for (const Ordered& block : ordered_) before.push_back(block.address);
      sort(ordered_, [](const Ordered& a, const Ordered& b) { return a.after < b.after; });
      PlainArray<std::string_view> after;
      for (const Ordered& block : ordered_) after.push_back(block.address);
      listener_.reordered(before, after);
    }
    return in_order;
  }

  BodyComparison<Listener> bodies_;
  Listener& listener_;
  bool joins_headings_ = false;
  StringArena strings_{};
  PlainArray<Ordered> ordered_{};
};

}  // namespace tfpp::detail
