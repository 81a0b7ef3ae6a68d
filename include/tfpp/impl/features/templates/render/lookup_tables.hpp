// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/templates/added_locals.hpp>
#include <tfpp/impl/features/templates/render/type_requirements.hpp>

#include <cstddef>
#include <string>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// A large value from which Terraform selects, as in `var.rules[count.index].port`, would be
/// repeated for each use. It becomes a local value that is named like its variable.
class LookupTables {
 public:
  struct Table {
    std::string name;
    Term term;
    TypeRequirements requirements;
  };

  explicit LookupTables(AddedLocals& added) : added_(added) {}

  static bool is_table(const Term& term) {
    return !term.variable.empty() && term.is_compound() && term.size > 5;
  }

  std::string reference_to(const Term& term, const TypeRequirements& requirements) {
    const auto [found, is_new] = indexes_.emplace(term.content.get(), all_.size());
    if (is_new) all_.push_back({added_.reserve(std::string(term.variable)), term, requirements});
    Table& table = all_[found->second];
    table.requirements.add(requirements);
    table.requirements.elements_only &= requirements.elements_only;
    return "local." + table.name;
  }

  [[nodiscard]] const std::vector<Table>& all() const noexcept { return all_; }

 private:
  AddedLocals& added_;
  std::vector<Table> all_{};
  std::unordered_map<const void*, std::size_t> indexes_{};
};

}  // namespace tfpp::detail
