// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/empty.hpp>
#include <tfpp/impl/evaluate/quoted_text.hpp>
#include <tfpp/impl/features/check/instances/instances.hpp>
#include <tfpp/impl/features/check/module/unknown_value.hpp>
#include <tfpp/impl/features/check/module/value_references.hpp>
#include <tfpp/impl/features/check/rules/attribute_blocks.hpp>
#include <tfpp/impl/features/check/rules/attributes.hpp>
#include <tfpp/impl/features/functions/evaluator/argument_rules.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/load/summaries.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Checks the bodies that providers define, as Terraform decodes them: which arguments and nested
/// blocks are allowed, which are required, and how many blocks there may be. It expands `dynamic`
/// blocks where their `for_each` is known.
///
/// @see https://github.com/hashicorp/terraform/blob/v1.11.4/internal/configs/configschema/decoder_spec.go
class ProviderBodyCheck {
 public:
  ProviderBodyCheck(const CheckedModule& module, const Overrides& overrides, ModuleScope& scope,
                    CheckProblems& problems)
      : module_(module), overrides_(overrides), scope_(scope), report_(problems) {}

  /// Returns whether nested blocks of this row belong to the part that a provider defines.
  static bool covers(const grammar::BlockType& row) noexcept {
    return row.content == grammar::Content::provider_schema || row == grammar::dynamic_block;
  }

  /// Skips everything that cannot depend on the scope, for a second pass over the module.
  void check_only_references() noexcept { only_references_ = true; }

  /// Checks a block together with its overrides. Returns false if the block has no schema.
  bool check(const BlockView& block) {
    const SchemaItem schema = module_.schemas().of(block);
    if (!schema) return false;
    if (overrides_.touch(block) && !overridden_.insert(block.address()).second) return true;
    attributes_.emplace(module_, block, scope_, report_);
    const BlockView config = block.row().content == grammar::Content::closed
                                 ? block.static_block(grammar::config_block.name)
                                 : BlockView();
    Body body{schema, config ? config : block, scope_.types().is_legacy(schema)};
    const std::vector<BlockView> parts = overrides_.with_overrides(block);
    body.is_overridden = parts.size() > 1;
    for (const BlockView& part : parts) {
      add_items(body, part, part);
      body.is_in_override = true;
    }
    // Terraform does not validate an empty provider configuration.
    if (block.row() != grammar::provider_block || !body.is_empty) finish(body);
    return true;
  }

 private:
  /// How often an attribute or block type occurs in a body.
  struct Use {
    /// Whether the first file sets the attribute. An override file cannot supply a required
    /// argument.
    bool is_set = false;
    bool has_unknown_count = false;
    /// The blocks, in order. A `dynamic` block appears once for each block that it generates.
    std::vector<BlockView> blocks{};
    std::set<std::string> keys{};
  };

  struct Body {
    SchemaItem schema{};
    BlockView block{};
    /// Whether `dynamic` blocks may stand for attributes.
    bool is_legacy = false;
    bool is_overridden = false;
    bool is_in_override = false;
    bool is_empty = true;
    /// The location of the resource's own property that contains this body.
    DocumentPart outermost{};
    std::map<std::string_view, Use> uses{};

    /// Returns a description for messages: `aws_instance`, `the block "ingress"`.
    [[nodiscard]] std::string noun() const {
      if (block.row() == grammar::provider_block)
        return joined({"The provider \"", block.label(0), "\""});
      return is_nested() ? joined({"The block \"", schema.name(), "\""})
                         : std::string(schema.name());
    }
    [[nodiscard]] bool is_nested() const {
      return schema.is_block() || schema.is_attribute_as_blocks();
    }
    /// Returns the subject of a finding about the item `name`. A provider or a nested block gives
    /// none, because the known findings of release 0.7 may have that block's name instead.
    [[nodiscard]] std::string_view subject(std::string_view name) const {
      return is_nested() || block.row() == grammar::provider_block ? std::string_view() : name;
    }
  };

  /// @param top the top-level block, if override files may replace these items
  void add_items(Body& body, const BlockView& block, const BlockView& top) {
    for_each_item_in(block, [&](const ItemView& item) {
      if (!item.is_argument()) {
        if (const BlockView nested = item.block(); covers(nested.row()))
          add_block(body, nested, top);
      } else if (const std::string_view name = item.name();
                 grammar::find_argument(block.row(), name) == nullptr) {
        // The loader has reported a reserved name, unless its value spells no block, like `[]`.
        if (grammar::is_reserved(block.row(), name)) return;
        add_argument(body, item, top && overrides_.replace(top, name));
      }
    });
  }

  void add_argument(Body& body, const ItemView& item, bool is_replaced) {
    body.is_empty = false;
    const ValueReader value = item.value();
    if (only_references_ && !may_refer_to_anything(value)) return;
    const std::string_view name = item.name();
    const SchemaItem attribute = body.schema[name];
    if (!attribute || attribute.is_block()) return report_unsupported(body, name, item.part());
    if (!body.is_in_override && std::exchange(body.uses[name].is_set, true)) {
      report_.name_error(
          {rules::duplicate_argument,
           joined({"The argument \"", name,
                   "\" is set both inside and outside the \"_\" block; keep only one."})},
          item.part());
    }
    if (is_replaced) return;
    // Terraform leaves this to the provider.
    if (attribute.is_required() && !body.schema.is_attribute_as_blocks() && value.is_null())
      report_.warning({rules::missing_argument, joined({body.noun(), " requires the argument \"",
                                                        name, "\", but it is null."})},
                      part_of(value));
    attributes_->check(value, attribute, body.outermost);
  }

  void report_unsupported(const Body& body, std::string_view name, const DocumentPart& part) {
    const bool is_block = block_at(part).exists();
    Finding finding(is_block ? rules::unsupported_block : rules::unsupported_argument,
                    body.schema[name] ? wrong_item_text(name, is_block ? Tag::block : Tag::argument)
                                      : joined({body.noun(), " has no argument or nested block \"",
                                                name, "\".", suggest_name(body, name)}));
    finding.subject = body.subject(name);
    if (body.is_overridden) {
      finding.severity = Severity::warning;
      finding.detail += " Terraform ignores it, because an override file changes this block.";
    }
    report_.name_error(std::move(finding), part);
  }

  static std::string suggest_name(const Body& body, std::string_view name) {
    SimilarNames similar(name);
    for (const SchemaItem item : body.schema.items())
      if (!item.is_read_only()) similar.consider(item.name());
    if (const std::string_view meta = grammar::nearest_name(body.block.row(), name); meta != name)
      similar.consider(meta);
    return similar.suggestion();
  }

  // Nested blocks.

  void add_block(Body& body, const BlockView& nested, const BlockView& top) {
    const bool is_dynamic = nested.row() == grammar::dynamic_block;
    if (!is_dynamic && nested.row() != grammar::provider_nested_block)
      return add_items(body, nested, top);
    body.is_empty = false;
    if (top && overrides_.replace(top, nested)) return;
    const SchemaItem schema = body.schema[is_dynamic ? nested.label(0) : nested.type()];
    if (schema.is_deprecated())
      report_.warning(
          {rules::deprecated, "Argument is deprecated", deprecation_text("block", schema)},
          part_of(nested));
    // `AttributeBlockCheck` reports a dynamic block that overrides an argument.
    if (top && body.is_in_override && body.is_legacy && schema.is_attribute_as_blocks() &&
        has_argument(body.block, schema.name()) && is_written_as_dynamic(module_, node_of(nested)))
      return;
    if (is_dynamic) return add_dynamic(body, nested, schema);
    if (!check_native_spelling(body, nested, schema)) return;
    body.uses[schema.name()].blocks.push_back(nested);
    if (schema.nesting() == NestingMode::map)
      add_key(body, schema, nested, std::string(nested.label(0)));
    // Inside a dynamic block with an unknown for_each, Terraform stops after the first block of a
    // type.
    const bool is_skipped =
        report_.coverage() == BodyCoverage::names && body.uses[schema.name()].blocks.size() > 1;
    report_.with_coverage(is_skipped ? BodyCoverage::nothing : BodyCoverage::all,
                          [&] { check_nested(body, schema, nested); });
  }

  /// In JSON, the schema decides what is a block and how many labels it has. In native syntax, the
  /// author does.
  bool check_native_spelling(const Body& body, const BlockView& nested, SchemaItem schema) {
    if (!accepts_blocks(body, schema)) {
      report_unsupported(body, nested.type(), part_of(nested));
      return false;
    }
    const std::size_t labels = nested.label_count();
    const std::size_t expected = schema.nesting() == NestingMode::map ? 1 : 0;
    if (labels > expected)
      report_.name_error(extraneous_label(nested.type(), expected),
                         part_of(nested, DocumentPart::first_label));
    if (labels < expected)
      report_.name_error(missing_label(nested.type(), grammar::key_label[0].name),
                         part_of(nested, DocumentPart::closing));
    return labels == expected;
  }

  static bool accepts_blocks(const Body& body, SchemaItem schema) {
    return schema.is_block() || (body.is_legacy && schema.is_attribute_as_blocks() &&
                                 !has_argument(body.block, schema.name()));
  }

  void check_nested(const Body& parent, SchemaItem schema, const BlockView& block) {
    Body body{schema, block, parent.is_legacy && scope_.types().is_legacy(schema)};
    body.outermost = parent.outermost;
    if (!body.outermost.node) {
      const bool is_generated = block.row() == grammar::dynamic_content_block;
      body.outermost = is_generated ? part_of(parent.block, DocumentPart::closing)
                                    : part_of(block, DocumentPart::definition);
    }
    add_items(body, block, {});
    // In blocks that stand for an attribute, everything is optional.
    if (schema.is_block() && block) finish(body);
  }

  void add_key(Body& body, SchemaItem schema, const BlockView& block, const std::string& key) {
    if (body.uses[schema.name()].keys.insert(key).second) return;
    report_.value_error({rules::block_count, joined({"Duplicate ", schema.name(), " block"}),
                         joined({"Another ", schema.name(), " block already has the label ",
                                 quoted_text(key), "."})},
                        part_of(block, DocumentPart::definition));
  }

  // Dynamic blocks.

  void add_dynamic(Body& body, const BlockView& dynamic, SchemaItem schema) {
    if (!check_generated_type(body, dynamic, schema)) return;
    const ValueReader for_each = dynamic.argument("for_each");
    const EvaluatedArgument result = scope_.evaluate(for_each);
    for (const ValueProblem& problem : result.problems)
      report_.value_error(to_check_problem(problem));
    const std::optional<Finding> problem = check_dynamic_for_each(result.value);
    if (problem && result.ok()) report_.value_error(*problem, part_of(for_each));
    if (!check_label_count(dynamic, schema) || problem || !result.ok()) {
      body.uses[schema.name()].has_unknown_count = true;
      return;
    }
    expand(body, dynamic, schema, result.value);
  }

  bool check_generated_type(const Body& body, const BlockView& dynamic, SchemaItem schema) {
    const std::string_view type = dynamic.label(0);
    if (accepts_blocks(body, schema)) return true;
    std::string detail = joined({"\"", type,
                                 "\" is an argument here, so a dynamic block cannot generate it. "
                                 "Use a for expression instead."});
    if (!schema) {
      detail = joined({body.noun(), " has no nested block \"", type, "\".",
                       suggest_item(type, body.schema.items())});
    } else if (body.is_legacy && schema.is_attribute_as_blocks()) {
      detail = joined({"\"", type,
                       "\" is already set as an argument here, so a "
                       "dynamic block cannot add to it. conform(document, schemas) joins both. In "
                       "a for expression, each object would need every attribute."});
    }
    report_.name_error({rules::unsupported_block, std::move(detail)},
                       part_of(dynamic, DocumentPart::first_label));
    return false;
  }

  bool check_label_count(const BlockView& dynamic, SchemaItem schema) {
    const ValueReader labels = dynamic.argument("labels");
    const auto reject = [&](std::string_view summary, const DocumentPart& part,
                            std::string_view remedy) {
      Finding finding(rules::dynamic_labels, summary,
                      joined({"Each ", schema.name(), " block has ", remedy}));
      if (schema.nesting() != NestingMode::map) finding.cause = Cause::unexpected_argument;
      report_.name_error(std::move(finding), part);
      return false;
    };
    if (schema.nesting() != NestingMode::map) {
      return !labels.exists() ||
             reject(rules::unsupported_argument.summary, name_part_of(dynamic, "labels"),
                    "no label. Remove labels.");
    }
    constexpr std::string_view remedy = "one label. Set labels to an array with one element.";
    if (!labels.exists())
      return reject(rules::missing_argument.summary, part_of(dynamic, DocumentPart::closing),
                    remedy);
    if (!labels.is_list())
      return reject(rules::invalid_expression.summary, part_of(labels), remedy);
    if (labels.empty()) return reject("Insufficient dynamic block labels", part_of(labels), remedy);
    return labels.size() == 1 ||
           reject("Extraneous dynamic block label", part_of(labels[1]), remedy);
  }

  void expand(Body& body, const BlockView& dynamic, SchemaItem schema, const EvaluatedValue& all) {
    Use& use = body.uses[schema.name()];
    const BlockView content = dynamic.static_block(grammar::dynamic_content_block.name);
    const auto generate = [&](const EvaluatedValue& iterator) {
      scope_.with_iterator(iterator_of(dynamic), iterator, [&] {
        if (schema.nesting() == NestingMode::map) check_label(body, dynamic, schema);
        check_nested(body, schema, content);
      });
    };
    // Nested dynamic blocks multiply, so each copy counts against the budget.
    const std::size_t bytes = node_of(dynamic).byte_size();
    const bool is_known = all.has_known_size() && scope_.budget().spend(all.size() * (bytes / 16));
    use.has_unknown_count = use.has_unknown_count || !is_known;
    if (!is_known || all.size() == 0) {
      return report_.with_coverage(is_known ? BodyCoverage::nothing : BodyCoverage::names, [&] {
        generate(EvaluatedValue::object(
            {{"key", {}}, {"value", EvaluatedValue::unknown(all.type().shared_element())}}));
      });
    }
    for (std::size_t i = 0; i < all.size(); ++i) {
      use.blocks.push_back(dynamic);
      generate(unmarked(iterator_at(all, i)));
    }
  }

  /// Returns whether a label comes from a variable, directly or through the iterator.
  static bool is_unknown_label(const BlockView& dynamic, const ValueReader& label) {
    const auto depends = [](const ValueReader& value, const auto& is_unknown) {
      bool found = false;
      with_syntax_of(value, false, [&](const SyntaxTree& tree) {
        found = is_surely_unknown(tree.root(), is_unknown);
      });
      return found;
    };
    const auto is_variable = [](const SyntaxNode& reference) {
      return root_kind(reference.text()) == AddressKind::variable;
    };
    return depends(label, [&](const SyntaxNode& reference) {
      return reference.text() == iterator_of(dynamic)
                 ? depends(dynamic.argument("for_each"), is_variable)
                 : is_variable(reference);
    });
  }

  void check_label(Body& body, const BlockView& dynamic, SchemaItem schema) {
    const ValueReader source = if_literal(dynamic.argument("labels"))[0];
    const EvaluatedArgument result = scope_.evaluate(source);
    for (const ValueProblem& problem : result.problems)
      report_.value_error(to_check_problem(problem));
    if (!result.ok()) return;
    const Converted label = convert(result.value, EvaluatedType::string(), scope_.budget());
    // A marked label must not appear in a message.
    if (marks_of(label.value) != EvaluatedMarks::none && label.value.has_content()) return;
    if (label.value.has_content()) return add_key(body, schema, dynamic, label.value.as_string());
    if (is_unknown_label(dynamic, source)) {
      return report_.name_error({rules::dynamic_labels, "Invalid dynamic block label",
                                 "A label must be known during validation, so it cannot depend on "
                                 "a variable. Use a local value."},
                                part_of(source));
    }
    if (label.ok() && !label.value.is_null()) return;
    report_.value_error(
        {rules::dynamic_labels, "Invalid dynamic block label", "A label must be a string."},
        part_of(source));
  }

  // Missing and surplus items.

  void finish(const Body& body) {
    if (only_references_) return;
    const Use& unused = lasting_empty<Use>();
    for (const SchemaItem item : body.schema.items()) {
      if (!item.is_required() && item.max_items() == 0) continue;
      const auto found = body.uses.find(item.name());
      const Use& use = found == body.uses.end() ? unused : found->second;
      if (item.is_block()) {
        check_count(body, item, use);
      } else if (!use.is_set && use.blocks.empty() && !use.has_unknown_count) {
        report_missing(body, item);
      }
    }
  }

  void report_missing(const Body& body, SchemaItem attribute) {
    Finding finding(rules::missing_argument, joined({body.noun(), " requires the argument \"",
                                                     attribute.name(), "\", but it is not set."}));
    finding.subject = body.subject(attribute.name());
    // Terraform takes this for zero blocks, and leaves the verdict to the provider.
    if (body.is_legacy && attribute.is_attribute_as_blocks()) finding.severity = Severity::warning;
    report_.name_error(std::move(finding), part_of(body.block, DocumentPart::closing));
  }

  void check_count(const Body& body, SchemaItem schema, const Use& use) {
    if (use.has_unknown_count || (use.blocks.empty() && schema.min_items() == 0)) return;
    const std::optional<Finding> finding =
        block_count_problem(body.noun(), schema, use.blocks.size());
    if (!finding) return;
    if (use.blocks.size() < schema.min_items()) {
      report_.name_error(*finding, part_of(body.block, DocumentPart::closing));
    } else {
      const BlockView& surplus = use.blocks[schema.max_items()];
      if (!schema.type().is_collection())
        return report_.name_error(*finding, part_of(surplus, DocumentPart::definition));
      const BlockView own = surplus.row() == grammar::dynamic_block
                                ? surplus.static_block(grammar::dynamic_content_block.name)
                                : surplus;
      report_.value_error(*finding, part_of(own ? own : surplus, DocumentPart::closing));
    }
  }

  const CheckedModule& module_;
  const Overrides& overrides_;
  ModuleScope& scope_;
  BodyReport report_;
  bool only_references_ = false;
  std::optional<AttributeCheck> attributes_{};
  /// The addresses of the blocks that were checked together with their overrides.
  std::set<std::string> overridden_{};
};

}  // namespace tfpp::detail
