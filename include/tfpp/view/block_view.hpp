// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/view/typed_copy.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/view/value_reader.hpp>

#include <cstddef>
#include <cstdint>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

/// The view layer: read-only access to blocks and values.
///
/// In: a document or a standalone block, either built or loaded. Out: non-owning views of its
/// blocks (`BlockView`) and values (`ValueReader`), their addresses and paths, and the references
/// between them. A view is a pointer into the tape, so creating one copies nothing.
///
/// This layer never modifies a document or evaluates an expression. It knows nothing about source
/// text or provider schemas.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp {
inline namespace v1 {

namespace detail {
struct ViewHeader {};  // See base/included.hpp.
}  // namespace detail

/// The name and value of an argument.
struct ArgumentView {
  std::string_view name{};
  ValueReader value{};
};

/// A non-owning view of a top-level, nested or standalone block.
///
/// A view is valid until its document or block is modified or destroyed; use `copy` to keep the
/// contents longer. A failed lookup returns an *absent* view, which converts to `false` and acts
/// like an empty block, so lookups can be chained.
///
///     for (const BlockView web : doc.resources("aws_*"))
///       std::cout << web.address() << " " << web.get("ami").value_or("none") << '\n';
///
/// Only the provider's schema says whether `"ebs_block_device": {...}` is an argument or a nested
/// block. Without schemas, the loader stores it as an argument, whereas `.block(...)` stores a
/// block. `blocks(type)` finds both forms. After loading with schemas, or after `conform`, it no
/// longer mistakes an attribute such as `tags` for a block.
class BlockView {
 public:
  BlockView() = default;
  /// Internal. Views the block node at `block`, whose items end at `end`.
  BlockView(const char* block, const char* end) noexcept
      : node_(block), end_(end), row_(detail::read_head(block).row) {}
  explicit BlockView(const char* block) noexcept : BlockView(block, detail::after_item(block)) {}
  /// Views a block or body that is not part of a document.
  BlockView(const detail::BodyStore& body) noexcept;  // NOLINT(google-explicit-constructor)

  /// Returns false if the view is absent.
  [[nodiscard]] bool exists() const noexcept { return node_ != nullptr; }
  /// Returns `exists()`, so that a lookup can be tested with `if`.
  explicit operator bool() const noexcept { return exists(); }

  /// Returns the block type, such as `resource` or `lifecycle`. A plain `Body` has an empty type.
  [[nodiscard]] std::string_view type() const noexcept {
    return form_ == TextForm::block && exists() ? detail::text_of(detail::type_of_block(node_))
                                                : name_;
  }
  /// Returns the labels in order.
  ///
  ///     doc.at("aws_instance.web").labels();  // {"aws_instance", "web"}
  [[nodiscard]] std::vector<std::string_view> labels() const;
  /// Returns the number of labels: 2 for a resource, and 0 for an absent view.
  [[nodiscard]] std::size_t label_count() const noexcept {
    return form_ == TextForm::block && exists() ? detail::read_node(node_).aux : 0U;
  }
  /// Returns the label at `index`, or an empty string if `index` is out of range.
  [[nodiscard]] std::string_view label(std::size_t index) const noexcept;

  /// Returns the address that `Document::at` accepts for this block.
  ///
  ///     doc.variables("env").at(0).address();  // "var.env"
  ///
  /// For a nested block, the result is its type and labels, which `Document::at` cannot resolve.
  [[nodiscard]] std::string address() const;

  /// Returns the grammar's description of this block type.
  [[nodiscard]] const grammar::BlockType& row() const noexcept { return *row_; }
  /// Returns the C++ source location where the block was built.
  [[nodiscard]] std::source_location where() const noexcept;

  /// Returns the value of an argument, or an absent reader if it is not set. Takes time linear in
  /// the number of items in the body.
  ///
  ///     web.get("monitoring").value_or(false);  // false if it is not set
  [[nodiscard]] ValueReader get(std::string_view name) const;
  /// Returns the value of an argument that must be set.
  ///
  ///     web.at("ami").as_string();  // "ami-123"
  ///
  /// @throws Error if it is not set. The message names the block and suggests a similar argument.
  [[nodiscard]] ValueReader at(std::string_view name) const;

  /// Returns all arguments in order.
  ///
  ///     for (const auto& [name, value] : web.arguments()) std::cout << name << " = " << value;
  [[nodiscard]] std::vector<ArgumentView> arguments() const;

  /// Returns all nested blocks in order, excluding arguments that a provider might read as blocks.
  [[nodiscard]] std::vector<BlockView> blocks() const;
  /// Returns the nested blocks of one type in order.
  ///
  /// In a body defined by a provider or backend, an argument of that name also counts if its value
  /// is an object or a list of objects. Each object is then viewed as a block.
  ///
  ///     for (const BlockView disk : web.blocks("ebs_block_device")) std::cout << disk.get("iops");
  [[nodiscard]] std::vector<BlockView> blocks(std::string_view type) const;
  /// Returns the first element of `blocks(type)`, or an absent view.
  ///
  ///     web.block("lifecycle").get("prevent_destroy").value_or(false);
  [[nodiscard]] BlockView block(std::string_view type) const;

  /// Returns the body's comments in order. A comment that is not a string is returned as JSON.
  [[nodiscard]] std::vector<std::string> comments() const;

  /// Returns an independent copy as `B`, which is a block class or a class derived from one.
  ///
  ///     Resource web = doc.at("aws_instance.web").copy<Resource>();
  ///
  /// @throws Error if the view is absent or the block's type does not match `B`.
  template <class B>
  [[nodiscard]] B copy() const {
    if (!exists()) throw Error("cannot copy a block that does not exist");
    return detail::typed_block<B>(store());
  }

  /// Internal. Returns an untyped copy of the block.
  [[nodiscard]] detail::BodyStore store() const;
  /// Internal. Returns the block node, or null if the view has no block head.
  [[nodiscard]] const char* node() const noexcept {
    return form_ == TextForm::block ? node_ : nullptr;
  }
  /// Internal. Calls `f` with each item node. An object viewed as a block has no item nodes.
  template <class F>
  void for_each_item(const F& f) const {
    if (!exists() || form_ > TextForm::items) return;
    for (const char* item = first_item(); item != end_; item = detail::after_item(item)) f(item);
  }
  /// Internal. Calls `f` with the name and the value of each argument.
  template <class F>
  void for_each_argument(const F& f) const {
    if (!exists()) return;
    if (form_ == TextForm::value) {
      return for_each_member([&](const char* key, const char* value) {
        const std::string_view name = detail::text_of(key);
        if (name != detail::comment_property)
          f(name, ValueReader(value, {nullptr, name, row_->rest}));
      });
    }
    for_each_item([&](const char* item) {
      if (detail::read_node(item).tag == detail::Tag::argument)
        f(detail::text_of(item), value_of(item));
    });
  }
  /// Internal. Calls `f` with the node of each nested block.
  template <class F>
  void for_each_block(const F& f) const {
    for_each_item([&](const char* item) {
      if (detail::read_node(item).tag == detail::Tag::block) f(item);
    });
  }

 private:
  enum class TextForm : std::uint8_t {
    /// A block with its head.
    block,
    /// Items without a head.
    items,
    /// An object, or a list of objects, whose members are the arguments.
    value,
  };

  BlockView(const char* value, std::string_view name, const BlockView& parent) noexcept;

  [[nodiscard]] const char* first_item() const noexcept {
    return form_ == TextForm::block ? node_ + detail::read_head(node_).items : node_;
  }

  template <class F>
  void for_each_member(const char* object, const F& f) const {
    const char* end = detail::after_value(object);
    for (const char* key = object + sizeof(detail::Node); key != end;) {
      const char* value = detail::after_value(key);
      f(key, value);
      key = detail::after_value(value);
    }
  }
  /// Calls `f(key, value)` for the members of every object that makes up this body.
  template <class F>
  void for_each_member(const F& f) const {
    if (detail::read_node(node_).tag == detail::Tag::object) return for_each_member(node_, f);
    for (const char* part = node_ + sizeof(detail::Node); part != end_;
         part = detail::after_value(part))
      for_each_member(part, f);
  }

  [[nodiscard]] ValueReader value_of(const char* argument) const noexcept;

  static bool is_object(const char* value) noexcept {
    return detail::read_node(value).tag == detail::Tag::object;
  }
  /// Returns whether `value` is a non-empty list that contains only objects.
  static bool is_list_of_objects(const char* value) noexcept;
  void append_bodies(std::vector<BlockView>& out, std::string_view name, const char* value) const;

  const char* node_ = nullptr;
  const char* end_ = nullptr;
  const grammar::BlockType* row_ = &grammar::unplaced_body;
  std::string_view name_{};
  TextForm form_ = TextForm::block;
};

namespace detail {

template <Included>
BlockView BodyStore::view() const noexcept {
  note_read();
  return {*this};
}

template <Included>
ValueReader BodyStore::get(std::string_view name) const {
  note_read();
  const std::size_t at = find_argument(Name(name));
  if (at == npos) return {};
  const char* item = tape_.at(at);
  const Node node = read_node(item);
  return {value_of_argument(item),
          {is_block() ? tape_.data() : nullptr, text_of(item, node),
           static_cast<grammar::Reading>(node.aux & 0xFFU)}};
}

template <Included>
std::vector<ArgumentView> BodyStore::arguments() const {
  return view().arguments();
}
template <Included>
std::vector<BlockView> BodyStore::blocks() const {
  return view().blocks();
}
template <Included>
std::vector<BlockView> BodyStore::blocks(std::string_view type) const {
  return view().blocks(type);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/block_view.ipp>
#endif
