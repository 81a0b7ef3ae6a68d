// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/csv_records.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The function that reads CSV.
namespace tfpp::detail::functions {

/// Returns an error about the last record.
inline CallResult csv_failure(const CsvRecords& records, std::string_view what) {
  return fail(joined({"the CSV is invalid on line ", std::to_string(records.line()), ": ", what}));
}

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
  const auto commas = static_cast<std::size_t>(std::ranges::count(csv, ','));
  if (!call.budget().spend(cost::of_text(csv) + cost::element * commas)) return {};
  CsvRecords records(csv);
  std::vector<std::string> names;
  if (!records.read(names))
    return csv_failure(records,
                       records.problem().empty() ? "expected a header" : records.problem());
  if (!call.budget().spend(cost::member * names.size())) return {};
  const EvaluatedValue header = csv_row(names, names);
  if (!header.is_known()) return {};
  if (header.size() != names.size()) return csv_failure(records, "two columns have the same name");
  std::vector<EvaluatedValue> rows;
  for (std::vector<std::string> fields; records.read(fields);) {
    if (fields.size() != names.size())
      return csv_failure(records, "the number of fields differs from that of the header");
    // Each row repeats the names.
    if (!call.budget().spend(cost::collection + header.weight())) return {};
    rows.push_back(csv_row(names, fields));
    if (!rows.back().is_known()) return {};
  }
  if (!records.problem().empty()) return csv_failure(records, records.problem());
  return known(EvaluatedValue::list(header.type(), std::move(rows)));
}

inline constexpr NamedBehavior csv_family[] = {
    {"csvdecode", {.compute = csvdecode}},
};

}  // namespace tfpp::detail::functions
