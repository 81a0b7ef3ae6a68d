// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/tools/plans/nullable_arguments.hpp>
#include <tfpp/impl/tools/plans/object_shape.hpp>
#include <tfpp/impl/tools/plans/plan_context.hpp>
#include <tfpp/impl/tools/plans/planned_json.hpp>
#include <tfpp/impl/tools/plans/reader.hpp>
#include <tfpp/impl/tools/plans/used_provider.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Emits a finished offline plan in the format of `terraform show -json`.
struct PlanWriter {
  PlanContext& plan;
  std::vector<BlockInstances*> resources{};
  std::vector<std::pair<std::string_view, Traced>> outputs{};
  std::vector<CheckResult> checks{};
  bool is_complete = true;
  bool has_errors = false;
  mutable NullableArguments nullable{plan};
  /// The objects that have partly known strings, by address.
  mutable std::map<std::string, EvaluatedValue> with_texts{};

  [[nodiscard]] Plan written() const {
    Plan out = plan_from(JsonValue(*this));
    auto next = out.changes.begin();
    for (const BlockInstances* block : resources) {
      const std::string provider = provider_used_by(*block);
      for (std::size_t i = 0; i < block->list.all.size(); ++i) (next++)->provider = provider;
    }
    for (ResourceChange& change : out.changes) {
      const auto found = with_texts.find(change.address);
      if (found != with_texts.end()) change.evaluated = kept(found->second);
    }
    for (std::size_t i = 0; i < outputs.size(); ++i)
      if (has_partial_text(outputs[i].second.value))
        out.outputs[i].evaluated = kept(outputs[i].second.value);
    return out;
  }

  friend void emit_value(ValueSink& sink, const PlanWriter& writer) {
    sink.begin_object();
    text(sink, "format_version", "1.2");
    sink.key("resource_changes");
    sink.begin_list();
    for (BlockInstances* block : writer.resources) writer.emit_changes(sink, *block);
    sink.end_list();
    sink.key("output_changes");
    sink.begin_object();
    for (const auto& [name, output] : writer.outputs) {
      sink.key(name);
      begin_change(sink, output.value, output.value.is_null() ? "no-op" : "create");
      writer.emit_causes(sink, {{"value", output.value, {}, output.causes}});
      sink.end_object();
    }
    sink.end_object();
    writer.emit_checks(sink);
    flag(sink, "complete", writer.is_complete);
    flag(sink, "errored", writer.has_errors);
    sink.end_object();
  }

 private:
  static bool has_partial_text(const EvaluatedValue& value) {
    if (value.is_wholly_known()) return false;
    return Access::known_content(value) != nullptr ||
           std::ranges::any_of(value.elements(), has_partial_text);
  }

  /// The secrets of another root have lost their marks, so any text may hold one.
  [[nodiscard]] std::shared_ptr<const EvaluatedValue> kept(const EvaluatedValue& value) const {
    return std::make_shared<const EvaluatedValue>(
        plan.inputs.reads_secrets ? with_marks(value, EvaluatedMarks::sensitive) : value);
  }

  static void text(ValueSink& sink, std::string_view key, std::string_view value) {
    sink.key(key);
    sink.text(value, false);
  }
  static void flag(ValueSink& sink, std::string_view key, bool value) {
    sink.key(key);
    sink.boolean(value);
  }
  static void part(ValueSink& sink, std::string_view key, const PlannedJson& value) {
    sink.key(key);
    emit_value(sink, value);
  }
  static void texts(ValueSink& sink, std::string_view key,
                    const std::vector<std::string_view>& all) {
    sink.key(key);
    sink.begin_list();
    for (const std::string_view one : all) sink.text(one, false);
    sink.end_list();
  }

  void emit_changes(ValueSink& sink, BlockInstances& block) const {
    const std::string_view prefix = block.module.prefix;
    const ObjectShape shape(block);

    for (std::size_t i = 0; i < block.list.all.size(); ++i) {
      const Instance& instance = block.list.all[i];
      const bool is_provider = block.block.row() == grammar::provider_block;
      const std::string_view name = is_provider ? alias_of(block.block) : block.block.label(1);
      const std::string address = is_provider && !name.empty()
                                      ? joined({block.site().address(), ".", name, instance.key})
                                      : block.site(i).address();
      sink.begin_object();
      text(sink, "address", address);
      if (!prefix.empty()) text(sink, "module_address", prefix.substr(0, prefix.size() - 1));
      text(sink, "mode", block.is_data() ? "data" : "managed");
      text(sink, "type", block.block.label(0));
      text(sink, "name", name);
      if (!instance.key.empty()) part(sink, "index", {instance.index});
      sink.key("change");
      const PlannedObject& object = plan.planned(block).objects[i];
      if (object.origin == PlannedOrigin::created) {
        std::vector<std::string_view> defaults = object.nested_defaults;
        const EvaluatedValue shown = shape.shown(block.schema, object.attributes, defaults);
        if (has_partial_text(shown)) with_texts.emplace(address, shown);
        begin_change(sink, shown, block.is_data() ? "read" : "create");
        if (!defaults.empty()) texts(sink, defaults_member, defaults);
        const EvaluatedValue unset = ObjectShape::unset_mask(block.schema, object.attributes, true);
        if (!unset.is_wholly_known()) part(sink, unset_member, {unset, PlannedJson::Part::unknown});
        const bool is_known_to_terraform =
            object.is_made_up || (block.is_data() && object.waits != Causes::late);
        emit_causes(sink, object.attributes, is_known_to_terraform ? block.schema : SchemaItem());
        if (const auto names = nullable.of(block, object, shown); !names.empty())
          texts(sink, nullable_member, names);
      } else {
        begin_change(sink, {}, "import");
        texts(sink, not_computed_member, {"*"});
      }
      if (object.origin == PlannedOrigin::imported)
        part(sink, "importing", {EvaluatedValue::object({})});
      if (!block.schema) emit_plain_arguments(sink, block.block);
      flag(sink, offline_member, true);
      sink.end_object();
      sink.end_object();
    }
  }

  static void begin_change(ValueSink& sink, const EvaluatedValue& after, std::string_view action) {
    using enum PlannedJson::Part;
    sink.begin_object();
    texts(sink, "actions", {action});
    sink.key("before");
    sink.null();
    part(sink, "after", {after, known});
    part(sink, "after_unknown", {after, unknown});
    flag(sink, "before_sensitive", false);
    part(sink, "after_sensitive", {after, sensitive});
  }

  /// Returns whether `value` holds a whole object with an argument that may have a default.
  [[nodiscard]] bool has_unset_argument(const EvaluatedValue& value) const {
    for (std::size_t i = 0; i < value.size() && !value.is_wholly_known(); ++i) {
      const EvaluatedValue& element = value.elements()[i];
      if (element.is_known()
              ? has_unset_argument(element)
              : !value.type().is_sequence() && plan.unset_names.contains(value.key(i)))
        return true;
    }
    return false;
  }

  /// @param made_up The schema of an object whose computed values Terraform reads or makes up.
  void emit_causes(ValueSink& sink, const std::vector<PlannedAttribute>& attributes,
                   SchemaItem made_up = {}) const {
    std::vector<std::string_view> not_computed;
    for (const SchemaItem item : made_up.items())
      if (item.is_computed()) not_computed.push_back(item.name());
    for (const PlannedAttribute& one : attributes) {
      if (!one.shown.is_wholly_known() &&
          (one.causes.has(Causes::offline | Causes::may_be_read) ||
           (one.causes.has(Causes::unset) && has_unset_argument(one.shown))))
        not_computed.push_back(one.name);
    }
    if (!not_computed.empty()) texts(sink, not_computed_member, not_computed);
    bool is_open = false;
    for (const PlannedAttribute& attribute : attributes) {
      if (attribute.causes.notes.empty() || attribute.shown.is_wholly_known()) continue;
      if (!std::exchange(is_open, true)) {
        sink.key(causes_member);
        sink.begin_object();
      }
      text(sink, attribute.name, attribute.causes.text());
    }
    if (is_open) sink.end_object();
  }

  /// Emits a mask of the arguments that are not blocks. In JSON, only their names can tell.
  static void emit_plain_arguments(ValueSink& sink, const BlockView& block) {
    sink.key(without_schema_member);
    sink.begin_object();
    Access::for_each_argument(block, [&](std::string_view name, const ValueReader& value) {
      if (place_of(value).is_data || name == "tags" || name == "labels") flag(sink, name, true);
    });
    sink.end_object();
  }

  void emit_checks(ValueSink& sink) const {
    if (checks.empty()) return;
    sink.key("checks");
    sink.begin_list();
    for (const CheckResult& result : checks) {
      sink.begin_object();
      sink.key("address");
      sink.begin_object();
      text(sink, "to_display", result.address);
      sink.end_object();
      text(sink, "status", result.status);
      sink.key("problems");
      sink.begin_list();
      for (const std::string& message : result.problems) {
        sink.begin_object();
        text(sink, "message", message);
        sink.end_object();
      }
      sink.end_list();
      sink.end_object();
    }
    sink.end_list();
  }
};

}  // namespace tfpp::detail
