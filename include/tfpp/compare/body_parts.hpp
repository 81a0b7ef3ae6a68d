// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/readings.hpp>
#include <tfpp/model/body_store.hpp>
#include <tfpp/model/comment_lines.hpp>
#include <tfpp/model/placement.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Presents a body as named parts, whether its nested blocks are stored as blocks or as values.
namespace tfpp {
inline namespace v1 {
namespace detail {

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
  const char* at = nullptr;
  /// Whether native syntax or a schema says that the value does not represent blocks.
  bool is_data = false;

  [[nodiscard]] bool generates() const noexcept { return kind >= Kind::generator; }
};

/// The comments, arguments and nested blocks of a body. The body may come from a block, or from the
/// value that a provider's nested block is loaded as: an object, or a list of objects to
/// concatenate.
class BodyParts {
 public:
  /// Ignores comments unless `with_comments` is true.
  explicit BodyParts(bool with_comments) noexcept : with_comments_(with_comments) {}

  /// Adds the items in `[item, end)`, which belong to a body of the given row.
  void add_items(const char* item, const char* end, const grammar::BlockType& row) {
    for (; item != end; item = after_item(item)) {
      const Node node = read_node(item);
      if (node.tag == Tag::comment) {
        if (with_comments_) comments_.add_item(item);
      } else if (node.tag == Tag::argument) {
        add_argument({text_of(item, node), BodyPart::Kind::value,
                      static_cast<grammar::Reading>(node.aux & 0xFFU), value_of_argument(item),
                      (node.flags & never_blocks) != 0},
                     row);
      } else if (read_head(item).row == &grammar::dynamic_block && node.aux == 1) {
        const char* generated = after_value(type_of_block(item));
        parts_.push_back({text_of(generated), BodyPart::Kind::generator, {}, item});
      } else {
        parts_.push_back({text_of(type_of_block(item)), BodyPart::Kind::block, {}, item});
      }
    }
  }
  void add_block(const char* block) {
    const BlockHead head = read_head(block);
    add_items(block + head.items, after_item(block), *head.row);
  }

  /// Adds the members of a value that represents a body of the given row.
  void add_value(const char* value, const grammar::BlockType& row) {
    const Node node = read_node(value);
    if (node.tag == Tag::list) {
      for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p))
        add_value(p, row);
    }
    if (node.tag != Tag::object) return;
    for (const char* key = value + sizeof node; key != after_value(value);) {
      const char* member = after_value(key);
      add_member(text_of(key), member, row);
      key = after_value(member);
    }
  }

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
  void add_member(std::string_view name, const char* value, const grammar::BlockType& row) {
    if (name == comment_property) {
      if (with_comments_) comments_.add_value(value);
    } else {
      add_argument({name, BodyPart::Kind::value, grammar::reading_of(row, name), value}, row);
    }
  }
  void add_argument(const BodyPart& part, const grammar::BlockType& row) {
    if (part.name == grammar::dynamic_block.name && !part.is_data &&
        row.content == grammar::Content::provider_schema)
      return add_generators(part.at);
    parts_.push_back(part);
  }

  /// Adds the blocks in a `dynamic` member, which is an object keyed by the generated block type.
  void add_generators(const char* value) {
    const Node node = read_node(value);
    if (node.tag == Tag::list) {
      for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p))
        add_generators(p);
    } else if (node.tag == Tag::object) {
      for (const char* key = value + sizeof node; key != after_value(value);) {
        const char* member = after_value(key);
        parts_.push_back({text_of(key), BodyPart::Kind::generator_value, {}, member});
        key = after_value(member);
      }
    } else {
      parts_.push_back({grammar::dynamic_block.name, BodyPart::Kind::value, {}, value});
    }
  }

  PlainArray<BodyPart> parts_{};
  CommentLines comments_{};
  bool with_comments_;
};

/// A nested block, in either of its stored forms.
struct BodyElement {
  /// The block node, or the value that represents the block's body.
  const char* at = nullptr;
  /// The grammar row of the block.
  const grammar::BlockType* row = nullptr;
  bool is_block = false;
  bool generates = false;
  std::uint8_t label_count = 0;
  /// The string nodes of the labels.
  const char* labels[max_labels] = {};

  void add_to(BodyParts& parts) const {
    if (is_block) {
      parts.add_block(at);
    } else {
      parts.add_value(at, *row);
    }
  }
};

/// Returns a label as it is written in JSON. A block's label is literal, but an object key that
/// acts as a label was stored as a template and must be converted back.
inline std::string written_label(const BodyElement& element, std::size_t label) {
  const Node node = read_node(element.labels[label]);
  const std::string_view text = text_of(element.labels[label], node);
  std::string out;
  const bool is_plain = node.tag == Tag::text && (node.flags & text::template_escape) == 0;
  if (element.is_block || is_plain || (node.flags & (verbatim | is_template)) != 0) {
    out = text;
  } else if (node.tag == Tag::expression) {
    out.append("${").append(text).append("}");
  } else {
    text::append_template_escaped(out, text);
  }
  return out;
}

/// Compares labels lexicographically and returns a negative, zero or positive number.
inline int compare_labels(const BodyElement& a, const BodyElement& b) {
  const auto is_plain = [](const char* label) {
    const Node node = read_node(label);
    return node.tag == Tag::text && (node.flags & text::template_escape) == 0;
  };
  for (std::size_t i = 0; i < a.label_count && i < b.label_count; ++i) {
    const int order = is_plain(a.labels[i]) && is_plain(b.labels[i])
                          ? text_of(a.labels[i]).compare(text_of(b.labels[i]))
                          : written_label(a, i).compare(written_label(b, i));
    if (order != 0) return order;
  }
  return int{a.label_count} - int{b.label_count};
}

/// Expands the parts that share a name into the sequence of blocks that they represent.
class BodyElements {
 public:
  /// @param row the grammar row of the blocks
  /// @param labels the number of labels per block
  BodyElements(const grammar::BlockType& row, std::size_t labels) : row_(&row), labels_(labels) {}

  /// Adds the blocks of a part. Returns false if the part is a value that cannot represent blocks.
  bool add(const BodyPart& part) {
    BodyElement element{.row = row_};
    switch (part.kind) {
      case BodyPart::Kind::value:
        return !part.is_data && add_labeled(part.at, element);
      case BodyPart::Kind::generator_value:
        element.row = &grammar::dynamic_block;
        element.generates = true;
        return add_bodies(part.at, element);
      case BodyPart::Kind::generator:
        element.generates = true;
        break;
      case BodyPart::Kind::block: {
        const char* label = type_of_block(part.at);
        for (; element.label_count != read_node(part.at).aux; ++element.label_count)
          element.labels[element.label_count] = label = after_value(label);
        break;
      }
    }
    element.at = part.at;
    element.row = read_head(part.at).row;
    element.is_block = true;
    elements_.push_back(element);
    return true;
  }

  [[nodiscard]] const PlainArray<BodyElement>& elements() const noexcept { return elements_; }
  /// Groups the elements by label, unless their order matters across labels.
  template <class Element = BodyElement>
  void sort() {
    if (row_->ordered) return;
    detail::sort(elements_,
                 [](const Element& a, const Element& b) { return compare_labels(a, b) < 0; });
  }

 private:
  bool add_labeled(const char* value, const BodyElement& element) {
    const Node node = read_node(value);
    if (element.label_count == labels_) return add_bodies(value, element);
    if (node.tag == Tag::list) {
      for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
        if (read_node(p).tag != Tag::object || !add_labeled(p, element)) return false;
      }
      return true;
    }
    if (node.tag != Tag::object) return false;
    for (const char* key = value + sizeof node; key != after_value(value);) {
      const char* member = after_value(key);
      BodyElement labeled = element;
      labeled.labels[labeled.label_count++] = key;
      if (row_ == &grammar::provisioner_block)
        labeled.row = &grammar::provisioner_block_of(text_of(key));
      if (!add_labeled(member, labeled)) return false;
      key = after_value(member);
    }
    return true;
  }

  /// Adds a single body or a list of bodies. Null adds nothing.
  bool add_bodies(const char* value, BodyElement element) {
    const Node node = read_node(value);
    if (node.tag == Tag::null) return true;
    if (node.tag == Tag::object) {
      add_body(value, element);
      return true;
    }
    if (node.tag != Tag::list) return false;
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
      if (!is_body(p)) return false;
      add_body(p, element);
    }
    return true;
  }
  void add_body(const char* value, BodyElement element) {
    element.at = value;
    elements_.push_back(element);
  }

  /// Returns whether a list element can represent a body. Null represents an empty body.
  static bool is_body(const char* value) noexcept {
    const Node node = read_node(value);
    if (node.tag != Tag::list) return node.tag == Tag::object || node.tag == Tag::null;
    for (const char* p = value + sizeof node; p != after_value(value); p = after_value(p)) {
      if (read_node(p).tag != Tag::object) return false;
    }
    return true;
  }

  const grammar::BlockType* row_;
  std::size_t labels_;
  PlainArray<BodyElement> elements_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
