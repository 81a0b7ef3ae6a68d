// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// The timestamps of YAML that Terraform recognizes.
/// @see https://yaml.org/type/timestamp.html
namespace tfpp::detail::functions {

class YamlTimestamp {
 public:
  /// Returns the time in the format of RFC 3339 without its fraction, or nothing for other text.
  static std::optional<std::string> read(std::string_view scalar) {
    YamlTimestamp reader(scalar);
    if (!reader.date() || !reader.time() || !reader.rest_.empty()) return std::nullopt;
    return reader.out_;
  }

 private:
  explicit YamlTimestamp(std::string_view scalar) : rest_(scalar) {}

  bool take(char c) {
    const bool is_next = rest_.starts_with(c);
    if (is_next) rest_.remove_prefix(1);
    return is_next;
  }

  [[nodiscard]] std::size_t digits() const {
    return rest_.substr(0, rest_.find_first_not_of("0123456789")).size();
  }

  /// Reads a number. Returns -1 if it has fewer digits than `least` or more than `most`.
  int number(std::size_t least, std::size_t most) {
    const std::size_t size = digits();
    if (size < least || size > most) return -1;
    int value = 0;
    for (const char c : rest_.substr(0, size)) value = value * 10 + (c - '0');
    rest_.remove_prefix(size);
    return value;
  }

  void write(char separator, int value) {
    ((out_ += separator) += static_cast<char>('0' + value / 10)) +=
        static_cast<char>('0' + value % 10);
  }

  /// Copies a number of one or two digits. Returns it, or -1 if it is not in the range.
  int field(char separator, int least, int most) {
    const int value = number(1, 2);
    if (value < least || value > most) return -1;
    write(separator, value);
    return value;
  }

  bool date() {
    out_ = rest_.substr(0, 4);
    const int year = number(4, 4);
    const int month = year >= 0 && take('-') ? field('-', 1, 12) : -1;
    if (month < 0 || !take('-')) return false;
    const bool is_leap = year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    constexpr int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    return field('-', 1, month == 2 && is_leap ? 29 : days[month - 1]) > 0;
  }

  bool time() {
    if (rest_.empty()) {
      out_ += "T00:00:00Z";
      return true;
    }
    const bool has_zone = take('T') || take('t');
    while (!has_zone && rest_.starts_with(' ')) rest_.remove_prefix(1);
    if (field('T', 0, 23) < 0 || !take(':') || field(':', 0, 59) < 0 || !take(':') ||
        field(':', 0, 59) < 0)
      return false;
    if (take('.') || take(',')) {
      if (digits() == 0) return false;
      rest_.remove_prefix(digits());
    }
    if (has_zone && !take('Z')) return offset();
    out_ += 'Z';
    return true;
  }

  bool offset() {
    const bool is_west = take('-');
    const int hours = is_west || take('+') ? number(2, 2) : -1;
    const int minutes = take(':') ? number(2, 2) : -1;
    if (hours < 0 || hours > 24 || minutes < 0 || minutes > 60) return false;
    if (hours == 0 && minutes == 0) {
      out_ += 'Z';
    } else {
      write(is_west ? '-' : '+', hours + minutes / 60);
      write(':', minutes % 60);
    }
    return true;
  }

  std::string_view rest_;
  std::string out_{};
};

}  // namespace tfpp::detail::functions
