// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/tools/moves/compared_version.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Compares two versions of a root module.
namespace tfpp::detail {

/// Suggests the moves from `before` to `after`; see `suggest_moves`.
MoveSuggestions find_moves(const ComparedVersion& before, const ComparedVersion& after,
                           const std::optional<Target>& target);

/// The objects that must be kept.
struct ObjectFilter {
  /// `kind` is the type of a resource.
  FunctionRef<bool(std::string_view block_type, std::string_view kind, std::string_view name)>
      selects;
  /// Whether it asks for module calls, and not for what they contain.
  bool selects_calls = false;
};

struct Losses {
  /// A line for each selected object that is not kept, or of which that is unknown.
  std::vector<std::string> lines{};
  /// The number of selected objects in the earlier version.
  std::size_t selected = 0;
  /// Whether a line says more than "cannot tell".
  bool is_certain = false;
  /// See `PossibleLosses::assumptions`.
  std::string assumptions{};
};

/// Follows the selected objects of `before` through the `moved` blocks of `after`.
/// @pre Both versions have loaded.
Losses find_losses(const ComparedVersion& before, const ComparedVersion& after,
                   const std::optional<Target>& target, const ObjectFilter& filter);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/moves/comparison.ipp>
#endif
