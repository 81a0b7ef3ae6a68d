// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/tools/plans/reader.hpp>
#include <tfpp/impl/tools/plans/targeting.hpp>

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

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
      {R"(["create","forget"])", ChangeAction::replace},
      {R"(["forget","create"])", ChangeAction::replace},
      {R"(["forget"])", ChangeAction::forget},
  };
  const std::string list = change["actions"].exists() ? change["actions"].json() : "";
  for (const auto& [text, action] : actions)
    if (text == list) return action;
  return ChangeAction::other;
}

/// OpenTofu lists ephemeral resources, although they are neither stored nor changed.
inline bool is_ephemeral_entry(const ValueReader& resource) {
  return string_in(resource, "mode") == "ephemeral";
}

inline Diagnostic unexpected_document(std::string detail, const std::string& name) {
  return diagnostic_for_path(
      {rules::wrong_json_type, "Unexpected JSON document", std::move(detail)}, name);
}

/// Returns an error if the major version of the format is unknown.
inline Diagnostics check_format_version(const ValueReader& json, const std::string& name) {
  Diagnostics problems;
  const std::string version = string_in(json, "format_version");
  const std::string major = version.substr(0, version.find('.'));
  if (!json["format_version"].exists() || major == "0" || major == "1") return problems;
  constexpr std::size_t longest = 20;
  problems.add(diagnostic_for_path(
      {rules::wrong_json_type, "Unsupported format version",
       joined({"format_version is ",
               text::printable(json["format_version"].json().substr(0, longest)),
               ", but tfpp reads only \"0.x\" and \"1.x\". Use a newer tfpp."})},
      name));
  return problems;
}

/// Adds the provider configuration of each block in the `configuration` of a module.
inline void add_providers(std::map<std::string, std::string>& out, const ValueReader& module,
                          const std::string& prefix) {
  for (const ValueReader resource : module["resources"]) {
    std::string& key = out[prefix + string_in(resource, "address")] =
        string_in(resource, "provider_config_key");
    std::ranges::replace(key, ':', '.');
  }
  for (const ObjectMember& call : module["module_calls"].members())
    add_providers(out, call.value["module"], joined({prefix, "module.", call.name, "."}));
}

inline std::vector<ResourceChange> changes_from(const JsonValue& plan, std::string_view list) {
  std::map<std::string, std::string> providers;
  add_providers(providers, plan["configuration"]["root_module"], {});
  std::vector<ResourceChange> changes;
  for (const ValueReader json : plan[list]) {
    if (is_ephemeral_entry(json)) continue;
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
                       .json = plan.share(json),
                       .deposed = string_in(json, "deposed"),
                       .is_import = !change["importing"].is_null()});
    changes.back().forgets_old = changes.back().action == ChangeAction::replace &&
                                 change["actions"].json().find("forget") != std::string::npos;
    if (const auto address =
            providers.empty() ? std::nullopt : InstanceAddress::parse(changes.back().address))
      changes.back().provider = providers[address->without_keys().text()];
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

TFPP_INLINE OutputValues outputs_from(const JsonValue& outputs) {
  OutputValues out;
  for (const ObjectMember& output : if_literal(outputs).members()) {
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
    if (is_ephemeral_entry(resource)) continue;
    std::string address = string_in(resource, "address");
    // Before Terraform 0.13, the address lacked its module and its instance key.
    if (!module_address.empty() && !address.starts_with("module."))
      address = joined({module_address, ".", address});
    if (resource["index"].exists() && !address.ends_with(']'))
      address += joined({"[", resource["index"].json(), "]"});
    state.resources.push_back(
        {std::move(address), module_address, string_in(resource, "mode") == "data",
         string_in(resource, "type"), string_in(resource, "name"),
         state.json.share(resource["values"], "values"),
         state.json.share(resource["sensitive_values"]), string_in(resource, "deposed_key")});
  }
  for (const ValueReader child : module["child_modules"]) add_module(state, child);
}

TFPP_INLINE State state_from(const JsonValue& json, const std::string& name) {
  if (Diagnostics problems = check_format_version(json, name); !problems.empty())
    return {.diagnostics = std::move(problems)};
  State state{.outputs = outputs_from(json.share(json["values"]["outputs"])),
              .checks = checks_from(json),
              .json = json.share(json)};
  add_module(state, json["values"]["root_module"]);
  return state;
}

TFPP_INLINE Plan plan_from(const JsonValue& json, const std::string& name) {
  Diagnostics problems = check_format_version(json, name);
  if (!json["resource_changes"].is_null() && !json["resource_changes"].is_list())
    problems.add(unexpected_document("Expected a list in resource_changes.", name));
  if (!problems.empty()) return {.diagnostics = std::move(problems)};
  Plan plan{.ok = !is_true_in(json, "errored"),
            .changes = changes_from(json, "resource_changes"),
            .drift = changes_from(json, "resource_drift"),
            .checks = checks_from(json),
            .prior_state = state_from(of_any_shape(json.share(json["prior_state"]))),
            .json = json.share(json)};
  for (const ObjectMember& output : json["output_changes"].members()) {
    const auto part = [&](std::string_view member) {
      return json.share(output.value[member], output.name);
    };
    const bool is_sensitive =
        marks_any(output.value["before_sensitive"]) || marks_any(output.value["after_sensitive"]);
    plan.outputs.push_back({std::string(output.name), action_in(output.value), is_sensitive,
                            part("before"), part("after"), part("after_unknown")});
    plan.outputs.back().json = json.share(output.value, output.name);
  }
  for (const ValueReader invocation : json["action_invocations"])
    plan.invocations.push_back(string_in(invocation, "address"));
  plan.is_complete =
      json["deferred_changes"].empty() &&
      (json["complete"].exists() ? is_true_in(json, "complete") : !shows_targeting(plan));
  // Without `applyable`, drift in a plan that has no changes is taken for a refresh-only plan.
  plan.has_changes = json["applyable"].exists() ? is_true_in(json, "applyable")
                                                : plan.changes.empty() && !plan.drift.empty();
  plan.has_changes = plan.has_changes || !lines_of(plan, true).empty();
  return plan;
}

/// Returns whether `json` has one of these members. Otherwise reports that it is not `what`.
inline bool is_document_with(const JsonValue& json, std::initializer_list<std::string_view> members,
                             std::string_view what, const std::string& name,
                             Diagnostics& diagnostics) {
  if (!json.exists()) return false;
  if (std::any_of(members.begin(), members.end(),
                  [&](std::string_view one) { return json[one].exists(); }))
    return true;
  Diagnostics other_version = check_format_version(json, name);
  if (other_version.empty())
    diagnostics.add(unexpected_document(joined({"Expected the output of ", what, "."}), name));
  diagnostics.add(std::move(other_version));
  return false;
}

TFPP_INLINE Plan checked_plan(const JsonValue& json, const std::string& name,
                              Diagnostics diagnostics) {
  if (is_document_with(
          json,
          {"planned_values", "resource_changes", "output_changes", "configuration", "errored"},
          "terraform show -json PLAN", name, diagnostics))
    return plan_from(json, name);
  return {.diagnostics = std::move(diagnostics)};
}

TFPP_INLINE State checked_state(const JsonValue& json, const std::string& name,
                                Diagnostics diagnostics) {
  // An empty state has nothing but its version.
  const bool is_empty = json.size() <= 2 && !json["provider_schemas"].exists() &&
                        !json["function_signatures"].exists();
  if (is_document_with(json, {is_empty ? "format_version" : "values", "values"},
                       "terraform show -json", name, diagnostics))
    return state_from(json, name);
  return {.diagnostics = std::move(diagnostics)};
}

TFPP_INLINE State checked_outputs(const JsonValue& json, Diagnostics diagnostics) {
  for (const ObjectMember& output : json.members()) {
    if (output.value["value"].exists() || output.value["sensitive"].exists()) continue;
    diagnostics.add(unexpected_document("Expected the output of terraform output -json.", {}));
    return {.diagnostics = std::move(diagnostics)};
  }
  return {.outputs = outputs_from(json),
          .diagnostics = std::move(diagnostics),
          .json = json.share(json)};
}

}  // namespace tfpp::detail
