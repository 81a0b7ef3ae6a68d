// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare.hpp>
#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/features/edit/inserted_references.hpp>
#include <tfpp/impl/features/edit/rewriter.hpp>

#include <functional>
#include <initializer_list>
#include <map>
#include <set>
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
    check_text();
    // For addresses that the block may refer to, another that the program may mean.
    std::multimap<std::string_view, std::string_view> rivals;
    for (const MemberRef note : block_.notes()) {
      if (!may_hold_address(note)) continue;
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
                ". Write scope.inner(...) or scope.outer(...) around each such reference. For a "
                "whole component, write scope.add(scope.inner(component(scope.outer(parameter)))), "
                "with outer around every reference that you pass in."});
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
              "write scope.outer(...)."});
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

  /// Reports a string with the address that a block had before its scope added the prefix.
  void check_text() {
    if (!block_.items().may_hold_marks_or_suspects()) return;
    const auto was_declared = [&](const LeadingNames& start) {
      return block_at(start.address()) || unprefixed_.contains(start.address());
    };
    walk_block(block_, [&](const ValuePosition& at) {
      const ValueRef value = node_of(at.value);
      const grammar::Reading reading = place_of(at.value).reading;
      if (!has_suspect_text(value) || !takes_data(reading)) return;
      const SoughtText sought{value.suspects(), at.is_key || !is_live(reading)};
      if (const std::string native = expression_in_text_of(value, was_declared, sought);
          !native.empty())
        report("reference-in-text", value, {advice_on_reference(native)});
    });
  }

  /// Returns whether both addresses name data sources that read the same, so that either will do.
  bool are_equal_data(std::string_view a, std::string_view b) {
    const BlockRef first = block_at(a);
    const BlockRef second = block_at(b);
    if (!first || !second || first.row() != grammar::data_block ||
        second.row() != grammar::data_block || first.label(0) != second.label(0))
      return false;
    // The early entry ends a cycle.
    const auto [known, is_new] = equal_data_.emplace(joined({a, " ", b}), false);
    if (is_new)
      known->second = equal_items(with_outer_data(first), with_outer_data(second),
                                  /*with_comments=*/false);
    return known->second;
  }

  /// Returns a copy of `block` that refers to the outer one of any two equal data sources.
  BodyStore with_outer_data(BlockRef block) {
    std::map<std::string_view, std::string_view> outer;
    for (const auto [used, other] : block.notes())
      if (used.text() != other.text() && are_equal_data(used.text(), other.text()))
        outer.emplace(used.text(), other.text());
    const auto replace = [&](std::string_view text, auto... context) {
      detail::text::ReplacedSpans edits(text);
      for (const Reference& used : references_in(text, context...))
        if (const auto other = outer.find(used.address.text()); other != outer.end())
          edits.replace(used.begin, used.end, other->second);
      return std::move(edits).result();
    };
    Tape tape;
    const ScopeNotes no_notes;
    BlockRewriter(tape, replace).write(block, {.notes = &no_notes});
    return BodyStore::copy_of(tape.cursor<BlockRef>(0));
  }

  /// Returns the block that declares `address`, or a null cursor.
  BlockRef block_at(std::string_view address) {
    if (!address.contains('.')) return {};
    if (!is_indexed_) {
      for (const Document* const file : module_) {
        for (const BlockTree::Entry& entry : tree_of(*file).entries()) {
          const BlockRef block = block_of(*file, entry);
          for (std::string& own : declared_by(block)) declared_.emplace(std::move(own), block);
          for (const auto [known, other] : block.notes())
            if (other.empty()) unprefixed_.insert(known.text());
        }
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
  std::set<std::string_view> unprefixed_{};
  std::map<std::string, bool> equal_data_{};
  InsertedReferences inserted_{};
};

}  // namespace tfpp::detail
