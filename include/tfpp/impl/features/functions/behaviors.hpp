// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/conversions.hpp>
#include <tfpp/impl/features/functions/csv.hpp>
#include <tfpp/impl/features/functions/elements.hpp>
#include <tfpp/impl/features/functions/encodings.hpp>
#include <tfpp/impl/features/functions/files.hpp>
#include <tfpp/impl/features/functions/filters.hpp>
#include <tfpp/impl/features/functions/format.hpp>
#include <tfpp/impl/features/functions/hashes.hpp>
#include <tfpp/impl/features/functions/json.hpp>
#include <tfpp/impl/features/functions/lists.hpp>
#include <tfpp/impl/features/functions/maps.hpp>
#include <tfpp/impl/features/functions/networks.hpp>
#include <tfpp/impl/features/functions/numbers.hpp>
#include <tfpp/impl/features/functions/paths.hpp>
#include <tfpp/impl/features/functions/patterns.hpp>
#include <tfpp/impl/features/functions/sets.hpp>
#include <tfpp/impl/features/functions/strings.hpp>
#include <tfpp/impl/features/functions/tfvars.hpp>
#include <tfpp/impl/features/functions/times.hpp>
#include <tfpp/impl/features/functions/yaml.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <string_view>

/// Binds the bodies of functions to their rows.
namespace tfpp::detail::functions {

/// A behavior for each row of `function_table`.
class Behaviors {
 public:
  /// Does not compile if a name has no row.
  template <std::size_t... Sizes>
  constexpr explicit Behaviors(const NamedBehavior (&... families)[Sizes]) {
    (add(families, Sizes), ...);
  }

  [[nodiscard]] Behavior of(std::size_t index) const noexcept { return by_row_[index]; }

 private:
  constexpr void add(const NamedBehavior* rows, std::size_t size) {
    for (std::size_t i = 0; i < size; ++i) by_row_[function_index(rows[i].name)] = rows[i].behavior;
  }

  Behavior by_row_[function_count]{};
};

inline constexpr Behaviors behaviors(conversions_family, csv_family, elements_family,
                                     encodings_family, files_family, filters_family, format_family,
                                     hashes_family, json_family, lists_family, maps_family,
                                     networks_family, numbers_family, paths_family, patterns_family,
                                     sets_family, strings_family, times_family, yaml_family);

/// @param name the provider's source address, `::` and the name of the function
inline Behavior provider_behavior(std::string_view name) noexcept {
  constexpr std::string_view built_in = "terraform.io/builtin/terraform::";
  if (!name.starts_with(built_in)) return {};
  for (const NamedBehavior& each : tfvars_family)
    if (each.name == name.substr(built_in.size())) return each.behavior;
  return {};
}

}  // namespace tfpp::detail::functions
