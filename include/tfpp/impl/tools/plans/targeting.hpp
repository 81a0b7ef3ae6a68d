// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// Finds the traces of `-target` and `-exclude` in a plan that has no `complete`.
///
/// A resource block without any change is no such trace: `enabled = false` and
/// `for_each = toset([])` give the same JSON.
namespace tfpp::detail {

/// Returns whether a plan has no change for an object of its state, although it has others.
inline bool skips_objects(const Plan& plan) {
  std::set<std::string_view> planned;
  for (const ResourceChange& change : plan.changes)
    planned.insert({change.address, change.previous_address});
  const std::vector<StateResource>& objects = plan.prior_state.resources;
  return !planned.empty() && std::ranges::any_of(objects, [&](const StateResource& object) {
    return !object.is_data && !planned.contains(object.address);
  });
}

/// Returns whether the change is for an instance that the configuration declares.
inline bool keeps_object(const ResourceChange& change) {
  return !change.is_data && change.deposed.empty() && !change.after.is_null() &&
         change.action != ChangeAction::destroy && change.action != ChangeAction::forget;
}

/// Returns whether the plan may come from `-destroy`, which skips most of the configuration.
inline bool may_be_destroy_plan(const Plan& plan) {
  if (!if_literal(plan.json)["planned_values"]["outputs"].empty()) return false;
  if (!plan.changes.empty()) return std::ranges::none_of(plan.changes, keeps_object);
  const std::vector<StateResource>& objects = plan.prior_state.resources;
  return std::ranges::all_of(objects, [](const StateResource& object) { return object.is_data; });
}

/// Returns whether an output of the root module has no change, not even a no-op.
inline bool skips_outputs(const Plan& plan) {
  std::set<std::string_view> planned;
  for (const OutputChange& change : plan.outputs) planned.insert(change.name);
  for (const ObjectMember& output :
       if_literal(plan.json)["configuration"]["root_module"]["outputs"].members())
    if (!planned.contains(output.name)) return true;
  return false;
}

/// Returns whether a resource of the root module has conditions, and was never expanded.
inline bool skips_conditions(const Plan& plan) {
  bool skips = false;
  for (const ValueReader check : if_literal(plan.json)["checks"]) {
    const ValueReader address = check["address"];
    skips = skips || (string_in(address, "kind") == "resource" &&
                      string_in(address, "mode") == "managed" && !address["module"].exists() &&
                      string_in(check, "status") == "unknown" && check["instances"].empty());
  }
  return skips;
}

/// The numbers of instances of the resources of a module, by `type.name`.
using InstanceCounts = std::map<std::string, std::size_t>;

/// Adds the instances that a constant `count` or `for_each` declares in `module` and below.
inline void add_constant_counts(std::map<std::string, InstanceCounts>& out,
                                const std::string& address, const ValueReader& module) {
  for (const ValueReader resource : module["resources"]) {
    const std::size_t count = (std::max)(count_in(resource["count_expression"], "constant_value"),
                                         resource["for_each_expression"]["constant_value"].size());
    if (count != 0 && string_in(resource, "mode") == "managed")
      out[address][joined({string_in(resource, "type"), ".", string_in(resource, "name")})] = count;
  }
  for (const ObjectMember& call : module["module_calls"].members()) {
    add_constant_counts(out, joined({address, address.empty() ? "" : ".", "module.", call.name}),
                        call.value["module"]);
  }
}

/// Returns whether a resource has fewer instances than its constant `count` or `for_each`, or than
/// its highest index implies. Looks only at modules that have a change, as others may be disabled.
inline bool skips_instances(const Plan& plan) {
  std::map<std::string, InstanceCounts> planned;
  const auto count_of = [&](const ResourceChange& change) -> std::size_t& {
    return planned[change.module_address][joined({change.type, ".", change.name})];
  };
  for (const ResourceChange& change : plan.changes)
    if (keeps_object(change)) ++count_of(change);
  if (planned.empty()) return false;
  for (const ResourceChange& change : plan.changes) {
    if (keeps_object(change) && change.index.kind() == ValueKind::number &&
        count_in(change.json, "index") >= count_of(change))
      return true;
  }
  planned.try_emplace("");
  std::map<std::string, InstanceCounts> declared;
  add_constant_counts(declared, "", if_literal(plan.json)["configuration"]["root_module"]);
  if (declared.empty()) return false;
  for (auto& [module, counts] : planned) {
    const auto parsed = InstanceAddress::parse(module);
    for (const auto& [name, count] : declared[parsed ? parsed->without_keys().text() : module])
      if (counts[name] < count) return true;
  }
  return false;
}

/// Returns whether the plan lacks something that a complete plan would have.
inline bool shows_targeting(const Plan& plan) {
  if (skips_objects(plan) || skips_instances(plan)) return true;
  // Only from version 1 of the format on is it certain that each output has a change.
  return string_in(plan.json, "format_version").starts_with("1.") && !may_be_destroy_plan(plan) &&
         (skips_outputs(plan) || skips_conditions(plan));
}

}  // namespace tfpp::detail
