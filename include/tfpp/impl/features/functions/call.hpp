// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/mismatch.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/evaluate/unify.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What the bodies of functions take, return and share.
namespace tfpp::detail::functions {

using Values = std::vector<EvaluatedValue>;

/// The bytes that cost one step, as in `EvaluatedValue::weight`.
inline constexpr std::size_t bytes_per_step = 16;
/// The size of the longest string that a value can hold.
inline constexpr std::size_t max_string_size = EvaluatedValue::max_weight * bytes_per_step;

/// A call as a function's body sees it. The number and types of the arguments match the signature,
/// but an argument's type may be unknown if the function has the trait `takes_unknown_type`.
struct FunctionCall {
  TreeEvaluator& evaluator;
  const std::vector<EvaluatedValue>& arguments;
  /// For a function with the trait `reads_file`, what is at the path once all arguments are known.
  ReferencedFile file{};

  [[nodiscard]] const EvaluatedValue& operator[](std::size_t i) const noexcept {
    return arguments[i];
  }
  [[nodiscard]] std::size_t size() const noexcept { return arguments.size(); }
  [[nodiscard]] EvaluationBudget& budget() const noexcept { return evaluator.budget(); }
  /// Says why `value` does not convert to `type`.
  [[nodiscard]] std::string why_not(const EvaluatedValue& value, const EvaluatedType& type) const {
    return evaluator.converted(value, type).problem.value_or(ConversionProblem()).text();
  }
  /// Quotes a part of an argument for a message.
  [[nodiscard]] std::string shown(std::string_view text) const { return evaluator.shown(text); }
};

/// An error in one argument of a call, or in the call as a whole.
struct CallProblem {
  static constexpr std::size_t no_argument = static_cast<std::size_t>(-1);
  std::size_t argument = no_argument;
  std::string message{};
  Cause cause = Cause::none;
};

/// The result of a call: a value, an error, or neither if only the signature is known.
struct CallResult {
  std::optional<EvaluatedValue> value{};
  std::optional<CallProblem> problem{};
  /// Whether the value would be known if the program linked `tfpp::functions`.
  bool lacks_library = false;
};

/// What tfpp knows about a function beyond its row in `function_table`. The bodies are tried in
/// this order until one gives a value or an error. If none does, the result is an unknown value of
/// the declared type.
struct Behavior {
  using Body = CallResult (*)(const FunctionCall& call);

  /// Computes the result with its marks.
  Body value = nullptr;
  /// Runs only if all arguments are wholly known. The evaluator adds the marks that the row
  /// promises.
  Body compute = nullptr;
  /// Checks arguments that may be unknown, and gives the result's type. The evaluator adds the
  /// marks here too.
  Body rule = nullptr;
};

/// A row of the table at the end of each header of functions.
struct NamedBehavior {
  std::string_view name{};
  Behavior behavior{};
};

inline CallResult known(EvaluatedValue value) { return {std::move(value), {}}; }
inline CallResult known_string(std::string_view text) {
  return known(EvaluatedValue::string(text));
}
inline CallResult known_bool(bool value) { return known(EvaluatedValue::boolean(value)); }

/// The result of a body that finds `linked<Library>` null.
inline CallResult without_library() { return {{}, {}, true}; }
/// The result of a body that got no number: it is out of range, or needs the library.
inline CallResult without_number() { return {{}, {}, !Numbers::has_library()}; }

inline CallResult fail(std::string message, std::size_t argument = CallProblem::no_argument) {
  return {{}, CallProblem{argument, std::move(message)}};
}

inline CallResult fail_type(std::string_view expected, const EvaluatedValue& given,
                            std::size_t argument = CallProblem::no_argument) {
  return fail(joined({"expected ", expected, ", but found ", with_article(given.type().name())}),
              argument);
}

inline CallResult unknown(EvaluatedType type = {}) {
  return {EvaluatedValue::unknown(std::move(type)), {}};
}

inline bool are_known(const FunctionCall& call) {
  return std::ranges::all_of(call.arguments,
                             [](const EvaluatedValue& one) { return one.is_known(); });
}

inline bool are_wholly_known(const FunctionCall& call) {
  return std::ranges::all_of(call.arguments,
                             [](const EvaluatedValue& one) { return one.is_wholly_known(); });
}

inline bool have_marks(const FunctionCall& call) {
  return std::ranges::any_of(call.arguments, [](const EvaluatedValue& one) {
    return deep_marks_of(one) != EvaluatedMarks::none;
  });
}

/// The common type of several values.
struct Unified {
  std::optional<EvaluatedType> type{};
  bool is_open = false;
};

inline Unified unify(const std::vector<EvaluatedValue>& values, std::vector<EvaluatedType> types,
                     EvaluationBudget& budget) {
  const bool is_settled =
      std::ranges::all_of(values, [](const EvaluatedValue& one) { return one.has_known_type(); });
  const TypeRules rules(
      budget, is_settled ? TypeRules::Dynamic::is_null : TypeRules::Dynamic::may_be_anything);
  Unified out{rules.unify(types), false};
  if (rules.is_guess() && never_unify(values, std::move(types), budget)) return {};
  out.is_open = rules.is_guess() || budget.is_exhausted();
  return out;
}

inline bool is_list(const EvaluatedValue& value) { return value.kind() == EvaluatedKind::list; }
inline bool is_set(const EvaluatedValue& value) { return value.kind() == EvaluatedKind::set; }
inline bool is_map(const EvaluatedValue& value) { return value.kind() == EvaluatedKind::map; }
inline bool is_tuple(const EvaluatedValue& value) { return value.kind() == EvaluatedKind::tuple; }
inline bool is_object(const EvaluatedValue& value) { return value.kind() == EvaluatedKind::object; }

}  // namespace tfpp::detail::functions
