// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/evaluate/rebuilt.hpp>
#include <tfpp/impl/evaluate/text_parts.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Carries what is known of unknown strings and lists through functions, for guards.
namespace tfpp::detail {

/// Returns an unknown string with the known parts of `text`, but without what Terraform itself
/// knows about it.
inline EvaluatedValue with_parts_of(const EvaluatedValue& text) {
  const EvaluatedValue bare =
      with_marks(EvaluatedValue::unknown(EvaluatedType::string()), marks_of(text));
  EvaluatedValue out = Access::json_content(text) != nullptr
                           ? Access::with_json_content(bare, *Access::json_content(text))
                       : Access::text_parts(text) != nullptr
                           ? Access::with_text_parts(bare, *Access::text_parts(text))
                           : bare;
  Access::set_origin(out, Access::origin(text));
  return out;
}

/// Returns whether the known parts of an unknown string show that it is not empty.
inline bool has_known_text(const EvaluatedValue& text) {
  const auto has_text = [](const EvaluatedValue& part) {
    return part.has_content() && !part.as_string().empty();
  };
  return Access::json_content(text) != nullptr ||
         (Access::text_parts(text) != nullptr &&
          std::ranges::any_of(Access::text_parts(text)->elements(), has_text));
}

/// Returns the elements that the result of `concat` certainly has.
inline std::vector<EvaluatedValue> certain_elements(const std::vector<EvaluatedValue>& lists) {
  std::vector<EvaluatedValue> out;
  for (const EvaluatedValue& list : lists) {
    const EvaluatedValue* const some = OpenParts::elements_of(list);
    for (const EvaluatedValue& element : (some == nullptr ? list : *some).elements())
      out.push_back(with_marks(element, marks_of(list)));
  }
  return out;
}

/// Decodes JSON or YAML that has unknown pieces. A plain word stands in for each, so `{a:
/// "x:${id}"}` is decoded as `{a: "x:tfppunknown1q"}`, and the word then gives way to the piece
/// again.
class PartialDecoder {
 public:
  /// @param parts the `text_parts`, which must outlive this object
  explicit PartialDecoder(const EvaluatedValue& parts) : parts_(parts) {}

  /// Returns an unknown value if `decode` fails, because the pieces may be more than words.
  [[nodiscard]] EvaluatedValue run(
      FunctionRef<std::optional<EvaluatedValue>(const EvaluatedValue&)> decode) const {
    std::string text;
    for (std::size_t i = 0; i < parts_.size(); ++i) {
      const EvaluatedValue& part = parts_.elements()[i];
      text += part.is_known() ? part.as_string() : joined({word, std::to_string(i), "q"});
    }
    return with_marks(restored(decode(EvaluatedValue::string(text)).value_or(EvaluatedValue())),
                      deep_marks_of(parts_));
  }

 private:
  static constexpr std::string_view word = "tfppunknown";

  [[nodiscard]] EvaluatedValue restored(const EvaluatedValue& value) const {
    if (value.has_content() && value.kind() == EvaluatedKind::string)
      return restored(value.as_string());
    for (std::size_t i = 0; i < value.size() && !value.type().is_sequence(); ++i)
      if (value.key(i).contains(word)) return {};
    if (value.size() == 0) return value;
    std::vector<EvaluatedValue> parts;
    for (const EvaluatedValue& element : value.elements()) parts.push_back(restored(element));
    return rebuilt(value, {}, std::move(parts));
  }

  [[nodiscard]] EvaluatedValue restored(const std::string& whole) const {
    std::string_view text = whole;
    if (!text.contains(word)) return EvaluatedValue::string(text);
    // Without quotes, a piece of its own may be a value of any type.
    if (text.starts_with(word) && text.find('q') == text.size() - 1) return {};
    TextParts parts;
    for (std::size_t at = 0; (at = text.find(word)) != std::string_view::npos;) {
      parts.add(text.substr(0, at));
      parts.add(EvaluatedValue());
      text.remove_prefix((std::min)(text.find('q', at), text.size() - 1) + 1);
    }
    parts.add(text);
    return parts.kept_in(EvaluatedValue::starting_with(""));
  }

  const EvaluatedValue& parts_;
};

}  // namespace tfpp::detail
