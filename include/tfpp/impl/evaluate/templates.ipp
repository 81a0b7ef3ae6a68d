// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/evaluate/evaluator.hpp>
#include <tfpp/impl/evaluate/text_parts.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

/// Evaluates templates.
namespace tfpp::detail {

/// @param text the whole text, or its known start
inline EvaluatedValue text_or_unknown(bool is_known, const std::string& text) {
  return is_known ? EvaluatedValue::string(text) : EvaluatedValue::starting_with(text);
}

TFPP_INLINE EvaluatedValue TreeEvaluator::template_text(const SyntaxNode& node) {
  const std::size_t before = problems_.size();
  std::string text;
  bool is_known = true;
  EvaluatedMarks marks = EvaluatedMarks::none;
  std::uint32_t origin = 0;
  std::optional<TextParts> parts;
  const auto add_unknown = [&](const EvaluatedValue& piece) {
    if (std::exchange(is_known, false) && scope_.keeps_text_parts()) parts.emplace().add(text);
    if (parts) parts->add(piece);
  };
  for (const SyntaxNode part : node) {
    const EvaluatedValue piece = value(part);
    if (piece.is_null()) {
      report(part, rules::invalid_interpolation, "The value is null; it must be a string.");
      continue;
    }
    marks = marks | marks_of(piece);
    if (!piece.is_known()) {
      origin = is_known || origin == Access::origin(piece) ? Access::origin(piece) : 0;
      add_unknown(piece);
      continue;
    }
    const Converted converted_piece = converted(piece, EvaluatedType::string());
    if (!converted_piece.ok()) {
      report(part, rules::invalid_interpolation, converted_piece.problem->about("The value"));
    } else if (!converted_piece.value.is_known() ||
               !budget_.spend(cost::string + cost::of_text(converted_piece.value.as_string()))) {
      add_unknown({});
    } else if (is_known && problems_.size() == before) {
      text += converted_piece.value.as_string();
    } else if (parts) {
      parts->add(converted_piece.value);
    }
  }
  EvaluatedValue result = with_marks(text_or_unknown(is_known, text), marks);
  if (parts && budget_.spend(parts->weight())) result = parts->kept_in(result);
  Access::set_origin(result, origin);
  return result;
}

/// Evaluates the `%{ for }` directive.
TFPP_INLINE EvaluatedValue TreeEvaluator::template_loop(const SyntaxNode& node) {
  const EvaluatedValue texts = for_expression(node);
  std::string text;
  bool is_known = texts.is_known();
  for (const EvaluatedValue& piece : texts.elements()) {
    is_known = is_known && piece.is_known() &&
               budget_.spend(cost::string + cost::of_text(piece.as_string()));
    if (is_known) text += piece.as_string();
  }
  // Terraform keeps neither a prefix of a loop nor the marks of its pieces.
  if (!is_known) text.clear();
  EvaluatedValue result =
      with_marks(text_or_unknown(is_known, text),
                 texts.is_wholly_known() ? deep_marks_of(texts) : marks_of(texts));
  if (is_known || !scope_.keeps_text_parts()) return result;
  TextParts parts;
  for (const EvaluatedValue& piece : texts.elements()) parts.add(piece);
  return budget_.spend(parts.weight()) ? parts.kept_in(result) : result;
}

}  // namespace tfpp::detail
