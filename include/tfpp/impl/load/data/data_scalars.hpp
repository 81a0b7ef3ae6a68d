// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/text/number.hpp>
#include <tfpp/impl/base/text/ascii_case.hpp>
#include <tfpp/impl/base/text/trim.hpp>
#include <tfpp/value.hpp>

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// What a scalar means in the formats that leave its type to the member.
namespace tfpp::detail {

/// What a member needs of a scalar.
enum class ScalarKind : std::uint8_t { string, enumerator, boolean, integer, number };

enum class DataFormat : std::uint8_t {
  /// JSON or native syntax, where the text decides the type of a scalar.
  typed,
  yaml,
  table,
  /// A table with semicolons, which comes from a place where numbers have a decimal comma.
  semicolon_table,
};

inline DataFormat data_format_of(std::string_view name) {
  const std::string lower = in_lowercase(name);
  // Notepad adds its own ending.
  for (const std::string_view ending : {".yaml", ".yml", ".yaml.txt", ".yml.txt"})
    if (lower.ends_with(ending)) return DataFormat::yaml;
  for (const std::string_view ending : {".csv", ".tsv", ".txt"})
    if (lower.ends_with(ending)) return DataFormat::table;
  return DataFormat::typed;
}

/// Reads a scalar of YAML, or a cell. Each function throws an `Error` that does not quote it.
class OpenScalar {
 public:
  OpenScalar(std::string_view word, DataFormat format) noexcept : word_(word), format_(format) {}

  /// Throws if a spreadsheet has damaged the cell.
  void check_as(ScalarKind wanted) const {
    // A spreadsheet saves a number as it shows it, so 123456789012 becomes 1.23457E+11. A narrow
    // column does so from 1E+05.
    const int least_exponent = wanted == ScalarKind::integer ? 5 : 11;
    if (format_ != DataFormat::yaml && wanted != ScalarKind::number &&
        scientific_exponent() >= least_exponent) {
      fail(
          {"the spreadsheet has rounded a long number, as in 1.23457E+11; format the column as "
           "text, and enter it again"});
    }
    if (format_ != DataFormat::yaml && is_formula_error())
      fail({"the cell holds an error of the spreadsheet, such as #N/A; correct it there"});
    if (format_ != DataFormat::yaml && has_text_marker())
      fail(
          {"the digits are marked as text with ' or =\"\", which a table would keep; delete the "
           "mark"});
  }

  [[nodiscard]] Value as(ScalarKind wanted) const {
    check_as(wanted);
    if (wanted == ScalarKind::string) return word_;
    if (wanted == ScalarKind::enumerator) return trimmed(word_);
    if (wanted != ScalarKind::boolean) return number(digits(wanted));
    const std::string word = in_lowercase(trimmed(word_));
    for (const std::string_view yes : {"true", "yes", "y", "on", "1"})
      if (word == yes) return true;
    for (const std::string_view no : {"false", "no", "n", "off", "0"})
      if (word == no) return false;
    fail({"expected a bool: true, false, yes or no"});
  }

 private:
  static constexpr std::size_t npos = std::string_view::npos;
  static constexpr std::string_view decimal_digits = "0123456789";

  /// Returns the exponent, if the word is a number such as `1.5E+11`.
  [[nodiscard]] std::optional<int> scientific_exponent() const noexcept {
    const std::size_t mark = word_.find_first_not_of("0123456789.,");
    if (mark == npos || mark == 0 || (mark != 1 && word_[1] != '.' && word_[1] != ','))
      return std::nullopt;
    const std::string_view rest = word_.substr(mark);
    const std::string_view exponent = rest.substr(
        rest.size() == 5 && rest[2] == '0' ? 3 : (std::min)(rest.size(), std::size_t{2}));
    if (!(rest.starts_with("E+") || rest.starts_with("e+")) || exponent.size() != 2 ||
        exponent.find_first_not_of(decimal_digits) != npos)
      return std::nullopt;
    return (10 * (exponent[0] - '0')) + (exponent[1] - '0');
  }

  /// Each language has its own words, such as `#REF!`, `#NOM?`, `#N/D` and `#NV`.
  [[nodiscard]] bool is_formula_error() const noexcept {
    if (word_.starts_with("Err:5")) return word_.size() == 7;
    if (!word_.starts_with('#') || word_.size() < 3 ||
        word_.find_first_of(" abcdefghijklmnopqrstuvwxyz123456789") != npos)
      return false;
    return word_.ends_with('!') || word_.ends_with('?') || word_.contains('/') || word_ == "#NV" ||
           (word_.size() > 3 && word_.find_first_not_of('#') == npos);
  }

  /// People type `'0123` or `="0123"` to keep a spreadsheet from dropping the zero.
  [[nodiscard]] bool has_text_marker() const noexcept {
    const std::string_view marked = word_.starts_with("'0") ? word_.substr(1)
                                    : word_.starts_with("=\"") && word_.ends_with('"')
                                        ? word_.substr(2, word_.size() - 3)
                                        : std::string_view();
    return marked.size() > 1 && marked.find_first_not_of(decimal_digits) == npos;
  }

  /// Returns the number in the spelling of JSON.
  [[nodiscard]] std::string digits(ScalarKind wanted) const {
    std::string_view word = trimmed(word_);
    const std::string sign = word.starts_with('-') ? "-" : "";
    if (word.starts_with('-') || word.starts_with('+')) word.remove_prefix(1);
    std::string rest(word);
    if (format_ == DataFormat::yaml) {
      if (!rest.starts_with('_')) std::erase(rest, '_');
      if (rest.starts_with("0x") || rest.starts_with("0o")) return sign + prefixed(rest);
    }
    const std::size_t whole = (std::min)(rest.find_first_not_of(decimal_digits), rest.size());
    check_separators(rest, whole, wanted);
    if (whole > 1 && rest[0] == '0' && whole == rest.size() && format_ == DataFormat::yaml)
      fail({"a number with a leading zero may be octal; drop the zero, or write it like 0o755"});
    if (whole + 1 == rest.size() && rest.back() == '.') rest.pop_back();
    if (whole > 1) rest.erase(0, (std::min)(rest.find_first_not_of('0'), whole - 1));
    if (rest.starts_with('.')) rest.insert(0, 1, '0');
    if (rest.starts_with('-') || !text::is_json_number(rest))
      fail({"expected a number, but found a string"});
    return sign + rest;
  }

  void check_separators(std::string_view word, std::size_t whole, ScalarKind wanted) const {
    if (whole == 0 || word.find_first_not_of("0123456789.,' ") != npos) return;
    if (word.find_first_of(",' ") != npos) {
      fail({"the number has a decimal comma or separates thousands; write it like 1234.5"});
    }
    const bool may_group = format_ == DataFormat::semicolon_table || wanted == ScalarKind::integer;
    if (may_group && whole <= 3 && word[0] != '0' && word.size() == whole + 4)
      fail(
          {"the point may separate thousands; drop it if it does, and otherwise write more or "
           "fewer than three decimals"});
  }

  static std::string prefixed(std::string_view word) {
    std::uint64_t value = 0;
    const char* const last = word.data() + word.size();
    const auto [end, error] =
        std::from_chars(word.data() + 2, last, value, word[1] == 'x' ? 16 : 8);
    if (error != std::errc() || end != last) fail({"expected a number of at most 64 bits"});
    return std::to_string(value);
  }

  std::string_view word_;
  DataFormat format_;
};

}  // namespace tfpp::detail
