// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/fwd.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/document/model/argument_index.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/model/name.hpp>
#include <tfpp/value.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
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
namespace tfpp {
inline namespace v1 {
namespace detail {

struct BodyObject;

/// Stores a body, or a block and its body, on its own tape. All block classes derive from it.
///
/// Comments come first, followed by the other items in insertion order. Argument lookup takes
/// constant time on average.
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
  explicit BodyStore(const grammar::BlockType& row) noexcept : row_(&row) {}

  /// Returns a copy of the block stored in [block, end). Takes linear time.
  [[nodiscard]] static BodyStore copy_of(const char* block, const char* end);

  /// Returns this block or body with the items of `tape`, which must start with the same block
  /// head.
  [[nodiscard]] BodyStore with_items_of(const Tape& tape) const;

  [[nodiscard]] const grammar::BlockType& row() const noexcept { return *row_; }
  [[nodiscard]] const Tape& tape() const noexcept { return tape_; }
  [[nodiscard]] bool is_block() const noexcept { return items_ != 0; }
  [[nodiscard]] std::uint16_t depth() const noexcept { return depth_; }
  [[nodiscard]] std::size_t items() const noexcept { return items_; }
  [[nodiscard]] std::string describe() const;
  /// Returns whether this is a moved-from block.
  [[nodiscard]] bool is_moved_from() const noexcept;
  /// Returns a label for use in a reference. Throws `Error` if the block was moved from.
  [[nodiscard]] std::string_view referred_label(int index) const;
  /// Returns the label at `index`, or an empty string if this is not a block.
  [[nodiscard]] std::string_view label(int index) const noexcept;
  [[nodiscard]] std::source_location where() const noexcept;

  /// Returns the value node of the argument called `name`, or null.
  [[nodiscard]] const char* find_value(const Name& name) const;

  /// Validates and sets an argument. An existing argument keeps its position, and an absent value
  /// removes it. The body is unchanged if this throws.
  void set(const Name& name, const ValueView& value, std::source_location where = no_location);

  /// Sets an argument from a braced list. Throws `Error` if it is already set.
  void set_once(const MemberView& argument);

  /// Removes an argument, if it is set.
  void erase(const Name& name);

  /// Appends `elements` to a list argument, flattening nested lists. If given, `check` validates
  /// the text of each reference and throws to reject it.
  void add_to_list(const Name& name, std::initializer_list<ValueView> elements,
                   void (*check)(std::string_view) = nullptr);

  /// Inserts a comment after the existing leading comments and before all other items.
  void comment(std::string_view text);
  /// Inserts a comment that holds a value instead of text.
  void comment_value(const LiteralView& value);

  /// Adds a nested block with the items of `body`.
  void add_block(const Name& type, Labels labels, const BodyStore& body,
                 const std::source_location& where);

  /// Adds a nested block, encoding `arguments` directly onto this tape.
  void add_block(const Name& type, Labels labels, std::initializer_list<MemberView> arguments,
                 const std::source_location& where);

  /// Adds one nested block per object in `value`, which is an object or a list of objects. The
  /// members become arguments.
  void add_blocks(const Name& type, Labels labels, const char* value,
                  const std::source_location& where);
  /// Sets an argument for each member of an object.
  void set_members(const char* object);
  /// Throws unless `value` can serve as a block body, that is, it is an object with string keys.
  static void check_body(const char* value);

  /// Returns the name of an argument in a braced list. Throws `Error` if it is an expression.
  static const text::KeyText& name_of(const MemberView& argument);
  [[noreturn]] static void name_is_expression();

  /// Adds a copy of a separately built block.
  void add_block(const BodyStore& block);

  /// Appends `body` to the list argument that represents the nested blocks of `type`. Creates the
  /// argument if necessary.
  void add_block_to_list(const Name& type, const BodyStore& body);

  /// Returns a view of the items as a JSON object. It is valid until the body changes.
  [[nodiscard]] BodyObject as_object() const noexcept;

  /// Appends the items of a separately built body.
  void add_items(const BodyStore& body);

  /// Appends already encoded arguments and comments without validating them.
  void append_items(const char* items, std::size_t size);

  /// Calls `edit` on the body of the first nested block of an unlabeled type. Adds the block if it
  /// does not exist.
  void edit_block(const Name& type, const std::source_location& where,
                  FunctionRef<void(BodyStore&)> edit);

  /// Sets `flag` on the first nested block of `type`, if any.
  void mark_block(std::string_view type, NodeFlag flag) noexcept;
  [[nodiscard]] bool has_marked_block(std::string_view type, NodeFlag flag) const noexcept;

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

  /// Returns whether two blocks or bodies are equivalent to Terraform. Requires <tfpp/compare.hpp>;
  /// see `equal` there.
  template <std::derived_from<BodyStore> A, std::derived_from<BodyStore> B>
  friend bool operator==(const A& a, const B& b) {
    return RequiredEquality<A>::type::of_bodies(a, b);
  }

 private:
  static constexpr std::size_t npos = ArgumentIndex::none;

  template <class Append>
  void insert_comment(const Append& append) {
    guard({}, [&] {
      if (is_moved_from()) throw Error("cannot add a comment to a moved-from block");
      std::size_t at = items_;
      while (at < tape_.size() && is_comment_on(tape_.at(at), Attachment::block)) at = after(at);
      if (at == tape_.size()) return append(tape_);
      Tape comment;
      append(comment);
      splice(at, 0, comment);
    });
  }

  /// Returns the offset past the item at offset `at`.
  [[nodiscard]] std::size_t after(std::size_t at) const noexcept {
    return static_cast<std::size_t>(after_item(tape_.at(at)) - tape_.data());
  }

  /// Appends the value of a new argument whose name `set` has written past the end of the tape.
  void finish_usual(const Name& name, const ValueView& value, std::source_location where);

  /// The general path of `set`.
  void set_value(const Name& name, const ValueView& value, std::source_location where);

  void store_value(const Name& name, const ValueView& value, std::source_location where);

  /// Like `set`, but copies `value` first, because it may point into this tape and the tape may
  /// move.
  void set_copy(const Name& name, const ValueView& value, std::source_location where);
  /// Records that views of this body may exist. The store is atomic to allow concurrent readers.
  void note_read() const noexcept { __atomic_store_n(&is_read_, true, __ATOMIC_RELAXED); }

  /// Calls `f`. If it throws, rolls back the body and adds the location to the error.
  template <class F>
  void guard(std::string_view item, const F& f) {
    const std::size_t size = tape_.size();
    try {
      f();
    } catch (...) {
      undo(size, item);
    }
  }

  /// Truncates the tape to `size` and rethrows the current exception, prefixing the message of an
  /// `Error` with its location. Must be called from a catch block.
  [[noreturn]] void undo(std::size_t size, std::string_view item);

  static std::string quoted(Labels labels);

  [[noreturn]] static void fail_head(const Name& type, Labels labels,
                                     const std::source_location& where, const Error& error);

  [[noreturn]] static void fail_nesting();

  [[noreturn]] static void fail_twice(std::string_view name) {
    fail({"the argument ", name, " is set twice"});
  }

  [[noreturn]] static void fail_block_exists(std::string_view name);
  void check_no_argument_named(std::string_view type) const;
  [[noreturn]] static void fail_argument_exists(std::string_view type);

  /// Returns the offset of the first nested block of `type`, or `npos`. Linear in the number of
  /// blocks.
  [[nodiscard]] std::size_t find_block(std::string_view type) const;

  /// Returns a standalone body containing `arguments`.
  static BodyStore body_of(std::initializer_list<MemberView> arguments);
  /// Appends a nested block to the argument of the same name, since they share one JSON key.
  /// Returns false if there is no such argument.
  /// @param is_list Whether to store a list even for a single block.
  /// @throws Error if the argument's value cannot represent blocks.
  bool extend_argument(const Name& type, Labels labels, const BodyStore& body,
                       bool is_list = false);

  void note_depth(std::uint16_t depth) noexcept;

  void replace_argument(std::size_t existing, const Name& name, const ValueView& value,
                        std::source_location where = no_location);

  [[nodiscard]] std::size_t find_argument(const Name& name) const {
    return arguments_.may_hold(name.key()) ? arguments_.find(tape_, items_, name.key()) : npos;
  }

  // In-place changes. These are linear in the size of the body.

  void move_last_to(std::size_t existing, std::size_t last);

  /// Removes an argument together with its comments.
  void erase_argument(std::size_t at);

  void splice(std::size_t at, std::size_t removed, const Tape& added);

  /// Recomputes the links between the nested blocks.
  void relink();

  template <class F>
  void for_each_item(const F& f) {
    for (std::size_t at = items_; at < tape_.size();) {
      char* item = tape_.at(at);
      at = static_cast<std::size_t>(after_item(item) - tape_.data());
      f(item);
    }
  }

  /// Links the block at offset `at` to its predecessor.
  void link(std::size_t at);

  void note_generated_blocks();

  // Nested blocks.

  /// Returns the grammar row for a nested block. Throws `Error` if the block is not allowed here.
  const grammar::BlockType& place_nested(const Name& type, Labels labels) const;

  /// Appends the arguments of a nested block and returns their greatest nesting depth.
  std::uint16_t append_arguments(const grammar::BlockType& row,
                                 std::initializer_list<MemberView> arguments);

  std::uint16_t append_any_arguments(const grammar::BlockType& row,
                                     std::initializer_list<MemberView> arguments);

  /// Completes the block that extends from `at` to the end of the tape.
  /// @param validated Whether its items have already been validated against `row`.
  void finish_nested(std::size_t at, const grammar::BlockType& row, const Name& type,
                     std::uint16_t depth, bool validated = true);

  /// Copies the items of the nested block at offset `block` in `from`.
  void adopt_items(const BodyStore& from, std::size_t block);

  /// Copies items from another tape. This body must be empty.
  void take_items(const char* first, const char* end);

  /// Returns the greatest nesting depth of the values and blocks in [item, end).
  static std::uint16_t items_depth(const char* item, const char* end) noexcept;

  Tape tape_{};
  const grammar::BlockType* row_ = &grammar::unplaced_body;
  std::size_t items_ = 0;
  /// Valid only if `last_block_` is not `npos`.
  std::size_t first_block_ = 0;
  std::size_t last_block_ = npos;
  std::uint16_t depth_ = 0;
  bool generates_ = false;
  /// Whether some arguments may be read differently depending on the block that receives this body.
  bool needs_validation_ = false;
  /// Whether views of this body may exist.
  mutable bool is_read_ = false;
  ArgumentIndex arguments_{};
};

/// Selects the constructor of a generated class that takes no required arguments.
struct Blank {
  explicit Blank() = default;
};

/// A class that `tfpp gen` derived from `Untyped` for one resource type or backend.
template <class B, class Untyped>
concept GeneratedFrom = std::derived_from<B, Untyped> && requires {
  B::tfpp_type;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/body_store.ipp>
#endif
