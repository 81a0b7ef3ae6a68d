// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/edit/data_source_locals.hpp>
#include <tfpp/impl/features/edit/rename.hpp>
#include <tfpp/impl/features/edit/replaced_items.hpp>
#include <tfpp/impl/features/edit/spread_settings.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp {
namespace detail {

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

/// Drops the blocks of these entries, which are in ascending order.
inline void drop_blocks(Document& document, const std::vector<std::uint32_t>& entries) {
  DocumentEditor(document).rebuild([&](BlockRef, std::uint32_t entry, Tape&) {
    return std::ranges::binary_search(entries, entry) ? DocumentEditor::Fate::dropped
                                                      : DocumentEditor::Fate::kept;
  });
}

/// Erases the blocks or the local value at `address`, and nothing else.
inline void erase_only(Document& document, std::string_view address) {
  std::vector<std::uint32_t> entries;
  for (const NamedObject& one : BlockFinder(document).require(address)) {
    entries.push_back(one.entry);
    if (!one.local) continue;
    BodyStore locals = BodyStore::copy_of(one.block);
    locals.erase(Name(one.local.name()));
    if (!locals.items().empty()) return DocumentEditor(document).replace(one.entry, locals);
  }
  drop_blocks(document, entries);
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

/// Throws `Error` if `to` gives another value to a local value that the block at `address` reads.
inline void require_same_value(const std::string& local, const Document& from,
                               std::string_view address, const Document& to) {
  const std::string name = *BlockAddress::parse(local).local;
  if (!to.find(local) || to.local(name).to_value() == from.local(name).to_value()) return;
  fail({"cannot move ", address, ": it reads ", local,
        ", which has another value in the receiving document, at ",
        block_place(node_of(to.at(local))), "; rename one of the two local values first"});
}

/// A block of which a callback is editing a copy.
class OpenEdit {
 public:
  OpenEdit(Document& document, std::size_t serial)
      : document_(document),
        serial_(serial),
        before_(view_by_serial(document, serial)),
        first_event_(Checkpoint::innermost(document)->events().size()) {}

  /// Returns the block as it was, which is absent if it had been erased.
  [[nodiscard]] const BlockView& before() const noexcept { return before_; }

  /// Returns what `edit` makes of `shown`, which stands for the block.
  [[nodiscard]] BodyStore run(BlockEdit edit, const BlockView& shown, const Watch& watch) const {
    BodyStore block = edited(shown, edit);
    require_open(watch, "document");
    if (!block.is_block()) reject(" was moved from during edit(); copy the block instead");
    if (!same_labels(node_of(before_), block.node())) {
      reject(
          " changed its type or labels during edit(); use rename() to rename a block, or erase() "
          "and add() to replace it");
    }
    return block;
  }

  /// Stores `block`, unless that would lose a change that the callback has made to the document.
  void finish(const BodyStore& block) const {
    const DocumentEditor editor(document_);
    const std::uint32_t entry = editor.entry_of(serial_);
    if (entry != BlockTree::none && editor.block(entry).is_copy_of(node_of(before_))) {
      const std::string former =
          former_name_in(block, Checkpoint::innermost(document_)->events(), first_event_);
      if (!former.empty() && !block.node().is_copy_of(node_of(before_))) {
        reject(joined({" refers to ", former,
                       ", which was renamed while a callback was editing the block; rename after "
                       "the edit has returned, or refer to the new name"}));
      }
      replace_block(document_, entry, block);
    } else if (!block.node().is_copy_of(Access::store(before_).node())) {
      reject(joined({entry == BlockTree::none ? " was erased from" : " was changed in",
                     " the document while a callback was editing it, so one of the two changes "
                     "would be lost; make the other change after the edit has returned"}));
    }
  }

 private:
  [[noreturn]] void reject(std::string_view why) const {
    fail({describe_with_place(node_of(before_)), why});
  }

  Document& document_;
  std::size_t serial_;
  BlockView before_;
  std::size_t first_event_;
};

/// Returns false if the block has been erased before its turn.
inline bool edit_by_serial(Document& document, const Watch& watch, std::size_t serial,
                           BlockEdit edit) {
  require_open(watch, "document");
  const OpenEdit open(document, serial);
  if (open.before()) open.finish(open.run(edit, open.before(), watch));
  return open.before().exists();
}

/// Calls `edit` once for all the blocks of `settings`.
inline void edit_settings(Document& document, const Watch& watch, const SpreadSettings& settings,
                          BlockEdit edit) {
  std::vector<OpenEdit> open;
  open.reserve(settings.size());
  for (std::size_t i = 0; i < settings.size(); ++i) open.emplace_back(document, settings.serial(i));
  const std::vector<BodyStore> shares =
      settings.shares_of(open.front().run(edit, settings.combined(), watch));
  for (std::size_t i = 0; i < settings.size(); ++i) open[i].finish(shares[i]);
}

TFPP_INLINE void edit_at(Document& document, std::string_view address, BlockEdit edit) {
  DocumentAccess::check_changeable(document);
  const NamedObjects objects = BlockFinder(document).require(address);
  Checkpoint::change_or_restore(document, [&](const Watch& watch) {
    if (objects.size() > 1 && objects.front().block.row().merges) {
      edit_settings(document, watch, SpreadSettings(document, objects), edit);
    } else {
      edit_by_serial(document, watch, tree_of(document).entry(objects.front().entry).serial, edit);
    }
  });
}

TFPP_INLINE std::size_t edit_each(Document& document, const VisitedBlocks& visited,
                                  BlockEdit edit) {
  DocumentAccess::check_changeable(document);
  const std::vector<Serials> matches = visited.in({&document});
  return Checkpoint::change_or_restore(document, [&](const Watch& watch) {
    std::size_t count = 0;
    for (const std::size_t serial : matches.front())
      if (edit_by_serial(document, watch, serial, edit)) ++count;
    return count;
  });
}

/// Edits the blocks of one file of a directory, and returns their number.
inline std::size_t edit_in_file(EditedFile& file, const Serials& serials, BlockEdit edit) {
  Serials missed;
  for (const std::size_t serial : serials)
    if (!edit_by_serial(file.document, file.watch, serial, edit)) missed.push_back(serial);
  if (missed.empty()) return serials.size();
  for (const Checkpoint::Event& event : Checkpoint::innermost(file.document)->events()) {
    if (!event.moved || !std::ranges::binary_search(missed, *event.moved)) continue;
    fail({"a block of ", file.name,
          " was moved to another file before for_each had edited it; move it after for_each has "
          "returned"});
  }
  return serials.size() - missed.size();
}

TFPP_INLINE std::size_t edit_each(EditedModules& modules, const VisitedBlocks& visited,
                                  BlockEdit edit) {
  std::vector<EditedFile*> files;
  std::vector<const Document*> documents;
  for (std::vector<EditedFile>& module : modules)
    for (EditedFile& file : module) documents.push_back(&files.emplace_back(&file)->document);
  const std::vector<Serials> matches = visited.in(documents);
  for (std::size_t i = 0; i < files.size(); ++i) {
    if (matches[i].empty()) continue;
    if (files[i]->is_override) {
      fail({"cannot edit the blocks of a directory whose override file ", files[i]->name,
            " has a matching block, because one would undo the edit of the other; call for_each "
            "on document(name) for each file"});
    }
    files[i]->has_changed = true;
  }
  std::size_t count = 0;
  for (std::size_t i = 0; i < files.size(); ++i) count += edit_in_file(*files[i], matches[i], edit);
  return count;
}

TFPP_INLINE void erase_at(Document& document, std::string_view address) {
  DocumentAccess::check_changeable(document);
  const BlockRef block = BlockFinder(document).require(address).front().block;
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

/// Replaces the settings or local values that `block` has, and returns whether there were any.
inline bool replace_items(Document& document, const BodyStore& block) {
  const BlockFinder finder(document);
  ReplacedItems replaced(block.items());
  std::set<std::uint32_t> entries;
  if (block.row() == grammar::locals_block) {
    for (const ArgumentRef local : block.items().arguments())
      entries.insert(finder.find_local(local.name()));
    entries.erase(BlockTree::none);
  } else {
    for (const NamedObject& one : finder.find_all(BlockAddress::of(block.node())))
      if (replaced.affects(one.block.items())) entries.insert(one.entry);
  }
  if (entries.empty()) return false;
  Checkpoint::change_or_restore(document, [&](const Watch&) {
    std::vector<std::uint32_t> emptied;
    for (const std::uint32_t entry : entries) {
      const BodyStore old = BodyStore::copy_of(finder.block(entry));
      Tape items;
      replaced.append(items, old.items(), entry == *entries.rbegin());
      DocumentEditor(document).replace(entry, old.with_items(items.items()));
      if (items.items().empty()) emptied.push_back(entry);
    }
    if (!emptied.empty()) drop_blocks(document, emptied);
  });
  return true;
}

TFPP_INLINE bool replace_namesake(Document& document, const BodyStore& block) {
  DocumentAccess::check_changeable(document);
  const grammar::BlockType& row = top_level_row(document.kind(), block);
  if (row.merges) return replace_items(document, block);
  const BlockAddress address = BlockAddress::of(block.node(), block.items());
  using grammar::Uniqueness;
  // Several `import` blocks with `for_each` may have the same `to`.
  const bool is_unique = row.uniqueness == Uniqueness::labels ||
                         row.uniqueness == Uniqueness::labels_and_identity ||
                         (!address.identity.empty() && !block.items().argument(row.multiplied_by));
  const std::uint32_t entry = is_unique ? BlockFinder(document).find(address) : BlockTree::none;
  if (entry != BlockTree::none) replace_block(document, entry, block);
  return entry != BlockTree::none;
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
    to.add(block.copy<Locals>());
  } else {
    locals = added.used_by(detail::node_of(block));
    for (const std::string& local : locals) detail::require_same_value(local, from, address, to);
    const detail::NamedObjects objects = detail::BlockFinder(from).require(address);
    // A document is added completely or not at all.
    Document moved = detail::DocumentAccess::make(to.kind());
    for (const detail::NamedObject& one : objects) moved.add(BlockView(one.block).copy<Block>());
    to.add(moved);
    const std::size_t serial = detail::tree_of(from).entry(objects.front().entry).serial;
    if (detail::Checkpoint::is_edited(to)) detail::Checkpoint::record(from, {.moved = serial});
  }
  detail::DocumentAccess::inherit_loss(to, from);
  detail::erase_only(from, address);
  for (const std::string& local : added.unused(locals)) {
    const detail::BodyStore orphan = detail::with_more_notes(
        from.at(local).copy<Locals>(), detail::orphaned_local_note, std::vector{local});
    // The program may have copied the local value already.
    if (!to.find(local)) to.add(detail::typed_block<Locals>(orphan));
    detail::erase_only(from, local);
  }
}

}  // namespace tfpp
