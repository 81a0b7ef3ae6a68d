// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/evaluate/bracket_evaluator.hpp>
#include <tfpp/impl/meaning/evaluate/mismatch.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE BracketEvaluator::Value BracketEvaluator::tuple(const SyntaxNode& node) {
  std::vector<Value> elements;
  for (const SyntaxNode element : node) elements.push_back(value(element));
  return Value::tuple(std::move(elements));
}

TFPP_INLINE BracketEvaluator::Value BracketEvaluator::object(const SyntaxNode& node) {
  std::vector<Value::Member> members;
  EvaluatedMarks marks = EvaluatedMarks::none;
  bool is_known = true;
  for (SyntaxNode::Iterator item = node.begin(); item != node.end(); ++item) {
    const SyntaxNode key_node = *item;
    const SyntaxNode value_node = *++item;
    bool has_no_key = false;
    const Value key = value(key_node, has_no_key);
    Value member = value(value_node);
    if (!has_no_key && key.is_null()) {
      // Terraform reports this at the value, not at the key.
      report(value_node, rules::null_key, "The key is null; it must be a string.");
      has_no_key = true;
    }
    if (has_no_key) {
      is_known = false;
      continue;
    }
    marks = marks | key.marks();
    const Converted name = converted(key.unmarked(), EvaluatedType::string());
    if (!name.ok()) report(key_node, rules::key_type, name.problem->about("The key"));
    if (name.ok() && name.value.is_known()) {
      members.push_back({name.value.as_string(), std::move(member)});
    } else {
      is_known = false;
    }
  }
  if (!is_known) return {};
  return Value::object(std::move(members)).with_marks(marks);
}

TFPP_INLINE BracketEvaluator::Value BracketEvaluator::for_expression(const SyntaxNode& node) {
  Loop loop(node);
  const Value all = value(*loop.collection);
  if (all.is_null()) {
    report(
        *loop.collection, rules::null_iteration,
        "A for expression cannot iterate over null; expected a list, set, map, tuple or object.");
    return {};
  }
  if (all.type().is_dynamic()) return {};
  loop.marks = all.marks();
  if (all.type().is_primitive()) {
    report(*loop.collection, rules::not_iterable,
           joined({"A for expression cannot iterate over ", with_article(all.type().name()),
                   "; expected a list, set, map, tuple or object."}));
    return {};
  }
  if (loop.condition && !has_sound_condition(loop)) return {};
  if (!all.is_known()) find_latent_errors(loop, all.type());
  if (!all.is_known() || !all.has_known_order()) return Value().with_marks(loop.marks);
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (!budget_.spend()) return {};
    iterate(loop, key_of(all, i), all.elements()[i]);
  }
  if (!loop.is_known) return Value().with_marks(loop.marks);
  return (loop.key ? collected(loop) : Value::tuple(std::move(loop.elements)))
      .with_marks(loop.marks);
}

TFPP_INLINE BracketEvaluator::Loop::Loop(const SyntaxNode& node) : groups(node.groups()) {
  SyntaxNode::Iterator child = node.begin();
  for (; (*child).kind() == SyntaxKind::name; ++child) names.push_back((*child).text());
  collection = *child;
  if (node.kind() == SyntaxKind::for_object) key = *++child;
  result = *++child;
  if (node.has_condition()) condition = *++child;
}

TFPP_INLINE BracketEvaluator::Value BracketEvaluator::key_of(const Value& collection,
                                                             std::size_t index) {
  switch (collection.kind()) {
    case EvaluatedKind::set:
      return collection.elements()[index];
    case EvaluatedKind::map:
    case EvaluatedKind::object:
      return Value::string(collection.key(index));
    default:
      return Value::count(index);
  }
}

TFPP_INLINE void BracketEvaluator::set_variables(Variables& variables, const Loop& loop, Value key,
                                                 Value element) {
  if (loop.names.size() == 2) variables.add(loop.names.front(), std::move(key));
  variables.add(loop.names.back(), std::move(element));
}

TFPP_INLINE bool BracketEvaluator::has_sound_condition(Loop& loop) {
  Variables variables(*this);
  set_variables(variables, loop, {}, {});
  bool failed = false;
  const Value condition = value(*loop.condition, failed);
  if (condition.is_null()) {
    report(*loop.condition, rules::null_for_condition, std::string(null_condition));
    return false;
  }
  loop.marks = loop.marks | condition.marks();
  const Converted truth = converted(condition, EvaluatedType::boolean());
  if (!truth.ok()) {
    report(*loop.condition, rules::invalid_for_condition, truth.problem->about("The condition"));
  }
  return truth.ok() && !failed;
}

TFPP_INLINE void BracketEvaluator::find_latent_errors(const Loop& loop,
                                                      const EvaluatedType& collection) {
  if (!collection.is_collection() || !scope_.is_provider_object(collection.element())) return;
  Variables variables(*this);
  set_variables(variables, loop, {}, Value::unknown(collection.element()));
  for (const std::optional<SyntaxNode>& part : {loop.key, loop.result, loop.condition})
    if (part) attempt(*part);
}

TFPP_INLINE void BracketEvaluator::iterate(Loop& loop, Value key, Value element) {
  Variables variables(*this);
  set_variables(variables, loop, std::move(key), std::move(element));
  if (loop.condition && !is_included(loop)) return;
  if (!loop.key) {
    loop.elements.push_back(value(*loop.result));
    return;
  }
  if (const std::optional<std::string> name = member_name(loop))
    add_member(loop, *name, value(*loop.result));
}

TFPP_INLINE bool BracketEvaluator::is_included(Loop& loop) {
  const Value condition = value(*loop.condition);
  const auto fail = [&](std::string_view detail) {
    // Only the first such error is reported.
    if (loop.is_known) {
      report(*loop.condition, rules::invalid_for_condition, std::string(detail));
    }
    return loop.is_known = false;
  };
  if (condition.is_null()) return fail(null_condition);
  loop.marks = loop.marks | condition.marks();
  if (!condition.is_known() && !loop.key) return loop.is_known = false;
  const Converted truth = converted(condition, EvaluatedType::boolean());
  if (!truth.ok()) return fail(truth.problem->about("The condition"));
  if (!truth.value.is_known()) return loop.is_known = false;
  return truth.value.as_bool();
}

TFPP_INLINE std::optional<std::string> BracketEvaluator::member_name(Loop& loop) {
  const Value key = value(*loop.key);
  const auto fail = [&](std::string_view detail) {
    if (loop.is_known) report(*loop.key, rules::invalid_object_key, std::string(detail));
    loop.is_known = false;
    return std::nullopt;
  };
  if (key.is_null()) return fail("The key is null; it must be a string.");
  loop.marks = loop.marks | key.marks();
  if (key.is_known()) {
    const Converted name = converted(key, EvaluatedType::string());
    if (!name.ok()) return fail(name.problem->about("The key"));
    if (name.value.is_known()) return name.value.as_string();
  }
  loop.is_known = false;
  return std::nullopt;
}

TFPP_INLINE void BracketEvaluator::add_member(Loop& loop, const std::string& name, Value member) {
  std::vector<Value>& group = loop.members[name];
  if (loop.groups || group.empty()) {
    group.push_back(std::move(member));
    return;
  }
  report(*loop.key, rules::duplicate_object_key,
         joined({"The key ", discreet(quoted_text(name)),
                 " appears more than once. Make the keys unique, or write ... after the value to "
                 "group the values by key."}));
}

TFPP_INLINE BracketEvaluator::Value BracketEvaluator::collected(Loop& loop) {
  std::vector<Value::Member> members;
  members.reserve(loop.members.size());
  for (auto& [name, group] : loop.members) {
    members.push_back(
        {name, loop.groups ? Value::tuple(std::move(group)) : std::move(group.front())});
  }
  return Value::object(std::move(members));
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
