// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/base/text/number.hpp>
#include <tfpp/impl/base/text/json_string.hpp>
#include <tfpp/impl/base/text/normalization.hpp>
#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/json_text.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions that read and write JSON.
namespace tfpp::detail::functions {

/// Reads the argument of `jsondecode`. The scanner of configuration files cannot serve here: it
/// follows the deviations of Terraform's own scanner, which this function lacks.
class JsonDecoder {
 public:
  explicit JsonDecoder(const FunctionCall& call) : call_(call), text_(call[0].as_string()) {}

  CallResult decode() {
    if (text_.starts_with("\xEF\xBB\xBF"))
      return fail("the JSON starts with a byte order mark; save the file without it");
    EvaluatedValue result = value(0);
    // Terraform ignores everything from a closing bracket that follows the value.
    if (!is_stopped_ && !take(']') && !take('}') && at_ != text_.size())
      stop("expected the end of the text");
    if (!problem_.empty())
      return fail(joined({"the JSON is invalid at byte ", std::to_string(at_), ": ", problem_}));
    if (has_unread_number_) return without_number();
    return is_stopped_ || is_unsure_ ? CallResult() : known(std::move(result));
  }

 private:
  using Member = EvaluatedValue::Member;

  /// @param problem empty if a limit was reached
  EvaluatedValue stop(std::string_view problem = {}) {
    is_stopped_ = true;
    problem_ = problem;
    return {};
  }

  /// Skips whitespace, and then `c` if it is next.
  bool take(char c) {
    while (at_ < text_.size() && std::string_view(" \t\r\n").contains(text_[at_])) ++at_;
    if (at_ == text_.size() || text_[at_] != c) return false;
    ++at_;
    return true;
  }

  EvaluatedValue value(std::size_t depth) {
    if (depth == EvaluatedValue::max_depth || !call_.budget().spend(cost::element + cost::string))
      return stop();
    if (take('[')) return array(depth);
    if (take('{')) return object(depth);
    if (take('"')) return EvaluatedValue::string(rest_of_string());
    std::string_view word = text_.substr(at_);
    word = word.substr(0, word.find_first_of(" \t\r\n,]}"));
    const bool is_keyword = word == "null" || word == "true" || word == "false";
    if (!is_keyword && !text::is_json_number(word)) return stop("expected a value");
    at_ += word.size();
    if (is_keyword)
      return word == "null" ? EvaluatedValue::null() : EvaluatedValue::boolean(word == "true");
    const std::optional<EvaluatedNumber> number = EvaluatedNumber::parse(word);
    if (number) return EvaluatedValue::number(*number);
    has_unread_number_ = true;
    return EvaluatedValue::unknown(EvaluatedType::number());
  }

  std::string rest_of_string() {
    const std::size_t quote = at_ - 1;
    while (at_ < text_.size() && text_[at_] != '"') {
      const JsonCharacter character = read_json_character(text_.substr(at_));
      at_ += character.size;
      if (character.error != StringError::none) {
        stop("the string has an invalid escape sequence or a control character");
        return {};
      }
    }
    if (take('"')) return decode_json_string(text_.substr(quote, at_ - quote));
    stop("the string is not closed");
    return {};
  }

  EvaluatedValue array(std::size_t depth) {
    call_.budget().spend(cost::collection);
    std::vector<EvaluatedValue> elements;
    while (!take(']')) {
      if (!elements.empty() && !take(',')) return stop("expected a comma or ]");
      elements.push_back(value(depth + 1));
      if (is_stopped_) return {};
    }
    return within_limits(EvaluatedValue::tuple(std::move(elements)));
  }

  EvaluatedValue object(std::size_t depth) {
    call_.budget().spend(cost::collection);
    std::vector<Member> members;
    while (!take('}')) {
      if (!members.empty() && !take(',')) return stop("expected a comma or }");
      if (!take('"')) return stop("expected a key in double quotes");
      std::string key = rest_of_string();
      if (is_stopped_) return {};
      if (!text::is_surely_normal(key) && text::normalize(key) != key)
        return stop("the key is not in Unicode normalization form C");
      if (!take(':')) return stop("expected a colon");
      call_.budget().spend(cost::element);
      members.push_back({std::move(key), value(depth + 1)});
      if (is_stopped_) return {};
    }
    EvaluatedValue result = within_limits(EvaluatedValue::object(members));
    if (is_stopped_ || result.size() == members.size()) return result;
    for (const Member& member : members) {
      if (member.value.type() == result.elements()[result.find(member.name)].type()) continue;
      if (coding::is_target_from(call_, strict_json_keys_since))
        return stop("the object has a key twice, with values of different types");
      is_unsure_ = true;
    }
    return result;
  }

  EvaluatedValue within_limits(const EvaluatedValue& built) {
    return built.is_known() ? built : stop();
  }

  const FunctionCall& call_;
  std::string_view text_;
  std::size_t at_ = 0;
  std::string_view problem_{};
  bool is_stopped_ = false;
  bool is_unsure_ = false;
  bool has_unread_number_ = false;
};

inline CallResult jsondecode(const FunctionCall& call) {
  return coding::pay_for(call, call[0].as_string()) ? JsonDecoder(call).decode() : CallResult();
}

inline CallResult jsonencode(const FunctionCall& call) {
  if (!coding::may_encode(call)) return {};
  const std::optional<std::string> json = json_text_of(call[0]);
  if (!json) return fail("JSON cannot represent an infinite number");
  if (coding::is_target_before(call, short_json_escapes_since) &&
      (json->contains("\\b") || json->contains("\\f")))
    return {};
  return coding::paid_string(call, *json);
}

/// Terraform knows the first character of a value that cannot be null. Only guards see the other
/// known parts.
inline CallResult json_start(const FunctionCall& call) {
  const EvaluatedValue& given = call[0];
  if (!given.is_never_null()) return {};
  if (!Access::has_known_kind(given))
    return known(Access::with_json_content(EvaluatedValue::starting_with(""), given));
  if (given.kind() == EvaluatedKind::string) return known(EvaluatedValue::starting_with("\""));
  if (given.type().is_primitive()) return {};
  return known(Access::with_json_content(
      EvaluatedValue::starting_with(given.type().is_sequence() ? "[" : "{"), given));
}

inline constexpr NamedBehavior json_family[] = {
    {"jsondecode", {.compute = jsondecode}},
    {"jsonencode", {.compute = jsonencode, .rule = json_start}},
};

}  // namespace tfpp::detail::functions
