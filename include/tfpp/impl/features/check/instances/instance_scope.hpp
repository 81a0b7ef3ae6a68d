// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instance_tree.hpp>
#include <tfpp/impl/features/check/module/referenced_block.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What a reference yields.
struct Resolved {
  Traced found{};
  /// The number of steps after the first name that have been applied.
  std::size_t steps = 0;
};

/// Returns the first attribute that a reference reads after the name of a block.
inline std::string_view first_attribute(const SyntaxNode& reference) {
  std::size_t skipped = ObjectSteps::read(ReferenceSteps(reference)).end;
  for (const SyntaxNode step : reference) {
    if (skipped > 1) {
      --skipped;
    } else if (step.kind() == SyntaxKind::attribute) {
      return step.text();
    }
  }
  return {};
}

inline bool is_workspace(const SyntaxNode& reference) {
  return reference.text() == "terraform" && ReferenceSteps(reference)[1] == "workspace";
}

/// Says what the names at one site of an `InstanceTree` mean. It computes only the instances and
/// attributes that a reference reads. That keeps the work linear, and lets a module's input depend
/// on one of its other outputs.
class InstanceScope : public ForwardingScope {
 public:
  InstanceScope(InstanceTree& tree, Site at)
      : ForwardingScope(at.module->facts.scope), tree_(tree), site_(std::move(at)) {}

  [[nodiscard]] const Site& site() const noexcept { return site_; }
  [[nodiscard]] ModuleInstance& module() const noexcept { return *site_.module; }

  ReferencedValue value_of(const SyntaxNode& reference) override {
    Resolved resolved = resolve(reference);
    return {std::move(resolved.found.value), resolved.steps};
  }

  /// Like `InstanceTree::attribute`, but also for the calls that are entered.
  static std::optional<Traced> attribute(InstanceTree& tree, BlockInstances& block,
                                         std::size_t index, std::string_view name) {
    if (block.called == nullptr) return tree.attribute(block, index, name);
    const auto output = [&](const BlockView& declared) -> std::optional<Traced> {
      if (!declared) return std::nullopt;
      if (ModuleInstance* const child = block.children[index]) return tree.output(*child, declared);
      return tree.attribute(block, index, declared.label(0));
    };
    if (!name.empty()) return output(block.called->find(grammar::output_block.name, {name}));
    Causes causes;
    std::vector<EvaluatedValue::Member> members;
    const std::vector<BlockView>& blocks = tree.facts_of(*block.called).blocks;
    if (!tree.spend(blocks.size(), block.site())) return Traced::failed();
    for (const BlockView& declared : blocks) {
      if (declared.row() != grammar::output_block) continue;
      Traced one = output(declared).value_or(Traced());
      causes.add(one.causes);
      members.push_back({std::string(declared.label(0)), std::move(one.value)});
    }
    return Traced{EvaluatedValue::object(std::move(members)), std::move(causes)};
  }

  /// Returns all instances of a block. Unless `name` is empty, each has only that attribute.
  static Traced collection(InstanceTree& tree, BlockInstances& block, std::string_view name) {
    auto& entry = *block.collections.try_emplace(std::string(name)).first;
    return tree.once(entry.second, block.site(),
                     [&tree, &block, &entry] { return collected(tree, block, entry.first); });
  }

 protected:
  Resolved resolve(const SyntaxNode& reference) {
    const CheckedModule& checked = module().facts.module;
    const ReferenceSteps steps(reference);
    const AddressKind kind = root_kind(steps[0]);
    BlockInstances* const own = site_.owner;
    if (kind == AddressKind::self_ && own != nullptr)
      return in_instance(*own, site_.index, {reference.begin(), reference.end()});
    if (!steps.is_name(1)) return {Traced::failed(), 0};
    if (kind == AddressKind::local) return {tree_.local(module(), steps[1]), 1};
    if (kind == AddressKind::variable) {
      const BlockView block = checked.find(grammar::variable_block.name, {steps[1]});
      return {block ? tree_.variable(module(), block) : Traced::failed(), 1};
    }
    if (is_repetition(kind) && own != nullptr) {
      const Instance& instance = own->list.all[site_.index];
      if (is_instance_key(steps[0], steps[1]))
        return {{instance.index, own->list.is_known ? Causes() : own->causes}, 1};
      return {{instance.value, own->causes}, 1};
    }
    const ReferencedBlock found = ReferencedBlock::of(checked, steps);
    if (!found.block || is_impossible_key(steps, found.steps)) {
      const ReferencedValue value = ForwardingScope::value_of(reference);
      return {{value.value, {Causes::other | Causes::offline}}, value.steps};
    }
    Steps rest{reference.begin(), reference.end()};
    while (rest.taken + 1 < found.steps) rest = rest.after();
    BlockInstances& block = tree_.instances(module(), found.block);
    if (std::optional<Traced> all = tree_.stand_in(block, reference))
      return {*std::move(all), rest.taken};
    return in_block(block, rest);
  }

  /// May return the value of the key in an index. Otherwise all instances are computed.
  virtual EvaluatedValue key_of(const SyntaxNode& /*key*/) { return {}; }

 private:
  /// The steps of a reference that have not been applied, and the number of those before them.
  struct Steps {
    SyntaxNode::Iterator next;
    SyntaxNode::Iterator end;
    std::size_t taken = 0;

    [[nodiscard]] Steps after() const { return {++SyntaxNode::Iterator(next), end, taken + 1}; }
    /// Returns the name of the next step if it is an attribute.
    [[nodiscard]] std::string_view name() const {
      return next != end && (*next).kind() == SyntaxKind::attribute ? (*next).text() : "";
    }
  };

  Resolved in_block(BlockInstances& block, const Steps& rest) {
    const InstanceList& list = block.list;
    if (!list.is_known)
      return {{{}, {block.causes.flags | Causes::other, block.causes.notes}}, rest.taken};
    if (list.kind == InstanceList::Kind::single && !list.all.empty())
      return in_instance(block, 0, rest);
    if (rest.next == rest.end) return {collection(tree_, block, {}), rest.taken};
    const SyntaxNode step = *rest.next;
    const std::string_view name = rest.after().name();
    if (step.kind() == SyntaxKind::splat)
      return {collection(tree_, block, list.kind == InstanceList::Kind::by_count ? name : ""),
              rest.taken};
    const EvaluatedValue key = step.kind() == SyntaxKind::index
                                   ? key_of(*step.begin())
                                   : EvaluatedValue::string(step.text());
    const std::size_t index =
        marks_of(key) == EvaluatedMarks::none ? list.find(key) : list.all.size();
    if (index == list.all.size()) return {collection(tree_, block, name), rest.taken};
    return in_instance(block, index, rest.after());
  }

  Resolved in_instance(BlockInstances& block, std::size_t index, const Steps& rest) {
    if (std::optional<Traced> found = attribute(tree_, block, index, rest.name()))
      return {*std::move(found), rest.taken + (rest.name().empty() ? 0 : 1)};
    // The evaluator reports that the attribute is missing.
    return {{EvaluatedValue::object({})}, rest.taken};
  }

  static Traced collected(InstanceTree& tree, BlockInstances& block, const std::string& name) {
    Traced all;
    const Site at = block.site();
    all.value = block.list.collect([&](std::size_t i) {
      if (!tree.spend(4, at)) return EvaluatedValue();
      const std::optional<Traced> one = attribute(tree, block, i, name);
      if (!one) return EvaluatedValue::object({});
      all.causes.add(one->causes);
      if (name.empty()) return one->value;
      return EvaluatedValue::object({{name, one->value}});
    });
    if (!all.value.is_known()) return {all.value, {Causes::other | Causes::offline}};
    const std::optional<EvaluatedType> type = declared_type(tree, block, name);
    if (!type || !tree.spend(all.value.weight(), at)) return all;
    if (const Converted result = convert(all.value, *type); result.ok()) all.value = result.value;
    return all;
  }

  /// Returns the type of a `collection` if it is a list or a map. That holds for the calls of a
  /// module whose outputs all declare a type without `any`.
  static std::optional<EvaluatedType> declared_type(InstanceTree& tree, const BlockInstances& block,
                                                    std::string_view name) {
    if (block.called == nullptr || block.list.kind == InstanceList::Kind::single ||
        !block.called->has(grammar::find_argument(grammar::output_block, "type")->since))
      return std::nullopt;
    ModuleFacts& facts = tree.facts_of(*block.called);
    tree.spend(facts.blocks.size(), block.site());
    std::vector<EvaluatedType::Attribute> outputs;
    for (const BlockView& output : facts.blocks) {
      if (output.row() != grammar::output_block) continue;
      const EvaluatedType& type = facts.constraint(output).type();
      if (type.has_dynamic()) return std::nullopt;
      if (name.empty() || name == output.label(0))
        outputs.push_back({std::string(output.label(0)), type.without_optional()});
    }
    const EvaluatedType one = EvaluatedType::object(outputs);
    return block.list.kind == InstanceList::Kind::by_count ? EvaluatedType::list(one)
                                                           : EvaluatedType::map(one);
  }

  InstanceTree& tree_;
  Site site_;
};

}  // namespace tfpp::detail
