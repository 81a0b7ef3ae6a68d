// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/folders.hpp>
#include <tfpp/impl/check/module/referenced_block.hpp>
#include <tfpp/impl/check/module/scope.hpp>
#include <tfpp/impl/project/plan/instances.hpp>
#include <tfpp/impl/project/refactor/root_version.hpp>

#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// One instance of a module, with the values that have been computed for it so far.
struct ModuleInstance {
  const CheckedModule& module;
  /// The start of the addresses in it: `module.a[0].`, or nothing in the root module.
  std::string prefix{};
  /// The module that calls it, the `module` block, and the instance of that block.
  ModuleInstance* caller = nullptr;
  BlockView call{};
  Instance instance{};

  /// By kind of value, block and name; see `Expansion::remembered`.
  std::map<std::tuple<char, NodeRef, std::string>, EvaluatedValue> values{};
  std::map<NodeRef, InstanceList> instances{};
  std::map<NodeRef, std::vector<ModuleInstance*>> children{};
};

/// Expands a configuration into the instances of its modules and resources.
/// Variables, local values and outputs are computed on demand. A derived class decides what a
/// reference to a resource yields.
class Expansion {
 public:
  /// Resolves references in one instance of a block.
  class Scope final : public EvaluationScope {
   public:
    Scope(Expansion& expansion, ModuleInstance& module, Instance instance = {})
        : expansion_(expansion), module_(module), instance_(std::move(instance)) {}

    [[nodiscard]] ModuleInstance& module() const noexcept { return module_; }

    ReferencedValue value_of(const SyntaxNode& reference) override {
      const ReferenceSteps steps(reference);
      if (!is_repetition(root_kind(steps[0]))) return expansion_.resolve(module_, steps);
      return {is_instance_key(steps[0], steps[1]) ? instance_.index : instance_.value, 1};
    }
    bool may_have_function(std::string_view name) override {
      return base().may_have_function(name);
    }
    bool may_short_circuit() override { return base().may_short_circuit(); }
    ReferencedFile file_at(std::string_view path) override { return base().file_at(fetched(path)); }
    std::optional<std::vector<DirectoryEntry>> files_in(std::string_view path) override {
      return base().files_in(fetched(path));
    }
    std::optional<Target> target() override { return base().target(); }

   private:
    ModuleScope& base() { return expansion_.base_of(module_.module); }
    [[nodiscard]] std::string_view fetched(std::string_view path) const {
      if (expansion_.version_.fetch) expansion_.version_.fetch(path);
      return path;
    }

    Expansion& expansion_;
    ModuleInstance& module_;
    Instance instance_;
  };

  Expansion(const Expansion&) = delete;
  Expansion& operator=(const Expansion&) = delete;

 protected:
  explicit Expansion(const RootVersion& version)
      : version_(version),
        root_module_(checked_module(*version.directory, version.target)),
        folders_(root_module_) {
    modules_.push_back({root_module_});
  }
  ~Expansion() = default;

  /// Returns the value of an argument.
  virtual EvaluatedValue value_of(const ValueReader& value, Scope& scope) = 0;
  /// Resolves a reference to a resource, a data source, or a module that cannot be read.
  virtual ReferencedValue resolve_object(ModuleInstance& module, const ReferencedBlock& found,
                                         const ReferenceSteps& steps) = 0;
  /// Returns the value of a root variable that has no given value and no default.
  virtual EvaluatedValue unset_variable(std::string_view name, const EvaluatedType& type) = 0;
  /// Returns the value of a root variable that replaces both of those, if any.
  virtual std::optional<EvaluatedValue> assumed_value(std::string_view name) = 0;
  /// Returns what a call with unknown instances yields. `child` stands for them all.
  virtual EvaluatedValue unknown_call(ModuleInstance& child, std::string_view output) = 0;
  /// Returns whether a value may decide which instances exist.
  [[nodiscard]] virtual bool is_certain(std::string_view key) const = 0;

  static constexpr std::size_t most_instances = 100'000;

  [[nodiscard]] ModuleInstance& root() noexcept { return modules_.front(); }
  [[nodiscard]] const RootVersion& version() const noexcept { return version_; }
  /// Returns whether a chain of references has been too long.
  [[nodiscard]] bool is_cut_short() const noexcept { return is_cut_short_; }

  /// Returns the instances of a resource or a module call.
  const InstanceList& instances(ModuleInstance& module, const BlockView& block) {
    // In a cycle, the inner call finds these unknown instances.
    const auto [known, is_new] =
        module.instances.try_emplace(block.node(), InstanceList::unknown());
    if (is_new) known->second = expand(module, block);
    return known->second;
  }

  /// Returns one module for each instance of a call, or null if the module cannot be read.
  const std::vector<ModuleInstance*>* children(ModuleInstance& caller, const BlockView& call) {
    // `init` may have run in only one of the two versions that are compared.
    if (!ModuleFolders::is_local(call.get("source").try_as<std::string>().value_or("")))
      return nullptr;
    const CheckedModule* const child = folders_.child_of(caller.module, call);
    if (child == nullptr || is_called_from(caller, *child)) return nullptr;
    const InstanceList& list = instances(caller, call);
    const auto [known, is_new] = caller.children.try_emplace(call.node());
    if (known->second.size() == list.all.size() && !is_new) return &known->second;
    if (modules_.size() - 1 + list.all.size() > most_instances) return nullptr;
    known->second.clear();
    for (const Instance& instance : list.all) {
      const std::string prefix =
          joined({caller.prefix, "module.", call.label(0), instance.key, "."});
      known->second.push_back(
          &modules_.emplace_back(ModuleInstance{*child, prefix, &caller, call, instance}));
    }
    return &known->second;
  }

  EvaluatedValue output(ModuleInstance& module, const BlockView& block) {
    return remembered(module, 'o', block.node(), {}, [&] {
      Scope scope(*this, module);
      return with_flags(value_of(block.get("value"), scope), block);
    });
  }

  /// Returns `compute()`, which runs once for each combination of the other arguments. A cycle, or
  /// a chain of references that is too long for the stack, yields an unknown value.
  template <class Compute>
  EvaluatedValue remembered(ModuleInstance& module, char kind, NodeRef block, std::string_view name,
                            const Compute& compute) {
    constexpr std::size_t longest_chain = 100;
    std::tuple key(kind, block, std::string(name));
    if (const auto known = module.values.find(key); known != module.values.end())
      return known->second;
    is_cut_short_ = is_cut_short_ || chain_ == longest_chain;
    if (chain_ == longest_chain) return {};
    EvaluatedValue& value = module.values[std::move(key)];
    ++chain_;
    value = compute();
    --chain_;
    return value;
  }

  ModuleScope& base_of(const CheckedModule& module) {
    std::unique_ptr<Base>& base = bases_[&module];
    if (base == nullptr) base = std::make_unique<Base>(module, root_module_);
    return base->scope;
  }

  /// Returns the address of a resource or data source, without an instance key.
  static std::string address_in(const ModuleInstance& module, const BlockView& block) {
    return address_after(module.prefix, block);
  }

  /// Returns the first attribute after the `steps` that name a block, unless that is an instance
  /// key.
  static std::string_view first_attribute(const SyntaxNode& reference, std::size_t steps) {
    std::size_t index = 1;
    for (const SyntaxNode step : reference)
      if (index++ >= steps && step.kind() == SyntaxKind::attribute) return step.text();
    return {};
  }

  /// Returns an object with the output `name`, or with all outputs if there is no such output.
  EvaluatedValue outputs_of(ModuleInstance& module, std::string_view name) {
    const BlockView only = module.module.find(grammar::output_block.name, {name});
    std::vector<EvaluatedValue::Member> members;
    for (const BlockView& block : only ? std::vector{only} : module.module.merged().outputs())
      members.push_back({std::string(block.label(0)), output(module, block)});
    return EvaluatedValue::object(std::move(members));
  }

 private:
  /// Resolves `path`, `terraform`, functions and files in a module.
  struct Base {
    Base(const CheckedModule& module, const CheckedModule& root)
        : overrides(module),
          scope(module, overrides, ModulePlace::of(module.folder(), root.folder())) {}
    Overrides overrides;
    ModuleScope scope;
  };

  static bool is_called_from(const ModuleInstance& caller, const CheckedModule& module) {
    return &caller.module == &module ||
           (caller.caller != nullptr && is_called_from(*caller.caller, module));
  }

  // Instances.

  InstanceList expand(ModuleInstance& module, const BlockView& block) {
    Scope scope(*this, module);
    if (const ValueReader count = block.get("count")) return counted(value_of(count, scope));
    if (const ValueReader each = block.get("for_each")) return keyed(value_of(each, scope));
    if (block.block(grammar::resource_lifecycle_block.name).get("enabled"))
      return InstanceList::unknown();
    return {.all = {Instance()}};
  }

  static InstanceList counted(const EvaluatedValue& value) {
    const std::optional<std::size_t> count = InstanceList::count_of(value);
    return count && *count <= most_instances ? InstanceList::counted(*count)
                                             : InstanceList::unknown();
  }

  [[nodiscard]] InstanceList keyed(const EvaluatedValue& value) const {
    // Terraform rejects sensitive keys, and addresses would show them.
    if (value.size() > most_instances || has_mark(value.marks(), EvaluatedMarks::sensitive))
      return InstanceList::unknown();
    InstanceList list = InstanceList::keyed(value);
    for (const Instance& instance : list.all)
      if (list.is_known && !is_certain(instance.index.as_string())) return InstanceList::unknown();
    return list;
  }

  // References.

  ReferencedValue resolve(ModuleInstance& module, const ReferenceSteps& steps) {
    const AddressKind kind = root_kind(steps[0]);
    if (kind == AddressKind::variable) return {variable(module, steps[1]), 1};
    if (kind == AddressKind::local) return {local_value(module, steps[1]), 1};
    if (kind == AddressKind::path || kind == AddressKind::terraform)
      return base_of(module.module).value_of(steps.node());
    const ReferencedBlock found = ReferencedBlock::of(module.module, steps);
    if (!found.block) return {};
    const auto* const called =
        kind == AddressKind::module ? children(module, found.block) : nullptr;
    if (called == nullptr) return resolve_object(module, found, steps);
    // Only the output that is read may be computed, because the others may depend on the reader.
    const std::string_view name = first_attribute(steps.node(), found.steps);
    const auto outputs = [&](std::size_t i) { return outputs_of(*(*called)[i], name); };
    return {remembered(module, 'm', found.block.node(), name,
                       [&] {
                         const InstanceList& list = instances(module, found.block);
                         return list.is_known ? list.collect(outputs)
                                              : unknown_call(*called->front(), name);
                       }),
            1};
  }

  EvaluatedValue local_value(ModuleInstance& module, std::string_view name) {
    return remembered(module, 'l', {}, name, [&] {
      Scope scope(*this, module);
      return value_of(base_of(module.module).local_source(name), scope);
    });
  }

  EvaluatedValue variable(ModuleInstance& module, std::string_view name) {
    const BlockView block = module.module.find(grammar::variable_block.name, {name});
    return remembered(module, 'v', {}, name, [&]() -> EvaluatedValue {
      if (!block) return {};
      const TypeConstraint constraint = constraint_of(block.get("type"));
      std::optional<EvaluatedValue> value = given_value(module, name);
      const bool rejects_null = !block.get("nullable").try_as<bool>().value_or(true);
      if (const ValueReader otherwise = block.get("default");
          otherwise && (!value || (rejects_null && value->is_null()))) {
        Scope scope(*this, module);
        value = value_of(otherwise, scope);
      }
      if (!value)
        return with_flags(unset_variable(name, constraint.type().without_optional()), block);
      return with_flags(converted(*value, constraint, block), block);
    });
  }

  std::optional<EvaluatedValue> given_value(ModuleInstance& module, std::string_view name) {
    if (module.caller == nullptr) {
      if (std::optional<EvaluatedValue> assumed = assumed_value(name)) return assumed;
      const auto given = version_.values.find(name);
      Scope scope(*this, module);
      return given == version_.values.end() ? std::nullopt
                                            : std::optional(value_of(given->second, scope));
    }
    const ValueReader argument = module_input(module.call, name);
    Scope scope(*this, *module.caller, module.instance);
    return argument ? std::optional(value_of(argument, scope)) : std::nullopt;
  }

  /// Converts the value of a variable to its type.
  virtual EvaluatedValue converted(const EvaluatedValue& value, const TypeConstraint& constraint,
                                   const BlockView& variable) = 0;

  static EvaluatedValue with_flags(const EvaluatedValue& value, const BlockView& block) {
    const bool is_sensitive = block.get("sensitive").try_as<bool>().value_or(false);
    return value.with_marks(is_sensitive ? EvaluatedMarks::sensitive : EvaluatedMarks::none);
  }

  RootVersion version_;
  CheckedModule root_module_;
  ModuleFolders folders_;
  std::map<const CheckedModule*, std::unique_ptr<Base>> bases_{};
  std::deque<ModuleInstance> modules_{};
  std::size_t chain_ = 0;
  bool is_cut_short_ = false;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
