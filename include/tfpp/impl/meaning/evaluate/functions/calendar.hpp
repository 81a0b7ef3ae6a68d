// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

/// Reads timestamps and durations, and converts between dates and seconds.
/// @see https://www.rfc-editor.org/rfc/rfc3339#section-5.6
namespace tfpp::detail::functions::calendar {

inline constexpr std::int64_t seconds_per_day = 86'400;
inline constexpr std::int64_t nanoseconds_per_second = 1'000'000'000;

/// Divides, rounding toward negative infinity. The divisor is positive.
constexpr std::int64_t floor_divide(std::int64_t value, std::int64_t divisor) {
  return value / divisor - (value % divisor < 0 ? 1 : 0);
}

/// Returns the days from the start of year 0 to the start of a month, which may be 13.
constexpr std::int64_t days_before(std::int64_t year, std::int64_t month) {
  constexpr std::int64_t in_year[] = {0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365};
  // The last year whose February is over.
  const std::int64_t passed = month > 2 ? year : year - 1;
  const std::int64_t leap_days =
      1 + floor_divide(passed, 4) - floor_divide(passed, 100) + floor_divide(passed, 400);
  return 365 * year + leap_days + in_year[month - 1];
}

/// A point in time, as the clock of its time zone shows it.
struct Timestamp {
  std::int64_t year = 0;
  std::int64_t month = 1;
  std::int64_t day = 1;
  std::int64_t hour = 0;
  std::int64_t minute = 0;
  std::int64_t second = 0;
  std::int64_t nanosecond = 0;
  /// Minutes east of UTC.
  std::int64_t offset = 0;

  /// Returns the days since the start of year 0.
  [[nodiscard]] constexpr std::int64_t days() const { return days_before(year, month) + day - 1; }
  /// Returns the seconds since the start of year 0 in UTC.
  [[nodiscard]] constexpr std::int64_t seconds() const {
    return days() * seconds_per_day + (hour * 60 + minute - offset) * 60 + second;
  }

  /// Returns a later time in the same zone, without its fraction of a second.
  [[nodiscard]] constexpr Timestamp after(std::int64_t nanoseconds) const {
    const std::int64_t carried =
        floor_divide(nanosecond + nanoseconds % nanoseconds_per_second, nanoseconds_per_second);
    const std::int64_t local =
        seconds() + offset * 60 + nanoseconds / nanoseconds_per_second + carried;
    const std::int64_t all_days = floor_divide(local, seconds_per_day);
    const std::int64_t clock = local - all_days * seconds_per_day;
    // 400 years have 146,097 days. The estimate is never too late.
    std::int64_t y = floor_divide(all_days * 400, 146'097) - 1;
    while (days_before(y + 1, 1) <= all_days) ++y;
    std::int64_t m = 1;
    while (days_before(y, m + 1) <= all_days) ++m;
    return {y, m,     all_days - days_before(y, m) + 1, clock / 3600, clock / 60 % 60, clock % 60,
            0, offset};
  }
};

/// Removes the digits at the start of `text`, and returns them.
constexpr std::string_view take_digits(std::string_view& text) {
  const std::string_view digits = text.substr(0, text.find_first_not_of("0123456789"));
  text.remove_prefix(digits.size());
  return digits;
}

/// Removes `c` if `text` starts with it.
constexpr bool take(std::string_view& text, char c) {
  if (!text.starts_with(c)) return false;
  text.remove_prefix(1);
  return true;
}

/// Removes a number from `text`. Returns false if its size or value is out of range.
constexpr bool take_field(std::string_view& text, std::int64_t& field, std::int64_t most,
                          std::size_t min_size = 2, std::size_t max_size = 2) {
  const std::string_view digits = take_digits(text);
  if (digits.size() < min_size || digits.size() > max_size) return false;
  field = 0;
  for (const char c : digits) field = field * 10 + (c - '0');
  return field <= most;
}

/// `timecmp` is lenient: it allows an hour of one digit, a decimal comma, and offsets up to 24:60.
enum class Strictness : std::uint8_t { strict, lenient };

constexpr std::optional<Timestamp> parse_timestamp(std::string_view text, Strictness strictness) {
  const bool is_lenient = strictness == Strictness::lenient;
  Timestamp t;
  const bool has_fields =
      take_field(text, t.year, 9999, 4, 4) && take(text, '-') && take_field(text, t.month, 12) &&
      take(text, '-') && take_field(text, t.day, 31) && take(text, 'T') &&
      take_field(text, t.hour, 23, is_lenient ? 1 : 2) && take(text, ':') &&
      take_field(text, t.minute, 59) && take(text, ':') && take_field(text, t.second, 59);
  if (!has_fields || t.month == 0 || t.day == 0 || t.days() >= days_before(t.year, t.month + 1))
    return std::nullopt;
  if (take(text, '.') || (is_lenient && take(text, ','))) {
    const std::string_view digits = take_digits(text);
    if (digits.empty()) return std::nullopt;
    for (std::size_t i = 0; i < 9; ++i)
      t.nanosecond = t.nanosecond * 10 + (i < digits.size() ? digits[i] - '0' : 0);
  }
  if (text == "Z") return t;
  const bool is_west = take(text, '-');
  std::int64_t hours = 0;
  std::int64_t minutes = 0;
  const bool has_offset = (is_west || take(text, '+')) &&
                          take_field(text, hours, is_lenient ? 24 : 23) && take(text, ':') &&
                          take_field(text, minutes, is_lenient ? 60 : 59) && text.empty();
  if (!has_offset) return std::nullopt;
  t.offset = (is_west ? -1 : 1) * (hours * 60 + minutes);
  return t;
}

/// The magnitude of the most negative duration, in nanoseconds.
inline constexpr std::uint64_t max_magnitude = std::uint64_t{1} << 63U;

/// Reads as many digits as fit in a duration, and removes them.
constexpr std::uint64_t take_magnitude(std::string_view& digits) {
  std::uint64_t value = 0;
  for (; !digits.empty() && value <= max_magnitude / 10; digits.remove_prefix(1)) {
    const std::uint64_t next = value * 10 + static_cast<std::uint64_t>(digits.front() - '0');
    if (next > max_magnitude) break;
    value = next;
  }
  return value;
}

/// Returns the nanoseconds in a unit, or 0 if there is no such unit.
constexpr std::uint64_t unit_size(std::string_view unit) {
  if (unit == "ns") return 1;
  // The micro sign and the Greek letter mu.
  if (unit == "us" || unit == "\xC2\xB5s" || unit == "\xCE\xBCs") return 1'000;
  if (unit == "ms") return 1'000'000;
  if (unit == "s") return 1'000'000'000;
  if (unit == "m") return 60'000'000'000;
  return unit == "h" ? 3'600'000'000'000 : 0;
}

/// Removes a term such as `1.5h` from `text`, and returns its nanoseconds.
inline std::optional<std::uint64_t> take_term(std::string_view& text) {
  std::string_view whole = take_digits(text);
  std::string_view fraction = take(text, '.') ? take_digits(text) : std::string_view();
  const std::string_view name = text.substr(0, text.find_first_of(".0123456789"));
  text.remove_prefix(name.size());
  const std::uint64_t unit = unit_size(name);
  if (unit == 0 || (whole.empty() && fraction.empty())) return std::nullopt;
  const std::uint64_t count = take_magnitude(whole);
  if (!whole.empty() || count > max_magnitude / unit) return std::nullopt;
  // Terraform computes the fraction in floating point, which can lose a nanosecond.
  const std::size_t places = fraction.size();
  const auto numerator = static_cast<double>(take_magnitude(fraction));
  double scale = 1;
  for (std::size_t i = fraction.size(); i < places; ++i) scale *= 10;
  const std::uint64_t sum =
      count * unit + static_cast<std::uint64_t>(numerator * (static_cast<double>(unit) / scale));
  if (sum > max_magnitude) return std::nullopt;
  return sum;
}

/// Reads a duration such as `-1h30m`, and returns its nanoseconds.
inline std::optional<std::int64_t> parse_duration(std::string_view text) {
  const bool is_negative = take(text, '-');
  if (!is_negative) take(text, '+');
  if (text == "0") return 0;
  std::uint64_t total = 0;
  do {
    const std::optional<std::uint64_t> term = take_term(text);
    if (!term || total + *term > max_magnitude) return std::nullopt;
    total += *term;
  } while (!text.empty());
  if (!is_negative && total == max_magnitude) return std::nullopt;
  return static_cast<std::int64_t>(is_negative ? 0 - total : total);
}

}  // namespace tfpp::detail::functions::calendar
