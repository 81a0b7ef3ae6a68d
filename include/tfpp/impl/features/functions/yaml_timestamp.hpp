// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/calendar.hpp>

#include <optional>
#include <string>
#include <string_view>

/// The timestamps of YAML that Terraform recognizes.
/// @see https://yaml.org/type/timestamp.html
namespace tfpp::detail::functions {

/// Returns the time in the format of RFC 3339 without its fraction, or nothing for other text.
inline std::optional<std::string> yaml_timestamp(std::string_view text) {
  using namespace calendar;
  Timestamp t;
  if (!take_date(text, t, 1)) return std::nullopt;
  if (text.empty()) return t.text();
  const bool has_zone = take(text, 'T') || take(text, 't');
  while (!has_zone && text.starts_with(' ')) text.remove_prefix(1);
  const bool has_clock = take_field(text, t.hour, 23, 1) && take(text, ':') &&
                         take_field(text, t.minute, 59, 1) && take(text, ':') &&
                         take_field(text, t.second, 59, 1);
  const bool has_fraction = take(text, '.') || take(text, ',');
  if (!has_clock || (has_fraction && take_digits(text).empty())) return std::nullopt;
  const bool is_complete = has_zone ? read_zone(text, t, Strictness::lenient) : text.empty();
  return is_complete ? std::optional(t.text()) : std::nullopt;
}

}  // namespace tfpp::detail::functions
