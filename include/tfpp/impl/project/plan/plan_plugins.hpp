// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/used_providers.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/project/plan/plan_context.hpp>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Warns of the providers and provisioners that Terraform may not find.
class PlanPlugins {
 public:
  static void report_all(PlanContext& plan) {
    PlanPlugins all(plan);
    all.add(plan.root_module);
    for (std::size_t i = 0; i < plan.folders().size(); ++i)
      if (const CheckedModule* const module = plan.folders()[i].module()) all.add(*module);
  }

 private:
  /// Each new one is compared with all others of its provider.
  static constexpr std::size_t most_constraints = 32;

  explicit PlanPlugins(PlanContext& plan) : plan_(plan) {}

  void add(const CheckedModule& module) {
    const ProviderKeys keys(module);
    for_each_version_constraint(
        module.merged(), [&](std::string_view name, const ValueReader& value) {
          add_constraint(module, keys.key({name, {}}), name, text_in(value));
        });
    for (const BlockView& resource : module.merged().resources())
      for (const BlockView& provisioner : resource.blocks(grammar::provisioner_block.name))
        check_provisioner(module, resource, provisioner);
  }

  void add_constraint(const CheckedModule& module, const std::string& key, std::string_view name,
                      std::string_view constraint) {
    std::set<std::string_view>& known = constraints_[key];
    if (known.size() == most_constraints || !known.insert(constraint).second) return;
    std::string all;
    for (const std::string_view one : known) all.append(all.empty() ? "" : ", ") += one;
    if (is_satisfiable(all) || !plan_.findings.is_new("versions of " + key)) return;
    ModuleInstance place{plan_.facts_of(module), {}};
    const std::vector<BlockView>& settings = place.facts.written(grammar::terraform_block);
    const BlockView block = settings.empty() ? module.merged().blocks().front() : settings.front();
    plan_.findings.warn("Conflicting provider versions",
                        joined({"No version of ", name, " satisfies ", quoted_text(all),
                                ", so init fails. Make the constraints of the modules agree."}),
                        place.site(block), part_of(block));
  }

  void check_provisioner(const CheckedModule& module, const BlockView& resource,
                         const BlockView& provisioner) {
    const std::string_view type = provisioner.label(0);
    if (&grammar::provisioner_block_of(type) != &grammar::provisioner_block ||
        !plan_.findings.is_new(joined({"provisioner ", type})))
      return;
    ModuleInstance place{plan_.facts_of(module), {}};
    plan_.findings.warn("Unknown provisioner",
                        joined({"Terraform needs a plugin for ", quoted_text(type),
                                ". It has file, local-exec and remote-exec itself."}),
                        place.site(resource), part_of(provisioner));
  }

  PlanContext& plan_;
  /// By provider.
  std::map<std::string, std::set<std::string_view>> constraints_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
