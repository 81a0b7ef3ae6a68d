// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/text_parts.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/characters.hpp>
#include <tfpp/impl/features/functions/elements.hpp>
#include <tfpp/impl/features/functions/format_verb.hpp>
#include <tfpp/impl/features/functions/json_text.hpp>
#include <tfpp/impl/features/functions/number_format.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail::functions::formatting {

/// Fills in the format string of a call once. A member that returns false has given up, and left
/// the error, if any, in `result_`.
class Formatter {
 public:
  explicit Formatter(const FunctionCall& call) noexcept : call_(call) {}

  /// @param arguments the format string and the values. The result is right only if all are known.
  CallResult format(const std::vector<EvaluatedValue>& arguments) {
    if (!call_.budget().spend(arguments.front().weight() + arguments.size())) return {};
    std::string_view rest = arguments.front().as_string();
    std::uint64_t position = 0;
    std::size_t used = 0;
    for (std::size_t at = 0; (at = rest.find('%')) != std::string_view::npos;) {
      const bool is_escape = rest.substr(at).starts_with("%%");
      if (!write(rest.substr(0, is_escape ? at + 1 : at))) return {};
      if (is_escape) {
        rest.remove_prefix(at + 2);
        continue;
      }
      const Verb verb(rest.substr(at));
      position = verb.position() == 0 ? position + 1 : verb.position();
      if (!write_verb(verb, arguments, position)) return std::move(result_);
      if (position > used) used = static_cast<std::size_t>(position);
      rest.remove_prefix(at + verb.written().size());
    }
    if (used + 1 < arguments.size())
      return fail("no verb of the format string uses this value; remove it or add a verb",
                  used + 1);
    return write(rest) ? known_string(out_) : CallResult();
  }

  /// Returns the `unknown` result of a call with the parts that are known, if the scope keeps them.
  /// @param arguments the format string, which is known, and the values
  EvaluatedValue with_known_parts(const EvaluatedValue& unknown,
                                  const std::vector<EvaluatedValue>& arguments) {
    if (!call_.evaluator.scope().keeps_text_parts() || !format(arguments).value) return unknown;
    parts_.add(out_);
    return call_.budget().spend(parts_.weight()) ? parts_.kept_in(unknown) : unknown;
  }

 private:
  /// Go's `fmt`, which lays out numbers for Terraform, garbles a larger width or precision.
  static constexpr std::uint64_t max_number_width = 1'000'000;

  bool write(std::string_view piece) { return strings::append(call_, out_, piece); }

  bool write_filling(char filling, std::uint64_t count) {
    if (!strings::may_grow(call_, out_, count)) return false;
    out_.append(static_cast<std::size_t>(count), filling);
    return true;
  }

  static std::uint64_t missing(std::uint64_t wanted, std::uint64_t size) noexcept {
    return wanted > size ? wanted - size : 0;
  }

  bool fail_verb(const Verb& verb, std::string_view reason) {
    result_ = fail(joined({"cannot format ", call_.shown(verb.written()), ": ", reason}));
    return false;
  }

  bool lack_library() {
    result_ = without_number();
    return false;
  }

  bool write_verb(const Verb& verb, const std::vector<EvaluatedValue>& arguments,
                  std::uint64_t position) {
    if (!verb.is_one_of("vtbdoxXeEfgGsq"))
      return fail_verb(verb, "expected a verb such as %s or %d, or %% for a percent sign");
    if (verb.overflows()) return false;
    if (position >= arguments.size()) {
      return fail_verb(verb, joined({"it needs value ", std::to_string(position),
                                     ", but the call has ", std::to_string(arguments.size() - 1)}));
    }
    const EvaluatedValue& given = arguments[static_cast<std::size_t>(position)];
    if (!call_.budget().spend(given.weight())) return false;
    if (!given.is_wholly_known()) {
      const bool is_copied = !given.is_known() && verb.is_one_of("sv") && verb.width() == 0 &&
                             !verb.precision() && !verb.has_flag('#');
      parts_.add(std::exchange(out_, {}));
      parts_.add(is_copied ? given : EvaluatedValue());
      return true;
    }
    if (verb.letter() == 'v') return write_any(verb, given);
    if (given.is_null()) return fail_verb(verb, "the value is null, which only %v accepts");
    const EvaluatedType type = verb.is_one_of("sq")   ? EvaluatedType::string()
                               : verb.letter() == 't' ? EvaluatedType::boolean()
                                                      : EvaluatedType::number();
    const Converted input = call_.evaluator.converted(given, type);
    if (!input.ok()) return fail_verb(verb, input.problem->text());
    if (!input.value.is_known()) return !call_.budget().is_exhausted() && lack_library();
    if (verb.is_one_of("sq")) return write_string(verb, input.value.as_string());
    // Terraform ignores the width of a bool.
    if (verb.letter() == 't') return write(input.value.as_bool() ? "true" : "false");
    if (verb.width() > max_number_width || verb.precision().value_or(0) > max_number_width)
      return false;
    return verb.is_one_of("bdoxX") ? write_integer(verb, input.value.as_number())
                                   : write_fraction(verb, input.value.as_number());
  }

  /// Pads to a width in grapheme clusters. Zeros go outside a sign, and even to the right.
  bool write_padded(const Verb& verb, std::string_view piece) {
    const std::uint64_t count = verb.width() == 0 ? 0 : missing(verb.width(), clusters(piece));
    const char filling = verb.has_flag('0') ? '0' : ' ';
    return verb.has_flag('-') ? write(piece) && write_filling(filling, count)
                              : write_filling(filling, count) && write(piece);
  }

  bool write_json(const Verb& verb, const EvaluatedValue& value) {
    if (!call_.budget().spend(cost::element * value.weight())) return false;
    const std::optional<std::string> json = json_text_of(value);
    return json ? write_padded(verb, *json) : fail_verb(verb, "JSON has no infinite numbers");
  }

  bool write_string(const Verb& verb, std::string_view piece) {
    // A precision of 0 does not shorten the string.
    if (verb.precision().value_or(0) != 0)
      piece = piece.substr(0, strings::size_of_clusters(piece, *verb.precision()));
    return verb.letter() == 'q' ? write_json(verb, EvaluatedValue::string(piece))
                                : write_padded(verb, piece);
  }

  static bool has_minus(const EvaluatedNumber& number) {
    return number.is_zero() ? number.text().starts_with('-') : number.is_negative();
  }
  static std::string_view positive_sign(const Verb& verb) noexcept {
    if (verb.has_flag('+')) return "+";
    return verb.has_flag(' ') ? " " : "";
  }

  bool write_any(const Verb& verb, const EvaluatedValue& value) {
    if (verb.has_flag('#') || value.is_null()) return write_json(verb, value);
    if (value.kind() == EvaluatedKind::string) return write_padded(verb, value.as_string());
    if (value.kind() != EvaluatedKind::number) return write_json(verb, value);
    const EvaluatedNumber& number = value.as_number();
    if (number.is_infinite()) return write_padded(verb, number.text());
    const std::optional<std::string> digits = magnitude_text(number, 'g', -1);
    if (!digits) return lack_library();
    return write_padded(verb, joined({has_minus(number) ? "-" : "", *digits}));
  }

  /// @param zeros how many go between `prefix` and `digits`
  bool write_number(const Verb& verb, std::string_view prefix, std::uint64_t zeros,
                    std::string_view digits) {
    const std::uint64_t spaces = missing(verb.width(), prefix.size() + zeros + digits.size());
    const std::uint64_t left = verb.has_flag('-') ? 0 : spaces;
    return write_filling(' ', left) && write(prefix) && write_filling('0', zeros) &&
           write(digits) && write_filling(' ', spaces - left);
  }

  bool write_integer(const Verb& verb, const EvaluatedNumber& number) {
    if (!number.is_integer()) return fail_verb(verb, "expected a whole number");
    // Go then omits the padding too.
    if (number.is_zero() && verb.precision() == 0U) return true;
    const std::optional<std::string> digits = magnitude_text(number, verb.letter(), -1);
    if (!digits) return lack_library();
    std::string prefix(number.is_negative() ? "-" : positive_sign(verb));
    if (verb.has_flag('#') && verb.letter() != 'd') prefix += '0';
    if (verb.has_flag('#') && verb.is_one_of("bxX")) prefix += verb.letter();
    const bool fills_width = verb.has_flag('0') && !verb.has_flag('-');
    const std::uint64_t least =
        verb.precision().value_or(fills_width ? missing(verb.width(), prefix.size()) : 0);
    return write_number(verb, prefix, missing(least, digits->size()), *digits);
  }

  bool write_fraction(const Verb& verb, const EvaluatedNumber& number) {
    if (number.is_infinite()) {
      const std::string_view plus = verb.has_flag(' ') ? " " : "+";
      return write_number(verb, number.is_negative() ? "-" : plus, 0, "Inf");
    }
    const auto written = static_cast<int>(verb.precision().value_or(6));
    if (!call_.budget().spend(static_cast<std::size_t>(written) / 8)) return false;
    const int precision = !verb.precision() && verb.is_one_of("gG") ? -1 : written;
    const std::optional<std::string> digits = magnitude_text(number, verb.letter(), precision);
    if (!digits) return lack_library();
    const std::string_view sign = has_minus(number) ? "-" : positive_sign(verb);
    const std::uint64_t zeros =
        verb.has_flag('0') ? missing(verb.width(), sign.size() + digits->size()) : 0;
    return write_number(verb, sign, zeros, *digits);
  }

  const FunctionCall& call_;
  std::string out_{};
  /// What comes before `out_`, if a value is unknown.
  TextParts parts_{};
  CallResult result_{};
};

}  // namespace tfpp::detail::functions::formatting
