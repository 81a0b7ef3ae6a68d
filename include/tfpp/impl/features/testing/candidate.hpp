// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/testing/tested_value.hpp>

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// A block or local value that a selector found.
struct Candidate {
  std::string address{};
  /// The C++ location, as in `" (network.hpp:12)"`. Empty for a loaded block.
  std::string origin{};
  TestedValue place{};
  /// Why it may not be among the selected objects, or an empty string.
  std::string doubt{};
  /// How many module calls lead to it.
  std::uint64_t calls = 1;
  /// The name of its schema, if it can have one.
  std::string_view type{};
  /// Whether the `doubt` is only about the conditions of its selector.
  bool may_meet_conditions = false;
  /// For an object of a plan, returns the place of its block, as in `" (main.tf:12)"`.
  std::function<std::string()> locate{};

  /// Returns its name with all that is known of its place.
  [[nodiscard]] std::string located() const {
    return text::printable(address + origin + (locate ? locate() : ""));
  }
};

/// Keeps the candidates whose types have `attribute`, or all if that is empty.
inline void keep_types_with(std::string_view attribute, std::vector<Candidate>& candidates) {
  if (attribute.empty()) return;
  const auto has_schema = [](const Candidate& one) {
    return one.place.type().kind() != SchemaType::Kind::any;
  };
  std::erase_if(candidates, [&](const Candidate& one) {
    return has_schema(one) && !one.place.type()[attribute];
  });
  for (Candidate& one : candidates) {
    if (!has_schema(one) && one.place.member(attribute).form() == Found::unset)
      one.doubt =
          joined({"only a schema says whether its type has ", attribute, "; supply the schemas"});
  }
}

}  // namespace tfpp::detail
