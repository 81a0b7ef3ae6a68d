// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/budget.hpp>
#include <tfpp/impl/check/diagnostics.hpp>
#include <tfpp/impl/check/presentation.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/meaning/evaluate/quoted_text.hpp>
#include <tfpp/impl/project/plan/instances.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// What an offline plan is working on.
struct PlanSite {
  const CheckedModule* module = nullptr;
  /// The start of the addresses in the module's instance.
  std::string_view prefix{};
  /// The block in the merged module. Absent for a local value.
  BlockView block{};
  /// The instance key, or the name of a local value.
  std::string_view key{};

  [[nodiscard]] std::string address() const {
    return block ? address_after(prefix, block).append(key) : joined({prefix, "local.", key});
  }
};

/// Collects the diagnostics of an offline plan, and holds its budget.
class PlanReport {
 public:
  static constexpr std::size_t most_steps = 50'000'000;

  [[nodiscard]] EvaluationBudget& budget() noexcept { return budget_; }

  /// Returns false once the budget is exhausted.
  bool spend(std::size_t steps, const PlanSite& site) {
    if (budget_.spend(steps) && !budget_.is_exhausted()) return true;
    if (refusal_) return false;
    refusal_ = to_diagnostic({rules::unplanned, "Configuration is too large to plan offline",
                              "Planning takes more than 50,000,000 steps, which is the limit of "
                              "plan_offline. Use fewer instances or smaller loops, or plan with "
                              "Terraform."});
    refusal_->address = text::printable(site.address());
    return false;
  }
  /// Returns the error for an exhausted budget.
  [[nodiscard]] const std::optional<Diagnostic>& refusal() const noexcept { return refusal_; }

  /// @param part a part of the site's block
  /// @param is_secret whether the source line must not be shown
  /// @param address that of the site if empty
  void add(Finding finding, const PlanSite& site, const DocumentPart& part, bool is_secret = false,
           std::string address = {}) {
    // Errors have room of their own, so that warnings cannot crowd them out.
    std::size_t& count = counts_[finding.severity == Severity::error ? 1 : 0];
    if (count == most_of_a_severity) return;
    if (address.empty()) address = site.address();
    if (!seen_.insert(joined({address, "\n", finding.summary, "\n", finding.detail})).second)
      return;
    ++count;
    found_.push_back(
        {{std::move(finding), in_file(site, part), {}, {}, is_secret}, text::printable(address)});
  }

  /// Adds a warning about something that the plan lacks.
  void warn(std::string_view summary, std::string detail, const PlanSite& site,
            const DocumentPart& part, Cause cause = Cause::none) {
    Finding finding(rules::unplanned, summary, std::move(detail));
    finding.cause = cause;
    finding.severity = Severity::warning;
    add(std::move(finding), site, part, /*is_secret=*/true);
  }

  /// Returns whether this is the first call for `topic`.
  bool is_new(std::string_view topic) { return topics_.emplace(topic).second; }

  /// Returns the diagnostics in the order in which they were found.
  [[nodiscard]] Diagnostics finish(const CheckedModule& root) {
    std::vector<const Document*> documents;
    for (const auto& entry : sources_)
      for (const CheckedFile& file : entry.first->files()) documents.push_back(file.document);
    CheckDiagnostics places(documents);
    Diagnostics out;
    for (Found& found : found_) {
      std::vector<CheckProblem> one{std::move(found.problem)};
      for (Diagnostic diagnostic : places.report(one)) {
        diagnostic.address = found.address;
        out.add(std::move(diagnostic));
      }
    }
    return presented(out, root.merged(), root.target());
  }

 private:
  static constexpr std::size_t most_of_a_severity = 1000;

  struct Found {
    CheckProblem problem;
    std::string address{};
  };

  /// The blocks in a module's files by address, each before its overrides.
  using Sources = std::map<std::string, std::vector<BlockView>>;

  const Sources& sources_of(const CheckedModule& module) {
    const auto [entry, is_first] = sources_.try_emplace(&module);
    if (!is_first) return entry->second;
    for (const bool is_override : {false, true}) {
      for (const CheckedFile& file : module.files()) {
        if (file.is_override != is_override || file.document->kind() != FileKind::configuration)
          continue;
        for (const BlockView& block : file.document->blocks()) {
          entry->second[address_after({}, block)].push_back(block);
          if (&block.row() != &grammar::check_block) continue;
          for (const BlockView& data : block.blocks(grammar::scoped_data_block.name))
            entry->second[address_after({}, data)].push_back(data);
        }
      }
    }
    return entry->second;
  }

  /// The merged module is a copy, which has no lines. Returns the same part of a file.
  DocumentPart in_file(const PlanSite& site, DocumentPart part) {
    const Sources& sources = sources_of(*site.module);
    if (!site.block || !is_within(part, part_of(site.block))) return part;
    const auto found = sources.find(address_after({}, site.block));
    if (found == sources.end()) return {};
    std::optional<std::pair<std::string, bool>> path;
    for_each_value_in(site.block, [&](const ValuePosition& position) {
      if (position.value.node() == part.node) path.emplace(position.path, position.is_key);
    });
    DocumentPart same = part_of(found->second.front());
    for (const BlockView& block : found->second) {
      for_each_value_in(block, [&](const ValuePosition& position) {
        if (path && position.path == path->first && position.is_key == path->second)
          same = {position.value.node(), part.offset, part.size};
      });
    }
    budget_.spend(site.block.node().byte_size() / 16);
    return same;
  }

  EvaluationBudget budget_{most_steps};
  std::optional<Diagnostic> refusal_{};
  std::vector<Found> found_{};
  std::size_t counts_[2]{};
  std::set<std::string> seen_{};
  std::set<std::string> topics_{};
  std::map<const CheckedModule*, Sources> sources_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
