// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/expectation.hpp>
#include <tfpp/api/features/testing/parsing_matchers.hpp>
#include <tfpp/api/features/testing/reported.hpp>
#include <tfpp/api/features/testing/selector.hpp>
#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/blocks/resource.hpp>

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Predicates about a `Plan`, or about the result of `plan_offline(project)`. Their expectations
/// apply to the values after the change or, for a resource that is only destroyed or forgotten,
/// before it. A plan that failed fails every predicate. So does a result that depends on an unknown
/// value, or on something that the plan leaves out: the message then starts with "cannot tell".
/// Messages hide sensitive values.
namespace tfpp {
namespace testing {

/// Selects changes by action and address. Created by `creates`, `destroys` and so on.
struct ChangeSelector {
  ChangeAction action = ChangeAction::no_op;
  /// A resource type, or the address of a resource or a module, with or without each of its
  /// instance keys. `*` matches any string, and `\*` a star.
  std::string pattern = "*";
  /// Whether it selects the outputs whose names match `pattern`, whatever their action.
  bool selects_outputs = false;
  /// The argument of `having`, or empty.
  std::string attribute{};
  /// The arguments of `where`.
  std::vector<Expectation> conditions{};
  /// The arguments of `where_provider`.
  std::vector<Expectation> provider_conditions{};

  /// Returns a selector for only those types whose schemas have this attribute or nested block.
  ///
  ///     all(plan, creates("aws_*").having("tags"), with("tags.Owner"))
  [[nodiscard]] ChangeSelector having(std::string_view name) const;
  /// Returns a selector for only those objects that meet all of `expected`. If that cannot be told
  /// of an object, a verdict that depends on it cannot tell.
  ///
  ///     none(plan, destroys("aws_db_instance").where(with("tags.Env", "prod")))
  template <std::same_as<Expectation>... Expectations>
  [[nodiscard]] ChangeSelector where(const Expectations&... expected) const {
    ChangeSelector out = *this;
    (out.conditions.push_back(expected), ...);
    return out;
  }

  /// Like `where`, for the arguments of the provider configuration that each object uses. Only an
  /// offline plan has those.
  ///
  ///     none(plan, creates("aws_*").where_provider(with("region", "us-east-1")))
  template <std::same_as<Expectation>... Expectations>
  [[nodiscard]] ChangeSelector where_provider(const Expectations&... expected) const {
    ChangeSelector out = *this;
    (out.provider_conditions.push_back(expected), ...);
    return out;
  }
};

/// How a partner names its owner in `each_has`: `{"bucket"}`, or `{"resource_arn", "arn"}`.
struct ChangeLink {
  /// The path in the partner. It leads to one value, or to a list of them.
  std::string argument{};
  /// The path in the owner. No two owners in a root may have the same value there.
  std::string attribute = "id";
};

}  // namespace testing

namespace detail {

/// A plan, or the plans of a project's roots. Use it only as a parameter type.
class TestedPlans {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is this type's purpose.
  TestedPlans(const Plan& plan);
  template <class Plans>
    requires(std::convertible_to<const Plans&, Plan> && !std::derived_from<Plans, Plan>)
  TestedPlans(const Plans& plans) {
    if constexpr (std::derived_from<Plans, std::map<std::string, Plan>>) {
      for (const auto& [root, plan] : plans) all_.emplace_back(root, &plan);
    } else {
      all_.emplace_back("", &own_.emplace_back(plans));
    }
  }
  // NOLINTEND(google-explicit-constructor)
  TestedPlans(const TestedPlans&) = delete;
  TestedPlans& operator=(const TestedPlans&) = delete;
  ~TestedPlans();

  /// Returns each plan after the path of its root, which is empty for a single plan.
  [[nodiscard]] const std::vector<std::pair<std::string_view, const Plan*>>& all() const noexcept {
    return all_;
  }

 private:
  std::vector<Plan> own_{};
  std::vector<std::pair<std::string_view, const Plan*>> all_{};
};

/// Returns the pattern for the resources with this type and name, wherever they are.
inline std::string in_any_module(std::string_view type, std::string_view name) {
  return name == "*" ? std::string(type) : joined({"*", type, ".", name});
}

/// The implementation of the predicates below.
testing::Verdict judge_changes(const TestedPlans& plans, const testing::ChangeSelector& selector,
                               Quantifier quantifier, std::size_t count,
                               std::initializer_list<testing::Expectation> expected);
testing::Verdict judge_reads(const TestedPlans& plans, const testing::Selector& selector,
                             Quantifier quantifier, std::size_t count,
                             std::initializer_list<testing::Expectation> expected);
testing::Verdict judge_links(const TestedPlans& plans, const testing::ChangeSelector& owners,
                             const testing::ChangeSelector& partners,
                             const testing::ChangeLink& link,
                             std::initializer_list<testing::Expectation> expected);

}  // namespace detail

namespace testing {

/// Matches a value that the plan does not know: it is unknown until apply, or an offline plan
/// cannot compute it.
///
///     with("id", unknown())
[[nodiscard]] Matcher unknown();

/// Matches a value that Terraform's own plan shows as `(known after apply)`. It cannot tell about a
/// value that an offline plan lacks but Terraform may know, such as the output of a remote module.
///
///     with("id", known_after_apply())
[[nodiscard]] Matcher known_after_apply();

/// @name Selectors for each action
/// `destroys` includes replacements, because they destroy the object too, and deposed objects. A
/// replacement that forgets the old object counts for `replaces` and `creates` instead.
///
///     none(plan, destroys("aws_db_*"))
///
/// @{

/// Selects the resources that the plan creates.
[[nodiscard]] ChangeSelector creates(std::string_view pattern = "*");
/// Selects the resources that the plan updates in place.
[[nodiscard]] ChangeSelector updates(std::string_view pattern = "*");
/// Selects the resources that the plan replaces.
[[nodiscard]] ChangeSelector replaces(std::string_view pattern = "*");
/// Selects the resources that the plan destroys or replaces.
[[nodiscard]] ChangeSelector destroys(std::string_view pattern = "*");
/// @}

/// @name Selectors for generated classes
/// The class supplies the type, so `name` is only a name or a pattern. They select in every module.
///
///     none(plan, destroys<aws::DbInstance>())
///
/// @{

/// Selects the resources of this class that the plan creates.
template <detail::GeneratedFrom<Resource> B>
[[nodiscard]] ChangeSelector creates(std::string_view name = "*") {
  return creates(detail::in_any_module(B::tfpp_type, name));
}
/// Selects the resources of this class that the plan updates in place.
template <detail::GeneratedFrom<Resource> B>
[[nodiscard]] ChangeSelector updates(std::string_view name = "*") {
  return updates(detail::in_any_module(B::tfpp_type, name));
}
/// Selects the resources of this class that the plan replaces.
template <detail::GeneratedFrom<Resource> B>
[[nodiscard]] ChangeSelector replaces(std::string_view name = "*") {
  return replaces(detail::in_any_module(B::tfpp_type, name));
}
/// Selects the resources of this class that the plan destroys or replaces.
template <detail::GeneratedFrom<Resource> B>
[[nodiscard]] ChangeSelector destroys(std::string_view name = "*") {
  return destroys(detail::in_any_module(B::tfpp_type, name));
}
/// @}

/// Selects the outputs that the root module has after the plan. Each has the members `value` and
/// `sensitive`.
///
///     all(plan, planned_outputs("*_password"), with("sensitive", true))
[[nodiscard]] ChangeSelector planned_outputs(std::string_view pattern = "*");

/// Passes if `selector` finds at least one change in `plan` that matches all of `expected`.
///
///     BOOST_TEST(has(plan, updates("aws_instance"), with("monitoring", true)));
template <std::same_as<Expectation>... Expectations>
Verdict has(const detail::TestedPlans& plan, const ChangeSelector& selector,
            const Expectations&... expected) {
  return detail::judge_changes(plan, selector, detail::Quantifier::some, 0, {expected...});
}

/// @name Shorthands for `has`
///
///     BOOST_TEST(creates(plan, "aws_instance.web", with("ami", "ami-1"), with("id", unknown())));
///
/// @{

/// Passes if `plan` creates a resource that matches `pattern` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict creates(const detail::TestedPlans& plan, std::string_view pattern,
                const Expectations&... expected) {
  return has(plan, creates(pattern), expected...);
}
/// Passes if `plan` updates a resource that matches `pattern` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict updates(const detail::TestedPlans& plan, std::string_view pattern,
                const Expectations&... expected) {
  return has(plan, updates(pattern), expected...);
}
/// Passes if `plan` replaces a resource that matches `pattern` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict replaces(const detail::TestedPlans& plan, std::string_view pattern,
                 const Expectations&... expected) {
  return has(plan, replaces(pattern), expected...);
}
/// Passes if `plan` destroys or replaces a resource that matches `pattern` and `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict destroys(const detail::TestedPlans& plan, std::string_view pattern,
                 const Expectations&... expected) {
  return has(plan, destroys(pattern), expected...);
}
/// @}

/// Passes if `plan` has an output that matches `name` and `expected`; see `planned_outputs`.
///
///     BOOST_TEST(has_output(plan, "subnets", with("value[0]", "10.0.0.0/24")));
template <std::same_as<Expectation>... Expectations>
Verdict has_output(const detail::TestedPlans& plan, std::string_view name,
                   const Expectations&... expected) {
  return has(plan, planned_outputs(name), expected...);
}

/// Passes if `plan` has an output `name` whose value matches `expected`.
///
///     BOOST_TEST(output_is(plan, "id", "app-prod"));
inline Verdict output_is(const Plan& plan, std::string_view name, const Matcher& expected) {
  return has_output(plan, name, with("value", expected));
}

/// Passes if `selector` finds no change in `plan` that matches all of `expected`.
///
///     BOOST_TEST(none(plan, destroys()));
///
/// If the pattern selects nothing, it cannot tell if it would select something inside a module, or
/// if it looks misspelled and no `*` precedes it.
template <std::same_as<Expectation>... Expectations>
Verdict none(const detail::TestedPlans& plan, const ChangeSelector& selector,
             const Expectations&... expected) {
  return detail::judge_changes(plan, selector, detail::Quantifier::none, 0, {expected...});
}

/// Passes if `selector` finds changes in `plan`, and each matches all of `expected`.
///
///     BOOST_TEST(all(plan, creates("aws_*"), with("tags.Owner")));
template <std::same_as<Expectation>... Expectations>
Verdict all(const detail::TestedPlans& plan, const ChangeSelector& selector,
            const Expectations&... expected) {
  return detail::judge_changes(plan, selector, detail::Quantifier::all, 0, {expected...});
}

/// Passes if `selector` finds exactly `count` changes in `plan` that match all of `expected`.
///
///     BOOST_TEST(count_is(plan, creates("aws_subnet.private"), 3));
template <std::same_as<Expectation>... Expectations>
Verdict count_is(const detail::TestedPlans& plan, const ChangeSelector& selector, std::size_t count,
                 const Expectations&... expected) {
  return detail::judge_changes(plan, selector, detail::Quantifier::exactly, count, {expected...});
}

/// @name Predicates about data sources and providers
/// They take `data_sources(...)` or, in an offline plan, `providers(...)`. They test the evaluated
/// arguments of each instance in any module.
///
///     none(plan, data_sources("aws_ami"), without("owners"))
///     all(plan, providers("aws"), with("default_tags.tags.Owner"))
///
/// @{

/// Passes if at least one selected block matches all of `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict has(const detail::TestedPlans& plan, const Selector& selector,
            const Expectations&... expected) {
  return detail::judge_reads(plan, selector, detail::Quantifier::some, 0, {expected...});
}

/// Passes if no selected block matches all of `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict none(const detail::TestedPlans& plan, const Selector& selector,
             const Expectations&... expected) {
  return detail::judge_reads(plan, selector, detail::Quantifier::none, 0, {expected...});
}

/// Passes if each selected block matches all of `expected`, and there is one.
template <std::same_as<Expectation>... Expectations>
Verdict all(const detail::TestedPlans& plan, const Selector& selector,
            const Expectations&... expected) {
  return detail::judge_reads(plan, selector, detail::Quantifier::all, 0, {expected...});
}

/// Passes if exactly `count` selected blocks match all of `expected`.
template <std::same_as<Expectation>... Expectations>
Verdict count_is(const detail::TestedPlans& plan, const Selector& selector, std::size_t count,
                 const Expectations&... expected) {
  return detail::judge_reads(plan, selector, detail::Quantifier::exactly, count, {expected...});
}

/// @}

/// Passes if each of the `owners` in `plan`, if any, has a `link` from one of `partners` that
/// matches `expected`. The failure lists each owner without one. An offline plan needs a mock that
/// computes their ids. The result is "cannot tell" if two owners have the same id.
///
///     each_has(plan, creates("aws_vpc"), creates("aws_flow_log"), {"vpc_id"})
template <std::same_as<Expectation>... Expectations>
Verdict each_has(const detail::TestedPlans& plan, const ChangeSelector& owners,
                 const ChangeSelector& partners, const ChangeLink& link,
                 const Expectations&... expected) {
  return detail::judge_links(plan, owners, partners, link, {expected...});
}

/// Takes the resources and data sources that `pattern` selects out of `plan`, so that no predicate
/// sees them, and returns their number. That includes the blocks that the plan leaves out. An
/// object that may lie inside one of those is counted, but stays possible.
///
///     BOOST_TEST(exempt(plan, "aws_security_group.bastion") == 1U);
std::size_t exempt(Plan& plan, std::string_view pattern);

/// Passes if `plan` has a diagnostic of `rule` at `address`, whether it failed or not.
///
///     BOOST_TEST(has_diagnostic(plan_offline(doc, options), "failed-validation", "var.env"));
Verdict has_diagnostic(const detail::TestedPlans& plan, std::string_view rule,
                       std::string_view address = "*");

/// Passes if the plan is complete and applying it does nothing: no change of a resource or an
/// output, no import, no action, and no refresh-only update of the state. Moves alone are not
/// changes.
///
///     BOOST_TEST(is_no_op(directory.plan()));
Verdict is_no_op(const Plan& plan);

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/predicates/plans.ipp>
#endif
