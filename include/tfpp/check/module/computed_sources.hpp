// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module/folders.hpp>
#include <tfpp/check/module/overrides.hpp>
#include <tfpp/check/module/static_scope.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Evaluates the computed sources of a configuration as `init` does: from the root module down,
/// once for each way in which a module is called. Linear in the size of the modules.
class ComputedSourceWalk {
 public:
  /// The deepest nesting of calls that is followed.
  static constexpr std::size_t max_depth = 32;
  /// How often one module is evaluated.
  static constexpr std::size_t max_visits = 1000;

  explicit ComputedSourceWalk(ModuleFolders& folders) : folders_(folders) {}

  /// Loads the modules below `root`, and records the results in the `ModuleFolders`.
  void run(const CheckedModule& root) {
    if (root.folder().empty()) return;
    explore(root);
    if (!nodes_.at(&root).leads_to_computed) return;
    StaticScope scope(root, overrides_of(root), true);
    root_ = &scope;
    visit(root, scope, 0);
    root_ = nullptr;
    give_up();
  }

 private:
  /// Keeps the work for a module that is called many times small.
  static constexpr std::size_t steps_of_later_visit = 1U << 14U;

  struct Node {
    /// The modules that call this one with a literal source.
    std::vector<const CheckedModule*> callers{};
    /// Whether it, or a module below it, has a computed source.
    bool leads_to_computed = false;
    std::size_t visits = 0;
    std::optional<Overrides> overrides{};
  };

  const Overrides& overrides_of(const CheckedModule& module) {
    std::optional<Overrides>& overrides = nodes_[&module].overrides;
    if (!overrides) overrides.emplace(module);
    return *overrides;
  }

  /// Adds a module, and those that it reaches through literal sources, to `nodes_`.
  void explore(const CheckedModule& first) {
    if (!nodes_.try_emplace(&first).second) return;
    std::vector<const CheckedModule*> marked;
    for (std::vector<const CheckedModule*> pending{&first}; !pending.empty();) {
      const CheckedModule* module = pending.back();
      pending.pop_back();
      for (const BlockView& call : module->merged().blocks(grammar::module_block.name)) {
        if (is_computed_source(*module, call.get("source"))) {
          marked.push_back(module);
        } else if (const CheckedModule* child = folders_.child_of(*module, call)) {
          const auto [at, is_new] = nodes_.try_emplace(child);
          at->second.callers.push_back(module);
          if (is_new) pending.push_back(child);
          if (at->second.leads_to_computed) marked.push_back(module);
        }
      }
    }
    while (!marked.empty()) {
      Node& node = nodes_.at(marked.back());
      marked.pop_back();
      if (!std::exchange(node.leads_to_computed, true))
        marked.insert(marked.end(), node.callers.begin(), node.callers.end());
    }
  }

  void visit(const CheckedModule& module, StaticScope& scope, std::size_t depth) {
    for (const BlockView& call : module.merged().blocks(grammar::module_block.name)) {
      const CheckedModule* child = called(module, call, scope);
      if (child == nullptr) continue;
      explore(*child);
      Node& node = nodes_.at(child);
      if (!node.leads_to_computed) continue;
      if (depth == max_depth || node.visits == max_visits) {
        skipped_.insert(child);
        continue;
      }
      StaticScope inner(*child, overrides_of(*child), scope, call);
      if (node.visits++ != 0) inner.budget() = EvaluationBudget(steps_of_later_visit);
      visit(*child, inner, depth + 1);
    }
  }

  const CheckedModule* called(const CheckedModule& module, const BlockView& call,
                              StaticScope& scope) {
    const ValueReader source = call.get("source");
    if (!is_computed_source(module, source)) return folders_.child_of(module, call);
    const std::optional<std::string> text = scope.text_of_value(source);
    ComputedSource& result = folders_.note_source(module, call);
    result.add(text, root_->has_read_variable());
    result.depends_on_caller =
        result.depends_on_caller || (&scope != root_ && scope.has_read_variable());
    return text ? folders_.module_at(module, *text) : nullptr;
  }

  /// The sources in and below a module that a limit has cut off may have further values.
  void give_up() {
    std::vector<const CheckedModule*> pending(skipped_.begin(), skipped_.end());
    while (!pending.empty()) {
      const CheckedModule& module = *pending.back();
      pending.pop_back();
      const auto add = [&](const CheckedModule* child) {
        if (child != nullptr && skipped_.insert(child).second) pending.push_back(child);
      };
      for (const BlockView& call : module.merged().blocks(grammar::module_block.name)) {
        if (!is_computed_source(module, call.get("source"))) {
          add(folders_.child_of(module, call));
          continue;
        }
        ComputedSource& result = folders_.note_source(module, call);
        result.has_unknown = true;
        for (const std::string& text : result.texts) add(folders_.module_at(module, text));
      }
    }
  }

  ModuleFolders& folders_;
  const StaticScope* root_ = nullptr;
  std::unordered_map<const CheckedModule*, Node> nodes_{};
  std::unordered_set<const CheckedModule*> skipped_{};
};

/// Returns the literal text with which a computed source begins, which may be empty.
inline std::string literal_start_of(const ValueReader& source) {
  std::string start;
  with_syntax_of(source, false, [&](const SyntaxTree& tree) {
    const SyntaxNode root = tree.root();
    if (root.kind() != SyntaxKind::template_text || root.empty()) return;
    if ((*root.begin()).kind() == SyntaxKind::text) start = (*root.begin()).text();
  });
  return start;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
