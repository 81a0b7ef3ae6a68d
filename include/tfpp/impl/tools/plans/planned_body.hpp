// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/json_value.hpp>
#include <tfpp/impl/features/check/rules/body_report.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/grammar/default_switches.hpp>
#include <tfpp/impl/language/grammar/type_conversion.hpp>
#include <tfpp/impl/tools/plans/object_shape.hpp>
#include <tfpp/impl/tools/plans/pending_changes.hpp>
#include <tfpp/impl/tools/plans/plan_scope.hpp>
#include <tfpp/impl/tools/plans/planned_json.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates the body of a resource or a data source, against its schema if there is one.
class PlannedBody {
 public:
  using Attributes = std::vector<PlannedAttribute>;

  PlannedBody(PlanScope& scope, const ObjectShape& shape) : scope_(scope), shape_(shape) {}

  /// Says whether the computed collections that no mock gives are empty, and not unknown.
  void make_up_values(bool makes_up) noexcept { makes_up_ = makes_up; }

  /// Returns what the body and `mock` set, sorted by name. The names may refer to `mock`.
  Attributes attributes(const BlockView& body, SchemaItem schema, const EvaluatedValue& mock) {
    constexpr std::size_t steps_per_block = 8;
    if (!scope_.spend(steps_per_block + schema.items().size())) return {};
    Attributes out;
    std::map<std::string_view, Blocks> types;
    for (const BlockView& part : {body, body.static_block(grammar::schema_escape_block.name)}) {
      Access::for_each_argument(part, [&](std::string_view name, const ValueReader& value) {
        if (grammar::find_argument(part.row(), name) != nullptr) return;
        if (!schema) return add_as_written(out, name, value);
        if (const SchemaItem item = schema[name])
          add_argument(out, schema, item, value, part_for(mock, name));
      });
      for_each_block_in(part,
                        [&](const BlockView& nested) { add_block(types, nested, schema, mock); });
    }
    sort_attributes(out);
    Attributes more;
    for (auto& [type, found] : types) {
      if (auto problem = found.is_known && found.item.is_block()
                             ? block_count_problem(schema.name(), found.item, found.count)
                             : std::nullopt)
        scope_.report(*std::move(problem), found.source);
      // In JSON, an argument of the same name holds more blocks.
      if (const PlannedAttribute* const same = find_attribute(out, type)) {
        out[static_cast<std::size_t>(same - out.data())] = {type, {}, {}, found.causes};
        out[static_cast<std::size_t>(same - out.data())].causes.flags |= Causes::offline;
        ++unknown_parts_;
      } else if (!found.is_known || !found.shown.empty() || !schema) {
        more.push_back(collected(type, found));
      }
    }
    merge(out, std::move(more));
    merge(out, mocked(out, schema, mock));
    return out;
  }

  /// Reports the required arguments that are null whatever the variables are. A provider refuses
  /// those even in a block without instances.
  void validate(const BlockView& body, SchemaItem schema) {
    Access::for_each_argument(body, [&](std::string_view name, const ValueReader& value) {
      if (schema[name].is_required() && grammar::find_argument(body.row(), name) == nullptr &&
          scope_.module().facts.scope.evaluate(value).value.is_null())
        report_null(schema, schema[name], value, Severity::error);
    });
    for_each_block_in(body, [&](const BlockView& nested) {
      if (nested.row() == grammar::provider_nested_block && schema[nested.type()].is_block())
        validate(nested, schema[nested.type()]);
    });
  }

  /// Returns the mocked attributes that `given` lacks.
  [[nodiscard]] Attributes mocked(const Attributes& given, SchemaItem schema,
                                  const EvaluatedValue& mock) const {
    Attributes out;
    for (std::size_t i = 0; i < mock.size() && grammar::has_keys(mock.kind()); ++i) {
      if (find_attribute(given, mock.key(i)) != nullptr) continue;
      Converted value{mock.elements()[i], {}};
      if (const SchemaItem item = schema[mock.key(i)]) {
        if (!item.is_computed() &&
            (item.is_block() ? !value.value.type().is_sequence() : item.is_nested_attribute()))
          continue;
        value = fitted(value.value, shape_.types().exact(item.type()));
        value.value = ObjectShape::marked(made_up(value.value), item);
      }
      if (value.ok()) out.push_back({mock.key(i), value.value, value.value});
    }
    if (!makes_up_) return out;
    const Attributes mocks = out;
    for (const SchemaItem item : schema.items()) {
      const bool has_blocks = item.is_block() && shape_.types().exact(item.type()).is_collection();
      if ((!item.is_computed() && !has_blocks) || find_attribute(given, item.name()) != nullptr ||
          find_attribute(mocks, item.name()) != nullptr)
        continue;
      const EvaluatedValue value = made_up(shape_.unset(item));
      if (value.is_known())
        out.emplace_back(PlannedAttribute{item.name(), value, value}).is_made_up = true;
    }
    sort_attributes(out);
    return out;
  }

  static void merge(Attributes& sorted, Attributes more) {
    if (more.empty()) return;
    for (PlannedAttribute& attribute : more) sorted.push_back(std::move(attribute));
    sort_attributes(sorted);
  }

  /// Returns the arguments that nested blocks have left out, and that may get a default.
  [[nodiscard]] std::vector<std::string_view> nested_defaults() const {
    return {defaults_.begin(), defaults_.end()};
  }

 private:
  static EvaluatedValue part_for(const EvaluatedValue& mock, std::string_view name) {
    const EvaluatedValue* const found = evaluated_member(mock, name);
    return found == nullptr ? EvaluatedValue() : *found;
  }

  [[nodiscard]] EvaluatedValue made_up(const EvaluatedValue& value) const {
    return makes_up_ ? with_empty_collections(value) : value;
  }

  [[nodiscard]] bool is_stored() const {
    return scope_.site().owner->is_resource() || scope_.site().owner->is_data();
  }

  [[nodiscard]] bool is_in(const grammar::BlockType& row) const {
    return scope_.site().block.row() == row;
  }

  // Arguments.

  void add_argument(Attributes& out, SchemaItem body, SchemaItem item, const ValueReader& source,
                    const EvaluatedValue& mock) {
    Traced given = scope_.evaluate(source);
    if (!given.value.is_wholly_known()) ++unknown_parts_;
    // A provider may take its settings from the environment.
    if (given.value.is_null() && item.is_required() &&
        (is_stored() || is_in(grammar::ephemeral_block)) && !body.is_attribute_as_blocks() &&
        !is_read_later()) {
      // What a provider refuses in a `check` block does not stop the plan.
      report_null(body, item, source,
                  is_in(grammar::scoped_data_block) ? Severity::warning : Severity::error);
    }
    if (item.is_write_only()) return;
    const EvaluatedType& type = shape_.types().constraint(item.type());
    if (given.value.is_null()) {
      if (is_refused(given.value, item.name(), source)) return;
      // In an attribute of any type, a null keeps its type and its marks.
      const bool is_plain =
          given.value.type().is_dynamic() && marks_of(given.value) == EvaluatedMarks::none;
      if (is_plain || !type.is_dynamic() || item.is_computed()) return;
    }
    if (!type.is_dynamic() && scope_.spend(given.value.weight())) {
      Converted result = convert(ObjectShape::marked(given.value, item), type);
      if (!result.ok()) {
        scope_.report(
            {rules::argument_type, result.problem->about(joined({"The value of ", item.name()}))},
            source, ObjectShape::marked(given.value, item));
        given.causes = {Causes::error};
      }
      given.value = std::move(result.value);
    }
    if (body.name() == remote_state_type && !is_read_later())
      check_reader(item.name(), given.value, source);
    EvaluatedValue unset = EvaluatedValue::null();
    if (item.is_nested_attribute()) given.value = with_computed(given.value, item, mock, unset);
    if (is_refused(given.value, item.name(), source)) given = Traced::failed();
    const EvaluatedValue value = ObjectShape::marked(given.value, item);
    out.push_back({item.name(), value, value, std::move(given.causes), std::move(unset)});
  }

  void check_reader(std::string_view name, const EvaluatedValue& value, const ValueReader& source) {
    if (auto problem = check_remote_state(name, value))
      scope_.report(*std::move(problem), source, value);
    const CheckedModule& module = scope_.module().facts.module;
    if (name != grammar::backend_block.name || !value.has_content() ||
        value.as_string() == grammar::cloud_block.name ||
        is_backend(value.as_string(),
                   !module.target() || !module.has(grammar::removed_backends_since)))
      return;
    scope_.report({rules::remote_state, "Invalid backend configuration",
                   joined({"There is no backend ", shown_text(value.as_string(), marks_of(value)),
                           ". Expected a type such as local, s3, gcs or azurerm."})},
                  source, value);
  }

  [[nodiscard]] bool is_read_later() const {
    BlockInstances& own = *scope_.site().owner;
    return own.is_data() && PendingChanges::precede(scope_.plan(), own);
  }

  void report_null(SchemaItem body, SchemaItem item, const ValueReader& source, Severity severity) {
    Finding finding(rules::missing_argument,
                    shape_.may_have_defaults() ? rules::missing_argument.summary
                                               : "Missing Configuration for Required Attribute",
                    joined({body.name(), " requires the argument \"", item.name(),
                            "\", but its value is null."}));
    finding.severity = severity;
    scope_.report(std::move(finding), source);
  }

  /// Reports a value that is ephemeral although the state would keep it, and then returns true.
  bool is_refused(const EvaluatedValue& value, std::string_view name, const ValueReader& source) {
    if (!is_stored() || !is_surely_marked(value, EvaluatedMarks::ephemeral)) return false;
    scope_.report({rules::stored_ephemeral_value,
                   joined({"The argument \"", name,
                           "\" is stored in the state, so its value cannot be ephemeral."})},
                  source, value);
    return true;
  }

  /// Fills in the computed attributes that are not set, in the value of a nested attribute.
  /// @param unset receives the mask for `PlannedAttribute::unset`
  EvaluatedValue with_computed(const EvaluatedValue& value, SchemaItem item,
                               const EvaluatedValue& mock, EvaluatedValue& unset) {
    if (!value.has_content()) return value;
    const bool is_object = value.kind() == EvaluatedKind::object;
    std::vector<EvaluatedValue> parts;
    std::vector<EvaluatedValue> masks(value.size(), EvaluatedValue::null());
    for (std::size_t i = 0; i < value.size(); ++i) {
      EvaluatedValue part = value.elements()[i];
      const SchemaItem inner = is_object ? item[value.key(i)] : item;
      const EvaluatedValue own = is_object ? part_for(mock, value.key(i)) : mock_for(mock, i);
      if (is_object && (inner.is_write_only() || (part.is_null() && inner.is_computed()))) {
        part = made_up(fitted(own, part.type()).value);
        if (!part.is_known() && ObjectShape::is_settable(inner)) masks[i] = {};
      } else if (inner.is_nested_attribute()) {
        part = with_computed(part, inner, own, masks[i]);
      }
      parts.push_back(is_object ? ObjectShape::marked(part, inner) : part);
    }
    const EvaluatedValue result = convert(shaped_like(value, parts), value.type()).value;
    if (result.kind() == EvaluatedKind::set) masks = in_order_of(result, parts, masks);
    if (result.has_content()) unset = shaped_like(result, std::move(masks));
    return with_marks(result, marks_of(value));
  }

  /// Returns the same text for values that agree in their known parts and in what is unknown.
  static std::string key_of(const EvaluatedValue& value) {
    return JsonValue(PlannedJson{value}).json() +
           JsonValue(PlannedJson{value, PlannedJson::Part::unknown}).json();
  }

  /// Returns the masks of `parts` in the order that those have in `set`.
  static std::vector<EvaluatedValue> in_order_of(const EvaluatedValue& set,
                                                 const std::vector<EvaluatedValue>& parts,
                                                 const std::vector<EvaluatedValue>& masks) {
    std::multimap<std::string, EvaluatedValue> all;
    for (std::size_t i = 0; i < parts.size(); ++i) all.emplace(key_of(parts[i]), masks[i]);
    std::vector<EvaluatedValue> out;
    for (const EvaluatedValue& element : set.elements()) {
      const auto [first, last] = all.equal_range(key_of(element));
      out.push_back(first == last ? EvaluatedValue::null() : all.extract(first).mapped());
    }
    return out;
  }

  void add_as_written(Attributes& out, std::string_view name, const ValueReader& source) {
    if (name.ends_with(grammar::write_only_suffix)) return;
    Traced given = is_body_only(source) ? Traced{{}, {Causes::offline}} : scope_.evaluate(source);
    // Only a write-only argument takes an ephemeral value.
    const auto is_write_only = [&](EvaluatedMarks marks) {
      return is_stored() && has_mark(marks, EvaluatedMarks::ephemeral);
    };
    if (given.value.is_null() || is_write_only(marks_of(given.value))) return;
    if (is_write_only(deep_marks_of(given.value))) given.value = {};
    const EvaluatedValue unknown = with_marks(EvaluatedValue(), marks_of(given.value));
    out.push_back({name, given.value, keeps_its_type(given.value) ? given.value : unknown,
                   std::move(given.causes)});
  }

  /// Returns whether a value is the same in every type that it converts to.
  static bool keeps_its_type(const EvaluatedValue& value) {
    if (!value.has_content() || value.kind() != EvaluatedKind::string) return false;
    const std::string& text = value.as_string();
    return !converts_to_number(text) && !converts_to_true(text) && !converts_to_false(text);
  }

  /// Returns whether a JSON value cannot be evaluated as data, because it has a `dynamic` block, a
  /// repeated block type or a comment that looks like a template.
  static bool is_body_only(const ValueReader& value) {
    if (place_of(value).is_data) return false;
    for (const ValueReader element : if_literal(value))
      if (is_body_only(element)) return true;
    std::set<std::string_view> names;
    for (const ObjectMember& member : if_literal(value).members()) {
      const bool is_body = member.value.is_object() || member.value.is_list();
      if (!names.insert(member.name).second || is_body_only(member.value) ||
          (is_body && member.name == grammar::dynamic_block.name) ||
          (member.name == comment_property && member.value.is_expr()))
        return true;
    }
    return false;
  }

  // Nested blocks.

  /// The blocks of one type.
  struct Blocks {
    /// Absent without a schema.
    SchemaItem item{};
    EvaluatedValue mock{};
    bool is_known = true;
    EvaluatedMarks marks = EvaluatedMarks::none;
    Causes causes{};
    std::vector<EvaluatedValue::Member> shown{};
    std::vector<EvaluatedValue::Member> referenced{};
    std::vector<EvaluatedValue::Member> unset{};
    /// Whether the `for_each` of a `dynamic` block is unknown, so that `causes` explains it.
    bool lacks_size = false;
    /// The number of blocks, including equal ones, and the `for_each` that made the last of them.
    std::size_t count = 0;
    ValueReader source{};
    /// For a set, the result of `key_of` for each block whose arguments are all known.
    std::set<std::string> distinct{};

    [[nodiscard]] bool is_set() const noexcept {
      return item && item.nesting() == NestingMode::set;
    }
  };

  void add_block(std::map<std::string_view, Blocks>& types, const BlockView& nested,
                 SchemaItem schema, const EvaluatedValue& mock) {
    const bool is_dynamic = nested.row() == grammar::dynamic_block;
    if (!is_dynamic && nested.row() != grammar::provider_nested_block) return;
    const std::string_view type = is_dynamic ? nested.label(0) : nested.type();
    const SchemaItem item = schema[type];
    if (schema && !item.is_block() && !item.is_attribute_as_blocks()) return;
    Blocks& found = types[type];
    found.item = item;
    found.mock = part_for(mock, type);
    if (is_dynamic) return generate(found, nested);
    found.is_known = found.is_known && (item || nested.label_count() == 0);
    add(found, nested.label(0), nested);
  }

  /// @param marks Those of the collection that generates the block, which its attributes take.
  void add(Blocks& found, std::string_view label, const BlockView& block,
           EvaluatedMarks marks = EvaluatedMarks::none) {
    const EvaluatedValue mock = mock_for(found.mock, found.shown.size());
    ++found.count;
    const std::size_t unknown_before = unknown_parts_;
    const bool has_stack = scope_.plan().findings.has_stack(++depth_, scope_.site());
    Attributes given = has_stack ? attributes(block, found.item, mock) : Attributes();
    --depth_;
    for (PlannedAttribute& attribute : given) {
      found.causes.add(attribute.causes);
      attribute.shown = with_marks(attribute.shown, marks);
      attribute.referenced = with_marks(attribute.referenced, marks);
    }
    std::vector<std::string_view> defaults;
    EvaluatedValue shown = shape_.shown(found.item, given, defaults);
    defaults_.insert(defaults.begin(), defaults.end());
    // A set keeps one of several equal blocks, even if the provider computes a part of each.
    if (found.is_set() && unknown_parts_ == unknown_before && scope_.spend(shown.weight()) &&
        !found.distinct.insert(key_of(shown)).second)
      return;
    found.shown.push_back({std::string(label), std::move(shown)});
    found.referenced.push_back({std::string(label), shape_.referenced(found.item, given)});
    found.unset.push_back({std::string(label), ObjectShape::unset_mask(found.item, given, false)});
  }

  void generate(Blocks& found, const BlockView& dynamic) {
    const ValueReader source = found.source = dynamic.argument("for_each");
    const Traced each = scope_.evaluate(source);
    const EvaluatedValue& all = each.value;
    if (std::optional<Finding> problem = check_dynamic_for_each(all))
      scope_.report(std::move(*problem), source, all);
    // The blocks take the marks of the collection.
    if (all.size() != 0)
      is_refused(with_marks(EvaluatedValue::boolean(true), marks_of(all)), dynamic.label(0),
                 source);
    const bool has_size = all.has_content();
    if (!has_size || !all.has_known_order()) found.causes.add(each.causes);
    found.lacks_size = found.lacks_size || !has_size;
    found.marks = found.marks | marks_of(all);
    found.is_known = found.is_known && has_size && (all.has_known_order() || found.is_set()) &&
                     (found.item || !dynamic.argument("labels").exists());
    // Terraform evaluates each block, even if it cannot be placed among the others.
    bool is_named = has_size;
    for (std::size_t i = 0; is_named && i < all.size(); ++i) {
      scope_.with_iterator(iterator_of(node_of(dynamic)), {iterator_at(all, i), each.causes}, [&] {
        const ValueReader name = if_literal(dynamic.argument("labels"))[0];
        const EvaluatedValue label =
            name.exists() ? convert(scope_.evaluate(name).value, EvaluatedType::string()).value
                          : EvaluatedValue::string("");
        is_named = label.has_content() && scope_.spend(1);
        found.is_known = found.is_known && is_named;
        if (is_named)
          add(found, label.as_string(), dynamic.static_block(grammar::dynamic_content_block.name),
              marks_of(all));
      });
    }
  }

  PlannedAttribute collected(std::string_view type, Blocks& found) {
    PlannedAttribute out{type, {}, {}, std::move(found.causes)};
    if (found.is_known) out.shown = collected(std::move(found.shown), found.item);
    // Even without a schema, a `dynamic` block that generates nothing leaves its blocks unset.
    if (out.shown.is_known())
      out.unset =
          found.count == 0 ? EvaluatedValue() : collected(std::move(found.unset), found.item);
    if (!found.is_known && !found.lacks_size) out.causes.flags |= Causes::offline;
    if (found.is_known && found.item) {
      const EvaluatedValue all = collected(std::move(found.referenced), found.item);
      if (scope_.spend(all.weight()))
        out.referenced = convert(all, shape_.types().exact(found.item.type())).value;
    }
    if (found.is_known) return out;
    ++unknown_parts_;
    std::vector<EvaluatedValue> certain;
    certain.reserve(found.shown.size());
    for (EvaluatedValue::Member& block : found.shown) certain.push_back(std::move(block.value));
    out.shown = with_marks(OpenParts::with_elements(out.shown, std::move(certain)), found.marks);
    return out;
  }

  static EvaluatedValue collected(std::vector<EvaluatedValue::Member> blocks, SchemaItem item) {
    if (item && item.nesting() == NestingMode::map)
      return EvaluatedValue::object(std::move(blocks));
    if (item && !item.type().is_collection()) return blocks.front().value;
    std::vector<EvaluatedValue> elements;
    elements.reserve(blocks.size());
    for (EvaluatedValue::Member& block : blocks) elements.push_back(std::move(block.value));
    return EvaluatedValue::tuple(std::move(elements));
  }

  PlanScope& scope_;
  const ObjectShape& shape_;
  bool makes_up_ = false;
  std::set<std::string_view> defaults_{};
  std::size_t depth_ = 0;
  /// Counts the unknown arguments and nested blocks so far. If it does not grow while a block is
  /// evaluated, only the provider can leave a part of that block unknown.
  std::size_t unknown_parts_ = 0;
};

}  // namespace tfpp::detail
