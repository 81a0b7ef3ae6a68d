// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/emptied_blocks.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/meaning/edit/inserted_references.hpp>
#include <tfpp/impl/meaning/edit/rewriter.hpp>

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Finds the addresses whose meaning a `Scope` would have to guess. It reads the `ScopeNotes`.
class ScopeMistakes {
 public:
  static void find(ModuleDocuments module, MistakeSink found) {
    ScopeMistakes search(module, found);
    for (const Document* const file : module)
      for (const BlockTree::Entry& entry : tree_of(*file).entries()) search.check(*file, entry);
  }

 private:
  ScopeMistakes(ModuleDocuments module, MistakeSink found) : module_(module), found_(found) {}

  void check(const Document& file, const BlockTree::Entry& entry) {
    file_ = &file;
    block_ = block_of(file, entry);
    // For addresses that the block may refer to, another that the program may mean.
    std::multimap<std::string_view, std::string_view> rivals;
    for (const MemberRef note : block_.notes()) {
      if (is_about_blocks(note)) continue;
      const std::string_view used = note.key.text();
      const std::string_view other = note.value.text();
      if (used == former_name_note) {
        check_former_name(other);
      } else if (used.empty()) {
        check_resolved(other);
      } else if (used != other && block_at(other) && block_at(used) &&
                 !are_equal_data(used, other)) {
        rivals.emplace(used, other);
      }
    }
    if (rivals.empty()) return;
    walk_block(block_, [&](const ValuePosition& at) {
      const ValueRef value = node_of(at.value);
      if (role_at(at) == TextRole::data) return;
      for (const Reference& reference : references_in(value.text(), role_at(at), at.local_names)) {
        const std::string used = reference.address.text();
        const auto rival = rivals.find(used);
        if (rival == rivals.end() ||
            (!block_.is_built() && !inserted_.has(file, entry, value, used)))
          continue;
        report("ambiguous-reference", value,
               {"This refers to ", with_line(used), ", but the program may mean ",
                with_line(rival->second),
                ". Write scope.inner(...) or scope.outer(...) around the reference. If a document "
                "refers "
                "only to its own blocks, write scope.add(scope.inner(document))."});
        rivals.erase(used);
      }
    });
  }

  void check_former_name(std::string_view address) {
    const ValueRef from = block_.items().value("from");
    if (!from || from.is_compound()) return;
    for (const Reference& reference : references_in(from.text(), TextRole::native, {})) {
      if (reference.address.text() != address) continue;
      report("unprefixed-move", from,
             {"The scope does not declare ", address,
              ", so it added no prefix. If the object was in the scope, Terraform will destroy it; "
              "write scope.inner(...) around the address, or around the whole document. Otherwise "
              "write "
              "scope.outer(...)."});
    }
  }

  void check_resolved(std::string_view address) {
    if (!block_at(address) || are_equal_data(address, BlockView(block_).address())) return;
    report(
        "ambiguous-reference", block_,
        {"Scope::resolve returned ", with_line(address),
         " before this block declared that name in the scope. Call resolve after add, or pass it "
         "scope.outer(...)."});
  }

  /// Returns whether both addresses name data sources that read the same, so that either will do.
  bool are_equal_data(std::string_view a, std::string_view b) {
    const BlockRef first = block_at(a);
    const BlockRef second = block_at(b);
    return first && second && first.row() == grammar::data_block &&
           second.row() == grammar::data_block && first.label(0) == second.label(0) &&
           equal_items(BodyStore::copy_of(first), BodyStore::copy_of(second),
                       /*with_comments=*/false);
  }

  /// Returns the block that declares `address`, or a null cursor.
  BlockRef block_at(std::string_view address) {
    if (address.find('.') == std::string_view::npos) return {};
    if (!is_indexed_) {
      for (const Document* const file : module_) {
        for (const BlockTree::Entry& entry : tree_of(*file).entries())
          for (std::string& own : declared_by(block_of(*file, entry)))
            declared_.emplace(std::move(own), block_of(*file, entry));
      }
      is_indexed_ = true;
    }
    const auto found = declared_.find(address);
    return found == declared_.end() ? BlockRef() : found->second;
  }

  std::string with_line(std::string_view address) {
    const BlockRef block = block_at(address);
    const ArgumentRef local = block.row() == grammar::locals_block
                                  ? block.items().argument(address.substr(address.find('.') + 1))
                                  : ArgumentRef();
    return joined({address, " (",
                   local && local.is_built() ? to_text(local.where()) : block_place(block), ")"});
  }

  void report(std::string_view rule, NodeRef node,
              std::initializer_list<std::string_view> detail) const {
    found_(*file_, {rule, block_, node, joined(detail)});
  }

  ModuleDocuments module_;
  MistakeSink found_;
  const Document* file_ = nullptr;
  BlockRef block_{};
  bool is_indexed_ = false;
  std::map<std::string, BlockRef, std::less<>> declared_{};
  InsertedReferences inserted_{};
};

}  // namespace tfpp::detail
