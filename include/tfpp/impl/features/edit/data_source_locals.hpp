// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_notes.hpp>
#include <tfpp/impl/document/view/block_finder.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// In a filled template, a data source refers to a resource through an added local value, such as
/// `local.hub_id_for_aws_vpc_given` for `data.aws_vpc.given` and `aws_vpc.hub`. The `locals` block
/// has an `added_local_note` for each. It also gets an `orphaned_local_note` when the resource is
/// erased, or when `move_block` takes the local value to another document.
///
/// An edit never erases such a local value while the document uses it. Another file may use it too,
/// so an unused one is erased only if it is orphaned, or if `erase` removes the data source that
/// it is named after. `rename` and `move_block` of the data source apply to its local values too.
namespace tfpp::detail {

/// Addresses such as `local.a` or `aws_vpc.hub`.
using AddressTexts = std::set<std::string>;

/// Every added local value has this in its name.
inline constexpr std::string_view added_local_infix = "_for_";

/// Returns what follows the resource in the name, as in `hub_id_for_aws_vpc_given`.
inline std::string data_source_suffix(std::string_view type, std::string_view name) {
  return joined({added_local_infix, type, "_", name});
}

/// Returns that suffix for a data source or an ephemeral resource, and otherwise an empty string.
inline std::string data_source_suffix(const BlockAddress& address) {
  const bool reads =
      address.type == grammar::data_block.name || address.type == grammar::ephemeral_block.name;
  if (!reads || address.labels.size() != 2) return {};
  return data_source_suffix(address.labels[0], address.labels[1]);
}

/// Returns the part of the address `local` that names the data source at `address`, or an empty
/// string. A `Scope` puts its prefix before both names, but not into that part.
inline std::string suffix_in(std::string_view local, const BlockAddress& address) {
  if (data_source_suffix(address).empty()) return {};
  const std::string_view name = address.labels[1];
  const std::string_view own = local.substr(local.find('.') + 1);
  for (std::size_t prefix = 0; own.starts_with(name.substr(0, prefix));) {
    std::string suffix = data_source_suffix(address.labels[0], name.substr(prefix));
    if (own.contains(suffix)) return suffix;
    prefix = name.find('_', prefix) + 1;
    if (prefix == 0) break;
  }
  return {};
}

/// Finds the added local values of one document.
class DataSourceLocals {
 public:
  explicit DataSourceLocals(Document& document) noexcept : document_(document) {}

  /// Returns the local values with the note `note` that `block` refers to.
  [[nodiscard]] AddressTexts used_by(BlockRef block,
                                     std::string_view note = added_local_note) const {
    AddressTexts found = local_references_of(block);
    std::erase_if(found, [&](const std::string& local) { return !is_noted(local, note); });
    return found;
  }

  /// Returns the added local values that `block` refers to and that are named after `address`.
  [[nodiscard]] AddressTexts named_after(BlockRef block, const BlockAddress& address) const {
    if (data_source_suffix(address).empty()) return {};
    AddressTexts found = used_by(block);
    std::erase_if(found,
                  [&](const std::string& local) { return suffix_in(local, address).empty(); });
    return found;
  }

  /// Returns those of `locals` that no block of the document refers to.
  [[nodiscard]] AddressTexts unused(AddressTexts locals) const {
    for (const BlockTree::Entry& entry : tree_of(document_).entries()) {
      if (locals.empty()) break;
      for (const std::string& used : local_references_of(block_of(document_, entry)))
        locals.erase(used);
    }
    return locals;
  }

  /// Notes each added local value whose resource is among `erased` as orphaned.
  void note_orphans(const AddressTexts& erased) {
    std::map<std::size_t, std::vector<std::string>> by_serial;
    for_each_noted(added_local_note, [&](std::size_t serial, const std::string& local) {
      if (erased.contains(resource_of(local))) by_serial[serial].push_back(local);
    });
    DocumentEditor editor(document_);
    for (const auto& [serial, locals] : by_serial) {
      const std::uint32_t entry = editor.entry_of(serial);
      const BodyStore block = Access::store(BlockView(editor.block(entry)));
      editor.replace(entry, with_more_notes(block, orphaned_local_note, locals));
    }
  }

  /// Returns the orphaned local values whose resource is not in the document.
  [[nodiscard]] AddressTexts orphans() const {
    AddressTexts found;
    for_each_noted(orphaned_local_note, [&](std::size_t, const std::string& local) {
      const std::string resource = resource_of(local);
      if (!resource.empty() && !document_.find(resource)) found.insert(local);
    });
    return found;
  }

 private:
  static AddressTexts local_references_of(BlockRef block) {
    AddressTexts found;
    if (!block.may_hold_text(added_local_infix)) return found;
    walk_expressions(block, [&](const ValuePosition& at) {
      for (const Reference& used :
           references_in(node_of(at.value).text(), role_at(at), at.local_names))
        if (used.address.kind == AddressKind::local) found.insert(used.address.text());
    });
    return found;
  }

  static std::string_view name_of(std::string_view local) {
    return local.substr(local.find('.') + 1);
  }

  /// A local value that the program has renamed to something else is the program's own.
  [[nodiscard]] bool is_noted(const std::string& local, std::string_view note) const {
    const BlockFinder finder(document_);
    const std::uint32_t entry = finder.find_local(name_of(local));
    return entry != BlockTree::none && local.contains(added_local_infix) &&
           has_note(finder.block(entry), note, local);
  }

  void for_each_noted(std::string_view note,
                      FunctionRef<void(std::size_t, const std::string&)> visit) const {
    for (const BlockTree::Entry& entry : tree_of(document_).entries()) {
      const BlockRef block = block_of(document_, entry);
      if (block.row() != grammar::locals_block) continue;
      for (const auto [key, local] : block.notes()) {
        if (key.text() == note && local.text().contains(added_local_infix) &&
            block.items().argument(name_of(local.text())))
          visit(entry.serial, std::string(local.text()));
      }
    }
  }

  /// Returns an empty string if the program has given the local value another kind of value.
  [[nodiscard]] std::string resource_of(const std::string& local) const {
    const ValueRef value = node_of(document_.local(name_of(local)));
    if (!value.is_expression()) return {};
    const TextRole role = role_of(value, grammar::Reading::expression, false);
    for (const Reference& used : references_in(value.text(), role, {}))
      if (used.address.kind == AddressKind::resource) return used.address.text();
    return {};
  }

  Document& document_;
};

/// Returns the old and new addresses of the local values of a block that has just been renamed.
inline std::map<std::string, std::string> locals_to_rename(Document& document,
                                                           const BlockAddress& from,
                                                           const BlockAddress& to) {
  const std::uint32_t entry = BlockFinder(document).find(to);
  std::map<std::string, std::string> addresses;
  if (entry == BlockTree::none) return addresses;
  for (const std::string& old_address :
       DataSourceLocals(document).named_after(block_of(document, entry), from)) {
    const std::string old_suffix = suffix_in(old_address, from);
    std::string address = old_address;
    address.replace(address.rfind(old_suffix), old_suffix.size(), data_source_suffix(to));
    if (!document.find(address)) addresses.emplace(old_address, address);
  }
  return addresses;
}

}  // namespace tfpp::detail
