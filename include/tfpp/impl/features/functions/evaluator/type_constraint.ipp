// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/rebuilt.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>
#include <tfpp/impl/features/functions/evaluator/type_words.hpp>
#include <tfpp/impl/language/syntax/type_default.hpp>

#include <cstddef>
#include <utility>
#include <vector>

namespace tfpp::detail {

TFPP_INLINE const TypeDefaults* TypeDefaults::find(bool is_part, const std::string& name) const {
  const auto found = inner.find(is_part ? std::string_view(name) : std::string_view());
  return found == inner.end() ? nullptr : found->second.get();
}

/// Collects the defaults of a valid constraint.
class DefaultsReader {
 public:
  explicit DefaultsReader(std::string_view source) noexcept : source_(source) {}

  std::shared_ptr<const TypeDefaults> read(const SyntaxNode& type) {
    auto out = std::make_shared<TypeDefaults>();
    if (type.kind() != SyntaxKind::call || type.empty()) return nullptr;
    const SyntaxNode inner = *type.begin();
    const EvaluatedKind kind = grammar::type_kind(type.text());
    if (kind == EvaluatedKind::object) {
      out->is_object = true;
      read_attributes(inner, *out);
    } else if (kind == EvaluatedKind::tuple) {
      out->is_tuple = true;
      std::size_t index = 0;
      for (const SyntaxNode element : inner) add(*out, std::to_string(index++), read(element));
    } else {
      add(*out, "", read(inner));
    }
    return out->values.empty() && out->inner.empty() ? nullptr : out;
  }

 private:
  static void add(TypeDefaults& to, std::string name, std::shared_ptr<const TypeDefaults> inner) {
    if (inner) to.inner.emplace(std::move(name), std::move(inner));
  }

  void read_attributes(const SyntaxNode& attributes, TypeDefaults& out) {
    for (SyntaxNode::Iterator item = attributes.begin(); item != attributes.end(); ++item) {
      const std::string name((*item).text());
      SyntaxNode type = *++item;
      if (is_optional_call(type)) {
        SyntaxNode::Iterator part = type.begin();
        const SyntaxNode end_type = *part;
        if (++part != type.end()) out.values.emplace(name, default_value(*part, end_type));
        type = end_type;
      }
      add(out, name, read(type));
    }
  }

  EvaluatedValue default_value(const SyntaxNode& node, const SyntaxNode& type) const {
    EvaluationHooks nothing;
    EvaluationBudget budget;
    const Evaluated result = TreeEvaluator(source_, nothing, budget).evaluate(node);
    return convert(result.value, type_of_words(type), budget).value;
  }

  std::string_view source_;
};

TFPP_INLINE TypeConstraint::TypeConstraint(const Type& type)
    : TypeConstraint(parse_expression(type.text()).tree().root(), type.text()) {}

TFPP_INLINE TypeConstraint::TypeConstraint(const SyntaxNode& type, std::string_view source)
    : type_(type_of_words(type)), defaults_(DefaultsReader(source).read(type)) {}

TFPP_INLINE Converted TypeConstraint::convert(const EvaluatedValue& value) const {
  // Defaults can make the value much larger, so the budget is chosen after they are applied.
  return detail::convert(filled(value, defaults_.get()), type_);
}

TFPP_INLINE Converted TypeConstraint::convert(const EvaluatedValue& value,
                                              EvaluationBudget& budget) const {
  if (defaults_ && !budget.spend(value.weight())) return {};
  return detail::convert(filled(value, defaults_.get()), type_, budget);
}

TFPP_INLINE EvaluatedValue TypeConstraint::filled(const EvaluatedValue& value,
                                                  const TypeDefaults* defaults) {
  if (defaults == nullptr || !value.has_content() || value.type().is_primitive()) return value;
  return with_marks((grammar::has_keys(value.kind()) ? filled_members(value, *defaults)
                                                     : filled_elements(value, *defaults)),
                    marks_of(value));
}

TFPP_INLINE EvaluatedValue TypeConstraint::filled_elements(const EvaluatedValue& value,
                                                           const TypeDefaults& defaults) {
  std::vector<EvaluatedValue> elements;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const auto* inner = defaults.find(defaults.is_tuple, std::to_string(i));
    elements.push_back(filled(value.elements()[i], inner));
  }
  if (elements.empty()) return value;
  if (value.has_known_size() && value.has_known_order())
    return EvaluatedValue::tuple(std::move(elements));
  // A tuple would claim a size and an order that this set does not have.
  EvaluatedType element = shared_type(elements);
  return EvaluatedValue::set(std::move(element), std::move(elements));
}

TFPP_INLINE EvaluatedValue TypeConstraint::filled_members(const EvaluatedValue& value,
                                                          const TypeDefaults& defaults) {
  std::map<std::string, EvaluatedValue, std::less<>> members;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const auto* inner = defaults.find(defaults.is_object, value.key(i));
    members[value.key(i)] = filled(value.elements()[i], inner);
  }
  for (const auto& [name, otherwise] : defaults.values) {
    const auto given = members.find(name);
    if (given != members.end() && !given->second.is_null()) continue;
    members[name] = filled(otherwise, defaults.find(true, name));
  }
  std::vector<EvaluatedValue::Member> all;
  all.reserve(members.size());
  for (auto& [name, member] : members) all.push_back({name, std::move(member)});
  return EvaluatedValue::object(std::move(all));
}

}  // namespace tfpp::detail
