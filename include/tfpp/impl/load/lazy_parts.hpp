// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/load/problem.hpp>
#include <tfpp/impl/load/state.hpp>

#include <cstddef>
#include <utility>

namespace tfpp::detail {

/// Adjusts the findings in parts that Terraform validates only when it uses them: connections, and
/// the provisioners of a `removed` block. Whether such a finding counts is known only once the
/// top-level block is complete.
class LazyParts {
 public:
  explicit LazyParts(const LoadState& state) noexcept : state_(state), bodies_(state.bodies()) {}

  /// Returns the part that a new finding belongs to. A top-level block must be open.
  [[nodiscard]] LazyPart classify(const Finding& finding) const noexcept {
    const bool is_removed = bodies_[1].row == grammar::removed_block;
    if (!is_removed && bodies_[1].row != grammar::resource_block) return LazyPart::none;
    // Terraform counts blocks and native arguments even if it does not read them.
    if (finding.violates(rules::repeated_block, rules::redefined_argument)) return LazyPart::none;
    if (is_in_connection(2)) return LazyPart::resource_connection;
    if (is_in_connection(3)) return LazyPart::provisioner_connection;
    return is_removed && is_about_setting(finding) ? LazyPart::provisioner_setting : LazyPart::none;
  }

  /// Drops or downgrades the findings of the top-level block that has just been completed.
  void resolve(LeanVector<LoadProblem>& findings) const {
    const OpenBody& block = bodies_[1];
    if (findings.back().block != block.at) return;
    const Usage usage = usage_in(state_.tape().cursor<BlockRef>(block.at));
    findings.erase_if([&](const LoadProblem& finding) { return is_merged_away(finding, usage); });

    const bool is_resource = block.row == grammar::resource_block;
    // The provisioners of an override file's resource may be in another file.
    const bool is_used = is_resource && (usage.has_provisioner || state_.context().is_override);
    for (LoadProblem& finding : findings) {
      if (std::exchange(finding.part, LazyPart::none) == LazyPart::none || is_used) continue;
      finding.severity = Severity::warning;
      if (!finding.detail.ends_with('.') && !finding.detail.ends_with('?')) finding.detail += '.';
      finding.detail += is_resource
                            ? " No provisioner uses the connection, so Terraform ignores it."
                            : " Terraform ignores this until the resource is removed.";
    }
  }

 private:
  /// How a top-level block uses connections.
  struct Usage {
    bool has_connection = false;
    bool has_provisioner = false;
    bool has_provisioner_without_connection = false;
  };

  static Usage usage_in(BlockRef block) noexcept {
    Usage usage;
    for (const BlockRef nested : block.items().blocks()) {
      if (nested.type() == grammar::connection_block.name) usage.has_connection = true;
      if (nested.type() != grammar::provisioner_block.name) continue;
      usage.has_provisioner = true;
      if (!usage_in(nested).has_connection) usage.has_provisioner_without_connection = true;
    }
    return usage;
  }

  /// Terraform merges a provisioner's connection over the resource's and ignores unknown names in
  /// the result. Only the resource's connection must be complete by itself.
  static bool is_merged_away(const LoadProblem& finding, const Usage& usage) noexcept {
    if (finding.part == LazyPart::resource_connection) {
      return usage.has_provisioner && !usage.has_provisioner_without_connection &&
             finding.violates(rules::unknown_property);
    }
    return finding.part == LazyPart::provisioner_connection && usage.has_connection &&
           finding.violates(rules::unknown_property, rules::missing_argument);
  }

  /// Returns whether a connection, or an array of them, is open at this depth.
  [[nodiscard]] bool is_in_connection(std::size_t depth) const noexcept {
    if (bodies_.size() > depth) return bodies_[depth].row == grammar::connection_block;
    return bodies_.size() == depth && bodies_.top().array_row == grammar::connection_block;
  }

  /// Returns whether the finding concerns an argument that is specific to a provisioner's type.
  [[nodiscard]] bool is_about_setting(const Finding& finding) const noexcept {
    const grammar::BlockType& common = grammar::provisioner_block;
    if (bodies_.size() < 3 || bodies_[2].row->name != common.name) return false;
    if (finding.violates(rules::missing_argument)) return true;
    return finding.violates(rules::duplicate_argument, rules::duplicate_object_attribute,
                            rules::excluded_argument, rules::template_syntax,
                            rules::unknown_property) &&
           grammar::find_argument(common, state_.property_name()) == nullptr &&
           !grammar::is_reserved(common, state_.property_name());
  }

  const LoadState& state_;
  const ReusedStack<OpenBody>& bodies_;
};

}  // namespace tfpp::detail
