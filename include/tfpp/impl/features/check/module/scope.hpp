// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/api/language/grammar/function_versions.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/data_files.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/overrides.hpp>
#include <tfpp/impl/features/check/module/schema_types.hpp>
#include <tfpp/impl/features/check/module/used_providers.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Resolves a module's references as far as possible before planning. Local values are evaluated,
/// variables have a type and marks, ephemeral resources have a mark, and the rest is unknown.
class ModuleScope : public EvaluationHooks {
 public:
  /// @param place the module's location; files are read only if it is known
  ModuleScope(const CheckedModule& module, const Overrides& overrides, ModulePlace place = {});

  /// Evaluates a value in this module. If it uses up the budget, the next still gets what an
  /// ordinary value of its size needs.
  EvaluatedArgument evaluate(const ValueReader& value);
  /// Returns the values that have used up the budget.
  [[nodiscard]] const std::set<NodeRef>& too_costly() const noexcept { return too_costly_; }

  /// Returns the values that need a file or directory with an absolute path, which is not read.
  [[nodiscard]] const std::set<NodeRef>& with_absolute_path() const noexcept {
    return with_absolute_path_;
  }
  /// Calls `f`, and returns whether it has asked for an absolute path outside of nested calls.
  bool skips_absolute_path(FunctionRef<void()> f);

  /// Returns the budget shared by all evaluations in the module.
  [[nodiscard]] EvaluationBudget& budget() noexcept { return budget_; }

  /// Evaluates a local value and caches the result. Returns null if the value is undeclared, or if
  /// a cycle reaches it while it is being evaluated.
  const EvaluatedArgument* local(std::string_view name);
  /// Returns an unknown value with the type and the marks of a variable.
  EvaluatedValue variable(std::string_view name);

  /// Returns the definition of a local value, or an absent value if it is not declared.
  ValueReader local_source(std::string_view name);

  TFPP_INLINE ReferencedValue value_of(const SyntaxNode& reference) override;

  TFPP_INLINE std::optional<bool> may_have_function(std::string_view name) override;
  bool may_short_circuit() override { return module_.has(grammar::short_circuit_since); }

  TFPP_INLINE std::optional<Product> product() override;
  std::optional<Target> target() override { return module_.target(); }

  TFPP_INLINE bool may_have_provider(std::string_view local_name) override;
  TFPP_INLINE ReferencedFile file_at(std::string_view path) override;
  TFPP_INLINE ModuleDataFiles::Listing files_in(std::string_view path) override;

  void with_large_file(std::string_view path, FunctionRef<void(std::string_view)> use) override {
    files_.with_bytes(path, use);
  }
  TFPP_INLINE const ProviderFunctions* functions_of(std::string_view local_name) override;

  TFPP_INLINE void lacks_library(std::string_view operation) override;
  /// Returns the functions and operators that have lacked a library since the last call.
  std::vector<std::string> take_lacking() noexcept { return std::exchange(lacking_, {}); }

  /// Returns false if no reference has yielded an ephemeral value so far.
  [[nodiscard]] bool has_given_ephemeral() const noexcept { return has_given_ephemeral_; }

  [[nodiscard]] SchemaTypes& types() noexcept { return types_; }

  /// Gives references the types that they have in Terraform's validation.
  /// @param child_of finds the called modules
  void validate_with(ChildLookup child_of) { child_of_ = std::move(child_of); }
  [[nodiscard]] bool is_validation() const override { return static_cast<bool>(child_of_); }

  /// Announces that the following values belong to this top-level block.
  virtual void enter(const BlockView& /*block*/) {}

  /// Calls `f` while `name` refers to `value`, as the iterator of a `dynamic` block does.
  template <class F>
  void with_iterator(std::string_view name, EvaluatedValue value, const F& f) {
    iterators_.emplace_back(name, std::move(value));
    f();
    iterators_.pop_back();
  }

 protected:
  void note_ephemeral() noexcept { has_given_ephemeral_ = true; }

  [[nodiscard]] const EvaluatedValue* find_iterator(std::string_view name) const noexcept;

 private:
  struct Local {
    enum class State : std::uint8_t { unseen, open, done };

    ValueReader source{};
    std::optional<EvaluatedArgument> result{};
    State state = State::unseen;
  };

  /// Returns a budget proportional to the module's size, which keeps evaluation linear.
  static EvaluationBudget budget_for(const CheckedModule& module);

  void top_up(std::size_t steps);

  Local* find_local(std::string_view name);

  /// Evaluates a local value after its dependencies. Iterative, because chains can be very long.
  void resolve(Local& local);
  void push_locals(std::vector<Local*>& open, const ValueReader& source);

  /// Returns whether a reference names an object that can have instances, as opposed to the
  /// iterator of a dynamic block.
  [[nodiscard]] bool has_instances(const AddressRoot* root, const ReferenceSteps& steps) const;

  /// Notes that validation knows no more of the type of an unknown value.
  [[nodiscard]] EvaluatedValue as_validated(EvaluatedValue value) const;

  /// @param type the index of the step that names the type
  ReferencedValue resource(const grammar::BlockType& row, const ReferenceSteps& steps,
                           std::size_t type);

  /// A module with `count` is a list, whatever its outputs are.
  ReferencedValue module(std::string_view name, const ReferenceSteps& steps);
  EvaluatedValue instances(const CheckedModule& child, const BlockView& call);
  [[nodiscard]] std::optional<ReferencedValue> output(const CheckedModule& child,
                                                      const BlockView& call,
                                                      const ReferenceSteps& steps) const;

  /// Returns the value of an ephemeral resource. An undeclared resource is left unmarked to avoid
  /// follow-up errors.
  [[nodiscard]] EvaluatedValue ephemeral(std::string_view type, std::string_view name) const;

  /// Returns `path.NAME`. `path.cwd` is unknown because it depends on how Terraform is invoked.
  [[nodiscard]] EvaluatedValue path(std::string_view name) const;

  static EvaluatedValue applying() {
    return with_marks(EvaluatedValue::unknown(EvaluatedType::boolean()), EvaluatedMarks::ephemeral);
  }

  const CheckedModule& module_;
  const Overrides& overrides_;
  ModulePlace place_;
  ModuleDataFiles files_;
  EvaluationBudget budget_;
  /// What `top_up` may still add.
  EvaluationBudget reserve_ = budget_;
  std::set<NodeRef> too_costly_{};
  std::set<NodeRef> with_absolute_path_{};
  SchemaTypes types_{};
  ChildLookup child_of_{};
  std::vector<std::pair<std::string_view, EvaluatedValue>> iterators_{};
  std::unordered_map<std::string, Local> locals_{};
  std::unordered_map<std::string, EvaluatedValue> variables_{};
  /// The type of an instance of each called module.
  std::unordered_map<const CheckedModule*, EvaluatedType> outputs_{};
  std::vector<std::string> lacking_{};
  bool has_given_ephemeral_ = false;
  bool has_skipped_path_ = false;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/scope.ipp>
#endif
