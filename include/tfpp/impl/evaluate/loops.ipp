// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/lean_map.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates one `for_tuple`, `for_object` or `template_for`. The last gives a tuple of strings.
class LoopEvaluator {
 public:
  LoopEvaluator(TreeEvaluator& evaluator, const SyntaxNode& node)
      : evaluator_(evaluator), groups_(node.groups()) {
    SyntaxNode::Iterator child = node.begin();
    for (; (*child).kind() == SyntaxKind::name; ++child) names_.push_back((*child).text());
    collection_ = *child;
    if (node.kind() == SyntaxKind::for_object) key_ = *++child;
    result_ = *++child;
    if (node.has_condition()) condition_ = *++child;
  }

  EvaluatedValue evaluate() {
    const EvaluatedValue all = evaluator_.value(*collection_);
    if (all.is_null()) {
      evaluator_.report(
          *collection_, rules::null_iteration,
          "A for expression cannot iterate over null; expected a list, set, map, tuple or object.");
      return {};
    }
    if (!all.is_known() && evaluator_.scope().terraform_knows(all)) find_slips();
    if (all.type().is_dynamic())
      return with_marks(EvaluatedValue(), TreeEvaluator::lasting_marks(*collection_, all));
    marks_ = marks_of(all);
    if (all.type().is_primitive()) {
      evaluator_.report(
          *collection_, rules::not_iterable,
          joined({"A for expression cannot iterate over ", with_article(all.type().name()),
                  "; expected a list, set, map, tuple or object."}));
      return {};
    }
    if (condition_ && !has_sound_condition(all)) return {};
    if (!all.is_known()) find_latent_errors(all.type());
    if (!all.is_known() || !all.has_known_order()) return with_marks(EvaluatedValue(), marks_);
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (!evaluator_.budget().spend()) return {};
      iterate(names_.size() == 2 ? key_of(all, i) : EvaluatedValue(), all.elements()[i]);
    }
    if (!is_known_ || !evaluator_.budget().spend(cost::collection))
      return with_marks(EvaluatedValue(), marks_);
    if (!all.has_known_size() || std::ranges::any_of(all.elements(), OpenParts::has_open_place))
      for (EvaluatedValue& element : elements_) OpenParts::open_place(element);
    // NOLINTNEXTLINE(performance-move-const-arg): `tuple` does take it by value.
    return with_marks((key_ ? collected() : EvaluatedValue::tuple(std::move(elements_))), marks_);
  }

 private:
  static constexpr std::string_view null_condition =
      "The condition is null; it must be true or false.";

  EvaluatedValue key_of(const EvaluatedValue& collection, std::size_t index) {
    switch (collection.kind()) {
      case EvaluatedKind::set:
        return collection.elements()[index];
      case EvaluatedKind::map:
      case EvaluatedKind::object:
        evaluator_.budget().spend(cost::of_text(collection.key(index)));
        return EvaluatedValue::string(collection.key(index));
      default:
        return EvaluatedValue::count(index);
    }
  }

  void set_variables(TreeEvaluator::Variables& variables, EvaluatedValue key,
                     EvaluatedValue element) {
    if (names_.size() == 2) variables.add(names_.front(), std::move(key));
    variables.add(names_.back(), std::move(element));
  }

  /// Evaluates the condition with unknown loop variables, as Terraform does before it iterates.
  bool has_sound_condition(const EvaluatedValue& all) {
    TreeEvaluator::Variables variables(evaluator_);
    set_variables(variables, {}, {});
    bool failed = false;
    const EvaluatedValue condition = evaluator_.value(*condition_, failed);
    if (condition.is_null()) {
      evaluator_.report(*condition_, rules::null_for_condition, std::string(null_condition));
      return false;
    }
    if (!all.is_known()) marks_ = marks_ | marks_of(condition);
    const Converted truth = evaluator_.converted(condition, EvaluatedType::boolean());
    if (!truth.ok()) {
      evaluator_.report(*condition_, rules::invalid_for_condition,
                        truth.problem->about("The condition"));
    }
    return truth.ok() && !failed;
  }

  /// Terraform skips a loop over an unknown collection, but a schema says what its elements will
  /// be.
  void find_latent_errors(const EvaluatedType& collection) {
    if (!collection.is_collection() || !evaluator_.scope().is_provider_object(collection.element()))
      return;
    TreeEvaluator::Variables variables(evaluator_);
    set_variables(variables, {}, EvaluatedValue::unknown(collection.element()));
    for (const std::optional<SyntaxNode>& part : {key_, result_, condition_})
      if (part) evaluator_.attempt(*part);
  }

  /// Terraform evaluates the loop with elements that tfpp does not know.
  void find_slips() {
    TreeEvaluator::Variables variables(evaluator_);
    set_variables(variables, {}, {});
    for (const std::optional<SyntaxNode>& part : {key_, result_, condition_})
      if (part) evaluator_.warn_of_slips(evaluator_.attempt(*part).problems);
  }

  void iterate(EvaluatedValue key, EvaluatedValue element) {
    TreeEvaluator::Variables variables(evaluator_);
    set_variables(variables, std::move(key), std::move(element));
    if (condition_ && !is_included()) return;
    if (!key_) {
      evaluator_.budget().spend();
      elements_.push_back(evaluator_.value(*result_));
      return;
    }
    if (const std::optional<std::string> name = member_name())
      add_member(*name, evaluator_.value(*result_));
  }

  bool is_included() {
    const EvaluatedValue condition = evaluator_.value(*condition_);
    const auto fail = [&](std::string_view detail) {
      // Only the first such error is reported.
      if (is_known_) {
        evaluator_.report(*condition_, rules::invalid_for_condition, std::string(detail));
      }
      return is_known_ = false;
    };
    if (condition.is_null()) return fail(null_condition);
    marks_ = marks_ | marks_of(condition);
    if (!condition.is_known() && !key_) return is_known_ = false;
    const Converted truth = evaluator_.converted(condition, EvaluatedType::boolean());
    if (!truth.ok()) return fail(truth.problem->about("The condition"));
    if (!truth.value.is_known()) return is_known_ = false;
    return truth.value.as_bool();
  }

  std::optional<std::string> member_name() {
    const EvaluatedValue key = evaluator_.value(*key_);
    const auto fail = [&](std::string_view detail) {
      if (is_known_) evaluator_.report(*key_, rules::invalid_object_key, std::string(detail));
      is_known_ = false;
      return std::nullopt;
    };
    if (key.is_null()) return fail("The key is null; it must be a string.");
    marks_ = marks_ | marks_of(key);
    if (key.is_known()) {
      const Converted name = evaluator_.converted(key, EvaluatedType::string());
      if (!name.ok()) return fail(name.problem->about("The key"));
      if (name.value.is_known()) return name.value.as_string();
    }
    is_known_ = false;
    return std::nullopt;
  }

  void add_member(const std::string& name, EvaluatedValue member) {
    std::vector<EvaluatedValue>& group = members_[name];
    evaluator_.budget().spend(cost::member + cost::of_text(name) +
                              (groups_ && group.empty() ? cost::collection : 0));
    if (groups_ || group.empty()) {
      group.push_back(std::move(member));
      return;
    }
    evaluator_.report(
        *key_, rules::duplicate_object_key,
        joined({"The key ", evaluator_.shown(name),
                " appears more than once. Make the keys unique, or write ... after the value to "
                "group the values by key."}));
  }

  EvaluatedValue collected() {
    std::vector<EvaluatedValue::Member> members;
    members.reserve(members_.size());
    for (auto& [name, group] : members_) {
      members.push_back(
          {name, groups_ ? EvaluatedValue::tuple(std::move(group)) : std::move(group.front())});
    }
    return EvaluatedValue::object(std::move(members));
  }

  TreeEvaluator& evaluator_;
  std::vector<std::string_view> names_{};
  std::optional<SyntaxNode> collection_{};
  std::optional<SyntaxNode> key_{};
  std::optional<SyntaxNode> result_{};
  std::optional<SyntaxNode> condition_{};
  bool groups_;

  EvaluatedMarks marks_ = EvaluatedMarks::none;
  /// Whether all keys and conditions are known.
  bool is_known_ = true;
  std::vector<EvaluatedValue> elements_{};
  LeanMap<std::string, std::vector<EvaluatedValue>> members_{};
};

TFPP_INLINE EvaluatedValue TreeEvaluator::for_expression(const SyntaxNode& node) {
  return LoopEvaluator(*this, node).evaluate();
}

}  // namespace tfpp::detail
