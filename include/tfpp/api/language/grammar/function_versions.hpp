// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <cstddef>
#include <string_view>

/// The versions that introduced each built-in function.
namespace tfpp {
namespace grammar {

/// A built-in function and the versions that introduced it.
struct FunctionVersion {
  std::string_view name;
  Since since{};
};

}  // namespace grammar

namespace detail {

constexpr std::size_t count_later_functions() noexcept {
  std::size_t count = 0;
  for (const BuiltInFunction& function : function_table)
    if (function.since != grammar::Since()) ++count;
  return count;
}

/// The rows of `function_table` that have a version.
struct LaterFunctions {
  grammar::FunctionVersion rows[count_later_functions()]{};
};

inline constexpr LaterFunctions later_functions = [] {
  LaterFunctions out;
  std::size_t size = 0;
  for (const BuiltInFunction& function : function_table)
    if (function.since != grammar::Since()) out.rows[size++] = {function.name, function.since};
  return out;
}();

}  // namespace detail

namespace grammar {

/// The functions added after Terraform 0.12, sorted by name.
inline constexpr const auto& function_versions = detail::later_functions.rows;

/// Returns the versions that introduced the function `name`. Does not check that it exists.
///
///     function_since("provider::aws::arn_parse");  // scoped_functions_since
[[nodiscard]] constexpr Since function_since(std::string_view name) {
  if (name.starts_with("provider::")) return scoped_functions_since;
  const std::string_view plain = detail::without_core(name);
  const std::size_t row = detail::function_index(plain);
  const Since since = row == detail::function_count ? Since() : detail::function_table[row].since;
  return plain.size() == name.size() ? since : later(since, scoped_functions_since);
}

}  // namespace grammar
}  // namespace tfpp
