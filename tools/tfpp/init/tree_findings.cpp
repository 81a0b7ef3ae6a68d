// SPDX-License-Identifier: BSL-1.0
#include "tree_findings.hpp"

#include "../outcome.hpp"
#include "source_files.hpp"
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/impl/features/check/built_lint.hpp>
#include <tfpp/impl/language/syntax/version_matching.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/projects/hand_written.hpp>
#include <tfpp/impl/tools/projects/states/shared_states.hpp>
#include <tfpp/project.hpp>

#include <algorithm>
#include <cstddef>
#include <memory>
#include <optional>
#include <source_location>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp_command {
namespace {

using tfpp::detail::path_in;

template <class Folder>
Folder loaded_folder(const ConvertedTree& converted, const std::string& path) {
  Folder out(path, std::source_location());
  const TreeFolder& folder = converted.folders.at(path);
  for (const tfpp::LoadedDirectory& module : folder.versions)
    for (tfpp::LoadedFile& file : files_of(converted, path, module))
      if (folder.converted.contains(file.path) &&
          !tfpp::detail::Access::content(out).documents.contains(file.path))
        out.file(file.path, std::move(file.document));
  return out;
}

/// Returns the project that the new program builds.
tfpp::Project project_of(const ConvertedTree& converted) {
  const SourceTree& tree = converted.tree;
  tfpp::Project project;
  project.laid_over(tree.top);
  for (const auto& [path, folder] : converted.folders) {
    if (folder.converted.empty()) continue;
    if (folder.role != FolderRole::root) {
      project.add(loaded_folder<tfpp::LocalModule>(converted, path));
      continue;
    }
    auto root = loaded_folder<tfpp::Root>(converted, path);
    project.add(converted.partial_backends.contains(path) ? root.partial_backend() : root);
  }
  // A check hides the files that a manifest lists, unless the project has them too.
  const std::vector<std::string> own = converted.converted_files();
  const tfpp::detail::HandWrittenFiles files(
      std::make_shared<tfpp::detail::FolderReader>(tfpp::PathText(tree.top)));
  for (const std::string& path : files.generated())
    if (tree.files.contains(path) && std::ranges::count(own, path) == 0)
      project.copy(path, tree.file(path));
  return project;
}

tfpp::Diagnostics checked(const ConvertedTree& converted) {
  tfpp::Diagnostics found = check(project_of(converted), converted.options);
  for (const auto& [path, folder] : converted.folders) {
    for (const tfpp::LoadedDirectory& module :
         folder.converted.empty() ? std::vector<tfpp::LoadedDirectory>() : folder.versions) {
      const std::vector<tfpp::LoadedFile> loaded = files_of(converted, path, module);
      std::vector<tfpp::ModuleFile> named;
      for (const tfpp::LoadedFile& file : loaded)
        if (folder.converted.contains(file.path))
          named.push_back({path_in(path, file.path), &file.document});
      found.add(tfpp::detail::lint_built(named, module.partial(), /*with_loaded=*/true));
    }
  }
  return found;
}

/// Returns whether a module works only with provider configurations from a caller.
bool needs_caller(const tfpp::Document& module) {
  bool has_aliases = false;
  tfpp::detail::for_each_requirement(module, [&](std::string_view, const tfpp::ValueReader& entry) {
    has_aliases = has_aliases || tfpp::detail::if_literal(entry)["configuration_aliases"].exists();
  });
  return has_aliases;
}

/// Returns nothing if the program cannot be run.
std::string version_of([[maybe_unused]] const std::string& program) try {
#ifdef _WIN32
  return {};
#else
  return tfpp::TerraformProgram(program).version().version;
#endif
} catch (const tfpp::Error&) {
  return {};
}

/// Adds the roots that `validate` rejects although they have no error.
void add_unfit_roots(const ConvertedTree& converted, const std::string& program,
                     TreeFindings& out) {
  const std::string version = version_of(program);
  const std::set<std::string> covered = converted.covered_roots();
  for (const auto& [path, folder] : converted.folders) {
    const tfpp::Document& module = folder.versions.back().partial();
    if (covered.contains(path) && needs_caller(module)) out.invalid_roots.insert(path);
    for (const tfpp::BlockView& settings : module.blocks("terraform")) {
      const std::string wanted(tfpp::detail::text_in(settings.argument("required_version")));
      if (version.empty() || wanted.empty() || tfpp::detail::satisfies(version, wanted)) continue;
      for (const std::string& root : folder.roots)
        if (covered.contains(root) && out.invalid_roots.insert(root).second)
          out.list += tfpp::detail::text::printable(
                          joined({"  ", path, ": requires version ", wanted, ", so ", program, " ",
                                  version, " cannot validate ", root})) +
                      '\n';
    }
  }
}

/// Terragrunt writes variables, providers and other blocks into a module before it runs it.
bool may_be_generated_by_terragrunt(const tfpp::Diagnostic& finding) {
  namespace rules = tfpp::rules;
  return finding.violates(rules::undeclared_variable, rules::undeclared_local,
                          rules::undeclared_resource, rules::undeclared_module,
                          rules::undeclared_provider_configuration,
                          rules::missing_provider_configuration);
}

}  // namespace

std::set<std::string> roots_with_one_backend(const ConvertedTree& converted) {
  std::vector<tfpp::detail::RootBackend> backends;
  for (const auto& [path, folder] : converted.folders) {
    if (folder.role != FolderRole::root || folder.converted.empty()) continue;
    tfpp::detail::FolderContent root{path};
    root.documents.emplace("main.tf", folder.versions.back().partial());
    backends.emplace_back(std::move(root), std::nullopt);
  }
  std::set<std::string> out;
  const tfpp::detail::SharedStates shared(locations_of(backends, {}));
  for (const tfpp::detail::SharedState& state : shared.found())
    if (state.is_certain)
      out.insert({state.first->backend().root().path, state.second->backend().root().path});
  return out;
}

TreeFindings findings_of(const ConvertedTree& converted, const std::string& program) {
  constexpr std::size_t most_listed = 30;
  const TreeFolders& folders = converted.folders;
  TreeFindings out;
  std::size_t count = 0;
  for (const tfpp::Diagnostic& each : checked(converted)) {
    // A later run cannot disable the rule in the project's options.
    if (each.violates(tfpp::rules::missing_schema) && !converted.is_later_run) {
      out.lacks_schemas = true;
      continue;
    }
    if (each.violates(tfpp::rules::too_many_problems)) {
      out.list +=
          "  and too many to record; the project fails until you fix some, or disable their rule "
          "in check_options\n";
      continue;
    }
    std::string path = each.range.file;
    while (!folders.contains(path) && path != ".") path = tfpp::detail::folder_of(path);
    const bool is_inside = folders.contains(path) && !each.range.file.starts_with("../");
    if (each.severity == tfpp::Severity::error)
      out.invalid_roots.merge(is_inside ? std::set(folders.at(path).roots)
                                        : converted.covered_roots());
    const bool is_for_terragrunt =
        is_inside && folders.at(path).role == FolderRole::terragrunt_module;
    if (is_for_terragrunt && may_be_generated_by_terragrunt(each)) {
      out.lines.insert(tfpp::detail::line_for_folder(each));
      continue;
    }
    if (each.violates(tfpp::rules::sensitive_literal)) out.with_secrets.insert(each.range.file);
    if (!out.lines.insert(tfpp::detail::line_of_finding(each)).second ||
        (is_for_terragrunt && each.violates(tfpp::rules::uncalled_module)) || ++count > most_listed)
      continue;
    out.list += joined({"  ",
                        tfpp::detail::text::printable(
                            joined({each.range.file, ": ", tfpp::detail::word_of(each.severity),
                                    ": ", each.summary, each.address.empty() ? "" : " in ",
                                    each.address, each.path.empty() ? "" : ", ", each.path})),
                        " [", each.rule, "]\n"});
  }
  if (count > most_listed)
    out.list += joined({"  and ", std::to_string(count - most_listed), " more\n"});
  add_unfit_roots(converted, program, out);
  return out;
}

}  // namespace tfpp_command
