// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/meaning/evaluate/template_evaluator.hpp>

#include <cstddef>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE TemplateEvaluator::Value TemplateEvaluator::template_text(const SyntaxNode& node) {
  const std::size_t before = problems_.size();
  std::string text;
  bool is_known = true;
  EvaluatedMarks marks = EvaluatedMarks::none;
  for (const SyntaxNode part : node) {
    const Value piece = value(part);
    if (piece.is_null()) {
      fail_piece(part, "The value is null; it must be a string.");
      continue;
    }
    marks = marks | piece.marks();
    if (!piece.is_known()) {
      is_known = false;
      continue;
    }
    const Converted converted_piece = converted(piece, EvaluatedType::string());
    if (!converted_piece.ok()) {
      fail_piece(part, converted_piece.problem->about("The value"));
    } else if (!converted_piece.value.is_known() ||
               !budget_.spend(converted_piece.value.weight())) {
      is_known = false;
    } else if (is_known && problems_.size() == before) {
      text += converted_piece.value.as_string();
    }
  }
  return finish(is_known, text).with_marks(marks);
}

TFPP_INLINE TemplateEvaluator::Value TemplateEvaluator::template_loop(const SyntaxNode& node) {
  const Value texts = for_expression(node);
  if (!texts.is_known()) return Value::unknown(EvaluatedType::string()).with_marks(texts.marks());
  std::string text;
  bool is_known = true;
  for (const Value& piece : texts.elements()) {
    is_known = is_known && piece.is_known() && budget_.spend(piece.weight());
    if (is_known) text += piece.as_string();
  }
  return finish(is_known, text).with_marks(texts.deep_marks());
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
