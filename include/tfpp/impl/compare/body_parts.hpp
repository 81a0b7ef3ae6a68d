// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Presents a body as named parts, whether its nested blocks are stored as blocks or as values.
namespace tfpp::detail {

/// A named item of a body.
struct BodyPart {
  enum class Kind : std::uint8_t {
    value,            ///< an argument, or a member of an object that may represent a body
    block,            ///< a nested block of that type
    generator,        ///< a `dynamic` block that generates such blocks
    generator_value,  ///< a `dynamic` block that is stored as a value
  };

  std::string_view name{};
  Kind kind{};
  grammar::Reading reading{};
  /// The value node or block node.
  NodeRef at{};
  /// Whether native syntax or a schema says that the value does not represent blocks.
  bool is_data = false;
  /// Whether native syntax has an argument for this block of a backend.
  bool is_written_as_argument = false;

  [[nodiscard]] bool generates() const noexcept { return kind >= Kind::generator; }
  /// Returns whether `row` says that the order of this list matters although it is read as a set.
  [[nodiscard]] bool is_ordered_in(const grammar::BlockType& row) const noexcept;
};

/// The comments, arguments and nested blocks of a body. The body may come from a block, or from the
/// value that a provider's nested block is loaded as: an object, or a list of objects to
/// concatenate.
class BodyParts {
 public:
  /// Ignores comments unless `with_comments` is true.
  explicit BodyParts(bool with_comments) noexcept : with_comments_(with_comments) {}

  /// Adds items that belong to a body of the given row.
  void add_item(ItemRef item, const grammar::BlockType& row);
  void add_items(Items items, const grammar::BlockType& row);
  void add_block(BlockRef block);

  /// Adds the members of a value that represents a body of the given row.
  void add_value(ValueRef value, const grammar::BlockType& row);

  [[nodiscard]] const CommentLines& comments() const noexcept { return comments_; }
  /// Returns the parts. After `sort()`, they are stably sorted by name.
  [[nodiscard]] const PlainArray<BodyPart>& parts() const noexcept { return parts_; }
  [[nodiscard]] bool empty() const noexcept { return parts_.empty() && comments_.empty(); }
  // A template, so that the sort is compiled only where it is used.
  template <class Part = BodyPart>
  void sort() {
    detail::sort(parts_, [](const Part& a, const Part& b) { return a.name < b.name; });
  }

 private:
  void add_member(std::string_view name, ValueRef value, const grammar::BlockType& row);
  void add_argument(const BodyPart& part, const grammar::BlockType& row);

  /// Adds the blocks in a `dynamic` member, which is an object keyed by the generated block type.
  void add_generators(ValueRef value);

  PlainArray<BodyPart> parts_{};
  CommentLines comments_{};

  bool with_comments_;
};

/// A nested block, in either of its stored forms.
struct BodyElement {
  /// The block node, or the value that represents the block's body.
  NodeRef at{};
  /// The grammar row of the block.
  const grammar::BlockType* row = nullptr;
  bool generates = false;
  std::uint8_t label_count = 0;
  /// The string nodes of the labels.
  ValueRef labels[max_labels] = {};
  /// The argument whose name is the first label, or null. If it is set, `labels[0]` is null.
  ArgumentRef first_label{};

  [[nodiscard]] std::string_view label(std::size_t i) const noexcept {
    return labels[i] ? labels[i].text() : first_label.name();
  }
  [[nodiscard]] bool is_block() const noexcept { return at.tag() == Tag::block; }
  void add_to(BodyParts& parts) const;
};

BodyElement element_of(BlockRef block) noexcept;

/// Returns a label as it is written in JSON. A block's label is literal, but an object key that
/// acts as a label was stored as a template and must be converted back.
std::string written_label(const BodyElement& element, std::size_t label);

/// Compares labels lexicographically and returns a negative, zero or positive number.
int compare_labels(const BodyElement& a, const BodyElement& b);

/// Expands the parts that share a name into the sequence of blocks that they represent.
class BodyElements {
 public:
  /// @param row the grammar row of the blocks
  /// @param labels the number of labels per block
  BodyElements(const grammar::BlockType& row, std::size_t labels) : row_(&row), labels_(labels) {}

  /// Adds the blocks of a part. Returns false if the part is a value that cannot represent blocks.
  bool add(const BodyPart& part);

  [[nodiscard]] const PlainArray<BodyElement>& elements() const noexcept { return elements_; }
  /// Groups the elements by label, unless their order matters across labels.
  template <class Element = BodyElement>
  void sort() {
    if (row_->ordered) return;
    detail::sort(elements_,
                 [](const Element& a, const Element& b) { return compare_labels(a, b) < 0; });
  }

 private:
  bool add_block(BlockRef block);
  bool add_labeled(ValueRef value, const BodyElement& element);

  /// Adds a single body or a list of bodies. Null adds nothing.
  bool add_bodies(ValueRef value, BodyElement element);

  /// Returns whether a list element can represent a body. Null represents an empty body.
  static bool is_body(ValueRef value) noexcept;

  const grammar::BlockType* row_;
  std::size_t labels_;
  PlainArray<BodyElement> elements_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/compare/body_parts.ipp>
#endif
