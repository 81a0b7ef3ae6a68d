// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/scope.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>

#include <cstddef>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail::functions {

/// Evaluates the text that `decode_tfvars` reads. It is also the scope of the values, which can
/// refer to nothing. Its messages do not quote the text.
class TfvarsReader final : public EvaluationHooks {
 public:
  explicit TfvarsReader(const FunctionCall& call) : call_(call), text_(call[0].as_string()) {}

  CallResult read() {
    BodyParser<TfvarsReader> parser(*this);
    parser.read_file(text_);
    if (!parser.problems().empty())
      return fail("the text is not valid; expected lines of the form NAME = VALUE");
    if (!problem_.empty()) return fail(std::move(problem_));
    EvaluatedValue result = EvaluatedValue::object(std::move(members_));
    return is_unsure_ || !result.is_wholly_known() ? CallResult() : known(std::move(result));
  }

  void argument(const HclArgument& given) {
    const std::string_view name = given.name.in(text_);
    if (!names_.insert(name).second) problem_ = "the text sets a variable twice";
    std::vector<SyntaxNode> pending = {given.tree.root()};
    while (!pending.empty()) {
      const SyntaxNode node = pending.back();
      pending.pop_back();
      if (node.kind() == SyntaxKind::reference || node.kind() == SyntaxKind::call)
        problem_ = "the values in the text cannot use references or functions";
      push_evaluated(pending, node);
    }
    if (!problem_.empty()) return;
    Evaluated result =
        TreeEvaluator(text_, *this, call_.budget(), uncertain_call).evaluate(given.tree.root());
    for (const EvaluationProblem& each : result.problems)
      if (each.severity == Severity::error)
        problem_ = joined({"a value in the text has an error: ", each.summary});
    members_.push_back({std::string(name), std::move(result.value)});
  }
  void open_block(const HclBlockHead& /*head*/) {
    problem_ = "the text contains a block; expected lines of the form NAME = VALUE";
  }
  void close_block(std::size_t /*end*/) {}

  /// A reference or call in a branch or loop is an error only if Terraform uses its result.
  ReferencedValue value_of(const SyntaxNode& /*reference*/) override {
    is_unsure_ = true;
    return {};
  }
  bool may_short_circuit() override { return call_.evaluator.scope().may_short_circuit(); }
  std::optional<grammar::Target> target() override { return call_.evaluator.scope().target(); }
  void lacks_library(std::string_view operation) override {
    call_.evaluator.scope().lacks_library(operation);
  }

 private:
  static EvaluatedValue uncertain_call(TreeEvaluator& evaluator, const SyntaxNode& node) {
    return evaluator.scope().value_of(node).value;
  }

  const FunctionCall& call_;
  std::string_view text_;
  std::string problem_{};
  std::set<std::string_view> names_{};
  std::vector<EvaluatedValue::Member> members_{};
  bool is_unsure_ = false;
};

}  // namespace tfpp::detail::functions
