// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/model/name.hpp>
#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/document/model/addition.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/body_storage.hpp>
#include <tfpp/value.hpp>

#include <concepts>
#include <initializer_list>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

/// The model layer: bodies, blocks and their arrangement in a document.
///
/// It takes names, labels and values from the public setters, validates them against the grammar,
/// and stores them on a tape. `BodyStore` holds one block. `BlockTree` and `Declarations` index the
/// blocks of a document.
///
/// This layer must not know the typed block classes, provider schemas, or how JSON text is read and
/// written.
///
/// @see docs/architecture/document.md
/// @see https://developer.hashicorp.com/terraform/language/syntax/configuration
namespace tfpp::detail {

class BodyStore;
using BodySink = FunctionRef<void(const BodyStore&)>;

/// A body, or a block and its body, that the grammar accepts. All block classes derive from it.
///
/// `BodyStorage` holds the items. The rules are in body_arguments.hpp and body_blocks.hpp, and the
/// messages in body_errors.hpp.
class BodyStore : public ExpressionOperators {
 public:
  /// Creates a standalone body. Until it is added to a block, it is treated as provider-defined.
  BodyStore() noexcept = default;
  BodyStore(const BodyStore& other);
  BodyStore(BodyStore&& other) noexcept;
  BodyStore& operator=(BodyStore other) noexcept;
  ~BodyStore();

  void swap(BodyStore& other) noexcept;

  BodyStore(const grammar::BlockType& row, const Name& type, Labels labels,
            const std::source_location& where);

  /// Creates a body for a known block type.
  explicit BodyStore(const grammar::BlockType& row) noexcept : storage_(row) {}

  /// Returns a copy of a stored block. Takes linear time.
  [[nodiscard]] static BodyStore copy_of(BlockRef block) {
    return copy_of(block.row(), block, block.items());
  }
  /// @param head The block whose head to copy, or a null cursor for a plain body.
  [[nodiscard]] static BodyStore copy_of(const grammar::BlockType& row, BlockRef head, Items items);
  /// Returns this block or body with other `items`, which are not validated.
  [[nodiscard]] BodyStore with_items(Items items) const;

  [[nodiscard]] const grammar::BlockType& row() const { return storage().row(); }
  [[nodiscard]] const Tape& tape() const { return storage().tape(); }
  [[nodiscard]] bool is_block() const { return storage().items_offset() != 0; }
  /// Returns the block, or a null cursor for a plain body.
  [[nodiscard]] BlockRef node() const { return storage().block(); }
  [[nodiscard]] Items items() const { return storage().items(); }
  [[nodiscard]] std::string describe() const;
  /// Returns a label for use in a reference. Throws `Error` if the block was moved from.
  [[nodiscard]] std::string_view referred_label(int index) const;
  /// Returns the label at `index`, or an empty string if this is not a block. Setters leave the
  /// text in place.
  [[nodiscard]] std::string_view label(int index) const noexcept TFPP_LIFETIMEBOUND;
  [[nodiscard]] std::source_location where() const noexcept;

  /// Returns the value of the argument called `name`, or a null cursor.
  [[nodiscard]] ValueRef find_value(const Name& name) const;

  /// Returns false if there is neither a nested block of this `type` nor any `dynamic` block.
  [[nodiscard]] bool may_have_blocks(std::string_view type) const {
    return storage().generates_blocks() || storage().first_block(type);
  }

  /// Throws `Error` if this has been added to something else. Every change calls it.
  TFPP_ACCESSOR void check_changeable() const {
    if (!alive_.is_changeable()) [[unlikely]]
      fail_change();
  }

  /// Validates and sets an argument. An existing argument keeps its position, and an absent value
  /// removes it. The body is unchanged if this throws.
  void set(const Name& name, const ValueView& value, std::source_location where = no_location);

  /// Like `set`, but an empty optional also removes the nested blocks called `name`; see
  /// `FluentBody::set`.
  void set_item(const Name& name, const ValueView& value, std::source_location where);

  /// Sets the arguments of a braced list. Throws `Error` if one is already set.
  void set_once(std::initializer_list<MemberView> arguments);

  /// Like `set`, for a value that may stand for nested blocks. It must not be a part of this body.
  void set_data(const Name& name, ValueRef value);

  /// See `FluentBody::set_arguments`.
  void set_ordinary(const ValueView& members, std::source_location where);

  /// Removes an argument, if it is set.
  void erase(const Name& name);

  /// See `FluentBody::erase`.
  void erase_items(std::string_view name);

  /// Removes the static and `dynamic` blocks called `name`, and also an argument if
  /// `with_argument`. Records that none are left; see emptied_blocks.hpp.
  void erase_blocks_named(std::string_view name, bool with_argument);

  /// Records that a call has left no blocks at `path`; see emptied_blocks.hpp.
  /// @param is_attribute whether a schema says that they stand for an attribute
  void note_emptied(std::string_view path, const std::source_location& where = no_location,
                    bool is_attribute = false);
  /// Takes those records from an edited copy of the nested block `type`.
  void take_notes(std::string_view type, const BodyStore& edited);

  /// Appends `elements` to a list argument, flattening nested lists. If given, `check` validates
  /// the text of each reference and throws to reject it. It must be at least as strict as the
  /// grammar.
  void add_to_list(const Name& name, std::initializer_list<ValueView> elements,
                   void (*check)(std::string_view) = nullptr);

  /// Makes the elements of the list `name` suspect if they contain a dot.
  void suspect_dotted_elements(const Name& name);

  /// Inserts a comment after the existing leading comments and before all other items.
  void comment(std::string_view text);
  /// Inserts a comment that holds a value instead of text.
  void comment_value(const LiteralView& value);

  /// Adds a comment above or after the item at `path`.
  void comment_on(std::string_view path, CommentPlace place, std::string_view text);
  /// Appends a comment that stands alone.
  void comment_at_end(std::string_view text);
  /// Gives the argument `name` the comments of `value`, which has just been merged into it.
  void take_comments(const Name& name, const StoredValue& value);
  /// Makes the comments inside arguments follow their items from now on, and returns this body.
  BodyStore&& with_moving_comments() && noexcept;

  /// Adds a nested block with the items of `body`.
  void add_block(const Name& type, Labels labels, const BodyStore& body,
                 const std::source_location& where);

  /// Adds a nested block, encoding `arguments` directly onto this tape.
  void add_block(const Name& type, Labels labels, std::initializer_list<MemberView> arguments,
                 const std::source_location& where);

  /// Adds one nested block per object in `value`, which is an object or a list of objects. The
  /// members become arguments.
  void add_blocks(const Name& type, Labels labels, const StoredValue& value,
                  const std::source_location& where);

  /// Adds one nested block for each body that `list` passes to its sink.
  void add_blocks(const Name& type, Labels labels, const std::source_location& where,
                  FunctionRef<void(BodySink)> list);

  /// Adds a copy of a separately built block.
  void add_block(const BodyStore& block);
  /// Like `add_block`, for a `dynamic` block. One over an empty list counts as an empty list of
  /// blocks.
  void add_generator(const BodyStore& generator);
  /// Like `add_block`, but with less code, for a block whose name no argument can have.
  void add_meta_block(const BodyStore& block);

  /// Appends `body` to the list argument that represents the nested blocks of `type`. Creates the
  /// argument if necessary.
  void add_block_to_list(const Name& type, const BodyStore& body);
  void add_block_to_list(const Name& type, std::initializer_list<MemberView> members);

  /// Appends the items of a separately built body.
  void add_items(const BodyStore& body);

  /// Appends already encoded arguments and comments without validating them.
  void append_items(Items items) { storage().append(items); }

  /// Replaces all items with `others`, which are not validated.
  void replace_items(Items others);

  /// Calls `change`, and restores this body if it throws.
  void change_or_restore(FunctionRef<void()> change);

  /// Calls `edit` on the body of the first nested block of an unlabeled type. Adds the block if it
  /// does not exist.
  void edit_block(const Name& type, const std::source_location& where,
                  FunctionRef<void(BodyStore&)> edit);

  /// Returns whether there is an argument or a nested block called `name`, or a `dynamic` block
  /// that generates such blocks. An argument counts even if it is null or false. Takes linear time.
  ///
  ///     web.has("ami")
  ///
  /// @throws Error if `name` is a path into an existing item, such as `tags.Name`.
  [[nodiscard]] bool has(std::string_view name) const;

  // Read access. These functions require <tfpp/access.hpp> and are documented on `BlockView`.

  template <Included = ViewHeader>
  [[nodiscard]] BlockView view() const noexcept;
  template <Included = ViewHeader>
  [[nodiscard]] ValueReader get(std::string_view name) const;
  template <Included = ViewHeader>
  [[nodiscard]] std::vector<ArgumentView> arguments() const;
  template <Included = ViewHeader>
  [[nodiscard]] std::vector<BlockView> blocks() const;
  template <Included = ViewHeader>
  [[nodiscard]] std::vector<BlockView> blocks(std::string_view type) const;
  template <Included = ViewHeader>
  [[nodiscard]] std::vector<BlockView> static_blocks(std::string_view type) const;

  /// Returns whether two blocks or bodies mean the same to Terraform and have the same comments.
  /// Requires <tfpp/compare.hpp>; see `equal` there. The result converts to `bool`, but not to a
  /// value. To let Terraform compare two variables, write `a.ref() == b.ref()`.
  template <std::derived_from<BodyStore> A, std::derived_from<BodyStore> B>
  friend Sameness operator==(const A& a, const B& b) {
    return Sameness(RequiredEquality<A>::type::of_bodies(a, b));
  }
  template <std::derived_from<BodyStore> A, std::derived_from<BodyStore> B>
  friend Sameness operator!=(const A& a, const B& b) {
    return Sameness(!RequiredEquality<A>::type::of_bodies(a, b));
  }

 private:
  friend void note_added(BodyStore& body, const Addition& addition);

  [[noreturn]] void fail_change() const;

  TFPP_ACCESSOR BodyStorage& storage() {
    check_changeable();
    return storage_;
  }
  [[nodiscard]] TFPP_ACCESSOR const BodyStorage& storage() const {
    alive_.check();
    return storage_;
  }

  Addable alive_{};
  BodyStorage storage_{};
  /// The `AddedAs` of a plain body that has been added.
  Opaque added_as_{};
};

/// Gives access to the members that the block classes hide.
inline BodyStore& store_of(BodyStore& block) noexcept { return block; }
// NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): the caller keeps the block.
inline const BodyStore& store_of(const BodyStore& block) noexcept { return block; }

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/body_store.ipp>
#endif
