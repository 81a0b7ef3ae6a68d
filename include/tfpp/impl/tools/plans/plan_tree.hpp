// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/plans/plan_mocks.hpp>
#include <tfpp/impl/tools/plans/plan_objects.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace tfpp::detail {

/// The instances of an offline plan. Its root variables are given, attributes are configured or
/// mocked, and every error is reported.
class PlanTree final : public PlanContext {
 public:
  using PlanContext::PlanContext;

  PlannedBlock& planned(BlockInstances& block) override {
    PlannedBlock& own = blocks_[&block];
    if (!own.objects.empty() || (!block.list.is_known && !plans_gaps)) return own;
    own.objects.resize(block.list.all.size());
    for (std::size_t i = 0; i < own.objects.size() && spend(0, block.site()); ++i)
      own.objects[i].mock = PlanMocks(*this).of(block, i);
    return own;
  }

  Traced evaluate(const Site& site, const ValueReader& value) override {
    return PlanScope(*this, site).evaluate(value);
  }

  std::optional<Traced> attribute(BlockInstances& block, std::size_t index,
                                  std::string_view name) override {
    const PlanObject object(*this, block, index);
    return name.empty() ? object.whole() : object.attribute(name);
  }

  std::optional<Traced> stand_in(BlockInstances& block, const SyntaxNode& /*reference*/) override {
    if (block.block.row() != grammar::ephemeral_block) return std::nullopt;
    return Traced{with_marks(EvaluatedValue(), EvaluatedMarks::ephemeral),
                  inputs.notes.offline(block.site().address() + " is opened by its provider")};
  }

 private:
  std::optional<Traced> root_value(const Site& site) override {
    const auto option = inputs.variables.find(site.block.label(0));
    if (option != inputs.variables.end()) return evaluate(site, option->second);
    if (!test_values_) test_values_.emplace(*inputs.test, files, site.module->facts);
    if (const EvaluatedValue* const value = test_values_->find(site.block.label(0))) {
      if (value->is_wholly_known()) return Traced{*value};
      const std::string cause =
          "the test sets " + site.address() +
          " to a value that is wrong or that tfpp cannot compute (use OfflineOptions::variables)";
      findings.warn("Value is not computed", "It is unknown: " + cause + '.', site,
                    part_of(site.block));
      return Traced{*value, inputs.notes.offline(cause)};
    }
    if (const ValueReader value = files.get(site.block.label(0)); value.exists())
      return evaluate(site, value);
    return std::nullopt;
  }

  Traced missing_value(const Site& site) override {
    const std::string address = site.address();
    findings.warn("No value for required variable",
                  address +
                      " has no value, so it is unknown. Terraform would ask for one. Set it in "
                      "OfflineOptions::variables.",
                  site, part_of(site.block));
    return {{}, inputs.notes.offline(address + " has no value (use OfflineOptions::variables)")};
  }

  DocumentPart place_of_value(const Site& site) override {
    const std::string_view name = site.block.label(0);
    const bool is_in_file = site.module->call == nullptr && !inputs.variables.contains(name) &&
                            files.get(name).exists();
    return is_in_file ? part_of(files.get(name)) : InstanceTree::place_of_value(site);
  }

  [[nodiscard]] bool defers() const override { return inputs.allows_deferral; }

  void report_cycle(const Site& site) override {
    const std::string address = site.address();
    findings.add({rules::cycle, "Cycle: " + address,
                  address + " depends on itself. Remove one of the references."},
                 site, part_of(site.block));
  }

  [[nodiscard]] bool is_marked(const EvaluatedValue& value, EvaluatedMarks mark) const override {
    return is_surely_marked(value, mark);
  }

  bool admits(std::size_t count, const Site& site) override {
    // What an instance takes in memory and in the plan, apart from its attributes.
    constexpr std::size_t steps = 100;
    return spend((std::min)(count, PlanReport::most_steps / steps) * steps, site);
  }

  bool enters(BlockInstances& call, std::size_t index) override {
    return call.list.is_known && !planned(call).objects[index].mock.is_known() &&
           spend((call.module.prefix.size() + call.list.all[index].key.size()) / 8, call.site());
  }

  const CheckedModule* module_of(BlockInstances& call) override {
    const CheckedModule& caller = call.module.facts.module;
    const CheckedModule* const child = InstanceTree::module_of(call);
    const ValueReader source = call.block.argument("source");
    if (child != nullptr || !is_computed_source(caller, source)) return child;
    const EvaluatedValue path = evaluate(call.site(), source).value;
    return path.has_content() && path.kind() == EvaluatedKind::string
               ? folders().module_at(caller, call.block, path.as_string())
               : nullptr;
  }

  std::unordered_map<const BlockInstances*, PlannedBlock> blocks_{};
  std::optional<TestValues> test_values_{};
};

}  // namespace tfpp::detail
