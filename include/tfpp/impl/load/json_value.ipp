// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>
#include <tfpp/impl/load/json/saved_output.hpp>
#include <tfpp/impl/load/parse_value.hpp>

#include <utility>

namespace tfpp {

TFPP_INLINE JsonValue::JsonValue(const LiteralView& value) {
  detail::Tape tape;
  detail::append_value(tape, detail::EncodeMode::literal, value);
  *this = JsonValue(tape.cursor<detail::ValueRef>(), {}, tape.share());
}

namespace detail {

TFPP_INLINE JsonValue parse_json_object(std::string_view text, const std::string& name,
                                        Diagnostics& diagnostics) {
  const SavedOutput saved(text);
  constexpr grammar::Reading reading = grammar::Reading::literal_data;
  const ParsedValue parsed = parse_value(std::string(saved.json()), reading);
  if (parsed && parsed.value().is_object())
    return of_any_shape(JsonValue(ValueReader(parsed.value(), {{}, {}, reading})));
  Diagnostic problem =
      diagnostic_for_path({rules::root_not_object, "Expected one JSON object."}, name);
  if (std::string reason = saved.explanation(); !reason.empty()) {
    problem =
        diagnostic_for_path({rules::json_syntax, "Not a JSON object", std::move(reason)}, name);
  } else if (!parsed) {
    // A plan or a state may hold secrets anywhere.
    const Diagnostic& error = parsed.error;
    problem = diagnostic_for_path({rules::json_syntax, error.summary, error.detail}, name);
    problem.cause = error.cause;
    screen_excerpt(problem, /*is_secret=*/true);
    problem.range.start.line = error.range.start.line + saved.skipped_lines();
    problem.range.start.column = error.range.start.column;
    problem.range.end = problem.range.start;
  }
  diagnostics.add(std::move(problem));
  return {};
}

TFPP_INLINE JsonValue load_json_object(const std::string& path, Diagnostics& diagnostics) {
  int error = 0;
  const std::string text = read_file(path, error);
  if (error == 0) return parse_json_object(text, path, diagnostics);
  diagnostics.add(diagnostic_for_path(
      {rules::unreadable_file,
       joined({"The file ", path, " cannot be read: ", read_error_text(error), "."})},
      path));
  return {};
}

TFPP_INLINE std::string string_in(const ValueReader& object, std::string_view name) {
  const ValueReader member = if_literal(object)[name];
  return member.is_string() ? member.as_string() : std::string();
}

}  // namespace detail
}  // namespace tfpp
