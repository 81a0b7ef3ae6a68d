// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/plan/expansion.hpp>
#include <tfpp/load/json_value.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Emits a value as plans do: the known parts, or a mask of the unknown or sensitive parts.
struct PlannedJson {
  enum class Part : std::uint8_t { known, unknown, sensitive };
  const EvaluatedValue& planned;
  Part part = Part::known;

  friend void emit_value(ValueSink& sink, const PlannedJson& json) {
    const EvaluatedValue& value = json.planned;
    const bool is_marked = json.part == Part::unknown
                               ? !value.is_known()
                               : has_mark(value.marks(), EvaluatedMarks::sensitive);
    const bool is_single = !value.has_content() || value.type().is_primitive();
    if (json.part != Part::known && (is_marked || is_single)) return sink.boolean(is_marked);
    if (!value.has_content()) return sink.null();
    if (value.kind() == EvaluatedKind::boolean) return sink.boolean(value.as_bool());
    if (value.kind() == EvaluatedKind::number) return sink.number(value.as_number().text());
    if (value.kind() == EvaluatedKind::string) return sink.text(value.as_string(), false);
    const bool is_list = value.type().is_sequence();
    is_list ? sink.begin_list() : sink.begin_object();
    for (std::size_t i = 0; i < value.size(); ++i) {
      const PlannedJson element{value.elements()[i], json.part};
      if (!is_list && element.is_left_out()) continue;
      if (!is_list) sink.key(value.key(i));
      emit_value(sink, element);
    }
    is_list ? sink.end_list() : sink.end_object();
  }

 private:
  [[nodiscard]] bool is_left_out() const noexcept {
    if (part == Part::known) return !planned.is_known();
    if (part == Part::unknown) return planned.is_wholly_known();
    return !has_mark(planned.deep_marks(), EvaluatedMarks::sensitive);
  }
};

/// What is known about a new object before its provider has seen it.
struct PlannedObject {
  /// The attributes for the plan. An attribute that is not set is left out unless it is computed,
  /// because the provider may have a default for it.
  EvaluatedValue shown{};
  /// The same for references, with unknown values in place of those that are left out.
  EvaluatedValue referenced{};
  /// The names of the attributes that are left out and may get a default.
  std::vector<std::string_view> defaults{};
};

/// Evaluates the body of a resource, against its schema if there is one.
class PlannedBody {
 public:
  using Evaluate = std::function<EvaluatedValue(const ValueReader&)>;

  PlannedBody(Expansion::Scope& scope, SchemaTypes& types, Evaluate evaluate,
              EvaluationBudget& budget)
      : scope_(scope), types_(types), evaluate_(std::move(evaluate)), budget_(budget) {}

  PlannedObject object(const BlockView& body, SchemaItem schema) {
    constexpr std::size_t steps_per_block = 8;
    if (!budget_.spend(steps_per_block)) return {};
    if (!schema) return {as_written(body), {}};
    const BlockView escape = body.block(grammar::schema_escape_block.name);
    std::vector<EvaluatedValue::Member> shown;
    std::vector<EvaluatedValue::Member> referenced;
    for (const SchemaItem item : schema.items()) {
      budget_.spend();
      const std::string name(item.name());
      ValueReader argument = escape.get(name);
      if (!argument && grammar::find_argument(body.row(), name) == nullptr)
        argument = body.get(name);
      const PlannedObject unknown{{}, EvaluatedValue::unknown(types_.exact(item.type()))};
      std::optional<PlannedObject> value =
          argument ? attribute(evaluate_(argument), item) : blocks(body, escape, item);
      if (!value && item.is_computed()) value = unknown;
      if (!value && !item.is_write_only() && unknown.referenced.type().is_primitive())
        unset_.insert(item.name());
      const auto marks = item.is_sensitive() ? EvaluatedMarks::sensitive : EvaluatedMarks::none;
      if (value) shown.push_back({name, value->shown.with_marks(marks)});
      referenced.push_back({name, value.value_or(unknown).referenced.with_marks(marks)});
    }
    return {EvaluatedValue::object(std::move(shown)),
            EvaluatedValue::object(std::move(referenced))};
  }

  /// Returns the names of the strings, numbers and bools that the bodies so far have left out.
  [[nodiscard]] const std::set<std::string_view>& unset() const noexcept { return unset_; }

 private:
  /// Returns the arguments and the blocks that a body sets, without any conversion.
  EvaluatedValue as_written(const BlockView& body) {
    std::vector<EvaluatedValue::Member> members;
    std::map<std::string_view, Blocks> types;
    for (const BlockView& part : {body, body.block(grammar::schema_escape_block.name)}) {
      for (const ArgumentView& argument : part.arguments()) {
        // By convention, write-only arguments end in `_wo`. Plans never contain their values.
        if (grammar::find_argument(part.row(), argument.name) != nullptr ||
            argument.name.ends_with("_wo"))
          continue;
        EvaluatedValue value =
            is_body_only(argument.value) ? EvaluatedValue() : evaluate_(argument.value);
        if (!value.is_null()) members.push_back({std::string(argument.name), std::move(value)});
      }
      for (const BlockView& nested : part.blocks()) {
        if (&nested.row() == &grammar::dynamic_block) {
          generate(types[nested.label(0)], nested, {});
        } else if (&nested.row() == &grammar::provider_nested_block) {
          Blocks& found = types[nested.type()];
          found.is_known = found.is_known && nested.label_count() == 0;
          add(found, {}, nested, {});
        }
      }
    }
    std::set<std::string> arguments;
    for (const EvaluatedValue::Member& member : members) arguments.insert(member.name);
    for (auto& [type, found] : types) {
      // In JSON, an argument of the same name holds more blocks.
      const bool is_known = found.is_known && !arguments.contains(std::string(type));
      members.push_back(
          {std::string(type), is_known ? listed(std::move(found.shown)) : EvaluatedValue()});
    }
    return EvaluatedValue::object(std::move(members));
  }

  /// Returns whether a JSON value cannot be evaluated as data, because it has a `dynamic` block, a
  /// repeated block type or a comment that looks like a template.
  static bool is_body_only(const ValueReader& value) {
    if (value.place().is_data) return false;
    for (const ValueReader element : value)
      if (is_body_only(element)) return true;
    std::set<std::string_view> names;
    for (const ObjectMember& member : value.members()) {
      const bool is_body = member.value.is_object() || member.value.is_list();
      if (!names.insert(member.name).second || is_body_only(member.value) ||
          (is_body && member.name == grammar::dynamic_block.name) ||
          (member.name == comment_property && member.value.is_expr()))
        return true;
    }
    return false;
  }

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
      if (is_object && inner.is_sensitive()) part = part.with_marks(EvaluatedMarks::sensitive);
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
    /// The JSON of the known blocks in a set.
    std::set<std::string> distinct{};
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
    if (is_set(item) && value.shown.is_wholly_known() && budget_.spend(value.shown.weight()) &&
        !found.distinct.insert(JsonValue(PlannedJson{value.shown}).json()).second)
      return;
    found.shown.push_back({std::string(label), std::move(value.shown)});
    found.referenced.push_back({std::string(label), std::move(value.referenced)});
  }

  void generate(Blocks& found, const BlockView& dynamic, SchemaItem item) {
    const EvaluatedValue all = evaluate_(dynamic.get("for_each"));
    found.is_known = found.is_known && all.has_content() && all.marks() == EvaluatedMarks::none &&
                     (all.has_known_order() || is_set(item)) && (item || !dynamic.get("labels"));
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
        found.is_known = label.has_content() && budget_.spend();
        if (found.is_known)
          add(found, label.as_string(), dynamic.block(grammar::dynamic_content_block.name), item);
      });
    }
  }

  static EvaluatedValue collected(std::vector<EvaluatedValue::Member> blocks, SchemaItem item) {
    if (item.nesting() == NestingMode::map) return EvaluatedValue::object(std::move(blocks));
    return item.type().is_collection() ? listed(std::move(blocks)) : blocks.front().value;
  }

  static bool is_set(SchemaItem item) { return item && item.nesting() == NestingMode::set; }

  static EvaluatedValue listed(std::vector<EvaluatedValue::Member> blocks) {
    std::vector<EvaluatedValue> elements;
    elements.reserve(blocks.size());
    for (EvaluatedValue::Member& block : blocks) elements.push_back(std::move(block.value));
    return EvaluatedValue::tuple(std::move(elements));
  }

  Expansion::Scope& scope_;
  SchemaTypes& types_;
  Evaluate evaluate_;
  EvaluationBudget& budget_;
  std::set<std::string_view> unset_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
