// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/features/check/module/schema_types.hpp>

#include <cstddef>
#include <utility>
#include <vector>

namespace tfpp::detail {

TFPP_INLINE std::string suggest_item(std::string_view name, SchemaRange<SchemaItem> items) {
  SimilarNames similar(name);
  for (const SchemaItem item : items) similar.consider(item.name());
  return similar.suggestion();
}

TFPP_INLINE std::string deprecation_text(std::string_view noun, SchemaItem item) {
  const std::string_view message = item.deprecation_message();
  return joined(
      {"The ", noun, " \"", item.name(), "\" is deprecated. ",
       message.empty() ? "See the provider's documentation for its replacement." : message});
}

TFPP_INLINE const EvaluatedValue& SchemaTypes::instance(SchemaItem schema) {
  const auto [entry, is_new] = instances_.try_emplace(Access::record(schema.type()).identity());
  if (!is_new) return entry->second;
  std::vector<EvaluatedValue::Member> members;
  for (const SchemaItem item : schema.items()) {
    const EvaluatedMarks marks =
        item.is_sensitive() ? EvaluatedMarks::sensitive : EvaluatedMarks::none;
    members.push_back({std::string(item.name()),
                       with_marks(EvaluatedValue::unknown(type_of(item, Use::reference)), marks)});
  }
  entry->second = EvaluatedValue::object(std::move(members));
  note(entry->second.type());
  return entry->second;
}

TFPP_INLINE const ProviderFunctions& SchemaTypes::functions_of(const ProviderSchema& provider,
                                                               bool may_have_others) {
  const auto [entry, is_new] =
      functions_.try_emplace(&provider, provider.source(), may_have_others);
  if (is_new) {
    for (const SchemaItem function : provider.all(SchemaKind::function))
      add(function, entry->second);
  }
  return entry->second;
}

TFPP_INLINE const EvaluatedType& SchemaTypes::translated(SchemaType type, Use use) {
  const auto [entry, is_new] =
      types_[static_cast<std::size_t>(use)].try_emplace(Access::record(type).identity());
  EvaluatedType& out = entry->second;
  if (is_new) note(out = translate(type, use));
  return out;
}

TFPP_INLINE EvaluatedType SchemaTypes::translate(SchemaType type, Use use) {
  const EvaluatedKind kind = value_kind(type.kind());
  if (type.is_collection()) return EvaluatedType::collection(kind, translated(type.element(), use));
  if (kind == EvaluatedKind::tuple) {
    std::vector<EvaluatedType> elements;
    for (const SchemaType element : type.elements()) elements.push_back(translated(element, use));
    return EvaluatedType::tuple(std::move(elements));
  }
  if (kind != EvaluatedKind::object) return Access::make<EvaluatedType>(kind);
  std::vector<EvaluatedType::Attribute> attributes;
  for (const SchemaItem item : type.attributes())
    attributes.push_back({std::string(item.name()), type_of(item, use),
                          use == Use::constraint && !item.is_required()});
  return EvaluatedType::object(std::move(attributes));
}

TFPP_INLINE EvaluatedType SchemaTypes::type_of(SchemaItem item, Use use) {
  const EvaluatedType& type = translated(item.type(), use);
  return item.is_block() && type.is_collection() && type.has_dynamic() ? EvaluatedType() : type;
}

TFPP_INLINE void SchemaTypes::note(const EvaluatedType& type) {
  if (type.is(EvaluatedKind::object)) objects_.insert(&type.attributes());
}

TFPP_INLINE void SchemaTypes::add(SchemaItem function, ProviderFunctions& functions) {
  // A constraint cannot express attribute names that are not identifiers.
  const auto words = [&](SchemaType type) {
    std::string text = type.text();
    return parse_type(text).ok() ? functions.keep(std::move(text)) : "any";
  };
  std::vector<FunctionParameter> parameters;
  bool is_variadic = false;
  for (const SchemaItem parameter : function.parameters()) {
    parameters.push_back({parameter.name(), words(parameter.type()), parameter.is_nullable()});
    is_variadic = parameter.is_variadic();
  }
  functions.add(function.name(), words(function.return_type()), std::move(parameters), is_variadic);
}

}  // namespace tfpp::detail
