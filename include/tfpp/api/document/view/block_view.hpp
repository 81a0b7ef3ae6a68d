// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/view/typed_copy.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <concepts>
#include <cstddef>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

/// The view layer: read-only access to blocks and values.
///
/// In: a document or a standalone block, either built or loaded. Out: views of its
/// blocks (`BlockView`) and values (`ValueReader`), their addresses and paths, and the references
/// between them. A view shares the tape's buffer, so creating one copies nothing.
///
/// This layer never modifies a document or evaluates an expression. It knows nothing about source
/// text or provider schemas.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
namespace tfpp {

namespace detail {
struct ViewHeader {};  // See base/included.hpp.

// A namespace of its own keeps the functions in `detail` out of argument-dependent lookup.
namespace bases {
/// tfpp's `<<` takes this base of `BlockView`. That makes it a worse match than a program's `<<`
/// for `BlockView`, and a better match than a `<<` for `std::optional<BlockView>`.
class BlockViewBase {};
}  // namespace bases
}  // namespace detail

/// The name and value of an argument.
struct ArgumentView {
  std::string_view name{};
  ValueReader value{};
};

/// A view of a top-level, nested or standalone block.
///
/// A view shows the block as it was when the view was taken, even after its document changes or is
/// gone. A `std::string_view` from it is valid at least as long as the view. A failed lookup
/// returns an *absent* view, which converts to `false` and acts like an empty block, so lookups can
/// be chained.
///
///     for (const BlockView& web : doc.resources("aws_*"))
///       std::cout << web.address() << " " << web.get("ami").value_or("none") << '\n';
///
/// Only the provider's schema says whether `"ebs_block_device": {...}` is an argument or a nested
/// block. Without schemas, the loader stores it as an argument, whereas `.block(...)` stores a
/// block. `blocks(type)` finds both forms. After loading with schemas, or after `conform`, it no
/// longer mistakes an attribute such as `tags` for a block.
class BlockView : public detail::bases::BlockViewBase {
 public:
  BlockView() = default;
  /// @private Views a stored block. Without an `owner`, the view is valid until the tape changes.
  explicit BlockView(detail::BlockRef block, const detail::TapeShare& owner = {}) noexcept
      : node_(block), items_(block.items()), row_(&block.row()), owner_(owner) {}
  /// Views a block or body that is not part of a document.
  BlockView(const detail::BodyStore& body) noexcept;  // NOLINT(google-explicit-constructor)

  /// Returns false if the view is absent.
  [[nodiscard]] bool exists() const noexcept { return row_ != nullptr; }
  /// Returns `exists()`, so that a lookup can be tested with `if`.
  explicit operator bool() const noexcept { return exists(); }

  /// Returns the block type, such as `resource` or `lifecycle`. A plain `Body` has an empty type.
  [[nodiscard]] std::string_view type() const noexcept { return node() ? node().type() : name_; }
  /// Returns the labels in order.
  ///
  ///     doc.at("aws_instance.web").labels();  // {"aws_instance", "web"}
  [[nodiscard]] std::vector<std::string_view> labels() const;
  /// Returns the number of labels: 2 for a resource, and 0 for an absent view.
  [[nodiscard]] std::size_t label_count() const noexcept {
    return node() ? node().label_count() : 0;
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
  [[nodiscard]] const grammar::BlockType& row() const noexcept {
    return exists() ? *row_ : grammar::unplaced_body;
  }
  /// Returns the C++ source location where the block was built.
  [[nodiscard]] std::source_location where() const noexcept;

  /// Returns the value of an argument, or an absent reader if it is not set. Takes time linear in
  /// the number of items in the body.
  ///
  ///     web.get("monitoring").value_or(false);  // false if it is not set
  ///
  /// @throws Error if `name` is a nested block, has a `dynamic` block, or is a path into an
  ///   existing item, such as `tags.Name`.
  [[nodiscard]] ValueReader get(std::string_view name) const;
  /// @private Like `get`, but it looks only at the arguments, and never throws.
  [[nodiscard]] ValueReader argument(std::string_view name) const;

  /// Returns whether there is an argument or a nested block called `name`, or a `dynamic` block
  /// that generates such blocks. An argument counts even if it is null or false.
  ///
  ///     doc.at("aws_instance.web").has("ami")
  ///
  /// @throws Error if `name` is a path into an existing item, such as `tags.Name`.
  [[nodiscard]] bool has(std::string_view name) const;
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
  /// is an object or a list of objects. Each object is then viewed as a block. An argument from
  /// native syntax, or one that a schema defines, counts only if it is an attribute that looks like
  /// nested blocks, such as `ingress`.
  ///
  ///     for (const BlockView& disk : web.blocks("ebs_block_device")) std::cout << disk.get("iops");
  ///
  /// @throws Error if a `dynamic` block generates more of them, if an argument of that name holds
  ///   anything else, such as `var.rules`, or if `type` is a path into an existing item.
  [[nodiscard]] std::vector<BlockView> blocks(std::string_view type) const;
  /// Like `blocks`, but never throws. It skips `dynamic` blocks, and an argument unless all of it
  /// is written as objects, so it returns nothing for `[{...}, local.ssh]`.
  ///
  ///     for (const BlockView& rule : group.static_blocks("ingress")) std::cout << rule;
  [[nodiscard]] std::vector<BlockView> static_blocks(std::string_view type) const;
  /// @private Returns the first of the `static_blocks`, or an absent view.
  [[nodiscard]] BlockView static_block(std::string_view type) const;
  /// Returns the only element of `blocks(type)`, or an absent view.
  ///
  ///     web.block("lifecycle").get("prevent_destroy").value_or(false);
  ///
  /// @throws Error as `blocks` does, and if there are several such blocks.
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
    return detail::typed_block<B>(store().with_moving_comments());
  }

  /// Returns whether two blocks are equivalent to Terraform, or both absent. Requires
  /// <tfpp/compare.hpp>; see `equal` there. The result converts to `bool`, but not to a value.
  template <std::same_as<BlockView> A, std::same_as<BlockView> B>
  friend detail::Sameness operator==(const A& a, const B& b) {
    return detail::Sameness(detail::RequiredEquality<A>::type::of_views(a, b));
  }
  template <std::same_as<BlockView> A, std::same_as<BlockView> B>
  friend detail::Sameness operator!=(const A& a, const B& b) {
    return detail::Sameness(!detail::RequiredEquality<A>::type::of_views(a, b));
  }

 private:
  friend struct detail::Access;

  /// Throws `Error` if `name` exists in a form that a read of blocks, or else of a value, would
  /// miss.
  void require_readable(std::string_view name, bool reads_blocks) const;

  /// Returns an untyped copy of the block.
  [[nodiscard]] detail::BodyStore store() const;
  /// Returns the block, or a null cursor if the view has no block head. A standalone
  /// block grows in place, so read its items through `items`.
  [[nodiscard]] detail::BlockRef node() const noexcept { return node_.as_block(); }
  /// Returns the items. An object viewed as a block has none.
  [[nodiscard]] detail::Items items() const noexcept { return items_; }
  /// Returns what keeps the block alive.
  [[nodiscard]] const detail::TapeShare& owner() const noexcept { return owner_; }
  /// Calls `f` with the name and the value of each argument.
  template <class F>
  void for_each_argument(const F& f) const {
    for (const detail::ArgumentRef one : items_.arguments())
      f(one.name(), ValueReader(one.value(), detail::place_of(node(), one, owner_)));
    for_each_member([&](std::string_view name, detail::ValueRef value) {
      if (name != detail::comment_property)
        f(name, ValueReader(value, {{}, name, row_->rest, false, owner_}));
    });
  }

  /// Views a `locals` block under the address of `value`, its only argument.
  BlockView(const BlockView& locals, detail::ArgumentRef value) : BlockView(locals) {
    name_ = value.name();
  }
  /// Views an object, or a list of objects, as a block whose arguments are the members.
  BlockView(detail::ValueRef value, std::string_view name, const BlockView& parent);

  /// Calls `f(key, value)` for the members of every object that this view stands for.
  template <class F>
  void for_each_key(const F& f) const {
    const detail::ValueRef body = node_.as_value();
    if (!body) return;
    for (const detail::ValueRef object : body.elements_or_self())
      for (const detail::MemberRef member : object.members()) f(member.key, member.value);
  }
  /// Like `for_each_key`, but passes the text of each key.
  template <class F>
  void for_each_member(const F& f) const {
    for_each_key([&](detail::ValueRef key, detail::ValueRef value) { f(name_of_key(key), value); });
  }

  /// Returns the name in a key, which JSON may spell as a template; see `detail::node_to_mark`.
  static std::string_view name_of_key(detail::ValueRef key) noexcept;
  /// Returns the copy of `name` that the body holds, which lives as long as the view.
  [[nodiscard]] std::string_view stored_name(std::string_view name) const;

  /// Views `value` as a nested block. Throws `Error` if it cannot be one.
  [[nodiscard]] BlockView as_body(detail::ValueRef value, std::string_view name) const;
  /// Adds the `dynamic` blocks that `value`, the member of that name, stands for.
  void add_generators(detail::BodyStore& body, detail::ValueRef value) const;

  /// A block or a value. It is null for a plain body.
  detail::NodeRef node_{};
  detail::Items items_{};
  /// Null if the view is absent.
  const grammar::BlockType* row_ = nullptr;
  /// The type of a value that is viewed as a block, or the name of a local value.
  std::string_view name_{};
  detail::TapeShare owner_{};
};

namespace detail {

template <Included>
BlockView BodyStore::view() const noexcept {
  return {*this};
}

template <Included>
ValueReader BodyStore::get(std::string_view name) const {
  if (may_have_blocks(name) || name.find_first_of(".[") != std::string_view::npos)
    return view().get(name);
  tape().lend();
  const ArgumentRef argument = storage().argument(Access::key(Name(name)));
  if (!argument) return {};
  return {argument.value(), {node(), argument.name(), argument.reading(), false, tape().share()}};
}

template <Included>
std::vector<ArgumentView> BodyStore::arguments() const {
  alive_.check();
  return view().arguments();
}
template <Included>
std::vector<BlockView> BodyStore::blocks() const {
  alive_.check();
  return view().blocks();
}
template <Included>
std::vector<BlockView> BodyStore::blocks(std::string_view type) const {
  alive_.check();
  return view().blocks(type);
}
template <Included>
std::vector<BlockView> BodyStore::static_blocks(std::string_view type) const {
  alive_.check();
  return view().static_blocks(type);
}

}  // namespace detail

namespace detail {

inline BlockRef node_of(const BlockView& block) noexcept { return Access::node(block); }

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/block_view.ipp>
#endif
