// SPDX-License-Identifier: BSL-1.0
#include "console_text.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>

namespace tfpp_test {
namespace console_text_parts {

using enum tfpp::EvaluatedKind;

std::string word_for(tfpp::EvaluatedKind kind) {
  return kind == list ? "list" : kind == set ? "set" : "map";
}

bool has_keys(const tfpp::EvaluatedValue& value) {
  return value.kind() == map || value.kind() == object;
}

std::optional<std::string> in_quotes(const std::string& text) {
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  return std::ranges::all_of(text, is_plain) ? std::optional('"' + text + '"') : std::nullopt;
}

std::optional<std::string> null_text(const tfpp::EvaluatedType& type) {
  if (type.is_dynamic()) return "null";
  if (type.is_primitive()) return "to" + console_text(type) + "(null)";
  return std::nullopt;
}

std::string json_string(std::string_view text) {
  constexpr std::string_view special = "\"\\\b\f\n\r\t";
  constexpr std::string_view letters = "\"\\bfnrt";
  constexpr std::string_view digits = "0123456789abcdef";
  std::string out = "\"";
  for (; !text.empty(); text.remove_prefix(1)) {
    const auto byte = static_cast<unsigned char>(text.front());
    if (const std::size_t i = special.find(text.front()); i != std::string_view::npos) {
      out += {'\\', letters[i]};
    } else if (byte < ' ' || byte == '<' || byte == '>' || byte == '&') {
      out += {'\\', 'u', '0', '0', digits[byte / 16U], digits[byte % 16U]};
    } else if (text.starts_with("\u2028") || text.starts_with("\u2029")) {
      out += text.starts_with("\u2028") ? "\\u2028" : "\\u2029";
      text.remove_prefix(2);
    } else {
      out += text.front();
    }
  }
  return out + '"';
}

}  // namespace console_text_parts

std::string without_layout(std::string text) {
  std::erase_if(text, [](char c) { return c == ' ' || c == '\n' || c == ','; });
  return text;
}

std::string console_text(const tfpp::EvaluatedType& type) {
  using namespace console_text_parts;
  if (type.is_dynamic()) return "dynamic";
  if (type.is_primitive()) return type.is(boolean) ? "bool" : type.is(number) ? "number" : "string";
  if (type.is_collection()) return word_for(type.kind()) + "(" + console_text(type.element()) + ")";
  std::string out;
  if (type.is(tuple)) {
    for (const tfpp::EvaluatedType& element : type.elements()) out += console_text(element) + ",";
    return "tuple([" + out + "])";
  }
  for (const auto& each : type.attributes()) out += each.name + ":" + console_text(each.type) + ",";
  return "object({" + out + "})";
}

std::optional<std::string> console_text(const tfpp::EvaluatedValue& value) {
  using namespace console_text_parts;
  if (!value.is_known()) return "(known after apply)";
  if (has_mark(tfpp::detail::marks_of(value), tfpp::detail::EvaluatedMarks::sensitive))
    return "(sensitive value)";
  if (has_mark(tfpp::detail::marks_of(value), tfpp::detail::EvaluatedMarks::ephemeral))
    return "(ephemeral value)";
  if (value.is_null()) return null_text(value.type());
  if (value.kind() == string) return in_quotes(value.as_string());
  if (value.type().is_primitive()) return json_text(value);
  std::string out;
  for (std::size_t i = 0; i < value.size(); ++i) {
    const std::optional<std::string> key = has_keys(value) ? in_quotes(value.key(i)) : "";
    const std::optional<std::string> element = console_text(value.elements()[i]);
    if (!key || !element) return std::nullopt;
    out += *key + (has_keys(value) ? "=" : "") + *element + ",";
  }
  out = has_keys(value) ? "{" + out + "}" : "[" + out + "]";
  return value.type().is_collection() ? "to" + word_for(value.kind()) + "(" + out + ")" : out;
}

std::string json_text(const tfpp::EvaluatedValue& value) {
  using namespace console_text_parts;
  if (value.is_null()) return "null";
  if (value.kind() == boolean) return value.as_bool() ? "true" : "false";
  if (value.kind() == number) return value.as_number().text();
  if (value.kind() == string) return json_string(value.as_string());
  std::string out;
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (i != 0) out += ',';
    if (has_keys(value)) out += json_string(value.key(i)) + ':';
    out += json_text(value.elements()[i]);
  }
  return has_keys(value) ? "{" + out + "}" : "[" + out + "]";
}

}  // namespace tfpp_test
