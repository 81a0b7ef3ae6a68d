// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/type.hpp>
#include <tfpp/grammar/type_keywords.hpp>
#include <tfpp/impl/language/syntax/type_default.hpp>
#include <tfpp/syntax/tree.hpp>

#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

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
  const grammar::TypeKeyword word = grammar::type_keyword(node.text());
  if (word == grammar::TypeKeyword::string) return EvaluatedType::string();
  if (word == grammar::TypeKeyword::number) return EvaluatedType::number();
  if (word == grammar::TypeKeyword::boolean) return EvaluatedType::boolean();
  // A bare `list` or `map` has elements of any type.
  const bool has_inner = node.kind() == SyntaxKind::call;
  if (grammar::is_collection(word)) {
    const EvaluatedKind kind = word == grammar::TypeKeyword::list  ? EvaluatedKind::list
                               : word == grammar::TypeKeyword::set ? EvaluatedKind::set
                                                                   : EvaluatedKind::map;
    return EvaluatedType::collection(kind,
                                     has_inner ? type_of_words(*node.begin()) : EvaluatedType());
  }
  if (!has_inner || word == grammar::TypeKeyword::any) return {};
  const SyntaxNode inner = *node.begin();
  if (word == grammar::TypeKeyword::object) return object_type(inner);
  std::vector<EvaluatedType> elements;
  for (const SyntaxNode element : inner) elements.push_back(type_of_words(element));
  return EvaluatedType::tuple(std::move(elements));
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
