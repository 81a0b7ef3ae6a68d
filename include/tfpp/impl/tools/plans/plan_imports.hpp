// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/tools/plans/plan_scope.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace tfpp::detail {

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
    if (!ensure(plan, imports, site)) return PlannedOrigin::either;
    imports.unmatched.erase(address->text());
    const auto named = imports.named.find(address->text());
    return named == imports.named.end() ? imports.others : named->second;
  }

  /// Reports the targets that no instance has had, unless they may be among the `unplanned`.
  /// @param mocked the module instances among those that a mock replaces
  static void report_unmatched(PlanContext& plan, const AddressTree& unplanned,
                               const AddressTree& mocked) {
    for (auto& [resource, imports] : plan.imports) {
      ensure(plan, imports, plan.root().site(imports.blocks.front()));
      // An empty `for_each` does not excuse a resource that is not declared.
      if (imports.named.empty() && !resource.starts_with("module.") &&
          !plan.root_module.merged().find(resource))
        imports.unmatched.emplace(resource, imports.blocks.front());
      for (const auto& [text, block] : imports.unmatched) {
        const InstanceAddress address = InstanceAddress::parse(text).value_or(InstanceAddress());
        if (mocked.has_around(address)) {
          plan.findings.warn("Import into a mocked module",
                             text::printable(text + " is in a module that is mocked, so it is not "
                                                    "planned. terraform test refuses that."),
                             plan.root().site(block), part_of(block.argument("to")));
        }
        if (unplanned.has_around(address)) continue;
        plan.findings.add(
            {rules::import_target, text::printable("The configuration has no instance " + text +
                                                   ". Declare it, or remove the import block.")},
            plan.root().site(block), part_of(block.argument("to")));
      }
    }
  }

 private:
  static bool ensure(PlanContext& plan, PlannedImports& imports, const Site& site) {
    return plan.ensure(imports.state, site, [&plan, &imports] {
      for (const BlockView& block : imports.blocks) PlanImports(plan, imports, block).run();
    });
  }

  /// Evaluates an argument that Terraform must know when it plans.
  EvaluatedValue needed(const ValueReader& source, const Rule& rule) {
    const Traced found = scope_.evaluate(source);
    if (found.value.is_wholly_known()) return found.value;
    if (found.causes.is_unknown_in_real_plan() && !scope_.plan().inputs.allows_deferral) {
      scope_.report(needed_early(rule, source, found.causes), source);
    } else if (!found.causes.has(Causes::offline | Causes::error)) {
      scope_.plan().findings.warn(
          "Import is not known",
          text::printable(
              joined({place_of(source).name, " is unknown: ", found.causes.text(),
                      ". Terraform refuses that, unless the provider plans the value."})),
          scope_.site(), part_of(source));
    }
    return found.value;
  }

  void check_identity() {
    const BlockView& block = scope_.site().block;
    needed(block.argument("identity"), rules::import_identity);
    const EvaluatedValue id = needed(block.argument("id"), rules::invalid_import_id);
    if (auto problem = check_import_id(id, scope_.plan().root_module.is_for_opentofu()))
      scope_.report(*std::move(problem), block.argument("id"), id);
    if (scope_.plan().root_module.is_for_opentofu() &&
        has_mark(marks_of(id), EvaluatedMarks::sensitive))
      scope_.report({rules::invalid_import_id, "id is sensitive; wrap it in nonsensitive."},
                    block.argument("id"), id);
  }

  PlanImports(PlanContext& plan, PlannedImports& imports, const BlockView& block)
      : imports_(imports),
        for_each_(block.argument("for_each")),
        to_(plan.expression(block.argument("to"), TextRole::native)),
        scope_(plan, plan.root().site(block)) {}

  void run() {
    if (!for_each_.exists()) return add(PlannedOrigin::imported);
    const EvaluatedValue all = needed(for_each_, rules::invalid_for_each_argument);
    if (auto problem = check_import_for_each(all))
      scope_.report(*std::move(problem), for_each_, all);
    if (!all.is_known() || all.type().is_primitive()) return add(PlannedOrigin::either);
    for (std::size_t i = 0; i < all.size() && scope_.spend(4); ++i)
      scope_.with_iterator("each", {iterator_at(all, i)}, [&] { add(PlannedOrigin::imported); });
  }

  void add(PlannedOrigin origin) {
    if (origin == PlannedOrigin::imported) check_identity();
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
    const auto [entry, is_new] = imports_.named.emplace(to.text(), origin);
    if (origin != PlannedOrigin::imported) return;
    if (!is_new && entry->second == origin && scope_.plan().root_module.is_for_opentofu()) {
      scope_.report({rules::import_target,
                     text::printable("Duplicate import configuration for \"" + entry->first + '"'),
                     "OpenTofu imports each instance only once. Give each object its own key."},
                    scope_.site().block.argument("to"));
    }
    entry->second = origin;
    imports_.unmatched.emplace(entry->first, scope_.site().block);
  }

  std::string key_of(const SyntaxNode& node) {
    const Evaluated key =
        TreeEvaluator(to_.source(), scope_, scope_.plan().findings.budget()).evaluate(node);
    if (key.ok() && key.value.has_content() && marks_of(key.value) == EvaluatedMarks::none) {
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

}  // namespace tfpp::detail
