// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/meaning/evaluate/bracket_evaluator.hpp>

#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates templates.
class TemplateEvaluator : public BracketEvaluator {
 protected:
  using BracketEvaluator::BracketEvaluator;

  Value template_text(const SyntaxNode& node);

  /// Evaluates the `%{ for }` directive.
  Value template_loop(const SyntaxNode& node);

 private:
  void fail_piece(const SyntaxNode& part, std::string detail) {
    report(part, rules::invalid_interpolation, std::move(detail));
  }

  static Value finish(bool is_known, const std::string& text) {
    return is_known ? Value::string(text) : Value::unknown(EvaluatedType::string());
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/meaning/evaluate/template_evaluator.ipp>
#endif
