// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/module/referenced_block.hpp>
#include <tfpp/impl/check/module/report.hpp>
#include <tfpp/impl/check/module/scope.hpp>
#include <tfpp/impl/check/module/value_references.hpp>
#include <tfpp/impl/files/schema/provider_source.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE ModuleScope::ModuleScope(const CheckedModule& module, const Overrides& overrides,
                                     ModulePlace place)
    : module_(module),
      overrides_(overrides),
      place_(std::move(place)),
      files_(place_.root),
      budget_(budget_for(module)) {
  for (const CheckedFile& file : module.files()) {
    if (file.document->kind() != FileKind::configuration) continue;
    for (const BlockView& block : file.document->blocks()) {
      if (&block.row() != &grammar::locals_block) continue;
      for (const ArgumentView& local : block.arguments()) {
        if (!overrides.replace(block, local.name))
          locals_[std::string(local.name)].source = local.value;
      }
    }
  }
}

TFPP_INLINE EvaluatedArgument ModuleScope::evaluate(const ValueReader& value) {
  if (!value) return {};
  const std::size_t allowance = 4096 + 16 * value.node().byte_size();
  top_up(allowance);
  EvaluatedArgument result = evaluate_value(value, *this, budget_);
  if (budget_.is_exhausted()) too_costly_.insert(value.node());
  top_up(allowance);
  return result;
}

TFPP_INLINE void ModuleScope::top_up(std::size_t steps) {
  if (budget_.left() < steps && reserve_.spend(steps - budget_.left()))
    budget_ = EvaluationBudget(steps);
}

TFPP_INLINE const EvaluatedArgument* ModuleScope::local(std::string_view name) {
  Local* found = find_local(name);
  if (found == nullptr) return nullptr;
  if (found->state == Local::State::unseen) {
    // A local value does not see the iterators of the block that uses it.
    auto iterators = std::exchange(iterators_, {});
    resolve(*found);
    iterators_ = std::move(iterators);
  }
  return found->result ? &*found->result : nullptr;
}

TFPP_INLINE ValueReader ModuleScope::local_source(std::string_view name) {
  const Local* found = find_local(name);
  return found == nullptr ? ValueReader() : found->source;
}

TFPP_INLINE ReferencedValue ModuleScope::value_of(const SyntaxNode& reference) {
  if (const EvaluatedValue* iterator = find_iterator(reference.text())) return {*iterator, 0};
  const ReferenceSteps steps(reference);
  const AddressRoot* root = find_address_root(steps[0]);
  // `ReferenceCheck` reports invalid instance keys.
  const std::size_t key = address_size(root);
  if (is_impossible_key(steps, key) && has_instances(root, steps)) return {EvaluatedValue(), key};
  if (root == nullptr || !steps.is_name(1)) return {};
  const std::string_view name = steps[1];
  switch (root->kind) {
    case AddressKind::local: {
      const EvaluatedArgument* known = local(name);
      return {known == nullptr ? EvaluatedValue() : known->value, 1};
    }
    case AddressKind::variable:
      return {variable(name), 1};
    case AddressKind::module:
      return module(name, steps);
    case AddressKind::ephemeral:
      note_ephemeral();
      return {ephemeral(name, steps[2]), 2};
    case AddressKind::count:
      return {EvaluatedValue::unknown(EvaluatedType::number()), 1};
    case AddressKind::each:
      return {EvaluatedValue::unknown(is_instance_key(steps[0], name) ? EvaluatedType::string()
                                                                      : EvaluatedType()),
              1};
    case AddressKind::path:
      return {path(name), 1};
    case AddressKind::terraform:
      if (steps[0] == tofu_root &&
          module_.reads_as_resource_type(tofu_root, grammar::tofu_object_since))
        return {};
      if (name == applying_attribute) note_ephemeral();
      return {name == applying_attribute ? applying()
                                         : EvaluatedValue::unknown(EvaluatedType::string()),
              1};
    default:
      return {};
  }
}

TFPP_INLINE bool ModuleScope::may_have_function(std::string_view name) {
  if (grammar::is_removed_function(name)) return !module_.has(grammar::removed_functions_since);
  return !name.starts_with("provider::") && grammar::function_since(name) != grammar::Since();
}

TFPP_INLINE std::optional<Product> ModuleScope::product() {
  return module_.target() ? std::optional(module_.target()->product) : std::nullopt;
}

TFPP_INLINE bool ModuleScope::may_have_provider(std::string_view local_name) {
  if (!module_.is_whole() || !module_.has(grammar::scoped_functions_since)) return true;
  for (const BlockView& terraform : module_.merged().blocks(grammar::terraform_block.name)) {
    for (const BlockView& required : terraform.blocks(grammar::required_providers_block.name)) {
      if (required.get(local_name).exists()) return true;
    }
  }
  return false;
}

TFPP_INLINE const ProviderFunctions* ModuleScope::functions_of(std::string_view local_name) {
  const ProviderSchema* provider = module_.schemas().provider(local_name);
  // In OpenTofu, a provider may gain functions when it is configured.
  return provider == nullptr ? nullptr : &types_.functions_of(*provider, module_.is_for_opentofu());
}

TFPP_INLINE void ModuleScope::lacks_library(std::string_view operation) {
  if (!is_one_of(lacking_, operation)) lacking_.emplace_back(operation);
}

TFPP_INLINE const EvaluatedValue* ModuleScope::find_iterator(std::string_view name) const noexcept {
  for (std::size_t i = iterators_.size(); i-- != 0;)
    if (iterators_[i].first == name) return &iterators_[i].second;
  return nullptr;
}

TFPP_INLINE EvaluationBudget ModuleScope::budget_for(const CheckedModule& module) {
  std::size_t size = 0;
  for (const CheckedFile& file : module.files()) size += file.document->tape().size();
  return EvaluationBudget(EvaluationBudget::default_steps + 128 * size);
}

TFPP_INLINE ModuleScope::Local* ModuleScope::find_local(std::string_view name) {
  const auto found = locals_.find(std::string(name));
  return found == locals_.end() ? nullptr : &found->second;
}

TFPP_INLINE void ModuleScope::resolve(Local& local) {
  std::vector<Local*> open = {&local};
  while (!open.empty()) {
    Local& last = *open.back();
    if (last.state == Local::State::unseen) {
      last.state = Local::State::open;
      push_locals(open, last.source);
      continue;
    }
    open.pop_back();
    if (last.state == Local::State::done) continue;
    last.result = evaluate(last.source);
    last.state = Local::State::done;
  }
}

TFPP_INLINE void ModuleScope::push_locals(std::vector<Local*>& open, const ValueReader& source) {
  for_each_reference_in(source, [&](const SyntaxNode& reference, const ValueReader&) {
    if (root_kind(reference.text()) != AddressKind::local) return;
    const ReferenceSteps steps(reference);
    Local* local = steps.is_name(1) ? find_local(steps[1]) : nullptr;
    if (local != nullptr && local->state == Local::State::unseen) open.push_back(local);
  });
}

TFPP_INLINE bool ModuleScope::has_instances(const AddressRoot* root,
                                            const ReferenceSteps& steps) const {
  if (root != nullptr) return root->names == 2 || root->kind == AddressKind::module;
  return module_.find(grammar::resource_block.name, {steps[0], steps[1]}).exists();
}

TFPP_INLINE ReferencedValue ModuleScope::module(std::string_view name,
                                                const ReferenceSteps& steps) const {
  const BlockView call = module_.find(grammar::module_block.name, {name});
  if (std::optional<ReferencedValue> output = typed_output(call, steps)) return std::move(*output);
  const bool is_indexed = steps.is_key(2) || (steps.size() == 2 && steps.rest() &&
                                              steps.rest()->kind() == SyntaxKind::index);
  const bool has_step = is_indexed || steps.is_name(2);
  if (!call || !module_.repetition_of(call).has_count || !has_step) return {};
  const EvaluatedType element = is_indexed ? EvaluatedType() : EvaluatedType::object({});
  return {EvaluatedValue::unknown(EvaluatedType::list(element)), 1};
}

TFPP_INLINE std::optional<ReferencedValue> ModuleScope::typed_output(
    const BlockView& call, const ReferenceSteps& steps) const {
  const CheckedModule* child = call && child_of_ ? child_of_(call) : nullptr;
  if (child == nullptr) return std::nullopt;
  const auto [has_count, has_for_each] = module_.repetition_of(call);
  const std::size_t name = has_count || has_for_each ? 3 : 2;
  if (!steps.is_name(name)) return std::nullopt;
  if (name == 3 && has_count != (steps.kind(2) == ReferenceSteps::Kind::number_key))
    return std::nullopt;
  const BlockView output = child->find(grammar::output_block.name, {steps[name]});
  if (!output || !output.get("type")) return std::nullopt;
  const EvaluatedType type = constraint_of(output.get("type")).type().without_optional();
  return ReferencedValue{EvaluatedValue::unknown(type), name};
}

TFPP_INLINE EvaluatedValue ModuleScope::ephemeral(std::string_view type,
                                                  std::string_view name) const {
  const bool may_be_there =
      !module_.is_whole() || module_.find(grammar::ephemeral_block.name, {type, name});
  return may_be_there ? EvaluatedValue().with_marks(EvaluatedMarks::ephemeral) : EvaluatedValue();
}

TFPP_INLINE EvaluatedValue ModuleScope::path(std::string_view name) const {
  if (name == "root") return EvaluatedValue::string(".");
  if (name == "module" && !place_.path.empty()) return EvaluatedValue::string(place_.path);
  return EvaluatedValue::unknown(EvaluatedType::string());
}

TFPP_INLINE EvaluatedValue ModuleScope::variable(std::string_view name) {
  const auto [known, is_new] = variables_.try_emplace(std::string(name));
  if (!is_new) return known->second;
  const BlockView block = module_.find(grammar::variable_block.name, {name});
  if (!block) return known->second;
  const auto is_set = [&](std::string_view flag) {
    return overrides_.get(block, flag).try_as<bool>().value_or(false);
  };
  EvaluatedMarks marks = EvaluatedMarks::none;
  if (is_set("sensitive")) marks = marks | EvaluatedMarks::sensitive;
  if (is_set("ephemeral")) marks = marks | EvaluatedMarks::ephemeral;
  if (has_mark(marks, EvaluatedMarks::ephemeral)) note_ephemeral();
  const EvaluatedType type = module_.constraint(block.get("type")).type().without_optional();
  known->second = EvaluatedValue::unknown(type).with_marks(marks);
  return known->second;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
