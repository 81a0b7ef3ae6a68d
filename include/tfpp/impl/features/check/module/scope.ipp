// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>

#include <algorithm>

namespace tfpp::detail {

TFPP_INLINE ModuleScope::ModuleScope(const CheckedModule& module, const Overrides& overrides,
                                     ModulePlace place)
    : module_(module),
      overrides_(overrides),
      place_(std::move(place)),
      files_(place_.root),
      budget_(budget_for(module)) {
  for (const CheckedFile& file : module.files(FileKind::configuration)) {
    for (const BlockView& block : file.document->blocks(grammar::locals_block.name)) {
      for (const ArgumentView& local : block.arguments()) {
        if (!overrides.replace(block, local.name))
          locals_[std::string(local.name)].source = local.value;
      }
    }
  }
}

TFPP_INLINE EvaluatedArgument ModuleScope::evaluate(const ValueReader& value) {
  if (!value.exists()) return {};
  const std::size_t allowance = 4096 + 16 * node_of(value).byte_size();
  top_up(allowance);
  EvaluatedArgument result;
  if (skips_absolute_path([&] { result = evaluate_value(value, *this, budget_); }))
    with_absolute_path_.insert(node_of(value));
  if (budget_.is_exhausted()) too_costly_.insert(node_of(value));
  top_up(allowance);
  return result;
}

TFPP_INLINE bool ModuleScope::skips_absolute_path(FunctionRef<void()> f) {
  const bool outer = std::exchange(has_skipped_path_, false);
  f();
  return std::exchange(has_skipped_path_, outer);
}

TFPP_INLINE ReferencedFile ModuleScope::file_at(std::string_view path) {
  has_skipped_path_ = has_skipped_path_ || ModuleDataFiles::is_absolute(path);
  return files_.find(path);
}

TFPP_INLINE ModuleDataFiles::Listing ModuleScope::files_in(std::string_view path) {
  has_skipped_path_ = has_skipped_path_ || ModuleDataFiles::is_absolute(path);
  return files_.list(path);
}

TFPP_INLINE void ModuleScope::top_up(std::size_t steps) {
  if (Access::left(budget_) < steps && reserve_.spend(steps - Access::left(budget_)))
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
  if (!steps.is_name(1)) return {};
  if (root == nullptr) return resource(grammar::resource_block, steps, 0);
  const std::string_view name = steps[1];
  switch (root->kind) {
    case AddressKind::local: {
      const EvaluatedArgument* known = local(name);
      return {known == nullptr ? EvaluatedValue() : known->value, 1};
    }
    case AddressKind::variable:
      return {as_validated(variable(name)), 1};
    case AddressKind::data:
      return resource(grammar::data_block, steps, 1);
    case AddressKind::module:
      return module(name, steps);
    case AddressKind::ephemeral:
      note_ephemeral();
      return {ephemeral(name, steps[2]), 2};
    case AddressKind::count:
      return {EvaluatedValue::unknown(EvaluatedType::number()), 1};
    case AddressKind::each:
      if (!is_instance_key(steps[0], name)) return {as_validated({}), 1};
      return {EvaluatedValue::unknown(EvaluatedType::string()), 1};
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

TFPP_INLINE std::optional<bool> ModuleScope::may_have_function(std::string_view name) {
  if (grammar::is_removed_function(name)) return !module_.has(grammar::removed_functions_since);
  return !name.starts_with("provider::") && grammar::function_since(name) != grammar::Since();
}

TFPP_INLINE std::optional<Product> ModuleScope::product() {
  return module_.target() ? std::optional(module_.target()->product) : std::nullopt;
}

TFPP_INLINE bool ModuleScope::may_have_provider(std::string_view local_name) {
  if (!module_.is_whole() || !module_.has(grammar::scoped_functions_since)) return true;
  return module_.provider_sources().contains(std::string(local_name));
}

TFPP_INLINE const ProviderFunctions* ModuleScope::functions_of(std::string_view local_name) {
  const ProviderSchema* provider = module_.schemas().provider(local_name);
  // In OpenTofu, a provider may gain functions when it is configured.
  return provider == nullptr ? nullptr : &types_.functions_of(*provider, module_.is_for_opentofu());
}

TFPP_INLINE void ModuleScope::lacks_library(std::string_view operation) {
  if (!std::ranges::contains(lacking_, operation)) lacking_.emplace_back(operation);
}

TFPP_INLINE const EvaluatedValue* ModuleScope::find_iterator(std::string_view name) const noexcept {
  for (std::size_t i = iterators_.size(); i-- != 0;)
    if (iterators_[i].first == name) return &iterators_[i].second;
  return nullptr;
}

TFPP_INLINE EvaluationBudget ModuleScope::budget_for(const CheckedModule& module) {
  std::size_t size = 0;
  for (const CheckedFile& file : module.files()) size += tape_of(*file.document).size();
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

TFPP_INLINE EvaluatedValue ModuleScope::as_validated(EvaluatedValue value) const {
  if (child_of_ && value.type().has_dynamic()) Access::set_origin(value, origin_without_type);
  return value;
}

TFPP_INLINE ReferencedValue ModuleScope::resource(const grammar::BlockType& row,
                                                  const ReferenceSteps& steps, std::size_t type) {
  if (!child_of_ || !steps.is_name(type + 1)) return {};
  const BlockView block = module_.find(row.name, {steps[type], steps[type + 1]});
  if (!block) return {};
  const auto [has_count, has_for_each] = module_.repetition_of(block);
  if (has_count || has_for_each || !module_.has(grammar::validated_resource_types_since))
    return {as_validated({}), 0};
  if (!steps.is_name(type + 2)) return {};
  const SchemaItem item = module_.schemas().of(block)[steps[type + 2]];
  if (!item || item.is_block() || !types_.exact(item.type()).is_dynamic()) return {};
  return {as_validated({}), 0};
}

TFPP_INLINE ReferencedValue ModuleScope::module(std::string_view name,
                                                const ReferenceSteps& steps) {
  const BlockView call = module_.find(grammar::module_block.name, {name});
  const CheckedModule* child = call && child_of_ ? child_of_(call) : nullptr;
  if (child != nullptr) {
    if (std::optional<ReferencedValue> found = output(*child, call, steps))
      return std::move(*found);
    // `ChildModuleCheck` judges the names of outputs.
    std::size_t names = 0;
    for (const SyntaxNode step : steps.node())
      names += step.kind() == SyntaxKind::attribute ? 1U : 0U;
    if (child->is_whole() && names == 1) return {instances(*child, call), 1};
  }
  const bool is_indexed = steps.is_key(2) || (steps.size() == 2 && steps.rest() &&
                                              steps.rest()->kind() == SyntaxKind::index);
  const bool has_step = is_indexed || steps.is_name(2);
  if (!call || !module_.repetition_of(call).has_count || !has_step) return {};
  const EvaluatedType element = is_indexed ? EvaluatedType() : EvaluatedType::object({});
  return {EvaluatedValue::unknown(EvaluatedType::list(element)), 1};
}

TFPP_INLINE EvaluatedValue ModuleScope::instances(const CheckedModule& child,
                                                  const BlockView& call) {
  const auto [known, is_new] = outputs_.try_emplace(&child);
  if (is_new) {
    std::vector<EvaluatedType::Attribute> attributes;
    bool has_types = false;
    for (const BlockView& block : child.merged().outputs()) {
      has_types = has_types || block.argument("type").exists();
      attributes.push_back({std::string(block.label(0)), {}, false});
    }
    // Declared types change the type of the whole in ways that depend on the version.
    if (!has_types) known->second = EvaluatedType::object(std::move(attributes));
  }
  const EvaluatedType& one = known->second;
  if (one.is_dynamic()) return {};
  const auto [has_count, has_for_each] = module_.repetition_of(call);
  const EvaluatedKind kind = has_count ? EvaluatedKind::list : EvaluatedKind::map;
  return as_validated(EvaluatedValue::unknown(
      has_count || has_for_each ? EvaluatedType::collection(kind, one) : one));
}

TFPP_INLINE std::optional<ReferencedValue> ModuleScope::output(const CheckedModule& child,
                                                               const BlockView& call,
                                                               const ReferenceSteps& steps) const {
  const auto [has_count, has_for_each] = module_.repetition_of(call);
  const std::size_t name = has_count || has_for_each ? 3 : 2;
  if (!steps.is_name(name)) return std::nullopt;
  if (name == 3 && has_count != (steps.kind(2) == ReferenceSteps::Kind::number_key))
    return std::nullopt;
  const BlockView block = child.find(grammar::output_block.name, {steps[name]});
  if (!block) return std::nullopt;
  const EvaluatedType type = child.constraint(block.argument("type")).type().without_optional();
  return ReferencedValue{as_validated(EvaluatedValue::unknown(type)), name};
}

TFPP_INLINE EvaluatedValue ModuleScope::ephemeral(std::string_view type,
                                                  std::string_view name) const {
  const bool may_be_there =
      !module_.is_whole() || module_.find(grammar::ephemeral_block.name, {type, name});
  return may_be_there ? with_marks(EvaluatedValue(), EvaluatedMarks::ephemeral) : EvaluatedValue();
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
  const EvaluatedType type = module_.constraint(block.argument("type")).type().without_optional();
  known->second = with_marks(EvaluatedValue::unknown(type), marks);
  return known->second;
}

}  // namespace tfpp::detail
