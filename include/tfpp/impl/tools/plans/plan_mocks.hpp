// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/provider_inheritance.hpp>
#include <tfpp/impl/tools/plans/object_shape.hpp>
#include <tfpp/impl/tools/plans/plan_context.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A module call, and the module that it calls.
using EnteredCall = std::pair<BlockView, const CheckedModule*>;

/// Returns the name, such as `aws.eu`, that the provider configuration of a block has in the root
/// module, or nothing if a called module has its own.
/// @param calls the calls that lead to the block's module, the innermost last
inline std::string root_provider(const CheckedModule& root, const BlockView& block,
                                 const std::vector<EnteredCall>& calls) {
  std::optional<ProviderKey> key =
      (calls.empty() ? root : *calls.back().second).provider_key(provider_named_by(block));
  for (std::size_t i = calls.size(); key && i-- != 0;)
    key =
        key_in_caller(i == 0 ? root : *calls[i - 1].second, calls[i].first, *calls[i].second, *key);
  return key ? configuration_name(root, *key) : "";
}

/// The variables that a test sets. Those of a run replace those of its file, and can read them.
class TestValues final : private ForwardingScope {
 public:
  /// @param files must outlive this object
  TestValues(const TestSettings& test, const RootValues& files, ModuleFacts& root)
      : ForwardingScope(root.scope), files_(files) {
    for (const TestSettings::Entry& one : test.declarations) {
      const ValueReader declared(node_of(one.value), {});
      const ValueReader given =
          files.get(one.name).exists() ? files.get(one.name) : if_literal(declared)["default"];
      values_[one.name] =
          root.module.constraint(if_literal(declared)["type"])
              .convert(given.exists() ? evaluate_value(given, *this).value : EvaluatedValue())
              .value;
    }
    for (const bool is_of_run : {false, true}) {
      auto next = values_;
      for (const TestSettings::Entry& one : test.variables)
        if (one.is_of_run == is_of_run)
          next[one.name] = evaluate_value(ValueReader(node_of(one.value), {}), *this).value;
      values_ = std::move(next);
    }
  }

  [[nodiscard]] const EvaluatedValue* find(std::string_view name) const {
    const auto found = values_.find(name);
    return found == values_.end() ? nullptr : &found->second;
  }

 private:
  ReferencedValue value_of(const SyntaxNode& reference) override {
    const ReferenceSteps steps(reference);
    if (!steps.starts_with(AddressKind::variable)) return {};
    if (const EvaluatedValue* const value = find(steps[1])) return {*value, 1};
    // A file of values has no references.
    const ValueReader given = files_.get(steps[1]);
    return given.exists() ? ReferencedValue{evaluate_value(given, *this).value, 1}
                          : ReferencedValue();
  }

  const RootValues& files_;
  std::map<std::string_view, EvaluatedValue> values_{};
};

/// Presents the blocks of a configuration to the table of mocks.
class PlanMocks {
 public:
  explicit PlanMocks(PlanContext& plan) : plan_(plan), table_(plan.inputs.mocks) {}

  /// Returns an object with the mocked attributes or outputs of an instance, or an unknown value.
  /// @param input for the mocks that compute, which give nothing without it
  EvaluatedValue of(BlockInstances& block, std::size_t index, const MockInput* input = nullptr) {
    if (!table_.has(kind_of(block.block))) return {};
    enter(block.module);
    const Misfit misfit_of{plan_, block.schema, block.called, ObjectShape(block),
                           !plan_.root_module.is_for_opentofu()};
    const Site site = block.site(index);
    MockTable::Subject own = subject(site);
    own.called = block.called;
    own.is_instance = true;
    own.input = input;
    own.has_schema = static_cast<bool>(block.schema);
    return table_.values(own, misfit_of, plan_.findings.budget());
  }

  /// Returns whether a mock computes values for an instance.
  bool computes(const Site& site) {
    if (!table_.computes(kind_of(site.block))) return false;
    enter(*site.module);
    return table_.computes(subject(site), plan_.findings.budget());
  }

  /// Notes what a test does with the values of an object that no mock gives.
  void describe(PlannedObject& object, const Site& site) {
    if (!may_be_mocked(site.block)) return;
    enter(*site.module);
    const MockTable::Subject own = subject(site);
    object.is_made_up = table_.is_made_up(own, plan_.findings.budget());
    object.has_mock_provider = table_.has_mock_provider(own);
  }

  /// Returns whether a test overrides a module, so that Terraform does not evaluate its arguments.
  bool overrides(const Site& call) {
    enter(*call.module);
    return table_.is_overridden(subject(call), plan_.findings.budget());
  }

  /// Reports an imported instance that the test does not let Terraform read.
  void check_import(const Site& site) {
    enter(*site.module);
    if (!table_.lacks_override(subject(site), plan_.findings.budget())) return;
    plan_.findings.add({rules::invalid_mock, "Invalid import request",
                        "A mock provider cannot import. Add an override_resource block for it."},
                       site, part_of(site.block));
  }

  /// Declares all blocks, so that a mock may be meant for one that has no instances in this plan.
  void declare_all() {
    if (table_.empty() && plan_.inputs.test->configurations.empty()) return;
    const CheckedModule& root = plan_.root_module;
    for_each_provider_block(root.merged(), [&](const BlockView& block) {
      root_names_.insert(root_provider(root, block, {}));
    });
    for (const BlockView& call : root.merged().blocks(grammar::module_block.name))
      for (const ObjectMember& passed : if_literal(call.argument("providers")).members())
        root_names_.emplace(text_in(passed.value));
    root_providers_.emplace(root);
    declare(root, {});
  }

 private:
  struct Misfit {
    PlanContext& plan;
    SchemaItem schema;
    const CheckedModule* called;
    ObjectShape shape;
    bool is_for_terraform;

    MockMisfit operator()(const Mock& mock, std::string_view name,
                          const EvaluatedValue& value) const {
      const bool is_own = mock.origin == Mock::Origin::call;
      if (const SchemaItem item = schema[name];
          !is_own && is_for_terraform && item && item.is_computed()) {
        const EvaluatedType& type = shape.types().exact(item.type());
        if (item.is_nested_attribute() && type.is_collection())
          return {joined({"terraform test cannot give elements to the nested attribute ", name,
                          ", and refuses a list for it."}),
                  true};
        if (value.is_null() && type.is(EvaluatedKind::object))
          return {joined({"terraform test refuses null for the object ", name, "."}), true};
      }
      if (is_own && schema && schema.name() == remote_state_type && name == remote_state_outputs &&
          value.has_content() && !grammar::has_keys(value.kind()))
        return {"The outputs of a state must be an object."};
      if (schema)
        return misfit(schema, name, value, shape.types(), is_own && shape.may_have_defaults(),
                      is_own);
      if (called == nullptr) return {};
      const BlockView output = called->find(grammar::output_block.name, {name});
      if (!output)
        return {joined({"The module has no output ", quoted_text(name), ".",
                        called->suggest_label(grammar::output_block, name)}),
                true};
      // An override is not converted to the type of the output.
      if (!is_own) return {};
      const Converted typed = called->constraint(output.argument("type"))
                                  .convert(with_marks(value, declared_marks(output)));
      if (!typed.ok()) return {wrong_output_type(output, typed).detail};
      return {shape_misfit(value, plan.output_type(*called, output), std::string(name))};
    }
  };

  void enter(const ModuleInstance& module) {
    for (const ModuleInstance* at = &module; at->call != nullptr; at = &at->call->module)
      calls_.emplace(calls_.begin(), at->call->block, &at->facts.module);
  }

  [[nodiscard]] bool may_be_mocked(const BlockView& block) const {
    return table_.has(kind_of(block)) || !plan_.inputs.test->configurations.empty();
  }

  static Mock::Kind kind_of(const BlockView& block) {
    if (block.row() == grammar::module_block) return Mock::Kind::module;
    if (block.row() == grammar::resource_block) return Mock::Kind::resource;
    return block.type() == grammar::data_block.name ? Mock::Kind::data : Mock::Kind::function;
  }

  [[nodiscard]] MockTable::Subject subject(const Site& site) const {
    const bool is_call = kind_of(site.block) == Mock::Kind::module;
    const CheckedModule& module = site.module->facts.module;
    return {.kind = kind_of(site.block),
            .address = site.address(),
            .type = is_call ? "" : site.block.label(0),
            .provider = is_call ? "" : root_provider(plan_.root_module, site.block, calls_),
            .is_for_opentofu = module.is_for_opentofu(),
            .allows_calls = module.evaluates(grammar::Reading::mock_data)};
  }

  void declare_providers(const CheckedModule& module) {
    if (plan_.inputs.test->configurations.empty()) return;
    for_each_provider_block(module.merged(), [&](const BlockView& block) {
      table_.declare_provider(provider_named_by(block).name);
    });
    const ModuleProviders providers(module);
    for (const TestSettings::Entry& one : plan_.inputs.test->configurations) {
      const std::string name(provider_name(one.name).name);
      if (providers.requires_name(name)) table_.declare_provider(name);
    }
  }

  void declare(const CheckedModule& module, const std::string& prefix) {
    ModuleFacts& facts = plan_.facts_of(module);
    if (seen_.insert(&module).second) {
      declare_providers(module);
      for (const CheckedFile& file : module.files())
        if (table_.has(Mock::Kind::function))
          table_.declare_functions(DocumentAccess::source(*file.document).text);
      table_.excuse_defaults([&](const Mock& mock) {
        const bool is_data = mock.kind == Mock::Kind::data;
        return static_cast<bool>(module.schemas().of(
            {}, is_data ? grammar::data_block : grammar::resource_block, {}, mock.pattern, {}));
      });
    }
    ModuleInstance place{facts, prefix};
    open_.insert(&module);
    for (const BlockView& block : facts.blocks) {
      for (const BlockView& one : repeatable_in(block)) declare(facts, place.site(one));
      if (block.row() == grammar::ephemeral_block && !module.is_for_opentofu() &&
          table_.has_mock_provider(subject(place.site(block)))) {
        plan_.findings.warn("Ephemeral resource of a mock provider",
                            "terraform test may refuse it. Use the real provider.",
                            place.site(block), part_of(block));
      }
    }
    open_.erase(&module);
  }

  void declare(ModuleFacts& facts, const Site& site) {
    constexpr std::size_t steps_per_block = 64;
    if (!plan_.spend(steps_per_block, site)) return;
    const bool is_call = site.block.row() == grammar::module_block;
    if (!is_call && !may_be_mocked(site.block)) return;
    const CheckedModule* const called =
        is_call ? plan_.folders().child_of(facts.module, site.block) : nullptr;
    const SchemaItem schema = is_call ? SchemaItem() : facts.module.schemas().of(site.block);
    const Misfit misfit_of{plan_, schema, called, ObjectShape(facts, site.block, schema),
                           !facts.module.is_for_opentofu()};
    MockTable::Subject own = subject(site);
    const std::string provider(provider_name(own.provider).name);
    own.has_root_provider = is_call || root_names_.contains(own.provider) ||
                            (root_providers_ && root_providers_->requires_name(provider));
    table_.declare(own, misfit_of, plan_.findings.budget());
    if (!own.has_root_provider && !own.is_for_opentofu && table_.has_mock_provider(own) &&
        !table_.is_overridden(own, plan_.findings.budget()) &&
        plan_.findings.is_new("unused mock " + own.provider)) {
      plan_.findings.warn("Mock provider does not apply",
                          joined({"terraform test uses the real provider ", provider,
                                  " here. List it in the root module's required_providers."}),
                          site, part_of(site.block));
    }
    if (is_call && called == nullptr) table_.excuse_providers();
    if (called == nullptr || open_.contains(called) || calls_.size() == InstanceTree::deepest_call)
      return;
    calls_.emplace_back(site.block, called);
    declare(*called, site.address() + ".");
    calls_.pop_back();
  }

  PlanContext& plan_;
  MockTable& table_;
  std::vector<EnteredCall> calls_{};
  /// The provider configurations that the blocks of the root module name, and what it requires.
  std::set<std::string> root_names_{};
  std::optional<ModuleProviders> root_providers_{};
  std::set<const CheckedModule*> seen_{};
  std::set<const CheckedModule*> open_{};
};

}  // namespace tfpp::detail
