// SPDX-License-Identifier: BSL-1.0
#include "tree_schemas.hpp"

#include "../lock_files.hpp"
#include "generate/inputs.hpp"
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/impl/load/schema/module_schemas.hpp>
#include <tfpp/impl/tools/projects/paths.hpp>
#include <tfpp/implied_providers.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <string_view>

namespace tfpp_command {
namespace {

/// Returns the version constraints of each provider that the folders declare or imply.
std::map<std::string, std::set<std::string>> required_providers(const TreeFolders& folders) {
  using tfpp::detail::text_in;
  std::map<std::string, std::set<std::string>> all;
  const auto add = [&](const tfpp::Document& module) {
    std::map<std::string, std::string, std::less<>> sources;
    const auto name_source = [&](std::string_view name, const tfpp::ValueReader& entry) {
      std::string source =
          tfpp::detail::in_lowercase(tfpp::detail::if_literal(entry)["source"].exists()
                                         ? text_in(tfpp::detail::if_literal(entry)["source"])
                                         : name);
      if (source == tfpp::detail::built_in_provider || source.ends_with("builtin/terraform"))
        return;
      if (!source.contains('/')) source.insert(0, "hashicorp/");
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
    if (!folder.converted.empty())
      for (const tfpp::LoadedDirectory& module : folder.versions) add(module.partial());
  return all;
}

/// Returns the schemas of a locked version, or else of the latest that the constraints allow.
tfpp::Schemas installed_for_tree(const std::set<std::string>& lock_files,
                                 const std::string& program, const std::string& source,
                                 const std::set<std::string>& constraints) {
  std::string wanted;
  for (const std::string& file : lock_files)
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

tfpp::Schemas schemas_of_tree(const SourceTree& tree, const TreeFolders& folders,
                              const SchemaSources& sources, std::string& notes) {
  const tfpp::Schemas given = read_schemas(sources.paths);
  tfpp::Schemas out;
  const auto required = required_providers(folders);
  Progress progress("Reading the schemas of provider", required.size());
  for (const auto& [source, constraints] : required) {
    progress.next(source);
    std::string problem;
    tfpp::Schemas found = given;
    try {
      if (sources.paths.empty())
        found =
            installed_for_tree(lock_files_in(tree, folders), sources.program, source, constraints);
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
    notes += joined({"note: the blocks of ", source, " are untyped, because ", problem, "\n"});
  }
#ifdef _WIN32
  if (sources.paths.empty() && !required.empty())
    notes += "To make the schemas, run this in a root that has all providers:" +
             tfpp_generate::schema_commands(sources.program);
#endif
  return out;
}

}  // namespace tfpp_command
