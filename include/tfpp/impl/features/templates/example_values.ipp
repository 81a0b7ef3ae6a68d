// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/example_values.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/functions/evaluator/type_constraint.hpp>

#include <map>
#include <string>
#include <vector>

namespace tfpp {
namespace detail {

/// Returns a placeholder of the type: `""`, `0`, `false`, `[]` or `{}`. Objects get their required
/// attributes.
inline Literal empty_value(const EvaluatedType& type) {
  switch (type.kind()) {
    case EvaluatedKind::boolean:
      return false;
    case EvaluatedKind::number:
      return 0;
    case EvaluatedKind::string:
      return "";
    case EvaluatedKind::list:
    case EvaluatedKind::set:
      return Literal(std::vector<Literal>());
    case EvaluatedKind::map:
      return std::map<std::string, Literal>();
    case EvaluatedKind::tuple: {
      std::vector<Literal> out;
      for (const EvaluatedType& element : type.elements()) out.push_back(empty_value(element));
      return Literal(out);
    }
    case EvaluatedKind::object: {
      std::map<std::string, Literal> out;
      for (const EvaluatedType::Attribute& attribute : type.attributes())
        if (!attribute.is_optional) out.emplace(attribute.name, empty_value(attribute.type));
      return out;
    }
    default:
      return nullptr;
  }
}

}  // namespace detail

TFPP_INLINE VariableValues example_values(const Document& document) {
  VariableValues out;
  for (const BlockView& variable : document.variables()) {
    const std::string name(variable.label(0));
    const ValueReader type = variable.argument("type");
    if (const ValueReader value = variable.argument("default"); value.exists()) {
      out.set(name, Literal(value.as<Value>()));
    } else {
      out.set(name,
              detail::empty_value(type.exists() ? detail::TypeConstraint(type.as_type()).type()
                                                : EvaluatedType()));
    }
    if (const ValueReader description = variable.argument("description"); description.exists())
      out.comment(detail::joined({name, ": ", description.as_string()}));
  }
  return out;
}

}  // namespace tfpp
