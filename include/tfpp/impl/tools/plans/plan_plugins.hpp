// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/tools/plans/plan_context.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Warns of the versions and provisioners that Terraform may not find.
class PlanPlugins {
 public:
  static void report_all(PlanContext& plan) {
    PlanPlugins all(plan);
    all.add(plan.root_module);
    for (std::size_t i = 0; i < plan.folders().size(); ++i)
      if (const CheckedModule* const module = plan.folders()[i].module()) all.add(*module);
    for (const auto& entry : all.constraints_)
      all.check_versions(entry.second, Constrained::provider);
    all.check_versions(all.core_, Constrained::terraform);
  }

 private:
  /// The version constraints of one program, and the last module that adds one.
  struct Constraints {
    std::set<std::string_view> all{};
    const CheckedModule* module = nullptr;
    std::string_view name{};

    void add(const CheckedModule& from, std::string_view subject, std::string_view constraint) {
      if (!all.insert(constraint).second) return;
      module = &from;
      name = subject;
    }
  };

  explicit PlanPlugins(PlanContext& plan) : plan_(plan) {}

  void add(const CheckedModule& module) {
    for_each_version_constraint(
        module.merged(), [&](std::string_view name, const ValueReader& value) {
          constraints_[module.provider_key({name, {}}).source].add(module, name, text_in(value));
        });
    for (const BlockView& block : module.merged().blocks(grammar::terraform_block.name)) {
      const std::string_view constraint = text_in(block.argument("required_version"));
      if (!constraint.empty() &&
          !(module.target() && module.has(grammar::required_version_ignored_since)))
        core_.add(module, "Terraform", constraint);
    }
    for (const BlockView& resource : module.merged().resources())
      for (const BlockView& provisioner : resource.static_blocks(grammar::provisioner_block.name))
        check_provisioner(module, resource, provisioner);
  }

  void check_versions(const Constraints& known, Constrained subject) {
    std::string all;
    for (const std::string_view one : known.all) all.append(all.empty() ? "" : ", ") += one;
    if (known.module == nullptr || is_satisfiable(all, subject)) return;
    const CheckedModule& module = *known.module;
    ModuleInstance place{plan_.facts_of(module), {}};
    const std::vector<BlockView>& settings = place.facts.written(grammar::terraform_block);
    const BlockView block = settings.empty() ? module.merged().blocks().front() : settings.front();
    plan_.findings.warn("Conflicting version constraints",
                        joined({"No version of ", known.name, " satisfies ", quoted_text(all),
                                ", so init fails. Make the constraints of the modules agree."}),
                        place.site(block), part_of(block));
  }

  void check_provisioner(const CheckedModule& module, const BlockView& resource,
                         const BlockView& provisioner) {
    const std::string_view type = provisioner.label(0);
    if (grammar::provisioner_block_of(type) != grammar::provisioner_block ||
        !plan_.findings.is_new(joined({"provisioner ", type})))
      return;
    ModuleInstance place{plan_.facts_of(module), {}};
    plan_.findings.warn("Unknown provisioner",
                        joined({"Terraform needs a plugin for ", quoted_text(type),
                                ". It has file, local-exec and remote-exec itself."}),
                        place.site(resource), part_of(provisioner));
  }

  PlanContext& plan_;
  Constraints core_{};
  /// By provider.
  std::map<std::string, Constraints> constraints_{};
};

}  // namespace tfpp::detail
