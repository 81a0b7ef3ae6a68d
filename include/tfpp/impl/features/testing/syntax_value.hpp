// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/value_sink.hpp>
#include <tfpp/impl/language/syntax/printer.hpp>

#include <utility>

namespace tfpp::detail {

/// Presents a syntax node as a value. Object and tuple constructors become objects and lists; nodes
/// that need evaluation remain expressions.
struct SyntaxValue {
  SyntaxNode node;
  const SyntaxTree& tree;

  [[nodiscard]] Expr expression() const {
    text::ShortText out;
    SyntaxPrinter<text::ShortText>(out, tree).print(node);
    return from_native(std::move(out), precedence_of(node));
  }

  /// The parser's depth limit bounds the recursion.
  friend void emit_value(ValueSink& sink, const SyntaxValue& value) {
    const SyntaxNode& at = value.node;
    switch (at.kind()) {
      case SyntaxKind::null:
        return sink.null();
      case SyntaxKind::boolean:
        return sink.boolean(at.text() == "true");
      case SyntaxKind::number:
        return sink.number(at.text());
      case SyntaxKind::text:
        return sink.text(at.text(), false);
      case SyntaxKind::unary:
        if (at.op() == SyntaxOperator::negate && (*at.begin()).kind() == SyntaxKind::number)
          return sink.number(joined({"-", (*at.begin()).text()}));
        return sink.expression(value.expression().view());
      case SyntaxKind::tuple:
        sink.begin_list();
        for (const SyntaxNode element : at) emit_value(sink, SyntaxValue{element, value.tree});
        return sink.end_list();
      case SyntaxKind::object:
        return emit_members(sink, value);
      default:
        return sink.expression(value.expression().view());
    }
  }

 private:
  static void emit_members(ValueSink& sink, const SyntaxValue& object) {
    sink.begin_object();
    for (SyntaxNode::Iterator at = object.node.begin(); at != object.node.end(); ++at) {
      const SyntaxNode key = *at;
      if (key.kind() == SyntaxKind::text) {
        sink.key(key.text());
      } else {
        sink.key(SyntaxValue{key, object.tree}.expression().view());
      }
      emit_value(sink, SyntaxValue{*++at, object.tree});
    }
    sink.end_object();
  }
};

}  // namespace tfpp::detail
