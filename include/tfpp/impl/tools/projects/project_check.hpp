// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/check/options.hpp>
#include <tfpp/impl/features/check/built_mistakes.hpp>
#include <tfpp/impl/features/check/directory_check.hpp>
#include <tfpp/impl/features/check/held_files.hpp>
#include <tfpp/impl/features/check/module/module.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>
#include <tfpp/impl/language/grammar/backend_settings.hpp>
#include <tfpp/impl/language/syntax/address/reference_steps.hpp>
#include <tfpp/impl/tools/projects/coverage.hpp>
#include <tfpp/impl/tools/projects/null_outputs.hpp>
#include <tfpp/impl/tools/projects/project_lint.hpp>
#include <tfpp/impl/tools/projects/staging.hpp>
#include <tfpp/impl/tools/projects/states/shared_states.hpp>

#include <map>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A root that another root reads.
struct ReadRoot {
  std::string path;
  const Document* module;
  NullOutputs null_outputs;
};
/// The roots that a root reads, by the name of their `terraform_remote_state` block.
using ReadRoots = std::map<std::string, const ReadRoot*, std::less<>>;

inline void check_output_exists(const ReadRoot& root, std::string_view name,
                                const ValuePosition& position, RuleReport& report) {
  const BlockFinder finder(*root.module);
  if (finder.find(grammar::output_block.name, {name}) != BlockTree::none) return;
  const std::string hint = CheckedModule::suggestion(name, [&](const auto& consider) {
    for (const BlockView& output : root.module->outputs()) consider(output.label(0));
  });
  report.error(position, rules::undeclared_root_output.summary,
               joined({"The root ", root.path, " has no output \"", name, "\".", hint}));
}

inline void check_output_is_stored(const ReadRoot& root, std::string_view name,
                                   const ValuePosition& position, RuleReport& report) {
  if (!root.null_outputs.contains(name)) return;
  report.warning(position, rules::null_root_output.summary,
                 joined({"The output \"", name, "\" of the root ", root.path,
                         " can be null. Terraform does not store a null output, so this read would "
                         "fail. Write try(..., null) around it."}));
}

/// Returns a rule about each read of another root's output. Terraform finds out when it plans.
inline CheckRule root_output_rule(const Rule& rule, const std::string& root, const ReadRoots& roots,
                                  decltype(&check_output_exists) check_read) {
  return {std::string(rule.id),
          [root, &roots, check_read](const Document& file, RuleReport& report) {
            // The root's modules have data sources of their own.
            const std::string& name = DocumentAccess::source(file).name;
            if (roots.empty() || name.substr(0, system::name_offset(name)) != root) return;
            visit_values(file, [&](const ValuePosition& position) {
              const auto check_reference = [&](const SyntaxNode& node) {
                const ReferenceSteps steps(node);
                const auto other = roots.find(steps[2]);
                if (steps.starts_with(AddressKind::data) && steps[1] == remote_state_type &&
                    steps[3] == "outputs" && steps.size() >= 5 && other != roots.end())
                  check_read(*other->second, steps[4], position, report);
              };
              with_syntax_of(position.value, position.is_key, [&](const SyntaxTree& tree) {
                for_each_evaluated_reference(tree, position.local_names, check_reference);
              });
            });
          }};
}

/// The rules about a project as a whole.
class ProjectRules {
 public:
  void check_backends(const Assembly& assembly) {
    const SharedStates shared(locations_of(assembly.backends(), {}));
    for (const SharedState& state : shared.found()) {
      const RootBackend& backend =
          (state.second->backend().block() ? state.second : state.first)->backend();
      const Severity doubt = state.is_unlikely() ? Severity::note : Severity::warning;
      add({state.is_certain ? rules::shared_state : rules::unknown_state_location,
           joined({"The ", state.text(), "."})},
          backend.file(), backend.where(), state.is_certain ? Severity::error : doubt);
    }
    for (const auto& [backend, settings] : assembly.omitted_credentials()) {
      add({rules::omitted_credentials,
           joined({"The roots that read ", backend->root().path, " do not get ",
                   text::printable(listed(settings)),
                   ". Supply credentials through the environment instead."})},
          backend->file(), backend->where());
    }
  }

  void check_copies(const FolderContent& folder) {
    for (const std::string& source : folder.skipped_states) {
      add({rules::uncopied_state,
           joined({text::printable(source),
                   " was left out, because states hold secrets. Move it out of the "
                   "source, or copy it by its own name."})},
          folder.path, folder.where);
    }
  }

  /// Reports each folder that a lone `folder` calls or reads.
  void check_links(const FolderContent& folder) {
    std::set<std::string_view> seen;
    for (const std::vector<FolderLink>* links : {&folder.calls, &folder.reads}) {
      for (const FolderLink& link : *links) {
        if (!seen.insert(link.path).second) continue;
        add({rules::unchecked_folder,
             joined({folder.path,
                     links == &folder.calls ? " calls the module " : " reads the root ", link.path,
                     ". Add both to a Project, and check that."})},
            folder.path, link.where);
      }
    }
  }

  [[nodiscard]] const Diagnostics& found() const noexcept { return found_; }

 private:
  void add(const Finding& finding, const std::string& file, const std::source_location& where,
           Severity severity = Severity::warning) {
    Diagnostic diagnostic = diagnostic_for_path(finding, file);
    diagnostic.severity = severity;
    const SourcePosition line{0, where.line(), 0};
    diagnostic.built_at = SourceRange{where.file_name(), line, line};
    found_.add(std::move(diagnostic));
  }

  Diagnostics found_{};
};

inline Diagnostics check_as_a_whole(const Assembly& assembly, const FolderContent& own,
                                    const std::vector<Root>& roots,
                                    const std::vector<LocalModule>& modules) {
  ProjectRules rules;
  rules.check_backends(assembly);
  rules.check_copies(own);
  for (const Root& root : roots) rules.check_copies(Access::content(root));
  for (const LocalModule& module : modules) rules.check_copies(Access::content(module));
  return rules.found();
}

inline Diagnostics lint_project(ProjectLint lint, const std::vector<Root>& roots,
                                const std::vector<LocalModule>& modules,
                                const std::set<std::string>& called) {
  for (const std::string& path : called) lint.note_called(path);
  for (const Root& root : roots) lint.check_folder(Access::content(root));
  for (const LocalModule& module : modules) lint.check_folder(Access::content(module));
  // A project without roots is a library of modules.
  if (!roots.empty())
    for (const LocalModule& module : modules) lint.check_called(Access::content(module));
  return lint.found();
}

/// Returns those `modules` that are not `called`, and that none of the others leads to. Of modules
/// that call each other, it returns all.
inline std::vector<const FolderContent*> outermost_of(const Assembly& assembly,
                                                      const std::vector<LocalModule>& modules,
                                                      const std::set<std::string>& called) {
  std::map<std::string, std::set<std::string>> reach;
  for (const LocalModule& module : modules)
    if (!called.contains(module.path()))
      reach[module.path()] = assembly.with_called({module.path()});
  std::set<std::string> inner = called;
  for (const auto& [path, others] : reach)
    for (const std::string& other : others)
      if (reach.contains(other) && !reach.at(other).contains(path)) inner.insert(other);
  std::vector<const FolderContent*> out;
  for (const LocalModule& module : modules)
    if (!inner.contains(module.path())) out.push_back(&Access::content(module));
  return out;
}

/// Adds the mistakes that would make saving throw to what the check has `found`.
inline Diagnostics with_mistakes_of(const Assembly& assembly, Diagnostics found,
                                    const CheckOptions& options) {
  std::vector<ModuleFile> all;
  Diagnostics mistakes;
  assembly.for_each_folder(
      [&](const auto& /*folder*/, const auto& files, const OtherFiles* others) {
        mistakes.add(mistakes_in(files, others));
        all.insert(all.end(), files.begin(), files.end());
      });
  return with_mistakes(std::move(found), enabled(mistakes, options), all);
}

/// Checks each root with the modules that it calls, and then the modules that no folder calls.
inline Diagnostics check_project(const Assembly& assembly, const FolderContent& own_files,
                                 const std::vector<Root>& roots,
                                 const std::vector<LocalModule>& modules,
                                 const CheckOptions& options) {
  Staging staging(assembly, {.target = options.target});
  const Coverage coverage(assembly);
  std::map<std::string, LoadedDirectory> loaded;
  for (const Root& root : roots) loaded.emplace(root.path(), staging.load_folder(root.path()));
  Diagnostics out = enabled(check_as_a_whole(assembly, own_files, roots, modules), options);
  std::map<std::string, ReadRoot> read_roots;
  std::set<std::string> reported;
  std::set<std::string> called = assembly.with_called(coverage.all_roots(assembly));
  const CheckOptions described = assembly.with_own_schemas(options);
  const auto check_folder = [&](const LoadedDirectory& directory, const FolderContent& folder) {
    ReadRoots read;
    for (const FolderLink& link : folder.reads) {
      const LoadedDirectory& other = loaded.at(link.path);
      if (!other) continue;
      if (!read_roots.contains(link.path))
        read_roots.emplace(
            link.path, ReadRoot{link.path, &other.partial(), NullOutputs(other, options.target)});
      read[remote_state_name(link.path)] = &read_roots.at(link.path);
    }
    CheckOptions own = described;
    const std::string path = directory.path() + (directory.path().ends_with('/') ? "" : "/");
    own.rules.push_back(
        root_output_rule(rules::undeclared_root_output, path, read, check_output_exists));
    own.rules.push_back(
        root_output_rule(rules::null_root_output, path, read, check_output_is_stored));
    LoadedFolders modules_read{.saved_root = staging.saved_root(folder.path)};
    // Several roots may call one module.
    for (const Diagnostic& diagnostic :
         staging.located(check_directory(directory, own, modules_read)).with_notes())
      if (reported.insert(diagnostic.text()).second) out.add(diagnostic);
    // Only the check knows where a computed source leads.
    for (const ModuleFolder& module : modules_read.folders)
      called.insert(staging.path_of(module.directory()));
  };
  for (const Root& root : roots) check_folder(loaded.at(root.path()), Access::content(root));
  for (const std::string& root : coverage.roots) check_folder(staging.load_folder(root), {root});
  for (const FolderContent* module : outermost_of(assembly, modules, called))
    check_folder(staging.load_folder(module->path), *module);
  if (options.lint)
    out.add(enabled(lint_project({assembly, staging}, roots, modules, called), options));
  return with_mistakes_of(assembly, std::move(out), options);
}

}  // namespace tfpp::detail
