// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/plans.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/features/testing/block_search.hpp>
#include <tfpp/impl/features/testing/guard_check.hpp>
#include <tfpp/impl/features/testing/narrowing.hpp>
#include <tfpp/impl/tools/predicates/change_index.hpp>
#include <tfpp/impl/tools/predicates/changed_object.hpp>
#include <tfpp/impl/tools/predicates/object_context.hpp>
#include <tfpp/impl/tools/predicates/plan_secrets.hpp>
#include <tfpp/impl/tools/predicates/tested_plans.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Presents the selected changes of one or more plans to the matchers.
class ChangeSearch {
 public:
  ChangeSearch(const TestedPlans& plans, const testing::ChangeSelector& selector)
      : tested_(plans), plans_(plans.all()), selector_(selector), pattern_(selector.pattern) {}

  Judgment judge(Quantifier quantifier, std::size_t count,
                 const std::vector<testing::Expectation>& expected) {
    if (std::string problem = failure(); !problem.empty())
      return Judgment::cannot_tell(std::move(problem));
    tests_values_ = !expected.empty() || !selector_.conditions.empty();
    std::vector<Candidate> found = selected();
    const bool has_found = !found.empty();
    const GuardCheck check = guard_check();
    Narrowing narrowing(selector_.conditions);
    if (std::string problem = narrowing.problem(check, found); !problem.empty())
      return Judgment::cannot_tell(std::move(problem));
    BlockSearch search(description(), expected, narrowing.kept(std::move(found)), [&] {
      return has_found ? nothing_meets_conditions(description()) : nothing_selected();
    });
    search.leave_out(quantifier == Quantifier::all && search.candidates().empty()
                         ? left_out({})
                         : left_out(expected, quantifier == Quantifier::all));
    search.beware_of(narrowing.kept(std::move(others_)));
    secrets_.hide_in(search);
    Judgment judgment{search.judge(quantifier, count, check)};
    if (judgment.verdict.undecided()) {
      return Judgment::cannot_tell(
          judgment.verdict.message() +
          UnknownCauses().add(objects_, selector_.conditions).add(objects_, expected).text());
    }
    const bool has_some = judgment.verdict.passed() && quantifier == Quantifier::some;
    if (selector_.selects_outputs)
      return has_some ? Judgment{for_each_root(judgment.verdict, search)} : judgment;
    if (!has_found) judgment = conclude_empty(std::move(judgment), check);
    if (has_some) return judgment;
    judgment.remarks = remark_on_mocks(tested_);
    return judgment;
  }

 private:
  friend class LinkSearch;

  [[nodiscard]] std::string failure() const {
    if (std::string failure = failure_of_any(tested_); !failure.empty()) return failure;
    const std::vector<AddressPattern::Part> object = pattern_.object();
    const bool is_of_data =
        object.size() == 3 && object[0].name == grammar::data_block.name &&
        (selector_.action == ChangeAction::read || selector_.action == ChangeAction::no_op);
    const bool is_too_long = pattern_.has_longer_object() && !is_of_data;
    if (selector_.selects_outputs) return {};
    if (selector_.action != ChangeAction::create && selector_.action != ChangeAction::read &&
        std::ranges::any_of(plans_, [](const auto& one) { return is_offline(*one.second); }))
      return std::string(lacks_state);
    if (const std::size_t colon = selector_.pattern.find(':'); colon < selector_.pattern.find('['))
      return joined(
          {"cannot tell, because a pattern names no root; to test one root, pass "
           "plan_offline(project).at(\"",
           selector_.pattern.substr(0, colon), "\")"});
    if (!is_too_long && !pattern_.is_malformed()) return {};
    return joined({"cannot tell, because \"", selector_.pattern,
                   "\" is not a type, or the address of a managed resource or a module",
                   is_too_long ? "; for a data source, use data_sources"
                               : "; write a key as [0] or [\"a\"]"});
  }

  [[nodiscard]] std::string description() const {
    const std::string name =
        selector_.pattern == "*" ? "" : joined({" \"", selector_.pattern, "\""});
    return selector_.selects_outputs
               ? "output" + name
               : joined({"resource", name, " to ", word_of(selector_.action)});
  }

  // Selecting.

  std::vector<Candidate> selected() {
    std::vector<Candidate> out;
    for (const auto& [root, plan] : plans_)
      selector_.selects_outputs ? select_outputs(*plan, root, out) : select(*plan, root, out);
    keep_types_with(selector_.attribute, out);
    keep_types_with(selector_.attribute, others_);
    return out;
  }

  [[nodiscard]] bool has_action(const ResourceChange& change) const {
    const ChangeAction action = selector_.action;
    if (change.action != ChangeAction::replace || action == ChangeAction::replace)
      return change.action == action;
    return change.forgets_old ? action == ChangeAction::create || action == ChangeAction::forget
                              : action == ChangeAction::destroy;
  }
  [[nodiscard]] bool may_have_action(const ResourceChange& change) const {
    return has_action(change) || (change.action == ChangeAction::other &&
                                  (!change.is_import || selector_.action != ChangeAction::create));
  }

  void select(const Plan& plan, std::string_view root, std::vector<Candidate>& out) {
    const ChangeIndex& index = *indexes_.emplace_back(ChangeIndex::of(plan));
    for (const std::size_t position : index.narrowed(pattern_)) {
      const ResourceChange& change = plan.changes[position];
      const auto present = [&](std::string doubt, bool shows_old = false) -> Candidate {
        const SchemaKind kind = change.is_data ? SchemaKind::data_source : SchemaKind::resource;

        const ChangedObject& object =
            objects_.emplace_back(change, schema_in(plan, kind, change.type), index.sources(),
                                  shows_old || change.action == ChangeAction::destroy ||
                                      change.action == ChangeAction::forget);
        return {object_name(change.address, change.deposed),
                in_root(root.empty() ? change.root : root),
                object.place(),
                std::move(doubt),
                1,
                change.type,
                false,
                [&plan, &change] { return place_of_block(plan, change); }};
      };
      if (!pattern_.selects(change.address, change.type)) {
        if (has_action(change) && !change.previous_address.empty() &&
            pattern_.selects(change.previous_address, {}))
          others_.push_back(present("it has moved from a selected address; select the new one"));
        continue;
      }
      is_in_plan_ = is_in_plan_ || !change.is_data || has_action(change) || !tests_values_;
      const std::optional<std::string> doubt = provider_doubt(plan, change);
      if (!doubt) continue;
      if (may_have_action(change)) {
        out.push_back(present(has_action(change) ? *doubt : "its action is not known"));
        out.back().may_meet_conditions = has_action(change) && !doubt->empty();
      }
      if (change.action != ChangeAction::replace || change.forgets_old || !tests_values_) continue;
      if (selector_.action == ChangeAction::create)
        others_.push_back(present("it is created as a replacement, which only replaces selects"));
      constexpr const char* old = "it is replaced, and only its new values are tested";
      if (selector_.action == ChangeAction::destroy) others_.push_back(present(old, true));
    }
  }

  [[nodiscard]] std::optional<std::string> provider_doubt(const Plan& plan,
                                                          const ResourceChange& change) const {
    if (selector_.provider_conditions.empty()) return "";
    const auto [known, is_new] =
        providers_.try_emplace({&plan, change.root + ':' + change.provider});
    if (is_new) known->second = doubt_about_provider(plan, change, selector_.provider_conditions);
    return known->second;
  }

  void select_outputs(const Plan& plan, std::string_view root, std::vector<Candidate>& out) {
    for (const OutputChange& output : plan.outputs) {
      if (output.action == ChangeAction::destroy ||
          (!matches_glob(selector_.pattern, output.name) &&
           selector_.pattern != "output." + output.name))
        continue;
      out.push_back({"output." + output.name, in_root(root.empty() ? output.root : root),
                     objects_.emplace_back(output).place()});
    }
  }

  // What may be missing.

  [[nodiscard]] std::string left_out(const std::vector<testing::Expectation>& expected,
                                     bool wants_match = false) const {
    const GuardTerms terms{selector_.attribute, selector_.conditions, expected, wants_match};
    const bool names_key = selector_.pattern.contains('[');
    std::string gaps;
    for (const auto& one : plans_) {
      const auto matters = [&](const ResourceChange& possible) {
        return !possible.is_data &&
               (names_key || pattern_.selects(possible.address, possible.type) ||
                pattern_.selects(block_address_of(possible.address), {})) &&
               provider_doubt(*one.second, possible) && terms.concern(*one.second, possible);
      };
      if (const std::string text = left_out_changes(*one.second, selector_, matters, one.first);
          !text.empty())
        gaps.append(gaps.empty() ? "" : "\n  ").append(text);
    }
    if (!gaps.empty()) return gaps;
    for (const auto& [root, plan] : plans_) {
      for (const std::string& module : plan->mocked_modules) {
        if (!selector_.selects_outputs && pattern_.names_module(module))
          return joined({module, " is mocked, so nothing in it is planned"});
      }
    }
    return {};
  }

  /// An address starts at the root module, unlike the name of a block in a directory.
  [[nodiscard]] std::string doubt_about_modules() const {
    if (is_in_plan_ && !pattern_.has_wildcards()) return {};
    for (const AddressPattern::Wider& other : pattern_.wider()) {
      const AddressPattern wider(other.pattern);
      for (std::size_t i = 0; i < plans_.size(); ++i) {
        for (const std::size_t position : indexes_[i]->narrowed(pattern_)) {
          const ResourceChange& change = plans_[i].second->changes[position];
          const bool counts = may_have_action(change) || (!is_in_plan_ && !change.is_data);
          if (!counts || !wider.selects(change.address, {})) continue;
          return joined({"cannot tell, because \"", selector_.pattern, "\" does not select ",
                         change.address, ", which is ",
                         change.address.starts_with("module.") ? "inside a" : "in no",
                         " module; write \"", other.advice, "\""});
        }
      }
    }
    return {};
  }

  // Mistakes in the guard.

  [[nodiscard]] GuardCheck guard_check() const {
    GuardCheck check{.body = {.is_in_plan = true}, .attribute = selector_.attribute};
    if (selector_.selects_outputs) {
      check.body.row = &grammar::output_block;
      return check;
    }
    const std::vector<AddressPattern::Part> object = pattern_.object();
    if (object.size() > 2) return check;
    check.kind = SchemaKind::resource;
    if (!object.empty()) check.type = object[0].name;
    if (object.size() == 2) check.name = object[1].name;
    // A wildcard may also stand for the dots of an address.
    if (object.size() == 1 && check.type.starts_with('*') && !objects_.empty()) check.type = "*";
    check.schemas = schemas_in(tested_);
    return check;
  }

  [[nodiscard]] bool has_data_source(std::string_view type) const {
    const auto is_one = [&](const auto& object) { return object.is_data && object.type == type; };
    return std::ranges::any_of(plans_, [&](const auto& one) {
      const Plan& plan = *one.second;
      return std::ranges::any_of(plan.reads, is_one) || std::ranges::any_of(plan.changes, is_one) ||
             std::ranges::any_of(plan.prior_state.resources, is_one);
    });
  }

  [[nodiscard]] std::vector<const NameIndex*> present_names() const {
    std::vector<const NameIndex*> present;
    present.reserve(indexes_.size());
    for (const auto& index : indexes_) present.push_back(&index->names());
    return present;
  }

  /// Returns the judgment of a guard that has selected nothing, unless its pattern seems mistaken.
  [[nodiscard]] Judgment conclude_empty(Judgment judgment, const GuardCheck& check) const {
    if (std::string doubt = doubt_about_modules(); !doubt.empty())
      return Judgment::cannot_tell(std::move(doubt));
    if (!judgment.verdict.passed() || is_in_plan_) return judgment;
    const std::vector<const NameIndex*> present = present_names();
    // Only an object that exists can be changed.
    const bool presumes_object = tests_values_ || selector_.action != ChangeAction::create;
    // The star in `*aws_vpc.mian` stands for a module path, so the rest is still checked.
    const std::string_view given = selector_.pattern;
    const std::size_t start = given.starts_with("*.") ? 2 : given.starts_with('*') ? 1 : 0;
    for (const InstanceAddress::Step& step : AddressPattern(given.substr(start)).certain_steps()) {
      std::string doubt = doubt_about_key(step, presumes_object);
      if (doubt.empty() && step.is_module()) {
        GuardCheck call = check;
        call.type = grammar::module_block.name;
        call.name = step.name.substr(call.type.size() + 1);
        doubt = call.doubt_about_name(present, presumes_object);
      }
      if (!doubt.empty()) return Judgment::cannot_tell(std::move(doubt));
    }
    return check.conclude_empty(std::move(judgment), present, presumes_object,
                                tests_values_ && has_data_source(check.type));
  }

  [[nodiscard]] std::string doubt_about_key(const InstanceAddress::Step& step,
                                            bool presumes_object) const {
    if (step.key.empty()) return {};
    const auto has = [&](bool is_text) {
      return std::ranges::any_of(indexes_,
                                 [&](const auto& one) { return one->has_key(step.name, is_text); });
    };
    const bool is_text = step.key.starts_with("[\"");
    if (!has(is_text) && has(!is_text)) {
      return joined({"cannot tell, because the keys of ", step.name, " are ",
                     is_text ? "numbers, as in [0]" : "strings, as in [\"a\"]"});
    }
    for (const auto& index : indexes_) {
      if (!has(is_text) && index->is_single(step.name))
        return joined({"cannot tell, because ", step.name, " has no keys; omit ", step.key});
      if (const std::string_view other = index->key_like(step); presumes_object && !other.empty())
        return text::printable(joined({"cannot tell, because ", step.name, " has no key ", step.key,
                                       "; did you mean ", other, "?"}));
    }
    return {};
  }

  /// One name stands for one value, but each root of a project may have its own.
  [[nodiscard]] testing::Verdict for_each_root(testing::Verdict passed,
                                               const BlockSearch& search) const {
    if (search.candidates().size() == 1 || pattern_.has_wildcards()) return passed;
    const testing::Verdict each = search.judge(Quantifier::all, 0, {});
    if (each.passed()) return passed;
    return testing::Verdict::cannot_tell(
        joined({"cannot tell, because several roots have this output; choose one with "
                "plan_offline(project).at(root)\n",
                each.message()}));
  }

  // Messages.

  [[nodiscard]] std::string nothing_selected() const {
    std::vector<std::string> others;
    for (const auto& [root, plan] : plans_) {
      for (const std::string& line :
           selector_.selects_outputs ? std::vector<std::string>() : lines_of(*plan, false))
        others.push_back(line + in_root(root));
      for (const OutputChange& output : plan->outputs) {
        if (selector_.selects_outputs && output.action != ChangeAction::destroy)
          others.push_back("output." + output.name);
      }
    }
    const std::string_view nothing = selector_.selects_outputs ? "no outputs" : "no changes";
    return joined({"there is no ", description(), "; the plan has ",
                   others.empty() ? std::string(nothing) : first_few(others)});
  }

  const TestedPlans& tested_;
  const std::vector<std::pair<std::string_view, const Plan*>>& plans_;
  const testing::ChangeSelector& selector_;
  AddressPattern pattern_;
  /// One for each plan, unless outputs are selected.
  std::vector<std::shared_ptr<const ChangeIndex>> indexes_{};
  /// The values that the candidates refer to.
  std::deque<ChangedObject> objects_{};
  std::vector<Candidate> others_{};
  PlanSecrets secrets_{tested_};
  /// What `doubt_about_provider` has said, by plan and provider configuration.
  mutable std::map<std::pair<const Plan*, std::string>, std::optional<std::string>> providers_{};
  bool tests_values_ = false;
  /// Whether the pattern selects a change, whatever its action.
  bool is_in_plan_ = false;
};

}  // namespace tfpp::detail
