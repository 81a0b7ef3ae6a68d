// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/replaced_spans.hpp>
#include <tfpp/impl/document/expr/marks.hpp>
#include <tfpp/impl/document/expr/reference_walk.hpp>
#include <tfpp/impl/features/edit/data_source_locals.hpp>
#include <tfpp/impl/features/templates/added_locals.hpp>
#include <tfpp/impl/features/templates/instance_guard.hpp>
#include <tfpp/impl/features/templates/replaced_values.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Terraform treats a data source's direct reference to a managed resource like `depends_on`: any
/// change of that resource defers the read to the apply. OpenTofu does so for ephemeral resources
/// too. A reference through a variable or a local value has no such effect. So this moves each
/// reference that filling has brought into such a block to a local value.
class IndirectReferences {
 public:
  /// @param model the top-level block in the template
  /// @param start the offset of its new form, which ends `tape`
  static void apply(AddedLocals& added, BlockRef model, Tape& tape, std::size_t start) {
    if (!data_source_in(model) || tape.size() == start) return;
    const auto filled = tape.cursor<BlockRef>(start);
    IndirectReferences references(added, data_source_in(filled));
    references.replace_those_not_in(data_source_in(model));
    if (references.locals_.empty()) return;
    Tape copy;
    references.values_.copy(copy, filled);
    tape.truncate(start);
    tape.append(copy.cursor<BlockRef>());
  }

 private:
  IndirectReferences(AddedLocals& added, BlockRef block) : added_(added), block_(block) {}

  static BlockRef data_source_in(BlockRef block) {
    if (block.row() == grammar::check_block) return block.items().block(grammar::data_block.name);
    if (block.row() == grammar::data_block || block.row() == grammar::ephemeral_block) return block;
    return {};
  }

  void replace_those_not_in(BlockRef model) {
    walk_expressions(model, [this](const ValuePosition& at) { note_dependencies(at); });
    // `depends_on = [var.a]` made the template wait as well.
    walk_expressions(block_, [this](const ValuePosition& at) {
      if (place_of(at.value).role() == grammar::Role::dependencies) note_dependencies(at);
    });
    EvaluationHooks nothing;
    if (const ValueReader repetition = repetition_of(block_); repetition.exists())
      has_instances_ = instances_for(evaluate_value(repetition, nothing).value) == Instances::some;
    if (const BlockRef lifecycle = block_.items().block("lifecycle"))
      has_instances_ = has_instances_ && !lifecycle.items().argument("enabled");
    walk_block(block_, [this](const ValuePosition& at) { visit_value(at); });
  }

  void note_dependencies(const ValuePosition& at) {
    for (const Reference& used :
         references_in(node_of(at.value).text(), role_at(at), at.local_names))
      dependencies_.insert(used.address.text());
  }

  void visit_value(const ValuePosition& at) {
    const ValueRef value = node_of(at.value);
    if (place_of(at.value).reading != grammar::Reading::expression || is_json_comment(at)) return;
    const TextRole role = role_in_template(value, grammar::Reading::expression, at.is_key);
    if (role == TextRole::data) return;
    const std::string_view text = value.text();
    const ParsedSyntax parsed = parse_as(role, text);
    if (!parsed.ok()) return;
    const bool takes_steps = is_always_evaluated(at, parsed.tree());
    detail::text::ReplacedSpans edits(text);
    const auto replace = [&](const SyntaxNode& node, const std::vector<std::string_view>& names) {
      const Reference used = read_address(node);
      if (used.address.kind != AddressKind::resource || dependencies_.contains(used.address.text()))
        return;
      for (const std::string_view name : names)
        if (name == "local") fail({"the iterator local would hide a local value; rename it"});
      Target target{used.address.name.substr(0, used.address.name.find(scope_mark)), used.end};
      if (takes_steps) add_constant_steps(target, node, text);
      edits.replace(used.begin, target.end,
                    local_for(text.substr(used.begin, target.end - used.begin), target.name));
    };
    for_each_reference(parsed.tree(), at.local_names, replace);
    if (const auto edited = std::move(edits).result()) values_.replace_text(value, *edited);
  }

  /// Terraform evaluates every local value. So a step such as `[0]` must stay in the block if its
  /// failure could go unnoticed there.
  [[nodiscard]] bool is_always_evaluated(const ValuePosition& at, const SyntaxTree& tree) const {
    const grammar::Role role = place_of(at.value).role();
    const bool is_repetition = role == grammar::Role::count || role == grammar::Role::for_each;
    bool is_certain = (has_instances_ || is_repetition) && at.local_names.empty();
    visit(tree.root(), [&](const SyntaxNode& node) {
      if (may_skip_operand(node)) is_certain = false;
    });
    return is_certain;
  }

  static bool may_skip_operand(const SyntaxNode& node) {
    switch (node.kind()) {
      case SyntaxKind::call:
        return function_traits(without_core(node.text())).catches_errors;
      case SyntaxKind::binary:
        return precedence(node.op()) <= Precedence::logical_and;
      case SyntaxKind::conditional:
      case SyntaxKind::template_if:
      case SyntaxKind::for_tuple:
      case SyntaxKind::for_object:
      case SyntaxKind::template_for:
        return true;
      default:
        return false;
    }
  }

  /// The start of a reference, which moves to a local value.
  struct Target {
    /// Such as `hub_id` for `aws_vpc.hub.id`.
    std::string name;
    /// Where it ends in the text.
    std::size_t end;
  };

  static void add_constant_steps(Target& target, const SyntaxNode& node, std::string_view text) {
    for (const SyntaxNode step : node) {
      if (step.end_offset() <= target.end) continue;
      if (text[target.end] != '.' && text[target.end] != '[') return;
      const SyntaxNode key = step.kind() == SyntaxKind::index ? *step.begin() : step;
      const SyntaxKind kind = key.kind();
      if (kind != SyntaxKind::attribute && kind != SyntaxKind::number && kind != SyntaxKind::text)
        return;
      const std::string longer = joined({target.name, "_", key.text()});
      if (!text::is_ascii_identifier(longer)) return;
      target = {longer, step.end_offset()};
    }
  }

  const std::string& local_for(std::string_view reference, const std::string& wish) {
    std::string& address = locals_[std::string(reference)];
    if (!address.empty()) return address;
    const std::string name =
        added_.reserve(wish + data_source_suffix(block_.label(0), block_.label(1)));
    added_.set_for_data_source(name, expr(reference));
    address = "local." + name;
    return address;
  }

  AddedLocals& added_;
  BlockRef block_;
  bool has_instances_ = true;
  /// The addresses that the block may refer to directly.
  std::unordered_set<std::string> dependencies_{};
  /// The address of each local value, by the reference that it holds.
  std::unordered_map<std::string, std::string> locals_{};
  ReplacedValues values_{};
};

}  // namespace tfpp::detail
