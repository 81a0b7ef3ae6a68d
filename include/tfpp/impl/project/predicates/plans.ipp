// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/testing/misspelled_type.hpp>
#include <tfpp/impl/project/predicates/change_search.hpp>
#include <tfpp/predicates/plans.hpp>

#include <cstddef>
#include <deque>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// @param objects receives the values that the candidates refer to
inline std::vector<Candidate> selected_resources(const Plan& plan,
                                                 const testing::ChangeSelector& selector,
                                                 std::deque<ChangedObject>& objects) {
  const AddressPattern pattern(selector.pattern);
  std::vector<Candidate> candidates;
  for (const ResourceChange& change : plan.changes) {
    const bool is_certain = has_action(change, selector.action);
    if (!is_certain && !may_have_action(change, selector.action)) continue;
    if (!pattern.selects(change.address, change.type)) continue;
    candidates.push_back({object_name(change.address, change.deposed), in_root(change.root),
                          objects.emplace_back(change).place(),
                          is_certain ? "" : "its action is not known"});
  }
  return candidates;
}

inline std::vector<Candidate> selected_outputs(const Plan& plan, std::string_view pattern,
                                               std::deque<ChangedObject>& objects) {
  auto details = members_by_name(plan.json["output_changes"]);
  std::vector<Candidate> candidates;
  for (const OutputChange& output : plan.outputs) {
    if (output.action == ChangeAction::destroy || !matches_glob(pattern, output.name)) continue;
    candidates.push_back({"output." + output.name, in_root(output.root),
                          objects.emplace_back(output, details[output.name]).place()});
  }
  return candidates;
}

/// Returns the message for a selector that selects nothing.
inline std::string nothing_selected(const Plan& plan, const testing::ChangeSelector& selector,
                                    std::string_view what) {
  std::vector<std::string> others;
  if (!selector.selects_outputs) others = lines_of(plan, false);
  for (const OutputChange& output : plan.outputs) {
    if (selector.selects_outputs && output.action != ChangeAction::destroy)
      others.push_back("output." + output.name);
  }
  const std::string_view nothing = selector.selects_outputs ? "no outputs" : "no changes";
  return joined({"there is no ", what, "; the plan has ",
                 others.empty() ? std::string(nothing) : first_few(others)});
}

/// Returns `passed`, unless the type in `pattern` seems to be misspelled.
inline testing::Verdict confirm_absence(testing::Verdict passed, const Plan& plan,
                                        std::string_view pattern) {
  const std::optional<NamedType> named =
      NamedType::from(SchemaKind::resource, type_in_pattern(pattern));
  if (!named) return passed;
  std::vector<std::string_view> present;
  for (const ResourceChange& change : plan.changes)
    if (!change.is_data) present.push_back(change.type);
  for (const StateResource& resource : plan.prior_state.resources)
    if (!resource.is_data) present.push_back(resource.type);
  for (const std::string& address : plan.left_out) present.push_back(type_in_pattern(address));
  return named->confirm(std::move(passed), present, nullptr);
}

TFPP_INLINE testing::Verdict judge_changes(const Plan& plan,
                                           const testing::ChangeSelector& selector,
                                           Quantifier quantifier, std::size_t count,
                                           std::initializer_list<testing::Expectation> expected) {
  std::deque<ChangedObject> objects;
  std::vector<Candidate> candidates = selector.selects_outputs
                                          ? selected_outputs(plan, selector.pattern, objects)
                                          : selected_resources(plan, selector, objects);
  const std::string name = selector.pattern == "*" ? "" : joined({" \"", selector.pattern, "\""});
  const std::string what = selector.selects_outputs
                               ? "output" + name
                               : joined({"resource", name, " to ", word_of(selector.action)});
  // One name stands for one value, but each root of a project may have its own.
  const bool has_namesakes = selector.selects_outputs && candidates.size() > 1 &&
                             selector.pattern.find_first_of("*?") == std::string::npos;
  std::string nothing = candidates.empty() ? nothing_selected(plan, selector, what) : "";
  BlockSearch search(what, failure_of(plan), expected, std::move(candidates), std::move(nothing));
  search.leave_out(left_out_text(plan, selector));
  std::optional<PlanSecrets> secrets;
  search.hide([&](std::string_view text) {
    return (secrets ? *secrets : secrets.emplace(plan)).appear_in(text);
  });
  const auto judge = [&] {
    if (quantifier == Quantifier::exactly) return search.count(count);
    if (quantifier == Quantifier::all) return search.all();
    return quantifier == Quantifier::some ? search.some() : search.none();
  };
  testing::Verdict verdict = judge();
  const bool expects_none =
      quantifier == Quantifier::none || (quantifier == Quantifier::exactly && count == 0);
  if (verdict && expects_none && !selector.selects_outputs)
    return confirm_absence(std::move(verdict), plan, selector.pattern);
  if (verdict && has_namesakes && quantifier == Quantifier::some) {
    if (const testing::Verdict each = search.all(); !each) {
      return testing::Verdict::cannot_tell(
          joined({"cannot tell, because several roots have this output; choose one with "
                  "plan_offline(project).at(root)\n",
                  each.message()}));
    }
  }
  if (!verdict.undecided() || !plan.ok) return verdict;
  return testing::Verdict::cannot_tell(verdict.message() + causes_text(objects, expected));
}

}  // namespace detail

namespace testing {

TFPP_INLINE Matcher unknown() { return Matcher(std::make_shared<const detail::UnknownRule>()); }

TFPP_INLINE Verdict is_no_op(const Plan& plan) {
  if (std::string failure = detail::failure_of(plan); !failure.empty())
    return Verdict::cannot_tell(std::move(failure));
  const std::string changes = detail::first_few(detail::lines_of(plan, false));
  if (!changes.empty()) return {false, detail::joined({"expected no changes, found ", changes})};
  if (plan.has_changes && !detail::has_moves(plan))
    return {false, "expected no changes, but Terraform says that there is something to apply"};
  const std::string left_out = detail::left_out_text(plan, creates());
  if (left_out.empty()) return {true, "the plan has no changes"};
  return Verdict::cannot_tell("cannot tell whether there are changes:\n  " + left_out);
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
}  // namespace v1
}  // namespace tfpp
