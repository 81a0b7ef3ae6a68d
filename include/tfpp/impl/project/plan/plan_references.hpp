// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/referenced_block.hpp>
#include <tfpp/impl/project/plan/plan_expansion.hpp>
#include <tfpp/impl/project/plan/plan_objects.hpp>

#include <cstddef>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Resolves a reference. It computes only the instances and attributes that the reference reads.
/// That keeps a plan linear, and lets a module's input depend on one of its other outputs.
class PlanReference {
 public:
  static Resolved resolve(PlanScope& scope, const SyntaxNode& reference) {
    return PlanReference(scope, reference).resolved();
  }

 private:
  PlanReference(PlanScope& scope, const SyntaxNode& reference)
      : scope_(scope), plan_(scope.plan()), node_(reference), next_(reference.begin()) {}

  Resolved resolved() {
    PlannedModule& module = scope_.module();
    const ReferenceSteps steps(node_);
    const AddressKind kind = root_kind(steps[0]);
    if (kind == AddressKind::local) return {local_value(plan_, module, steps[1]), 1};
    if (kind == AddressKind::variable) {
      const BlockView block = module.facts.module.find(grammar::variable_block.name, {steps[1]});
      return {block ? PlanVariable(plan_, module, block).value() : Traced::failed(), 1};
    }
    if (PlannedBlock* const own = scope_.block()) {
      if (kind == AddressKind::self_) return in_instance(*own, scope_.index());
      const Instance& instance = own->list.all[scope_.index()];
      if (is_repetition(kind) && is_instance_key(steps[0], steps[1])) return {{instance.index}, 1};
      if (is_repetition(kind)) return {{instance.value, own->causes}, 1};
    }
    if (kind == AddressKind::terraform && steps[0] == "terraform" && steps[1] == "workspace") {
      plan_.inputs.has_read_workspace = true;
      return {{EvaluatedValue::string(plan_.inputs.workspace)}, 1};
    }
    if (kind == AddressKind::path && steps[1] == "cwd") return {working_directory(), 1};
    const ReferencedBlock found = ReferencedBlock::of(module.facts.module, steps);
    if (!found.block || kind == AddressKind::ephemeral) {
      const ReferencedValue value = module.facts.scope.value_of(node_);
      return {{value.value, {Causes::other | Causes::offline}}, value.steps};
    }
    while (taken_ + 1 < found.steps) take();
    return in_block(planned_block(module, found.block));
  }

  /// Returns `path.cwd` for a Terraform that is started in the root module's directory.
  [[nodiscard]] Traced working_directory() const {
    const PlannedModule* root = &scope_.module();
    while (root->call != nullptr) root = &root->call->module;
    std::error_code error;
    std::filesystem::path path =
        std::filesystem::absolute(filesystem_path(root->facts.module.folder()), error);
    if (error || plan_.inputs.is_staged || root->facts.module.folder().empty()) {
      return {EvaluatedValue::unknown(EvaluatedType::string()),
              plan_.inputs.notes.offline("path.cwd is known only in the plan of a directory")};
    }
    path = path.lexically_normal();
    return {EvaluatedValue::string(PathText(path.has_filename() ? path : path.parent_path())), {}};
  }

  void take() {
    ++next_;
    ++taken_;
  }

  /// Returns the name of a step if it is an attribute.
  [[nodiscard]] std::string_view name_at(SyntaxNode::Iterator step) const {
    return step != node_.end() && (*step).kind() == SyntaxKind::attribute ? (*step).text() : "";
  }

  Resolved in_block(PlannedBlock& block) {
    if (!PlanExpansion::ensure(plan_, block)) {
      const unsigned failed = block.state == OnDemand::State::done ? 0U : Causes::error;
      return {{{}, {block.causes.flags | Causes::other | failed, block.causes.notes}}, taken_};
    }
    const InstanceList& list = block.list;
    if (list.kind == InstanceList::Kind::single)
      return list.all.empty() ? Resolved{{EvaluatedValue::null()}, taken_} : in_instance(block, 0);
    if (next_ == node_.end()) return {collection(block, {}, false), taken_};
    const SyntaxNode step = *next_;
    SyntaxNode::Iterator after = next_;
    const std::string_view name = name_at(++after);
    const bool is_counted = list.kind == InstanceList::Kind::by_count;
    if (step.kind() == SyntaxKind::splat) {
      if (is_counted && !name.empty() && ++after == node_.end() && has_attribute(block, name))
        return {collection(block, name, true), taken_ + 2};
      return {collection(block, is_counted ? name : "", false), taken_};
    }
    const EvaluatedValue key = step.kind() == SyntaxKind::index
                                   ? scope_.simple_value(*step.begin())
                                   : EvaluatedValue::string(step.text());
    const std::size_t index =
        key.marks() == EvaluatedMarks::none ? list.find(key) : list.all.size();
    if (index == list.all.size()) return {collection(block, name, false), taken_};
    take();
    return in_instance(block, index);
  }

  Resolved in_instance(PlannedBlock& block, std::size_t index) {
    const PlanObject object(plan_, block, index);
    const std::string_view name = name_at(next_);
    if (name.empty()) return {object.whole(), taken_};
    if (std::optional<Traced> found = object.attribute(name))
      return {std::move(*found), taken_ + 1};
    // The evaluator reports that the attribute is missing.
    return {{EvaluatedValue::object({})}, taken_};
  }

  static bool has_attribute(const PlannedBlock& block, std::string_view name) {
    if (block.called != nullptr)
      return block.called->find(grammar::output_block.name, {name}).exists();
    return !block.schema || block.schema[name];
  }

  /// Returns the type of a `collection` if it is a list or a map. That holds for the calls of a
  /// module whose outputs all declare a type without `any`.
  static std::optional<EvaluatedType> declared_type(PlanContext& plan, const PlannedBlock& block,
                                                    std::string_view name, bool is_bare) {
    if (block.called == nullptr) return std::nullopt;
    ModuleFacts& facts = plan.facts_of(*block.called);
    plan.report.budget().spend(facts.blocks.size());
    std::vector<EvaluatedType::Attribute> outputs;
    for (const BlockView& output : facts.blocks) {
      if (&output.row() != &grammar::output_block) continue;
      const EvaluatedType& type = facts.constraint(output).type();
      if (type.has_dynamic()) return std::nullopt;
      if (name.empty() || name == output.label(0))
        outputs.push_back({std::string(output.label(0)), type.without_optional()});
    }
    if (outputs.empty()) return std::nullopt;
    const EvaluatedType one = is_bare ? outputs.front().type : EvaluatedType::object(outputs);
    return block.list.kind == InstanceList::Kind::by_count ? EvaluatedType::list(one)
                                                           : EvaluatedType::map(one);
  }

  /// Returns all instances. Unless `name` is empty, each has only that attribute.
  /// @param is_bare whether each is the value of the attribute, and not an object
  Traced collection(PlannedBlock& block, std::string_view name, bool is_bare) {
    PlannedValue& slot = block.collections[joined({name, is_bare ? "*" : ""})];
    const PlanSite site = block.module.site(block.block);
    return plan_.once(slot, site, [&plan = plan_, &block, site, name, is_bare] {
      Traced all;
      all.value = block.list.collect([&](std::size_t i) {
        if (!plan.report.spend(4, site)) return EvaluatedValue();
        const PlanObject object(plan, block, i);
        std::optional<Traced> one = name.empty() ? object.whole() : object.attribute(name);
        if (!one) return EvaluatedValue::object({});
        all.causes.add(one->causes);
        if (name.empty() || is_bare) return one->value;
        return EvaluatedValue::object({{std::string(name), one->value}});
      });
      if (const std::optional<EvaluatedType> type = declared_type(plan, block, name, is_bare);
          type && all.value.is_known() && plan.report.spend(all.value.weight(), site))
        all.value = convert(all.value, *type).value;
      if (!all.value.is_known()) {
        all.causes = plan.inputs.notes.offline(
            site.address() + " has too many instances for tfpp to read them all at once");
      }
      return all;
    });
  }

  PlanScope& scope_;
  PlanContext& plan_;
  SyntaxNode node_;
  /// The first step that has not been applied, and the number of those before it.
  SyntaxNode::Iterator next_;
  std::size_t taken_ = 0;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
