// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/plan/values.hpp>

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Reads plans and states in any version of their format. For compatibility with later versions, a
/// member that is missing or has an unexpected type counts as empty.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Converts an action list, such as `["delete", "create"]`.
inline ChangeAction action_in(const ValueReader& change) {
  constexpr std::pair<std::string_view, ChangeAction> actions[] = {
      {R"(["no-op"])", ChangeAction::no_op},
      {R"(["create"])", ChangeAction::create},
      {R"(["read"])", ChangeAction::read},
      {R"(["update"])", ChangeAction::update},
      {R"(["delete"])", ChangeAction::destroy},
      {R"(["delete","create"])", ChangeAction::replace},
      {R"(["create","delete"])", ChangeAction::replace},
      {R"(["forget"])", ChangeAction::forget},
  };
  const std::string list = change["actions"] ? change["actions"].json() : "";
  for (const auto& [text, action] : actions)
    if (text == list) return action;
  return ChangeAction::other;
}

/// Returns whether a mask such as `after_sensitive` marks any part.
inline bool marks_any(const ValueReader& mask) {
  bool any = mask.kind() == ValueKind::boolean && mask.as_bool();
  for (const ValueReader element : mask) any = any || marks_any(element);
  for (const ObjectMember& member : mask.members()) any = any || marks_any(member.value);
  return any;
}

inline std::vector<ResourceChange> changes_from(const JsonValue& plan, std::string_view list) {
  std::vector<ResourceChange> changes;
  for (const ValueReader json : plan[list]) {
    const ValueReader change = json["change"];
    const auto part = [&](std::string_view name) { return plan.share(change[name], name); };
    changes.push_back({.address = string_in(json, "address"),
                       .previous_address = string_in(json, "previous_address"),
                       .module_address = string_in(json, "module_address"),
                       .is_data = string_in(json, "mode") == "data",
                       .type = string_in(json, "type"),
                       .name = string_in(json, "name"),
                       .index = plan.share(json["index"], "index"),
                       .action = action_in(change),
                       .reason = string_in(json, "action_reason"),
                       .before = part("before"),
                       .after = part("after"),
                       .after_unknown = part("after_unknown"),
                       .before_sensitive = part("before_sensitive"),
                       .after_sensitive = part("after_sensitive"),
                       .replace_paths = part("replace_paths"),
                       .import_id = string_in(change["importing"], "id"),
                       .json = plan.share(json)});
  }
  return changes;
}

inline std::vector<CheckResult> checks_from(const ValueReader& json) {
  std::vector<CheckResult> checks;
  const auto add = [&](const ValueReader& result) {
    checks.push_back({string_in(result["address"], "to_display"), string_in(result, "status")});
    for (const ValueReader problem : result["problems"])
      checks.back().problems.push_back(string_in(problem, "message"));
  };
  for (const ValueReader check : json["checks"]) {
    if (check["instances"].empty()) add(check);
    for (const ValueReader instance : check["instances"]) add(instance);
  }
  // Terraform 1.2 has this list instead, with one element for each condition.
  if (!checks.empty()) return checks;
  for (const ValueReader condition : json["condition_results"]) {
    const bool fails = !is_true_in(condition, "result") && !is_true_in(condition, "unknown");
    checks.push_back({string_in(condition, "address"), fails ? "fail"
                                                       : is_true_in(condition, "unknown")
                                                           ? "unknown"
                                                           : "pass"});
    if (fails) checks.back().problems.push_back(string_in(condition, "error_message"));
  }
  return checks;
}

/// @param outputs The output of `terraform output -json`, or the same part of a state.
inline OutputValues outputs_from(const JsonValue& outputs) {
  OutputValues out;
  for (const ObjectMember& output : outputs.members()) {
    out.emplace(output.name, OutputValue{outputs.share(output.value["value"], output.name),
                                         outputs.share(output.value["type"]),
                                         is_true_in(output.value, "sensitive")});
  }
  return out;
}

/// Adds the resources of a module and its descendants to `state`.
inline void add_module(State& state, const ValueReader& module) {
  const std::string module_address = string_in(module, "address");
  for (const ValueReader resource : module["resources"]) {
    std::string address = string_in(resource, "address");
    // Before Terraform 0.13, the address lacked its module and its instance key.
    if (!module_address.empty() && !address.starts_with("module."))
      address = joined({module_address, ".", address});
    if (resource["index"] && !address.ends_with(']'))
      address += joined({"[", resource["index"].json(), "]"});
    state.resources.push_back({std::move(address), module_address,
                               string_in(resource, "mode") == "data", string_in(resource, "type"),
                               string_in(resource, "name"),
                               state.json.share(resource["values"], "values"),
                               state.json.share(resource["sensitive_values"])});
  }
  for (const ValueReader child : module["child_modules"]) add_module(state, child);
}

inline State state_from(const JsonValue& json) {
  State state{.outputs = outputs_from(json.share(json["values"]["outputs"])),
              .checks = checks_from(json),
              .json = json};
  add_module(state, json["values"]["root_module"]);
  return state;
}

inline Plan plan_from(const JsonValue& json) {
  Plan plan{.ok = !is_true_in(json, "errored"),
            .is_complete = !json["complete"] || is_true_in(json, "complete"),
            .changes = changes_from(json, "resource_changes"),
            .drift = changes_from(json, "resource_drift"),
            .checks = checks_from(json),
            .prior_state = state_from(json.share(json["prior_state"])),
            .json = json};
  for (const ObjectMember& output : json["output_changes"].members()) {
    const auto part = [&](std::string_view name) {
      return json.share(output.value[name], output.name);
    };
    plan.outputs.push_back({std::string(output.name), action_in(output.value),
                            marks_any(output.value["after_sensitive"]), part("before"),
                            part("after"), part("after_unknown")});
    plan.has_changes = plan.has_changes || plan.outputs.back().action != ChangeAction::no_op;
  }
  for (const ResourceChange& change : plan.changes) {
    plan.has_changes = plan.has_changes || change.action != ChangeAction::no_op ||
                       !change.previous_address.empty() || change.json["change"]["importing"];
  }
  return plan;
}

/// Returns whether `json` has one of these members. Otherwise reports that it is not `what`.
inline bool is_document_with(const JsonValue& json, std::initializer_list<std::string_view> members,
                             std::string_view what, const std::string& name,
                             Diagnostics& diagnostics) {
  if (!json) return false;
  if (std::any_of(members.begin(), members.end(),
                  [&](std::string_view one) { return json[one].exists(); }))
    return true;
  diagnostics.add(diagnostic_for_path({rules::wrong_json_type, "Unexpected JSON document",
                                       joined({"Expected the output of ", what, "."})},
                                      name));
  return false;
}

inline Plan checked_plan(const JsonValue& json, const std::string& name, Diagnostics diagnostics) {
  if (is_document_with(
          json,
          {"planned_values", "resource_changes", "output_changes", "configuration", "errored"},
          "terraform show -json PLAN", name, diagnostics))
    return plan_from(json);
  return {.diagnostics = std::move(diagnostics)};
}

inline State checked_state(const JsonValue& json, const std::string& name,
                           Diagnostics diagnostics) {
  // An empty state has nothing but its version.
  const bool is_empty =
      json.size() <= 2 && !json["provider_schemas"] && !json["function_signatures"];
  if (is_document_with(json, {is_empty ? "format_version" : "values", "values"},
                       "terraform show -json", name, diagnostics))
    return state_from(json);
  return {.diagnostics = std::move(diagnostics)};
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
