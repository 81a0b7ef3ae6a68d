// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/meaning/evaluate/step_evaluator.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates tuples, objects and `for` expressions.
class BracketEvaluator : public StepEvaluator {
 protected:
  using StepEvaluator::StepEvaluator;

  Value tuple(const SyntaxNode& node);

  Value object(const SyntaxNode& node);

  /// Evaluates `for_tuple`, `for_object` or `template_for`. The last gives a tuple of strings.
  Value for_expression(const SyntaxNode& node);

 private:
  static constexpr std::string_view null_condition =
      "The condition is null; it must be true or false.";

  struct Loop {
    explicit Loop(const SyntaxNode& node);

    std::vector<std::string_view> names{};
    std::optional<SyntaxNode> collection{};
    std::optional<SyntaxNode> key{};
    std::optional<SyntaxNode> result{};
    std::optional<SyntaxNode> condition{};
    bool groups = false;

    EvaluatedMarks marks = EvaluatedMarks::none;
    /// Whether all keys and conditions are known.
    bool is_known = true;
    std::vector<Value> elements{};
    std::map<std::string, std::vector<Value>, std::less<>> members{};
  };

  static Value key_of(const Value& collection, std::size_t index);

  void set_variables(Variables& variables, const Loop& loop, Value key, Value element);

  /// Evaluates the condition with unknown loop variables, as Terraform does before it iterates.
  bool has_sound_condition(Loop& loop);

  /// Terraform skips a loop over an unknown collection, but a schema says what its elements will
  /// be.
  void find_latent_errors(const Loop& loop, const EvaluatedType& collection);

  void iterate(Loop& loop, Value key, Value element);

  bool is_included(Loop& loop);

  std::optional<std::string> member_name(Loop& loop);

  void add_member(Loop& loop, const std::string& name, Value member);

  static Value collected(Loop& loop);
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/evaluate/bracket_evaluator.ipp>
#endif
