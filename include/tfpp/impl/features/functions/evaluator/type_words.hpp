// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/evaluate/type.hpp>
#include <tfpp/api/language/grammar/type_kind.hpp>
#include <tfpp/api/language/syntax/tree.hpp>
#include <tfpp/impl/language/syntax/type_default.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

inline EvaluatedType type_of_words(const SyntaxNode& node);

inline EvaluatedType object_type(const SyntaxNode& attributes) {
  std::vector<EvaluatedType::Attribute> out;
  for (SyntaxNode::Iterator item = attributes.begin(); item != attributes.end(); ++item) {
    const SyntaxNode name = *item;
    const SyntaxNode type = *++item;
    const bool is_optional = is_optional_call(type);
    out.push_back(
        {std::string(name.text()), type_of_words(is_optional ? *type.begin() : type), is_optional});
  }
  return EvaluatedType::object(std::move(out));
}

/// Returns the type that a parsed constraint describes.
/// @pre `node` is a valid constraint, such as the text of a `Type`.
inline EvaluatedType type_of_words(const SyntaxNode& node) {
  const EvaluatedKind kind = grammar::type_kind(node.text());
  // A bare `list` or `map` has elements of any type.
  const bool has_inner = node.kind() == SyntaxKind::call;
  if (grammar::is_collection(kind))
    return EvaluatedType::collection(kind,
                                     has_inner ? type_of_words(*node.begin()) : EvaluatedType());
  if (grammar::is_primitive(kind)) return Access::make<EvaluatedType>(kind);
  if (!has_inner || kind == EvaluatedKind::any) return {};
  const SyntaxNode inner = *node.begin();
  if (kind == EvaluatedKind::object) return object_type(inner);
  std::vector<EvaluatedType> elements;
  for (const SyntaxNode element : inner) elements.push_back(type_of_words(element));
  return EvaluatedType::tuple(std::move(elements));
}

/// Returns the type of a parameter or result. Only objects and tuples need the parser.
/// @pre `text` is a valid constraint.
inline EvaluatedType type_of_text(std::string_view text) {
  if (text == "string") return EvaluatedType::string();
  if (text == "any") return {};
  const std::size_t open = text.find('(');
  const EvaluatedKind kind = grammar::type_kind(text.substr(0, open));
  if (grammar::is_primitive(kind)) return Access::make<EvaluatedType>(kind);
  if (grammar::is_collection(kind) && text.ends_with(')')) {
    return EvaluatedType::collection(kind,
                                     type_of_text(text.substr(open + 1, text.size() - open - 2)));
  }
  return type_of_words(parse_expression(text).tree().root());
}

}  // namespace tfpp::detail
