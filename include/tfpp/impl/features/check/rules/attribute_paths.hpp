// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/module/referenced_block.hpp>
#include <tfpp/impl/features/check/rules/references.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Checks the constant steps of references, `ignore_changes` and `replace_triggered_by` against the
/// schema of the resource. `PlanCheck` covers the steps after a splat or a computed index.
///
/// @see https://github.com/hashicorp/terraform/blob/v1.11.4/internal/configs/configschema/validate_traversal.go
class AttributePathCheck : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  /// Checks the `ignore_changes` of a top-level block.
  void on_block(const BlockView& block) override {
    constexpr std::string_view argument = "ignore_changes";
    const SchemaItem schema = module_.schemas().of(block);
    if (!schema || overrides_.replace(block, argument)) return;
    for (const ValueReader element : if_literal(
             block.static_block(grammar::resource_lifecycle_block.name).argument(argument))) {
      const std::optional<ParsedSyntax> parsed = parse_bare_reference(element);
      if (!parsed) continue;
      const SchemaItem last =
          check_body({element, ReferenceSteps(parsed->tree().root())}, 0, schema);
      if (!last.is_read_only()) continue;
      problems_.add(
          {rules::redundant_ignore_changes,
           joined({"Only the provider sets \"", last.name(),
                   "\", so there are no changes to ignore. Remove it from ignore_changes."})},
          part_of(block, DocumentPart::first_label), Severity::warning);
    }
  }

  void on_expression(const CheckedExpression& expression) override {
    if (!has_schemas_) return;
    const bool is_trigger = !is_live(expression.reading());
    if (is_trigger && expression.argument_role() != grammar::Role::replace_triggers) return;
    expression.for_each_reference([&](const SyntaxNode& node) {
      check_reference(expression, {expression.position.value, ReferenceSteps(node),
                                   is_trigger ? Severity::warning : Severity::error});
    });
  }

 private:
  struct Path {
    /// The string that contains the steps.
    ValueReader text;
    ReferenceSteps steps;
    Severity severity = Severity::error;

    [[nodiscard]] DocumentPart part(std::size_t step) const {
      const std::size_t begin = step == 0 ? steps.node().begin_offset() : steps.end(step - 1);
      return part_of(text, begin, steps.end(step) - begin);
    }
  };

  /// Resolves every reference to an unknown value of one type.
  class TypedScope final : public EvaluationHooks {
   public:
    explicit TypedScope(const EvaluatedType& type) : value_(EvaluatedValue::unknown(type)) {}
    ReferencedValue value_of(const SyntaxNode& /*reference*/) override { return {value_, 0}; }
    bool is_provider_object(const EvaluatedType& type) override {
      return type.is(EvaluatedKind::object);
    }

   private:
    EvaluatedValue value_;
  };

  void check_reference(const CheckedExpression& expression, const Path& path) {
    const bool is_self = path.steps.starts_with(AddressKind::self_);
    auto [block, next] =
        is_self ? ReferencedBlock{expression.block(), 1} : ReferencedBlock::of(module_, path.steps);
    const SchemaItem schema = module_.schemas().of(block);
    if (!schema) return;
    // `ReferenceCheck` reports a misplaced self and a missing or unexpected instance key.
    if (is_self) {
      if (!scope_of(module_, expression).has_self) return;
    } else {
      const bool is_repeated =
          block.argument("count").exists() || block.argument("for_each").exists();
      if (is_repeated != path.steps.is_key(next)) return;
      if (is_repeated) ++next;
    }
    if (path.steps.is_name(next) && path.steps[next] == "count") {
      report(path, next, "Invalid resource count attribute",
             joined({"A resource has no attribute \"count\". To count its instances, use length(",
                     block.address(), ")."}));
    } else {
      check_body(path, next, schema);
    }
  }

  /// Follows the path into a body, starting at `step`. Returns the attribute at which it ends, if
  /// any.
  SchemaItem check_body(const Path& path, std::size_t step, SchemaItem body) {
    if (step >= path.steps.size()) return {};
    if (path.steps.is_key(step)) {
      return report(
          path, step, "Invalid index operation",
          joined(
              {"This ", body.name(),
               " is a single object, so it cannot be indexed. Select an attribute with a dot."}));
    }
    const std::string_view name = path.steps[step];
    const SchemaItem item = body[name];
    if (!item) {
      return report(path, step, rules::unsupported_attribute.summary,
                    joined({body.name(), " has no attribute or nested block \"", name, "\".",
                            suggest_item(name, body.items())}));
    }
    if (item.is_block()) return check_blocks(path, step + 1, item);
    if (item.is_deprecated())
      problems_.add(
          {rules::deprecated, "Deprecated attribute", deprecation_text("attribute", item)},
          path.part(step), Severity::warning);
    if (step + 1 == path.steps.size()) return item;
    check_value(path, step, item.type());
    return {};
  }

  SchemaItem check_blocks(const Path& path, std::size_t step, SchemaItem blocks) {
    if (step >= path.steps.size() || !blocks.type().is_collection())
      return check_body(path, step, blocks);
    if (blocks.nesting() == NestingMode::set) {
      return report(path, step, "Cannot index a set value",
                    joined({"The ", blocks.name(),
                            " blocks form a set, whose elements have no index. Use [*], a for "
                            "expression or one()."}));
    }
    if (blocks.nesting() == NestingMode::list && !path.steps.is_key(step)) {
      return report(path, step, "Invalid operation",
                    joined({"The ", blocks.name(), " blocks form a list. Select one first, as in ",
                            blocks.name(), "[0].", path.steps[step], "."}));
    }
    return check_body(path, step + 1, blocks);
  }

  /// Evaluates the steps after the attribute at `step`.
  void check_value(const Path& path, std::size_t step, SchemaType type) {
    const std::size_t begin = path.steps.end(step);
    const std::string source =
        joined({"x", text_in(path.text).substr(begin, path.steps.end(path.steps.size()) - begin)});
    const ParsedSyntax parsed = parse_expression(source);
    if (!parsed.ok()) return;
    TypedScope scope(scope_.types().exact(type));
    for (const EvaluationProblem& problem :
         detail::evaluate(parsed.tree(), source, scope, scope_.budget()).problems) {
      problems_.add({rules::attribute_path, problem.summary, problem.detail},
                    part_of(path.text, begin + problem.begin - 1, problem.end - problem.begin),
                    path.severity);
    }
  }

  SchemaItem report(const Path& path, std::size_t step, std::string_view summary,
                    std::string detail) {
    problems_.add({rules::attribute_path, summary, std::move(detail)}, path.part(step),
                  path.severity);
    return {};
  }

  bool has_schemas_ = module_.schemas().describes(module_.merged());
};

}  // namespace tfpp::detail
