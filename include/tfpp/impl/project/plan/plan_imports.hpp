// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/plan/plan_scope.hpp>

#include <cstddef>
#include <optional>
#include <string>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Finds the targets of `import` blocks. The values of an imported object come from the provider.
class PlanImports {
 public:
  static PlannedOrigin origin_of(PlanContext& plan, const Site& site) {
    if (plan.imports.empty()) return PlannedOrigin::created;
    const auto address = InstanceAddress::parse(site.address());
    if (!address) return PlannedOrigin::either;
    const auto found = plan.imports.find(address->without_keys().text());
    if (found == plan.imports.end()) return PlannedOrigin::created;
    PlannedImports& imports = found->second;
    const auto evaluate = [&plan, &imports] {
      for (const BlockView& block : imports.blocks) PlanImports(plan, imports, block).run();
    };
    if (!plan.ensure(imports.state, site, evaluate)) return PlannedOrigin::either;
    const auto named = imports.named.find(address->text());
    return named == imports.named.end() ? imports.others : named->second;
  }

 private:
  PlanImports(PlanContext& plan, PlannedImports& imports, const BlockView& block)
      : imports_(imports),
        for_each_(block.get("for_each")),
        to_(plan.expression(block.get("to"), TextRole::native)),
        scope_(plan, plan.root().site(block)) {}

  void run() {
    if (!for_each_) return add(PlannedOrigin::imported);
    const EvaluatedValue all = scope_.evaluate(for_each_).value;
    if (!all.is_known() || all.type().is_primitive()) return add(PlannedOrigin::either);
    for (std::size_t i = 0; i < all.size() && scope_.spend(4); ++i)
      scope_.with_iterator("each", {iterator_at(all, i)}, [&] { add(PlannedOrigin::imported); });
  }

  void add(PlannedOrigin origin) {
    const SyntaxNode root = to_.parsed().tree().root();
    InstanceAddress to = InstanceAddress::from(root).value_or(InstanceAddress());
    auto step = to.steps.begin();
    for (const SyntaxNode part : root) {
      if (part.kind() != SyntaxKind::index) continue;
      while (step != to.steps.end() && step->key.empty()) ++step;
      if (step == to.steps.end()) break;
      if (step->key == InstanceAddress::computed_key) step->key = key_of(*part.begin());
      ++step;
    }
    for (const InstanceAddress::Step& one : to.steps) {
      if (one.key != InstanceAddress::computed_key) continue;
      imports_.others = PlannedOrigin::either;
      return;
    }
    const auto entry = imports_.named.emplace(to.text(), origin).first;
    if (origin == PlannedOrigin::imported) entry->second = origin;
  }

  std::string key_of(const SyntaxNode& node) {
    const Evaluated key =
        TreeEvaluator(to_.source(), scope_, scope_.plan().findings.budget()).evaluate(node);
    if (key.ok() && key.value.has_content() && key.value.marks() == EvaluatedMarks::none) {
      if (key.value.kind() == EvaluatedKind::string)
        return InstanceAddress::text_key(key.value.as_string());
      if (const std::optional<std::size_t> index = InstanceList::count_of(key.value))
        return joined({"[", std::to_string(*index), "]"});
    }
    return std::string(InstanceAddress::computed_key);
  }

  PlannedImports& imports_;
  ValueReader for_each_;
  const PlanExpression& to_;
  PlanScope scope_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
