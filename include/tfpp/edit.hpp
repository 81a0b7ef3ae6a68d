// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/edit/comments.hpp>
#include <tfpp/api/features/edit/deep_merge.hpp>
#include <tfpp/api/features/edit/member.hpp>
#include <tfpp/api/features/edit/nested.hpp>
#include <tfpp/api/features/edit/rename_options.hpp>
#include <tfpp/blocks/changes.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/model/holder.hpp>
#include <tfpp/impl/features/edit/block_pattern.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <type_traits>

/// Modifies built or loaded documents in place.
///
///     doc.edit<Resource>("aws_instance.web", [](Resource& web) { web.set("monitoring", true); });
///     doc.rename("aws_instance.web", "aws_instance.frontend", {.moved = true});
///     doc.erase("var.unused");
///
/// An edit finds its block by an address (see <tfpp/access.hpp>). Blocks and comments keep their
/// order, and everything else stays untouched. If a function
/// throws, the document is unchanged. That includes what its callback did to the document.
///
/// To keep the formatting of a loaded file too, include <tfpp/rewrite.hpp>.
///
/// @see https://developer.hashicorp.com/terraform/language/modules/develop/refactoring
namespace tfpp {

namespace detail {

struct EditHeader {};  // See base/included.hpp.

/// Returns the edited copy of a block.
using BlockEdit = FunctionRef<BodyStore(const BlockView&)>;
using BlockCondition = FunctionRef<bool(const BlockView&)>;

void edit_at(Document& document, std::string_view address, BlockEdit edit);

std::size_t edit_each(Document& document, const VisitedBlocks& visited, BlockEdit edit);
std::size_t edit_each(EditedModules& modules, const VisitedBlocks& visited, BlockEdit edit);

/// Makes a `BlockEdit` of the program's function for the class `B`.
template <class B, class F>
struct TypedEdit {
  static_assert(std::invocable<F&, B&>,
                "edit expects a function that takes the block: [](Resource& r) {...}");
  static_assert(!takes_copy<std::remove_reference_t<F>, B>(),
                "take the block by reference: [](Resource& r) {...}");

  BodyStore operator()(const BlockView& block) const {
    auto edited = block.copy<B>();
    edit(edited);
    return static_cast<BodyStore&&>(edited);
  }

  template <class Documents>
  std::size_t for_each(Documents& documents, std::string_view pattern) const {
    return edit_each(documents, VisitedBlocks::of<B>(pattern), *this);
  }

  F& edit;
};

void erase_at(Document& document, std::string_view address);

std::size_t erase_where(Document& document, BlockCondition condition);

void rename_in(Document& document, std::string_view from, std::string_view to,
               const RenameOptions& options);

/// Replaces what has the address of `block` or of its items. Returns false if there is nothing.
bool replace_namesake(Document& document, const BodyStore& block);

}  // namespace detail

/// Calls `edit(B&)` to modify the block at `address`. `B` is a block class such as `Resource`, a
/// class derived from one, or `Block` for any type.
///
///     doc.edit<Locals>("local.zones", [](Locals& all) { all.set("zones", List{"a", "b"}); });
///
/// The block keeps its position and its source locations. Takes amortized time linear in the size
/// of the block, regardless of the size of the document.
///
/// For a local value, `edit` gets the whole block that declares it. For `terraform` or `locals`, it
/// gets the settings of all such blocks. A change goes to the first block that has the setting, and
/// a new setting goes to the first block.
///
/// @param edit gets a copy, which replaces the block afterward. It may read and change the
/// document.
/// @throws Error if there is no such block, if its type does not match `B`, if `edit` changes the
///   labels, or if the result conflicts with another block. Also if `edit` changes the block both
///   through its parameter and through the document, or renames something that the parameter then
///   still refers to. Exceptions from `edit` propagate.
template <class B, class Self, class F, detail::Included>
Self Document::edit(this Self&& me, std::string_view address, F&& edit) {
  detail::edit_at(detail::changeable<Document>(me), address, detail::TypedEdit<B, F>{edit});
  return me;
}

/// Calls `edit(B&)` for each block of the class `B` that matches `pattern`, and returns their
/// number. Takes time linear in the size of the document.
///
///     doc.for_each<Resource>("aws_*", [](Resource& r) { r.merge("tags", {{"Team", "web"}}); });
///
/// `edit` may add, edit, rename and erase blocks. The blocks that matched at the start are visited
/// in their current state, unless they have been erased by then.
///
/// @tparam B `Resource`, `Data`, `Ephemeral`, `Module`, `Variable`, `Output`, `Provider`, or a
///   class derived from one. A generated class selects its type, so `pattern` may be only a name.
///   A generated module class selects the calls of its source, or the one that `pattern` names.
/// @param pattern an address, with or without its prefix: `aws_instance.web_?`, `module.vpc` or
///   `vpc`. `*` matches any string and `?` one byte. Omitted labels match anything, as in `aws_*`.
///   `aws` is every configuration of that provider, and `provider.aws` only the default one.
/// @throws Error as `edit` does, or if `pattern` can match no such block. A pattern that happens to
///   match nothing throws only if it is a block's name without the type, or misspells a type in
///   the document. The document is then unchanged.
template <class B, class F, detail::Included>
std::size_t Document::for_each(std::string_view pattern, F&& edit) {
  return detail::TypedEdit<B, F>{edit}.for_each(*this, pattern);
}

/// Removes the block at `address`, but not the references to it (see `references`). Takes time
/// linear in the size of the document, so prefer `erase_if` for many blocks.
///
///     doc.erase("output.ip");
///     doc.erase("local.x");  // removes only x, and its block if that becomes empty
///     doc.erase("terraform");  // removes all such blocks
///
/// @throws Error if there is no such block.
template <class Self, detail::Included>
Self Document::erase(this Self&& me, std::string_view address) {
  detail::erase_at(detail::changeable<Document>(me), address);
  return me;
}

/// Removes the blocks for which `condition(BlockView)` is true and returns their number. Takes
/// linear time. `condition` may change the document, as in `for_each`. Its exceptions propagate.
/// It gets a `locals` block as a whole; to remove one of its values, call `erase`.
///
///     doc.erase_if([](const BlockView& block) { return block.type() == "output"; });
///
/// @throws Error if `condition` edits or replaces a block that it has chosen earlier.
template <class Condition, detail::Included>
std::size_t Document::erase_if(Condition&& condition) {
  const auto is_erased = [&condition](const BlockView& block) {
    return static_cast<bool>(condition(BlockView(block)));
  };
  return detail::erase_where(*this, is_erased);
}

/// Renames a block, local value or provider alias and updates all references in this document.
///
///     doc.rename("aws_vpc.a", "aws_vpc.main", {.moved = true});
///     doc.rename("var.env", "var.stage");  // "${var.env}-db" becomes "${var.stage}-db"
///     doc.rename("provider.aws.west", "provider.aws.us_west_2");
///
/// This covers expressions, templates, object keys, raw strings, meta-arguments such as
/// `depends_on` and `provider`, and `moved`, `import` and `removed` blocks. Only the name itself is
/// replaced. A `for` variable or `dynamic` iterator with the same name is left alone. Takes
/// linear time.
///
/// Other documents are not updated, so make the same call on each file that refers to `from`. Only
/// the file that declares it gets the `moved` block. In a test or mock file, `from` may be a
/// resource, data source, module call or local value of the module under test. Runs of other
/// modules are left alone.
///
/// @param options whether to record the change in a `moved` block; a resource or a module call
///   requires `.moved`
/// @throws Error if the document neither declares `from` nor refers to it; the old address in a
///   `moved` or `removed` block is no reference. Also if `from` is a default provider
///   configuration, if `to` is taken or invalid, or if the addresses differ in more than the last
///   name.
template <class Self, detail::Included>
Self Document::rename(this Self&& me, std::string_view from, std::string_view to,
                      const RenameOptions& options) {
  detail::rename_in(detail::changeable<Document>(me), from, to, options);
  return me;
}
template <class Self, detail::Included>
Self Document::rename(this Self&& me, std::string_view from, std::string_view to) {
  detail::changeable<Document>(me).rename(from, to, {});
  return me;
}

/// Replaces the block that has the same address, or adds `block` if there is no such block.
///
///     doc.add_or_replace(Variable("env").description("The stage to deploy."));
///     doc.add_or_replace(Terraform().required_version(">= 1.9"));  // keeps the other settings
///
/// A `Locals` block replaces each of its values, and a `Terraform` block each of its settings and
/// required providers, in whichever block they are. A backend replaces any `backend` or `cloud`.
///
/// @throws Error under the same conditions as `add`, except for a duplicate address.
template <class Self, detail::GivenBlock B, detail::Included>
Self Document::add_or_replace(this Self&& me, B&& block) {
  Document& document = detail::changeable<Document>(me);
  if (!detail::replace_namesake(document, block)) document.add(std::as_const(block));
  detail::mark_given(std::forward<B>(block), {});
  return me;
}

/// Moves the block or local value at `address` to the end of another document. A local value that
/// `render_template` or `fill_variables` added for the block moves too, unless `from` still uses
/// it. Takes time linear in the size of `from`.
///
///     move_block(main, "output.ip", outputs);
///
/// If an edit of either document calls this and then throws, the other one returns to its state
/// before the move.
///
/// @throws Error if there is no such block or if `to` rejects it. Both documents are then
///   unchanged.
void move_block(Document& from, std::string_view address, Document& to);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/edit/edit.ipp>
#endif
