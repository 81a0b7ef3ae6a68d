// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/file_kind.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/block_tree.hpp>

#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// A conflict between a declaration and an earlier one.
struct Collision {
  /// The duplicate or conflicting declaration, such as `provider "aws" with alias "west"`.
  std::string_view what;
  /// The block type that excludes it. Empty for a duplicate.
  std::string_view conflicts_with{};
  /// The entry of the earlier block, or of the same block if it contains both declarations.
  std::uint32_t earlier = 0;
  /// The offending item in the later block, or null for the block as a whole.
  ItemRef item{};
  /// Whether the declaration only has to be unique within its parent block.
  bool is_within_block = false;
};

/// Describes the scope in which the declaration must be unique, such as "a module".
inline std::string_view scope_of(const Collision& collision, FileKind kind) noexcept {
  if (collision.is_within_block) return "a block";
  return kind == FileKind::configuration ? "a module" : file_row(kind).name;
}

/// Returns the name under which `Declarations` lists the first move from the same address as
/// `move`. Several moves may have that name, so it never causes a collision.
inline std::string move_name(BlockRef move) {
  return joined({"moved from ", scalar_text(move.items().value("from"))});
}

/// Tracks the names that must be unique in a module, and the block that declares each.
///
/// Most blocks are identified by type and labels, which `BlockTree` handles. This class covers the
/// rest, such as provider aliases, local values and backends.
class Declarations {
 public:
  /// Calls `report(Collision)` for each conflict, then records `block` here and in `tree` unless
  /// `report` throws. Takes constant time on average, plus time linear in the size of an unlabeled
  /// block.
  template <class Report>
  void enter(BlockTree& tree, TapeOrigin base, BlockRef block, std::uint32_t origin,
             const Report& report) {
    const grammar::BlockType& row = block.row();
    const bool unique = row.uniqueness == grammar::Uniqueness::labels && !row.ordered;
    Tape declares;
    if (!unique || row.content == grammar::Content::closed || nested_labels_)
      collect(Collector<Report>{*this, tree, base, declares, report}, block);
    if (const std::uint32_t equal = tree.add(base, block, unique, origin);
        equal != BlockTree::none) {
      report(Collision{describe_block(block), {}, equal});
      tree.add(base, block, false, origin);
    }
    const auto entry = static_cast<std::uint32_t>(tree.entries().size() - 1);
    enter_names(declares, entry);
  }

  /// Calls `report(Collision)` for each conflict without recording `block`, which may be on another
  /// tape.
  template <class Report>
  void check(const BlockTree& tree, TapeOrigin base, BlockRef block, const Report& report) const {
    const grammar::BlockType& row = block.row();
    Tape declares;
    collect(Collector<Report>{*this, tree, base, declares, report}, block);
    if (row.uniqueness != grammar::Uniqueness::labels || row.ordered) return;
    if (const std::uint32_t equal = tree.find_equal(base, block); equal != BlockTree::none)
      report(Collision{describe_block(block), {}, equal});
  }

  /// Like `enter`, but replaces the block `before` at `entry` with `after`, which has the same type
  /// and labels. Nothing changes if `report` throws. Takes constant time if the labels are the only
  /// declaration, and time linear in the size of the blocks otherwise.
  template <class Report>
  void replace(const BlockTree& tree, TapeOrigin base, BlockRef before, BlockRef after,
               std::uint32_t entry, const Report& report) {
    const grammar::BlockType& row = after.row();
    const bool unique = row.uniqueness == grammar::Uniqueness::labels && !row.ordered;
    if (unique && row.content != grammar::Content::closed) return;
    if (row.uniqueness == grammar::Uniqueness::arguments && have_same_arguments(before, after))
      return;
    const auto ignore = [](const Collision&) {};
    Tape old_names;
    Tape new_names;
    collect(Collector<decltype(ignore)>{*this, tree, base, old_names, ignore}, before);
    collect(Collector<decltype(ignore)>{*this, tree, base, new_names, ignore}, after);
    if (names_on(old_names).is_copy_of(names_on(new_names))) return;
    for (const ValueRef name : names_on(old_names)) remove(name.text(), entry);
    try {
      Tape again;
      collect(Collector<Report>{*this, tree, base, again, report}, after);
    } catch (...) {
      enter_names(old_names, entry);
      throw;
    }
    enter_names(new_names, entry);
  }

  /// Returns the entry of the block that declares `name`, or `BlockTree::none`. Names are spelled
  /// as in messages, such as `locals value "x"`.
  [[nodiscard]] std::uint32_t find(std::string_view name) const {
    const std::uint32_t at = offset_of(name);
    if (at == OffsetIndex::none) return BlockTree::none;
    std::uint32_t entry = 0;
    std::memcpy(&entry, after_value(names_.bytes_at(at)), sizeof entry);
    return entry;
  }

 private:
  /// Marks a name declared by a nested block's labels. Top-level blocks must not reuse it.
  static constexpr std::uint16_t by_labels = 1;
  /// Marks a name declared by an argument.
  static constexpr std::uint16_t by_argument = 2;
  /// Marks a name that must be unique within one block.
  static constexpr std::uint16_t within_block = 3;

  /// Collects the names that one block declares and reports their conflicts.
  template <class Report>
  struct Collector {
    const Declarations& before;
    const BlockTree& tree;
    TapeOrigin base;
    Tape& declares;
    const Report& report;
    /// The offsets of the names in `declares`, except those declared by arguments.
    mutable OffsetIndex own_names{};

    /// Returns the entry that already declares `name`. The current block counts as the next entry.
    [[nodiscard]] std::uint32_t find(std::string_view name) const {
      if (const std::uint32_t earlier = before.find(name); earlier != BlockTree::none)
        return earlier;
      const std::uint32_t own = own_names.find(text::hash(name), [&](std::uint32_t at) {
        return text_of(declares.bytes_at(at)) == name;
      });
      return own == OffsetIndex::none ? BlockTree::none
                                      : static_cast<std::uint32_t>(tree.entries().size());
    }
    void check(std::string_view name, ItemRef item = {}, std::uint16_t how = 0) const {
      if (const std::uint32_t earlier = find(name); earlier != BlockTree::none)
        report(Collision{name, {}, earlier, item, how == within_block});
    }
    void declare(std::string_view name, ItemRef item = {}, std::uint16_t how = 0) const {
      check(name, item, how);
      // Bodies detect duplicate arguments themselves.
      if (how != by_argument) own_names.insert(text::hash(name), node_size(declares.size()));
      list(name, how);
    }
    /// Records `name` without checking it.
    void list(std::string_view name, std::uint16_t how = 0) const {
      declares.append(Node{Tag::text, 0, how, node_size(name.size())}, name);
    }
  };

  static NodeRange<ValueRef> names_on(const Tape& names) noexcept {
    return {names.bytes_at(0), names.bytes_at(names.size())};
  }

  static bool have_same_arguments(BlockRef before, BlockRef after) noexcept {
    const auto now = after.items().arguments();
    auto next = now.begin();
    for (const ArgumentRef old : before.items().arguments()) {
      if (next == now.end() || !text::same_name((*next).name(), old.name())) return false;
      ++next;
    }
    return next == now.end();
  }
  void enter_names(const Tape& names, std::uint32_t entry) {
    for (const ValueRef name : names_on(names)) {
      add(name.text(), entry);
      nested_labels_ = nested_labels_ || read_node(name.first_byte()).aux == by_labels;
    }
  }

  /// Returns the offset of `name` in `names_`, or `OffsetIndex::none`.
  [[nodiscard]] std::uint32_t offset_of(std::string_view name) const {
    return index_.find(text::hash(name), [&](std::uint32_t offset) {
      return text_of(names_.bytes_at(offset)) == name;
    });
  }
  /// Removes `name` from the index if `entry` declares it. Its bytes remain in `names_`.
  void remove(std::string_view name, std::uint32_t entry) {
    if (find(name) == entry) index_.erase(text::hash(name), offset_of(name));
  }
  void add(std::string_view name, std::uint32_t entry) {
    if (find(name) != BlockTree::none) return;
    index_.insert(text::hash(name), node_size(names_.size()));
    names_.append(Node{Tag::text, 0, 0, node_size(name.size())}, name);
    names_.append(&entry, sizeof entry);
  }

  template <class C>
  void collect(const C& collector, BlockRef block) const {
    using grammar::Uniqueness;
    const grammar::BlockType& row = block.row();
    switch (row.uniqueness) {
      case Uniqueness::labels:
        // The tree groups ordered blocks by type alone.
        if (row.ordered) {
          collector.declare(describe_block(block));
        } else if (nested_labels_) {
          collector.check(describe_block(block));
        }
        break;
      case Uniqueness::labels_and_identity:
        declare_identity(collector, block, describe_block(block));
        break;
      case Uniqueness::arguments:
        for (const ArgumentRef item : block.items().arguments())
          collector.declare(joined({row.name, " value \"", item.name(), "\""}), item, by_argument);
        break;
      case Uniqueness::identity:
        if (block.items().argument(row.identity) && !block.items().argument(row.multiplied_by))
          declare_identity(collector, block, std::string(row.name));
        break;
      default:
        if (row == grammar::moved_block) collector.list(move_name(block));
        break;
    }
    if (row.content == grammar::Content::closed) declare_nested(collector, block);
  }

  template <class C>
  static void declare_identity(const C& collector, BlockRef block, const std::string& name) {
    const grammar::BlockType& row = block.row();
    const ArgumentRef item = block.items().argument(row.identity);
    // Terraform reports a duplicate import at its `to` argument, and other duplicates at the block.
    const bool is_alone = row == grammar::import_block;
    collector.declare(item ? with_identity(name, item) : joined({name, " without ", row.identity}),
                      is_alone ? item : ArgumentRef());
  }
  static std::string with_identity(std::string_view name, ArgumentRef identity) {
    return joined({name, " with ", identity.name(), " \"", identity.value().text(), "\""});
  }

  /// Declares a nested block that only has to be unique within `block`.
  template <class C>
  static void declare_within(const C& collector, BlockRef block, BlockRef nested) {
    const grammar::BlockType& row = nested.row();
    std::string name = describe_block(nested);
    if (row.uniqueness == grammar::Uniqueness::identity) {
      const ArgumentRef item = nested.items().argument(row.identity);
      if (!item) return;
      name = with_identity(name, item);
    } else if (row.uniqueness != grammar::Uniqueness::labels || row.labels.empty()) {
      return;
    }
    std::string outer = describe_block(block);
    if (const ArgumentRef alias = block.items().argument(block.row().identity))
      outer = with_identity(outer, alias);
    collector.declare(joined({outer, ": ", name}), nested, within_block);
  }

  template <class C>
  static void declare_nested(const C& collector, BlockRef block) {
    const grammar::BlockType& row = block.row();
    for (const BlockRef item : block.items().blocks()) {
      const grammar::Uniqueness uniqueness = item.row().uniqueness;
      if (uniqueness == grammar::Uniqueness::module) {
        const std::string_view type = item.type();
        const grammar::NestedBlock* place = grammar::find_nested_block(row, type);
        for (std::string_view words = place == nullptr ? "" : place->excludes; !words.empty();) {
          const std::string_view word = grammar::take_word(words);
          if (const std::uint32_t earlier = collector.find(word); earlier != BlockTree::none)
            collector.report(Collision{type, word, earlier, item});
        }
        collector.declare(type, item);
      } else if (uniqueness == grammar::Uniqueness::labels_in_module) {
        const std::uint32_t equal = collector.tree.find_equal(collector.base, item);
        if (equal != BlockTree::none)
          collector.report(Collision{describe_block(item), {}, equal, item});
        collector.declare(describe_block(item), item, by_labels);
      } else {
        declare_within(collector, block, item);
      }
    }
  }

  /// Text nodes, each followed by the index of the declaring entry.
  Tape names_{};
  OffsetIndex index_{};
  bool nested_labels_ = false;
};

}  // namespace tfpp::detail
