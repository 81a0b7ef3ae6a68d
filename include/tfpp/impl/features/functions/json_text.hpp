// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Writes values as JSON, byte for byte like Terraform.
namespace tfpp::detail::functions {
namespace json_writing {

/// Besides what JSON requires, Terraform escapes what is unsafe in HTML and JavaScript.
inline void append_string(std::string& out, std::string_view value) {
  out += '"';
  for (std::size_t at = 0; at < value.size();) {
    const text::CodePoint point = text::decode_utf8(value, at);
    const std::uint32_t code = point.length == 0 ? 0xFFFD : point.value;
    const char letter = code < 0x80 ? text::json_escapes.letter[code] : '\0';
    if (letter == 'u' || code == '<' || code == '>' || code == '&' || code == 0x2028 ||
        code == 0x2029 || point.length == 0) {
      char unit[text::json_growth];
      out.append(unit, static_cast<std::size_t>(text::write_json_unit(unit, code) - unit));
    } else if (letter != '\0') {
      (out += '\\') += letter;
    } else {
      out += value.substr(at, point.length);
    }
    at += point.length == 0 ? 1 : point.length;
  }
  out += '"';
}

/// Returns false at an infinite number.
inline bool append_value(std::string& out, const EvaluatedValue& value) {
  if (!value.has_content()) {
    out += "null";
  } else if (value.kind() == EvaluatedKind::string) {
    append_string(out, value.as_string());
  } else if (value.kind() == EvaluatedKind::boolean) {
    out += value.as_bool() ? "true" : "false";
  } else if (value.kind() == EvaluatedKind::number) {
    out += value.as_number().text();
    return !out.ends_with("Inf");
  } else {
    const bool has_keys = !value.type().is_sequence();
    out += has_keys ? '{' : '[';
    for (std::size_t i = 0; i < value.size(); ++i) {
      if (i != 0) out += ',';
      if (has_keys) {
        append_string(out, value.key(i));
        out += ':';
      }
      if (!append_value(out, value.elements()[i])) return false;
    }
    out += has_keys ? '}' : ']';
  }
  return true;
}

}  // namespace json_writing

/// Returns the text of `jsonencode(value)`, or nothing if the value contains an infinite number.
/// Ignores marks.
/// @pre `value.is_wholly_known()`
inline std::optional<std::string> json_text_of(const EvaluatedValue& value) {
  std::string out;
  if (!json_writing::append_value(out, value)) return std::nullopt;
  return out;
}

}  // namespace tfpp::detail::functions
