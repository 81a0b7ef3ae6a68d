// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/unlisted_blocks.hpp>
#include <tfpp/impl/features/templates/render/argument_writer.hpp>
#include <tfpp/impl/features/templates/render/dynamic_block_count.hpp>
#include <tfpp/impl/features/templates/render/known_instances.hpp>

#include <string>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// What the renderers of all blocks share.
struct RenderContext {
  FilledVariables& variables;
  RenderScope& scope;
  TermPrinter& printer;
  DynamicBlockCount& dynamic_blocks;
};

/// Renders the arguments in one top-level block.
class ArgumentRenderer {
 public:
  ArgumentRenderer(const RenderContext& context, BlockRef top_level, Instances instances,
                   KnownInstances& known, RenderErrors& errors)
      : context_(context),
        top_level_(top_level),
        instances_(instances),
        known_(known),
        guard_(context.variables, top_level, instances),
        errors_(errors) {}

  /// Says whether the next arguments are in a `dynamic` block that is kept, and returns the old
  /// setting. Terraform evaluates those only for an element.
  bool set_in_dynamic_block(bool is_in_dynamic_block) {
    return std::exchange(is_in_dynamic_block_, is_in_dynamic_block);
  }

  [[nodiscard]] bool is_certainly_evaluated() const {
    return instances_ == Instances::some && !is_in_dynamic_block_;
  }

  TermPart reduce(BlockRef block, const CommentedItem& item) {
    errors_.visit(item.item);
    TermPart part = reduce_argument(context_.scope, block, item);
    const ValuePlace place = place_of(block, item.item.as_argument());
    if (!is_in_dynamic_block_ && !guard_.covers(place)) errors_.reject_failure(part.term);
    return part;
  }

  /// Returns whether Terraform's validation may reject the argument although no instance uses it.
  [[nodiscard]] bool needs_guard(BlockRef block, ArgumentRef argument, const Term& term) const {
    const ValuePlace place = place_of(block, argument);
    if (is_in_dynamic_block_ || !term.depends_on_values || !guard_.covers(place)) return false;
    if (term.failure || is_call_without_instances(block)) return true;
    const bool is_validated = !is_built_in_resource(block);
    if (instances_ == Instances::none && is_validated && is_null_or_empty(term.value)) return true;
    if (instances_ == Instances::maybe && term.has_constant_value()) return false;
    return guard_.is_needed({argument.value(), place}, is_validated);
  }

  void render(Tape& out, BlockRef block, const CommentedItem& item) {
    const ArgumentRef argument = item.item.as_argument();
    const ValuePlace place = place_of(block, argument);
    const grammar::Role role = place.role();
    if (role == grammar::Role::dependencies || role == grammar::Role::replace_triggers)
      return render_addresses(out, block, item);
    if (!has_expression(argument.value(), place.reading)) return out.append(item.items);
    const TermPart part = reduce(block, item);
    if (block.row() == grammar::import_block && place.name == "to") check_import_target(part.term);
    if (takes_null_for_unset(place) && known_.are_all_null(block, item, part.term)) return;
    append(out, block, item, part, argument_requirements(place, part.term));
  }

  /// Appends an argument that is reduced already.
  void append(Tape& out, BlockRef block, const CommentedItem& item, const TermPart& part,
              const TypeRequirements& requirements) {
    const ArgumentRef argument = item.item.as_argument();
    const ValuePlace place = place_of(block, argument);
    const Term& term = part.term;
    ArgumentWriter writer(context_.printer, block, item);
    if (needs_guard(block, argument, term))
      return writer.append(out, guarded(block, term, requirements), part.comments);
    if (term.depends_on_values && term.has_constant_value() && term.value.is_null() &&
        takes_null_for_unset(place))
      return;
    if (term.depends_on_values && place.role() == grammar::Role::condition)
      return writer.append(out, condition(term), part.comments);
    writer.append(out, part, requirements);
  }

 private:
  /// Returns whether a variable can stand in the value, if only in the key of an address.
  static bool has_expression(ValueRef value, grammar::Reading reading) {
    using grammar::Reading;
    if (reading == Reading::expression || is_gated(reading)) return may_refer_to_anything(value);
    if (reading == Reading::provider_requirement) return value.may_hold_text("${");
    if (reading == Reading::provider_reference || reading == Reading::provider_references)
      return value.may_hold_text("[");
    return element_reading(reading) == Reading::native_expression;
  }

  [[nodiscard]] bool takes_null_for_unset(const ValuePlace& place) const {
    const grammar::Argument* const listed = grammar::find_argument(place.block.row(), place.name);
    if (listed == nullptr) return top_level_.row() != grammar::module_block;
    return !listed->required && listed->role == grammar::Role::none;
  }

  /// The module may have any validation, and the values of such a call are often placeholders.
  [[nodiscard]] bool is_call_without_instances(BlockRef block) const {
    return instances_ == Instances::none && block.row() == grammar::module_block;
  }

  Value printed(const Term& term, const TypeRequirements& requirements) {
    return ArgumentWriter::expression_of(context_.printer.print(term, requirements));
  }

  Value guarded(BlockRef block, const Term& term, const TypeRequirements& requirements) {
    // A provisioner for destroying still runs for the instances that a state has.
    const bool is_for_provider =
        allows_unlisted_blocks(block.row()) || block.row() == grammar::dynamic_block;
    if ((instances_ == Instances::none && is_for_provider) || is_call_without_instances(block))
      return guard_.no_value();
    return guard_.around(printed(term, requirements));
  }

  Value condition(const Term& term) {
    Value value = printed(term, {});
    if (top_level_.row() != grammar::variable_block) return with_reference(value);
    // A validation must refer to its own variable.
    const std::string own = joined({"var.", top_level_.label(0)});
    for (const Reference& used : references(to_expr(value)))
      if (used.address.text() == own) return value;
    return between(joined({"can(", own, ") && ("}), value, ")");
  }

  /// Returns whether the address at the start of a reference names nothing in the result.
  [[nodiscard]] bool is_removed(const Term& reference) const {
    if (reference.form != TermForm::reference) return false;
    const NameBinding* const binding =
        context_.scope.find(read_address(reference.node()).address.text());
    if (binding == nullptr) return false;
    return binding->replaces_name ||
           (binding->term.depends_on_values && binding->term.has_constant_value());
  }

  void check_import_target(const Term& target) const {
    if (is_removed(target))
      fail({"its target has no instances; give the import a for_each that is empty in that case"});
  }

  /// Renders `depends_on` or `replace_triggered_by`.
  void render_addresses(Tape& out, BlockRef block, const CommentedItem& item) {
    TermPart list = reduce(block, item);
    if (list.term.form != TermForm::list) return out.append(item.items);
    TermContent kept{.comments = list.term.content->comments};
    std::vector<Value> added;
    bool is_changed = false;
    for (const TermPart& element : list.term.parts()) {
      if (!is_removed(element.term)) {
        kept.parts.push_back(element);
        continue;
      }
      is_changed = true;
      const FilledVariable* const variable =
          context_.variables.find(read_address(element.term.node()).address);
      if (variable == nullptr) continue;
      for (const std::string& address : variable->dependencies()) added.emplace_back(expr(address));
    }
    std::unordered_set<std::string> seen;
    for (const Value& address : added)
      if (seen.emplace(node_of(address).text()).second)
        kept.parts.push_back({{.stored = node_of(address)}});
    if (is_changed && kept.parts.empty()) return;
    if (is_changed) list.term = mark_dependent_and_fold(list_term(std::move(kept)));
    ArgumentWriter(context_.printer, block, item).append(out, list, {});
  }

  const RenderContext& context_;
  BlockRef top_level_;
  Instances instances_;
  KnownInstances& known_;
  InstanceGuard guard_;
  RenderErrors& errors_;
  bool is_in_dynamic_block_ = false;
};

}  // namespace tfpp::detail
