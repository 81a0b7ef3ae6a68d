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
#include <utility>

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
  static constexpr std::size_t most_constraints = 64;

  explicit PlanPlugins(PlanContext& plan) : plan_(plan) {}

  void add(const CheckedModule& module) {
    const ProviderKeys keys(module);
    for_each_version_constraint(module.merged(),
                                [&](std::string_view name, const ValueReader& value) {
                                  add_constraint(keys.key({name, {}}), name, value);
                                });
    for (const BlockView& resource : module.merged().resources())
      for (const BlockView& provisioner : resource.blocks(grammar::provisioner_block.name))
        check_provisioner(provisioner);
  }

  void add_constraint(const std::string& key, std::string_view name, const ValueReader& value) {
    std::set<std::string_view>& known = constraints_[key];
    if (known.size() == most_constraints || !known.insert(text_in(value)).second) return;
    std::string all;
    for (const std::string_view one : known) all.append(all.empty() ? "" : ", ") += one;
    if (is_satisfiable(all) || !plan_.findings.is_new("versions of " + key)) return;
    warn("Conflicting provider versions",
         joined({"No version of ", name, " satisfies ", quoted_text(all),
                 ", so init fails. Make the constraints of the modules agree."}),
         part_of(value));
  }

  void check_provisioner(const BlockView& provisioner) {
    const std::string_view type = provisioner.label(0);
    if (&grammar::provisioner_block_of(type) != &grammar::provisioner_block ||
        !plan_.findings.is_new(joined({"provisioner ", type})))
      return;
    warn("Unknown provisioner",
         joined({"Terraform needs a plugin for ", quoted_text(type),
                 ". It has file, local-exec and remote-exec itself."}),
         part_of(provisioner));
  }

  void warn(std::string_view summary, std::string detail, const DocumentPart& part) {
    plan_.findings.warn(summary, std::move(detail), plan_.root().site({}), part);
  }

  PlanContext& plan_;
  /// By provider.
  std::map<std::string, std::set<std::string_view>> constraints_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
