// SPDX-License-Identifier: BSL-1.0
#include "tree_folders.hpp"

#include "../directories.hpp"
#include "../files.hpp"
#include "../module_tree.hpp"
#include "../outcome.hpp"
#include "../terminal.hpp"
#include "git.hpp"
#include <tfpp/impl/base/shell_word.hpp>
#include <tfpp/impl/base/text/lines.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/features/check/module/call_graph.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/language/grammar/module_sources.hpp>
#include <tfpp/impl/tools/projects/folder_reader.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/load.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <optional>
#include <string_view>
#include <utility>

namespace tfpp_command {
namespace {

using tfpp::detail::FileName;
using tfpp::detail::folder_of;
using tfpp::detail::path_in;

constexpr tfpp::Target latest_opentofu{tfpp::Product::opentofu};

std::string text_or_nothing(const fs::path& file) {
  int error = 0;
  return tfpp::detail::read_file(tfpp::PathText(file), error);
}

/// Returns the configuration files that are in the tree, or that stay in place although they were
/// left out.
std::set<std::string> module_files_of(const SourceTree& tree) {
  std::set<std::string> out;
  for (const std::string& path : tree.files)
    if (is_module_file(path)) out.insert(path);
  for (const auto& [path, reason] : tree.left_out)
    if (is_module_file(path) && (reason == Omission::encrypted || reason == Omission::outside))
      out.insert(path);
  return out;
}

[[noreturn]] void reject_empty_tree(const SourceTree& tree) {
  for (const auto& [path, reason] : tree.left_out) {
    if (reason != Omission::ignored || !is_module_file(path)) continue;
    const std::string folder = path.contains('/') ? path.substr(0, path.find('/')) : "";
    throw CommandError(joined(
        {"no configuration files found in ", tree.shown("."),
         " but those that Git ignores, such as ", path,
         folder.empty()
             ? ""
             : "; to convert what a tool such as CDK for Terraform has generated, pass --from " +
                   tfpp::detail::shell_word(tree.shown(folder))}));
  }
  throw CommandError(no_module_text(tree.shown(".")));
}

/// Returns `folders`, their callers, and all that those call. It parses only the files that may
/// have a call.
std::set<std::string> with_related_folders(const SourceTree& tree,
                                           const std::set<std::string>& files,
                                           const std::set<std::string>& folders) {
  tfpp::detail::CallGraph graph;
  const tfpp::detail::FolderReader reader(tfpp::PathText(tree.top));
  Progress progress("Looking for module calls in file", files.size());
  for (const std::string& path : files) {
    progress.next(path);
    const std::string text = text_or_nothing(tree.file(path));
    if (!tfpp::detail::may_call_local_module(text)) continue;
    const tfpp::Loaded file = tfpp::load(text, {.name = path});
    for (const tfpp::BlockView& call : file.partial().modules()) {
      const std::string_view source = tfpp::detail::text_in(call.argument("source"));
      if (!tfpp::detail::is_local_source(source)) continue;
      graph.add_call(folder_of(path),
                     reader.without_links(tfpp::detail::called_folder(folder_of(path), source)));
    }
  }
  return graph.with_called(graph.with_callers(folders));
}

std::vector<tfpp::LoadedDirectory> versions_of(const std::string& directory, bool has_tofu_files,
                                               const tfpp::Schemas* schemas) {
  std::vector<tfpp::LoadedDirectory> versions{
      tfpp::load_directory(directory, {.schemas = schemas})};
  if (has_tofu_files)
    versions.push_back(
        tfpp::load_directory(directory, {.target = latest_opentofu, .schemas = schemas}));
  return versions;
}

/// Returns the errors that the folder will also have in the project.
tfpp::Diagnostics errors_in(const SourceTree& tree, const TreeFolder& folder) {
  tfpp::Diagnostics errors;
  for (const tfpp::LoadedDirectory& module : folder.versions)
    for (const tfpp::Diagnostic& each : module.diagnostics())
      if (each.severity == tfpp::Severity::error &&
          (tree.is_in_place ||
           !tree.left_out.contains(tree.path_of(filesystem_path(each.range.file)))))
        errors.add(each);
  return errors;
}

/// Finds the folders that Terragrunt may run, by the words in its files. It evaluates none of them.
class TerragruntUnits {
 public:
  explicit TerragruntUnits(const SourceTree& tree) : tree_(tree) {
    // The units are often beside the folder of the modules.
    const fs::path top = repository_of(tree.top).empty() ? tree.top : repository_of(tree.top);
    bool has_units = false;
    std::vector<std::string> files;
    tfpp::detail::for_each_file_below(tfpp::PathText(top), [&](const std::string& path) {
      has_units = has_units || ('/' + path).ends_with("/terragrunt.hcl");
      if (path.ends_with(".hcl") && FileName(path).suffixes == nullptr) files.push_back(path);
    });
    for (const std::string& path : has_units ? files : std::vector<std::string>()) {
      const std::string text = text_or_nothing(top / filesystem_path(path));
      for (const std::string_view line : tfpp::detail::text::lines_of(text))
        if (line.contains("source") && line.contains("=") && line.contains("/")) add_source(line);
    }
  }

  [[nodiscard]] bool may_run(const std::string& path, const tfpp::Document& module) const {
    if (exists(tree_.file(path) / "terragrunt.hcl")) return true;
    if (!has_computed_name_ && !names_.contains(tfpp::PathText(tree_.file(path).filename())) &&
        (path != "." || !names_.contains("..")))
      return false;
    // Terragrunt supplies the settings of the backend, and keeps no state beside a module.
    const bool has_settings =
        std::ranges::any_of(module.blocks("terraform"), [](const tfpp::BlockView& settings) {
          return !settings.static_block("backend").arguments().empty() ||
                 settings.static_block("cloud");
        });
    return !has_settings && !tfpp::detail::has_local_state(tfpp::PathText(tree_.file(path)));
  }

 private:
  /// Notes `app` for `source = "git::https://host/all.git//modules/app?ref=v1"`.
  void add_source(std::string_view line) {
    line = line.substr(0, std::min(line.find('?'), line.rfind('"')));
    while (line.ends_with('/') || line.ends_with("/.")) line.remove_suffix(1);
    const std::string_view name = line.substr(line.find_last_of("/\"") + 1);
    has_computed_name_ = has_computed_name_ || name.contains("}");
    names_.emplace(name);
  }

  const SourceTree& tree_;
  std::set<std::string> names_{};
  bool has_computed_name_ = false;
};

void assign_roles(const SourceTree& tree, TreeFolders& folders) {
  std::vector<std::string> directories;
  std::vector<std::optional<tfpp::Target>> targets{std::nullopt};
  for (const auto& [path, folder] : folders) {
    directories.push_back(tree.shown(path));
    if (folder.versions.size() > targets.size()) targets.emplace_back(latest_opentofu);
  }
  std::set<std::string> called;
  for (const std::optional<tfpp::Target>& target : targets)
    for (const TreeModule& module : module_tree(directories, target))
      if (!module.root.empty()) called.insert(identity_of(module.directory));
  const TerragruntUnits units(tree);
  for (auto& [path, folder] : folders) {
    if (called.contains(identity_of(tree.shown(path)))) {
      folder.role = FolderRole::module;
    } else if (units.may_run(path, folder.versions.back().partial())) {
      folder.role = FolderRole::terragrunt_module;
    }
  }
}

bool needs_opentofu(const tfpp::Document& file) {
  const auto has_encryption = [](const tfpp::BlockView& settings) {
    return settings.static_block("encryption").exists();
  };
  const auto is_repeated = [](const tfpp::BlockView& provider) {
    return provider.argument("for_each").exists();
  };
  return std::ranges::any_of(file.blocks("terraform"), has_encryption) ||
         std::ranges::any_of(file.blocks("provider"), is_repeated);
}

/// Returns a file with an argument or an expression that only OpenTofu allows there, or nothing.
std::string file_that_only_opentofu_loads(const std::string& directory) {
  const tfpp::LoadedDirectory module =
      tfpp::load_directory(directory, {.target = tfpp::Target{tfpp::Product::terraform}});
  for (const tfpp::Diagnostic& each : module.diagnostics())
    if (each.violates(tfpp::rules::unknown_property, tfpp::rules::not_constant))
      return tfpp::load_directory(directory, {.target = latest_opentofu}) ? each.range.file : "";
  return {};
}

}  // namespace

std::set<std::string> chosen_files(const SourceTree& tree, const std::vector<std::string>& only,
                                   const std::vector<std::string>& except) {
  const std::set<std::string> all = module_files_of(tree);
  if (all.empty()) reject_empty_tree(tree);
  const auto files_at = [&](std::string_view option, const std::string& given) {
    const std::string path = tree.path_of_option(given);
    std::set<std::string> found;
    for (const std::string& file : all)
      if (file == path || file.starts_with(path_in(path, ""))) found.insert(file);
    if (found.empty())
      throw CommandError(joined({option, " ", given, " names no configuration file in ",
                                 tree.shown("."), ", or only some that Git ignores"}));
    return found;
  };
  std::set<std::string> chosen = only.empty() ? all : std::set<std::string>();
  for (const std::string& given : only) {
    const std::string path = tree.path_of_option(given);
    std::set<std::string> found = files_at("--only", given);
    std::set<std::string> own = found;
    std::erase_if(own, [&](const std::string& file) { return folder_of(file) != path; });
    chosen.merge(own.empty() ? found : own);
  }
  for (const std::string& given : except)
    for (const std::string& file : files_at("--except", given)) chosen.erase(file);
  if (chosen.empty()) throw CommandError("--except leaves no file to convert");
  return chosen;
}

TreeFolders load_folders(const SourceTree& tree, const std::set<std::string>& chosen,
                         std::string& notes) {
  const std::set<std::string> files = module_files_of(tree);
  std::map<std::string, bool> has_tofu_files;
  for (const std::string& path : files)
    has_tofu_files[folder_of(path)] |= FileName(path).suffixes->is_opentofu;
  TreeFolders folders;
  std::set<std::string> wanted;
  for (const std::string& path : chosen) {
    wanted.insert(folder_of(path));
    const auto omitted = tree.left_out.find(path);
    if (omitted != tree.left_out.end() && omitted->second == Omission::encrypted) {
      notes += joined(
          {"note: ", tree.shown(path), " is not converted, because a Git filter encrypts it\n"});
    } else if (tree.is_in_place && (omitted != tree.left_out.end() || tree.links.contains(path))) {
      notes += joined({"note: ", tree.shown(path), " stays a link\n"});
    } else if (omitted == tree.left_out.end()) {
      folders[folder_of(path)].converted.insert(path.substr(path.rfind('/') + 1));
    }
  }
  const std::string subject = wanted.size() == 1 ? *wanted.begin() : ".";
  if (tree.is_in_place && wanted.size() < has_tofu_files.size()) {
    wanted = with_related_folders(tree, files, wanted);
    std::erase_if(has_tofu_files,
                  [&](const auto& folder) { return !wanted.contains(folder.first); });
  }
  tfpp::Diagnostics all_errors;
  std::string broken;
  std::optional<Progress> progress(std::in_place, "Reading directory", has_tofu_files.size());
  for (const auto& [path, has_tofu] : has_tofu_files) {
    progress->next(path);
    TreeFolder& folder = folders[path];
    folder.versions = versions_of(tree.shown(path), has_tofu, nullptr);
    const tfpp::Diagnostics errors =
        folder.converted.empty() ? tfpp::Diagnostics() : errors_in(tree, folder);
    if (errors.empty()) continue;
    all_errors.add(errors);
    folder.converted.clear();
    broken += joined({"note: ", tree.shown(path),
                      " stays as it is, because it does not load: ", errors[0].range.file, ":",
                      std::to_string(errors[0].range.start.line), ": ", errors[0].summary, "\n"});
  }
  progress.reset();
  if (!all_errors.empty() && std::ranges::all_of(folders, [](const auto& folder) {
        return folder.second.converted.empty();
      })) {
    print(std::cerr, all_errors);
    throw CommandError(tree.shown(subject) + " has errors and was not converted");
  }
  notes += broken;
  assign_roles(tree, folders);
  return folders;
}

void load_with_schemas(const SourceTree& tree, TreeFolders& folders, const tfpp::Schemas& schemas) {
  for (auto& [path, folder] : folders)
    if (!folder.converted.empty())
      folder.versions = versions_of(tree.shown(path), folder.versions.size() > 1, &schemas);
}

std::set<std::string> lock_files_in(const SourceTree& tree, const TreeFolders& folders) {
  std::set<std::string> out;
  for (const auto& [path, folder] : folders)
    for (const std::string& root :
         folder.converted.empty() ? std::set<std::string>() : folder.roots)
      out.insert(tree.shown(path_in(root, tfpp::detail::dependency_lock_file)));
  std::erase_if(out,
                [](const std::string& file) { return !is_regular_file(filesystem_path(file)); });
  return out;
}

std::string sign_of_opentofu(const SourceTree& tree, const TreeFolders& folders) {
  for (const auto& [path, folder] : folders) {
    if (folder.converted.empty()) continue;
    for (const std::string& name : folder.converted) {
      const FileName file(name);
      const std::string rival =
          joined({file.stem, tfpp::detail::file_suffix(file.kind, file.syntax)});
      if (!tree.files.contains(path_in(path, rival))) return tree.shown(path_in(path, name));
    }
    for (const tfpp::LoadedFile& file : folder.versions.front().files())
      if (needs_opentofu(file.document)) return file.path;
    if (std::string file = file_that_only_opentofu_loads(tree.shown(path)); !file.empty())
      return file;
  }
  const std::set<std::string> locks = lock_files_in(tree, folders);
  const auto is_for_opentofu = [](const std::string& file) {
    const std::string text = text_or_nothing(filesystem_path(file));
    return text.contains("registry.opentofu.org/") && !text.contains("registry.terraform.io/");
  };
  return !locks.empty() && std::ranges::all_of(locks, is_for_opentofu) ? *locks.begin() : "";
}

}  // namespace tfpp_command
