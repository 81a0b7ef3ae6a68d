// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/dependency_graph.hpp>
#include <tfpp/check/module/folders.hpp>
#include <tfpp/check/module/module.hpp>
#include <tfpp/check/module/overrides.hpp>
#include <tfpp/check/module/reference_steps.hpp>
#include <tfpp/check/module/static_scope.hpp>
#include <tfpp/check/rules/module_source.hpp>
#include <tfpp/check/rules/passed_providers.hpp>
#include <tfpp/evaluate/certain_references.hpp>
#include <tfpp/grammar/address_words.hpp>
#include <tfpp/grammar/feature_versions.hpp>
#include <tfpp/grammar/version_text.hpp>
#include <tfpp/load/summaries.hpp>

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
  /// @param is_root whether computed sources may use the values of the module's variables
  ChildModuleCheck(const CheckedModule& module, const Overrides& overrides, ModuleFolders& folders,
                   CheckProblems& problems, bool is_root = false)
      : module_(module),
        folders_(folders),
        problems_(problems),
        overrides_(overrides),
        providers_(module),
        is_root_(is_root) {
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
    for (const Call& call : calls_) {
      if (problems_.is_full()) return;
      if (call.child == nullptr) continue;
      check_arguments(call);
      PassedProviderCheck(module_, providers_, *call.folder, overrides_, problems_)
          .check(call.block);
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
      if (found != call_indexes_.end()) check_output(expression, node, calls_[found->second]);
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
    return found == call_indexes_.end() ? nullptr : calls_[found->second].child;
  }

  [[nodiscard]] bool has_calls() const noexcept { return !calls_.empty(); }

  /// Calls `found(call, module)` for each call whose module loaded without errors.
  template <class Found>
  void for_each_readable_call(const Found& found) const {
    for (const Call& call : calls_) {
      if (call.child != nullptr) found(call.block, *call.child);
    }
  }

  /// Calls `found(path, call)` for each call with a local source.
  template <class Found>
  void for_each_local_call(const Found& found) const {
    for (const Call& call : calls_) found(call.path, call.block);
  }

 private:
  struct Call {
    BlockView block;
    std::string path;
    /// Null if the directory does not exist.
    const ModuleFolder* folder;
    /// Null if the directory does not exist or the module has errors.
    const CheckedModule* child;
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

  /// Returns whether the target computes a source instead of reading it as it is written.
  [[nodiscard]] bool is_computed(const ValueReader& source) const {
    return source && may_refer_to_anything(source.node()) &&
           module_.evaluates(grammar::Reading::module_address);
  }

  std::optional<std::string> source_text(const ValueReader& source) {
    if (is_computed(source)) {
      if (!constants_) constants_ = std::make_unique<StaticScope>(module_, overrides_, is_root_);
      return constants_->text_of_value(source);
    }
    if (!source || read_node(source.node()).tag != Tag::text) return std::nullopt;
    return std::string(text_of(source.node()));
  }

  void find_child(const BlockView& block) {
    const ValueReader source = overrides_.get(block, "source");
    const std::optional<std::string> text = source_text(source);
    if (!text) return;
    const bool may_differ = is_computed(source) && constants_->has_read_variable();
    const Severity severity = may_differ ? Severity::warning : Severity::error;
    // `ModuleSourceCheck` covers the sources that are written out.
    if (const auto problem = is_computed(source) ? unrecognized_source(*text) : std::nullopt)
      problems_.add(*problem, {source.node()}, severity);
    if (!ModuleFolders::is_local(*text)) return;
    std::string path = ModuleFolders::path_of(module_.folder(), *text);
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
        {block, std::move(path), folder, folder == nullptr ? nullptr : folder->module()});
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
  bool is_root_;
  /// Created for the first computed source.
  std::unique_ptr<StaticScope> constants_{};
  std::vector<Call> calls_{};
  /// Indexes into `calls_`, by call name.
  std::unordered_map<std::string, std::size_t> call_indexes_{};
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
