// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/terraform/working_directory.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Runs Terraform in the roots of a project.
///
///     const ProjectApplyResult result = project.apply_in_order(terraform, "out");
///     if (!result) std::cerr << result;
namespace tfpp {
inline namespace v1 {

namespace detail {
struct TerraformHeader {};  // See base/included.hpp.
}  // namespace detail

/// Options for `Project::apply_in_order`. `init` and `apply` are used for every root. With
/// `apply.destroy`, the order is reversed.
struct ProjectApplyOptions {
  InitOptions init{};
  ApplyOptions apply{};
  /// Called before each root, with its path, its number from 1, and the number of roots.
  std::function<void(std::string_view root, std::size_t number, std::size_t count)> on_root{};
};

namespace detail {

/// Returns the value that a command gets for an environment variable, or an empty string.
inline std::string variable_in(const RunOptions& options, std::string_view name) {
  const auto own = std::find_if(options.environment.rbegin(), options.environment.rend(),
                                [&](const EnvironmentVariable& each) { return each.name == name; });
  if (own != options.environment.rend()) return own->value.value_or("");
  // NOLINTNEXTLINE(concurrency-mt-unsafe)
  const char* const inherited = std::getenv(std::string(name).c_str());
  return options.inherit_environment && inherited != nullptr ? inherited : "";
}

/// Returns `options` without the inherited variables that would redirect every root.
inline ProjectApplyOptions without_redirection(ProjectApplyOptions options) {
  const std::string workspace = variable_in(options.apply.run, "TF_WORKSPACE");
  for (RunOptions* run : {&options.init.run, &options.apply.run}) {
    for (const char* name :
         {"TF_WORKSPACE", "TF_DATA_DIR", "TF_CLI_ARGS", "TF_CLI_ARGS_init", "TF_CLI_ARGS_apply"}) {
      if (std::none_of(run->environment.begin(), run->environment.end(),
                       [&](const EnvironmentVariable& each) { return each.name == name; }))
        run->environment.push_back({name, std::nullopt});
    }
  }
  if (workspace == "default") options.apply.run.environment.push_back({"TF_WORKSPACE", workspace});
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
  setup.backend_config.insert(setup.backend_config.end(), options.init.backend_config.begin(),
                              options.init.backend_config.end());
  setup.arguments = options.init.run.arguments;
  setup.arguments.insert(setup.arguments.end(), options.apply.run.arguments.begin(),
                         options.apply.run.arguments.end());
  setup.variable = [&options](std::string_view name) {
    std::string value = variable_in(options.apply.run, name);
    if (name.starts_with("TF_CLI_ARGS")) value += variable_in(options.init.run, name);
    return value;
  };
  return setup;
}

}  // namespace detail

/// The result of `Project::apply_in_order`.
struct ProjectApplyResult {
  /// The roots that were attempted, in order, with their results. Only the last can have failed.
  std::vector<std::pair<std::string, ApplyResult>> roots{};
  /// The roots that were not attempted because of a failure.
  std::vector<std::string> skipped{};

  /// Returns true if all roots were applied.
  explicit operator bool() const noexcept { return roots.empty() || roots.back().second.ok; }
};

/// Prints a line for each root: `network: 1 added, 0 changed, 0 destroyed`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ProjectApplyResult& result) {
  for (const auto& [root, applied] : result.roots) {
    detail::write_text(detail::write_text(stream, root), ": ") << applied;
    if (applied.diagnostics.empty()) detail::write_text(stream, "\n");
  }
  for (const std::string& root : result.skipped)
    detail::write_text(detail::write_text(stream, root), ": skipped\n");
  return stream;
}

/// Returns a working directory that runs `program` in `root`, below the `folder` that the project
/// was saved to. Its diagnostics name the C++ lines of the root and of the project's modules.
///
///     project.working_directory(terraform, "out", "network").plan()
///
/// @throws Error if the project has no such root, or cannot be saved.
template <detail::Included>
WorkingDirectory Project::working_directory(const TerraformProgram& program, const PathText& folder,
                                            std::string_view root) const {
  if (std::none_of(roots_.begin(), roots_.end(),
                   [&](const Root& each) { return each.path() == root; }))
    detail::fail({"the project has no root ", root});
  WorkingDirectory directory(program, detail::joined({folder, "/", root}));
  for (auto& [path, document] : documents()) {
    std::string file = detail::relative_path(root, path);
    if (file.starts_with("./")) file.erase(0, 2);
    directory.track(file, std::move(document));
  }
  return directory;
}

/// Runs `terraform init` and `terraform apply` in each root, in the order of `in_order`, without
/// asking for approval. Stops at the first root that fails. An inherited `TF_DATA_DIR` or
/// `TF_CLI_ARGS` has no effect.
///
///     project.save("out");
///     std::cout << project.apply_in_order(terraform, "out");
///
/// @param folder where the project was saved
/// @param program the Terraform or OpenTofu to run
/// @param options the options of both commands. With `apply.destroy`, the order is reversed.
/// @throws Error like `in_order`, and before anything runs if two roots may have one state, if a
///   root would be applied to another state than its readers read, or if an inherited
///   `TF_WORKSPACE` selects a workspace. TerraformError if Terraform cannot be run.
template <detail::Included>
ProjectApplyResult Project::apply_in_order(const TerraformProgram& program, const PathText& folder,
                                           const ProjectApplyOptions& options) const {
  std::vector<std::string> order = in_order();
  if (options.apply.destroy) std::reverse(order.begin(), order.end());
  const ProjectApplyOptions own = detail::without_redirection(options);
  detail::check_apply_setup(*this, detail::apply_setup(folder, own));
  ProjectApplyResult result;
  for (const std::string& root : order) {
    if (!result) {
      result.skipped.push_back(root);
      continue;
    }
    if (options.on_root) options.on_root(root, result.roots.size() + 1, order.size());
    const WorkingDirectory directory = working_directory(program, folder, root);
    const InitResult init = directory.init(own.init);
    result.roots.emplace_back(
        root, init ? directory.apply(own.apply) : ApplyResult{.diagnostics = init.diagnostics});
  }
  return result;
}
/// Applies all roots with the default options.
template <detail::Included>
ProjectApplyResult Project::apply_in_order(const TerraformProgram& program,
                                           const PathText& folder) const {
  return apply_in_order(program, folder, {});
}

}  // namespace v1
}  // namespace tfpp
