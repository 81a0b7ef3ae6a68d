// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/tables/files.hpp>
#include <tfpp/api/language/syntax/precedence.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text/key_text.hpp>
#include <tfpp/impl/base/text/short_text.hpp>
#include <tfpp/impl/base/text/text_scan.hpp>
#include <tfpp/impl/document/expr/marks.hpp>
#include <tfpp/impl/document/expr/suspects.hpp>
#include <tfpp/impl/document/tape/node.hpp>
#include <tfpp/impl/document/tape/node_range.hpp>

#include <bit>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <source_location>
#include <string_view>

// What a cursor returns points into the tape, but g++ assumes that it points into the cursor.
TFPP_SAVE_WARNINGS
TFPP_IGNORE_DANGLING_REFERENCES

/// Typed positions on a tape. A cursor is the size of a pointer, is passed by value, and is valid
/// until its tape changes. A default-constructed cursor is null and converts to `false`.
///
///     for (const ArgumentRef argument : block.items().arguments())
///       for (const auto [key, value] : argument.value().members()) use(key.text(), value);
namespace tfpp::detail {

class ArgumentRef;
class BlockRef;
class CommentRef;
class ItemRef;
class Items;
class ValueRef;
struct MemberRef;

/// Any node. Use it for a position that may be a value, a key, a label or an item.
class NodeRef {
 public:
  NodeRef() = default;
  explicit NodeRef(NodeBytes bytes) noexcept : at_(bytes.first) {}

  explicit operator bool() const noexcept { return at_ != nullptr; }
  [[nodiscard]] Tag tag() const noexcept { return read_node(at_).tag; }

  // These return a null cursor if this one is null, or if the node is of another kind.

  [[nodiscard]] ValueRef as_value() const noexcept;
  [[nodiscard]] ArgumentRef as_argument() const noexcept;
  [[nodiscard]] BlockRef as_block() const noexcept;
  [[nodiscard]] CommentRef as_comment() const noexcept;

  /// Returns whether `inner` is this node or a part of it.
  [[nodiscard]] bool contains(NodeRef inner) const noexcept {
    return inner.at_ >= at_ && inner.at_ < at_ + byte_size();
  }
  /// Returns the space that the node and its parts take.
  [[nodiscard]] std::size_t byte_size() const noexcept {
    return static_cast<std::size_t>((tag() < Tag::comment ? after_value(at_) : after_item(at_)) -
                                    at_);
  }
  /// Returns whether both nodes are stored identically. If not, they may still mean the same.
  [[nodiscard]] bool is_copy_of(NodeRef other) const noexcept { return bytes() == other.bytes(); }
  /// Returns false if no string, expression or label in the node contains `part`. Names that are
  /// string literals are not searched.
  [[nodiscard]] bool may_hold_text(std::string_view part) const noexcept {
    return bytes().contains(part);
  }
  /// Identifies the node, for example in a hash table.
  [[nodiscard]] const void* id() const noexcept { return at_; }
  [[nodiscard]] std::string_view bytes() const noexcept { return {at_, byte_size()}; }
  [[nodiscard]] const char* first_byte() const noexcept { return at_; }

  /// Cursors compare by position. A node precedes its parts.
  friend bool operator==(NodeRef a, NodeRef b) noexcept { return a.at_ == b.at_; }
  friend auto operator<=>(NodeRef a, NodeRef b) noexcept { return a.at_ <=> b.at_; }

 protected:
  [[nodiscard]] bool has(std::uint8_t flags) const noexcept {
    return (read_node(at_).flags & flags) != 0;
  }

  const char* at_ = nullptr;  // NOLINT(misc-non-private-member-variables-in-classes)
};

struct NodeHash {
  std::size_t operator()(NodeRef node) const noexcept {
    return reinterpret_cast<std::uintptr_t>(node.id());
  }
};

/// A value, the key of a member, or the type or a label of a block.
class ValueRef : public NodeRef {
 public:
  using NodeRef::NodeRef;
  ValueRef() = default;

  [[nodiscard]] bool is_null() const noexcept { return tag() == Tag::null; }
  /// Returns true for a string, including a raw one, which may be a template.
  [[nodiscard]] bool is_text() const noexcept { return tag() == Tag::text; }
  [[nodiscard]] bool is_expression() const noexcept { return tag() == Tag::expression; }
  [[nodiscard]] bool is_list() const noexcept { return tag() == Tag::list; }
  [[nodiscard]] bool is_object() const noexcept { return tag() == Tag::object; }
  [[nodiscard]] bool is_compound() const noexcept { return tag() >= Tag::list; }
  /// Returns whether the value came from `raw`, so that its template markers are never escaped.
  [[nodiscard]] bool is_verbatim() const noexcept { return has(ValueFlag::verbatim); }
  /// Returns true unless the value has characters, elements or members.
  [[nodiscard]] bool empty() const noexcept { return read_node(at_).size == 0; }

  /// Returns whether a boolean is true.
  [[nodiscard]] bool is_true() const noexcept { return has(BooleanFlag::is_true); }

  [[nodiscard]] DataNote data_note() const noexcept {
    return tag() <= Tag::text ? static_cast<DataNote>(read_node(at_).aux & data_note_mask)
                              : DataNote::none;
  }
  /// For a number from YAML that Terraform would spell differently, returns its file and line. If a
  /// message may quote the number, a line break and Terraform's spelling follow. Any other value
  /// gives an empty view. The node holds this text because a value outlives its file.
  [[nodiscard]] std::string_view yaml_place() const noexcept {
    const Node node = read_node(at_);
    return {after_value(at_, node) - place_bytes(node), place_bytes(node)};
  }

  /// Returns the characters of a string, a number or an expression.
  [[nodiscard]] std::string_view text() const noexcept {
    Node node = read_node(at_);
    if (node.tag == Tag::number) [[unlikely]]
      node.size -= place_bytes(node);
    return text_of(at_, node);
  }
  /// Returns whether `text()` has characters that a JSON string must escape.
  [[nodiscard]] bool needs_json_escape() const noexcept { return has(text::json_escape); }
  /// Returns whether a string has `${` or `%{`, and a template must escape them.
  [[nodiscard]] bool needs_template_escape() const noexcept { return has(text::template_escape); }
  /// Returns whether a key is known to be an ASCII identifier.
  [[nodiscard]] bool is_ascii_name() const noexcept { return has(NameFlag::is_ascii); }
  /// Returns whether this key or block type introduces the content of a `dynamic` block, and a
  /// function has built that content. The address of `text()` then identifies its binary.
  [[nodiscard]] bool is_filled_content() const noexcept {
    return has(NameFlag::is_static) && !is_ascii_name() &&
           text() == grammar::dynamic_content_block.name;
  }
  /// Returns a key or block type for use in a copy, of which `is_filled_content` says the same.
  [[nodiscard]] text::KeyText as_key() const noexcept {
    return is_filled_content() ? text::KeyText::from_marked_identifier(text())
                               : text::KeyText::from_text(text());
  }

  /// Returns what a string or expression is suspected of.
  [[nodiscard]] Suspects suspects() const noexcept { return read_node(at_).aux & Suspect::any; }
  [[nodiscard]] bool is_suspected_of(Suspects kind) const noexcept {
    return (suspects() & kind) == kind;
  }

  /// Returns whether this is an expression that is stored as template text.
  [[nodiscard]] bool is_template() const noexcept { return has(ExpressionFlag::is_template); }
  /// Returns the precedence of an expression.
  [[nodiscard]] Precedence precedence() const noexcept {
    return static_cast<Precedence>(read_node(at_).aux & ~Suspect::any);
  }
  /// Returns whether the values have one tag, and agree in `is_verbatim` and `is_template`.
  [[nodiscard]] bool has_form_of(ValueRef other) const noexcept {
    const Node a = read_node(at_);
    const Node b = read_node(other.at_);
    return a.tag == b.tag &&
           ((a.flags ^ b.flags) & (ValueFlag::verbatim | ExpressionFlag::is_template)) == 0;
  }

  /// Returns whether the value or any part of it is an expression or came from `raw`.
  [[nodiscard]] bool has_expression_or_verbatim() const noexcept {
    // Parts follow the header of their parent, so no recursion is needed.
    for (const char *at = at_, *end = after_value(at_); at != end;) {
      const Node node = read_node(at);
      if (node.tag == Tag::expression || (node.flags & ValueFlag::verbatim) != 0) return true;
      at = node.tag >= Tag::list ? at + sizeof node : after_value(at, node);
    }
    return false;
  }

  /// Returns how deeply lists and objects are nested: 0 for other values.
  [[nodiscard]] std::uint16_t depth() const noexcept {
    return is_compound() ? read_node(at_).aux : std::uint16_t{0};
  }
  /// Returns the elements of a list. The range is empty for other values.
  [[nodiscard]] NodeRange<ValueRef> elements() const noexcept { return parts_if(is_list()); }
  /// Returns the elements of a list, or any other value as the only element.
  [[nodiscard]] NodeRange<ValueRef> elements_or_self() const noexcept {
    return {is_list() ? at_ + sizeof(Node) : at_, after_value(at_)};
  }
  /// Returns the members of an object. The range is empty for other values.
  [[nodiscard]] NodeRange<MemberRef> members() const noexcept;
  /// Returns the members from the first whose key is an expression or has the text `name`. Loops
  /// that fill a large object spend most of their time here.
  [[nodiscard]] NodeRange<MemberRef> members_from(std::string_view name) const noexcept;
  /// Returns the elements of a list, or the keys and values of an object in turn.
  [[nodiscard]] NodeRange<ValueRef> parts() const noexcept { return parts_if(is_compound()); }
  /// Returns the value of the first member whose key has the text `name`, or a null cursor.
  [[nodiscard]] ValueRef member(std::string_view name) const noexcept;

 private:
  friend NodeRange<ValueRef>;
  static const char* after(const char* at) noexcept { return after_value(at); }

  [[nodiscard]] NodeRange<ValueRef> parts_if(bool has_parts) const noexcept {
    const char* const first = at_ + sizeof(Node);
    return {first, has_parts ? first + read_node(at_).size : first};
  }
};

/// A member of an object.
struct MemberRef {
  MemberRef() = default;
  explicit MemberRef(NodeBytes bytes) noexcept
      : key(bytes), value(NodeBytes{after_value(bytes.first)}) {}

  ValueRef key{};
  ValueRef value{};

 private:
  friend NodeRange<MemberRef>;
  static const char* after(const char* at) noexcept { return after_value(after_value(at)); }
};

/// An argument, a block or a comment.
class ItemRef : public NodeRef {
 public:
  using NodeRef::NodeRef;
  ItemRef() = default;

  /// Returns the name of an argument or the type of a block. It is empty for a comment.
  [[nodiscard]] std::string_view name() const noexcept {
    const Tag own = tag();
    if (own == Tag::comment) return {};
    return text_of(own == Tag::block ? type_of_block(at_) : at_);
  }

 private:
  template <class Ref>
  friend class NodeRange;
  static const char* after(const char* at) noexcept { return after_item(at); }
};

class ArgumentRef : public ItemRef {
 public:
  static constexpr Tag only_tag = Tag::argument;
  using ItemRef::ItemRef;
  ArgumentRef() = default;

  [[nodiscard]] std::string_view name() const noexcept { return text_of(at_); }
  /// Returns whether the name is known to be an ASCII identifier.
  [[nodiscard]] bool is_ascii_name() const noexcept { return has(NameFlag::is_ascii); }
  /// Returns the lowest byte of the name's `text::hash`.
  [[nodiscard]] unsigned name_hash() const noexcept { return read_node(at_).aux >> 8U; }
  [[nodiscard]] ValueRef value() const noexcept {
    return ValueRef(NodeBytes{value_of_argument(at_)});
  }
  /// Returns how Terraform reads the value.
  [[nodiscard]] grammar::Reading reading() const noexcept {
    return static_cast<grammar::Reading>(read_node(at_).aux & 0xFFU);
  }
  /// Returns whether a call in the program set the whole argument.
  [[nodiscard]] bool is_built() const noexcept { return detail::is_known(where()); }
  /// Returns that call, or an empty location.
  [[nodiscard]] std::source_location where() const noexcept {
    std::source_location out;
    if (has(ArgumentFlag::has_location))
      std::memcpy(static_cast<void*>(&out), value_of_argument(at_) - sizeof out, sizeof out);
    return out;
  }
  /// Returns whether the program or `conform` made the argument, even if its location is empty.
  [[nodiscard]] bool has_location() const noexcept { return has(ArgumentFlag::has_location); }
  /// Returns whether a schema or native syntax says that the value represents no nested blocks.
  [[nodiscard]] bool is_never_blocks() const noexcept { return has(ArgumentFlag::never_blocks); }
  /// Returns whether a schema says that native syntax may spell the value as nested blocks.
  [[nodiscard]] bool has_block_syntax() const noexcept {
    return has(ArgumentFlag::may_be_blocks) && has(ArgumentFlag::is_known);
  }
  /// Returns whether a schema or the built-in table says that this is an attribute that looks like
  /// nested blocks. Each object in its value must then have all members.
  [[nodiscard]] bool looks_like_blocks() const noexcept { return has(ArgumentFlag::is_known); }
  /// Returns whether a schema or native syntax says that this is an argument.
  [[nodiscard]] bool is_known() const noexcept {
    return has(ArgumentFlag::is_known | ArgumentFlag::never_blocks);
  }
  /// Returns whether the argument was a member of data, from which nothing else is known.
  [[nodiscard]] bool is_from_data() const noexcept {
    return has(ArgumentFlag::may_be_blocks) && !is_known();
  }
  /// Returns whether C++ code, a schema or native syntax made this an argument. If not, it came
  /// from JSON, where it may stand for nested blocks.
  [[nodiscard]] bool is_decided() const noexcept {
    return has(ArgumentFlag::has_location | ArgumentFlag::is_known | ArgumentFlag::never_blocks);
  }
};

class CommentRef : public ItemRef {
 public:
  static constexpr Tag only_tag = Tag::comment;
  using ItemRef::ItemRef;
  CommentRef() = default;

  /// Returns the value of a comment that holds data, or a null cursor if it holds text.
  [[nodiscard]] ValueRef value() const noexcept {
    return ValueRef(NodeBytes{has(CommentFlag::holds_value) ? at_ + sizeof(Node) : nullptr});
  }
  /// Returns the text of a comment that has no `value()`.
  [[nodiscard]] std::string_view text() const noexcept {
    return text_of(at_).substr(has(CommentFlag::has_numbers) ? sizeof(CommentNumbers) : 0);
  }
  [[nodiscard]] Attachment attachment() const noexcept {
    return static_cast<Attachment>(read_node(at_).flags & CommentFlag::attachment);
  }
  [[nodiscard]] CommentOrigin origin() const noexcept {
    return {static_cast<CommentOrigin::Kind>(read_node(at_).aux), numbers().line};
  }
  /// Returns the path that `text()` starts with, if it has one. A colon and a space follow it.
  [[nodiscard]] std::string_view path() const noexcept {
    if (attachment() < Attachment::next_argument) return {};
    return text().substr(0, text().find(": "));
  }
  /// Returns `text()` without `path()`.
  [[nodiscard]] std::string_view own_text() const noexcept {
    return text().substr(path().empty() ? 0 : path().size() + 2);
  }
  /// For a comment inside a value, counts the elements that start and the brackets that close
  /// before it.
  [[nodiscard]] std::size_t elements_before() const noexcept { return numbers().position; }

 private:
  [[nodiscard]] CommentNumbers numbers() const noexcept {
    CommentNumbers out;
    if (has(CommentFlag::has_numbers))
      std::memcpy(static_cast<void*>(&out), at_ + sizeof(Node), sizeof out);
    return out;
  }
};

class BlockRef : public ItemRef {
 public:
  static constexpr Tag only_tag = Tag::block;
  using ItemRef::ItemRef;
  BlockRef() = default;

  [[nodiscard]] std::string_view type() const noexcept { return text_of(type_of_block(at_)); }
  /// Returns the node that holds `type()`.
  [[nodiscard]] ValueRef type_node() const noexcept {
    return ValueRef(NodeBytes{type_of_block(at_)});
  }
  [[nodiscard]] std::size_t label_count() const noexcept { return read_node(at_).aux; }
  [[nodiscard]] NodeRange<ValueRef> labels() const noexcept {
    return {after_value(type_of_block(at_)), after_labels()};
  }
  /// Returns the `ScopeNotes` of a top-level block, as pairs of strings. They are never written.
  [[nodiscard]] NodeRange<MemberRef> notes() const noexcept {
    return {after_labels(), at_ + read_head(at_).items};
  }
  /// Returns the label at `index`, or an empty string if there is none.
  [[nodiscard]] std::string_view label(std::size_t index) const noexcept {
    if (index >= label_count()) return {};
    const char* word = type_of_block(at_);
    for (++index; index > 0; --index) word = after_value(word);
    return text_of(word);
  }
  [[nodiscard]] const grammar::BlockType& row() const noexcept { return *read_head(at_).row; }
  [[nodiscard]] Origin origin() const noexcept {
    if (has(BlockFlag::is_loaded)) return Origin::loaded;
    return detail::is_known(read_head(at_).where) ? Origin::built : Origin::derived;
  }
  [[nodiscard]] bool is_built() const noexcept { return origin() == Origin::built; }
  /// Returns whether the writer rejects the block if it is incomplete.
  [[nodiscard]] bool must_be_finished() const noexcept {
    return origin() != Origin::derived && !has(BlockFlag::may_be_unfinished);
  }
  /// Returns the call that made a built block. Use it only for messages: one function gives the
  /// same location to all its blocks.
  [[nodiscard]] std::source_location where() const noexcept {
    return has(BlockFlag::is_loaded) ? std::source_location() : read_head(at_).where;
  }
  [[nodiscard]] Items items() const noexcept;

  /// Returns the next block of the same body, or a null cursor, without visiting the items between.
  [[nodiscard]] BlockRef next_block() const noexcept {
    const std::uint32_t distance = next_of_block(at_);
    return BlockRef(NodeBytes{distance == 0 ? nullptr : at_ + distance});
  }
  /// Returns whether the block has nested blocks of type `dynamic`.
  [[nodiscard]] bool generates_blocks() const noexcept { return has(BlockFlag::generates_blocks); }
  /// Returns whether a schema defines the type as a nested block.
  [[nodiscard]] bool is_known() const noexcept { return has(BlockFlag::is_known); }
  /// Returns whether the block is written in an array even if it is the only one of its type.
  [[nodiscard]] bool is_in_array() const noexcept { return has(BlockFlag::in_array); }

 private:
  [[nodiscard]] const char* after_labels() const noexcept {
    if (!has(BlockFlag::has_notes)) return at_ + read_head(at_).items;
    const char* word = type_of_block(at_);
    for (std::size_t i = 0; i <= label_count(); ++i) word = after_value(word);
    return word;
  }
};

/// Consecutive items, such as the body of a block.
class Items : public NodeRange<ItemRef> {
 public:
  using NodeRange::NodeRange;

  [[nodiscard]] NodeRange<ArgumentRef> arguments() const noexcept { return {first_, end_}; }
  [[nodiscard]] NodeRange<BlockRef> blocks() const noexcept { return {first_, end_}; }
  [[nodiscard]] NodeRange<CommentRef> comments() const noexcept { return {first_, end_}; }

  /// Returns the node that corresponds to `node` of `original`, of which these items are a copy.
  [[nodiscard]] NodeRef counterpart(Items original, NodeRef node) const noexcept {
    return NodeRef(NodeBytes{bytes().data() + (node.first_byte() - original.bytes().data())});
  }

  /// Returns whether a node at any depth is stored like `node`.
  [[nodiscard]] bool has_copy_of(NodeRef node) const noexcept {
    return may_hold_text(node.bytes());
  }
  /// See `NodeRef::may_hold_text`.
  [[nodiscard]] bool may_hold_text(std::string_view part) const noexcept {
    return bytes().contains(part);
  }
  /// Returns false if no string or expression is suspect or holds a mark. This searches for one
  /// rare byte, which is several times faster than visiting the nodes.
  [[nodiscard]] bool may_hold_marks_or_suspects() const noexcept {
    constexpr std::size_t in_header = std::endian::native == std::endian::little ? 3 : 0;
    const std::string_view all = bytes();
    for (std::size_t at = in_header; (at = all.find(any_mark[0], at)) != std::string_view::npos;
         ++at) {
      const Tag tag = read_node(all.data() + at - in_header).tag;
      if (tag == Tag::text || tag == Tag::expression || all.substr(at).starts_with(any_mark))
        return true;
    }
    return false;
  }

  // The parts of this range around one of its items. A null `item` stands for the end.

  [[nodiscard]] Items before(ItemRef item) const noexcept {
    return {first_, item ? item.first_byte() : end_};
  }
  [[nodiscard]] Items from(ItemRef item) const noexcept {
    return {item ? item.first_byte() : end_, end_};
  }
  [[nodiscard]] Items after(ItemRef item) const noexcept {
    return {item ? after_item(item.first_byte()) : end_, end_};
  }

  /// Returns the first argument or block called `name`, or a null cursor. Takes linear time.
  [[nodiscard]] ItemRef find(std::string_view name) const noexcept {
    for (const char* item = first_; item != end_;) {
      const Node node = read_node(item);
      if (node.tag == Tag::argument) {
        if (node.size == name.size() && text::same_name(text_of(item, node), name))
          return ItemRef(NodeBytes{item});
        item = value_of_argument(item, node);
      } else if (node.tag == Tag::block && text::same_name(text_of(type_of_block(item)), name)) {
        return ItemRef(NodeBytes{item});
      }
      // Values, blocks and comments all store the size of their payload.
      item += sizeof node + read_node(item).size;
    }
    return {};
  }
  /// Like `find`, but finds only arguments.
  [[nodiscard]] ArgumentRef argument(std::string_view name) const noexcept {
    ItemRef item = find(name);
    while (item && item.tag() != Tag::argument) item = after(item).find(name);
    return item.as_argument();
  }
  /// Returns the value of `argument(name)`, or a null cursor.
  [[nodiscard]] ValueRef value(std::string_view name) const noexcept {
    const ArgumentRef found = argument(name);
    return found ? found.value() : ValueRef();
  }
  /// Like `find`, but finds only blocks.
  [[nodiscard]] BlockRef block(std::string_view type) const noexcept {
    ItemRef item = find(type);
    while (item && item.tag() != Tag::block) item = after(item).find(type);
    return item.as_block();
  }
};

inline ValueRef NodeRef::as_value() const noexcept {
  return ValueRef(NodeBytes{at_ != nullptr && tag() < Tag::comment ? at_ : nullptr});
}
inline ArgumentRef NodeRef::as_argument() const noexcept {
  return ArgumentRef(NodeBytes{at_ != nullptr && tag() == Tag::argument ? at_ : nullptr});
}
inline BlockRef NodeRef::as_block() const noexcept {
  return BlockRef(NodeBytes{at_ != nullptr && tag() == Tag::block ? at_ : nullptr});
}
inline CommentRef NodeRef::as_comment() const noexcept {
  return CommentRef(NodeBytes{at_ != nullptr && tag() == Tag::comment ? at_ : nullptr});
}

inline NodeRange<MemberRef> ValueRef::members() const noexcept {
  const char* const first = at_ + sizeof(Node);
  return {first, is_object() ? first + read_node(at_).size : first};
}
TFPP_FLATTEN inline NodeRange<MemberRef> ValueRef::members_from(
    std::string_view name) const noexcept {
  const std::string_view all = members().bytes();
  const char* at = all.data();
  const char* const end = at + all.size();
  while (at != end && read_node(at).tag != Tag::expression && !text::same_name(text_of(at), name))
    at = after_value(after_value(at));
  return {at, end};
}
inline ValueRef ValueRef::member(std::string_view name) const noexcept {
  for (const MemberRef each : members_from(name))
    if (each.key.text() == name) return each.value;
  return {};
}

inline Items BlockRef::items() const noexcept {
  return {at_ + read_head(at_).items, at_ + sizeof(Node) + read_node(at_).size};
}

}  // namespace tfpp::detail

TFPP_RESTORE_WARNINGS
