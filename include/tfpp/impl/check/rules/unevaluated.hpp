// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/check/module/module.hpp>
#include <tfpp/impl/check/module/unread_parts.hpp>
#include <tfpp/impl/check/module/used_providers.hpp>
#include <tfpp/impl/check/rules/child_modules.hpp>

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Identifies the parts of a module that Terraform does not evaluate, such as unused provider
/// configurations and connections. Errors in them deserve only a warning. So do evaluation errors
/// in the message of a variable validation, which Terraform tolerates in JSON.
class UnevaluatedParts {
 public:
  UnevaluatedParts(const CheckedModule& module, bool is_root, const ChildModuleCheck& child_modules)
      : module_(module),
        is_root_(is_root),
        providers_(module, [&child_modules](const BlockView& call) {
          return child_modules.called(call.label(0));
        }) {}

  /// Downgrades the errors in unevaluated parts to warnings. Custom rules apply everywhere, so
  /// their errors are kept.
  void soften(std::vector<CheckProblem>& problems) {
    for (CheckProblem& problem : problems) {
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
    const char* node = part.node;
    const DocumentIndex::Found found = module_.around(node);
    const BlockView block = found.block();
    if (!block) return {};
    if (&block.row() == &grammar::import_block && is_ignored_import(problem))
      return " This version of Terraform ignores the import blocks of a child module.";
    if (block.node() == node && part.offset != DocumentPart::closing) return {};
    // OpenTofu evaluates the `for_each` of every provider.
    if (&block.row() == &grammar::provider_block && !providers_.is_used(block) &&
        !problem.violates(rules::invalid_for_each_argument, rules::invalid_for_each_set))
      return " No resource uses this configuration, so Terraform does not evaluate it.";
    if (&block.row() == &grammar::resource_block && is_in_unused_connection(block, node))
      return " No provisioner uses this value, so Terraform does not evaluate it.";
    if (&block.row() == &grammar::terraform_block && is_in_unused_provider_meta(block, node))
      return " No resource uses this provider, so Terraform does not evaluate it.";
    if (&block.row() == &grammar::removed_block && is_in_part_of_removed(block, node))
      return " Terraform does not evaluate it until the resource is removed.";
    if (&block.row() == &grammar::variable_block &&
        DocumentAccess::source(*found.document).syntax == Syntax::json &&
        problem.rule->stage == RuleStage::evaluation && is_in_validation_message(block, node))
      return literal_message_note;
    return {};
  }

  [[nodiscard]] bool is_ignored_import(const Finding& finding) const noexcept {
    return !is_root_ && module_.has(grammar::tolerated_nested_imports_since) &&
           !module_.has(grammar::nested_imports_since) &&
           !finding.violates(rules::import_address, rules::invalid_address,
                             rules::invalid_address_operator);
  }

  bool is_in_unused_provider_meta(const BlockView& settings, const char* node) {
    for (const BlockView& meta : settings.blocks(grammar::provider_meta_block.name)) {
      if (!is_around(meta, node) || meta.node() == node || !module_.is_whole()) continue;
      if (!local_names_) {
        local_names_.emplace();
        for_each_provider_block(module_.merged(), [this](const BlockView& block) {
          if (&block.row() != &grammar::provider_block)
            local_names_->insert(module_.schemas().local_name(block));
        });
      }
      return !local_names_->contains(meta.label(0));
    }
    return false;
  }

  static bool is_in_validation_message(const BlockView& variable, const char* node) {
    const grammar::BlockType& row = grammar::validation_block;
    for (const BlockView& validation : variable.blocks(row.name)) {
      if (is_around(validation, node))
        return grammar::role_of(row, argument_around(validation, node)) ==
               grammar::Role::error_message;
    }
    return false;
  }

  static bool is_in_part_of_removed(const BlockView& removed, const char* node) {
    if (is_around(removed.block(grammar::connection_block.name), node)) return true;
    for (const BlockView& provisioner : removed.blocks(grammar::provisioner_block.name))
      if (is_around(provisioner, node) && provisioner.node() != node) return true;
    return false;
  }

  /// Returns whether `node` is in a connection argument that no provisioner reads.
  bool is_in_unused_connection(const BlockView& block, const char* node) {
    const BlockView resource = module_.merged_block(block);
    const auto [at, is_new] = connections_.try_emplace(block.node());
    Connections& found = at->second;
    if (is_new) {
      found.outer = block.block(grammar::connection_block.name);
      if (resource.block(grammar::connection_block.name))
        found.provisioners = block.blocks(grammar::provisioner_block.name);
    }
    if (is_around(found.outer, node))
      return !is_inherited_by_provisioner(resource, argument_around(found.outer, node));
    for (const BlockView& provisioner : found.provisioners) {
      const BlockView own = provisioner.block(grammar::connection_block.name);
      if (is_around(own, node)) return is_unknown_argument(argument_around(own, node));
    }
    return false;
  }
  static bool is_around(const BlockView& block, const char* node) noexcept {
    return block && block.node() <= node && node < after_item(block.node());
  }
  static bool is_unknown_argument(std::string_view name) noexcept {
    return grammar::find_argument(grammar::connection_block, name) == nullptr;
  }
  /// Returns the name of the argument that contains `node`, or an empty view.
  static std::string_view argument_around(const BlockView& block, const char* node) {
    std::string_view name;
    block.for_each_item([&](const char* item) {
      if (read_node(item).tag == Tag::argument && item <= node && node < after_item(item))
        name = text_of(item);
    });
    return name;
  }

  const CheckedModule& module_;
  bool is_root_;
  ProviderUsage providers_;
  std::unordered_map<const char*, Connections> connections_{};
  /// The providers of the module's resources; collected on first use.
  std::optional<std::set<std::string_view>> local_names_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
