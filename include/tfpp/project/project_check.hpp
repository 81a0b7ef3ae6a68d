// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check.hpp>
#include <tfpp/check/module/module.hpp>
#include <tfpp/check/module/reference_steps.hpp>
#include <tfpp/check/module/value_references.hpp>
#include <tfpp/evaluate/certain_references.hpp>
#include <tfpp/project/staging.hpp>

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The outputs of the roots that a root reads, by the name of their `terraform_remote_state` block.
using ReadRoots = std::map<std::string, std::pair<std::string, const Document*>, std::less<>>;

inline void check_root_output(const ReferenceSteps& steps, const ValuePosition& position,
                              const ReadRoots& roots, RuleReport& report) {
  const auto root = roots.find(steps[2]);
  if (!steps.starts_with(AddressKind::data) || steps[1] != "terraform_remote_state" ||
      steps[3] != "outputs" || steps.size() < 5 || root == roots.end())
    return;
  const auto& [path, module] = root->second;
  const BlockFinder finder(*module);
  if (finder.find(grammar::output_block.name, {steps[4]}) != BlockTree::none) return;
  const std::string hint =
      CheckedModule::suggestion(steps[4], [outputs = module](const auto& consider) {
        for (const BlockView& output : outputs->outputs()) consider(output.label(0));
      });
  report.error(position, "Reference to undeclared output of another root",
               joined({"The root ", path, " has no output \"", steps[4], "\".", hint}));
}

/// Returns the rule that a root reads only outputs that exist. Terraform finds out when it plans.
inline CheckRule root_output_rule(const std::string& root, const ReadRoots& roots) {
  return {"undeclared-root-output", [root, &roots](const Document& file, RuleReport& report) {
            // The root's modules have data sources of their own.
            const std::string& name = DocumentAccess::source(file).name;
            if (name.substr(0, system::name_offset(name)) != root) return;
            file.for_each_value([&](const ValuePosition& position) {
              with_syntax_of(position.value, position.is_key, [&](const SyntaxTree& tree) {
                for_each_evaluated_reference(
                    tree, position.local_names, [&](const SyntaxNode& node) {
                      check_root_output(ReferenceSteps(node), position, roots, report);
                    });
              });
            });
          }};
}

/// Checks each root with the modules that it calls, and then the modules that no folder calls.
inline Diagnostics check_project(const Assembly& assembly, const std::vector<Root>& roots,
                                 const std::vector<LocalModule>& modules,
                                 const CheckOptions& options) {
  Staging staging(assembly, {.target = options.target});
  std::map<std::string, LoadedDirectory> loaded;
  for (const Root& root : roots) loaded.emplace(root.path(), staging.load_folder(root.path()));
  Diagnostics out;
  std::set<std::string> reported;
  const auto check_folder = [&](const LoadedDirectory& directory, const FolderContent& folder) {
    ReadRoots read;
    for (const FolderLink& link : folder.reads) {
      if (const LoadedDirectory& other = loaded.at(link.path))
        read[remote_state_name(link.path)] = {link.path, &*other};
    }
    CheckOptions own = options;
    own.rules.push_back(
        root_output_rule(directory.path() + (directory.path().ends_with('/') ? "" : "/"), read));
    // Several roots may call one module.
    for (const Diagnostic& diagnostic : staging.located(check(directory, own)))
      if (reported.insert(diagnostic.text()).second) out.add(diagnostic);
  };
  std::set<std::string> called;
  for (const Root& root : roots) {
    check_folder(loaded.at(root.path()), root.content());
    for (const FolderLink& call : root.content().calls) called.insert(call.path);
  }
  for (const LocalModule& module : modules)
    for (const FolderLink& call : module.content().calls) called.insert(call.path);
  for (const LocalModule& module : modules)
    if (!called.contains(module.path()))
      check_folder(staging.load_folder(module.path()), module.content());
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
