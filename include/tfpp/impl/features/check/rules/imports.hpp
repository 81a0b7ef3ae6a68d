// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/feature_versions.hpp>
#include <tfpp/impl/features/check/instances/instance_tree.hpp>
#include <tfpp/impl/features/check/module/scope.hpp>
#include <tfpp/impl/features/check/module/value_problem.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/features/functions/evaluator/certain_references.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/object_steps.hpp>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Evaluates the `id` and `to` of `import` blocks, once for each element of `for_each`.
class ImportCheck {
 public:
  ImportCheck(const CheckedModule& module, ModuleScope& scope, CheckProblems& problems)
      : module_(module), scope_(scope), problems_(problems) {}

  /// Checks an `import` block.
  void check(const BlockView& block) {
    const ValueReader to = block.argument("to");
    const ValueReader id = block.argument("id");
    const std::optional<ParsedSyntax> parsed = parse_bare_reference(to);
    std::optional<Target> target;
    if (parsed) target = read_target(parsed->tree().root());
    if (target) check_identity(block, *target);
    if (module_.is_for_opentofu()) {
      check_id(id);
      return;
    }
    if (target && report_own_id(id, *target)) return;
    const ValueReader for_each = block.argument("for_each");
    if (!for_each.exists()) {
      check_id(id);
      return;
    }
    // Terraform skips the evaluation if any part of any element is unknown.
    const EvaluatedValue all = scope_.evaluate(for_each).value;
    if (all.size() == 0 || all.size() > InstanceList::most_checked || !all.is_wholly_known() ||
        marks_of(all) != EvaluatedMarks::none)
      return;
    bool is_valid = !parsed || check_index_scope(to, parsed->tree().root());
    for (std::size_t i = 0; is_valid && i < all.size(); ++i) {
      scope_.with_iterator("each", iterator_at(all, i),
                           [&] { is_valid = (!target || check_to(to, *target)) && check_id(id); });
    }
  }

  /// Reports only a target that is certainly not among the instances of its resource.
  static void check_instances(InstanceTree& tree, ModuleScope& scope, const BlockView& block,
                              CheckProblems& problems) {
    CheckProblems others;
    ImportCheck own(tree.root().facts.module, scope, others);
    const ValueReader to = block.argument("to");
    const std::optional<ParsedSyntax> parsed = parse_bare_reference(to);
    const std::optional<Target> target =
        parsed ? own.read_target(parsed->tree().root()) : std::nullopt;
    if (!target || !target->resource || !target->key) return;
    const InstanceList& list = tree.instances(tree.root(), target->resource).list;
    bool is_missing = false;
    own.on_key_ = [&](const EvaluatedValue& key) { is_missing = is_missing || list.lacks(key); };
    if (block.argument("for_each").exists()) {
      own.check(block);
    } else {
      own.check_to(to, *target);
    }
    if (!is_missing) return;
    problems.add({rules::planned_value, rules::import_target.summary,
                  joined({address_of(*target),
                          " has no instance with this key. Declare it, or remove the import "
                          "block. Terraform reports this when it plans."})},
                 part_of(to));
  }

 private:
  /// The resource in this module that an object is imported into.
  struct Target {
    std::string type{};
    std::string name{};
    BlockView resource{};
    /// The index after the name, if any.
    std::optional<SyntaxNode> key{};
  };

  [[nodiscard]] std::optional<Target> read_target(const SyntaxNode& reference) const {
    const ReferenceSteps steps(reference, ReferenceSteps::ComputedIndex::keep);
    const ObjectSteps object = ObjectSteps::read(steps);
    if (object.kind != AddressKind::resource || !object.is_complete || !steps.is_whole() ||
        steps.skip_key(object.end) != steps.size())
      return std::nullopt;
    Target target{std::string(object.type), std::string(object.name),
                  module_.find(grammar::resource_block.name, {object.type, object.name})};
    for (const SyntaxNode step : reference)
      if (step.kind() == SyntaxKind::index) target.key = *step.begin();
    return target;
  }

  // id

  /// Reports an `id` that refers to the imported resource, even in a branch that is not evaluated.
  /// Returns whether it found such a reference.
  bool report_own_id(const ValueReader& id, const Target& target) {
    const bool is_text = !module_.has(grammar::import_id_expression_since);
    if (!id.exists() || !target.resource || is_text) return false;
    bool found = false;
    for_each_reference_in(id, [&](const SyntaxNode& reference, const ValueReader& text) {
      const ReferenceSteps steps(reference);
      const std::size_t first = steps.starts_with(AddressKind::resource) ? 1 : 0;
      if (found || steps[first] != target.type || steps[first + 1] != target.name) return;
      found = true;
      problems_.add({rules::invalid_import_id,
                     joined({"The ID cannot refer to ", target.resource.address(),
                             ", because it must be known before that resource is imported."})},
                    part_of(text, steps, first + 1));
    });
    return found;
  }

  /// Checks `id` and returns whether it is valid.
  bool check_id(const ValueReader& id) {
    if (!id.exists()) return true;
    const EvaluatedArgument result = evaluate_value(id, scope_, scope_.budget());
    for (const ValueProblem& problem : result.problems) problems_.add(to_check_problem(problem));
    if (!result.ok()) return false;
    const auto problem = check_import_id(result.value, module_.is_for_opentofu());
    if (problem) problems_.add(*problem, part_of(id));
    return !problem;
  }

  // identity

  void check_identity(const BlockView& block, const Target& target) {
    const ValueReader identity = block.argument("identity");
    if (!identity.exists()) return;
    std::string_view name = provider_name(text_in(block.argument("provider"))).name;
    if (name.empty()) name = implied_local_name(target.type);
    if (target.resource) name = module_.schemas().local_name(target.resource);
    const ProviderSchema* provider = module_.schemas().provider(name);
    const SchemaItem schema =
        provider == nullptr ? SchemaItem() : provider->find(SchemaKind::identity, target.type);
    const EvaluatedArgument result = scope_.evaluate(identity);
    if (!schema || !result.ok()) return;
    const Converted converted =
        convert(result.value, scope_.types().constraint(schema.type()), scope_.budget());
    if (!converted.ok()) {
      problems_.add(
          {rules::value_type, converted.problem->about(joined({"The identity of ", target.type}))},
          part_of(identity));
    } else if (converted.value.is_null()) {
      problems_.add({rules::import_identity,
                     joined({"identity is null; expected ", schema.type().text(), "."})},
                    part_of(identity));
    }
  }

  // to

  /// Checks that the indexes in `to` use only `each`, and returns whether they do.
  bool check_index_scope(const ValueReader& to, const SyntaxNode& address) {
    // Without a target, the module may be meant for OpenTofu, which has no such restriction.
    if (!module_.target()) return true;
    std::vector<SyntaxNode> pending;
    push_evaluated(pending, address);
    while (!pending.empty()) {
      const SyntaxNode node = pending.back();
      pending.pop_back();
      const bool is_call = node.kind() == SyntaxKind::call;
      if (is_call ||
          (node.kind() == SyntaxKind::reference && root_kind(node.text()) != AddressKind::each)) {
        problems_.add(
            {rules::import_index, is_call ? "Function calls not allowed" : "Unknown variable",
             "An index in \"to\" can use only each.key and each.value. Compute the key in for_each "
             "instead."},
            part_of(to, node));
        return false;
      }
      if (node.kind() == SyntaxKind::reference && !check_each_attribute(to, node)) return false;
      push_evaluated(pending, node);
    }
    return true;
  }

  /// Here `each` is an ordinary object, so Terraform reports an ordinary missing attribute.
  bool check_each_attribute(const ValueReader& to, const SyntaxNode& each) {
    const ReferenceSteps steps(each);
    if (!steps.is_name(1) || steps[1] == "key" || steps[1] == "value") return true;
    problems_.add({rules::import_index, "Unsupported attribute",
                   joined({"each has no attribute ", steps[1], "; use each.key or each.value."})},
                  part_of(to, steps.end(0), steps.end(1) - steps.end(0)));
    return false;
  }

  /// Checks `to` and returns whether it is valid.
  bool check_to(const ValueReader& to, const Target& target) {
    // `AddressCheck` reports a resource that is not declared.
    if (!target.resource) return true;
    const auto [has_count, has_for_each] = module_.repetition_of(target.resource);
    if (!target.key) {
      if (!has_count && !has_for_each) return true;
      return fail_instance(
          to, joined({address_of(target), " uses ", has_count ? "count" : "for_each",
                      ". Add the index of the instance to import, such as [each.key]."}));
    }
    const std::string_view text = text_in(to);
    const std::size_t begin = target.key->begin_offset();
    const std::string_view source = text.substr(begin, target.key->end_offset() - begin);
    const ParsedSyntax parsed = parse_expression(source);
    if (!parsed.ok()) return true;
    const Evaluated key = detail::evaluate(parsed.tree(), source, scope_, scope_.budget());
    for (const EvaluationProblem& problem : key.problems) {
      problems_.add(problem.finding(),
                    part_of(to, begin + problem.begin, problem.end - problem.begin));
    }
    if (!key.ok()) return false;
    if (!key.value.is_known()) return true;
    return check_key(to, target, key.value, has_count, has_for_each);
  }

  bool check_key(const ValueReader& to, const Target& target, const EvaluatedValue& key,
                 bool has_count, bool has_for_each) {
    const bool is_text = key.kind() == EvaluatedKind::string;
    const bool is_number = key.kind() == EvaluatedKind::number;
    const bool is_key = !key.is_null() && (is_text || is_number);
    if (!is_key || (is_number && !key.as_number().is_integer())) {
      problems_.add(
          {rules::invalid_address, "The index of an instance must be a whole number or a string."},
          part_of(to));
      return false;
    }
    if (is_text ? has_for_each : has_count) {
      if (on_key_) on_key_(key);
      return true;
    }
    return fail_instance(
        to, joined({"The index is a ", is_text ? "string" : "number", ", but ", address_of(target),
                    " does not use ", is_text ? "for_each." : "count."}));
  }

  bool fail_instance(const ValueReader& to, std::string detail) {
    problems_.add({rules::import_instance, std::move(detail)}, part_of(to));
    return false;
  }
  static std::string address_of(const Target& target) {
    return joined({target.type, ".", target.name});
  }

  const CheckedModule& module_;
  ModuleScope& scope_;
  CheckProblems& problems_;
  /// Gets each known key of the right kind.
  std::function<void(const EvaluatedValue&)> on_key_{};
};

}  // namespace tfpp::detail
