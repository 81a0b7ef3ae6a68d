// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/api/tools/terraform/error.hpp>
#include <tfpp/api/tools/terraform/results.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/json.hpp>

#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/stream_parser.hpp>
#include <boost/json/value.hpp>
#include <boost/system/error_code.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string_view>

/// Reads Terraform's JSON output. For compatibility with later versions, a member that is missing
/// or has an unexpected type counts as empty.
/// @see https://developer.hashicorp.com/terraform/internals/json-format
namespace tfpp::detail {

inline boost::json::parse_options json_options() {
  boost::json::parse_options options;
  options.max_depth = 1000;  // Terraform nests deeper than Boost's default of 32.
  return options;
}

/// Parses `text`, or returns `std::nullopt` if it is not valid JSON. Skips a byte order mark.
inline std::optional<boost::json::value> read_json(std::string_view text) {
  text.remove_prefix(text::byte_order_mark_length(text));
  const boost::json::parse_options options = json_options();
  boost::system::error_code error;
  boost::json::value value = boost::json::parse({text.data(), text.size()}, error, {}, options);
  if (error) return std::nullopt;
  return value;
}

/// Returns the length of the JSON object at the start of `text`, or 0 if there is no such object.
inline std::size_t end_of_json(std::string_view text) {
  if (!text.starts_with('{')) return 0;
  boost::json::stream_parser parser({}, json_options());
  boost::system::error_code error;
  const std::size_t end = parser.write_some(text.data(), text.size(), error);
  if (error || !parser.done()) return 0;
  // The parser also consumes trailing whitespace.
  return text.rfind('}', end - 1) + 1;
}

/// Extracts the JSON object from a command's output, skipping surrounding lines such as a wrapper
/// script's warnings, and byte order marks. The object must start a line. Returns all of `out`
/// unless there is exactly one object. Linear, except that every line that starts with a brace
/// triggers a parse.
inline std::string_view json_in(std::string_view out) {
  std::string_view found;
  for (std::size_t at = 0; at < out.size();) {
    at += text::byte_order_mark_length(out.substr(at));
    if (const std::size_t size = end_of_json(out.substr(at)); size != 0) {
      if (!found.empty()) return out;
      found = out.substr(at, size);
      at += size;
    }
    const std::size_t end = out.find('\n', at);
    if (end == std::string_view::npos) break;
    at = end + 1;
  }
  return found.empty() ? out : found;
}

/// Returns a copy to read from. Only the public `json` members of results and events need Boost's
/// values. The copy does not exist if `json` has a number that is too large for a double.
inline JsonValue readable(const boost::json::value& json) {
  try {
    return of_any_shape(JsonValue(json));
  } catch (const Error&) {
    return {};
  }
}

inline SourcePosition position_from(const ValueReader& json) {
  return {count_in(json, "byte"), count_in(json, "line"), count_in(json, "column")};
}

/// Converts a diagnostic from Terraform's JSON format.
inline Diagnostic diagnostic_from(const ValueReader& json) {
  Diagnostic out;
  out.severity = string_in(json, "severity") == "warning" ? Severity::warning : Severity::error;
  out.summary = string_in(json, "summary");
  out.detail = string_in(json, "detail");
  out.address = string_in(json, "address");
  const ValueReader range = json["range"];
  if (range.is_object()) {
    out.range = {string_in(range, "filename"), position_from(range["start"]),
                 position_from(range["end"])};
  }
  const ValueReader snippet = json["snippet"];
  if (snippet.is_object() && range.is_object()) {
    out.snippet = string_in(snippet, "code");
    const std::size_t start = out.range.start.offset;
    out.snippet_offset = start - (std::min)(start, count_in(snippet, "highlight_start_offset"));
  }
  return out;
}

inline Diagnostics diagnostics_from(const ValueReader& list) {
  Diagnostics out;
  for (const ValueReader entry : list) out.add(diagnostic_from(entry));
  return out;
}

}  // namespace tfpp::detail
