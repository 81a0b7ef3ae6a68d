// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/evaluate/functions/call.hpp>
#include <tfpp/impl/meaning/evaluate/functions/coding.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The function that reads CSV.
namespace tfpp {
inline namespace v1 {
namespace detail::functions {

/// Reads the records of RFC 4180 as Terraform does. It skips empty lines, and ignores a carriage
/// return at the end of a line even inside quotes.
class CsvRecords {
 public:
  explicit CsvRecords(std::string_view csv) {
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
      fields.push_back(text_[at_] == '"' ? quoted_field() : plain_field());
      if (!problem_.empty()) return false;
    } while (text_[at_++] == ',');
    return true;
  }

  [[nodiscard]] std::string_view problem() const noexcept { return problem_; }

  /// Returns an error about the last record.
  [[nodiscard]] CallResult failure(std::string_view what) const {
    std::size_t line = 1;
    for (std::size_t i = 0; i < start_; ++i) line += text_[i] == '\n' ? 1U : 0U;
    return fail(joined({"the CSV is invalid on line ", std::to_string(line), ": ", what}));
  }

 private:
  std::string plain_field() {
    const std::size_t begin = std::exchange(at_, text_.find_first_of(",\n\"", at_));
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
    if (text_[at_] != ',' && text_[at_] != '\n') problem_ = "expected a comma after a quoted field";
    return field;
  }

  /// Ends with a line feed.
  std::string text_{};
  std::size_t at_ = 0;
  std::size_t start_ = 0;
  std::string_view problem_{};
};

inline EvaluatedValue csv_row(const std::vector<std::string>& names,
                              const std::vector<std::string>& fields) {
  std::vector<EvaluatedValue::Member> members;
  members.reserve(names.size());
  for (std::size_t i = 0; i < names.size(); ++i)
    members.push_back({names[i], EvaluatedValue::string(fields[i])});
  return EvaluatedValue::object(std::move(members));
}

inline CallResult csvdecode(const FunctionCall& call) {
  const std::string& csv = call[0].as_string();
  const auto commas = static_cast<std::size_t>(std::count(csv.begin(), csv.end(), ','));
  if (!call.budget().spend(cost::of_text(csv) + cost::element * commas)) return {};
  CsvRecords records(csv);
  std::vector<std::string> names;
  if (!records.read(names))
    return records.failure(records.problem().empty() ? "expected a header" : records.problem());
  if (!call.budget().spend(cost::member * names.size())) return {};
  const EvaluatedValue header = csv_row(names, names);
  if (!header.is_known()) return {};
  if (header.size() != names.size()) return records.failure("two columns have the same name");
  std::vector<EvaluatedValue> rows;
  for (std::vector<std::string> fields; records.read(fields);) {
    if (fields.size() != names.size())
      return records.failure("the number of fields differs from that of the header");
    // Each row repeats the names.
    if (!call.budget().spend(cost::collection + header.weight())) return {};
    rows.push_back(csv_row(names, fields));
    if (!rows.back().is_known()) return {};
  }
  if (!records.problem().empty()) return records.failure(records.problem());
  return known(EvaluatedValue::list(header.type(), std::move(rows)));
}

inline constexpr NamedBehavior csv_family[] = {
    {"csvdecode", {.compute = csvdecode}},
};

}  // namespace detail::functions
}  // namespace v1
}  // namespace tfpp
