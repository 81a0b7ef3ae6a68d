// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/type_constraint.hpp>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// Terraform's provider-independent rules for argument values. Each function takes a value that
/// evaluated without errors, and returns the violation if there is one.
namespace tfpp {
inline namespace v1 {

/// What is wrong with the value of an argument.
struct ArgumentFault {
  std::string summary{};
  std::string detail{};

  friend bool operator==(const ArgumentFault&, const ArgumentFault&) = default;
};

/// Checks the `count` of a resource, data source or module.
inline std::optional<ArgumentFault> check_count(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid count argument";
  const Converted number = convert(value, EvaluatedType::number());
  if (!number.ok()) return ArgumentFault{"Incorrect value type", number.fault->about("count")};
  if (has_mark(number.value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "count must not depend on an ephemeral value, because Terraform stores "
                         "the number of instances."};
  }
  if (number.value.is_null())
    return ArgumentFault{summary, "count is null; it must be a whole number."};
  if (!number.value.is_known()) return std::nullopt;
  const EvaluatedNumber& count = number.value.as_number();
  if (!count.integer())
    return ArgumentFault{summary, "count is a fraction or too large; it must be a whole number."};
  if (count.is_negative())
    return ArgumentFault{summary, "count is negative; it must be 0 or more."};
  return std::nullopt;
}

/// Checks OpenTofu's `enabled` in the lifecycle of a resource, data source or module.
inline std::optional<ArgumentFault> check_enabled(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid enabled argument";
  if (has_mark(value.marks(), EvaluatedMarks::sensitive)) {
    return ArgumentFault{
        summary,
        "enabled must not depend on a sensitive value, because the plan shows whether the object "
        "exists. If the value is not secret, wrap it in nonsensitive()."};
  }
  if (has_mark(value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "enabled must not depend on an ephemeral value, because the state records "
                         "whether the object exists."};
  }
  if (value.is_null()) return ArgumentFault{summary, "enabled is null; it must be true or false."};
  const Converted on = convert(value, EvaluatedType::boolean());
  if (!on.ok()) return ArgumentFault{summary, on.fault->about("enabled")};
  return std::nullopt;
}

/// Checks the `for_each` of a resource, data source or module.
inline std::optional<ArgumentFault> check_for_each(const EvaluatedValue& value) {
  using enum EvaluatedKind;
  constexpr const char* summary = "Invalid for_each argument";
  constexpr const char* set_summary = "Invalid for_each set argument";
  const std::string expected = "; it must be a map, an object or a set of strings.";
  if (has_mark(value.marks(), EvaluatedMarks::sensitive)) {
    return ArgumentFault{
        summary,
        "for_each must not depend on a sensitive value, because its keys appear in instance "
        "addresses. If the value is not secret, wrap it in nonsensitive()."};
  }
  if (has_mark(value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "for_each must not depend on an ephemeral value, because Terraform stores "
                         "its keys in instance addresses."};
  }
  if (value.is_null()) return ArgumentFault{summary, "for_each is null" + expected};
  if (value.type().is_dynamic()) return std::nullopt;
  const std::string is_of_type =
      "for_each is " + detail::with_article(value.type().name()) + expected;
  if (value.kind() != map && value.kind() != set && value.kind() != object) {
    return ArgumentFault{summary, is_of_type + (value.type().is_sequence()
                                                    ? " Use toset() to convert a list to a set."
                                                    : "")};
  }
  if (value.kind() != set || !value.is_wholly_known() || value.size() == 0) return std::nullopt;
  if (!value.type().element().is(string)) return ArgumentFault{set_summary, is_of_type};
  const bool has_null = std::any_of(value.elements().begin(), value.elements().end(),
                                    [](const EvaluatedValue& item) { return item.is_null(); });
  if (!has_null) return std::nullopt;
  return ArgumentFault{set_summary, "The set contains null, which cannot be a key. Remove it."};
}

/// Checks the `for_each` of an `import` block, which accepts any value that has elements.
inline std::optional<ArgumentFault> check_import_for_each(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid for_each argument";
  if (!value.is_wholly_known() || value.is_null()) return std::nullopt;
  if (has_mark(value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "for_each must not depend on an ephemeral value, because Terraform stores "
                         "the imported objects."};
  }
  if (!value.type().is_primitive()) return std::nullopt;
  return ArgumentFault{summary, "for_each is " + detail::with_article(value.type().name()) +
                                    "; expected a list, set, map, tuple or object."};
}

/// Checks the `for_each` of a `dynamic` block.
inline std::optional<ArgumentFault> check_dynamic_for_each(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid dynamic for_each value";
  const bool is_scalar = value.type().is_primitive();
  if (!is_scalar && !value.is_null()) return std::nullopt;
  return ArgumentFault{
      summary, "for_each is " + (is_scalar ? detail::with_article(value.type().name()) : "null") +
                   "; expected a list, set, map, tuple or object."};
}

/// Checks a variable's `default` against its type and its `nullable` setting.
inline std::optional<ArgumentFault> check_default(const EvaluatedValue& value,
                                                  const TypeConstraint& type, bool nullable) {
  constexpr const char* summary = "Invalid default value for variable";
  const Converted converted = type.convert(value);
  if (!converted.ok()) return ArgumentFault{summary, converted.fault->about("The default")};
  if (nullable || !converted.value.is_null()) return std::nullopt;
  return ArgumentFault{
      summary,
      "The default is null, but the variable is not nullable. Set another default, "
      "or set nullable to true."};
}

/// Checks the `id` of an `import` block.
inline std::optional<ArgumentFault> check_import_id(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid import id argument";
  const Converted id = convert(value, EvaluatedType::string());
  if (!id.ok()) return ArgumentFault{"Incorrect value type", id.fault->about("id")};
  const std::string expected = "; it must be the provider's ID of the object to import.";
  if (id.value.is_null()) return ArgumentFault{summary, "id is null" + expected};
  if (!id.value.is_known() || !id.value.as_string().empty()) return std::nullopt;
  return ArgumentFault{summary, "id is empty" + expected};
}

/// Checks that a `condition` converts to a bool. It does not have to be true.
inline std::optional<ArgumentFault> check_condition(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid condition result";
  if (value.is_null())
    return ArgumentFault{summary, "The condition is null; it must be true or false."};
  if (!value.is_known()) return std::nullopt;
  const Converted truth = convert(value, EvaluatedType::boolean());
  if (truth.ok()) return std::nullopt;
  return ArgumentFault{summary, truth.fault->about("The condition")};
}

/// Checks the `error_message` of a condition.
inline std::optional<ArgumentFault> check_error_message(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid error message";
  const Converted message = convert(value, EvaluatedType::string());
  if (!message.ok()) return ArgumentFault{summary, message.fault->about("error_message")};
  if (!message.value.is_null()) return std::nullopt;
  return ArgumentFault{summary, "error_message is null; it must be a string."};
}

/// Checks the `condition` of a variable validation.
inline std::optional<ArgumentFault> check_validation_condition(const EvaluatedValue& value) {
  std::optional<ArgumentFault> fault = check_condition(value);
  if (fault) fault->summary = "Invalid variable validation result";
  return fault;
}

}  // namespace v1
}  // namespace tfpp
