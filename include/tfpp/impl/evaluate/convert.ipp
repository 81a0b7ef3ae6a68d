// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>
#include <tfpp/impl/evaluate/open_types.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <algorithm>
#include <cstddef>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE std::string ConversionProblem::text() const {
  return path.empty() ? message : path + ": " + message;
}

TFPP_INLINE std::string ConversionProblem::about(std::string_view value) const {
  return std::string(value).append(" is invalid: ").append(text()).append(".");
}

class Converter {
 public:
  /// @param value the value to convert
  /// @param is_settled whether Terraform has no more exact type for it
  Converter(const EvaluatedValue& value, EvaluationBudget& budget, bool is_settled) noexcept
      : value_(value),
        budget_(budget),
        is_settled_(is_settled),
        rules_(budget,
               is_settled ? TypeRules::Dynamic::is_null : TypeRules::Dynamic::may_be_anything) {}

  Converted convert(const EvaluatedType& type) {
    const EvaluatedValue& value = value_;
    if (value.type() == type.without_optional()) return {value, {}};
    if (!rules_.converts(value.type(), type)) {
      return {EvaluatedValue::unknown(),
              ConversionProblem{mismatch(rules_, value.type(), type, deep_marks_of(value_)), {}}};
    }
    std::optional<EvaluatedValue> result = apply(value, type);
    // An unknown part may determine the type of the other parts.
    const bool may_change = value.is_known() && !is_settled_ && type.has_dynamic();
    if (may_change && result) result = OpenTypes(*result, budget_).add(value, type).certain_part();
    if (rules_.is_guess() || (may_change && !result) || budget_.is_exhausted())
      return {with_marks(EvaluatedValue::unknown(), deep_marks_of(value)), {}};
    if (!result) return {EvaluatedValue::unknown(), std::move(problem_)};
    return {std::move(*result), {}, has_unread_number_};
  }

 private:
  using Values = std::vector<EvaluatedValue>;
  using Members = std::vector<EvaluatedValue::Member>;

  std::nullopt_t fail(std::string message) {
    problem_ = ConversionProblem{std::move(message), {}};
    return std::nullopt;
  }

  /// Passes on the failure of a part. The path is built only then, from its end.
  std::nullopt_t fail_in(const std::string& step) {
    problem_->path.insert(0, step);
    return std::nullopt;
  }

  /// Returns an unknown value of another type, with what still holds of the unknown `value`.
  static EvaluatedValue unknown_like(const EvaluatedValue& value, EvaluatedType type) {
    EvaluatedValue out = EvaluatedValue::unknown(std::move(type));
    std::optional<EvaluatedValue::Bounds> size = value.bounds();
    if (size && out.type().is_collection()) {
      if (out.kind() == EvaluatedKind::set && size->low > 1) size->low = 1;
      out = out.within(*size);
    }
    Access::set_origin(out, Access::origin(value));
    return value.is_never_null() ? out.never_null() : out;
  }

  /// Terraform drops the marks of a null part, except in a tuple, a map, or a list made from a
  /// tuple.
  static EvaluatedValue as_part(const EvaluatedValue& part) {
    return part.is_null() ? unmarked(part) : part;
  }

  /// @pre The value's type is convertible to `type`.
  std::optional<EvaluatedValue> apply(const EvaluatedValue& value, const EvaluatedType& type) {
    using enum EvaluatedKind;
    if (type.is_dynamic() || value.type() == type) return value;
    std::size_t steps = type.is_primitive() ? cost::string : cost::collection + value.size();
    for (std::size_t i = 0; grammar::has_keys(value.kind()) && i < value.size(); ++i)
      steps += cost::of_text(value.key(i));
    if (type.is(object)) steps += cost::element * type.attributes().size();
    if (!budget_.spend(steps)) return EvaluatedValue::unknown();
    if (!value.has_content()) {
      EvaluatedType exact = rules_.replace_dynamic(value.type(), type.without_optional());
      EvaluatedValue out = value.is_null() ? EvaluatedValue::null(std::move(exact))
                                           : unknown_like(value, std::move(exact));
      return with_marks(out, marks_of(value));
    }
    std::optional<EvaluatedValue> out;
    if (type.is_primitive()) {
      out = primitive(value, type);
    } else if (type.is(tuple)) {
      out = to_tuple(value, type);
    } else if (type.is(object)) {
      out = to_object(value, type);
    } else if (type.is(map)) {
      out = to_map(value, type);
    } else {
      out = to_sequence(value, type);
    }
    if (out) out = with_marks(*out, marks_of(value));
    return out;
  }

  /// Like `apply`, but without its precondition. The common type of several elements ignores nulls,
  /// so it may not fit their siblings.
  std::optional<EvaluatedValue> to_element(const EvaluatedValue& value, const EvaluatedType& type) {
    if (!rules_.converts(value.type(), type))
      return fail(mismatch(rules_, value.type(), type, deep_marks_of(value_)));
    return apply(value, type);
  }

  std::optional<EvaluatedValue> primitive(const EvaluatedValue& value, const EvaluatedType& type) {
    using enum EvaluatedKind;
    if (type.is(string)) {
      if (value.kind() == number) budget_.spend(Numbers::cost(value.as_number()));
      return EvaluatedValue::string(value.kind() == boolean
                                        ? std::string(value.as_bool() ? "true" : "false")
                                        : value.as_number().text());
    }
    const std::string& text = value.as_string();
    if (type.is(number)) {
      if (!converts_to_number(text))
        return fail("expected a number, but this string is not numeric");
      const std::optional<EvaluatedNumber> parsed = EvaluatedNumber::parse(text);
      budget_.spend(text.size() / 16 + (parsed ? Numbers::cost(*parsed) : 0));
      if (parsed) return EvaluatedValue::number(*parsed);
      has_unread_number_ = true;
      return EvaluatedValue::unknown(EvaluatedType::number());
    }
    if (converts_to_true(text)) return EvaluatedValue::boolean(true);
    if (converts_to_false(text)) return EvaluatedValue::boolean(false);
    const std::string lower = in_lowercase(text.substr(0, 8));
    if ((lower == "true" || lower == "false") && !is_secret())
      return fail(joined({"expected a bool; write ", quoted_text(lower), " in lower case"}));
    return fail("expected a bool, but this string is neither \"true\" nor \"false\"");
  }

  std::optional<EvaluatedValue> to_tuple(const EvaluatedValue& value, const EvaluatedType& type) {
    Values elements;
    for (std::size_t i = 0; i < value.size(); ++i) {
      auto element = apply(value.elements()[i], type.elements()[i]);
      if (!element) return fail_in(index_step(i));
      elements.push_back(std::move(*element));
    }
    return EvaluatedValue::tuple(std::move(elements));
  }

  /// Converts an object or a map. Only the type of an object shows whether its members fit.
  std::optional<EvaluatedValue> to_object(const EvaluatedValue& value, const EvaluatedType& type) {
    const bool is_map = value.kind() != EvaluatedKind::object;
    Members members;
    for (const EvaluatedType::Attribute& wanted : type.attributes()) {
      const std::size_t i = value.find(wanted.name);
      if (i == value.size()) {
        if (is_map && !wanted.is_optional) return fail(missing_attributes({wanted.name}));
        members.push_back({wanted.name, EvaluatedValue::null(wanted.type.without_optional())});
        continue;
      }
      const EvaluatedValue& element = value.elements()[i];
      auto member = is_map ? to_element(element, wanted.type) : apply(element, wanted.type);
      if (!member) return fail_in(is_map ? key_step(wanted.name) : joined({".", wanted.name}));
      members.push_back({wanted.name, as_part(*member)});
    }
    return EvaluatedValue::object(std::move(members));
  }

  std::optional<EvaluatedValue> to_map(const EvaluatedValue& value, const EvaluatedType& type) {
    EvaluatedType element = element_type(value, type);
    Values values;
    for (std::size_t i = 0; i < value.size(); ++i) {
      auto member = to_element(value.elements()[i], element);
      if (!member) return fail_in(key_step(value.key(i)));
      values.push_back(std::move(*member));
    }
    std::optional<EvaluatedType> common = common_type(values, element, true);
    if (!common) return std::nullopt;
    Members members;
    for (std::size_t i = 0; i < value.size(); ++i)
      members.push_back({value.key(i), std::move(values[i])});
    return EvaluatedValue::map(std::move(*common), std::move(members));
  }

  /// Converts to a list or set.
  std::optional<EvaluatedValue> to_sequence(const EvaluatedValue& value,
                                            const EvaluatedType& type) {
    const bool is_list = type.is(EvaluatedKind::list);
    EvaluatedType element = element_type(value, type);
    Values values;
    for (std::size_t i = 0; i < value.size(); ++i) {
      auto one = to_element(value.elements()[i], element);
      if (!one) return fail_in(index_step(i));
      values.push_back(is_list && value.kind() == EvaluatedKind::tuple ? *one : as_part(*one));
    }
    if (is_list && (!value.has_known_order() || !value.has_known_size()))
      return EvaluatedValue::unknown(EvaluatedType::list(element.without_optional()));
    std::optional<EvaluatedType> common = common_type(values, element, is_list);
    if (!common) return std::nullopt;
    if (is_list) return EvaluatedValue::list(std::move(*common), std::move(values));
    if (!budget_.spend(value.weight())) return EvaluatedValue();
    return EvaluatedValue::set(std::move(*common), std::move(values));
  }

  /// Returns the type to convert the elements to.
  EvaluatedType element_type(const EvaluatedValue& value, const EvaluatedType& type) const {
    return type.element().is_dynamic() ? rules_.element_of(value.type()) : type.element();
  }

  /// Gives the elements one type and returns it. Their types can differ if `element` contains
  /// `any`. Returns nothing if that fails.
  /// @param may_convert false for sets, whose elements must already have the same type
  std::optional<EvaluatedType> common_type(Values& values, const EvaluatedType& element,
                                           bool may_convert) {
    if (values.empty()) return element.without_optional();
    if (!are_alike(values) && !unify_elements(values, may_convert)) return std::nullopt;
    if (!are_alike(values)) fill_types(values);
    if (are_alike(values)) return values.front().type();
    if (!is_settled_) return element.without_optional();
    return fail(
        "the elements have no type in common; if one has null or a value without a type where "
        "another has a list or an object, wrap both in tolist or tomap");
  }

  /// Converts elements to their common type, as far as that is certain. Returns false if it fails.
  bool unify_elements(Values& values, bool may_convert) {
    std::vector<EvaluatedType> types;
    bool has_dynamic = false;
    for (const EvaluatedValue& value : values) {
      has_dynamic = has_dynamic || value.type().has_dynamic();
      types.push_back(value.type());
    }
    const std::optional<EvaluatedType> common = rules_.unify(std::move(types));
    if (rules_.is_guess() || budget_.is_exhausted()) return true;
    if (!common || (!may_convert && !has_dynamic)) {
      fail(common ? "the elements of a set must all have the same type"
                  : "the elements have no type in common");
      return false;
    }
    if (!may_convert) return true;
    for (EvaluatedValue& value : values) {
      std::optional<EvaluatedValue> one = to_element(value, *common);
      if (!one) return false;
      value = std::move(*one);
    }
    return true;
  }

  /// A collection takes the type of its elements from those that have one.
  void fill_types(Values& values) const {
    EvaluatedType type;
    for (const EvaluatedValue& value : values)
      if (type.is_dynamic()) type = value.type();
    for (EvaluatedValue& value : values) {
      if (value.type().is_dynamic() && (value.is_null() || is_settled_))
        value = with_marks(
            (value.is_null() ? EvaluatedValue::null(type) : EvaluatedValue::unknown(type)),
            marks_of(value));
    }
  }

  static bool are_alike(const Values& values) {
    for (const EvaluatedValue& value : values)
      if (value.type() != values.front().type()) return false;
    return true;
  }

  static std::string index_step(std::size_t index) {
    return joined({"[", std::to_string(index), "]"});
  }
  [[nodiscard]] std::string key_step(std::string_view key) const {
    return joined({"[", shown_text(key, deep_marks_of(value_)), "]"});
  }
  [[nodiscard]] bool is_secret() const noexcept {
    return deep_marks_of(value_) != EvaluatedMarks::none;
  }

  const EvaluatedValue& value_;
  EvaluationBudget& budget_;
  bool is_settled_;
  TypeRules rules_;
  std::optional<ConversionProblem> problem_{};
  bool has_unread_number_ = false;
};

TFPP_INLINE bool lacks_types_for_terraform(const EvaluatedValue& value) {
  if (value.has_known_type()) return true;
  if (!value.is_known()) return Access::origin(value) == origin_without_type;
  // A collection comes from an earlier conversion, which may have guessed.
  return !value.type().is_collection() && Access::has_known_kind(value) &&
         std::ranges::all_of(value.elements(), lacks_types_for_terraform);
}

TFPP_INLINE bool never_unify(const std::vector<EvaluatedValue>& values,
                             std::vector<EvaluatedType> types, EvaluationBudget& budget) {
  for (const EvaluatedValue& value : values)
    if (!budget.spend(value.weight()) || !lacks_types_for_terraform(value)) return false;
  const TypeRules rules(budget, TypeRules::Dynamic::is_null);
  return !rules.unify(std::move(types)) && !rules.is_guess();
}

TFPP_INLINE Converted convert(const EvaluatedValue& value, const EvaluatedType& type,
                              EvaluationBudget& budget) {
  if (type.is_dynamic() || (type.is_primitive() && value.kind() == type.kind())) return {value, {}};
  // Validation goes by the types that it has, although a plan may have others.
  const bool is_settled =
      value.has_known_type() ||
      (type.has_dynamic() && budget.spend(value.weight()) && lacks_types_for_terraform(value));
  return Converter(value, budget, is_settled).convert(type);
}

TFPP_INLINE Converted convert(const EvaluatedValue& value, const EvaluatedType& type) {
  EvaluationBudget budget = conversion_budget(value);
  return convert(value, type, budget);
}

}  // namespace tfpp::detail
