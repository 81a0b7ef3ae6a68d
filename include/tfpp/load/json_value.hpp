// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/base/read_file.hpp>
#include <tfpp/json/saved_output.hpp>
#include <tfpp/load.hpp>

#include <algorithm>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#ifdef TFPP_API_0_1
#include <tfpp/compat/json_value.hpp>
#endif

namespace tfpp {
inline namespace v1 {

/// A value from Terraform's JSON output. It has all functions of `ValueReader`, but owns its data,
/// and copies share it. Numbers keep every digit, and strings are never templates.
///
///     change.after["tags"]["Name"].as_string()   // "web"
///     change.after["size"].as_number_text()      // 123456789012345678901234567890
///
/// A default-constructed value does not exist.
class JsonValue : public ValueReader
#ifdef TFPP_API_0_1
    ,
                  public detail::BoostJsonMembers<JsonValue>
#endif
{
 public:
  JsonValue() = default;
  /// @throws Error if `value` contains an expression.
  explicit JsonValue(const LiteralView& value)
      : JsonValue(std::make_shared<const Literal>(value)) {}

  /// Returns a part of this value, such as `(*this)["tags"]`, that keeps the data alive.
  /// @param name What error messages call the part. It must be a literal or a key in this value.
  [[nodiscard]] JsonValue share(const ValueReader& part, std::string_view name = {}) const {
    return {owner_, part.node(), name};
  }

 private:
  explicit JsonValue(const std::shared_ptr<const Literal>& owner)
      : JsonValue(owner, owner->node(), {}) {}
  JsonValue(std::shared_ptr<const Literal> owner, const char* at, std::string_view name)
      : ValueReader(at, {nullptr, name, grammar::Reading::literal_data}),
        owner_(std::move(owner)) {}

  std::shared_ptr<const Literal> owner_{};
};

namespace detail {

/// Parses the JSON object in a `SavedOutput`. Otherwise adds a diagnostic, and returns a value that
/// does not exist.
/// @param name The file name for the diagnostic.
inline JsonValue parse_json_object(std::string_view text, const std::string& name,
                                   Diagnostics& diagnostics) {
  const SavedOutput saved(text);
  // As the value of a variable, the text is plain data in which `//` is an ordinary key.
  const Loaded loaded =
      load(joined({"{\"json\":\n", saved.json(), "}"}), {.kind = FileKind::variables});
  const auto values = DocumentAccess::header(*loaded).arguments();
  if (loaded && values.size() == 1 && values[0].value.is_object())
    return JsonValue(values[0].value);
  Diagnostic problem =
      diagnostic_for_path({rules::root_not_object, "Expected one JSON object."}, name);
  if (std::string reason = saved.explanation(); !reason.empty()) {
    problem =
        diagnostic_for_path({rules::json_syntax, "Not a JSON object", std::move(reason)}, name);
  } else if (!loaded) {
    // The first messages for malformed JSON are about the brackets around the mistake.
    const Diagnostics& found = loaded.diagnostics();
    const auto cause = std::find_if(found.begin(), found.end(), [](const Diagnostic& one) {
      return one.range.start.line > 1 && !one.summary.starts_with("Unclosed");
    });
    const Diagnostic& first = cause == found.end() ? found[0] : *cause;
    problem = diagnostic_for_path({rules::json_syntax, first.summary, first.detail}, name);
    problem.range.start.line = problem.range.end.line =
        std::max<std::size_t>(first.range.start.line, 2) - 1 + saved.skipped_lines();
    problem.range.start.column = problem.range.end.column = first.range.start.column;
  }
  diagnostics.add(std::move(problem));
  return {};
}

/// Like `parse_json_object`, for the contents of a file.
inline JsonValue load_json_object(const std::string& path, Diagnostics& diagnostics) {
  int error = 0;
  const std::string text = read_file(path, error, Content::text);
  if (error == 0) return parse_json_object(text, path, diagnostics);
  diagnostics.add(diagnostic_for_path(
      {rules::unreadable_file,
       joined({"The file ", path, " cannot be read: ", read_error_text(error), "."})},
      path));
  return {};
}

/// Returns the member `name` if it is a string. Otherwise returns an empty string.
inline std::string string_in(const ValueReader& object, std::string_view name) {
  return object[name].is_string() ? object[name].as_string() : std::string();
}
inline bool is_true_in(const ValueReader& object, std::string_view name) {
  return object[name].kind() == ValueKind::boolean && object[name].as_bool();
}
inline std::size_t count_in(const ValueReader& object, std::string_view name) {
  return object[name].try_as<std::size_t>().value_or(0);
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
