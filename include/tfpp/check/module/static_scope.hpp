// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/root_values.hpp>
#include <tfpp/check/module/scope.hpp>

#include <optional>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Resolves references as `init` does when it evaluates the source of a module. The variables of
/// the root module have their defaults and the values from its files; those of a child are unknown.
class StaticScope : public ModuleScope {
 public:
  StaticScope(const CheckedModule& module, const Overrides& overrides, bool is_root)
      : ModuleScope(module, overrides, {is_root ? "." : "", ""}),
        module_(module),
        values_(module),
        is_root_(is_root) {}

  ReferencedValue value_of(const SyntaxNode& reference) override {
    const ReferenceSteps steps(reference);
    if (!is_root_ || !steps.starts_with(AddressKind::variable) || !steps.is_name(1))
      return ModuleScope::value_of(reference);
    const BlockView declared = module_.find(grammar::variable_block.name, {steps[1]});
    // OpenTofu accepts any variable here.
    if (!declared || is_secret_variable(declared) ||
        (module_.is_for_terraform() && !is_flag_set(declared, "const")))
      return {EvaluatedValue(), 1};
    has_read_variable_ = true;
    const ValueReader given = values_.get(steps[1]);
    EvaluationScope nothing;
    const EvaluatedArgument result =
        evaluate_value(given ? given : declared.get("default"), nothing, budget());
    return {constraint_of(declared.get("type")).convert(result.value).value, 1};
  }

  /// Returns the string that a value evaluates to, if it is known.
  std::optional<std::string> text_of_value(const ValueReader& value) {
    const EvaluatedArgument result = evaluate(value);
    const bool is_known = result.ok() && result.value.has_content() &&
                          result.value.kind() == EvaluatedKind::string &&
                          result.value.marks() == EvaluatedMarks::none;
    return is_known ? std::optional(result.value.as_string()) : std::nullopt;
  }

  /// Returns whether any result so far may depend on a variable, which the command line can change.
  [[nodiscard]] bool has_read_variable() const noexcept { return has_read_variable_; }

 private:
  const CheckedModule& module_;
  RootValues values_;
  bool is_root_;
  bool has_read_variable_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
