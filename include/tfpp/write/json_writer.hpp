// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/exchange.hpp>
#include <tfpp/base/prefetch.hpp>
#include <tfpp/model/block_tree.hpp>
#include <tfpp/model/comment_lines.hpp>
#include <tfpp/model/generated_order.hpp>
#include <tfpp/write/json_value_writer.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

/// The write layer: turns a document into Terraform's JSON syntax or native syntax.
///
/// It takes a tape, its `BlockTree` and `WriteOptions`, and sends text to an `Output` in a single
/// pass. The reading stored with each argument determines how strings and expressions are escaped.
/// Checks that need a finished block or a target, such as for required arguments, happen here.
///
/// This layer must not know the typed block classes, the loader, or where the text ends up.
///
/// @see docs/architecture/write.md
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Writes documents and blocks as JSON. Blocks are grouped by type and label, and comments become
/// `"//"` properties.
class JsonWriter : public JsonValueWriter {
 public:
  using JsonValueWriter::JsonValueWriter;

  /// Writes each comment in place under its own key. Such output is only meant for comparison.
  JsonWriter& keep_comments_apart() noexcept {
    comments_apart_ = true;
    return *this;
  }

  /// Writes a whole file: the comments and values in `header`, then the blocks.
  void write_document(const Tape& header, const Tape& tape, const BlockTree& tree) {
    PlainArray<const char*> comments;
    add_comments(comments, header.data(), header.at(header.size()));
    for (std::uint32_t id = tree.root().first_child; id != BlockTree::none;
         id = tree.node(id).next_sibling) {
      if (tree.node(id).is_comment) comments.push_back(tape.at(tree.node(id).key));
    }
    comments_ = {&comments, nullptr, false};
    open('{');
    bool first = true;
    write_header(header.data(), header.at(header.size()), first);
    first = write_children(tape.data(), tree, 0, first, order() == Order::sorted);
    close('}', !first);
    finish();
  }

  /// If `item` is a comment, writes all comments of the current body or file under one key, unless
  /// they were already written. Returns the first item that is not a comment, or `end`.
  const char* write_comments(const char* item, const char* end, bool& first) {
    if (item == end || read_node(item).tag != Tag::comment) return item;
    if (comments_apart_) return write_comments_apart(item, end, first);
    if (!exchange_value(comments_.written, true)) {
      next(first);
      first = false;
      out().append(is_pretty() ? "\"//\": " : "\"//\":");
      if (comments_.all != nullptr) {
        write_comment_values(*comments_.all);
      } else {
        PlainArray<const char*> comments;
        add_comments(comments, item, comments_.end);
        write_comment_values(comments);
      }
    }
    while (item != end && read_node(item).tag == Tag::comment) item = after_item(item);
    return item;
  }

  /// Writes the body of `block` as a JSON object.
  void write_block(const char* block) {
    const BlockHead head = read_head(block);
    const char* const outer = enter_block(block);
    const char* const around = exchange_value(around_, outer);
    if (checks_required()) check_finished(block, head, outer, around);
    write_body(block + head.items, after_item(block));
    around_ = around;
    enter_block(outer);
  }

  /// Writes a block that is the only one with its type and labels.
  void write_one(const char* block) {
    if ((read_node(block).flags & in_array) == 0 && !is_split(block) && !is_general() &&
        !(is_from_native() && needs_array(block)))
      return write_block(block);
    open('[');
    next(true);
    write_element(block);
    close(']', true);
  }

  /// Writes a block as an array element.
  void write_element(const char* block) {
    if (is_split(block)) {
      write_parts(block);
    } else {
      write_block(block);
    }
  }

  /// Writes a block wrapped in one object per label, for use in an array of its type.
  void write_labeled(const char* block) {
    write_labeled(block, type_of_block(block), read_node(block).aux);
  }

 private:
  /// Returns whether a reader without schemas could take the block's object for an argument.
  static bool needs_array(const char* block) noexcept {
    const grammar::BlockType* own = read_head(block).row;
    return own == &grammar::provider_nested_block || own == &grammar::encryption_nested_block;
  }

  void write_labeled(const char* block, const char* label_before, int labels) {
    if (labels == 0) return write_one(block);
    const char* label = after_value(label_before);
    open('{');
    next(true);
    key(label);
    write_labeled(block, label, labels - 1);
    close('}', true);
  }

  // Bodies.

  /// The comments of the current body or file, which share one key.
  struct Comments {
    /// The comments, or null if they must be collected from the items before `end`.
    const PlainArray<const char*>* all = nullptr;
    const char* end = nullptr;
    bool written = false;
  };

  static void add_comments(PlainArray<const char*>& comments, const char* item, const char* end) {
    for (; item != end; item = after_item(item)) {
      if (read_node(item).tag == Tag::comment) comments.push_back(item);
    }
  }

  /// Writes one `"//"` property per comment, treating consecutive lines as one comment.
  const char* write_comments_apart(const char* item, const char* end, bool& first) {
    while (item != end && read_node(item).tag == Tag::comment) {
      PlainArray<const char*> comments;
      do {
        comments.push_back(item);
        item = after_item(item);
      } while (item != end && read_node(item).tag == Tag::comment &&
               !is_value_comment(comments.back()) && !is_value_comment(item));
      next(first);
      first = false;
      out().append(is_pretty() ? "\"//\": " : "\"//\":");
      write_comment_values(comments);
    }
    return item;
  }

  /// Writes the value of `"//"`. Multiple comments or lines become an array.
  void write_comment_values(const PlainArray<const char*>& comments) {
    const char* const only = comments.size() == 1 ? *comments.begin() : nullptr;
    if (only != nullptr && is_value_comment(only)) {
      const char* value = only + sizeof(Node);
      return write_value(value, read_node(value), TextForm::bare);
    }
    if (only != nullptr && text_of(only).find('\n') == std::string_view::npos)
      return quote(text_of(only));
    CommentLines lines;
    for (const char* comment : comments) lines.add_item(comment);
    if (lines.lines().size() == 1 && lines.lines().begin()->value == nullptr)
      return quote(lines.lines().begin()->text);
    open('[');
    bool first = true;
    for (const CommentLines::Line& line : lines.lines()) {
      next(first);
      first = false;
      if (line.value == nullptr) {
        quote(line.text);
      } else {
        write_value(line.value, read_node(line.value), TextForm::bare);
      }
    }
    close(']', !first);
  }

  /// Writes comments and arguments, and returns the position of the next block, or `end`.
  const char* write_plain_items(const char* item, const char* end, bool& first) {
    while (true) {
      item = write_arguments(item, end, first);
      if (item == end || read_node(item).tag != Tag::comment) [[likely]]
        return item;
      item = write_comments(item, end, first);
    }
  }

  /// Writes the file-level comments and variable values.
  void write_header(const char* item, const char* end, bool& first) {
    if (order() != Order::sorted) {
      write_plain_items(item, end, first);
      return;
    }
    item = write_comments(item, end, first);
    PlainArray<const char*> arguments;
    for (; item != end; item = after_item(item)) {
      if (read_node(item).tag == Tag::argument) {
        arguments.push_back(item);
      } else {
        write_comments(item, after_item(item), first);
      }
    }
    sort_by_text(arguments);
    write_all(arguments, first);
  }

  void write_body(const char* item, const char* end) {
    if (order() != Order::insertion || is_general() || is_from_native() ||
        !write_plain_body(item, end))
      write_any_body(item, end);
  }

  [[gnu::noinline]] void write_any_body(const char* item, const char* end) {
    const Comments outer = exchange_value(comments_, {nullptr, end, false});
    open('{');
    bool first = true;
    item = write_comments(item, end, first);
    first = order() == Order::insertion
                ? write_items(item, end, first)
                : write_ordered(item, end, generated_types(item, end), end, first, false);
    close('}', !first);
    comments_ = outer;
  }

  bool write_items(const char* item, const char* end, bool first) {
    item = write_plain_items(item, end, first);
    if (item == end) return first;
    const char* base = item;
    BlockTree groups;
    group_blocks(groups, item, end);
    std::uint32_t group = groups.root().first_child;
    while ((item = write_plain_items(item, end, first)) != end) {
      // Each group is written at the position of its first block.
      if (group != BlockTree::none && item == base + first_block(groups, group)) {
        next(first);
        first = false;
        write_member(base, groups, group, false);
        group = groups.node(group).next_sibling;
      }
      item = after_item(item);
    }
    return first;
  }

  /// Writes items in sorted or canonical order. The relative order of static and generated blocks
  /// is significant. In a body with `dynamic` blocks, the blocks therefore follow the arguments in
  /// their original order, as do arguments that may represent such blocks.
  /// @param generated The block types generated by `dynamic` blocks anywhere in the body.
  /// @param arguments_end The end of the range from which ordinary arguments are taken.
  /// @param keeps_blocks Whether blocks keep their order even without a `dynamic` block.
  bool write_ordered(const char* item, const char* end, const NameNumbers& generated,
                     const char* arguments_end, bool first, bool keeps_blocks) {
    const auto may_be_generated = [&](const char* argument) {
      return generated.contains(text_of(argument));
    };
    PlainArray<const char*> arguments;
    for (const char* p = item; p < arguments_end; p = after_item(p)) {
      if (read_node(p).tag == Tag::argument && !may_be_generated(p)) arguments.push_back(p);
    }
    PlainArray<const char*> before_generated;
    PlainArray<const char*> after_generated;
    const char* base = nullptr;
    bool generates = false;
    for (const char* p = item; p != end; p = after_item(p)) {
      if (read_node(p).tag == Tag::comment) {
        write_comments(p, after_item(p), first);
      } else if (read_node(p).tag == Tag::block) {
        generates = generates || read_head(p).row == &grammar::dynamic_block;
        if (base == nullptr) base = p;
      } else if (may_be_generated(p)) {
        (generates ? after_generated : before_generated).push_back(p);
      }
    }
    BlockTree groups;
    if (base != nullptr) group_blocks(groups, base, end);
    if (order() == Order::canonical) {
      write_meta_first(arguments, first);
    } else {
      sort_by_text(arguments);
      if (!generates && !keeps_blocks) return write_sorted(arguments, base, groups, first);
      write_all(arguments, first);
    }
    write_all(before_generated, first);
    first = write_members(base, groups, groups.root(), first,
                          order() == Order::sorted && !keeps_blocks);
    write_all(after_generated, first);
    return first;
  }

  void write_all(const PlainArray<const char*>& arguments, bool& first) {
    for (const char* argument : arguments) write_arguments(argument, after_item(argument), first);
  }

  void write_meta_first(const PlainArray<const char*>& arguments, bool& first) {
    const grammar::BlockType& own_row = row();
    for (const bool meta : {true, false}) {
      for (const char* argument : arguments) {
        if ((grammar::find_argument(own_row, text_of(argument)) != nullptr) == meta)
          write_arguments(argument, after_item(argument), first);
      }
    }
  }

  /// Merges `arguments`, which must be sorted, with the block groups and writes them in name order.
  bool write_sorted(const PlainArray<const char*>& arguments, const char* base,
                    const BlockTree& groups, bool first) {
    auto argument = arguments.begin();
    const auto write_arguments_before = [&](const char* type) {
      for (; argument != arguments.end() && (type == nullptr || text_of(*argument) < text_of(type));
           ++argument) {
        write_arguments(*argument, after_item(*argument), first);
      }
    };
    PlainArray<const char*> types;
    if (base != nullptr) types = keys_of(base, groups, groups.root());
    for (const char* type : types) {
      write_arguments_before(type);
      next(first);
      first = false;
      write_member(base, groups, find_group(base, groups, 0, type), true);
    }
    write_arguments_before(nullptr);
    return first;
  }

  // Blocks.

  /// Groups the blocks in [first, end) by type and label.
  static void group_blocks(BlockTree& tree, const char* first, const char* end) {
    for (const char* block = first; block < end;) {
      tree.add(first, block);
      const std::uint32_t distance = read_head(block).next;
      if (distance == 0) break;
      block += distance;
    }
  }

  static std::size_t first_block(const BlockTree& tree, std::uint32_t id) noexcept {
    while (tree.node(id).first_child != BlockTree::none) id = tree.node(id).first_child;
    return tree.entry(tree.node(id).first_entry).block;
  }

  /// Returns the types or labels of the children of `parent`.
  static PlainArray<const char*> keys_of(const char* base, const BlockTree& tree,
                                         const BlockTree::Node& parent, bool sorts = true) {
    PlainArray<const char*> keys;
    for (std::uint32_t id = parent.first_child; id != BlockTree::none;
         id = tree.node(id).next_sibling) {
      if (!tree.node(id).is_comment) keys.push_back(base + tree.node(id).key);
    }
    if (sorts) sort_by_text(keys);
    return keys;
  }

  static std::uint32_t find_group(const char* base, const BlockTree& tree, std::uint32_t parent,
                                  const char* key) {
    return tree.find_child(base, parent, text_of(key));
  }

  /// Writes the groups under `parent`, sorted if `sorts` is set. Returns the new value of `first`.
  bool write_children(const char* base, const BlockTree& tree, std::uint32_t parent, bool first,
                      bool sorts) {
    if (!sorts) return write_members(base, tree, tree.node(parent), first, false);
    for (std::uint32_t id = tree.node(parent).first_child; id != BlockTree::none;
         id = tree.node(id).next_sibling) {
      if (tree.node(id).is_comment) write_comment(base, tree.node(id), first);
    }
    for (const char* child : keys_of(base, tree, tree.node(parent))) {
      next(first);
      first = false;
      write_member(base, tree, find_group(base, tree, parent, child), true);
    }
    return first;
  }

  /// Writes the groups under `parent` in insertion order. `sorts` applies only to deeper levels.
  bool write_members(const char* base, const BlockTree& tree, const BlockTree::Node& parent,
                     bool first, bool sorts) {
    for (std::uint32_t id = parent.first_child; id != BlockTree::none;
         id = tree.node(id).next_sibling) {
      if (tree.node(id).is_comment) {
        write_comment(base, tree.node(id), first);
        continue;
      }
      // The processor cannot predict the next block, because types alternate on the tape.
      if (const std::uint32_t after = tree.node(id).next_sibling; after != BlockTree::none) {
        const char* const next_key = base + tree.node(after).key;
        prefetch<2>(next_key, -64);
        prefetch<2>(&tree.node(after), 16 * sizeof(BlockTree::Node));
        expect_block_at(next_key - (base + tree.node(id).key));
      }
      next(first);
      first = false;
      write_member(base, tree, id, sorts);
    }
    return first;
  }

  void write_comment(const char* base, const BlockTree::Node& node, bool& first) {
    const char* comment = base + node.key;
    write_comments(comment, after_item(comment), first);
  }

  /// Writes one group as a property whose key is the block type or label.
  void write_member(const char* base, const BlockTree& tree, std::uint32_t id, bool sorts) {
    const BlockTree::Node& node = tree.node(id);
    key(base + node.key);
    if (node.first_entry == BlockTree::none) {
      if (is_general()) return write_labels_apart(base, tree, id, sorts);
      open('{');
      write_children(base, tree, id, true, sorts);
      close('}', true);
      return;
    }
    const char* first = base + tree.entry(node.first_entry).block;
    if (node.first_child != BlockTree::none) {
      detail::fail({describe_with_place(first),
                    ": all blocks of one type in a body must have the same number of labels, "
                    "because JSON nests them by label"});
    }
    // If order matters across labels, write an array with one labeled object per block.
    const bool by_label = read_head(first).row->ordered && read_node(first).aux != 0;
    if (node.first_entry == node.last_entry && !by_label) return write_one(first);
    open('[');
    for (std::uint32_t entry = node.first_entry; entry != BlockTree::none;
         entry = tree.entry(entry).next) {
      next(entry == node.first_entry);
      const char* block = base + tree.entry(entry).block;
      if (by_label) {
        write_labeled(block);
      } else {
        write_element(block);
      }
    }
    close(']', true);
  }

  /// Writes the groups under `parent` as an array with one object for each label.
  void write_labels_apart(const char* base, const BlockTree& tree, std::uint32_t parent,
                          bool sorts) {
    open('[');
    bool first = true;
    for (const char* label : keys_of(base, tree, tree.node(parent), sorts)) {
      next(exchange_value(first, false));
      open('{');
      next(true);
      write_member(base, tree, find_group(base, tree, parent, label), sorts);
      close('}', true);
    }
    close(']', true);
  }

  // A single object cannot express every interleaving of static and generated blocks. Such a body
  // is written in parts: an array of objects that Terraform reads in sequence.

  void write_parts(const char* block) {
    const char* outer = enter_block(block);
    open('[');
    const char* const start = block + read_head(block).items;
    const char* const end = after_item(block);
    const NameNumbers generated = generated_types(start, end);
    for (const char* part = start; part != end;) {
      const char* part_end = after_part(block, part);
      next(part == start);
      if (order() == Order::insertion) {
        write_body(part, part_end);
      } else {
        // When reordering, all arguments go into the first part. Each later part starts with the
        // block that forced the split.
        const Comments around = exchange_value(comments_, {nullptr, part_end, false});
        open('{');
        bool first = true;
        const char* const item = write_comments(part, part_end, first);
        first = write_ordered(item, part_end, generated, part == start ? end : item, first, true);
        close('}', !first);
        comments_ = around;
      }
      part = part_end;
    }
    close(']', true);
    enter_block(outer);
  }

  Comments comments_{};
  bool comments_apart_ = false;
  /// The parent of the current block.
  const char* around_ = nullptr;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
