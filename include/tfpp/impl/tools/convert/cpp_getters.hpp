// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/convert/cpp_scope.hpp>

#include <string>
#include <utility>

namespace tfpp::detail::cpp {

/// Returns the getter of a typed class for each step of a reference, or an empty string where the
/// step stays as it is. Returns nothing if a step does not fit the schema, which `try` and `can`
/// allow.
inline Pieces getters_of(const CodeObject& object, SyntaxNode::Iterator step) {
  using Shape = SchemaType::Kind;
  if (!object.schema) return {};
  Pieces out;
  const bool has_keys = !!object.block.items().argument("for_each");
  if (has_keys || object.block.items().argument("count")) {
    if ((*step).kind() != SyntaxKind::index && (has_keys || (*step).kind() != SyntaxKind::splat))
      return {};
    out.emplace_back();
    ++step;
  }
  const grammar::BlockType* row = &object.block.row();
  for (SchemaType type = object.schema.type(); step != SyntaxNode::Iterator(); ++step) {
    const SyntaxKind kind = (*step).kind();
    std::string& getter = out.emplace_back();
    if (type.kind() == Shape::object && kind == SyntaxKind::attribute) {
      getter = getter_name(type, std::exchange(row, nullptr), (*step).text());
      if (getter.empty()) return {};
      type = type[(*step).text()].type();
    } else if (kind == SyntaxKind::attribute
                   ? type.kind() == Shape::map && innermost(type).kind() != Shape::object
                   : type.kind() == Shape::list ||
                         type.kind() == (kind == SyntaxKind::index ? Shape::map : Shape::set)) {
      type = type.element();
    } else if (type.kind() != Shape::any) {
      return {};
    }
  }
  return out;
}

}  // namespace tfpp::detail::cpp
