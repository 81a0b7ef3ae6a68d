// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/check/instances/instances.hpp>
#include <tfpp/impl/features/check/module/unread_parts.hpp>
#include <tfpp/impl/features/check/module/used_providers.hpp>
#include <tfpp/impl/features/check/rules/rule_check.hpp>

#include <algorithm>
#include <optional>
#include <set>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp::detail {

/// Identifies the parts of a module that Terraform does not evaluate, such as unused provider
/// configurations and connections. Errors in them deserve only a warning. So do evaluation errors
/// in the message of a variable validation, which Terraform tolerates in JSON.
class UnevaluatedParts : public ContextCheck {
 public:
  using ContextCheck::ContextCheck;

  /// Downgrades the errors in unevaluated parts to warnings. Custom rules apply everywhere, so
  /// their errors are kept.
  void on_finish() override {
    for (CheckProblem& problem : problems_.list()) {
      if (problem.severity != Severity::error || problem.rule->level == RuleLevel::custom) continue;
      if (is_found_without_evaluation(problem)) continue;
      const std::string_view why = why_unevaluated(problem);
      if (why.empty()) continue;
      problem.severity = Severity::warning;
      problem.detail += why;
    }
  }

 private:
  /// The connection of a resource, and the provisioners whose connections are merged with it.
  struct Connections {
    BlockView outer{};
    std::vector<BlockView> provisioners{};
  };

  /// Returns whether Terraform reports the finding without evaluating the block.
  static bool is_found_without_evaluation(const Finding& finding) noexcept {
    return finding.violates(rules::destroy_reference, rules::removed_connection,
                            rules::removed_provisioner, rules::static_context);
  }

  std::string_view why_unevaluated(const CheckProblem& problem) {
    const DocumentPart& part = problem.part;
    const DocumentIndex::Found found = module_.around(part);
    const BlockView block = found.block();
    if (!block) return {};
    if (block.row() == grammar::import_block && is_ignored_import(problem))
      return " This version of Terraform ignores the import blocks of a child module.";
    if (!is_in_body(part, block) && part.offset != DocumentPart::closing) return {};
    // OpenTofu evaluates the `for_each` of every provider.
    if (block.row() == grammar::provider_block && !providers_.is_used(block) &&
        !problem.violates(rules::invalid_for_each_argument, rules::invalid_for_each_set))
      return " No resource uses this configuration, so Terraform does not evaluate it.";
    if (block.row() == grammar::resource_block && is_in_unused_connection(block, part))
      return " No provisioner uses this value, so Terraform does not evaluate it.";
    if (block.row() == grammar::terraform_block && is_in_unused_provider_meta(block, part))
      return " No resource uses this provider, so Terraform does not evaluate it.";
    if (block.row() == grammar::removed_block && is_in_part_of_removed(block, part))
      return " Terraform does not evaluate it until the resource is removed.";
    if (block.row() == grammar::variable_block &&
        DocumentAccess::source(*found.document).syntax == Syntax::json &&
        problem.rule->stage == RuleStage::evaluation && is_in_validation_message(block, part))
      return literal_message_note;
    if (block.row() == grammar::import_block && needs_evaluation(problem) &&
        is_in_id_without_elements(block, part))
      return " This is an error as soon as for_each has an element.";
    if (needs_evaluation(problem) && is_in_latent_content(block, part))
      return " This is an error as soon as the dynamic block generates a block.";
    return {};
  }

  /// An offline plan finds these in the blocks that it generates.
  static bool needs_evaluation(const Finding& finding) noexcept {
    return finding.rule->stage == RuleStage::evaluation ||
           finding.violates(
               rules::undeclared_variable, rules::undeclared_local, rules::undeclared_module,
               rules::undeclared_resource, rules::each_out_of_place, rules::count_out_of_place,
               rules::invalid_each, rules::invalid_count, rules::invalid_reference,
               rules::missing_instance_key, rules::unexpected_instance_key,
               rules::invalid_instance_key, rules::self_out_of_place, rules::invalid_path,
               rules::invalid_terraform, rules::reserved_symbol, rules::attribute_path);
  }

  bool is_in_id_without_elements(const BlockView& import, const DocumentPart& part) {
    if (module_.is_for_opentofu() || !import.argument("for_each").exists() ||
        argument_around(import, part) != "id")
      return false;
    const EvaluatedValue all = scope_.evaluate(import.argument("for_each")).value;
    return all.has_content() && !all.type().is_primitive() && all.size() == 0;
  }

  bool is_in_latent_content(const BlockView& block, const DocumentPart& part) {
    const auto [at, is_new] = latent_.try_emplace(node_of(block));
    if (is_new) find_latent(block, at->second);
    const auto next = std::ranges::partition_point(
        at->second, [&](const DocumentPart& one) { return one.node < part.node; });
    return next != at->second.begin() && is_within(part, *(next - 1));
  }

  void find_latent(const BlockView& body, std::vector<DocumentPart>& out) {
    for_each_block_in(body, [&](const BlockView& nested) {
      if (nested.row() != grammar::dynamic_block) return find_latent(nested, out);
      const EvaluatedValue all = scope_.evaluate(nested.argument("for_each")).value;
      const BlockView content = nested.static_block(grammar::dynamic_content_block.name);
      if (!content) return;
      if (all.size() == 0) return out.push_back(part_of(content));
      scope_.with_iterator(iterator_of(nested), iterator_at(all, 0),
                           [&] { find_latent(content, out); });
    });
  }

  [[nodiscard]] bool is_ignored_import(const Finding& finding) const noexcept {
    return !is_root_ && module_.has(grammar::tolerated_nested_imports_since) &&
           !module_.has(grammar::nested_imports_since) &&
           !finding.violates(rules::import_address, rules::invalid_address,
                             rules::invalid_address_operator);
  }

  bool is_in_unused_provider_meta(const BlockView& settings, const DocumentPart& part) {
    for (const BlockView& meta : settings.static_blocks(grammar::provider_meta_block.name)) {
      if (!is_in_body(part, meta) || !module_.is_whole()) continue;
      if (!local_names_) {
        local_names_.emplace();
        for_each_provider_block(module_.merged(), [this](const BlockView& block) {
          if (block.row() != grammar::provider_block)
            local_names_->insert(module_.schemas().local_name(block));
        });
      }
      return !local_names_->contains(meta.label(0));
    }
    return false;
  }

  static bool is_in_validation_message(const BlockView& variable, const DocumentPart& part) {
    const grammar::BlockType& row = grammar::validation_block;
    for (const BlockView& validation : variable.static_blocks(row.name)) {
      if (is_within(part, part_of(validation)))
        return grammar::role_of(row, argument_around(validation, part)) ==
               grammar::Role::error_message;
    }
    return false;
  }

  static bool is_in_part_of_removed(const BlockView& removed, const DocumentPart& part) {
    if (is_within(part, part_of(removed.static_block(grammar::connection_block.name)))) return true;
    for (const BlockView& provisioner : removed.static_blocks(grammar::provisioner_block.name))
      if (is_in_body(part, provisioner)) return true;
    return false;
  }

  /// Returns whether `part` is in a connection argument that no provisioner reads.
  bool is_in_unused_connection(const BlockView& block, const DocumentPart& part) {
    const BlockView resource = module_.merged_block(block);
    const auto [at, is_new] = connections_.try_emplace(node_of(block));
    Connections& found = at->second;
    if (is_new) {
      found.outer = block.static_block(grammar::connection_block.name);
      if (resource.static_block(grammar::connection_block.name))
        found.provisioners = block.static_blocks(grammar::provisioner_block.name);
    }
    if (is_within(part, part_of(found.outer)))
      return !is_inherited_by_provisioner(resource, argument_around(found.outer, part));
    for (const BlockView& provisioner : found.provisioners) {
      const BlockView own = provisioner.static_block(grammar::connection_block.name);
      if (is_within(part, part_of(own)))
        return grammar::find_argument(grammar::connection_block, argument_around(own, part)) ==
               nullptr;
    }
    return false;
  }
  /// Returns the name of the argument that contains `part`, or an empty view.
  static std::string_view argument_around(const BlockView& block, const DocumentPart& part) {
    std::string_view name;
    for_each_item_in(block, [&](const ItemView& item) {
      if (item.is_argument() && is_within(part, item.part())) name = item.name();
    });
    return name;
  }

  /// For each top-level block, the contents that may not be generated, in order.
  std::unordered_map<NodeRef, std::vector<DocumentPart>, NodeHash> latent_{};
  ProviderUsage providers_{module_, children_.lookup()};
  std::unordered_map<NodeRef, Connections, NodeHash> connections_{};
  /// The providers of the module's resources; collected on first use.
  std::optional<std::set<std::string_view>> local_names_{};
};

}  // namespace tfpp::detail
