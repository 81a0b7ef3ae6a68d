// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/load.hpp>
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

/// Parses `text`, or returns `std::nullopt` if it is not valid JSON.
inline std::optional<boost::json::value> read_json(std::string_view text) {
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
/// script's warnings. The object must start a line. Returns all of `out` unless there is exactly
/// one object. Linear, except that every line that starts with a brace triggers a parse.
inline std::string_view json_in(std::string_view out) {
  std::string_view found;
  for (std::size_t at = 0; at < out.size();) {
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

/// A command's JSON output, loaded without rounding its numbers.
class ExactJson {
 public:
  /// @param text a JSON value
  explicit ExactJson(std::string_view text)
      : document_(*load(joined({R"({"json":)", text, "}"}), {.kind = FileKind::variables})) {}

  /// Returns a reader that is valid for the lifetime of this object.
  [[nodiscard]] ValueReader root() const { return DocumentAccess::header(document_).get("json"); }

 private:
  Document document_;
};

/// Returns a copy of the value, or null if it does not exist.
inline Value exact_value(const ValueReader& at) {
  return at.exists() ? at.to_value() : Value(nullptr);
}

/// Calls `f` with each element of `list` and the corresponding element of `exact`.
template <class F>
void for_each_element(const boost::json::value& list, const ValueReader& exact, const F& f) {
  auto at = exact.begin();
  const auto end = exact.end();
  if (const boost::json::array* elements = list.if_array()) {
    for (const boost::json::value& element : *elements) {
      const bool has_exact = !(at == end);
      f(element, has_exact ? *at : ValueReader());
      if (has_exact) ++at;
    }
  }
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

/// Calls `f` for each name and value of an object.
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

/// Converts a plan's action list, such as `["delete", "create"]`.
inline ChangeAction action_from(const boost::json::value& actions) {
  const boost::json::array* list = actions.if_array();
  if (list == nullptr || list->empty()) return ChangeAction::other;
  if (list->size() == 2) return ChangeAction::replace;
  const auto is = [&](std::string_view name) {
    const boost::json::string* text = list->front().if_string();
    return text != nullptr && std::string_view(text->data(), text->size()) == name;
  };
  if (is("no-op")) return ChangeAction::no_op;
  if (is("create")) return ChangeAction::create;
  if (is("read")) return ChangeAction::read;
  if (is("update")) return ChangeAction::update;
  if (is("delete")) return ChangeAction::destroy;
  if (is("forget")) return ChangeAction::forget;
  return ChangeAction::other;
}

/// Fills `result` from the output of `terraform show -json PLAN`.
inline void take_plan(PlanResult& result, boost::json::value plan, const ValueReader& exact = {}) {
  const auto take_change = [&](const boost::json::value& json, const ValueReader& exact_json) {
    const boost::json::value& change = member(json, "change");
    const ValueReader exact_change = exact_json["change"];
    ResourceChange& entry = result.changes.emplace_back();
    entry.address = text_member(json, "address");
    entry.previous_address = text_member(json, "previous_address");
    entry.type = text_member(json, "type");
    entry.name = text_member(json, "name");
    entry.action = action_from(member(change, "actions"));
    entry.before = member(change, "before");
    entry.after = member(change, "after");
    entry.exact_before = exact_value(exact_change["before"]);
    entry.exact_after = exact_value(exact_change["after"]);
    entry.json = json;
  };
  for_each_element(member(plan, "resource_changes"), exact["resource_changes"], take_change);
  for_each_member(
      member(plan, "output_changes"), [&](std::string_view name, const boost::json::value& json) {
        OutputChange& entry = result.outputs.emplace_back();
        entry.name = name;
        entry.action = action_from(member(json, "actions"));
        entry.sensitive = member(json, "after_sensitive") != boost::json::value(false);
        entry.before = member(json, "before");
        entry.after = member(json, "after");
        const ValueReader exact_change = exact["output_changes"][name];
        entry.exact_before = exact_value(exact_change["before"]);
        entry.exact_after = exact_value(exact_change["after"]);
        entry.after_unknown = member(json, "after_unknown") != boost::json::value(false);
      });
  result.json = std::move(plan);
}

inline OutputValues outputs_from(const boost::json::value& json, const ValueReader& exact = {}) {
  OutputValues out;
  for_each_member(json, [&](std::string_view name, const boost::json::value& output) {
    out.emplace(name,
                OutputValue{member(output, "value"), member(output, "type"),
                            true_member(output, "sensitive"), exact_value(exact[name]["value"])});
  });
  return out;
}

/// Adds the resources of a module and its descendants to `state`.
inline void take_module(State& state, const boost::json::value& module, const ValueReader& exact) {
  const auto take_resource = [&](const boost::json::value& json, const ValueReader& exact_json) {
    StateResource& entry = state.resources.emplace_back();
    entry.address = text_member(json, "address");
    entry.is_data = text_member(json, "mode") == "data";
    entry.type = text_member(json, "type");
    entry.name = text_member(json, "name");
    entry.values = member(json, "values");
    entry.exact = exact_value(exact_json["values"]);
  };
  for_each_element(member(module, "resources"), exact["resources"], take_resource);
  for_each_element(member(module, "child_modules"), exact["child_modules"],
                   [&](const boost::json::value& child, const ValueReader& exact_child) {
                     take_module(state, child, exact_child);
                   });
}

inline State state_from(boost::json::value json, const ValueReader& exact = {}) {
  State state;
  const boost::json::value& values = member(json, "values");
  state.outputs = outputs_from(member(values, "outputs"), exact["values"]["outputs"]);
  take_module(state, member(values, "root_module"), exact["values"]["root_module"]);
  state.json = std::move(json);
  return state;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
