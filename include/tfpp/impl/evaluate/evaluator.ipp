// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/stack.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/number_literal.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>

#include <iterator>

namespace tfpp::detail {

TFPP_INLINE Evaluated TreeEvaluator::evaluate(const SyntaxNode& root) {
  EvaluatedValue result = value(root);
  if (problems_.empty()) {
    problems_ = std::move(latent_);
    for (EvaluationProblem& problem : problems_) problem.severity = Severity::warning;
  }
  return {std::move(result), std::move(problems_)};
}

TFPP_INLINE EvaluatedValue TreeEvaluator::value(const SyntaxNode& node) {
  if (child_outcome_ != nullptr && depth_ != 0) [[unlikely]]
    return given_value(node);
  if (lacks_stack(depth_, StackRoom::for_value)) Access::stop_for_stack(budget_);
  if (depth_ == max_depth || !budget_.spend()) return {};
  const std::size_t untyped = untyped_results_;
  ++depth_;
  EvaluatedValue result = evaluated(node);
  --depth_;
  if (!result.is_known() && Access::known_content(result) == nullptr) ++open_results_;
  if (!result.has_known_type()) ++untyped_results_;
  // These convert elements, which fails if an unknown one turns out to have another type.
  const bool converts = node.kind() == SyntaxKind::call || node.kind() == SyntaxKind::conditional;
  if (converts && untyped_results_ != untyped && result.is_known() && !result.is_wholly_known())
    ++open_results_;
  if (node.kind() != SyntaxKind::reference && !is_affordable(result)) return {};
  if (result.has_content() && deep_marks_of(result) != EvaluatedMarks::none) has_secret_ = true;
  return result;
}

/// Values share their parts, so a few steps can build a huge one. Refusing what the remaining
/// budget could not walk bounds the work of code that walks values without a budget.
TFPP_INLINE bool TreeEvaluator::is_affordable(const EvaluatedValue& built) noexcept {
  constexpr std::size_t always = 1U << 18U;
  const std::size_t weight = built.weight();
  if (weight <= always || EvaluationBudget(budget_).spend(weight)) return true;
  budget_ = EvaluationBudget(0);
  return false;
}

TFPP_INLINE EvaluatedMarks TreeEvaluator::lasting_marks(const SyntaxNode& node,
                                                        const EvaluatedValue& its_value) noexcept {
  const bool is_variable = node.kind() == SyntaxKind::reference && node.text() == "var" &&
                           !node.empty() && ++node.begin() == node.end();
  return is_variable ? marks_of(its_value) : EvaluatedMarks::none;
}

TFPP_INLINE EvaluatedValue TreeEvaluator::value(const SyntaxNode& node, bool& failed) {
  const std::size_t before = problems_.size();
  EvaluatedValue result = value(node);
  failed = problems_.size() != before;
  return result;
}

TFPP_INLINE EvaluatedValue TreeEvaluator::evaluated(const SyntaxNode& node) {
  switch (node.kind()) {
    case SyntaxKind::null:
      return EvaluatedValue::null();
    case SyntaxKind::boolean:
      return EvaluatedValue::boolean(node.text() == "true");
    case SyntaxKind::number:
      return number_literal(node.text(), scope_, budget_);
    case SyntaxKind::text:
      budget_.spend(1 + cost::of_text(node.text()));
      return EvaluatedValue::string(node.text());
    case SyntaxKind::reference:
      return reference(node);
    case SyntaxKind::postfix:
      return postfix(node);
    case SyntaxKind::unary:
      return unary(node);
    case SyntaxKind::binary:
      return binary(node);
    case SyntaxKind::conditional:
    case SyntaxKind::template_if:
      return conditional(node);
    case SyntaxKind::call:
      return evaluate_call_ == nullptr ? EvaluatedValue() : evaluate_call_(*this, node);
    case SyntaxKind::tuple:
      return tuple(node);
    case SyntaxKind::object:
      return object(node);
    case SyntaxKind::for_tuple:
    case SyntaxKind::for_object:
      return for_expression(node);
    case SyntaxKind::template_text:
      return template_text(node);
    case SyntaxKind::template_for:
      return template_loop(node);
    default:
      // Steps and names are handled by their parent nodes.
      return {};
  }
}

TFPP_INLINE EvaluatedValue TreeEvaluator::tuple(const SyntaxNode& node) {
  std::vector<EvaluatedValue> elements;
  for (const SyntaxNode element : node) elements.push_back(value(element));
  budget_.spend(cost::collection + cost::element * elements.size());
  return EvaluatedValue::tuple(std::move(elements));
}

TFPP_INLINE EvaluatedValue TreeEvaluator::object(const SyntaxNode& node) {
  std::vector<EvaluatedValue::Member> members;
  EvaluatedMarks marks = EvaluatedMarks::none;
  EvaluatedMarks lasting = EvaluatedMarks::none;
  bool is_known = true;
  for (SyntaxNode::Iterator item = node.begin(); item != node.end(); ++item) {
    const SyntaxNode key_node = *item;
    const SyntaxNode value_node = *++item;
    bool has_no_key = false;
    const EvaluatedValue key = value(key_node, has_no_key);
    EvaluatedValue content = value(value_node);
    if (!has_no_key && key.is_null()) {
      // Terraform reports this at the value, not at the key.
      report(value_node, rules::null_key, "The key is null; it must be a string.");
      has_no_key = true;
    }
    if (has_no_key) {
      is_known = false;
      continue;
    }
    marks = marks | marks_of(key);
    lasting = lasting | lasting_marks(key_node, key);
    const Converted name = converted(unmarked(key), EvaluatedType::string());
    if (!name.ok()) report(key_node, rules::key_type, name.problem->about("The key"));
    if (name.ok() && name.value.is_known() &&
        budget_.spend(cost::element + cost::of_text(name.value.as_string()))) {
      members.push_back({name.value.as_string(), std::move(content)});
    } else {
      is_known = false;
    }
  }
  if (!is_known || !budget_.spend(cost::collection)) return with_marks(EvaluatedValue(), lasting);
  return with_marks(EvaluatedValue::object(std::move(members)), marks);
}

TFPP_INLINE TreeEvaluator::Outcome TreeEvaluator::attempt(const SyntaxNode& node) {
  Problems before = std::exchange(problems_, {});
  Outcome outcome{value(node), {}};
  outcome.problems = std::exchange(problems_, std::move(before));
  return outcome;
}

TFPP_INLINE TreeEvaluator::Outcome TreeEvaluator::attempt_expecting_errors(const SyntaxNode& node) {
  Problems before = std::exchange(latent_, {});
  const bool checked_versions = std::exchange(checks_versions_, true);
  Outcome outcome = attempt(node);
  checks_versions_ = checked_versions;
  latent_ = std::move(before);
  return outcome;
}

TFPP_INLINE TreeEvaluator::Outcome TreeEvaluator::attempt_with(const SyntaxNode& node,
                                                               const ChildOutcome& outcome_of) {
  child_outcome_ = &outcome_of;
  Outcome outcome = attempt(node);
  child_outcome_ = nullptr;
  return outcome;
}

TFPP_INLINE EvaluatedValue TreeEvaluator::given_value(const SyntaxNode& node) {
  Outcome given = (*child_outcome_)(node);
  report(std::move(given.problems));
  return std::move(given.value);
}

TFPP_INLINE void TreeEvaluator::warn_of_slips(const Problems& problems) {
  for (const EvaluationProblem& problem : problems) {
    // A condition often guards against the others, such as a null or a missing index.
    if (problem.violates(rules::unsupported_attribute, rules::too_few_arguments,
                         rules::too_many_arguments, rules::unknown_function) &&
        (latent_.empty() || latent_.back().begin != problem.begin))
      latent_.push_back(problem);
  }
}

TFPP_INLINE EvaluationProblem& TreeEvaluator::report(SyntaxPlace place, const Rule& rule,
                                                     std::string detail) {
  // Errors use memory, so they count against the budget.
  budget_.spend(16 + detail.size() / 8);
  problems_.push_back({{rule, std::move(detail)}, place.begin, place.end});
  EvaluationProblem& problem = problems_.back();
  if (wordings_.empty()) return problem;
  SecretWording whole{problem.detail, problem.detail};
  for (const SecretWording& part : std::exchange(wordings_, {})) part.hide_in(whole.hidden);
  std::move(whole).attach_to(problem);
  return problem;
}

TFPP_INLINE std::string TreeEvaluator::worded(SecretWording wording) {
  if (has_secret_ || wording.shown == wording.hidden) return std::move(wording.hidden);
  return wordings_.push_back(std::move(wording)).shown;
}

TFPP_INLINE std::string TreeEvaluator::shown(std::string_view text) {
  return worded({quoted_text(text), std::string(hidden_text)});
}

TFPP_INLINE void TreeEvaluator::report(Problems problems) {
  problems_.insert(problems_.end(), std::make_move_iterator(problems.begin()),
                   std::make_move_iterator(problems.end()));
}

TFPP_INLINE Converted TreeEvaluator::converted(const EvaluatedValue& value,
                                               const EvaluatedType& type) {
  Converted result = convert(value, type, budget_);
  if (result.has_unread_number) note_unread_number(scope_);
  if (result.ok()) return result;
  // The converter words its message by the marks of the value.
  Converted hidden = convert(with_marks(value, EvaluatedMarks::sensitive), type, budget_);
  if (has_secret_ || hidden.ok()) return hidden;
  worded({result.problem->text(), hidden.problem->text()});
  return result;
}

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/evaluate/conditional.ipp>
#include <tfpp/impl/evaluate/loops.ipp>
#include <tfpp/impl/evaluate/operators.ipp>
#include <tfpp/impl/evaluate/steps.ipp>
#include <tfpp/impl/evaluate/templates.ipp>
#endif
