// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/plan/expansion.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What is known about a new object before its provider has seen it.
struct PlannedObject {
  /// The attributes for the plan. An attribute that is not set is left out unless it is computed,
  /// because the provider may have a default for it.
  EvaluatedValue shown{};
  /// The same for references, with unknown values in place of those that are left out.
  EvaluatedValue referenced{};
};

/// Evaluates the body of a resource against its schema.
class PlannedBody {
 public:
  using Evaluate = std::function<EvaluatedValue(const ValueReader&)>;

  PlannedBody(Expansion::Scope& scope, SchemaTypes& types, Evaluate evaluate)
      : scope_(scope), types_(types), evaluate_(std::move(evaluate)) {}

  PlannedObject object(const BlockView& body, SchemaItem schema) {
    const BlockView escape = body.block(grammar::schema_escape_block.name);
    std::vector<EvaluatedValue::Member> shown;
    std::vector<EvaluatedValue::Member> referenced;
    for (const SchemaItem item : schema.items()) {
      const std::string name(item.name());
      ValueReader argument = escape.get(name);
      if (!argument && grammar::find_argument(body.row(), name) == nullptr)
        argument = body.get(name);
      const PlannedObject unknown{{}, EvaluatedValue::unknown(types_.exact(item.type()))};
      std::optional<PlannedObject> value =
          argument ? attribute(evaluate_(argument), item) : blocks(body, escape, item);
      if (!value && item.is_computed()) value = unknown;
      const auto marks = item.is_sensitive() ? EvaluatedMarks::sensitive : EvaluatedMarks::none;
      if (value) shown.push_back({name, value->shown.with_marks(marks)});
      referenced.push_back({name, value.value_or(unknown).referenced.with_marks(marks)});
    }
    return {EvaluatedValue::object(std::move(shown)),
            EvaluatedValue::object(std::move(referenced))};
  }

 private:
  /// Returns nothing for a value that counts as not set.
  std::optional<PlannedObject> attribute(const EvaluatedValue& given, SchemaItem item) {
    if (given.is_null() || item.is_write_only()) return std::nullopt;
    EvaluatedValue value = convert(given, types_.constraint(item.type())).value;
    if (item.is_nested_attribute()) value = with_computed(value, item);
    return PlannedObject{value, value};
  }

  /// Makes the computed attributes that are not set unknown, in the value of a nested attribute.
  EvaluatedValue with_computed(const EvaluatedValue& value, SchemaItem item) {
    if (!value.has_content()) return value;
    const bool has_keys = !value.type().is_sequence();
    const bool is_object = value.kind() == EvaluatedKind::object;
    std::vector<EvaluatedValue> elements;
    std::vector<EvaluatedValue::Member> members;
    for (std::size_t i = 0; i < value.size(); ++i) {
      EvaluatedValue part = value.elements()[i];
      const SchemaItem inner = is_object ? item[value.key(i)] : item;
      if (is_object && (inner.is_write_only() || (part.is_null() && inner.is_computed()))) {
        part = EvaluatedValue::unknown(part.type());
      } else if (inner.is_nested_attribute()) {
        part = with_computed(part, inner);
      }
      if (has_keys) {
        members.push_back({value.key(i), std::move(part)});
      } else {
        elements.push_back(std::move(part));
      }
    }
    const EvaluatedValue rebuilt = has_keys ? EvaluatedValue::object(std::move(members))
                                            : EvaluatedValue::tuple(std::move(elements));
    return convert(rebuilt, value.type()).value.with_marks(value.marks());
  }

  // Nested blocks.

  struct Blocks {
    bool is_known = true;
    std::vector<EvaluatedValue::Member> shown{};
    std::vector<EvaluatedValue::Member> referenced{};
  };

  /// Returns the nested blocks for `item`, or nothing if there are none.
  std::optional<PlannedObject> blocks(const BlockView& body, const BlockView& escape,
                                      SchemaItem item) {
    if (!item.is_block() && !item.is_attribute_as_blocks()) return std::nullopt;
    Blocks found;
    for (const BlockView& part : {body, escape}) {
      for (const BlockView& nested : part.blocks()) {
        if (&nested.row() == &grammar::dynamic_block) {
          if (nested.label(0) == item.name()) generate(found, nested, item);
        } else if (&nested.row() == &grammar::provider_nested_block &&
                   nested.type() == item.name()) {
          add(found, nested.label(0), nested, item);
        }
      }
    }
    if (!found.is_known) return PlannedObject();
    if (found.shown.empty()) return std::nullopt;
    return PlannedObject{
        collected(std::move(found.shown), item),
        convert(collected(std::move(found.referenced), item), types_.exact(item.type())).value};
  }

  void add(Blocks& found, std::string_view label, const BlockView& block, SchemaItem item) {
    PlannedObject value = object(block, item);
    // A set keeps one of several equal blocks.
    const bool is_set = item.nesting() == NestingMode::set;
    for (std::size_t i = 0; is_set && i < found.shown.size(); ++i)
      if (equal(found.shown[i].value, value.shown) == true) return;
    found.shown.push_back({std::string(label), std::move(value.shown)});
    found.referenced.push_back({std::string(label), std::move(value.referenced)});
  }

  void generate(Blocks& found, const BlockView& dynamic, SchemaItem item) {
    const EvaluatedValue all = evaluate_(dynamic.get("for_each"));
    found.is_known = found.is_known && all.has_content() && all.marks() == EvaluatedMarks::none &&
                     (all.has_known_order() || item.nesting() == NestingMode::set);
    for (std::size_t i = 0; found.is_known && i < all.size(); ++i) {
      const EvaluatedValue& element = all.elements()[i];
      const EvaluatedValue key = all.kind() == EvaluatedKind::set ? element
                                 : all.type().is_sequence()       ? EvaluatedValue::count(i)
                                                            : EvaluatedValue::string(all.key(i));
      const auto iterator = EvaluatedValue::object({{"key", key}, {"value", element}});
      scope_.with_iterator(iterator_of(dynamic.node()), iterator, [&] {
        const ValueReader source = dynamic.get("labels")[0];
        const EvaluatedValue label = source
                                         ? convert(evaluate_(source), EvaluatedType::string()).value
                                         : EvaluatedValue::string("");
        found.is_known = label.has_content();
        if (found.is_known)
          add(found, label.as_string(), dynamic.block(grammar::dynamic_content_block.name), item);
      });
    }
  }

  static EvaluatedValue collected(std::vector<EvaluatedValue::Member> blocks, SchemaItem item) {
    if (item.nesting() == NestingMode::map) return EvaluatedValue::object(std::move(blocks));
    if (!item.type().is_collection()) return blocks.front().value;
    std::vector<EvaluatedValue> elements;
    elements.reserve(blocks.size());
    for (EvaluatedValue::Member& block : blocks) elements.push_back(std::move(block.value));
    return EvaluatedValue::tuple(std::move(elements));
  }

  Expansion::Scope& scope_;
  SchemaTypes& types_;
  Evaluate evaluate_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
