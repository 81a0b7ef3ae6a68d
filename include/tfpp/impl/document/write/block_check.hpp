// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/placement.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/variable_default.hpp>
#include <tfpp/impl/language/diagnostic/remedies.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

/// The errors that only a finished block or a target reveals. Both writers report them.
namespace tfpp::detail {

/// @param block the block that contains the argument, or null in a file of values
[[noreturn]] TFPP_NOINLINE inline void fail_to_write(BlockRef block, std::string_view argument,
                                                     std::initializer_list<std::string_view> why) {
  if (!block) fail({argument, ": ", joined(why)});
  fail({block.is_built() ? describe_with_place(block) : describe_block(block), ", ", argument, ": ",
        joined(why)});
}

[[noreturn]] inline void fail_without_target(BlockRef block, std::string_view argument,
                                             std::string_view text) {
  fail_to_write(block, argument,
                {"the meaning of `", text,
                 "` depends on product and version, because only some versions read a template "
                 "here; use a plain string without ${ and %{, or ",
                 target_remedy});
}

[[noreturn]] inline void fail_for_target(BlockRef block, std::string_view argument,
                                         std::string_view text) {
  fail_to_write(
      block, argument,
      {"an expression is not allowed here: the target reads this position literally. Found: ",
       text});
}

/// Returns whether a provisioner of `resource` takes its host from the resource's `connection`.
inline bool is_used_by_provisioner(BlockRef resource) noexcept {
  for (const BlockRef nested : resource.items().blocks()) {
    if (nested.type() != grammar::provisioner_block.name) continue;
    const BlockRef own = nested.items().block(grammar::connection_block.name);
    if (!own || !own.items().argument("host")) return true;
  }
  return false;
}

/// Throws if a required argument or nested block is missing.
/// @param outer The parent of `block`, or null.
/// @param around The parent of `outer`, or null.
inline void check_complete(BlockRef block, BlockRef outer, BlockRef around) {
  if (!block.must_be_finished()) return;
  if (!block.is_built() && block.row() == grammar::connection_block && outer && !around &&
      !is_used_by_provisioner(outer))
    return;
  // Terraform merges a provisioner's connection block into that of its resource.
  if (around && block.row() == grammar::connection_block &&
      outer.type() == grammar::provisioner_block.name &&
      around.items().block(grammar::connection_block.name))
    return;
  const auto fail_missing = [&](std::string_view what, std::string_view name,
                                std::string_view others) {
    std::string names = joined({"\"", name, "\""});
    while (!others.empty()) names += joined({" or \"", grammar::take_word(others), "\""});
    fail({describe_with_place(block), outer ? " in " : "", outer ? describe_block(outer) : "",
          ": missing required ", what, " ", names, "; add it, or ", override_remedy,
          " if this is an override file"});
  };
  for_each_missing(
      block.row(), block.items(),
      [&](const grammar::Argument& argument) {
        fail_missing("argument", argument.name, argument.excludes);
      },
      [&](const grammar::NestedBlock& nested) {
        fail_missing("nested block", nested.type->name, {});
      });
}

/// Throws if the default of a variable cannot be converted to the variable's type.
inline void check_default(BlockRef block) {
  if (!block.must_be_finished()) return;
  const ValueRef type = block.items().value("type");
  const ValueRef value = block.items().value("default");
  if (!type || !value) return;
  const std::string_view type_text = type.text();
  const std::string_view expected = expected_instead(type_text, value);
  if (expected.empty()) return;
  fail({describe_with_place(block), ", default: expected ", expected, ", because the type is ",
        type_text});
}

/// Throws if Terraform would reject a block as incomplete or inconsistent.
inline void check_finished(BlockRef block, BlockRef outer, BlockRef around) {
  if (block.row().has_required_items) check_complete(block, outer, around);
  if (block.row() == grammar::variable_block) check_default(block);
}

/// Returns whether `check_finished` examines the blocks of this row.
inline bool may_be_unfinished(const grammar::BlockType& row) noexcept {
  return row.has_required_items || row == grammar::variable_block;
}

/// Calls `visit(block, outer, around)` for each block of `document` that `check_finished` examines.
template <class Visit>
void for_each_checked_block(const Document& document, const Visit& visit) {
  const auto walk = [&](const auto& self, BlockRef at, BlockRef parent, BlockRef above) -> void {
    if (may_be_unfinished(at.row())) visit(at, parent, above);
    // NOLINTNEXTLINE(readability-suspicious-call-argument): each moves up by one level
    for (const BlockRef nested : at.items().blocks()) self(self, nested, at, parent);
  };
  for (const BlockTree::Entry& entry : tree_of(document).entries())
    walk(walk, block_of(document, entry), {}, {});
}

/// Marks the blocks that are incomplete in the file itself, so that the writer does not reject
/// them. `load` or `check` reports their errors, and a program may want to save the file after
/// another edit.
inline void exempt_unfinished_blocks(Document& loaded, bool is_override) {
  Tape& tape = DocumentAccess::tape(loaded);
  for_each_checked_block(loaded, [&](BlockRef block, BlockRef outer, BlockRef around) {
    try {
      if (!is_override) return check_finished(block, outer, around);
    } catch (const Error&) {  // NOLINT(bugprone-empty-catch): the block is exempted below
    }
    TapeBuilder(tape).mark_exempt(tape.offset_of(block));
  });
}

/// Does `check_finished` for the loaded blocks, where a rewriter copies their text instead.
inline void check_loaded_blocks(const Document& document) {
  for_each_checked_block(document, [](BlockRef block, BlockRef outer, BlockRef around) {
    if (!block.is_built()) check_finished(block, outer, around);
  });
}

}  // namespace tfpp::detail
