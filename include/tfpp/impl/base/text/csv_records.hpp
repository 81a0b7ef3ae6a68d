// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reads the records of RFC 4180 as Terraform does. It skips empty lines, and ignores a carriage
/// return at the end of a line even inside quotes.
class CsvRecords {
 public:
  /// @param takes_bare_quotes whether a quote inside a field without quotes is text, and spaces may
  /// precede a field in quotes
  explicit CsvRecords(std::string_view csv, char separator = ',', bool takes_bare_quotes = false)
      : separator_(separator), takes_bare_quotes_(takes_bare_quotes) {
    for (std::size_t i = 0; i < csv.size(); ++i)
      if (csv[i] != '\r' || (i + 1 != csv.size() && csv[i + 1] != '\n')) text_ += csv[i];
    text_ += '\n';
  }

  /// Reads the next record. Returns false at the end of the text or at a problem.
  bool read(std::vector<std::string>& fields) {
    fields.clear();
    at_ = text_.find_first_not_of('\n', at_);
    if (at_ == std::string::npos) return false;
    start_ = at_;
    do {
      if (takes_bare_quotes_ && separator_ != ' ' &&
          text_[text_.find_first_not_of(' ', at_)] == '"')
        at_ = text_.find('"', at_);
      fields.push_back(text_[at_] == '"' ? quoted_field() : plain_field());
      if (!problem_.empty()) return false;
    } while (text_[at_++] == separator_);
    return true;
  }

  [[nodiscard]] std::string_view problem() const noexcept { return problem_; }

  /// Returns the offset of the last record, in a text without carriage returns.
  [[nodiscard]] std::size_t start() const noexcept { return start_; }
  /// Returns the line of the last record. Linear.
  [[nodiscard]] std::size_t line() const noexcept {
    std::size_t number = 1;
    for (std::size_t i = 0; i < start_; ++i) number += text_[i] == '\n' ? 1U : 0U;
    return number;
  }

 private:
  std::string plain_field() {
    const char ends[] = {separator_, '\n', '"', '\0'};
    const std::size_t begin = std::exchange(at_, text_.find_first_of(ends, at_));
    // After `=`, the quote belongs to a formula.
    if (takes_bare_quotes_ && text_[at_] == '"' && text_.find_first_not_of(" =", begin) != at_)
      at_ = text_.find_first_of(ends, at_, 2);
    if (text_[at_] == '"') problem_ = "a field that contains a quote must be in quotes";
    if (begin == 0 && text_.starts_with("\xEF\xBB\xBF\""))
      problem_ = "the text starts with a byte order mark; save the file without it";
    return text_.substr(begin, at_ - begin);
  }

  std::string quoted_field() {
    std::string field;
    for (;; field += '"') {
      const std::size_t quote = text_.find('"', at_ + 1);
      if (quote == std::string::npos) {
        problem_ = "a quote is not closed";
        return field;
      }
      field.append(text_, at_ + 1, quote - at_ - 1);
      at_ = quote + 1;
      if (text_[at_] != '"') break;
    }
    if (text_[at_] != separator_ && text_[at_] != '\n')
      problem_ = separator_ == ',' ? "expected a comma after a quoted field"
                                   : "expected a separator after a quoted field";
    return field;
  }

  char separator_;
  bool takes_bare_quotes_;
  /// Ends with a line feed.
  std::string text_{};
  std::size_t at_ = 0;
  std::size_t start_ = 0;
  std::string_view problem_{};
};

}  // namespace tfpp::detail
