// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/features/testing/partial_json.hpp>
#include <tfpp/impl/features/testing/tested_value.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/predicates/configured.hpp>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string_view>
#include <vector>

/// Combines the values of a plan with their masks, for the matchers.
namespace tfpp::detail {

inline bool marks_whole(const ValueReader& mask) {
  return mask.kind() == ValueKind::boolean && mask.as_bool();
}

inline std::map<std::string_view, ValueReader> members_by_name(const ValueReader& object) {
  std::map<std::string_view, ValueReader> out;
  for (const ObjectMember& member : object.members()) out.emplace(member.name, member.value);
  return out;
}

/// Calls `f(part)`, in order, for each part of `value` where `mask` is true. A mask that does not
/// have the shape of the value marks all of it.
template <class F>
void for_each_marked(const ValueReader& value, const ValueReader& mask, const F& f) {
  if (!value.exists() || (!marks_whole(mask) && if_literal(mask).empty())) return;
  if (mask.is_list() && value.is_list()) {
    auto inner = mask.begin();
    for (const ValueReader element : value)
      if (inner != mask.end()) for_each_marked(element, *inner++, f);
  } else if (mask.is_object() && value.is_object()) {
    auto masks = members_by_name(mask);
    for (const ObjectMember& member : value.members())
      for_each_marked(member.value, masks[member.name], f);
  } else if (marks_any(mask)) {
    f(value);
  }
}

/// Emits a value with the placeholder wherever `unknown` is true.
struct WithUnknowns {
  ValueReader known;
  ValueReader unknown;

  friend void emit_value(ValueSink& sink, const WithUnknowns& both) {
    const auto& [value, mask] = both;
    if (mask.is_list() && value.is_list()) {
      sink.begin_list();
      auto inner = mask.begin();
      for (const ValueReader element : value)
        emit_value(sink, WithUnknowns{element, inner == mask.end() ? ValueReader() : *inner++});
      return sink.end_list();
    }
    if (!mask.is_object() || !value.is_object())
      return marks_any(mask) ? sink.expression({unknown_placeholder}) : sink.value(value);
    sink.begin_object();
    auto masks = members_by_name(mask);
    for (const ObjectMember& member : value.members()) {
      sink.key(member.name);
      emit_value(sink, WithUnknowns{member.value, masks[member.name]});
      masks.erase(member.name);
    }
    for (const auto& [name, inner] : masks) {
      if (!marks_any(inner)) continue;
      sink.key(name);
      sink.expression({unknown_placeholder});
    }
    sink.end_object();
  }
};

/// The object that the expectations about a change apply to.
class ChangedObject {
 public:
  /// @param is_gone whether to present the object before the change
  ChangedObject(const ResourceChange& change, SchemaItem schema, const PlanSources& sources,
                bool is_gone)
      : value_(is_gone ? WithUnknowns{view(change.before), {}}
                       : WithUnknowns{view(change.after), view(change.after_unknown)}),
        schema_(schema) {
    const ValueReader value(node_of(value_), {});
    const ValueReader details = if_literal(change.json)["change"];
    mark(marks_.sensitive, is_gone ? change.before_sensitive : change.after_sensitive);
    read_causes(details);
    read_texts(node_of(value_), change.evaluated);
    marks_.is_resource = true;
    marks_.is_offline = details[offline_member].exists();
    if (!marks_.is_offline) {
      ConfiguredParts(sources, change.module_address, marks_)
          .mark(value, is_gone ? ValueReader() : sources.expressions_of(change.address), schema);
      return;
    }
    mark(marks_.unset, details[unset_member]);
    std::set<std::string_view> nullable;
    for (const ValueReader name : details[nullable_member]) nullable.insert(text_in(name));
    if (!nullable.empty()) mark_nullable(value, nullable);
    for (const ValueReader name : details[defaults_member])
      marks_.defaults.push_back(text_in(name));
    marks_.lacks_schema = details[without_schema_member].exists();
    mark(marks_.plain, details[without_schema_member]);
    // The values have not been converted.
    if (marks_.lacks_schema) schema_ = {};
  }
  /// Presents an output as an object with the members `value` and `sensitive`.
  explicit ChangedObject(const OutputChange& output)
      : value_({{"value", WithUnknowns{view(output.after), view(output.after_unknown)}},
                {"sensitive", output.sensitive}}) {
    read_causes(if_literal(output.json));
    const ValueReader both(node_of(value_), {});
    // Terraform keeps no output that is null.
    if (both["value"].is_null()) marks_.unset.push_back(node_of(both["value"]));
    if (output.sensitive) {
      marks_.sensitive.push_back(node_of(both["value"]));
    } else {
      marks_.unsure.push_back(node_of(both["sensitive"]));
    }
    read_texts(node_of(both["value"]), output.evaluated);
  }
  ChangedObject(const ChangedObject&) = delete;
  ChangedObject& operator=(const ChangedObject&) = delete;
  ~ChangedObject() = default;

  [[nodiscard]] TestedValue place() const { return {node_of(value_), marks_, schema_}; }

  [[nodiscard]] bool is_offline() const noexcept { return marks_.is_offline; }
  /// Returns an object that says why attributes are unknown. Only offline plans have one.
  [[nodiscard]] const ValueReader& causes() const noexcept { return causes_; }

 private:
  static const ValueReader& view(const JsonValue& value) noexcept { return value; }

  void mark(std::vector<ValueRef>& nodes, const ValueReader& mask) const {
    for_each_marked(ValueReader(node_of(value_), {}), mask,
                    [&](const ValueReader& part) { nodes.push_back(node_of(part)); });
  }

  void mark_nullable(const ValueReader& value, const std::set<std::string_view>& names) {
    for (const ValueReader element : if_literal(value)) mark_nullable(element, names);
    for (const ObjectMember& member : if_literal(value).members()) {
      if (member.value.is_expr() && names.contains(member.name))
        marks_.unsure.push_back(node_of(member.value));
      mark_nullable(member.value, names);
    }
  }

  void read_texts(ValueRef node, const std::shared_ptr<const EvaluatedValue>& evaluated) {
    if (evaluated != nullptr) mark_texts(marks_, node, *evaluated);
  }

  void read_causes(const ValueReader& details) {
    causes_ = details[causes_member];
    for (const ValueReader name : details[not_computed_member]) {
      if (const ValueRef node =
              node_of(value_).is_object() ? node_of(value_).member(text_in(name)) : ValueRef())
        marks_.not_computed.push_back(node);
    }
    std::ranges::sort(marks_.not_computed);
  }

  Value value_;
  SchemaItem schema_{};
  ValueReader causes_{};
  PlanMarks marks_{};
};

}  // namespace tfpp::detail
