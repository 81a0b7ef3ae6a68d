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
    return ArgumentFault{
        summary, "How many there are is stored, so it must not depend on an ephemeral value."};
  }
  if (number.value.is_null())
    return ArgumentFault{summary, "count is null; a whole number is due."};
  if (!number.value.is_known()) return std::nullopt;
  const EvaluatedNumber& count = number.value.as_number();
  if (!count.integer())
    return ArgumentFault{summary, "count is a fraction or too large; a whole number is due."};
  if (count.is_negative()) return ArgumentFault{summary, "count is negative; 0 or more is due."};
  return std::nullopt;
}

/// Checks OpenTofu's `enabled` in the lifecycle of a resource, data source or module.
inline std::optional<ArgumentFault> check_enabled(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid enabled argument";
  if (has_mark(value.marks(), EvaluatedMarks::sensitive)) {
    return ArgumentFault{summary,
                         "Whether the object exists is shown, so enabled must not depend on a "
                         "sensitive value. If it is no secret, pass it through nonsensitive."};
  }
  if (has_mark(value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "Whether the object exists is stored, so enabled must not depend on an "
                         "ephemeral value."};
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
  const std::string due = "; a map, an object or a set of strings is due.";
  if (has_mark(value.marks(), EvaluatedMarks::sensitive)) {
    return ArgumentFault{summary,
                         "The keys become part of addresses, which are shown, so they must not "
                         "depend on a sensitive value. If they are no secret, pass them through "
                         "nonsensitive."};
  }
  if (has_mark(value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "The keys become part of addresses, which are stored, so they must not "
                         "depend on an ephemeral value."};
  }
  if (value.is_null()) return ArgumentFault{summary, "for_each is null" + due};
  if (value.type().is_dynamic()) return std::nullopt;
  const std::string is_of_type = "for_each is " + detail::with_article(value.type().name()) + due;
  if (value.kind() != map && value.kind() != set && value.kind() != object) {
    return ArgumentFault{
        summary, is_of_type + (value.type().is_sequence() ? " toset makes a set of a list." : "")};
  }
  if (value.kind() != set || !value.is_wholly_known() || value.size() == 0) return std::nullopt;
  if (!value.type().element().is(string)) return ArgumentFault{set_summary, is_of_type};
  const bool has_null = std::any_of(value.elements().begin(), value.elements().end(),
                                    [](const EvaluatedValue& item) { return item.is_null(); });
  if (!has_null) return std::nullopt;
  return ArgumentFault{set_summary, "The set holds null, which cannot be a key. Remove it."};
}

/// Checks the `for_each` of an `import` block, which accepts any value that has elements.
inline std::optional<ArgumentFault> check_import_for_each(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid for_each argument";
  if (!value.is_wholly_known() || value.is_null()) return std::nullopt;
  if (has_mark(value.marks(), EvaluatedMarks::ephemeral)) {
    return ArgumentFault{summary,
                         "for_each depends on an ephemeral value, but what is imported is stored. "
                         "Use values that are not ephemeral."};
  }
  if (!value.type().is_primitive()) return std::nullopt;
  return ArgumentFault{summary, "for_each is " + detail::with_article(value.type().name()) +
                                    "; a list, set, map, tuple or object is due."};
}

/// Checks the `for_each` of a `dynamic` block.
inline std::optional<ArgumentFault> check_dynamic_for_each(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid dynamic for_each value";
  const bool is_scalar = value.type().is_primitive();
  if (!is_scalar && !value.is_null()) return std::nullopt;
  return ArgumentFault{
      summary, "for_each is " + (is_scalar ? detail::with_article(value.type().name()) : "null") +
                   "; a list, set, map, tuple or object is due."};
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
      "The default is null, and the variable is not nullable. Set another default, "
      "or set nullable to true."};
}

/// Checks the `id` of an `import` block.
inline std::optional<ArgumentFault> check_import_id(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid import id argument";
  const Converted id = convert(value, EvaluatedType::string());
  if (!id.ok()) return ArgumentFault{"Incorrect value type", id.fault->about("id")};
  const std::string due = "; the ID under which the provider knows the object is due.";
  if (id.value.is_null()) return ArgumentFault{summary, "id is null" + due};
  if (!id.value.is_known() || !id.value.as_string().empty()) return std::nullopt;
  return ArgumentFault{summary, "id is empty" + due};
}

/// Checks that a `condition` converts to a bool. It does not have to be true.
inline std::optional<ArgumentFault> check_condition(const EvaluatedValue& value) {
  constexpr const char* summary = "Invalid condition result";
  if (value.is_null())
    return ArgumentFault{summary, "The condition is null; true or false is due."};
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
