// SPDX-License-Identifier: BSL-1.0
#include "tree_folders.hpp"

#include "../lock_files.hpp"
#include "../module_tree.hpp"
#include "../needed_files.hpp"
#include "generate/inputs.hpp"
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/check/held_files.hpp>
#include <tfpp/impl/files/schema/module_schemas.hpp>
#include <tfpp/impl/project/paths.hpp>
#include <tfpp/implied_providers.hpp>

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <optional>
#include <string_view>
#include <utility>

namespace tfpp_command {
namespace {

namespace fs = std::filesystem;
using tfpp::detail::FileName;
using tfpp::detail::joined;

/// Follows the calls of each root, and looks at every path that its modules name.
class NeedTracer {
 public:
  NeedTracer(const SourceTree& tree, TreeFolders& folders)
      : tree_(tree), folders_(folders), common_(tree.top) {}

  [[nodiscard]] std::set<std::string> run() && {
    for (const auto& [path, folder] : folders_)
      if (folder.is_root) trace(path, path);
    // The source of a call may be computed.
    for (const auto& [path, folder] : folders_)
      if (folder.roots.empty()) trace(path, path);
    for (const auto& [path, reason] : tree_.left_out) {
      const bool is_read =
          FileName(path).suffixes != nullptr || path.ends_with(tfpp::grammar::dependency_lock_file);
      if (is_read) miss(path, reason, tree_.shown(path));
    }
    if (outside_.empty()) return std::move(missed_);
    for (const std::string& line : outside_) print_line(std::cerr, line);
    throw CommandError(joined({"the code needs modules or files outside ", tree_.shown("."),
                               "; pass --from ", tfpp::PathText(common_)}));
  }

 private:
  void trace(const std::string& path, const std::string& root) {
    const auto folder = folders_.find(path);
    if (folder == folders_.end() || !folder->second.roots.insert(root).second) return;
    for (const tfpp::LoadedDirectory& module : folder->second.versions) {
      for (const NeededPath& needed : needed_paths(module, tree_.shown(root))) {
        const std::string inside = tree_.path_of(needed.path);
        if (!tree_.contains(weakly_canonical(absolute(needed.path))) && exists(needed.path))
          leave(weakly_canonical(absolute(needed.path)), needed.place);
        if (needed.is_module) trace(inside, root);
        // A path that is all computed could be any file.
        if (needed.is_module || (needed.pattern == "*" && inside == root)) continue;
        need(inside, needed);
      }
      // A way out of the tree and back in depends on the name of its folder.
      for (const tfpp::BlockView& call : module->modules())
        stay_inside(path, call.get("source"), /*is_source=*/true);
      for (const tfpp::BlockView& settings : module->blocks("terraform"))
        if (const tfpp::BlockView backend = settings.block("backend"); backend.label(0) == "local")
          stay_inside(path, backend.get("path"), /*is_source=*/false);
      for (const tfpp::BlockView& state : module->blocks("data"))
        if (state.get("backend").try_as<std::string>() == "local")
          stay_inside(root, state.get("config")["path"], /*is_source=*/false);
    }
  }

  void stay_inside(const std::string& folder, const tfpp::ValueReader& value, bool is_source) {
    const std::string way = value.try_as<std::string>().value_or("");
    const fs::path path = (filesystem_path(folder) / filesystem_path(way)).lexically_normal();
    if (*path.begin() != ".." || (is_source && !exists(tree_.top / path))) return;
    fs::path above = tree_.top;
    for (const fs::path& part : path)
      if (part == "..") above = above.parent_path();
    widen(above);
    if (!is_source || tree_.contains(weakly_canonical(tree_.top / path)))
      outside_.insert(joined({tree_.shown(folder), ": needs ", way}));
  }

  void need(const std::string& path, const NeededPath& needed) {
    const std::string start = tfpp::detail::path_in(path, "");
    if (const auto same = tree_.left_out.find(path); same != tree_.left_out.end())
      miss(path, same->second, needed.place);
    for (auto at = tree_.left_out.lower_bound(start);
         at != tree_.left_out.end() && at->first.starts_with(start); ++at)
      if (tfpp::detail::matches_glob(needed.pattern.empty() ? "*" : needed.pattern,
                                     std::string_view(at->first).substr(start.size())))
        miss(at->first, at->second, needed.place);
  }

  void miss(const std::string& path, Omission reason, const std::string& place) {
    if (reason == Omission::outside) leave(canonical(tree_.top / filesystem_path(path)), place);
    if (reason == Omission::ignored) missed_.insert(path);
  }

  void leave(const fs::path& real, const std::string& place) {
    widen(real);
    outside_.insert(joined({place, ": needs ", tfpp::PathText(real)}));
  }

  void widen(const fs::path& real) {
    while (!SourceTree{common_}.contains(real)) common_ = common_.parent_path();
  }

  const SourceTree& tree_;
  TreeFolders& folders_;
  std::set<std::string> missed_{};
  std::set<std::string> outside_{};
  /// The nearest folder that holds all that is needed.
  fs::path common_;
};

/// Returns the version constraints of each provider that the folders declare or imply.
std::map<std::string, std::set<std::string>> required_providers(const TreeFolders& folders) {
  using tfpp::detail::text_in;
  std::map<std::string, std::set<std::string>> all;
  const auto add = [&](const tfpp::Document& module) {
    std::map<std::string, std::string, std::less<>> sources;
    const auto name_source = [&](std::string_view name, const tfpp::ValueReader& entry) {
      std::string source =
          tfpp::detail::in_lowercase(entry["source"] ? text_in(entry["source"]) : name);
      if (source == tfpp::grammar::built_in_provider || source.ends_with("builtin/terraform"))
        return;
      if (source.find('/') == std::string::npos) source.insert(0, "hashicorp/");
      if (source.starts_with("registry.terraform.io/")) source.erase(0, source.find('/') + 1);
      all[source];
      sources.emplace(name, source);
    };
    tfpp::Document implied;
    implied.add(tfpp::Terraform().block("required_providers", implied_providers(module)));
    tfpp::detail::for_each_requirement(module, name_source);
    tfpp::detail::for_each_requirement(implied, name_source);
    tfpp::detail::for_each_version_constraint(
        module, [&](std::string_view name, const tfpp::ValueReader& constraint) {
          if (const auto source = sources.find(name); source != sources.end())
            all[source->second].emplace(text_in(constraint));
        });
  };
  for (const auto& [path, folder] : folders)
    for (const tfpp::LoadedDirectory& module : folder.versions) add(*module);
  return all;
}

/// Returns the schemas of a locked version, or else of the latest that the constraints allow.
tfpp::Schemas installed_for_tree(const SourceTree& tree, const std::string& program,
                                 const std::string& source,
                                 const std::set<std::string>& constraints) {
  std::string wanted;
  for (const std::string& file : lock_files_of(tree.top.string()))
    for (const std::string& version : locked_versions(file, source))
      if (wanted.empty() || tfpp::detail::satisfies(version, "> " + wanted)) wanted = version;
  if (wanted.empty()) wanted = tfpp::detail::listed({constraints.begin(), constraints.end()});
  try {
    return tfpp_generate::installed_providers(program, {{source, wanted}});
  } catch (const tfpp::Error&) {
    // Roots may require different versions.
    if (constraints.size() < 2) throw;
    return tfpp_generate::installed_providers(program, {{source, *constraints.rbegin()}});
  }
}

}  // namespace

TreeFolders load_folders(const SourceTree& tree, const tfpp::Schemas* schemas) {
  const tfpp::Target opentofu{tfpp::Product::opentofu};
  std::map<std::string, bool> has_tofu_files;
  for (const std::string& path : tree.files)
    if (is_module_file(path))
      has_tofu_files[tfpp::detail::folder_of(path)] |= FileName(path).suffixes->is_opentofu;
  if (has_tofu_files.empty()) throw CommandError(no_module_text(tree.shown(".")));
  TreeFolders folders;
  tfpp::Diagnostics errors;
  std::vector<std::string> directories;
  std::set<std::optional<tfpp::Product>> products;
  for (const auto& [path, has_tofu] : has_tofu_files) {
    std::vector<tfpp::LoadedDirectory>& versions = folders[path].versions;
    directories.push_back(tree.shown(path));
    versions.push_back(tfpp::load_directory(directories.back(), {.schemas = schemas}));
    if (has_tofu)
      versions.push_back(
          tfpp::load_directory(directories.back(), {.target = opentofu, .schemas = schemas}));
    products.insert({std::nullopt, has_tofu ? std::optional(opentofu.product) : std::nullopt});
    for (const tfpp::LoadedDirectory& module : versions)
      for (const tfpp::Diagnostic& each : module.diagnostics())
        if (each.severity == tfpp::Severity::error &&
            !tree.left_out.contains(tree.path_of(filesystem_path(each.range.file))))
          errors.add(each);
  }
  print(std::cerr, errors);
  if (!errors.empty()) throw CommandError(tree.shown(".") + " has errors and was not converted");
  std::set<std::string> called;
  for (const std::optional<tfpp::Product>& product : products)
    for (const TreeModule& module :
         module_tree(directories, product ? std::optional(opentofu) : std::nullopt))
      if (!module.root.empty()) called.insert(identity_of(module.directory));
  for (auto& [path, folder] : folders)
    folder.is_root = !called.contains(identity_of(tree.shown(path)));
  return folders;
}

std::set<std::string> trace_needs(const SourceTree& tree, TreeFolders& folders) {
  return NeedTracer(tree, folders).run();
}

tfpp::Schemas schemas_of_tree(const SourceTree& tree, const TreeFolders& folders,
                              const SchemaSources& sources) {
  const tfpp::Schemas given = read_schemas(sources.paths);
  tfpp::Schemas out;
  const auto required = required_providers(folders);
  for (const auto& [source, constraints] : required) {
    std::string problem;
    tfpp::Schemas found = given;
    try {
      if (sources.paths.empty())
        found = installed_for_tree(tree, sources.program, source, constraints);
    } catch (const tfpp::Error& error) {
      const std::string_view message = error.what();
      problem = joined({message.substr(0, std::min(message.find(":\n"), message.find(';'))),
                        "; pass --schemas to use saved schemas"});
    }
    const tfpp::ProviderSchema* const provider = found.find_provider(source);
    const auto allows = [&](const std::string& constraint) {
      return provider->version().empty() ||
             tfpp::detail::satisfies(provider->version(), constraint);
    };
    if (provider == nullptr) {
      if (problem.empty()) problem = "the schemas do not contain it";
    } else if (!constraints.empty() && std::ranges::none_of(constraints, allows)) {
      problem = "the code does not allow version " + provider->version() + " of the schemas";
    } else if (std::ranges::count(out.providers(), provider->name(), &tfpp::ProviderSchema::name) !=
               0) {
      problem = "another provider has the same name";
    } else {
      out.add(*provider);
      continue;
    }
    print_line(std::cerr,
               joined({"note: the blocks of ", source, " are untyped, because ", problem}));
  }
#ifdef _WIN32
  if (sources.paths.empty() && !required.empty())
    std::cerr << "To make the schemas, run this in a root that has all providers:"
              << tfpp_generate::schema_commands(sources.program);
#endif
  return out;
}

}  // namespace tfpp_command
