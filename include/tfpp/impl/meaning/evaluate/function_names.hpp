// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/meaning/evaluate/function_table.hpp>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns the built-in function with this name, or null.
inline const FunctionSignature* find_function(std::string_view name) noexcept {
  const auto* found =
      std::lower_bound(std::begin(function_signatures), std::end(function_signatures), name,
                       [](const FunctionSignature& signature, std::string_view wanted) {
                         return signature.name < wanted;
                       });
  const bool is_found = found != std::end(function_signatures) && found->name == name;
  return is_found ? found : nullptr;
}

/// Returns the function name that is most similar to `name`, or an empty view.
inline std::string_view similar_function(std::string_view name) {
  SimilarNames similar(name);
  for (const FunctionSignature& signature : function_signatures) similar.consider(signature.name);
  return similar.best();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
