// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/projects/project.hpp>
#include <tfpp/api/tools/terraform/working_directory.hpp>

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Runs Terraform in the roots of a project.
///
///     const ProjectApplyResult result = project.apply_in_order(terraform, "out");
///     if (!result) std::cerr << result;
namespace tfpp {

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

namespace detail {

/// Returns the `directory` of a root, whose diagnostics then name the C++ lines of the project.
WorkingDirectory with_documents(WorkingDirectory directory, const Project& project,
                                std::string_view root);
WorkingDirectory directory_of_root(const Project& project, const TerraformProgram& program,
                                   const std::string& folder, std::string_view root);

ProjectApplyResult apply_roots(const Project& project, const TerraformProgram& program,
                               const std::string& folder, const ProjectApplyOptions& options);

}  // namespace detail

/// Returns a working directory that runs `program` in `root`, below the `folder` that the project
/// was saved to. Its diagnostics name the C++ lines of the root and of the project's modules.
///
///     project.working_directory(terraform, "out", "network").plan()
///
/// @throws Error if the project has no such root, or cannot be saved.
template <detail::Included>
WorkingDirectory Project::working_directory(const TerraformProgram& program, const PathText& folder,
                                            std::string_view root) const {
  return detail::directory_of_root(*this, program, folder, root);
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
  return detail::apply_roots(*this, program, folder, options);
}
/// Applies all roots with the default options.
template <detail::Included>
ProjectApplyResult Project::apply_in_order(const TerraformProgram& program,
                                           const PathText& folder) const {
  return apply_in_order(program, folder, {});
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/terraform/project.ipp>
#endif
