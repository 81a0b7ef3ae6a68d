// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/files/json/saved_output.hpp>
#include <tfpp/load/json_value.hpp>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {

TFPP_INLINE JsonValue::JsonValue(const LiteralView& value)
    : JsonValue(detail::Shared<Literal>(std::make_shared<const Literal>(value))) {}

namespace detail {

TFPP_INLINE JsonValue parse_json_object(std::string_view text, const std::string& name,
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

TFPP_INLINE JsonValue load_json_object(const std::string& path, Diagnostics& diagnostics) {
  int error = 0;
  const std::string text = read_file(path, error, Content::text);
  if (error == 0) return parse_json_object(text, path, diagnostics);
  diagnostics.add(diagnostic_for_path(
      {rules::unreadable_file,
       joined({"The file ", path, " cannot be read: ", read_error_text(error), "."})},
      path));
  return {};
}

TFPP_INLINE std::string string_in(const ValueReader& object, std::string_view name) {
  return object[name].is_string() ? object[name].as_string() : std::string();
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
