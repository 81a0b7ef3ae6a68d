// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/load/json/lexer.hpp>
#include <tfpp/impl/load/json/messages.hpp>
#include <tfpp/impl/load/json/number.hpp>
#include <tfpp/impl/load/json/scanner.hpp>

#include <algorithm>
#include <limits>
#include <optional>
#include <string>
#include <utility>

namespace tfpp::detail {

/// Parses JSON without recursion. Recovers from errors exactly as Terraform does, so that both
/// report the same follow-up errors.
class JsonScanner {
 public:
  explicit JsonScanner(std::string_view text) : text_(text), lexer_(text) {}

  JsonScan scan(JsonRoot root) && {
    begin_value(false);
    while (!open_.empty()) {
      if (const std::optional<Value> value = std::exchange(value_, std::nullopt)) {
        continue_after(*value);
      } else {
        begin_item();
      }
    }
    if (scan_.problems.empty() && lexer_.peek().type != LexemeType::end) {
      report(
          lexer_.peek(), "Extraneous data after value",
          joined({"A file must contain a single JSON value. ", remedy_for_extra(lexer_.peek())}));
    }
    if (root == JsonRoot::container && value_->type != ValueType::container) {
      report(value_->place, "Root value must be object",
             scan_.problems.empty()
                 ? "A file must contain an object, {...}, or an array of objects."
                 : "The outermost value is malformed, so Terraform does not see an object here.");
    }
    return std::move(scan_);
  }

 private:
  enum class ValueType : std::uint8_t { container, string, scalar, invalid };

  /// A parsed value, and the lexeme that Terraform points at if the value is misplaced.
  struct Value {
    ValueType type = ValueType::invalid;
    Lexeme place{};
  };

  /// An object or array that is being read.
  struct Open {
    std::uint32_t begin = 0;
    bool is_object = false;
    bool has_name = false;
  };

  /// @param mistake the offset of the mistake, if that is not at `place`
  void report(const Lexeme& place, std::string_view summary, std::string detail,
              Cause cause = Cause::none, std::optional<std::size_t> mistake = {}) {
    if (scan_.problems.size() == max_json_problems) return;
    scan_.problems.push_back({{rules::json_syntax, summary, std::move(detail)},
                              (std::min)(place.begin, text_.size()),
                              (std::min)(place.end, text_.size()),
                              mistake.value_or(place.begin)});
    scan_.problems.back().cause = cause;
  }

  /// Reports an error at the lexeme where parsing resumes, as Terraform does.
  void report_after(const Lexeme& mistake, std::string_view summary, std::string detail,
                    Cause cause = Cause::none) {
    report(lexer_.peek(), summary, std::move(detail), cause, mistake.begin);
  }

  void add_token(JsonTokenType type, std::size_t begin, std::size_t end) {
    if (!scan_.problems.empty()) return;
    scan_.tokens.push_back(
        {type, static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(end)});
  }

  [[nodiscard]] std::string_view word(const Lexeme& lexeme) const {
    return text_.substr(lexeme.begin, lexeme.end - lexeme.begin);
  }

  // ---- values

  /// Reads a scalar, or opens an object or array. Does not consume any other lexeme.
  void begin_value(bool is_name) {
    const Lexeme lexeme = lexer_.peek();
    switch (lexeme.type) {
      case LexemeType::brace_open:
      case LexemeType::bracket_open:
        return open(lexer_.read());
      case LexemeType::string:
        return read_string(lexer_.read(), is_name);
      case LexemeType::number:
        return read_number(lexer_.read(), is_name);
      case LexemeType::keyword:
        return read_keyword(lexer_.read(), is_name);
      case LexemeType::brace_close:
        report(lexeme, "Missing JSON value",
               "Expected a value before this brace. Add a value or remove the property.");
        break;
      case LexemeType::bracket_close:
        report(lexeme, "Missing array element value",
               "Expected a value, but found a closing bracket with no array to close.");
        break;
      case LexemeType::end:
        report(lexeme, "Missing value",
               text_.empty() ? "The file is empty; it must contain at least {}."
                             : "Expected a value, but the text ends here. Is it truncated?");
        break;
      default:
        report(lexeme, "Invalid start of value", remedy_for_start(text_, lexeme, is_name));
    }
    value_ = Value{ValueType::invalid, lexeme};
  }

  void open(const Lexeme& bracket) {
    const bool is_object = bracket.type == LexemeType::brace_open;
    add_token(is_object ? JsonTokenType::object_begin : JsonTokenType::array_begin, bracket.begin,
              bracket.end);
    open_.push_back({static_cast<std::uint32_t>(bracket.begin), is_object, false});
  }

  void read_string(const Lexeme& lexeme, bool is_name) {
    const StringSpelling spelling = check_json_string(word(lexeme));
    if (spelling.error == StringError::none) {
      add_token(is_name ? JsonTokenType::name : JsonTokenType::string, lexeme.begin,
                lexeme.begin + spelling.at);
      value_ = Value{ValueType::string, lexeme};
      return;
    }
    // Terraform points just after the offending byte.
    const std::size_t cause = lexeme.begin + spelling.at;
    const std::size_t begin = spelling.error == StringError::unclosed ? cause : cause + 1;
    report({lexeme.type, begin, begin + 1}, "Invalid JSON string",
           remedy_for_string(word(lexeme), spelling), Cause::none, cause);
    value_ = Value{ValueType::invalid, lexeme};
  }

  void read_number(const Lexeme& lexeme, bool is_name) {
    const NumberError error = check_json_number(word(lexeme));
    if (error != NumberError::none) {
      report(lexeme, "Invalid JSON number", remedy_for_number(word(lexeme), error),
             Cause::invalid_number);
      value_ = Value{ValueType::invalid, lexeme};
      return;
    }
    read_scalar(JsonTokenType::number, lexeme, is_name);
  }

  void read_keyword(const Lexeme& lexeme, bool is_name) {
    const std::string_view keyword = word(lexeme);
    if (keyword != "true" && keyword != "false" && keyword != "null") {
      report(lexeme, "Invalid JSON keyword", remedy_for_keyword(keyword, is_name),
             Cause::invalid_keyword);
      value_ = Value{ValueType::invalid, lexeme};
      return;
    }
    read_scalar(JsonTokenType::keyword, lexeme, is_name);
  }

  void read_scalar(JsonTokenType type, const Lexeme& lexeme, bool is_name) {
    // A scalar used as a property name is about to be reported.
    if (!is_name) add_token(type, lexeme.begin, lexeme.end);
    value_ = Value{ValueType::scalar, lexeme};
  }

  // ---- objects and arrays

  [[nodiscard]] Lexeme opening_bracket() const {
    const Open& top = open_[open_.size() - 1];
    return {top.is_object ? LexemeType::brace_open : LexemeType::bracket_open, top.begin,
            std::size_t{top.begin} + 1};
  }

  void begin_item() {
    const bool is_object = open_.back().is_object;
    if (lexer_.peek().type == (is_object ? LexemeType::brace_close : LexemeType::bracket_close)) {
      close();
    } else {
      begin_value(is_object);
    }
  }

  void close() {
    const Lexeme bracket = lexer_.read();
    add_token(open_.back().is_object ? JsonTokenType::object_end : JsonTokenType::array_end,
              bracket.begin, bracket.end);
    value_ = Value{ValueType::container, opening_bracket()};
    open_.pop_back();
  }

  /// Abandons the open object or array and treats it as one invalid value, as Terraform does.
  void give_up() {
    value_ = Value{ValueType::invalid, opening_bracket()};
    open_.pop_back();
  }

  void continue_after(const Value& value) {
    Open& top = open_.back();
    if (!top.is_object) return continue_in_array();
    if (top.has_name) {
      top.has_name = false;
      return continue_in_object();
    }
    if (value.type != ValueType::string) {
      report(value.place, "Invalid object property name",
             "A property name must be a string in double quotes.");
      return give_up();
    }
    continue_after_name();
  }

  void continue_after_name() {
    const Lexeme colon = lexer_.read();
    if (colon.type == LexemeType::colon) {
      open_.back().has_name = true;
      return begin_value(false);
    }
    skip_to_end(colon, LexemeType::brace_open, LexemeType::brace_close);
    if (colon.type == LexemeType::brace_close || colon.type == LexemeType::comma) {
      report(colon, "Missing object value",
             "Expected a colon and a value after the property name. For a list of values, use "
             "brackets, [...].");
    } else if (colon.type == LexemeType::equals) {
      report(colon, "Missing property value colon",
             "JSON separates a name from its value with a colon, not an equals sign.",
             Cause::missing_colon);
    } else {
      const std::string stray = remedy_for_stray(text_, colon);
      report(colon, "Missing property value colon",
             !stray.empty() ? stray
                            : joined({"Expected a colon after the property name, but found ",
                                      describe(text_, colon), "."}),
             Cause::missing_colon);
    }
    give_up();
  }

  void continue_in_object() {
    const Lexeme next = lexer_.peek();
    switch (next.type) {
      case LexemeType::brace_close:
        return close();
      case LexemeType::comma:
        lexer_.read();
        if (lexer_.peek().type != LexemeType::brace_close) return begin_item();
        report(next, "Trailing comma in object",
               "JSON does not allow a comma after the last property; remove it.");
        break;
      case LexemeType::end:
        report(opening_bracket(), "Unclosed object", "This object has no closing brace.",
               Cause::unclosed_bracket);
        break;
      case LexemeType::bracket_close:
        lexer_.read();
        report_after(next, "Mismatched braces", "Expected } to close the object, but found ].");
        break;
      default:
        skip_to_end(lexer_.read(), LexemeType::brace_open, LexemeType::brace_close);
        report_after(next, "Missing attribute seperator comma",
                     remedy_for_missing_comma(text_, next, "properties", "}"),
                     Cause::missing_comma);
    }
    give_up();
  }

  void continue_in_array() {
    const Lexeme next = lexer_.peek();
    const auto skip = [&] {
      skip_to_end(lexer_.read(), LexemeType::bracket_open, LexemeType::bracket_close);
    };
    switch (next.type) {
      case LexemeType::bracket_close:
        return close();
      case LexemeType::comma:
        lexer_.read();
        if (lexer_.peek().type != LexemeType::bracket_close) return begin_item();
        report(next, "Trailing comma in array",
               "JSON does not allow a comma after the last value; remove it.");
        break;
      case LexemeType::end:
        report(opening_bracket(), "Unclosed object", "This array has no closing bracket.",
               Cause::unclosed_bracket);
        break;
      case LexemeType::colon:
        skip();
        report_after(next, "Invalid array value",
                     "Array elements cannot have names. For named values, use an object, {...}.");
        break;
      case LexemeType::brace_close:
        skip();
        report_after(next, "Mismatched brackets", "Expected ] to close the array, but found }.");
        break;
      default:
        skip();
        report_after(next, "Missing attribute seperator comma",
                     remedy_for_missing_comma(text_, next, "values", "]"), Cause::missing_comma);
    }
    give_up();
  }

  /// Skips to the likely end of the open object or array. Like Terraform, stops early at the end
  /// of a nested container of the same kind.
  void skip_to_end(Lexeme lexeme, LexemeType opening, LexemeType closing) {
    for (std::size_t depth = 1; lexeme.type != LexemeType::end; lexeme = lexer_.read()) {
      if (lexeme.type == opening) ++depth;
      if (lexeme.type == closing && --depth <= 1) return;
    }
  }

  [[nodiscard]] std::string remedy_for_extra(const Lexeme& found) const {
    if (std::string stray = remedy_for_stray(text_, found); !stray.empty()) return stray;
    return "Remove the extra data, or put several objects into an array, [...].";
  }

  std::string_view text_;
  JsonLexer lexer_;
  JsonScan scan_{};
  PlainArray<Open> open_{};
  /// The value that was just read.
  std::optional<Value> value_{};
};

TFPP_INLINE JsonScan scan_json(std::string_view text, JsonRoot root) {
  if (text.size() > (std::numeric_limits<std::uint32_t>::max)()) {
    const Finding too_long(rules::json_syntax, "Text too long",
                           "Files of 4 GiB or more are not supported; split the file.");
    return {.problems = {JsonProblem{too_long}}};
  }
  return JsonScanner(text).scan(root);
}

}  // namespace tfpp::detail
