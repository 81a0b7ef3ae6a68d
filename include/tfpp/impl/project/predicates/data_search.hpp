// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/predicates/change_search.hpp>

#include <cstddef>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Presents the selected data sources of one or more plans to the matchers.
class DataSearch {
 public:
  DataSearch(const TestedPlans& plans, const testing::Selector& selector)
      : plans_(plans), selector_(selector) {}

  testing::Verdict judge(Quantifier quantifier, std::size_t count,
                         std::initializer_list<testing::Expectation> expected) {
    if (std::string problem = failure(); !problem.empty())
      return testing::Verdict::cannot_tell(std::move(problem));
    for (const auto& [root, plan] : plans_.all()) select(*plan, root);
    keep_types_with(selector_.attribute(), found_);
    BlockSearch search(selector_.description(), expected, found_, [this] {
      return joined({"there is no ", selector_.description(), " in the plan"});
    });
    search.leave_out(left_out_);
    search.hide([this](std::string_view text) { return secrets_.appear_in(text); });
    const GuardCheck check = guard_check();
    testing::Verdict verdict = search.judge(quantifier, count, check);
    if (verdict.undecided())
      return testing::Verdict::cannot_tell(verdict.message() + causes_text(objects_, expected));
    if (verdict && found_.empty()) {
      if (std::string doubt = check.doubt_about_absence({&names_}, expected.size() != 0);
          !doubt.empty())
        return testing::Verdict::cannot_tell(std::move(doubt));
      verdict = {true, verdict.message() + check.warning_about_type()};
    }
    return {static_cast<bool>(verdict), verdict.message() + remark_on_mocks(plans_)};
  }

 private:
  [[nodiscard]] std::string failure() const {
    if (selector_.block_type() != grammar::data_block.name)
      return "cannot tell, because that selector is for configurations; in a plan, use creates, "
             "planned_outputs, data_sources or the like";
    const std::string problem = selector_.problem();
    return problem.empty() ? failure_of_any(plans_) : problem;
  }

  /// Terraform lists a read that waits among the changes, and the others in the prior state.
  void select(const Plan& plan, std::string_view root) {
    indexes_.push_back(ChangeIndex::of(plan));
    for (const ResourceChange& read : plan.reads) select(read, plan, root);
    std::set<std::string_view> changed;
    for (const ResourceChange& change : plan.changes) {
      if (!change.is_data) continue;
      changed.insert(change.address);
      if (change.action != ChangeAction::destroy) select(change, plan, root);
    }
    for (const StateResource& one : plan.prior_state.resources) {
      if (!one.is_data || changed.contains(one.address)) continue;
      from_state_.push_back({.address = one.address,
                             .module_address = one.module_address,
                             .type = one.type,
                             .name = one.name,
                             .after = one.values,
                             .after_sensitive = one.sensitive_values});
      select(from_state_.back(), plan, root);
    }
    // Any module that was left out may read data sources.
    if (left_out_.empty()) left_out_ = left_out_modules(plan);
  }

  void select(const ResourceChange& read, const Plan& plan, std::string_view root) {
    names_.add(read.type, read.name);
    if (!selector_.selects(std::vector<std::string_view>{read.type, read.name})) return;
    if (read.action == ChangeAction::other) {
      left_out_ = joined({"the instances of ", read.address, " are unknown: ", read.reason});
      return;
    }
    const SchemaItem schema = schema_in(plan, SchemaKind::data_source, read.type);
    const ChangedObject& object =
        objects_.emplace_back(read, schema, indexes_.back()->sources(), /*is_gone=*/false);
    found_.push_back({.address = read.address,
                      .origin = in_root(root.empty() ? read.root : root),
                      .place = object.place(),
                      .type = read.type});
  }

  [[nodiscard]] GuardCheck guard_check() const {
    const std::vector<std::string>& parts = selector_.parts();
    return {.kind = SchemaKind::data_source,
            .type = parts.front(),
            .name = parts.size() > 1 ? parts.back() : "*",
            .schemas = schemas_in(plans_),
            .body = {.is_in_plan = true},
            .attribute = selector_.attribute()};
  }

  const TestedPlans& plans_;
  const testing::Selector& selector_;
  SecretsOfPlans secrets_{plans_};
  std::vector<Candidate> found_{};
  NameIndex names_{};
  std::string left_out_{};
  // The storage that the candidates refer to.
  std::vector<std::shared_ptr<const ChangeIndex>> indexes_{};
  std::deque<ResourceChange> from_state_{};
  std::deque<ChangedObject> objects_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
