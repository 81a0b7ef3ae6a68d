// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/provider_habits.hpp>
#include <tfpp/impl/tools/plans/plan_state.hpp>

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns the attribute with this name, or null. Logarithmic.
inline const PlannedAttribute* find_attribute(const std::vector<PlannedAttribute>& sorted,
                                              std::string_view name) {
  const auto found = std::ranges::lower_bound(sorted, name, {}, &PlannedAttribute::name);
  return found == sorted.end() || found->name != name ? nullptr : &*found;
}

inline void sort_attributes(std::vector<PlannedAttribute>& attributes) {
  std::ranges::stable_sort(attributes, {}, &PlannedAttribute::name);
}

/// Completes the attributes that an object has been given with what its schema says of the others.
class ObjectShape {
 public:
  ObjectShape(ModuleFacts& facts, const BlockView& block, SchemaItem schema)
      : types_(facts.scope.types()),
        // Only the older plugin SDK has defaults that are not computed. It gives each resource an
        // optional `id`, but a data source may declare its own.
        may_have_defaults_(schema &&
                           (block.type() == grammar::data_block.name ? !is_built_in(facts, block)
                                                                     : schema["id"].is_optional())),
        is_built_in_(schema && is_built_in(facts, block)) {}
  /// @param is_mocked whether the provider is a mock, which supplies no defaults
  explicit ObjectShape(const BlockInstances& block, bool is_mocked = false)
      : ObjectShape(block.module.facts, block.block, block.schema) {
    is_mocked_ = is_mocked;
  }

  static bool is_built_in(const ModuleFacts& facts, const BlockView& block) {
    const ModuleSchemas& schemas = facts.module.schemas();
    return schemas.is_built_in(schemas.local_name(block));
  }
  static bool is_built_in(const BlockInstances& block) {
    return is_built_in(block.module.facts, block.block);
  }

  [[nodiscard]] bool may_have_defaults() const noexcept { return may_have_defaults_; }

  static EvaluatedValue marked(const EvaluatedValue& value, SchemaItem item) {
    return item.is_sensitive() ? with_marks(value, EvaluatedMarks::sensitive) : value;
  }

  [[nodiscard]] SchemaTypes& types() const noexcept { return types_; }

  /// Returns what a reference to an attribute yields if nothing sets it.
  [[nodiscard]] EvaluatedValue unset(SchemaItem item) const {
    const EvaluatedType& type = types_.exact(item.type());
    if (is_built_in_ && item.name() == "id") return EvaluatedValue::unknown(type).never_null();
    const bool is_block = item.is_block();
    const bool is_timeouts =
        is_block && item.name() == timeouts_block_name && !type.is_collection();
    if ((may_have_defaults_ && !is_mocked_ && !is_timeouts) || item.is_computed() ||
        item.is_write_only() ||
        (is_block &&
         (item.nesting() == NestingMode::group || (type.is_collection() && type.has_dynamic()))))
      return marked(EvaluatedValue::unknown(type), item);
    if (!is_block || !type.is_collection()) return marked(EvaluatedValue::null(type), item);
    return convert(type.is_sequence() ? EvaluatedValue::tuple({}) : EvaluatedValue::object({}),
                   type)
        .value;
  }

  /// Returns the object for references.
  /// @param amend if set, may change each attribute
  [[nodiscard]] EvaluatedValue referenced(
      SchemaItem schema, const std::vector<PlannedAttribute>& given,
      const std::function<void(SchemaItem, EvaluatedValue&)>& amend = {}) const {
    std::vector<EvaluatedValue::Member> members;
    members.reserve(schema.items().size());
    for (const SchemaItem item : schema.items()) {
      const PlannedAttribute* const found = find_attribute(given, item.name());
      members.push_back(
          {std::string(item.name()), found != nullptr ? found->referenced : unset(item)});
      if (amend) amend(item, members.back().value);
    }
    return EvaluatedValue::object(std::move(members));
  }

  /// Returns the object for the plan. An attribute that is not set is left out unless it is
  /// computed.
  /// @param defaults receives the names of those that may get a default
  [[nodiscard]] EvaluatedValue shown(SchemaItem schema, const std::vector<PlannedAttribute>& given,
                                     std::vector<std::string_view>& defaults) const {
    std::vector<EvaluatedValue::Member> members;
    members.reserve(given.size());
    for (const PlannedAttribute& attribute : given) {
      // An argument that is null counts as not set.
      if (attribute.shown.is_null() && schema && !schema[attribute.name].is_computed()) continue;
      members.push_back({std::string(attribute.name), attribute.shown});
    }
    for (const SchemaItem item : schema.items()) {
      if (find_attribute(given, item.name()) != nullptr) continue;
      if (item.is_computed()) {
        members.push_back({std::string(item.name()), marked({}, item)});
      } else if (may_have_defaults_ && !item.is_write_only() &&
                 (item.is_block() || types_.exact(item.type()).is_primitive())) {
        defaults.push_back(item.name());
      }
    }
    return EvaluatedValue::object(std::move(members));
  }

  /// Returns the mask for `unset_member` of the object that `shown` returns.
  static EvaluatedValue unset_mask(SchemaItem schema, const std::vector<PlannedAttribute>& given,
                                   bool is_top_level) {
    std::vector<EvaluatedValue::Member> members;
    for (const PlannedAttribute& one : given)
      if (!one.unset.is_wholly_known()) members.push_back({std::string(one.name), one.unset});
    for (const SchemaItem item : schema.items()) {
      if (is_settable(item) && !(is_top_level && item.name() == "id") &&
          find_attribute(given, item.name()) == nullptr)
        members.push_back({std::string(item.name()), EvaluatedValue()});
    }
    return EvaluatedValue::object(std::move(members));
  }
  static bool is_settable(SchemaItem item) { return item.is_optional() && item.is_computed(); }

 private:
  SchemaTypes& types_;
  bool may_have_defaults_;
  bool is_built_in_;
  bool is_mocked_ = false;
};

}  // namespace tfpp::detail
