// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/body.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/included.hpp>
#include <tfpp/impl/base/memo.hpp>
#include <tfpp/impl/base/opaque.hpp>
#include <tfpp/impl/base/watch.hpp>
#include <tfpp/impl/document/model/declarations.hpp>
#include <tfpp/write_options.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

/// `Document`, the model of one Terraform file.
namespace tfpp {

class Document;

namespace detail {

class Output;

/// The text from which a document was loaded. Empty for a document built in C++.
struct Source {
  std::string name{};
  std::string text{};
  /// The target that was used for loading, if any.
  std::optional<Target> target{};
  /// Distinguishes an empty text from a document that was built.
  bool is_loaded = false;
  /// Whether loading reported errors, so that parts of the text may be missing.
  bool has_errors = false;
  /// Whether loading found no file, or no configuration file in a directory.
  bool lacks_file = false;
  /// The schemas that were used for loading; see `schemas_of`.
  Opaque schemas{};
  Syntax syntax = Syntax::json;
  /// Says which text the loader had to drop, here or in a document that was added. Otherwise empty.
  std::string loss{};
  /// The `BlockOrigins` of loaded blocks that came from other documents.
  Opaque origins{};
  /// The `LoadRecord`, if the document may still be as it was loaded.
  Opaque record{};
  /// Returns a copy of the document in which `schemas` have corrected the program's edits; see
  /// `NativeSpelling`. Null without schemas.
  Document (*correct_edits)(const Document&) = nullptr;
  /// Whether loading leaves the key in `{ 443 = "https" }` an expression, as a stored digest needs.
  bool keeps_number_keys = false;
};

struct DocumentAccess;

/// Calls `add` with `part`, or with what it holds if it is a range, an optional or a variant.
template <bool InRange = false, class Part, class Add>
void for_each_part(const Part& part, const Add& add) {
  if constexpr (AnyBlock<Part> || std::derived_from<Part, Document>) {
    add(part);
  } else if constexpr (OptionalLike<Part> && !ResultLike<Part>) {
    if (part.has_value()) for_each_part<InRange>(*part, add);
  } else if constexpr (VariantLike<Part>) {
    visit([&add](const auto& held) { for_each_part<InRange>(held, add); }, part);
  } else if constexpr (!InRange && Range<Part> && !std::derived_from<Part, BodyStore>) {
    for (const auto& element : to_iterate(part)) for_each_part<true>(element, add);
  } else {
    static_assert(is_value<Part>,
                  "expected a block, such as a Resource, or a range of blocks, or a Document; use "
                  "*loaded for a loaded file, and .block(type, body) to add a Body to a block");
  }
}

}  // namespace detail

/// A Terraform file: an ordered list of blocks, plus file-level comments.
///
///     Document doc;
///     doc.comment("Generated; edit main.cpp instead.");
///     doc.add(west, web, Output("ip").value(web.attr("public_ip")));
///     doc.save("main.tf.json");
///
/// A default-constructed document is a configuration file. Other kinds of files come from derived
/// classes such as `TestFile` and `VariableValues`, or from loading. A document has value semantics
/// and stores copies of its blocks in one buffer.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#json-file-structure
class Document : public detail::Printable, private detail::Watched {
 public:
  /// Creates an empty configuration file.
  Document() noexcept;
  Document(const Document& other);
  Document(Document&& other) noexcept;
  Document& operator=(const Document& other);
  Document& operator=(Document&& other) noexcept;
  ~Document();

  /// Adds copies of `blocks`. Changing an original afterward throws `Error`; use `edit` to change
  /// a block that has been added. Takes time linear in the size of the blocks.
  ///
  ///     doc.add(Variable("a"), Variable("b"))  // {"variable": {"a": {}, "b": {}}}
  ///
  /// The entries of a second `required_providers` block join those of the first.
  ///
  /// @throws Error if a block is not allowed in this kind of file or conflicts with an existing
  ///   block. For a conflict, the message names the C++ lines or files of both. Earlier arguments
  ///   of the call remain added.
  template <class Self, detail::GivenBlock... Blocks>
    requires(sizeof...(Blocks) > 0)
  Self add(this Self&& me, Blocks&&... blocks) {
    ((detail::changeable<Document>(me).add_block(blocks), detail::mark_added(blocks, {})), ...);
    return me;
  }

  /// Adds copies of `parts`: documents, blocks, optionals and variants of them, and ranges of all
  /// these. An empty optional adds nothing. A document brings its comments, except for a header
  /// that this one already has. A `provider_meta` block that equals an existing one is not repeated
  /// either. The blocks keep their C++ lines and file names.
  ///
  ///     doc.add(std::vector{Variable("a"), Variable("b")})  // {"variable": {"a": {}, "b": {}}}
  ///     doc.add(network(), Output("id").value(1))           // network() returns a Document
  ///
  /// @throws Error like the overload above, or if a document is another kind of file. A document is
  ///   added completely or not at all.
  template <class Self, class... Parts>
    requires(!(detail::GivenBlock<Parts> && ...))
  Self add(this Self&& me, Parts&&... parts) {
    Document& document = detail::changeable<Document>(me);
    const auto add_one = [&document](const auto& part) { document.add_part(part); };
    ((detail::for_each_part(parts, add_one), detail::mark_added(parts, {&document})), ...);
    return me;
  }

  /// Adds a comment at the top of the file.
  ///
  ///     doc.comment("Do not edit.")  // {"//": "Do not edit."}
  ///
  /// @throws Error if `text` is not valid UTF-8.
  template <class Self>
  Self comment(this Self&& me, std::string_view text) {
    detail::changeable<Document>(me).changed_header().comment(text);
    return me;
  }

  /// Adds a comment that holds data instead of text, as some generators write for other tools.
  ///
  ///     doc.comment_value({{"stack", "web"}})  // "//": {"stack": "web"}
  ///
  /// @throws Error for any value that `Literal` rejects.
  template <class Self>
  Self comment_value(this Self&& me, const LiteralView& value) {
    detail::changeable<Document>(me).changed_header().comment_value(value);
    return me;
  }

  /// Adds a comment that stands alone after the blocks so far. JSON has a comment between two
  /// blocks in the `"//"` of the second.
  ///
  ///     doc.add(network).comment_here("--- Servers ---").add(web);
  ///
  /// @throws Error if `text` is not valid UTF-8.
  template <class Self>
  Self comment_here(this Self&& me, std::string_view text) {
    detail::changeable<Document>(me).add_comment(text);
    return me;
  }

  /// Returns the kind of file, such as `FileKind::configuration` or `FileKind::test`.
  [[nodiscard]] FileKind kind() const noexcept { return kind_; }

  /// Returns the number of top-level blocks.
  [[nodiscard]] std::size_t size() const { return checked().tree_.entries().size(); }
  /// Returns true if there are no top-level blocks. The document may still have comments.
  [[nodiscard]] bool empty() const { return size() == 0; }

  /// Writes the document to a file and returns whether the file changed. Requires <tfpp/save.hpp>,
  /// which has the details.
  template <detail::Included = detail::SaveHeader, class Hcl = detail::HclHeader,
            bool HasHcl = (requires(Hcl* header) { is_included(header); })>
  bool save(const PathText& path, const SaveOptions& options = {}) const;

  /// @name Reading
  /// These functions require <tfpp/access.hpp> and are documented there.
  /// @{
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> blocks() const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> blocks(std::string_view type) const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> resources(std::string_view type = "*",
                                                 std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> data_sources(std::string_view type = "*",
                                                    std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> ephemerals(std::string_view type = "*",
                                                  std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> variables(std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> outputs(std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> modules(std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockView> providers(std::string_view name = "*") const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<ArgumentView> locals() const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] ValueReader local(std::string_view name) const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] BlockView find(std::string_view address) const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] BlockView at(std::string_view address) const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<std::string> comments() const;
  template <detail::Included = detail::AccessHeader>
  [[nodiscard]] std::vector<BlockReference> references() const;
  /// @}

  /// @name Editing
  /// These functions require <tfpp/edit.hpp> and are documented there.
  /// @{
  template <class B, class Self, class F, detail::Included = detail::EditHeader>
  Self edit(this Self&& me, std::string_view address, F&& edit);
  template <class B, class F, detail::Included = detail::EditHeader>
  std::size_t for_each(std::string_view pattern, F&& edit);
  template <class Self, detail::Included = detail::EditHeader>
  Self erase(this Self&& me, std::string_view address);
  template <class Condition, detail::Included = detail::EditHeader>
  std::size_t erase_if(Condition&& condition);
  template <class Self, detail::Included = detail::EditHeader>
  Self erase_comments(this Self&& me, std::string_view start = {});
  template <class Self, detail::Included = detail::EditHeader>
  Self rename(this Self&& me, std::string_view from, std::string_view to,
              const RenameOptions& options);
  template <class Self, detail::Included = detail::EditHeader>
  Self rename(this Self&& me, std::string_view from, std::string_view to);
  template <class Self, detail::GivenBlock B, detail::Included = detail::EditHeader>
  Self add_or_replace(this Self&& me, B&& block);
  /// @}

  /// Returns whether two documents mean the same to Terraform and have the same comments. Requires
  /// <tfpp/compare.hpp>; see `equal` there.
  template <std::derived_from<Document> A, std::derived_from<Document> B>
  friend bool operator==(const A& a, const B& b) {
    return detail::RequiredEquality<A>::type::of_documents(a, b);
  }

  /// @cond
  TFPP_USAGE("expected add(parts...) with blocks, ranges of blocks or documents")
  void add(...) const TFPP_REFUSED;
  TFPP_USAGE("expected add_or_replace(block)")
  void add_or_replace(...) const TFPP_REFUSED;
  /// @endcond

 protected:
  /// Creates an empty file of the given kind.
  explicit Document(FileKind kind)
      : header_(detail::holds_values(kind) ? detail::BodyStore(*detail::file_row(kind).row)
                                           : detail::BodyStore()),
        kind_(kind) {}

 private:
  friend struct detail::DocumentAccess;
  void add_comment(std::string_view text);

  friend void note_added(Document& document, const detail::Addition& /*addition*/) noexcept {
    document.alive_.note_added();
  }

  /// Throws `Error` if this has been added to something else. Every change calls it.
  TFPP_ACCESSOR void check_changeable() const {
    if (!alive_.is_changeable()) [[unlikely]]
      fail_change();
  }
  [[noreturn]] void fail_change() const;
  detail::BodyStore& changed_header() {
    check_changeable();
    return header_;
  }

  /// Returns `*this`, unless it has been destroyed; see `Alive`.
  TFPP_ACCESSOR Document& checked() {
    alive_.check();
    return *this;
  }
  [[nodiscard]] TFPP_ACCESSOR const Document& checked() const {
    alive_.check();
    return *this;
  }

  void add_block(const detail::BodyStore& block);
  /// Adds a `terraform` block whose `required_providers` go into an earlier one, or returns false.
  bool join_requirements(const detail::BodyStore& block);
  void add_part(const detail::BodyStore& block) { add_block(block); }
  void add_part(const Document& other);

  /// Throws if the blocks of `other` cannot be added.
  void check_addition(const Document& other) const;
  /// Adds the comments of `other`, and passes its blocks to `add_one`.
  void append(const Document& other, detail::FunctionRef<void(const detail::BodyStore&)> add_one);

  [[noreturn]] void fail_collision(const detail::Collision& collision,
                                   detail::BlockRef later) const;

  detail::Addable alive_{};
  detail::Tape tape_{};
  detail::BlockTree tree_{};
  detail::Declarations declarations_{};
  detail::BodyStore header_{};
  detail::Source source_{};
  /// The number of tape bytes left over from replaced blocks.
  std::size_t unused_ = 0;
  detail::Memo memo_{};
  FileKind kind_ = FileKind::configuration;
};

namespace detail {

/// Gives the loader and the editor access to the private members of a `Document`.
struct DocumentAccess {
  static Document make(FileKind kind) { return Document(kind); }
  /// Throws `Error` if `document` has been added to something else.
  static void check_changeable(const Document& document) { document.check_changeable(); }
  /// Returns the tape with the blocks and the comments between them.
  static Tape& tape(Document& document) { return document.checked().tape_; }
  static const Tape& tape(const Document& document) { return document.checked().tape_; }
  static const BlockTree& tree(const Document& document) { return document.checked().tree_; }
  static BlockTree& tree(Document& document) { return document.checked().tree_; }
  static Declarations& declarations(Document& document) { return document.checked().declarations_; }
  static BodyStore& changed_header(Document& document) { return document.changed_header(); }
  /// Returns the file-level comments and values.
  static BodyStore& header(Document& document) { return document.checked().header_; }
  static Source& source(Document& document) { return document.checked().source_; }
  static const Source& source(const Document& document) { return document.checked().source_; }
  TFPP_HIDDEN static const std::string& loss(const Document& document) {
    static const std::string moved =
        "it has been moved from, as by std::move(document).add(...); use the result of that call, "
        "or assign to the document before you use it again";
    // Only the move of a document moves its header.
    return document.checked().header_.row() == grammar::moved_from_row ? moved
                                                                       : document.source_.loss;
  }
  /// Call this when `document` takes in the content of `other`.
  static void inherit_loss(Document& document, const Document& other) {
    if (loss(document).empty()) document.source_.loss = loss(other);
  }
  static const Declarations& declarations(const Document& document) {
    return document.checked().declarations_;
  }
  static const BodyStore& header(const Document& document) { return document.checked().header_; }
  /// Returns the number of tape bytes left over from replaced blocks.
  static std::size_t& unused(Document& document) { return document.checked().unused_; }
  /// Returns the room for the predicates' index.
  static const Memo& memo(const Document& document) { return document.checked().memo_; }
  /// Returns the list with the `Checkpoint` of each edit in progress.
  static Watched& checkpoints(Document& document) { return document.checked(); }
  static const Watched& checkpoints(const Document& document) { return document.checked(); }
  static Document& owner_of(Watched& checkpoints) noexcept {
    return static_cast<Document&>(checkpoints);
  }
  static void append(Document& document, const Document& other,
                     FunctionRef<void(const BodyStore&)> add_one) {
    document.append(other, add_one);
  }
  /// Throws an `Error` that describes the `collision` of the block `later`.
  [[noreturn]] static void fail_collision(const Document& document, const Collision& collision,
                                          BlockRef later) {
    document.fail_collision(collision, later);
  }
};

/// Returns the blocks and the comments between them.
inline const Tape& tape_of(const Document& document) { return DocumentAccess::tape(document); }
/// Returns the index of the blocks.
inline const BlockTree& tree_of(const Document& document) { return DocumentAccess::tree(document); }
/// Returns the file-level comments and values.
inline const Tape& header_of(const Document& document) {
  return DocumentAccess::header(document).tape();
}

/// Returns the top-level block of an entry in `tree_of(document)`.
inline BlockRef block_of(const Document& document, const BlockTree::Entry& entry) noexcept {
  return tape_of(document).cursor<BlockRef>(entry.block);
}
inline BlockRef block_of(const Document& document, std::uint32_t entry) noexcept {
  return block_of(document, tree_of(document).entry(entry));
}

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/document.ipp>
#endif
