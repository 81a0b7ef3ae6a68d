// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/float_bits.hpp>
#include <tfpp/impl/evaluate/arithmetic.hpp>
#include <tfpp/impl/evaluate/convert.hpp>
#include <tfpp/impl/evaluate/number_operations.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/powers.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions on numbers.
namespace tfpp::detail::functions {
namespace numeric {

/// The result of a call if a number is out of range or needs the library.
inline CallResult missing(EvaluatedType type) {
  CallResult result = unknown(std::move(type));
  result.lacks_library = !Numbers::has_library();
  return result;
}

inline CallResult known_number(const FunctionCall& call, const Numbers::Result& number) {
  if (!number) return missing(EvaluatedType::number());
  call.budget().spend(Numbers::cost(*number));
  return known(EvaluatedValue::number(*number));
}

inline CallResult absolute(const FunctionCall& call) {
  return known_number(call, Numbers::magnitude(call[0].as_number()));
}

inline CallResult round_up(const FunctionCall& call) {
  return known_number(call, Numbers::whole(call[0].as_number(), true));
}

inline CallResult round_down(const FunctionCall& call) {
  return known_number(call, Numbers::whole(call[0].as_number(), false));
}

inline CallResult signum(const FunctionCall& call) {
  const std::optional<std::int64_t> number = call[0].as_number().integer();
  if (!number) return fail("expected a whole number that fits in 64 bits");
  if (*number == 0) return known_number(call, EvaluatedNumber(0));
  return known_number(call, EvaluatedNumber(*number < 0 ? -1 : 1));
}

inline CallResult extreme(const FunctionCall& call, bool is_largest) {
  if (call.arguments.empty()) return fail("expected at least one argument");
  EvaluatedNumber best = Numbers::outermost(is_largest);
  for (const EvaluatedValue& argument : call.arguments) {
    const EvaluatedNumber& number = argument.as_number();
    if (!call.budget().spend(1 + Numbers::cost(number))) return {};
    if (is_largest ? number > best : number < best) best = number;
  }
  return known_number(call, best);
}

inline CallResult largest(const FunctionCall& call) { return extreme(call, true); }
inline CallResult smallest(const FunctionCall& call) { return extreme(call, false); }

/// Computes a function of two doubles.
/// @param undefined the error if the result is NaN
inline CallResult with_doubles(const FunctionCall& call, double (*function)(double, double),
                               std::string_view undefined) {
  double operands[2] = {};
  for (std::size_t i = 0; i < 2; ++i) {
    const EvaluatedNumber& number = call[i].as_number();
    operands[i] = Numbers::nearest_double(number);
    if (FloatBits(operands[i]).is_infinite() && !number.is_infinite())
      return fail("a number is too large; the limit is about 1.8e308");
    if (FloatBits(operands[i]).is_tiny() && !number.is_zero() && powers::drops_subnormals())
      return {};
  }
  const double result = function(operands[0], operands[1]);
  if (FloatBits(result).is_nan()) return fail(std::string(undefined));
  const bool is_exactly_zero = operands[0] == 0 || operands[0] == 1;
  if (FloatBits(result).is_tiny() && !is_exactly_zero && powers::drops_subnormals()) return {};
  return known_number(call, Numbers::from_double(result));
}

inline CallResult power(const FunctionCall& call) {
  return with_doubles(call, powers::power, "a negative number has no fractional power");
}

inline CallResult logarithm(const FunctionCall& call) {
  return with_doubles(
      call, [](double x, double base) { return powers::logarithm(x) / powers::logarithm(base); },
      "the logarithm is undefined for this number and base");
}

/// Returns the value of a digit. The result is at least `base` if `c` is not a digit of that base.
inline int digit_value(char c, int base) {
  if (c >= '0' && c <= '9') return c - '0';
  if (c >= 'a' && c <= 'z') return c - 'a' + 10;
  if (c >= 'A' && c <= 'Z') return c - 'A' + (base <= 36 ? 10 : 36);
  return base;
}

inline CallResult parseint(const FunctionCall& call) {
  if (call[0].kind() != EvaluatedKind::string) return fail_type("a string", call[0], 0);
  if (!are_known(call)) return unknown(EvaluatedType::number());
  const std::int64_t given = call[1].as_number().integer().value_or(0);
  if (given < 2 || given > 62) return fail("expected a whole number from 2 to 62", 1);
  const int base = static_cast<int>(given);
  const std::string& text = call[0].as_string();
  if (!call.budget().spend(text.size() / 16)) return {};
  std::string digits = text.substr(text.starts_with('-') || text.starts_with('+') ? 1 : 0);
  bool is_valid = !digits.empty();
  for (char& digit : digits) {
    digit = static_cast<char>(digit_value(digit, base));
    is_valid = is_valid && digit < base;
  }
  if (!is_valid) return fail(joined({call.shown(text), " is not a whole number in this base"}), 0);
  return known_number(call, Numbers::from_digits(digits, base, text.starts_with('-')));
}

inline CallResult range(const FunctionCall& call) {
  constexpr std::size_t most = 1024;
  if (call.arguments.empty() || call.size() > 3) {
    return fail(joined(
        {"range takes one to three arguments, but there are ", std::to_string(call.size())}));
  }
  // The implied start has the precision of a double.
  Numbers::Result next = call.size() == 1 ? Numbers::from_double(0) : call[0].as_number();
  const EvaluatedNumber& limit = call[call.size() == 1 ? 0 : 1].as_number();
  const EvaluatedNumber step =
      call.size() == 3 ? call[2].as_number() : EvaluatedNumber(limit < *next ? -1 : 1);
  if (step.is_zero() && Numbers::may_be_constant(step)) return {};
  if (step.is_negative() && limit > *next)
    return fail("it must not be above the start, because the step is negative", 1);
  if (!step.is_negative() && limit < *next)
    return fail("it must not be below the start, unless the step is negative", 1);
  std::vector<EvaluatedValue> numbers;
  while ((step.is_negative() ? *next > limit : *next < limit) && *next != limit) {
    if (numbers.size() == most)
      return fail("a range has at most 1024 numbers; use a larger step or a closer limit");
    if (!call.budget().spend(2 + Numbers::cost(*next) + Numbers::cost(limit))) return {};
    if (!Numbers::failure('+', *next, step).empty())
      return fail("an infinite step cannot follow an infinite start");
    numbers.push_back(EvaluatedValue::number(*next));
    next = add(*next, step);
    if (!next) return missing(EvaluatedType::list(EvaluatedType::number()));
  }
  return known(EvaluatedValue::list(EvaluatedType::number(), std::move(numbers)));
}

inline CallResult sum(const FunctionCall& call) {
  const EvaluatedValue& from = call[0];
  if (!from.is_known()) return unknown(EvaluatedType::number());
  if (!from.type().is_sequence()) return fail_type("a list, set or tuple of numbers", from, 0);
  if (from.size() == 0) return fail("cannot sum an empty collection", 0);
  if (!from.is_wholly_known()) return unknown(EvaluatedType::number());
  Numbers::Result total;
  for (std::size_t i = 0; i < from.size(); ++i) {
    if (!call.budget().spend(1 + (total ? Numbers::cost(*total) : 0))) return {};
    const Converted one = convert(from.elements()[i], EvaluatedType::number(), call.budget());
    if (!one.ok() || one.value.is_null()) return fail("it must contain only numbers", 0);
    if (!one.value.is_known()) {
      total.reset();
    } else if (i == 0) {
      total = one.value.as_number();
    } else if (total) {
      if (!Numbers::failure('+', *total, one.value.as_number()).empty())
        return fail("cannot add positive and negative infinity");
      total = add(*total, one.value.as_number());
    }
  }
  return known_number(call, total);
}

}  // namespace numeric

inline constexpr NamedBehavior numbers_family[] = {
    {"abs", {.compute = numeric::absolute}},
    {"ceil", {.compute = numeric::round_up}},
    {"floor", {.compute = numeric::round_down}},
    {"log", {.compute = numeric::logarithm}},
    {"max", {.compute = numeric::largest}},
    {"min", {.compute = numeric::smallest}},
    {"parseint", {.rule = numeric::parseint}},
    {"pow", {.compute = numeric::power}},
    {"range", {.compute = numeric::range}},
    {"signum", {.compute = numeric::signum}},
    {"sum", {.rule = numeric::sum}},
};

}  // namespace tfpp::detail::functions
