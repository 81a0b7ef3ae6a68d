// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/impl/language/grammar/function_signature.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The signatures of one provider's functions.
class ProviderFunctions {
 public:
  /// @param source the provider's address; it keeps the names apart from built-in functions
  ProviderFunctions(std::string_view source, bool may_have_others)
      : source_(source), may_have_others_(may_have_others) {}
  ProviderFunctions(const ProviderFunctions&) = delete;
  ProviderFunctions& operator=(const ProviderFunctions&) = delete;
  ~ProviderFunctions() = default;

  /// Stores a string for as long as this object exists.
  std::string_view keep(std::string text) { return *texts_.insert(std::move(text)).first; }

  /// Adds a function. All strings must outlive this object.
  /// @param is_variadic whether the last parameter takes the remaining arguments
  void add(std::string_view name, std::string_view result,
           std::vector<FunctionParameter> parameters, bool is_variadic);

  /// Returns the function with this name, or null.
  [[nodiscard]] const FunctionSignature* find(std::string_view name) const;

  /// Returns whether the provider may have functions that its schema does not list.
  [[nodiscard]] bool may_have_others() const noexcept { return may_have_others_; }

  [[nodiscard]] std::string suggestion(std::string_view name) const;

 private:
  struct Function {
    std::vector<FunctionParameter> parameters{};
    FunctionSignature signature{};
  };

  std::string_view source_;
  bool may_have_others_;
  std::map<std::string_view, Function> functions_{};
  std::set<std::string> texts_{};
};

/// Returns whether `target`, or else Terraform 1.15, has this built-in function.
bool has_function(std::optional<grammar::Target> target, std::string_view name);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/functions/evaluator/provider_functions.ipp>
#endif
