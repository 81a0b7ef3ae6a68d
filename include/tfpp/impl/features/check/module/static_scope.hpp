// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/binding.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace tfpp::detail {

/// Resolves references as `init` does when it evaluates the source of a module. The variables of
/// the root module have their defaults and the values from its files; those of a child come from
/// its call, and are unknown without one.
class StaticScope : public ModuleScope {
 public:
  StaticScope(const CheckedModule& module, const Overrides& overrides, bool is_root)
      : ModuleScope(module, overrides, {is_root ? "." : "", ""}),
        module_(module),
        values_(module.files()),
        is_root_(is_root) {}
  /// For the module that `call` loads. `caller` must outlive this object.
  StaticScope(const CheckedModule& module, const Overrides& overrides, StaticScope& caller,
              const BlockView& call)
      : StaticScope(module, overrides, false) {
    caller_ = &caller;
    arguments_ = CallValues(module, call);
  }

  ReferencedValue value_of(const SyntaxNode& reference) override {
    const ReferenceSteps steps(reference);
    if ((!is_root_ && caller_ == nullptr) || !steps.starts_with(AddressKind::variable) ||
        !steps.is_name(1))
      return ModuleScope::value_of(reference);
    const BlockView declared = module_.find(grammar::variable_block.name, {steps[1]});
    // OpenTofu accepts any variable here.
    if (!declared || is_secret_variable(declared) ||
        (module_.is_for_terraform() && !is_flag_set(declared, "const")))
      return {EvaluatedValue(), 1};
    has_read_variable_ = true;
    const auto [known, is_new] = variables_.try_emplace(node_of(declared));
    if (is_new) known->second = value_of_variable(declared);
    return {known->second, 1};
  }

  /// Returns the string that a value evaluates to, if it is known.
  std::optional<std::string> text_of_value(const ValueReader& value) {
    const EvaluatedArgument result = evaluate(value);
    const bool is_known = result.ok() && result.value.has_content() &&
                          result.value.kind() == EvaluatedKind::string &&
                          marks_of(result.value) == EvaluatedMarks::none;
    return is_known ? std::optional(result.value.as_string()) : std::nullopt;
  }

  /// Returns whether any result so far may depend on a variable of this module.
  [[nodiscard]] bool has_read_variable() const noexcept { return has_read_variable_; }

 private:
  EvaluatedValue value_of_variable(const BlockView& declared) {
    const std::optional<EvaluatedValue> given = given_value(declared.label(0));
    const bool takes_default = binding_of(declared, given ? &*given : nullptr) != Binding::given;
    const EvaluatedValue value =
        takes_default ? constant(declared.argument("default")) : given.value_or(EvaluatedValue());
    return constraint_of(declared.argument("type")).convert(value).value;
  }

  std::optional<EvaluatedValue> given_value(std::string_view name) {
    if (is_root_) {
      const ValueReader value = values_.get(name);
      return value.exists() ? std::optional(constant(value)) : std::nullopt;
    }
    const ValueReader argument = arguments_.get(name);
    if (!argument.exists()) return std::nullopt;
    const EvaluatedArgument result = caller_->evaluate(argument);
    return result.ok() ? result.value : EvaluatedValue();
  }

  EvaluatedValue constant(const ValueReader& value) {
    EvaluationHooks nothing;
    return value.exists() ? evaluate_value(value, nothing, budget()).value : EvaluatedValue();
  }

  const CheckedModule& module_;
  RootValues values_;
  bool is_root_;
  bool has_read_variable_ = false;
  StaticScope* caller_ = nullptr;
  CallValues arguments_{};
  std::unordered_map<NodeRef, EvaluatedValue, NodeHash> variables_{};
};

}  // namespace tfpp::detail
