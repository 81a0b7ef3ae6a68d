// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/grammar/address_words.hpp>
#include <tfpp/grammar/feature_versions.hpp>
#include <tfpp/grammar/version_text.hpp>
#include <tfpp/impl/check/module/computed_sources.hpp>
#include <tfpp/impl/check/module/dependency_graph.hpp>
#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/check/module/overrides.hpp>
#include <tfpp/impl/check/module/reference_steps.hpp>
#include <tfpp/impl/check/module/static_scope.hpp>
#include <tfpp/impl/check/rules/module_source.hpp>
#include <tfpp/impl/check/rules/passed_providers.hpp>
#include <tfpp/impl/files/load/summaries.hpp>
#include <tfpp/impl/meaning/evaluate/certain_references.hpp>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Checks calls of local modules against the variables, outputs and providers that they declare.
class ChildModuleCheck {
 public:
  /// @param folders the cache that loads the child modules
  ChildModuleCheck(const CheckedModule& module, const Overrides& overrides, ModuleFolders& folders,
                   CheckProblems& problems)
      : module_(module),
        folders_(folders),
        problems_(problems),
        overrides_(overrides),
        providers_(module) {
    if (module.folder().empty()) return;
    for (const CheckedFile& file : module.files()) {
      if (file.document->kind() != FileKind::configuration || file.is_override) continue;
      for (const BlockView& block : file.document->blocks()) {
        if (&block.row() == &grammar::module_block) find_child(block);
      }
    }
  }

  /// Checks the arguments and providers of every call.
  void check() {
    const char* reported = nullptr;
    for (const Call& call : calls_) {
      if (problems_.is_full()) return;
      if (call.child == nullptr || call.block.node() == reported) continue;
      const std::size_t before = problems_.list().size();
      check_arguments(call);
      PassedProviderCheck(module_, providers_, *call.folder, overrides_, problems_)
          .check(call.block);
      if (problems_.list().size() != before) reported = call.block.node();
    }
  }

  /// Reports the calls whose source is unknown, unless it already has an error.
  /// @pre All rules about sources have run.
  void report_unchecked() {
    if (unchecked_.empty()) return;
    std::unordered_set<const char*> wrong;
    for (const CheckProblem& problem : problems_.list()) {
      if (problem.severity == Severity::error)
        wrong.insert({problem.part.node, problem.related.node});
    }
    for (const BlockView& call : unchecked_) {
      const ValueReader source = overrides_.get(call, "source");
      if (wrong.contains(source.node())) continue;
      problems_.add({rules::unchecked_module_call,
                     joined({"tfpp cannot compute the source of the module \"", call.label(0),
                             "\", so it has checked neither that module nor its arguments and "
                             "outputs. Give the variables that the source depends on a default, "
                             "or a value in terraform.tfvars."})},
                    {source.node()}, Severity::warning);
    }
  }

  /// Checks the references to child module outputs in `expression`.
  void check(const CheckedExpression& expression) {
    const bool is_plain =
        expression.position.nested.empty() && expression.position.local_names.empty();
    if (calls_.empty() || !is_plain || !is_evaluated(expression)) return;
    for_each_evaluated_reference(expression.tree, {}, [&](const SyntaxNode& node) {
      const ReferenceSteps steps(node);
      if (!steps.starts_with(AddressKind::module) || !steps.is_name(1)) return;
      const auto found = call_indexes_.find(std::string(steps[1]));
      if (found == call_indexes_.end()) return;
      const char* block = calls_[found->second].block.node();
      const std::size_t before = problems_.list().size();
      for (std::size_t i = found->second; i < calls_.size() && calls_[i].block.node() == block; ++i)
        if (problems_.list().size() == before) check_output(expression, node, calls_[i]);
    });
  }

  /// Reports blocks that belong only in a root module.
  void check_as_child() {
    for (const CheckedFile& file : module_.files()) {
      if (file.document->kind() != FileKind::configuration) continue;
      for (const BlockView& block : file.document->blocks()) {
        if (&block.row() == &grammar::import_block) check_nested_import(block);
        for (const BlockView& backend : block.blocks(grammar::backend_block.name)) {
          if (&backend.row() != &grammar::backend_block) continue;
          problems_.add({rules::backend_in_child_module,
                         "Terraform ignores the backend of a child module and uses the root "
                         "module's backend for all state. Remove this block."},
                        {backend.node()}, Severity::warning);
        }
      }
    }
  }

  /// Returns the module that the named call loads, or null if it is unknown.
  [[nodiscard]] const CheckedModule* called(std::string_view call) const {
    const auto found = call_indexes_.find(std::string(call));
    if (found == call_indexes_.end() || !calls_[found->second].is_unique) return nullptr;
    return calls_[found->second].child;
  }

  [[nodiscard]] bool has_calls() const noexcept { return !calls_.empty(); }

  /// Calls `found(call, module)` for each call whose module loaded without errors.
  template <class Found>
  void for_each_readable_call(const Found& found) const {
    for (const Call& call : calls_) {
      if (call.child != nullptr && call.is_unique) found(call.block, *call.child);
    }
  }

  /// Calls `found(path, call)` for each call with a local source that all callers share.
  template <class Found>
  void for_each_local_call(const Found& found) const {
    for (const Call& call : calls_)
      if (!call.depends_on_caller) found(call.path, call.block);
  }

 private:
  /// A call has one entry for each value of its source.
  struct Call {
    BlockView block;
    std::string path;
    /// Null if the directory does not exist.
    const ModuleFolder* folder;
    /// Null if the directory does not exist or the module has errors.
    const CheckedModule* child;
    bool is_unique;
    bool depends_on_caller;
  };

  void check_nested_import(const BlockView& block) {
    if (module_.has(grammar::nested_imports_since)) return;
    const std::string detail =
        joined({grammar::unavailable_text("an import block in a child module",
                                          grammar::nested_imports_since, *module_.target()),
                " Move the block to the root module, and use the resource's full address."});
    if (!module_.has(grammar::tolerated_nested_imports_since))
      return problems_.add({rules::import_in_child_module, detail}, {block.node()});
    problems_.add({rules::newer_feature, "Import block is ignored", detail}, {block.node()},
                  Severity::warning);
  }

  ComputedSource values_of(const BlockView& block, const ValueReader& source) {
    if (const ComputedSource* known = folders_.computed_source(module_, block)) return *known;
    if (!constants_) constants_ = std::make_unique<StaticScope>(module_, overrides_, false);
    ComputedSource values;
    values.add(constants_->text_of_value(source), false);
    return values;
  }

  void find_child(const BlockView& block) {
    const ValueReader source = overrides_.get(block, "source");
    if (!is_computed_source(module_, source)) {
      if (source && read_node(source.node()).tag == Tag::text)
        add_call(block, source, text_of(source.node()), nullptr);
      return;
    }
    const ComputedSource values = values_of(block, source);
    for (const std::string& text : values.texts) add_call(block, source, text, &values);
    if (!values.has_unknown) return;
    const std::string start = literal_start_of(source);
    if (start.empty() || start.starts_with('.')) unchecked_.push_back(block);
  }

  /// @param computed null for a source that is written out
  void add_call(const BlockView& block, const ValueReader& source, std::string_view text,
                const ComputedSource* computed) {
    const bool is_computed = computed != nullptr;
    const Severity severity =
        is_computed && computed->may_differ ? Severity::warning : Severity::error;
    // `ModuleSourceCheck` covers the sources that are written out.
    if (const auto problem = is_computed ? unrecognized_source(text) : std::nullopt)
      problems_.add(*problem, {source.node()}, severity);
    if (!ModuleFolders::is_local(text)) return;
    std::string path = ModuleFolders::path_of(module_.folder(), text);
    const ModuleFolder* folder = folders_.find(path);
    if (folder == nullptr) {
      problems_.add({rules::unreadable_module,
                     joined({"The directory ", path, " for the module \"", block.label(0),
                             "\" does not exist. A local source is relative to the directory of "
                             "the calling module."})},
                    {source.node()}, severity);
    }
    call_indexes_.emplace(block.label(0), calls_.size());
    calls_.push_back(
        {block, std::move(path), folder, folder == nullptr ? nullptr : folder->module(),
         !is_computed || computed->is_unique(), is_computed && computed->depends_on_caller});
  }

  // Arguments.

  void check_arguments(const Call& call) {
    std::unordered_set<std::string_view> given;
    check_given(call, call.block, false, given);
    for (const BlockView& escape : call.block.blocks(grammar::argument_escape_block.name))
      check_given(call, escape, true, given);
    if (overrides_.touch(call.block)) return;
    for (const BlockView& variable : call.folder->required()) {
      if (given.contains(variable.label(0))) continue;
      DocumentPart part{call.block.node()};
      part.offset = DocumentPart::closing;
      problems_.add(
          {rules::missing_module_argument,
           joined({"The variable \"", variable.label(0), "\" of the module \"", call.block.label(0),
                   "\" has no default. Set it in the module call."})},
          part);
    }
  }

  void check_given(const Call& call, const BlockView& body, bool is_escape,
                   std::unordered_set<std::string_view>& given) {
    body.for_each_item([&](const char* item) {
      if (read_node(item).tag != Tag::argument) return;
      const std::string_view name = text_of(item);
      const grammar::Argument* listed = grammar::find_argument(grammar::module_block, name);
      if (listed != nullptr && module_.has(listed->since) && !is_escape) return;
      // Null under a reserved block name is an absent block, not a variable value.
      if (!is_escape && is_reserved_block(grammar::module_block, name)) return;
      if (!given.insert(name).second) {
        return problems_.add(
            {rules::duplicate_module_argument,
             joined({"The argument \"", name,
                     "\" is set both inside and outside the \"_\" block. Remove one of the two."})},
            {item});
      }
      const bool is_unknown =
          call.child->is_whole() && !call.child->find(grammar::variable_block.name, {name});
      if (is_unknown && !overrides_.touch(call.block)) report_unknown(call, item, name);
    });
  }

  void report_unknown(const Call& call, const char* item, std::string_view name) {
    const std::string suggestion = call.child->suggest_label(grammar::variable_block, name);
    problems_.add({rules::unknown_module_argument,
                   joined({"The module \"", call.block.label(0), "\" has no variable \"", name,
                           "\".", suggestion})},
                  {item});
  }

  // Outputs.

  /// Returns whether Terraform is certain to evaluate the expression.
  static bool is_evaluated(const CheckedExpression& expression) {
    if (expression.reading() != grammar::Reading::expression) return false;
    const grammar::BlockType& row = expression.block().row();
    for (const grammar::BlockType* evaluated :
         {&grammar::output_block, &grammar::locals_block, &grammar::module_block,
          &grammar::resource_block, &grammar::data_block, &grammar::ephemeral_block}) {
      if (evaluated == &row) return true;
    }
    return false;
  }

  /// How a call is repeated.
  enum class Repetition : std::uint8_t { none, by_count, by_for_each };

  [[nodiscard]] Repetition repetition_of(const BlockView& call) const {
    const auto [has_count, has_for_each] = module_.repetition_of(module_.merged_block(call));
    if (has_count) return Repetition::by_count;
    return has_for_each ? Repetition::by_for_each : Repetition::none;
  }

  void check_output(const CheckedExpression& expression, const SyntaxNode& reference,
                    const Call& call) {
    SyntaxNode::Iterator step = reference.begin();
    const SyntaxNode::Iterator end = reference.end();
    if (++step == end) return;
    const SyntaxKind first = (*step).kind();
    const Repetition repetition = repetition_of(call.block);
    // Evaluating the expression reports the missing index.
    if (first == SyntaxKind::attribute && repetition == Repetition::by_count) return;
    // Skip the step that selects one instance or all instances.
    const bool has_instances =
        repetition == Repetition::by_count ||
        (repetition == Repetition::by_for_each && first != SyntaxKind::splat) ||
        (repetition == Repetition::none && first == SyntaxKind::splat);
    if (has_instances && ++step == end) return;
    const bool is_object = has_instances || repetition == Repetition::none;
    if (!is_object || (*step).kind() != SyntaxKind::attribute || call.child == nullptr) return;
    const std::string_view name = (*step).text();
    const bool may_exist =
        !call.child->is_whole() || call.child->find(grammar::output_block.name, {name});
    if (may_exist) return;
    const std::string suggestion = call.child->suggest_label(grammar::output_block, name);
    report_output(expression, *step,
                  joined({"The module \"", call.block.label(0), "\" has no output \"", name, "\".",
                          suggestion}));
  }

  void report_output(const CheckedExpression& expression, const SyntaxNode& step,
                     std::string detail) {
    problems_.add({rules::unknown_output, std::move(detail)}, expression.part(step));
  }

  const CheckedModule& module_;
  ModuleFolders& folders_;
  CheckProblems& problems_;
  const Overrides& overrides_;
  ModuleProviders providers_;
  /// Created for the first computed source that `folders_` does not know.
  std::unique_ptr<StaticScope> constants_{};
  std::vector<Call> calls_{};
  /// The index of the first entry in `calls_`, by call name.
  std::unordered_map<std::string, std::size_t> call_indexes_{};
  /// The calls whose source is unknown.
  std::vector<BlockView> unchecked_{};
};

/// Finds modules that call themselves, directly or indirectly.
class ModuleCycleCheck {
 public:
  /// Records that the module in the directory `from` calls the module in `to`.
  void add(const std::string& from, const std::string& to, const BlockView& call) {
    const std::string& caller = identity_of(from);
    const std::string& called = identity_of(to);
    if (caller == called) self_calls_.push_back(call);
    const DependencyGraph::Node needs = graph_.node(caller);
    graph_.add(needs, graph_.node(called), {call.node()});
  }

  void finish(CheckProblems& problems) {
    for (const BlockView& call : self_calls_) report(call, problems);
    for (const std::vector<DependencyGraph::Edge>& cycle : graph_.cycles())
      report(BlockView(cycle[0].part.node), problems);
  }

 private:
  /// Returns the canonical form of `path`, cached to avoid repeated file system access.
  const std::string& identity_of(const std::string& path) {
    const auto [at, is_new] = identities_.try_emplace(path);
    if (is_new) at->second = ModuleFolders::identity_of(path);
    return at->second;
  }

  static void report(const BlockView& call, CheckProblems& problems) {
    problems.add(
        {rules::module_cycle, joined({"The module call \"", call.label(0),
                                      "\" leads back to the calling module, so the modules would "
                                      "nest forever. Remove the call, or correct its source."})},
        {call.node()});
  }

  std::unordered_map<std::string, std::string> identities_{};
  /// Calls whose source is the calling module's own directory.
  std::vector<BlockView> self_calls_{};
  DependencyGraph graph_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
