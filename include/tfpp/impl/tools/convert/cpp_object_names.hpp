// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/convert/cpp_scope.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <utility>

namespace tfpp::detail::cpp {

/// Returns the names that a block may have, from the best on: its label or its type, whichever is
/// shorter, then both, and then its address.
inline Pieces names_for(const BlockView& block) {
  const bool has_type = schema_kind_of(block.row()) && block.row() != grammar::provider_block;
  const std::string address(block.address());
  std::string label =
      snake_case(has_type ? block.label(1) : address.substr(address.rfind('.') + 1));
  const std::string type = snake_case(has_type ? without_prefix(block.label(0)) : block.type());
  const bool says_nothing = grammar::has_word("current default main this", label);
  Pieces out{label, type, joined({label, "_", type}), snake_case(address)};
  if (has_type && type.size() < label.size()) std::swap(out[0], out[1]);
  if (!has_type) std::erase(out, type);
  if (has_type && says_nothing) std::erase(out, label);
  return out;
}

/// Gives each block the first of its names that is free in `scope`, and that no other one wants.
inline std::map<std::size_t, std::string> object_names(
    const std::map<std::size_t, BlockView>& blocks, NameScope& scope) {
  std::map<std::size_t, Pieces> wishes;
  std::unordered_map<std::string, int> demand;
  for (const auto& [number, block] : blocks) {
    const Pieces& names = wishes[number] = names_for(block);
    for (const std::string& name : std::set(names.begin(), names.end())) ++demand[name];
  }
  std::map<std::size_t, std::string> out;
  for (const auto& [number, names] : wishes) {
    const auto best = std::find_if(names.begin(), names.end() - 1, [&](const std::string& name) {
      return demand[name] == 1 && !hides_a_name(name) && !scope.has(name);
    });
    out.emplace(number, scope.claim(*best, hides_a_name(*best)));
  }
  return out;
}

}  // namespace tfpp::detail::cpp
