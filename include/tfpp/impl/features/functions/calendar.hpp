// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>

#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Reads timestamps and durations, and converts between dates and seconds.
/// @see https://www.rfc-editor.org/rfc/rfc3339#section-5.6
namespace tfpp::detail::functions::calendar {

inline std::string padded(std::int64_t value, std::size_t width) {
  std::string digits = std::to_string(value < 0 ? -value : value);
  if (digits.size() < width) digits.insert(0, width - digits.size(), '0');
  return value < 0 ? '-' + digits : digits;
}

/// Formats a run of `count` letters `Z`.
inline std::string zone_text(std::int64_t offset, std::size_t count) {
  if (count == 2 || count > 5) return {};
  if (offset == 0 && count <= 3) return count == 1 ? "Z" : "UTC";
  const std::int64_t minutes = offset < 0 ? -offset : offset;
  return joined({offset < 0 ? "-" : "+", padded(minutes / 60, 2),
                 count == 1 || count == 5 ? ":" : "", padded(minutes % 60, 2)});
}

/// A point in time, as the clock of its time zone shows it.
struct Timestamp {
  int year = 0;
  int month = 1;
  int day = 1;
  int hour = 0;
  int minute = 0;
  int second = 0;
  int nanosecond = 0;
  /// Minutes east of UTC.
  int offset = 0;

  [[nodiscard]] std::chrono::year_month_day date() const {
    return std::chrono::year(year) / month / day;
  }
  /// Returns the time in UTC, without its fraction of a second.
  [[nodiscard]] std::chrono::sys_seconds utc() const {
    return std::chrono::sys_days(date()) +
           std::chrono::seconds((hour * 60 + minute - offset) * 60 + second);
  }

  /// Returns a later time in the same zone, without its fraction of a second.
  [[nodiscard]] Timestamp after(std::int64_t duration) const {
    using namespace std::chrono;
    // The sum of all nanoseconds could overflow.
    const sys_seconds local = utc() + minutes(offset) + seconds(duration / std::nano::den) +
                              floor<seconds>(nanoseconds(nanosecond + duration % std::nano::den));
    const year_month_day then(floor<days>(local));
    const auto clock = static_cast<int>((local - floor<days>(local)).count());
    const auto number = [](auto part) { return static_cast<int>(static_cast<unsigned>(part)); };
    const Timestamp t{static_cast<int>(then.year()), number(then.month()), number(then.day())};
    return {t.year, t.month, t.day, clock / 3600, clock / 60 % 60, clock % 60, 0, offset};
  }

  /// Returns the time in the format of RFC 3339, without its fraction of a second.
  [[nodiscard]] std::string text() const {
    return joined({padded(year, 4), "-", padded(month, 2), "-", padded(day, 2), "T",
                   padded(hour, 2), ":", padded(minute, 2), ":", padded(second, 2),
                   zone_text(offset, 1)});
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
inline bool take_field(std::string_view& text, int& field, int most, std::size_t min_size = 2,
                       std::size_t max_size = 2) {
  const std::string_view digits = take_digits(text);
  std::from_chars(digits.data(), digits.data() + digits.size(), field);
  return digits.size() >= min_size && digits.size() <= max_size && field <= most;
}

/// Removes a date such as `2024-01-31`. The month and the day need `min_size` digits.
inline bool take_date(std::string_view& text, Timestamp& t, std::size_t min_size) {
  return take_field(text, t.year, 9999, 4, 4) && take(text, '-') &&
         take_field(text, t.month, 12, min_size) && take(text, '-') &&
         take_field(text, t.day, 31, min_size) && t.date().ok();
}

/// `timecmp` is lenient: it allows an hour of one digit, a decimal comma, and offsets up to 24:60.
enum class Strictness : std::uint8_t { strict, lenient };

/// Reads the zone, such as `Z` or `-05:00`, which must be all of `text`.
inline bool read_zone(std::string_view text, Timestamp& t, Strictness strictness) {
  if (text == "Z") return true;
  const bool is_lenient = strictness == Strictness::lenient;
  const bool is_west = take(text, '-');
  int hours = 0;
  int minutes = 0;
  const bool has_offset = (is_west || take(text, '+')) &&
                          take_field(text, hours, is_lenient ? 24 : 23) && take(text, ':') &&
                          take_field(text, minutes, is_lenient ? 60 : 59) && text.empty();
  if (has_offset) t.offset = (is_west ? -1 : 1) * (hours * 60 + minutes);
  return has_offset;
}

inline std::optional<Timestamp> parse_timestamp(std::string_view text, Strictness strictness) {
  const bool is_lenient = strictness == Strictness::lenient;
  Timestamp t;
  const bool has_fields = take_date(text, t, 2) && take(text, 'T') &&
                          take_field(text, t.hour, 23, is_lenient ? 1 : 2) && take(text, ':') &&
                          take_field(text, t.minute, 59) && take(text, ':') &&
                          take_field(text, t.second, 59);
  if (!has_fields) return std::nullopt;
  if (take(text, '.') || (is_lenient && take(text, ','))) {
    const std::string_view digits = take_digits(text);
    if (digits.empty()) return std::nullopt;
    for (std::size_t i = 0; i < 9; ++i)
      t.nanosecond = t.nanosecond * 10 + (i < digits.size() ? digits[i] - '0' : 0);
  }
  return read_zone(text, t, strictness) ? std::optional(t) : std::nullopt;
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
