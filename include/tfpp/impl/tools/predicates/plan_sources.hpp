// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/language/syntax/address/instance_address.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// What the `configuration` of a real plan says about expressions. It lists only their references.
class PlanSources {
 public:
  explicit PlanSources(const Plan& plan) : json_(plan.json) {
    add_module(if_literal(json_)["configuration"]["root_module"], {});
    if (declared_.empty()) return;
    for (const ResourceChange& change : plan.changes)
      if (change.after.is_object()) add_object(change.address, change.after);
    for (const StateResource& resource : plan.prior_state.resources)
      if (resource.is_data) add_object(resource.address, resource.values);
  }

  /// Returns the `expressions` of the block at `address`, if the plan has them.
  [[nodiscard]] ValueReader expressions_of(std::string_view address) const {
    return declaration_of(address)["expressions"];
  }

  /// Returns whether the plan shows a way for an expression in the instance `module` to be null.
  [[nodiscard]] bool may_be_null(const ValueReader& expression, const std::string& module) const {
    for (const ValueReader reference : expression["references"])
      if (may_be_null(text_in(reference), module.empty() ? "" : module + '.')) return true;
    return expression["references"].empty();
  }

 private:
  [[nodiscard]] bool may_be_null(std::string_view reference, const std::string& prefix) const {
    if (reference.starts_with("var.") || reference.starts_with("local.") ||
        reference.starts_with("each.value"))
      return true;
    // `try` and `one` give null for an instance that does not exist.
    const std::string address = joined({prefix, reference});
    if (declaration_of(address).exists()) return !objects_.contains(address);
    const std::string owner = address.substr(0, address.rfind('.'));
    const std::string name = address.substr(address.rfind('.') + 1);
    if (const ValueReader output = declaration_of(owner)["module"]["outputs"][name];
        output.exists())
      return may_be_null(output["expression"], owner);
    const auto object = objects_.find(owner);
    return object != objects_.end() && if_literal(object->second)[name].exists() &&
           if_literal(object->second)[name].is_null();
  }

  [[nodiscard]] ValueReader declaration_of(std::string_view address) const {
    const auto parsed = declared_.empty() ? std::nullopt : InstanceAddress::parse(address);
    const auto found = parsed ? declared_.find(parsed->without_keys().text()) : declared_.end();
    return found == declared_.end() ? ValueReader() : found->second;
  }

  void add_module(const ValueReader& module, const std::string& prefix) {
    for (const ValueReader resource : module["resources"])
      declared_.emplace(prefix + string_in(resource, "address"), resource);
    for (const ObjectMember& call : module["module_calls"].members()) {
      declared_.emplace(joined({prefix, "module.", call.name}), call.value);
      add_module(call.value["module"], joined({prefix, "module.", call.name, "."}));
    }
  }

  void add_object(const std::string& address, const JsonValue& values) {
    objects_.emplace(address, values);
    for (std::size_t end = 0; (end = address.find_first_of(".[", end + 1)) != std::string::npos;)
      objects_.try_emplace(address.substr(0, end));
  }

  JsonValue json_;
  /// The resources and module calls, by their addresses without keys.
  std::map<std::string, ValueReader, std::less<>> declared_{};
  /// The instances that exist after the plan, and the starts of their addresses.
  std::map<std::string, JsonValue, std::less<>> objects_{};
};

}  // namespace tfpp::detail
