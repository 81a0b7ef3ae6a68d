// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/check/module/computed_sources.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>

#include <utility>

namespace tfpp::detail {

TFPP_INLINE void ComputedSourceWalk::run(const CheckedModule& root) {
  if (root.folder().empty()) return;
  explore(root);
  if (!nodes_.at(&root).leads_to_computed) return;
  StaticScope scope(root, overrides_of(root), true);
  root_ = &scope;
  visit(root, scope, 0);
  root_ = nullptr;
  give_up();
}

TFPP_INLINE const Overrides& ComputedSourceWalk::overrides_of(const CheckedModule& module) {
  std::optional<Overrides>& overrides = nodes_[&module].overrides;
  if (!overrides) overrides.emplace(module);
  return *overrides;
}

TFPP_INLINE void ComputedSourceWalk::explore(const CheckedModule& first) {
  if (!nodes_.try_emplace(&first).second) return;
  std::vector<const CheckedModule*> marked;
  for (std::vector<const CheckedModule*> pending{&first}; !pending.empty();) {
    const CheckedModule* module = pending.back();
    pending.pop_back();
    for (const BlockView& call : module->merged().blocks(grammar::module_block.name)) {
      if (is_computed_source(*module, call.argument("source"))) {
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

TFPP_INLINE void ComputedSourceWalk::visit(const CheckedModule& module, StaticScope& scope,
                                           std::size_t depth) {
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

TFPP_INLINE const CheckedModule* ComputedSourceWalk::called(const CheckedModule& module,
                                                            const BlockView& call,
                                                            StaticScope& scope) {
  const ValueReader source = call.argument("source");
  if (!is_computed_source(module, source)) return folders_.child_of(module, call);
  const std::optional<std::string> text = scope.text_of_value(source);
  ComputedSource& result = folders_.note_source(module, call);
  result.add(text, root_->has_read_variable());
  result.depends_on_caller =
      result.depends_on_caller || (&scope != root_ && scope.has_read_variable());
  return text ? folders_.module_at(module, call, *text) : nullptr;
}

TFPP_INLINE void ComputedSourceWalk::give_up() {
  std::vector<const CheckedModule*> pending(skipped_.begin(), skipped_.end());
  while (!pending.empty()) {
    const CheckedModule& module = *pending.back();
    pending.pop_back();
    const auto add = [&](const CheckedModule* child) {
      if (child != nullptr && skipped_.insert(child).second) pending.push_back(child);
    };
    for (const BlockView& call : module.merged().blocks(grammar::module_block.name)) {
      if (!is_computed_source(module, call.argument("source"))) {
        add(folders_.child_of(module, call));
        continue;
      }
      ComputedSource& result = folders_.note_source(module, call);
      result.has_unknown = true;
      for (const std::string& text : result.texts) add(folders_.module_at(module, call, text));
    }
  }
}

TFPP_INLINE std::string literal_start_of(const ValueReader& source) {
  std::string start;
  with_syntax_of(source, false, [&](const SyntaxTree& tree) {
    const SyntaxNode root = tree.root();
    if (root.kind() != SyntaxKind::template_text || root.empty()) return;
    if ((*root.begin()).kind() == SyntaxKind::text) start = (*root.begin()).text();
  });
  return start;
}

}  // namespace tfpp::detail
