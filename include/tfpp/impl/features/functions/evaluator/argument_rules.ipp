// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>

#include <algorithm>
#include <string>
#include <utility>

namespace tfpp::detail {

TFPP_INLINE std::optional<Finding> check_count(const EvaluatedValue& value, bool may_be_ephemeral) {
  const Rule& rule = rules::invalid_count_argument;
  const Converted number = convert(value, EvaluatedType::number());
  if (!number.ok()) return Finding{rules::value_type, number.problem->about("count")};
  if (!may_be_ephemeral && has_mark(marks_of(number.value), EvaluatedMarks::ephemeral)) {
    return Finding{rule,
                   "count must not depend on an ephemeral value, because Terraform stores "
                   "the number of instances."};
  }
  if (number.value.is_null()) return Finding{rule, "count is null; it must be a whole number."};
  if (!number.value.is_known()) return std::nullopt;
  const EvaluatedNumber& count = number.value.as_number();
  if (!count.integer())
    return Finding{rule, "count is a fraction or too large; it must be a whole number."};
  if (count.is_negative()) return Finding{rule, "count is negative; it must be 0 or more."};
  return std::nullopt;
}

TFPP_INLINE std::optional<Finding> check_enabled(const EvaluatedValue& value) {
  const Rule& rule = rules::invalid_enabled_argument;
  if (has_mark(marks_of(value), EvaluatedMarks::sensitive)) {
    return Finding{
        rule,
        "enabled must not depend on a sensitive value, because the plan shows whether the object "
        "exists. If the value is not secret, wrap it in nonsensitive()."};
  }
  if (has_mark(marks_of(value), EvaluatedMarks::ephemeral)) {
    return Finding{rule,
                   "enabled must not depend on an ephemeral value, because the state records "
                   "whether the object exists."};
  }
  if (value.is_null()) return Finding{rule, "enabled is null; it must be true or false."};
  const Converted on = convert(value, EvaluatedType::boolean());
  if (!on.ok()) return Finding{rule, on.problem->about("enabled")};
  return std::nullopt;
}

TFPP_INLINE std::optional<Finding> check_for_each(const EvaluatedValue& value) {
  using enum EvaluatedKind;
  const Rule& rule = rules::invalid_for_each_argument;
  const Rule& set_rule = rules::invalid_for_each_set;
  const std::string expected = "; it must be a map, an object or a set of strings.";
  if (has_mark(marks_of(value), EvaluatedMarks::sensitive)) {
    return Finding{
        rule,
        "for_each must not depend on a sensitive value, because its keys appear in instance "
        "addresses. If the value is not secret, wrap it in nonsensitive()."};
  }
  if (has_mark(marks_of(value), EvaluatedMarks::ephemeral)) {
    return Finding{rule,
                   "for_each must not depend on an ephemeral value, because Terraform stores "
                   "its keys in instance addresses."};
  }
  if (value.is_null()) return Finding{rule, joined({"for_each is null", expected})};
  if (value.type().is_dynamic() || !Access::has_known_kind(value)) return std::nullopt;
  const std::string is_of_type =
      joined({"for_each is ", with_article(value.type().name()), expected});
  if (value.kind() != map && value.kind() != set && value.kind() != object) {
    return Finding{
        rule, is_of_type +
                  (value.type().is_sequence() ? " Use toset() to convert a list to a set." : "")};
  }
  if (value.kind() != set || !value.is_wholly_known() || value.size() == 0) return std::nullopt;
  if (!value.type().element().is(string)) return Finding{set_rule, is_of_type};
  if (std::ranges::none_of(value.elements(), &EvaluatedValue::is_null)) return std::nullopt;
  return Finding{set_rule, "The set contains null, which cannot be a key. Remove it."};
}

TFPP_INLINE std::optional<Finding> check_import_for_each(const EvaluatedValue& value) {
  const Rule& rule = rules::invalid_for_each_argument;
  if (!value.is_wholly_known() || value.is_null()) return std::nullopt;
  if (has_mark(marks_of(value), EvaluatedMarks::ephemeral)) {
    return Finding{rule,
                   "for_each must not depend on an ephemeral value, because Terraform stores "
                   "the imported objects."};
  }
  if (!value.type().is_primitive()) return std::nullopt;
  return Finding{rule, joined({"for_each is ", with_article(value.type().name()),
                               "; expected a list, set, map, tuple or object."})};
}

TFPP_INLINE std::optional<Finding> check_dynamic_for_each(const EvaluatedValue& value) {
  const Rule& rule = rules::invalid_dynamic_for_each;
  const bool is_scalar = value.type().is_primitive();
  if (!is_scalar && !value.is_null()) return std::nullopt;
  return Finding{rule,
                 joined({"for_each is ", is_scalar ? with_article(value.type().name()) : "null",
                         "; expected a list, set, map, tuple or object."})};
}

TFPP_INLINE std::optional<Finding> check_default(const EvaluatedValue& value,
                                                 const TypeConstraint& type, bool nullable) {
  const Rule& rule = rules::invalid_default;
  const Converted converted = type.convert(value);
  if (!converted.ok()) return Finding{rule, converted.problem->about("The default")};
  if (nullable || !converted.value.is_null()) return std::nullopt;
  return Finding{rule,
                 "The default is null, but the variable is not nullable. Set another default, "
                 "or set nullable to true."};
}

TFPP_INLINE std::optional<Finding> check_import_id(const EvaluatedValue& value, bool may_be_empty) {
  const Rule& rule = rules::invalid_import_id;
  const Converted id = convert(value, EvaluatedType::string());
  if (!id.ok()) return Finding{rules::value_type, id.problem->about("id")};
  const std::string expected = "; it must be the provider's ID of the object to import.";
  if (id.value.is_null()) return Finding{rule, joined({"id is null", expected})};
  if (may_be_empty || !id.value.is_known() || !id.value.as_string().empty()) return std::nullopt;
  return Finding{rule, joined({"id is empty", expected})};
}

TFPP_INLINE std::optional<Finding> check_remote_state(std::string_view name,
                                                      const EvaluatedValue& value) {
  if (name != remote_state_settings && name != remote_state_defaults) return std::nullopt;
  if (value.type().is_dynamic() || grammar::has_keys(value.kind())) return std::nullopt;
  return Finding{
      rules::remote_state,
      name == remote_state_settings ? "Invalid backend configuration" : "Invalid default values",
      joined({name, " must be an object, but it is ", with_article(value.type().name()), "."})};
}

TFPP_INLINE std::optional<Finding> check_condition(const EvaluatedValue& value) {
  const Rule& rule = rules::invalid_condition_result;
  if (value.is_null()) return Finding{rule, "The condition is null; it must be true or false."};
  if (!value.is_known()) return std::nullopt;
  const Converted truth = convert(value, EvaluatedType::boolean());
  if (truth.ok()) return std::nullopt;
  return Finding{rule, truth.problem->about("The condition")};
}

TFPP_INLINE std::optional<Finding> check_error_message(const EvaluatedValue& value) {
  const Rule& rule = rules::invalid_error_message;
  const Converted message = convert(value, EvaluatedType::string());
  if (!message.ok()) return Finding{rule, message.problem->about("error_message")};
  if (!message.value.is_null()) return std::nullopt;
  return Finding{rule, "error_message is null; it must be a string."};
}

TFPP_INLINE std::optional<Finding> check_validation_condition(const EvaluatedValue& value) {
  std::optional<Finding> finding = check_condition(value);
  if (!finding) return std::nullopt;
  return Finding(rules::invalid_validation_result, std::move(finding->detail));
}

}  // namespace tfpp::detail
