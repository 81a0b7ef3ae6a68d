// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/plans.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/tools/predicates/change_search.hpp>
#include <tfpp/impl/tools/predicates/data_search.hpp>
#include <tfpp/impl/tools/predicates/link_search.hpp>

#include <memory>

namespace tfpp {
namespace detail {

TFPP_INLINE TestedPlans::TestedPlans(const Plan& plan) : all_{{{}, &plan}} {}
TFPP_INLINE TestedPlans::~TestedPlans() = default;

class UnknownRule final : public MatcherRule {
 public:
  /// @param until_apply whether the value must be unknown in Terraform's own plan too
  explicit UnknownRule(bool until_apply) noexcept : until_apply_(until_apply) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::anything; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    if (!place.is_in_plan() || !place.is_expression()) return record.reject(description(), place);
    if (until_apply_ && place.is_not_computed())
      record.doubt(description(), place, "Terraform may know what the offline plan does not");
  }
  [[nodiscard]] std::string description() const override { return "an unknown value"; }

 private:
  bool until_apply_;
};

TFPP_INLINE testing::Verdict judge_changes(const TestedPlans& plans,
                                           const testing::ChangeSelector& selector,
                                           Quantifier quantifier, std::size_t count,
                                           std::initializer_list<testing::Expectation> expected) {
  return ChangeSearch(plans, selector).judge(quantifier, count, expected).announced();
}

TFPP_INLINE testing::Verdict judge_reads(const TestedPlans& plans,
                                         const testing::Selector& selector, Quantifier quantifier,
                                         std::size_t count,
                                         std::initializer_list<testing::Expectation> expected) {
  return DataSearch(plans, selector).judge(quantifier, count, expected).announced();
}

TFPP_INLINE testing::Verdict judge_links(const TestedPlans& plans,
                                         const testing::ChangeSelector& owners,
                                         const testing::ChangeSelector& partners,
                                         const testing::ChangeLink& link,
                                         std::initializer_list<testing::Expectation> expected) {
  return LinkSearch(plans, owners, partners, link).judge(expected).announced();
}

}  // namespace detail

namespace testing {

TFPP_INLINE Matcher unknown() { return detail::make_matcher<detail::UnknownRule>(false); }

TFPP_INLINE Matcher known_after_apply() { return detail::make_matcher<detail::UnknownRule>(true); }

TFPP_INLINE Verdict has_diagnostic(const detail::TestedPlans& plan, std::string_view rule,
                                   std::string_view address) {
  Diagnostics found;
  for (const auto& [root, one] : plan.all()) found.add(one->diagnostics);
  return detail::judge_diagnostics(found, rule, address, detail::UserRule::none);
}

TFPP_INLINE std::size_t exempt(Plan& plan, std::string_view pattern) {
  const detail::AddressPattern exempted(pattern);
  const auto is_exempt = [&](const auto& one) { return exempted.selects(one.address, one.type); };
  const std::size_t gaps = std::erase_if(
      plan.left_out, [&](const std::string& address) { return exempted.selects(address, {}); });
  if (gaps != 0 && plan.left_out.empty()) plan.is_complete = true;
  // The pattern may be right for an object whose key is not known.
  const detail::AddressPattern blocks(detail::block_address_of(std::string(pattern)));
  std::size_t possible = 0;
  for (const std::shared_ptr<const detail::PlanOrigin>& origin : plan.origins)
    for (const std::string& address : plan.left_out)
      if (const auto gap = origin->gaps.find(address); gap != origin->gaps.end())
        for (const ResourceChange& one : gap->second.objects)
          possible += blocks.selects(detail::block_address_of(one.address), one.type) ? 1U : 0U;
  return gaps + possible + std::erase_if(plan.changes, is_exempt) +
         std::erase_if(plan.reads, is_exempt) +
         std::erase_if(plan.prior_state.resources,
                       [&](const StateResource& one) { return one.is_data && is_exempt(one); });
}

TFPP_INLINE Verdict is_no_op(const Plan& plan) {
  if (std::string failure = detail::failure_of(plan); !failure.empty())
    return testing::Verdict::cannot_tell(std::move(failure));
  const std::string changes = detail::first_few(detail::lines_of(plan, false));
  if (!changes.empty()) return {false, detail::joined({"expected no changes, found ", changes})};
  if (detail::is_offline(plan)) return Verdict::cannot_tell(std::string(detail::lacks_state));
  if (plan.has_changes && !detail::has_moves(plan))
    return {false, "expected no changes, but Terraform says that there is something to apply"};
  const std::string left_out = detail::left_out_changes(
      plan, creates(), [](const ResourceChange& one) { return !one.is_data; });
  if (left_out.empty()) return {true, "the plan has no changes"};
  return testing::Verdict::cannot_tell("cannot tell whether there are changes:\n  " + left_out);
}

TFPP_INLINE ChangeSelector ChangeSelector::having(std::string_view name) const {
  return {action, pattern, selects_outputs, std::string(name), conditions, provider_conditions};
}

TFPP_INLINE ChangeSelector creates(std::string_view pattern) {
  return {ChangeAction::create, std::string(pattern)};
}

TFPP_INLINE ChangeSelector updates(std::string_view pattern) {
  return {ChangeAction::update, std::string(pattern)};
}

TFPP_INLINE ChangeSelector replaces(std::string_view pattern) {
  return {ChangeAction::replace, std::string(pattern)};
}

TFPP_INLINE ChangeSelector destroys(std::string_view pattern) {
  return {ChangeAction::destroy, std::string(pattern)};
}

TFPP_INLINE ChangeSelector planned_outputs(std::string_view pattern) {
  return {ChangeAction::create, std::string(pattern), true};
}

}  // namespace testing
}  // namespace tfpp
