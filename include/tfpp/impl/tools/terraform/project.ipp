// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/project.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/impl/tools/projects/states/apply_setup.hpp>
#include <tfpp/impl/tools/terraform/environment.hpp>
#include <tfpp/impl/tools/terraform/input_variables.hpp>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <optional>
#include <set>

namespace tfpp::detail {

/// Returns `options` without the inherited variables that would redirect every root.
inline ProjectApplyOptions without_redirection(ProjectApplyOptions options) {
  const std::string workspace = variable_in(options.apply.run, "TF_WORKSPACE");
  for (RunOptions* run : {&options.init.run, &options.apply.run}) {
    for (const char* name :
         {"TF_WORKSPACE", "TF_DATA_DIR", "TF_CLI_ARGS", "TF_CLI_ARGS_init", "TF_CLI_ARGS_apply"}) {
      if (!std::ranges::contains(run->environment, std::string_view(name),
                                 &EnvironmentVariable::name))
        run->environment.push_back({name, std::nullopt});
    }
  }
  if (workspace == default_workspace)
    options.apply.run.environment.push_back({"TF_WORKSPACE", workspace});
  // Applying to the default workspace instead could be just as wrong.
  if (workspace != variable_in(options.apply.run, "TF_WORKSPACE")) {
    throw Error(
        "cannot apply the project: the inherited variable TF_WORKSPACE selects a workspace; unset "
        "it, or set it in RunOptions::environment");
  }
  return options;
}

/// @param options Must outlive the result.
inline ApplySetup apply_setup(const std::string& folder, const ProjectApplyOptions& options) {
  ApplySetup setup{folder.empty() ? "." : folder};
  for (const std::filesystem::path& file : options.init.backend_config_files)
    setup.backend_config.emplace_back("", file.native());
  setup.backend_config.append_range(options.init.backend_config);
  setup.arguments = options.init.run.arguments;
  setup.arguments.append_range(options.apply.run.arguments);
  if (options.init.reconfigure) setup.arguments.emplace_back("-reconfigure");
  setup.variable = [&options](std::string_view name) {
    std::string value = variable_in(options.apply.run, name);
    if (name.starts_with("TF_CLI_ARGS")) value += variable_in(options.init.run, name);
    return value;
  };
  return setup;
}

TFPP_INLINE WorkingDirectory with_documents(WorkingDirectory directory, const Project& project,
                                            std::string_view root) {
  for (auto& [path, document] : project.documents()) {
    std::string file = relative_path(root, path);
    if (file.starts_with("./")) file.erase(0, 2);
    directory.track(file, std::move(document));
  }
  return directory;
}

TFPP_INLINE WorkingDirectory directory_of_root(const Project& project,
                                               const TerraformProgram& program,
                                               const std::string& folder, std::string_view root) {
  return with_documents(WorkingDirectory(program, joined({folder, "/", project.root(root).path()})),
                        project, root);
}

/// Returns for each root those of the `given` variables that it declares.
/// @throws Error if no root declares one of them.
inline std::map<std::string, Object> variables_by_root(const Object& given,
                                                       const std::string& folder,
                                                       const std::vector<std::string>& roots) {
  std::map<std::string, Object> out;
  if (given.empty()) return out;
  const ValueReader all(node_of(given), {});
  std::set<std::string_view> used;
  for (const std::string& root : roots) {
    const DeclaredVariables declared(joined({folder, "/", root}));
    for (const ObjectMember& variable : all.members()) {
      if (!declared.accepts(variable.name)) continue;
      out[root].set(variable.name, variable.value.to_value());
      used.insert(variable.name);
    }
  }
  for (const ObjectMember& variable : all.members()) {
    if (used.contains(variable.name)) continue;
    fail({"cannot apply the project: the option variables sets \"", text::printable(variable.name),
          "\", but no root declares it; correct the name, or declare the variable"});
  }
  return out;
}

TFPP_INLINE ProjectApplyResult apply_roots(const Project& project, const TerraformProgram& program,
                                           const std::string& folder,
                                           const ProjectApplyOptions& options) {
  std::vector<std::string> order = project.in_order();
  if (options.apply.destroy) std::ranges::reverse(order);
  const ProjectApplyOptions own = without_redirection(options);
  check_apply_setup(project, apply_setup(folder, own));
  std::map<std::string, Object> variables =
      variables_by_root(own.apply.variables, folder.empty() ? "." : folder, order);
  ProjectApplyResult result;
  for (const std::string& root : order) {
    if (!result) {
      result.skipped.push_back(root);
      continue;
    }
    if (options.on_root) options.on_root(root, result.roots.size() + 1, order.size());
    const WorkingDirectory directory = directory_of_root(project, program, folder, root);
    const InitResult init = directory.init(own.init);
    ApplyOptions apply = own.apply;
    apply.variables = variables[root];
    result.roots.emplace_back(
        root, init ? directory.apply(apply) : ApplyResult{.diagnostics = init.diagnostics});
  }
  return result;
}

}  // namespace tfpp::detail
