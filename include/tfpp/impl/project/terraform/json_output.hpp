// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/terraform/error.hpp>
#include <tfpp/terraform/results.hpp>

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/parse.hpp>
#include <boost/json/stream_parser.hpp>
#include <boost/json/string.hpp>
#include <boost/json/value.hpp>
#include <boost/system/error_code.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

/// Reads Terraform's JSON output. For compatibility with later versions, a member that is missing
/// or has an unexpected type counts as empty.
/// @see https://developer.hashicorp.com/terraform/internals/json-format
namespace tfpp {
inline namespace v1 {
namespace detail {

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

/// Returns the named member, or a null value if it is missing.
inline const boost::json::value& member(const boost::json::value& object, std::string_view name) {
  static const boost::json::value null;
  const boost::json::object* members = object.if_object();
  const boost::json::value* found =
      members == nullptr ? nullptr : members->if_contains({name.data(), name.size()});
  return found == nullptr ? null : *found;
}

inline std::string_view text_member(const boost::json::value& object, std::string_view name) {
  const boost::json::string* text = member(object, name).if_string();
  return text == nullptr ? std::string_view() : std::string_view(text->data(), text->size());
}

inline std::size_t count_member(const boost::json::value& object, std::string_view name) {
  const boost::json::value& value = member(object, name);
  boost::system::error_code ignored;
  const auto count = value.is_number() ? value.to_number<std::size_t>(ignored) : 0;
  return ignored ? 0 : count;
}

inline bool true_member(const boost::json::value& object, std::string_view name) {
  const bool* value = member(object, name).if_bool();
  return value != nullptr && *value;
}

/// Calls `f` for each element of a list.
template <class F>
void for_each_element(const boost::json::value& list, const F& f) {
  if (const boost::json::array* elements = list.if_array()) {
    for (const boost::json::value& element : *elements) f(element);
  }
}

template <class F>
void for_each_member(const boost::json::value& object, const F& f) {
  if (const boost::json::object* members = object.if_object()) {
    for (const auto& [name, value] : *members) f(std::string_view(name.data(), name.size()), value);
  }
}

inline SourcePosition position_from(const boost::json::value& json) {
  return {count_member(json, "byte"), count_member(json, "line"), count_member(json, "column")};
}

/// Converts a diagnostic from Terraform's JSON format.
inline Diagnostic diagnostic_from(const boost::json::value& json) {
  Diagnostic out;
  out.severity = text_member(json, "severity") == "warning" ? Severity::warning : Severity::error;
  out.summary = text_member(json, "summary");
  out.detail = text_member(json, "detail");
  out.address = text_member(json, "address");
  const boost::json::value& range = member(json, "range");
  if (range.is_object()) {
    out.range = {std::string(text_member(range, "filename")), position_from(member(range, "start")),
                 position_from(member(range, "end"))};
  }
  const boost::json::value& snippet = member(json, "snippet");
  if (snippet.is_object() && range.is_object()) {
    out.snippet = text_member(snippet, "code");
    const std::size_t start = out.range.start.offset;
    out.snippet_offset = start - std::min(start, count_member(snippet, "highlight_start_offset"));
  }
  return out;
}

inline Diagnostics diagnostics_from(const boost::json::value& list) {
  Diagnostics out;
  for_each_element(list, [&](const boost::json::value& entry) { out.add(diagnostic_from(entry)); });
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
