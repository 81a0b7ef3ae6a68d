// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/text_parts.hpp>
#include <tfpp/impl/features/functions/evaluator/value_evaluator.hpp>
#include <tfpp/impl/load/parse_value.hpp>

#include <charconv>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Reads JSON text of which parts are unknown. It assumes that such a part stays inside its string,
/// is one value if it follows a colon, and otherwise stays inside its list or object, which is then
/// unknown.
class JsonParts {
 public:
  /// Returns what an unknown string encodes, or nothing if its known parts do not tell.
  static std::optional<EvaluatedValue> content_of(const EvaluatedValue& text) {
    if (const EvaluatedValue* const content = Access::json_content(text))
      return with_marks(*content, marks_of(text));
    const EvaluatedValue* const parts = Access::text_parts(text);
    if (parts == nullptr) return std::nullopt;
    JsonParts json;
    for (const EvaluatedValue& part : parts->elements())
      part.is_known() ? json.add_text(part.as_string()) : json.add_unknown(part);
    const ParsedValue parsed = parse_value(json.text_, reading);
    if (!parsed) return std::nullopt;
    return with_marks(json.value_of(ValueReader(parsed.value(), {{}, {}, reading})),
                      marks_of(text) | marks_of(*parts));
  }

 private:
  static constexpr grammar::Reading reading = grammar::Reading::literal_data;
  /// A character for private use. It surrounds the number of an unknown part.
  static constexpr std::string_view marker = "\xEE\x80\x80";

  struct Bracket {
    std::size_t start = 0;
    bool is_unknown = false;
  };
  struct Hole {
    EvaluatedValue value{};
    bool is_in_string = false;
  };

  void add_text(std::string_view text) {
    for (const char c : text) {
      text_ += c;
      if (std::exchange(is_escaped_, false)) continue;
      if (c == '"') is_in_string_ = !is_in_string_;
      is_escaped_ = is_in_string_ && c == '\\';
      if (is_in_string_) continue;
      if (c == '[' || c == '{') open_.push_back({text_.size() - 1});
      if ((c == ']' || c == '}') && !open_.empty()) close();
      if (c != ' ' && c != '\t' && c != '\r' && c != '\n') follows_colon_ = c == ':';
    }
  }

  void close() {
    const Bracket bracket = open_.back();
    open_.pop_back();
    if (!bracket.is_unknown) return;
    text_.resize(bracket.start);
    add_hole({});
  }

  void add_unknown(const EvaluatedValue& part) {
    if (is_in_string_) return add_hole({{}, true});
    const EvaluatedValue* const content = Access::json_content(part);
    if (content != nullptr || follows_colon_ || open_.empty()) {
      add_hole({content != nullptr ? *content : EvaluatedValue()});
    } else {
      open_.back().is_unknown = true;
    }
    follows_colon_ = false;
  }

  void add_hole(Hole hole) {
    const std::string_view quote = hole.is_in_string ? "" : "\"";
    text_ += joined({quote, marker, std::to_string(holes_.size()), marker, quote});
    holes_.push_back(std::move(hole));
  }

  /// The parser's depth limit bounds the recursion.
  [[nodiscard]] EvaluatedValue value_of(const ValueReader& json) const {
    if (json.is_string()) return value_of(json.as_string());
    if (json.is_list()) {
      std::vector<EvaluatedValue> elements;
      for (const ValueReader element : json) elements.push_back(value_of(element));
      return EvaluatedValue::tuple(std::move(elements));
    }
    EvaluationHooks constants;
    if (!json.is_object()) return evaluate_value(json, constants).value;
    std::vector<EvaluatedValue::Member> members;
    for (const ObjectMember& member : json.members()) {
      if (member.name.contains(marker)) return {};
      members.push_back({std::string(member.name), value_of(member.value)});
    }
    return EvaluatedValue::object(std::move(members));
  }

  [[nodiscard]] EvaluatedValue value_of(std::string_view text) const {
    if (!text.contains(marker)) return EvaluatedValue::string(text);
    TextParts parts;
    for (std::size_t at = 0; (at = text.find(marker)) != std::string_view::npos;) {
      parts.add(text.substr(0, at));
      text.remove_prefix(at + marker.size());
      std::size_t index = holes_.size();
      const char* const end = std::from_chars(text.data(), text.data() + text.size(), index).ptr;
      text.remove_prefix(static_cast<std::size_t>(end - text.data()));
      // The text may have had a marker of its own.
      if (index >= holes_.size() || !text.starts_with(marker)) return {};
      if (!holes_[index].is_in_string) return holes_[index].value;
      text.remove_prefix(marker.size());
      parts.add(EvaluatedValue());
    }
    parts.add(text);
    return parts.kept_in(EvaluatedValue::starting_with(""));
  }

  /// The text, with a marked number for each unknown part.
  std::string text_{};
  std::vector<Hole> holes_{};
  std::vector<Bracket> open_{};
  bool is_in_string_ = false;
  bool is_escaped_ = false;
  bool follows_colon_ = false;
};

}  // namespace tfpp::detail
