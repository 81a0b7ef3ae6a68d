// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/features/functions/calendar.hpp>
#include <tfpp/impl/features/functions/call.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// The functions on dates and times.
namespace tfpp::detail::functions {

namespace calendar {

/// Formats a run of `count` equal letters. The result is empty if that is not a placeholder.
inline std::string field_text(const Timestamp& t, char letter, std::size_t count) {
  static constexpr std::string_view months[] = {"January",   "February", "March",    "April",
                                                "May",       "June",     "July",     "August",
                                                "September", "October",  "November", "December"};
  static constexpr std::string_view weekdays[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                                  "Thursday", "Friday", "Saturday"};
  const auto number = [&](std::int64_t value) { return count <= 2 ? padded(value, count) : ""; };
  const auto name = [&](std::string_view full) {
    return std::string(count == 4 ? full : full.substr(0, count == 3 ? 3 : 0));
  };
  switch (letter) {
    case 'Y':
      if (count == 2) return padded(t.year % 100, 2);
      return count == 4 ? padded(t.year, 4) : "";
    case 'M':
      return count <= 2 ? number(t.month) : name(months[t.month - 1]);
    case 'D':
      return number(t.day);
    case 'E':
      return name(weekdays[std::chrono::weekday(t.date()).c_encoding()]);
    case 'h':
      return number(t.hour);
    case 'H':
      return number((t.hour + 11) % 12 + 1);
    case 'A':
    case 'a':
      if (count != 2) return {};
      if (letter == 'A') return t.hour < 12 ? "AM" : "PM";
      return t.hour < 12 ? "am" : "pm";
    case 'm':
      return number(t.minute);
    case 's':
      return number(t.second);
    case 'Z':
      return zone_text(t.offset, count);
    default:
      return {};
  }
}

/// Moves text in single quotes from `layout` to `out`. The opening quote is already removed.
/// @returns false if the closing quote is missing.
inline bool take_literal(std::string_view& layout, std::string& out) {
  if (take(layout, '\'')) {
    out += '\'';
    return true;
  }
  for (std::size_t end = layout.find('\''); end != std::string_view::npos;
       end = layout.find('\'')) {
    out += layout.substr(0, end);
    layout.remove_prefix(end + 1);
    if (!take(layout, '\'')) return true;
    out += '\'';
    // At the very end, Terraform lets a doubled quote close the text too.
    if (layout.empty()) return true;
  }
  return false;
}

inline CallResult formatted(const FunctionCall& call, const Timestamp& t, std::string_view layout) {
  std::string out;
  while (!layout.empty()) {
    const char c = layout.front();
    if (!text::is_ascii_letter(static_cast<unsigned char>(c))) {
      layout.remove_prefix(1);
      if (c != '\'') {
        out += c;
      } else if (!take_literal(layout, out)) {
        return fail("a single quote is not closed; write two of them for a literal quote", 0);
      }
      continue;
    }
    const std::string_view run = layout.substr(0, layout.find_first_not_of(c));
    const std::string field = field_text(t, c, run.size());
    if (field.empty()) {
      return fail(call.shown(run) +
                      " is not a placeholder such as YYYY, MM, DD, hh, mm, ss or Z; put literal "
                      "letters in single quotes",
                  0);
    }
    out += field;
    layout.remove_prefix(run.size());
  }
  return known_string(out);
}

inline CallResult fail_timestamp(const FunctionCall& call, const EvaluatedValue& given,
                                 std::size_t argument) {
  return fail(joined({"expected an RFC 3339 timestamp, such as 2024-01-31T12:00:00Z, but found ",
                      call.shown(given.as_string())}),
              argument);
}

inline bool can_afford(const FunctionCall& call) {
  return call.budget().spend(call[0].weight() + call[1].weight());
}

inline CallResult format_date(const FunctionCall& call) {
  if (!can_afford(call)) return {};
  const std::optional<Timestamp> t = parse_timestamp(call[1].as_string(), Strictness::strict);
  if (!t) return fail_timestamp(call, call[1], 1);
  // Terraform stops without an error at a token that overflows its buffer.
  if (call[0].as_string().size() >= 0xFFFF) return {};
  return formatted(call, *t, call[0].as_string());
}

inline CallResult add_duration(const FunctionCall& call) {
  if (!can_afford(call)) return {};
  const std::optional<Timestamp> t = parse_timestamp(call[0].as_string(), Strictness::strict);
  if (!t) return fail_timestamp(call, call[0], CallProblem::no_argument);
  const std::optional<std::int64_t> duration = parse_duration(call[1].as_string());
  if (duration) return known_string(t->after(*duration).text());
  return fail(
      joined({"expected a duration such as 1h30m, of at most 292 years and with the units "
              "h, m, s, ms, us or ns, but found ",
              call.shown(call[1].as_string())}));
}

inline CallResult compare_times(const FunctionCall& call) {
  if (!can_afford(call)) return {};
  const std::optional<Timestamp> a = parse_timestamp(call[0].as_string(), Strictness::lenient);
  if (!a) return fail_timestamp(call, call[0], 0);
  const std::optional<Timestamp> b = parse_timestamp(call[1].as_string(), Strictness::lenient);
  if (!b) return fail_timestamp(call, call[1], 1);
  std::int64_t difference = (a->utc() - b->utc()).count();
  if (difference == 0) difference = a->nanosecond - b->nanosecond;
  const std::int32_t order = (difference > 0 ? 1 : 0) - (difference < 0 ? 1 : 0);
  return known(EvaluatedValue::number(EvaluatedNumber(order)));
}

}  // namespace calendar

inline constexpr NamedBehavior times_family[] = {
    {"formatdate", {.compute = calendar::format_date}},
    {"timeadd", {.compute = calendar::add_duration}},
    {"timecmp", {.compute = calendar::compare_times}},
};

}  // namespace tfpp::detail::functions
