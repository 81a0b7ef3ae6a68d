// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/tools/predicates/change_search.hpp>
#include <tfpp/impl/tools/predicates/object_context.hpp>

#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Presents the selected data sources or provider configurations of one or more plans to the
/// matchers.
class DataSearch {
 public:
  DataSearch(const TestedPlans& plans, const testing::Selector& selector)
      : plans_(plans), selector_(selector) {}

  Judgment judge(Quantifier quantifier, std::size_t count,
                 const std::vector<testing::Expectation>& expected) {
    if (std::string problem = failure(); !problem.empty())
      return Judgment::cannot_tell(std::move(problem));
    // `all` needs at least one object, so any that was left out may decide it.
    const std::vector<testing::Expectation> none;
    const GuardTerms terms{Access::attribute(selector_), Access::conditions(selector_),
                           quantifier == Quantifier::all ? none : expected};
    for (const auto& [root, plan] : plans_.all()) {
      indexes_.push_back(ChangeIndex::of(*plan));
      selects_providers() ? select_providers(*plan, root) : select_reads(*plan, root);
      note_gaps(*plan, terms);
    }
    keep_types_with(Access::attribute(selector_), found_);
    const GuardCheck check = guard_check();
    Narrowing narrowing(Access::conditions(selector_));
    if (std::string problem = narrowing.problem(check, found_); !problem.empty())
      return Judgment::cannot_tell(std::move(problem));
    BlockSearch search(selector_.description(), expected, narrowing.kept(found_), [this] {
      return found_.empty() ? joined({"there is no ", selector_.description(), " in the plan"})
                            : nothing_meets_conditions(selector_.description());
    });
    search.leave_out(left_out_);
    secrets_.hide_in(search);
    Judgment judgment{search.judge(quantifier, count, check), {}, remark_on_mocks(plans_)};
    if (judgment.verdict.undecided()) {
      return Judgment::cannot_tell(judgment.verdict.message() +
                                   UnknownCauses()
                                       .add(objects_, Access::conditions(selector_))
                                       .add(objects_, expected)
                                       .text());
    }
    if (!judgment.verdict.passed() || !found_.empty()) return judgment;
    return check.conclude_empty(std::move(judgment), {&names_},
                                !expected.empty() || !Access::conditions(selector_).empty());
  }

 private:
  [[nodiscard]] bool selects_providers() const {
    return Access::block_type(selector_) == grammar::provider_block.name;
  }

  [[nodiscard]] std::string failure() const {
    if (Access::block_type(selector_) != grammar::data_block.name && !selects_providers())
      return "cannot tell, because that selector is for configurations; in a plan, use creates, "
             "planned_outputs, data_sources or the like";
    std::string problem = Access::problem(selector_);
    if (problem.empty()) problem = failure_of_any(plans_);
    for (const auto& [root, plan] : plans_.all()) {
      if (problem.empty() && selects_providers() && plan->origins.empty())
        return "cannot tell, because only an offline plan has the arguments of providers";
    }
    return problem;
  }

  void select_providers(const Plan& plan, std::string_view root) {
    for (const ResourceChange& one : plan.providers) {
      names_.add({}, one.type);
      select(plan, one, schema_of_provider(plan, one.type), root);
    }
  }

  /// Terraform lists a read that waits among the changes, and the others in the prior state.
  void select_reads(const Plan& plan, std::string_view root) {
    const auto add = [&](const ResourceChange& read) {
      select(plan, read, schema_in(plan, SchemaKind::data_source, read.type), root);
    };
    for (const ResourceChange& read : plan.reads) add(read);
    std::set<std::string_view> changed;
    for (const ResourceChange& change : plan.changes) {
      if (!change.is_data) continue;
      changed.insert(change.address);
      if (change.action != ChangeAction::destroy) add(change);
    }
    for (const StateResource& one : plan.prior_state.resources) {
      if (!one.is_data || changed.contains(one.address)) continue;
      from_state_.push_back({.address = one.address,
                             .module_address = one.module_address,
                             .type = one.type,
                             .name = one.name,
                             .after = one.values,
                             .after_sensitive = one.sensitive_values});
      add(from_state_.back());
    }
  }

  void note_gaps(const Plan& plan, const GuardTerms& terms) {
    const auto matters = [&](const ResourceChange& possible) {
      // An object may imply a provider configuration that nothing else uses.
      if (selects_providers())
        return !std::ranges::contains(plan.providers, possible.provider,
                                      &ResourceChange::provider) &&
               possible.provider != built_in_provider;
      return possible.is_data &&
             Access::selects(selector_,
                             std::vector<std::string_view>{possible.type, possible.name}) &&
             terms.concern(plan, possible);
    };
    for (const ResourceChange* read : std::exchange(uncounted_, {}))
      if (may_hold(plan, read->address, matters))
        left_out_ = joined({"the instances of ", read->address, " are unknown: ", read->reason});
    if (left_out_.empty() && !Access::skips_modules(selector_))
      left_out_ = left_out_modules(plan, matters);
  }

  void select(const Plan& plan, const ResourceChange& read, SchemaItem schema,
              std::string_view root) {
    if (Access::skips_modules(selector_) && !read.module_address.empty()) return;
    if (!read.name.empty()) names_.add(read.type, read.name);
    if (!Access::selects(selector_, std::vector<std::string_view>{read.type, read.name})) return;
    if (read.action == ChangeAction::other) return uncounted_.push_back(&read);
    const ChangedObject& object =
        objects_.emplace_back(read, schema, indexes_.back()->sources(), /*is_gone=*/false);
    found_.push_back({.address = read.address,
                      .origin = in_root(root.empty() ? read.root : root),
                      .place = object.place(),
                      .type = read.type,
                      .locate = [&plan, &read] { return place_of_block(plan, read); }});
  }

  [[nodiscard]] GuardCheck guard_check() const {
    const std::vector<std::string>& parts = Access::parts(selector_);
    // A provider's only label is its name, unless an alias follows.
    const bool has_type = !selects_providers() || parts.size() > 1;
    return {.kind = selects_providers() ? std::nullopt : std::optional(SchemaKind::data_source),
            .type = has_type ? parts.front() : "",
            .name = has_type && parts.size() == 1 ? "*" : parts.back(),
            .has_name = parts.size() > 1,
            .schemas = schemas_in(plans_),
            .body = {.is_in_plan = true},
            .attribute = Access::attribute(selector_)};
  }

  const TestedPlans& plans_;
  const testing::Selector& selector_;
  PlanSecrets secrets_{plans_};
  std::vector<Candidate> found_{};
  NameIndex names_{};
  std::string left_out_{};
  /// The selected blocks of the current plan whose instances are unknown.
  std::vector<const ResourceChange*> uncounted_{};
  // The storage that the candidates refer to.
  std::vector<std::shared_ptr<const ChangeIndex>> indexes_{};
  std::deque<ResourceChange> from_state_{};
  std::deque<ChangedObject> objects_{};
};

}  // namespace tfpp::detail
