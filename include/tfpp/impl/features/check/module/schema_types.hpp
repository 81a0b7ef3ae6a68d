// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>
#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/impl/features/functions/evaluator/provider_functions.hpp>
#include <tfpp/impl/features/schemas/legacy_bodies.hpp>
#include <tfpp/type.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>

namespace tfpp::detail {

/// Returns a "did you mean" hint for a name that is not among `items`.
std::string suggest_item(std::string_view name, SchemaRange<SchemaItem> items);

/// Returns the sentences that say that an item is deprecated, and what to do.
std::string deprecation_text(std::string_view noun, SchemaItem item);

/// Translates schemas into the evaluator's terms, on demand and once for each distinct type.
class SchemaTypes {
 public:
  /// Returns the type that an argument is converted to. It may have optional attributes.
  const EvaluatedType& constraint(SchemaType type) { return translated(type, Use::constraint); }
  /// Returns the type of a reference.
  const EvaluatedType& exact(SchemaType type) { return translated(type, Use::reference); }

  /// Returns an instance of a resource: an object whose attributes are unknown and carry the marks
  /// that the schema gives them.
  const EvaluatedValue& instance(SchemaItem schema);

  /// Returns whether `type` is an object type that this object created.
  [[nodiscard]] bool is_own_object(const EvaluatedType& type) const {
    return type.is(EvaluatedKind::object) && objects_.contains(&type.attributes());
  }

  bool is_legacy(SchemaItem body) { return legacy_.contains(body); }

  const ProviderFunctions& functions_of(const ProviderSchema& provider, bool may_have_others);

 private:
  using Kind = SchemaType::Kind;
  enum class Use : std::uint8_t { constraint, reference };

  const EvaluatedType& translated(SchemaType type, Use use);

  EvaluatedType translate(SchemaType type, Use use);

  /// Blocks that contain `any` may differ in type, so they do not form a collection.
  EvaluatedType type_of(SchemaItem item, Use use);

  void note(const EvaluatedType& type);

  static void add(SchemaItem function, ProviderFunctions& functions);

  std::unordered_map<const void*, EvaluatedType> types_[2]{};
  std::unordered_map<const void*, EvaluatedValue> instances_{};
  LegacyBodies legacy_{};
  std::unordered_set<const void*> objects_{};
  std::map<const ProviderSchema*, ProviderFunctions> functions_{};
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/module/schema_types.ipp>
#endif
