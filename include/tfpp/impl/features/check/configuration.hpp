// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/diagnostics.hpp>
#include <tfpp/impl/features/check/module/computed_sources.hpp>
#include <tfpp/impl/features/check/module/folders.hpp>
#include <tfpp/impl/features/check/module_check.hpp>
#include <tfpp/impl/features/check/rule_selection.hpp>
#include <tfpp/impl/features/check/rules/call_flow.hpp>
#include <tfpp/impl/features/check/rules/child_modules.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Checks a root module and all local and installed modules that it calls, directly or indirectly.
class ConfigurationCheck {
 public:
  ConfigurationCheck(const CheckOptions& options, const CheckedModule& root,
                     LoadedFolders loaded = {})
      : options_(options),
        root_(root),
        custom_rules_(options.rules),
        folders_(root, std::move(loaded)) {}

  /// @param documents the files of the root module
  [[nodiscard]] Diagnostics run(std::vector<const Document*> documents,
                                bool wants_only_failure = false) {
    documents_ = std::move(documents);
    ComputedSourceWalk(folders_).run(root_);
    check(root_, Scrutiny::full);
    Diagnostics out;
    // Checking a module can append to `folders_`.
    for (std::size_t i = 0; i < folders_.size(); ++i) check_folder(folders_[i], out);
    CheckProblems late(options_.disabled);
    cycles_.finish(late);
    // Modules that call each other have no plan.
    if (folders_.size() != 0 && root_.is_whole() && late.list().empty() &&
        !late.is_disabled(rules::planned_value))
      CallFlowCheck(root_, folders_, problems_, late).run();
    drop_confirmed(late.list());
    add(late, Scrutiny::full);
    out.sort();
    if (wants_only_failure && !has_dropped_problems_ &&
        std::ranges::count(problems_, Severity::error, &CheckProblem::severity) == 0) {
      // A plan warns of these too.
      std::erase_if(problems_, [](const CheckProblem& one) {
        return !one.violates(rules::undeclared_variable_value);
      });
      if (problems_.empty()) return out;
    }
    CheckDiagnostics diagnostics(documents_, &root_.schemas());
    out.add(diagnostics.report(problems_));
    out.add(diagnostics.report(notes_));
    // The problems that filled the list may have been silenced since.
    const auto says_so = [](const Diagnostic& one) {
      return one.violates(rules::too_many_problems);
    };
    if (has_dropped_problems_ && std::ranges::none_of(out, says_so)) out.add(too_many_problems());
    return has_copies_ ? without_repeats(out) : out;
  }

  /// Returns the modules that `run` has loaded.
  [[nodiscard]] LoadedFolders take_folders() && { return std::move(folders_).take(); }

 private:
  enum class Scrutiny : std::uint8_t {
    full,
    /// Only what makes Terraform fail, for files that the user cannot change or has been told
    /// about.
    errors,
  };

  void check_folder(const ModuleFolder& folder, Diagnostics& out) {
    const std::string identity = ModuleFolders::identity_of(folder.directory().path());
    if (root_identity_.empty()) root_identity_ = ModuleFolders::identity_of(root_.folder());
    if (identity == root_identity_) return;
    const bool is_copy = !folder.is_installed() && !identities_.insert(identity).second;
    has_copies_ = has_copies_ || is_copy;
    const Scrutiny scrutiny = is_copy || folder.is_installed() ? Scrutiny::errors : Scrutiny::full;
    for (const Diagnostic& diagnostic : folder.diagnostics())
      if (scrutiny == Scrutiny::full || diagnostic.severity == Severity::error) out.add(diagnostic);
    if (folder.module() == nullptr) return;
    for (const LoadedFile& file : folder.directory().files()) documents_.push_back(&file.document);
    check(*folder.module(), scrutiny);
  }

  void check(const CheckedModule& module, Scrutiny scrutiny) {
    const std::vector<CheckRule> none;
    const CustomRules no_rules(none);
    const bool is_full = scrutiny == Scrutiny::full;
    ModuleCheck module_check(module, options_.disabled, is_full && options_.lint,
                             is_full ? custom_rules_ : no_rules, folders_, root_);
    CheckProblems found = module_check.run();
    if (&module != &root_ && !called_.contains(&module)) {
      for (CheckProblem& problem : found.list()) {
        // `init` lists the modules of a test's run under other keys, so running it would not help.
        if (problem.violates(rules::uninstalled_module))
          problem.detail = "The call was not checked, because only a test uses its module.";
      }
    } else {
      for (const ChildModules::Call& call : module_check.child_modules().calls())
        called_.insert(call.child);
    }
    add(found, scrutiny);
    // Only a directory that all callers share can be part of a cycle.
    for (const ChildModules::Call& call : module_check.child_modules().calls())
      if (!call.depends_on_caller) cycles_.add(module.folder(), call.path, call.block);
  }

  /// Drops the warnings that have turned out to be errors, and the notes that are given again.
  void drop_confirmed(const std::vector<CheckProblem>& later) {
    std::set<std::pair<NodeRef, const Rule*>> places;
    for (const CheckProblem& problem : later)
      if (!problem.violates(rules::missing_library))
        places.emplace(problem.part.node, problem.rule);
    for (std::vector<CheckProblem>* earlier : {&problems_, &notes_})
      std::erase_if(*earlier, [&](const CheckProblem& one) {
        return places.contains({one.part.node, one.rule});
      });
  }

  void add(CheckProblems& found, Scrutiny scrutiny) {
    has_dropped_problems_ = has_dropped_problems_ || found.is_full();
    for (CheckProblem& problem : found.list()) {
      // Native syntax allows a duplicate key; see `CheckDiagnostics`.
      const bool is_fatal = problem.severity == Severity::error &&
                            problem.rule->level == RuleLevel::language &&
                            !problem.violates(rules::duplicate_object_attribute);
      if (problem.severity != Severity::note) {
        if (scrutiny == Scrutiny::full || is_fatal) problems_.push_back(std::move(problem));
      } else if (!problem.violates(rules::missing_library) ||
                 libraries_.insert(problem.detail).second) {
        notes_.push_back(std::move(problem));
      }
    }
  }

  static Diagnostics without_repeats(const Diagnostics& found) {
    std::unordered_set<std::string> texts;
    Diagnostics out;
    for (Diagnostic& diagnostic : found.with_notes())
      if (texts.insert(diagnostic.text()).second) out.add(std::move(diagnostic));
    return out;
  }

  const CheckOptions& options_;
  const CheckedModule& root_;
  CustomRules custom_rules_;
  ModuleFolders folders_;
  std::string root_identity_{};
  ModuleCycleCheck cycles_{};
  std::vector<const Document*> documents_{};
  std::vector<CheckProblem> problems_{};
  std::vector<CheckProblem> notes_{};
  /// The user's directories that have been checked, and whether one was loaded more than once.
  std::unordered_set<std::string> identities_{};
  bool has_copies_ = false;
  bool has_dropped_problems_ = false;
  /// The modules that calls lead to from the root module.
  std::unordered_set<const CheckedModule*> called_{};
  /// The notes about functions, each of which is given once.
  std::unordered_set<std::string> libraries_{};
};

}  // namespace tfpp::detail
