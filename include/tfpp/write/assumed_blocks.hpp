// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/built_ins.hpp>
#include <tfpp/grammar/readings.hpp>
#include <tfpp/model/argument_encoder.hpp>

#include <cstddef>
#include <string_view>

/// JSON spells a nested block like an object, so without a schema the loader stores both as
/// arguments. Native syntax must choose. docs/native-syntax.md states these rules for users.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the type of a resource or backend.
inline std::string_view type_label_of(const char* block) noexcept {
  return read_node(block).aux == 0 ? std::string_view()
                                   : text_of(after_value(type_of_block(block)));
}

inline bool is_built_in_resource(const char* block) noexcept {
  return grammar::find_built_in_resource(*read_head(block).row, type_label_of(block)) != nullptr;
}

/// Returns whether Terraform itself defines the argument `item` of `block` as a nested block.
inline bool is_built_in_block(const char* block, const char* item) noexcept {
  return grammar::has_built_in_block(type_label_of(block), text_of(item)) &&
         (read_head(block).row->content == grammar::Content::open || is_built_in_resource(block));
}

/// Returns whether only a provider's schema can say that the argument `item` of `block` is not a
/// nested block.
inline bool is_undecided(const char* block, const char* item) noexcept {
  if ((read_node(item).flags & decided_argument) != 0 || block == nullptr) return false;
  const BlockHead head = read_head(block);
  if (head.where.line() != 0 || grammar::unlisted_block(*head.row) == nullptr) return false;
  return !is_built_in_resource(block) && head.row->rest != grammar::Reading::backend_argument &&
         grammar::find_argument(*head.row, text_of(item)) == nullptr;
}

/// What a value looks like, from least to most like blocks.
enum class BlockLikeness : std::uint8_t { impossible, unlikely, likely };

inline BlockLikeness likeness_of(const char* value) {
  using enum BlockLikeness;
  const Node node = read_node(value);
  const char* end = after_value(value);
  if (node.tag == Tag::list) {
    for (const char* p = value + sizeof node; p != end; p = after_value(p))
      if (likeness_of(p) == impossible) return impossible;
    return node.size == 0 ? impossible : likely;
  }
  if (node.tag != Tag::object) return impossible;
  // Nearly all maps in providers' schemas are maps of strings.
  bool has_only_strings = true;
  for (const char* key = value + sizeof node; key != end; key = after_value(after_value(key))) {
    const std::string_view name = text_of(key);
    const bool is_name =
        text::is_identifier(name) &&
        name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_0123456789") == std::string_view::npos;
    if (read_node(key).tag != Tag::text || !(is_name || name == comment_property))
      return impossible;
    const Tag tag = read_node(after_value(key)).tag;
    has_only_strings = has_only_strings && is_name && (tag == Tag::text || tag == Tag::expression);
  }
  return has_only_strings ? unlikely : likely;
}

/// Returns whether an undecided argument is written as nested blocks.
inline bool is_assumed_blocks(const char* item) {
  const BlockLikeness likeness = likeness_of(value_of_argument(item));
  if (likeness == BlockLikeness::impossible) return false;
  const std::string_view name = text_of(item);

  if (grammar::has_word("annotations data keepers labels parameters tags triggers variables vars",
                        name) &&
      read_node(value_of_argument(item)).tag == Tag::object)
    return false;
  return likeness == BlockLikeness::likely || grammar::has_word("features timeouts", name);
}

/// Converts a JSON value that stands for blocks into block nodes. Their arguments are undecided in
/// turn.
class BlockExpansion {
 public:
  /// @param item an argument of `block` whose likeness is not `impossible`
  BlockExpansion(const char* block, const char* item) {
    append_blocks(*grammar::unlisted_block(*read_head(block).row), text_of(item), {},
                  value_of_argument(item));
  }

  [[nodiscard]] const char* begin() const noexcept { return tape_.data(); }
  [[nodiscard]] const char* end() const noexcept { return tape_.at(tape_.size()); }

 private:
  void append_blocks(const grammar::BlockType& row, std::string_view type, Labels labels,
                     const char* value) {
    const Node node = read_node(value);
    if (node.tag != Tag::list && node.tag != Tag::object) return;
    const bool needs_label = labels.size() < row.labels.size();
    if (node.tag == Tag::object && !needs_label) return append_block(row, type, labels, value);
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
      if (!needs_label) {
        append_block(row, type, labels, p);
      } else if (node.tag == Tag::list) {
        append_blocks(row, type, labels, p);
      } else {
        const std::string_view label = text_of(exchange_value(p, after_value(p)));
        append_blocks(row, type, {&label, 1}, p);
      }
    }
  }

  void append_block(const grammar::BlockType& row, std::string_view type, Labels labels,
                    const char* body) {
    const std::size_t at = tape_.size();
    append_block_head(tape_, row, text::KeyText::from_text(type), labels, no_location);
    append_items(row, body);
    Node node = read_node(tape_.at(at));
    node.size = node_size(tape_.size() - at - sizeof node);
    write_node(tape_.at(at), node);
  }

  /// @param body an object, or a list of objects that form one body
  void append_items(const grammar::BlockType& row, const char* body) {
    const Tag tag = read_node(body).tag;
    if (tag != Tag::list && tag != Tag::object) return;
    for (const char* p = body + sizeof(Node); p != after_value(body); p = after_value(p)) {
      if (tag == Tag::list) {
        append_items(row, p);
        continue;
      }
      const std::string_view name = text_of(exchange_value(p, after_value(p)));
      const auto size = static_cast<std::size_t>(after_value(p) - p);
      const grammar::BlockType* nested = grammar::find_block(row, name);
      if (name == comment_property) {
        tape_.append(Node{Tag::comment, verbatim, 0, node_size(size)}, {p, size});
      } else if (nested != nullptr && likeness_of(p) != BlockLikeness::impossible) {
        append_blocks(*nested, name, {}, p);
      } else {
        append_argument_name(tape_, text::KeyText::from_text(name), grammar::reading_of(row, name));
        tape_.append(p, size);
      }
    }
  }

  Tape tape_{};
};

/// Decides which arguments of one block are written as nested blocks.
class AssumedBlocks {
 public:
  /// @param block a block, or null for a file
  explicit AssumedBlocks(const char* block) noexcept : block_(block) {}

  [[nodiscard]] bool contains(const char* item) {
    const char* value = value_of_argument(item);
    if (block_ == nullptr || read_node(value).tag < Tag::list ||
        (read_node(item).flags & never_blocks) != 0)
      return false;
    if (is_built_in_block(block_, item)) return likeness_of(value) != BlockLikeness::impossible;
    return is_undecided(block_, item) && (is_assumed_blocks(item) || is_repeated(item));
  }

  /// Returns whether a name occurs twice or is also generated by a `dynamic` block, as only blocks
  /// can be.
  [[nodiscard]] bool is_repeated(const char* item) {
    if (names_.empty()) collect_names();
    std::size_t first = 0;
    for (std::size_t last = names_.size(); first != last;) {
      const std::size_t middle = first + (last - first) / 2;
      if (text_of(names_[middle]) < text_of(item)) {
        first = middle + 1;
      } else {
        last = middle;
      }
    }
    return first + 1 < names_.size() && text_of(names_[first + 1]) == text_of(item) &&
           likeness_of(value_of_argument(item)) != BlockLikeness::impossible;
  }

 private:
  void collect_names() {
    const char* first = block_ + read_head(block_).items;
    for (const char* item = first; item != after_item(block_); item = after_item(item)) {
      if (read_node(item).tag == Tag::argument) names_.push_back(item);
      if (read_node(item).tag == Tag::block && read_head(item).row == &grammar::dynamic_block)
        names_.push_back(after_value(type_of_block(item)));
    }
    sort_by_text(names_);
  }

  const char* block_;
  PlainArray<const char*> names_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
