// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/blocks/locals.hpp>
#include <tfpp/edit/block_pattern.hpp>
#include <tfpp/edit/deep_merge.hpp>
#include <tfpp/edit/document_editor.hpp>
#include <tfpp/edit/member.hpp>
#include <tfpp/edit/nested.hpp>
#include <tfpp/edit/rename.hpp>
#include <tfpp/edit/rewriter.hpp>

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

/// The edit layer: modifies built or loaded documents in place.
///
///     doc.edit<Resource>("aws_instance.web", [](Resource& web) { web.set("monitoring", true); });
///     doc.rename("aws_instance.web", "aws_instance.frontend", {.moved = true});
///     doc.erase("var.unused");
///
/// In: a document, an address (see <tfpp/access.hpp>) and a change. Out: the modified document,
/// with its blocks and comments in the same order and everything else untouched. If a function
/// throws, the document is unchanged. Every edit invalidates the document's views.
///
/// This layer knows nothing about source text; <tfpp/rewrite.hpp> preserves a file's formatting.
///
/// @see https://developer.hashicorp.com/terraform/language/modules/develop/refactoring
namespace tfpp {
inline namespace v1 {

namespace detail {
struct EditHeader {};  // See base/included.hpp.
}  // namespace detail

/// Calls `edit(B&)` to modify the block at `address`. `B` is a block class such as `Resource`, a
/// class derived from one, or `Block` for any type.
///
///     doc.edit<Locals>("local.zones", [](Locals& all) { all.set("zones", List{"a", "b"}); });
///
/// The block keeps its position and its source locations. Takes amortized time linear in the size
/// of the block, regardless of the size of the document.
///
/// @param edit must not access the document or change the block's type or labels
/// @throws Error if there is no such block, if its type does not match `B`, or if the result
///   conflicts with another block. Exceptions from `edit` propagate.
template <class B, class F, detail::Included>
Document& Document::edit(std::string_view address, F&& edit) {
  static_assert(std::invocable<F, B&>,
                "edit expects a function that takes the block: [](Resource& r) {...}");
  static_assert(!detail::takes_copy<std::remove_reference_t<F>, B>(),
                "take the block by reference: [](Resource& r) {...}");
  detail::DocumentEditor editor(*this);
  const std::uint32_t entry = editor.entry_at(address);
  const char* before = editor.block(entry);
  auto edited = BlockView(before).copy<B>();
  edit(edited);
  const detail::BodyStore& block = edited;
  if (!block.is_block()) {
    detail::fail({detail::describe_with_place(before),
                  " was moved from during edit(); copy the block instead"});
  }
  if (!detail::same_labels(before, block.tape().data())) {
    detail::fail({detail::describe_with_place(before),
                  " changed its type or labels during edit(); use rename() to rename a block, or "
                  "erase() and add() to replace it"});
  }
  editor.replace(entry, block);
  return *this;
}

/// Calls `edit(B&)` for each block of the class `B` that matches `pattern`, and returns their
/// number. Takes time linear in the size of the document.
///
///     doc.for_each<Resource>("aws_*", [](Resource& r) { r.merge("tags", {{"Team", "web"}}); });
///
/// @tparam B `Resource`, `Data`, `Ephemeral`, `Module`, `Variable`, `Output`, `Provider`, or a
///   class derived from one
/// @param pattern the labels, separated by dots: `aws_*`, `aws_instance.web_?`. `*` matches any
///   string and `?` one byte. Omitted labels match anything.
/// @throws Error as `edit` does. The document is then unchanged.
template <class B, class F, detail::Included>
std::size_t Document::for_each(std::string_view pattern, F&& edit) {
  std::vector<std::string> addresses;
  for (const BlockView& block : blocks()) {
    if (detail::is_of_class<B>(block) && detail::labels_match(block, pattern))
      addresses.push_back(block.address());
  }
  Document edited = *this;
  for (const std::string& address : addresses) edited.edit<B>(address, edit);
  *this = std::move(edited);
  return addresses.size();
}

/// Removes the block at `address`, but not the references to it (see `references_to`). Takes time
/// linear in the size of the document, so prefer `erase_if` for many blocks.
///
///     doc.erase("output.ip");
///     doc.erase("local.x");  // removes only x, and its block if that becomes empty
///
/// @throws Error if there is no such block.
template <detail::Included>
Document& Document::erase(std::string_view address) {
  using namespace detail;
  DocumentEditor editor(*this);
  const std::uint32_t entry = editor.entry_at(address);
  if (const auto local = BlockAddress::parse(address).local) {
    BodyStore locals = BlockView(editor.block(entry)).store();
    locals.erase(*local);
    if (locals.tape().size() != locals.items()) {
      editor.replace(entry, locals);
      return *this;
    }
  }
  editor.rebuild([&](const char*, std::uint32_t id, Tape&) {
    return id == entry ? DocumentEditor::Fate::dropped : DocumentEditor::Fate::kept;
  });
  return *this;
}

/// Removes the blocks for which `condition(BlockView)` is true and returns their number. Takes
/// linear time. Exceptions from `condition` propagate.
///
///     doc.erase_if([](const BlockView& block) { return block.type() == "output"; });
template <class Condition, detail::Included>
std::size_t Document::erase_if(Condition&& condition) {
  using namespace detail;
  const std::size_t before = size();
  DocumentEditor(*this).rebuild([&](const char* block, std::uint32_t, Tape&) {
    return condition(BlockView(block)) ? DocumentEditor::Fate::dropped : DocumentEditor::Fate::kept;
  });
  return before - size();
}

/// Renames a block, local value or provider alias and updates all references in this document.
///
///     doc.rename("aws_vpc.a", "aws_vpc.main", {.moved = true});
///     doc.rename("var.env", "var.stage");  // "${var.env}-db" becomes "${var.stage}-db"
///     doc.rename("provider.aws.west", "provider.aws.us_west_2");
///
/// This covers expressions, templates, object keys, raw strings, meta-arguments such as
/// `depends_on` and `provider`, and `moved`, `import` and `removed` blocks. Only the name itself is
/// replaced. A `for` variable or `dynamic` iterator with the same name is left alone. Other
/// documents, such as the module's callers and tests, are not updated. Takes linear time.
///
/// In a test or mock file, `from` may also be a resource, data source, module call or local value
/// of the module under test. Any references to it are then renamed, except in runs of other
/// modules.
///
/// @param options whether to record the change in a `moved` block
/// @throws Error if `from` does not exist or is a default provider configuration, if `to` is taken
///   or invalid, or if the addresses differ in more than the last name.
template <detail::Included>
Document& Document::rename(std::string_view from, std::string_view to,
                           const RenameOptions& options) {
  detail::Renamer(*this, from, to, options).run();
  return *this;
}
template <detail::Included>
Document& Document::rename(std::string_view from, std::string_view to) {
  return rename(from, to, {});
}

/// Replaces the block that has the same address, or adds `block` if there is no such block.
/// Unlabeled blocks such as `moved`, `locals` and `terraform` are always added.
///
///     doc.add_or_replace(Variable("env").description("The stage to deploy."));
///
/// @throws Error under the same conditions as `add`, except for a duplicate address.
template <detail::AnyBlock B, detail::Included>
Document& Document::add_or_replace(const B& block) {
  using grammar::Uniqueness;
  const Uniqueness uniqueness = detail::top_level_row(kind(), block).uniqueness;
  if (uniqueness == Uniqueness::labels || uniqueness == Uniqueness::labels_and_identity) {
    const auto address = detail::BlockAddress::parse(block.view().address());
    const std::uint32_t entry = detail::BlockFinder(*this).find(address);
    if (entry != detail::BlockTree::none) {
      detail::DocumentEditor(*this).replace(entry, block);
      return *this;
    }
  }
  return add(block);
}

/// Moves the block or local value at `address` to the end of another document. Takes time linear in
/// the size of `from`.
///
///     move_block(main, "output.ip", outputs);
///
/// @throws Error if there is no such block or if `to` rejects it. Both documents are then
///   unchanged.
inline void move_block(Document& from, std::string_view address, Document& to) {
  const BlockView block = from.at(address);
  if (&from == &to) return;
  if (const auto local = detail::BlockAddress::parse(address).local) {
    const std::string_view name = *local;
    Locals single(block.where());
    single.set(name, detail::Stored{block.get(name).node()});
    to.add(single);
  } else {
    to.add(block.copy<Block>());
  }
  from.erase(address);
}

}  // namespace v1
}  // namespace tfpp
