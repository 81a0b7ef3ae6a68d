// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/features/templates/instance_guard.hpp>
#include <tfpp/impl/features/templates/render/render_errors.hpp>
#include <tfpp/impl/features/templates/render/template_inputs.hpp>
#include <tfpp/impl/features/templates/render/value_reducer.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A local value, or the argument that decides the instances of a top-level block.
struct Definition {
  std::string address;
  BlockRef top_level;
  /// The block that has `item`.
  BlockRef block;
  CommentedItem item;
  TermPart reduced{};
  Instances instances = Instances::some;

  [[nodiscard]] bool is_local() const { return block.row() == grammar::locals_block; }
  [[nodiscard]] grammar::Role role() const {
    return grammar::role_of(block.row(), item.item.name());
  }
};

/// Reduces the definitions of a template, each after those that it refers to.
class Definitions {
 public:
  /// Adds the local values and the blocks without instances to `scope`.
  Definitions(const Document& model, TemplateInputs& inputs, RenderScope& scope)
      : inputs_(inputs), scope_(scope) {
    for (const BlockView& block : model.blocks()) collect(node_of(block), node_of(block));
    states_.resize(all_.size());
    for (std::size_t i = 0; i < all_.size(); ++i) reduce_from(i);
  }

  /// Returns the definition for a top-level block, or null.
  [[nodiscard]] const Definition* of(BlockRef block) const {
    const auto found = by_block_.find(block.id());
    return found == by_block_.end() ? nullptr : &all_[found->second];
  }

  /// Returns the local values, each after those that it refers to.
  [[nodiscard]] const std::vector<const Definition*>& locals() const noexcept { return locals_; }

 private:
  enum class State : std::uint8_t { waiting, open, reduced };

  void collect(BlockRef top_level, BlockRef block) {
    using grammar::Role;
    for (Items rest = block.items(); !rest.empty();) {
      Definition found{{}, top_level, block, take_item(rest)};
      const ItemRef item = found.item.item;
      if (block == top_level && is_block_of(item, "lifecycle")) collect(top_level, item.as_block());
      if (!item.as_argument() || top_level.row() == grammar::provider_block) continue;
      const Role role = found.role();
      if (found.is_local()) {
        found.address = BlockAddress::of_local(item.name()).text();
      } else if (role == Role::count || role == Role::for_each || role == Role::import_for_each ||
                 role == Role::enabled) {
        const BlockAddress address = BlockAddress::of(top_level);
        found.address = address.reference() ? address.reference()->text() : address.text();
        by_block_[top_level.id()] = all_.size();
      } else {
        continue;
      }
      by_address_[found.address] = all_.size();
      all_.push_back(std::move(found));
    }
  }

  /// Does not recurse, because a chain of local values may be long.
  void reduce_from(std::size_t first) {
    std::vector<std::size_t> stack{first};
    while (!stack.empty()) {
      const std::size_t i = stack.back();
      Definition& definition = all_[i];
      RenderErrors errors(inputs_.variables(), definition.top_level);
      errors.visit(definition.item.item);
      errors.locate(definition.address, [&] {
        if (states_[i] == State::waiting) {
          states_[i] = State::open;
          return push_uses(definition.item.item.as_argument().value(), stack);
        }
        if (states_[i] == State::open) reduce(definition, errors);
        states_[i] = State::reduced;
        stack.pop_back();
      });
    }
  }

  void push_uses(ValueRef value, std::vector<std::size_t>& stack) const {
    if (!may_refer_to_anything(value) || value.depth() >= EvaluatedValue::max_depth) return;
    for (const ValueRef part : value.parts()) push_uses(part, stack);
    const TextRole role = role_in_template(value, grammar::Reading::expression, false);
    if (role == TextRole::data) return;
    for (const Reference& used : references_in(value.text(), role, {})) {
      const std::string address = used.address.text();
      push_use(address, stack);
      for (const std::string& local : inputs_.kept_locals_in(address)) push_use(local, stack);
    }
  }

  void push_use(const std::string& address, std::vector<std::size_t>& stack) const {
    const auto found = by_address_.find(address);
    if (found == by_address_.end()) return;
    if (states_[found->second] == State::open)
      fail({"its reference to ", address, " closes a cycle; remove it"});
    if (states_[found->second] == State::waiting) stack.push_back(found->second);
  }

  /// Returns the term for the uses of a kept local value, which must decide nothing.
  static Term kept_reference(const Term& definition) {
    const EvaluatedType& type = definition.value.type();
    // The type of a tuple or an object would still decide its length and its keys.
    const bool has_open_size = type.is_primitive() || type.is_collection();
    const EvaluatedValue value = EvaluatedValue::unknown(has_open_size ? type : EvaluatedType());
    Term reference{TermForm::reference, with_marks(value, marks_of(definition.value))};
    // Terraform's validation knows the value, so a use in a block without instances may need a
    // guard.
    reference.depends_on_values = definition.depends_on_values;
    return reference;
  }

  void reduce(Definition& definition, RenderErrors& errors) {
    definition.reduced = reduce_argument(scope_, definition.block, definition.item);
    const Term& term = definition.reduced.term;
    errors.reject_failure(term);
    if (!definition.is_local()) return decide_instances(definition, errors);
    locals_.push_back(&definition);
    if (inputs_.is_kept(definition.address))
      return scope_.define(definition.address, {kept_reference(term)});
    // A few local values can build a huge one, which had better stay.
    if (term.value.weight() <= scope_.steps()) scope_.define(definition.address, {term});
  }

  void decide_instances(Definition& definition, const RenderErrors& errors) {
    Term& term = definition.reduced.term;
    const ArgumentRef argument = definition.item.item.as_argument();
    EvaluatedValue size = term.value;
    EvaluatedValue nothing = EvaluatedValue::object({});
    if (definition.role() == grammar::Role::count) {
      errors.reject_value(term.value, argument, [](const EvaluatedValue& count) {
        return check_count(count, /*may_be_ephemeral=*/true);
      });
      size = unmarked(value_as(term, EvaluatedType::number()));
      if (size.is_known() && term.depends_on_values)
        term = mark_dependent_and_fold(constant_term(size));
      nothing = EvaluatedValue::tuple({});
    } else if (definition.role() == grammar::Role::enabled) {
      errors.reject_value(term.value, argument, &check_enabled);
      if (const std::optional<bool> is_on = truth_of(term))
        size = EvaluatedValue::count(*is_on ? 1 : 0);
      nothing = EvaluatedValue::null();
    } else if (definition.role() == grammar::Role::import_for_each) {
      errors.reject_value(term.value, argument, &check_import_for_each);
    } else if (!is_empty_collection(term.value)) {
      errors.reject_value(term.value, argument, &check_for_each);
    } else if (term.depends_on_values && term.value.kind() == EvaluatedKind::tuple) {
      // It may have been a set by the type of a dropped branch, and Terraform rejects a tuple.
      term = mark_dependent_and_fold(object_term({}));
    }
    definition.instances = instances_for(size);
    if (definition.instances == Instances::none &&
        definition.top_level.row() != grammar::action_block)
      scope_.define(definition.address, {mark_dependent_and_fold(constant_term(nothing)), true});
    // With `enabled`, a reference gives the instance itself.
    if (term.depends_on_values && definition.role() != grammar::Role::enabled)
      note_instances(definition.address, size);
  }

  void note_instances(const std::string& address, const EvaluatedValue& repetition) {
    const auto size = repetition.bounds();
    if (!size || size->low != size->high) return;
    scope_.set_instances(address, size->low);
  }

  TemplateInputs& inputs_;
  RenderScope& scope_;
  std::vector<Definition> all_{};
  std::vector<State> states_{};
  std::unordered_map<std::string, std::size_t> by_address_{};
  std::unordered_map<const void*, std::size_t> by_block_{};
  std::vector<const Definition*> locals_{};
};

}  // namespace tfpp::detail
