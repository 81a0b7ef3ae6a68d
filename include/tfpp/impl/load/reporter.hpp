// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/language/hcl/text.hpp>
#include <tfpp/impl/load/lazy_parts.hpp>
#include <tfpp/impl/load/problem.hpp>
#include <tfpp/impl/load/state.hpp>
#include <tfpp/impl/load/summaries.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Collects the findings of one file, and words those that several parts of the loader report.
class LoadReporter {
 public:
  explicit LoadReporter(const LoadState& state) : state_(state) {}

  /// Returns the findings. More than `max_load_problems` means that some were dropped.
  [[nodiscard]] LeanVector<LoadProblem>& findings() noexcept { return findings_; }

  /// While muted, findings are dropped. Terraform does not look inside an unknown block.
  [[nodiscard]] bool is_muted() const noexcept { return is_muted_; }
  void set_muted(bool muted) noexcept { is_muted_ = muted; }

  /// Records a finding in the current block. The result is valid until the next call.
  TFPP_COLD LoadProblem& add(Finding finding, TokenIndex token) {
    LoadProblem located{std::move(finding), token};
    if (is_muted_ || findings_.size() > max_load_problems)
      return dropped_.emplace(std::move(located));
    if (state_.bodies().size() > 1) {
      located.block = state_.bodies()[1].at;
      if (findings_.size() < max_load_problems) located.part = LazyParts(state_).classify(located);
    }
    return findings_.push_back(std::move(located));
  }

  /// Like the overload above, for a range of a text in native syntax.
  TFPP_COLD void add(Finding finding, TextSpan span) {
    LoadProblem& problem = add(std::move(finding), static_cast<TokenIndex>(span.begin));
    problem.begin = 0;
    problem.size = span.end - span.begin;
  }

  /// Withdraws all but the first `count` findings.
  TFPP_COLD void truncate(std::size_t count) noexcept { findings_.truncate(count); }

  /// Reports an error in the native syntax inside the string at `token`.
  TFPP_COLD LoadProblem& syntax_error(const Rule& rule, const SyntaxProblem& problem,
                                      TokenIndex token) {
    LoadProblem& finding = add({rule, problem.summary,
                                state_.context().syntax == Syntax::native
                                    ? sentence(problem.detail)
                                    : joined({"This string is invalid: ", problem.detail, "."})},
                               token);
    finding.begin = problem.offset;
    finding.size = problem.length;
    return finding;
  }

  /// @param item whether native syntax spells it as an argument or as a block; null for JSON
  TFPP_COLD void unknown_property(const grammar::BlockType& row, std::string_view name,
                                  TokenIndex token, Tag item = Tag::null) {
    const std::string_view nearby = grammar::nearest_name(row, name);
    std::string detail = grammar::is_reserved(row, name)
                             ? joined({"Terraform does not allow \"", name, "\" here."})
                             : joined({"No argument or block is named \"", name, "\" here."});
    if (nearby == name && item != Tag::null && state_.context().has(since_of(row, name))) {
      detail = wrong_item_text(name, item);
    } else if (nearby == name) {
      detail = grammar::unavailable_text(joined({"\"", name, "\" here"}), since_of(row, name),
                                         state_.context().target_or_default());
    } else if (!nearby.empty()) {
      detail += joined({" Did you mean \"", nearby, "\"?"});
    }
    add({rules::unknown_property, unknown_property_summary(row, name, item), std::move(detail)},
        token);
  }

  TFPP_COLD void missing_label(const grammar::BlockType& row, std::size_t label, TokenIndex token) {
    add({rules::missing_label,
         joined({"Expected at least one property whose name is the ", state_.block_type(row),
                 " block's ", row.labels[label].name, "."})},
        token);
  }

  /// Reports a scalar under a name that is reserved for blocks.
  TFPP_COLD void reserved_scalar(TokenIndex token) {
    add({rules::reserved_name, rules::wrong_json_type.summary,
         "The name is reserved for blocks. Expected an object, or an array of objects."},
        token);
  }

 private:
  /// Returns the first versions that have the argument or block `name`.
  static grammar::Since since_of(const grammar::BlockType& row, std::string_view name) noexcept {
    if (const grammar::Argument* listed = grammar::find_argument(row, name)) return listed->since;
    const grammar::NestedBlock* place = grammar::find_nested_block(row, name);
    return place == nullptr ? grammar::Since() : grammar::since_of(*place);
  }

  const LoadState& state_;
  LeanVector<LoadProblem> findings_{};
  /// Gives `add` something to return when it drops a finding.
  std::optional<LoadProblem> dropped_{};
  bool is_muted_ = false;
};

}  // namespace tfpp::detail
