// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/output.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/compat/macros.hpp>
#include <tfpp/edit/document_editor.hpp>
#include <tfpp/edit/filter.hpp>
#include <tfpp/edit/override.hpp>

#include <cstdint>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Combines documents the way Terraform combines the files of a module. Provides `merge` for
/// ordinary files and `apply_override` for override files.
///
/// @see https://developer.hashicorp.com/terraform/language/files
namespace tfpp {
inline namespace v1 {

/// A declaration that `merge` skipped because the destination already has a conflicting one.
struct MergeConflict {
  /// The skipped declaration, such as `resource "aws_instance" "web"` or `locals value "x"`.
  std::string TFPP_RENAMED(declaration, what){};
  /// The declaration that excludes it, such as `cloud` for `backend`. Empty for a duplicate.
  std::string TFPP_RENAMED(conflicts_with, beside){};
  /// The address of the block that contains the declaration in the source document.
  std::string address{};
  /// The C++ source locations of the block that was kept and of the block that was skipped.
  std::source_location TFPP_RENAMED(existing, there){};
  std::source_location TFPP_RENAMED(incoming, here){};
  /// Whether the two declarations are equal, in which case nothing was lost.
  bool identical = false;

  /// Describes the conflict in one sentence.
  ///
  ///     variable "env" is declared twice, at main.cpp:12 and at network.cpp:7
  [[nodiscard]] std::string message() const {
    const std::string first = detail::to_text(TFPP_RENAMED(existing, there));
    const std::string second = detail::to_text(TFPP_RENAMED(incoming, here));
    if (TFPP_RENAMED(conflicts_with, beside).empty())
      return detail::joined(
          {TFPP_RENAMED(declaration, what), " is declared twice, at ", first, " and at ", second});
    return detail::joined({TFPP_RENAMED(declaration, what), ", at ", second,
                           ", cannot be combined with ", TFPP_RENAMED(conflicts_with, beside),
                           ", at ", first, "; Terraform allows only one of them"});
  }
};

/// Prints `conflict.message()`.
///
///     std::cerr << conflict << '\n';
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const MergeConflict& conflict) {
  return detail::write_text(stream, conflict.message());
}

namespace detail {

/// Adds the blocks of one document to another.
class Merger {
 public:
  explicit Merger(Document& into) noexcept : into_(into) {}

  void add(const char* block) {
    const BodyStore store = BlockView(block).store();
    std::vector<MergeConflict> conflicts = conflicts_of(block, block);
    if (conflicts.empty()) return append(store);
    const grammar::BlockType& row = store.row();
    // Terraform combines blocks of these types, so skip only the conflicting items.
    const bool merges =
        row.uniqueness == grammar::Uniqueness::arguments || &row == &grammar::terraform_block;
    if (merges) {
      conflicts.clear();
      const BodyStore rest = with_items(store, [&](const char* item) {
        const bool is_item = read_node(item).tag != Tag::comment;
        std::vector<MergeConflict> own =
            is_item ? item_conflicts(store, item) : std::vector<MergeConflict>();
        for (MergeConflict& conflict : own) conflicts.push_back(std::move(conflict));
        return own.empty();
      });
      if (has_items(rest)) append(rest);
    }
    for (MergeConflict& conflict : conflicts) found_.push_back(std::move(conflict));
  }

  void add_comment(const char* comment) {
    Tape& tape = DocumentAccess::tape(into_);
    const std::size_t at = tape.size();
    tape.append(comment, static_cast<std::size_t>(after_item(comment) - comment));
    DocumentAccess::tree(into_).add_comment(tape.data(), tape.at(at));
  }

  void add_header(const Document& from) {
    BodyStore& header = DocumentAccess::header(into_);
    if (!(header == DocumentAccess::header(from))) header.add_items(DocumentAccess::header(from));
  }

  [[nodiscard]] std::vector<MergeConflict> conflicts() && { return std::move(found_); }

 private:
  /// Returns the conflicts of `block`, attributed to `original`.
  [[nodiscard]] std::vector<MergeConflict> conflicts_of(const char* block,
                                                        const char* original) const {
    std::vector<MergeConflict> out;
    const char* base = into_.tape().data();
    DocumentAccess::declarations(std::as_const(into_))
        .check(into_.tree(), base, block, [&](const Collision& collision) {
          // A block can also conflict with itself.
          const bool is_own = collision.earlier == into_.tree().entries().size();
          const BlockView earlier(is_own ? block
                                         : base + into_.tree().entry(collision.earlier).block);
          out.push_back({std::string(collision.what), std::string(collision.conflicts_with),
                         BlockAddress::of(original).text(), earlier.where(),
                         BlockView(original).where(), same(earlier, BlockView(block))});
        });
    return out;
  }

  /// Returns the conflicts that `block` would have if it contained only `item`.
  [[nodiscard]] std::vector<MergeConflict> item_conflicts(const BodyStore& block,
                                                          const char* item) const {
    const BodyStore single = with_items(block, [&](const char* other) { return other == item; });
    Tape tape;
    DocumentEditor::append_block(tape, single);
    return conflicts_of(tape.data(), tape.data());
  }

  /// Returns whether `earlier` already contains everything that `later` declares.
  static bool same(const BlockView& earlier, const BlockView& later) {
    if (earlier.row().uniqueness != grammar::Uniqueness::arguments &&
        &earlier.row() != &grammar::terraform_block)
      return earlier.store() == later.store();
    for (const ArgumentView& argument : later.arguments()) {
      const ValueReader other = earlier.get(argument.name);
      if (!other || !(other.to_value() == argument.value.to_value())) return false;
    }
    for (const BlockView& nested : later.blocks()) {
      const BlockView other = earlier.block(nested.type());
      if (!other || !(other.store() == nested.store())) return false;
    }
    return true;
  }

  static bool has_items(const BodyStore& block) {
    for (const char* item = block.tape().at(block.items());
         item != block.tape().at(block.tape().size()); item = after_item(item)) {
      if (read_node(item).tag != Tag::comment) return true;
    }
    return false;
  }

  void append(const BodyStore& block) {
    Block any("terraform", {});
    static_cast<BodyStore&>(any) = block;
    into_.add(any);
  }

  Document& into_;
  std::vector<MergeConflict> found_{};
};

}  // namespace detail

/// Appends the blocks and comments of `from` to `into` and returns the conflicts.
///
///     for (const MergeConflict& conflict : merge(all, network))
///       if (!conflict.identical) std::cerr << conflict.message() << '\n';
///
/// A block that conflicts with a declaration in `into` is skipped. In `locals` and `terraform`
/// blocks, only the conflicting item is skipped. For override files, use `apply_override` instead.
/// On average, takes time linear in the size of `from`.
///
/// @throws Error if the file kinds differ, or if the files contain values instead of blocks.
[[nodiscard]] inline std::vector<MergeConflict> merge(Document& into, const Document& from) {
  using namespace detail;
  if (&into == &from) return merge(into, Document(from));
  if (into.kind() != from.kind() || holds_values(into.kind())) {
    fail({file_row(from.kind()).name, " cannot be merged into ", file_row(into.kind()).name,
          "; merging requires two files of the same kind that contain blocks"});
  }
  Merger merger(into);
  merger.add_header(from);
  const BlockTree& tree = from.tree();
  const char* base = from.tape().data();
  std::uint32_t comment = tree.root().first_child;
  const auto add_comments_before = [&](std::uint32_t end) {
    for (; comment < end; comment = tree.node(comment).next_sibling)
      if (tree.node(comment).is_comment) merger.add_comment(base + tree.node(comment).key);
  };
  for (const BlockTree::Entry& entry : tree.entries()) {
    const std::string_view type = text_of(type_of_block(base + entry.block));
    add_comments_before(tree.find_child(base, 0, type));
    merger.add(base + entry.block);
  }
  add_comments_before(BlockTree::none);
  return std::move(merger).conflicts();
}

}  // namespace v1
}  // namespace tfpp
