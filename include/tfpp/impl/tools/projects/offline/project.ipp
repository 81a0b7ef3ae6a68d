// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/project.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/tools/plans/offline_session.hpp>
#include <tfpp/impl/tools/projects/lone_folder.hpp>
#include <tfpp/impl/tools/projects/offline/combined_plan.hpp>

#include <utility>

/// Plans a project, or one of its folders, without Terraform.
namespace tfpp {

TFPP_INLINE Plan detail::plan_alone(const FolderContent& folder, const OfflineOptions& options) {
  LoneFolder lone(folder, {.target = options.target}, options.directory);
  const OfflineOptions own = lone.assembly().with_own_schemas(options);
  OfflineSession session(own, /*is_staged=*/true);
  if (!folder.calls.empty()) session.allow_missing_modules();
  Plan plan = session.plan(lone.staging().load_folder(folder.path), {},
                           lone.staging().saved_root(folder.path));
  for (Diagnostic& diagnostic :
       lone.staging().located(std::exchange(plan.diagnostics, {})).with_notes()) {
    if (!folder.calls.empty() && diagnostic.cause == Cause::unread_module)
      diagnostic.detail += " For a LocalModule, plan a Project that has it.";
    plan.diagnostics.add(std::move(diagnostic));
  }
  session.judge_options(plan);
  return plan;
}

TFPP_INLINE ProjectPlans::operator bool() const noexcept {
  for (const auto& entry : *this)
    if (!entry.second) return false;
  return !empty();
}

TFPP_INLINE ProjectPlans::operator Plan() const { return detail::combined_plan(*this); }

TFPP_INLINE ProjectPlans plan_offline(const Project& project, const OfflineOptions& options) {
  const detail::Assembly assembly = detail::assembly_of(project, options.target, options.directory);
  detail::Staging staging(assembly, {.target = options.target});
  std::map<std::string, std::vector<detail::FolderLink>> reads;
  for (const Root& root : project.roots())
    reads.emplace(root.path(), detail::Access::content(root).reads);
  const OfflineOptions own = assembly.with_own_schemas(options);
  detail::OfflineSession session(own, /*is_staged=*/true);
  ProjectPlans plans;
  std::map<std::string, detail::Traced> states;
  for (const std::string& root : detail::Coverage(assembly).all_roots(assembly)) {
    detail::RemoteStates read;
    std::map<std::string, JsonValue> secrets;
    for (const detail::FolderLink& other : reads[root]) {
      if (!read.emplace(detail::remote_state_name(other.path), states.at(other.path)).second)
        continue;
      const Plan& source = plans.at(other.path);
      secrets.insert(source.read_secrets.begin(), source.read_secrets.end());
      for (const OutputChange& output : source.outputs)
        if (output.sensitive) secrets.emplace(other.path + ':' + output.name, output.after);
    }
    session.expect_secrets(!secrets.empty());
    session.locate_in(root, [&](const std::string& file) {
      const auto [path, built] = staging.original_of(file);
      return built == nullptr ? detail::PlanOrigin::Source{path}
                              : detail::PlanOrigin::Source{path, *built};
    });
    Plan& plan = plans[root] =
        session.plan(staging.load_folder(root), read, staging.saved_root(root));
    plan.read_secrets = std::move(secrets);
    plan.diagnostics = staging.located(plan.diagnostics);
    states.emplace(root, session.last_state(root));
  }
  for (auto& entry : plans) session.judge_options(entry.second);
  return plans;
}

}  // namespace tfpp
