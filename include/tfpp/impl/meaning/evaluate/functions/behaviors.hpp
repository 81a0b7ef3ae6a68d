// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/function_table.hpp>
#include <tfpp/impl/meaning/evaluate/functions/call.hpp>
#include <tfpp/impl/meaning/evaluate/functions/conversions.hpp>
#include <tfpp/impl/meaning/evaluate/functions/csv.hpp>
#include <tfpp/impl/meaning/evaluate/functions/elements.hpp>
#include <tfpp/impl/meaning/evaluate/functions/encodings.hpp>
#include <tfpp/impl/meaning/evaluate/functions/files.hpp>
#include <tfpp/impl/meaning/evaluate/functions/filters.hpp>
#include <tfpp/impl/meaning/evaluate/functions/format.hpp>
#include <tfpp/impl/meaning/evaluate/functions/hashes.hpp>
#include <tfpp/impl/meaning/evaluate/functions/json.hpp>
#include <tfpp/impl/meaning/evaluate/functions/lists.hpp>
#include <tfpp/impl/meaning/evaluate/functions/maps.hpp>
#include <tfpp/impl/meaning/evaluate/functions/networks.hpp>
#include <tfpp/impl/meaning/evaluate/functions/numbers.hpp>
#include <tfpp/impl/meaning/evaluate/functions/paths.hpp>
#include <tfpp/impl/meaning/evaluate/functions/patterns.hpp>
#include <tfpp/impl/meaning/evaluate/functions/sets.hpp>
#include <tfpp/impl/meaning/evaluate/functions/strings.hpp>
#include <tfpp/impl/meaning/evaluate/functions/tfvars.hpp>
#include <tfpp/impl/meaning/evaluate/functions/times.hpp>
#include <tfpp/impl/meaning/evaluate/functions/yaml.hpp>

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
