// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/document/view/label_pattern.hpp>
#include <tfpp/impl/features/edit/data_source_locals.hpp>
#include <tfpp/impl/features/edit/filter.hpp>
#include <tfpp/impl/features/edit/rename.hpp>
#include <tfpp/impl/features/edit/spread_settings.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

/// Blocks of one document, by `BlockTree::Entry::serial`.
using Serials = std::vector<std::size_t>;

/// Returns a view of a block, which is absent if the block has been erased.
inline BlockView view_by_serial(Document& document, std::size_t serial) {
  return BlockFinder(document).view(DocumentEditor(document).entry_of(serial));
}

/// Returns a name in `block` that has been renamed since the event `first`, or an empty string.
inline std::string former_name_in(const BodyStore& block,
                                  const std::vector<Checkpoint::Event>& events, std::size_t first) {
  for (std::size_t i = first; i < events.size(); ++i) {
    const std::string& former = events[i].renamed;
    if (!former.empty() && mentions(block.node(), BlockAddress::parse(former))) return former;
  }
  return {};
}

/// Returns `edit(block)`. Nested blocks that are made from the objects of a JSON file do not know
/// that file, so this puts its name into an error about them.
inline BodyStore edited(const BlockView& block, BlockEdit edit) {
  try {
    return edit(block);
  } catch (const Error& error) {
    const std::string placeholder = to_text(no_location);
    std::string message = error.what();
    const std::size_t at = message.find(placeholder);
    const char* const file = loaded_file_of(node_of(block));
    if (file == nullptr || at == std::string::npos) throw;
    fail({message.replace(at, placeholder.size(), file)});
  }
}

/// Erases the block or local value at `address`, and nothing else.
inline void erase_only(Document& document, std::string_view address) {
  DocumentEditor editor(document);
  const std::uint32_t entry = editor.entry_at(address);
  if (const auto local = BlockAddress::parse(address).local) {
    BodyStore locals = Access::store(BlockView(editor.block(entry)));
    locals.erase(*local);
    if (!locals.items().empty()) return editor.replace(entry, locals);
  }
  editor.rebuild([&](BlockRef, std::uint32_t id, Tape&) {
    return id == entry ? DocumentEditor::Fate::dropped : DocumentEditor::Fate::kept;
  });
}

/// Erases the added local values that are unused, and are orphaned or among `released`.
/// @param erased the resources that have just been erased
inline void erase_added_locals(Document& document, const AddressTexts& erased,
                               AddressTexts released = {}) {
  DataSourceLocals added(document);
  added.note_orphans(erased);
  released.merge(added.orphans());
  for (const std::string& local : added.unused(released)) erase_only(document, local);
}

/// Replaces a block, which may have been the last to use an orphaned local value.
inline void replace_block(Document& document, std::uint32_t entry, const BodyStore& block) {
  const bool uses_orphan =
      !DataSourceLocals(document).used_by(block_of(document, entry), orphaned_local_note).empty();
  DocumentEditor(document).replace(entry, block);
  if (uses_orphan) erase_added_locals(document, {});
}

/// Returns a `locals` block that has only the local value at `address`.
inline Locals single_local(const Document& document, std::string_view address) {
  const std::string name = *BlockAddress::parse(address).local;
  const auto is_wanted = [&](ItemRef item) { return item.as_argument() && item.name() == name; };
  return typed_block<Locals>(with_items(Access::store(document.at(address)), is_wanted));
}

/// Throws `Error` if `to` gives another value to a local value that the block at `address` reads.
inline void require_same_value(const std::string& local, const Document& from,
                               std::string_view address, const Document& to) {
  const std::string name = *BlockAddress::parse(local).local;
  if (!to.find(local) || to.local(name).to_value() == from.local(name).to_value()) return;
  fail({"cannot move ", address, ": it reads ", local,
        ", which has another value in the receiving document, at ",
        block_place(node_of(to.at(local))), "; rename one of the two local values first"});
}

/// Returns false if the block has been erased before its turn.
inline bool edit_by_serial(Document& document, const Watch& watch, std::size_t serial,
                           BlockEdit edit) {
  require_open(watch, "document");
  const BlockView before = view_by_serial(document, serial);
  if (!before) return false;
  const Checkpoint& checkpoint = *Checkpoint::innermost(document);
  const std::size_t first_event = checkpoint.events().size();
  const BodyStore block = edited(before, edit);
  require_open(watch, "document");
  const auto reject = [&](std::string_view why) {
    fail({describe_with_place(node_of(before)), why});
  };
  if (!block.is_block()) reject(" was moved from during edit(); copy the block instead");
  if (!same_labels(node_of(before), block.node())) {
    reject(
        " changed its type or labels during edit(); use rename() to rename a block, or erase() and "
        "add() to replace it");
  }
  const DocumentEditor editor(document);
  const std::uint32_t entry = editor.entry_of(serial);
  if (entry != BlockTree::none && editor.block(entry).is_copy_of(node_of(before))) {
    const std::string former = former_name_in(block, checkpoint.events(), first_event);
    if (!former.empty() && !block.node().is_copy_of(node_of(before))) {
      reject(joined({" refers to ", former,
                     ", which was renamed while a callback was editing the block; rename after the "
                     "edit has returned, or refer to the new name"}));
    }
    replace_block(document, entry, block);
  } else if (!block.node().is_copy_of(Access::store(before).node())) {
    reject(joined({entry == BlockTree::none ? " was erased from" : " was changed in",
                   " the document while a callback was editing it, so one of the two changes would "
                   "be lost; make the other change after the edit has returned"}));
  }
  return true;
}

/// Calls `edit` once, inside an edit of each of the first `count` blocks, and returns its result.
inline BodyStore edit_settings(Document& document, const Watch& watch,
                               const SpreadSettings& settings, std::size_t count, BlockEdit edit) {
  if (count == 0) {
    const BodyStore all = settings.combined();
    return edit(BlockView(all));
  }
  BodyStore result;
  edit_by_serial(document, watch, settings.serial(count - 1), [&](const BlockView&) {
    result = edit_settings(document, watch, settings, count - 1, edit);
    return settings.share_of(result, count - 1);
  });
  return result;
}

inline Serials matching_serials(const Document& document, BlockCondition is_wanted,
                                std::string_view pattern) {
  Serials serials;
  std::vector<std::string> parts;
  for (const BlockTree::Entry& entry : tree_of(document).entries()) {
    const BlockView block(block_of(document, entry));
    if (!is_wanted(block)) continue;
    if (parts.empty()) parts = checked_patterns(block.row(), pattern);
    if (labels_match(parts, names_of(block))) serials.push_back(entry.serial);
  }
  return serials;
}

TFPP_INLINE void edit_at(Document& document, std::string_view address, BlockEdit edit) {
  DocumentAccess::check_changeable(document);
  const std::uint32_t entry = DocumentEditor(document).entry_at(address);
  Checkpoint::change_or_restore(document, [&](const Watch& watch) {
    const BlockTree::Entry first = tree_of(document).entry(entry);
    if (first.next != BlockTree::none &&
        block_of(document, first).row() == grammar::terraform_block) {
      const SpreadSettings settings(document, entry);
      edit_settings(document, watch, settings, settings.size(), edit);
    } else {
      edit_by_serial(document, watch, first.serial, edit);
    }
  });
}

TFPP_INLINE std::size_t edit_each(Document& document, BlockCondition is_wanted,
                                  std::string_view pattern, BlockEdit edit) {
  DocumentAccess::check_changeable(document);
  return Checkpoint::change_or_restore(document, [&](const Watch& watch) {
    std::size_t count = 0;
    for (const std::size_t serial : matching_serials(document, is_wanted, pattern))
      if (edit_by_serial(document, watch, serial, edit)) ++count;
    return count;
  });
}

TFPP_INLINE std::size_t edit_each(EditedModules& modules, BlockCondition is_wanted,
                                  std::string_view pattern, BlockEdit edit) {
  std::vector<std::pair<EditedFile*, Serials>> matches;
  for (std::vector<EditedFile>& files : modules) {
    for (EditedFile& file : files) {
      Serials serials = matching_serials(file.document, is_wanted, pattern);
      if (serials.empty()) continue;
      if (file.is_override) {
        fail({"cannot edit the blocks of a directory whose override file ", file.name,
              " has a matching block, because one would undo the edit of the other; call for_each "
              "on document(name) for each file"});
      }
      file.has_changed = true;
      matches.emplace_back(&file, std::move(serials));
    }
  }
  std::size_t count = 0;
  for (const auto& [file, serials] : matches) {
    Serials missed;
    for (const std::size_t serial : serials)
      if (!edit_by_serial(file->document, file->watch, serial, edit)) missed.push_back(serial);
    count += serials.size() - missed.size();
    if (missed.empty()) continue;
    for (const Checkpoint::Event& event : Checkpoint::innermost(file->document)->events()) {
      if (!event.moved || !std::ranges::binary_search(missed, *event.moved)) continue;
      fail({"a block of ", file->name,
            " was moved to another file before for_each had edited it; move it after for_each has "
            "returned"});
    }
  }
  return count;
}

TFPP_INLINE void erase_at(Document& document, std::string_view address) {
  DocumentAccess::check_changeable(document);
  const BlockRef block = block_of(document, DocumentEditor(document).entry_at(address));
  const BlockAddress erased = BlockAddress::parse(address);
  const AddressTexts released = DataSourceLocals(document).named_after(block, erased);
  const AddressTexts resources{erased.text()};
  erase_only(document, address);
  erase_added_locals(document, resources, released);
}

TFPP_INLINE std::size_t erase_where(Document& document, BlockCondition condition) {
  DocumentAccess::check_changeable(document);
  return Checkpoint::change_or_restore(document, [&](const Checkpoint& start) {
    Serials erased;
    const PlainArray<BlockTree::Entry> entries = tree_of(document).entries();
    for (const BlockTree::Entry& entry : entries) {
      const BlockView block = view_by_serial(document, entry.serial);
      std::size_t event = start.events().size();
      const bool is_erased = block && condition(block);
      require_open(start, "document");
      for (; event < start.events().size(); ++event) {
        const std::optional<std::size_t> replaced = start.events()[event].replaced;
        if (!replaced || !std::ranges::binary_search(erased, *replaced)) continue;
        if (const BlockView lost = view_by_serial(document, *replaced)) {
          fail({describe_with_place(node_of(lost)),
                " was changed after erase_if had chosen it, so the change would be lost; make it "
                "after erase_if has returned"});
        }
      }
      if (is_erased) erased.push_back(entry.serial);
    }
    const std::size_t before = document.size();
    AddressTexts resources;
    DocumentEditor(document).rebuild([&](BlockRef block, std::uint32_t id, Tape&) {
      if (!std::ranges::binary_search(erased, tree_of(document).entry(id).serial))
        return DocumentEditor::Fate::kept;
      if (block.row() == grammar::resource_block) resources.insert(BlockAddress::of(block).text());
      return DocumentEditor::Fate::dropped;
    });
    const std::size_t count = before - document.size();
    erase_added_locals(document, resources);
    return count;
  });
}

TFPP_INLINE void rename_in(Document& document, std::string_view from, std::string_view to,
                           const RenameOptions& options) {
  DocumentAccess::check_changeable(document);
  Renamer(document, from, to, options).run();
  if (from != to) Checkpoint::record(document, {.renamed = std::string(from)});
  for (const auto& [before, after] :
       locals_to_rename(document, BlockAddress::parse(from), BlockAddress::parse(to)))
    rename_in(document, before, after, {});
}

TFPP_INLINE bool replace_namesake(Document& document, const BodyStore& block) {
  DocumentAccess::check_changeable(document);
  using grammar::Uniqueness;
  const Uniqueness uniqueness = top_level_row(document.kind(), block).uniqueness;
  if (uniqueness != Uniqueness::labels && uniqueness != Uniqueness::labels_and_identity)
    return false;
  const std::uint32_t entry =
      BlockFinder(document).find(BlockAddress::parse(block.view().address()));
  if (entry == BlockTree::none) return false;
  replace_block(document, entry, block);
  return true;
}

}  // namespace detail

TFPP_INLINE void move_block(Document& from, std::string_view address, Document& to) {
  detail::DocumentAccess::check_changeable(from);
  detail::DocumentAccess::check_changeable(to);
  const BlockView block = from.at(address);
  if (&from == &to) return;
  // Undoing one half of the move would lose the block, or leave it in both documents.
  detail::Checkpoint::tie(from, to);
  detail::Checkpoint::tie(to, from);
  const detail::DataSourceLocals added(from);
  detail::AddressTexts locals;
  if (detail::BlockAddress::parse(address).local) {
    to.add(detail::single_local(from, address));
  } else {
    locals = added.used_by(detail::node_of(block));
    for (const std::string& local : locals) detail::require_same_value(local, from, address, to);
    to.add(block.copy<Block>());
    const std::uint32_t entry = detail::DocumentEditor(from).entry_at(address);
    if (detail::Checkpoint::is_edited(to))
      detail::Checkpoint::record(from, {.moved = detail::tree_of(from).entry(entry).serial});
  }
  detail::DocumentAccess::inherit_loss(to, from);
  detail::erase_only(from, address);
  for (const std::string& local : added.unused(locals)) {
    const detail::BodyStore orphan = detail::with_more_notes(
        detail::single_local(from, local), detail::orphaned_local_note, std::vector{local});
    // The program may have copied the local value already.
    if (!to.find(local)) to.add(detail::typed_block<Locals>(orphan));
    detail::erase_only(from, local);
  }
}

}  // namespace tfpp
