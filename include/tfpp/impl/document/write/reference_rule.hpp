// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/impl/document/write/suspect_syntax.hpp>
#include <tfpp/impl/language/grammar/registry.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Returns whether `file` declares the object that a reference starts with.
inline bool declares(const Document& file, const LeadingNames& start) {
  if (start.root != nullptr && start.root->block == nullptr) return false;
  if (start.root != nullptr && start.root->kind == AddressKind::local)
    return DocumentAccess::declarations(file).find(
               joined({"locals value \"", start.names[1], "\""})) != BlockTree::none;
  const grammar::BlockType& row =
      start.root == nullptr ? grammar::resource_block : *start.root->block;
  std::uint32_t group = tree_of(file).find_child(tape_of(file), 0, row.name);
  for (std::size_t i = start.root == nullptr ? 0 : 1;
       i != address_size(start.root) && group != BlockTree::none; ++i)
    group = tree_of(file).find_child(tape_of(file), group, start.names[i]);
  return group != BlockTree::none;
}

/// Decides whether a reference in a string was meant for Terraform, wherever it is in a module.
class ReferenceRule {
 public:
  /// @param others Searches the module's other files. If it is null, they are not known, so the
  ///   shape of a reference decides.
  explicit ReferenceRule(ModuleDocuments files, const OtherFiles* others = nullptr) noexcept
      : files_(files), others_(others) {}

  [[nodiscard]] bool sees_whole_module() const noexcept { return others_ != nullptr; }

  /// Counts the provider of `block` as used, although the block is in none of the files.
  void add_provider_of(BlockRef block) const {
    const auto add = [&](std::string_view name) {
      if (!grammar::has_word(providers_, name)) providers_.append(name) += ' ';
    };
    if (block.label_count() == 2 || block.row() == grammar::provider_block)
      add(block.label(0).substr(0, block.label(0).find('_')));
    if (const BlockRef required = block.items().block(grammar::required_providers_block.name))
      for (const ArgumentRef entry : required.items().arguments()) add(entry.name());
  }

  bool operator()(const LeadingNames& start) const {
    if (is_built_in(start)) return !start.is_bare;
    for (const Document* const file : files_)
      if (declares(*file, start)) return true;
    if (others_ == nullptr)
      return has_shape_of_reference(start,
                                    [this](std::string_view name) { return is_provider(name); });
    const bool is_variable = start.root != nullptr && start.root->kind == AddressKind::variable;
    return (is_variable && !start.is_bare) || (*others_)(start);
  }

 private:
  [[nodiscard]] bool is_provider(std::string_view name) const {
    for (; searched_ < files_.size(); ++searched_)
      for (const BlockTree::Entry& entry : tree_of(*files_[searched_]).entries())
        add_provider_of(block_of(*files_[searched_], entry));
    return is_well_known_provider(name) || grammar::has_word(providers_, name);
  }

  ModuleDocuments files_;
  const OtherFiles* others_;
  /// The providers of the first `searched_` files, separated by spaces.
  mutable std::string providers_{};
  mutable std::size_t searched_ = 0;
};

}  // namespace tfpp::detail
