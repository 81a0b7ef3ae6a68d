// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/plans.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>
#include <tfpp/impl/tools/plans/plan_origin.hpp>
#include <tfpp/impl/tools/predicates/changed_object.hpp>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <memory>
#include <set>
#include <string>
#include <tuple>
#include <vector>

/// Says what a plan does not tell.
namespace tfpp::detail {

/// Joins the first few items with commas.
inline std::string first_few(const std::vector<std::string>& items) {
  constexpr std::size_t most = 10;
  std::string out;
  for (std::size_t i = 0; i < items.size() && i < most; ++i)
    out.append(i == 0 ? "" : ", ").append(text::printable(items[i]));
  if (items.size() > most) out += joined({" and ", std::to_string(items.size() - most), " more"});
  return out;
}

/// Returns whether the schemas show that the block at `address` does not have `attribute`.
inline bool lacks_attribute(const Plan& plan, std::string_view address,
                            std::string_view attribute) {
  const auto parsed = attribute.empty() ? std::nullopt : InstanceAddress::parse(address);
  if (!parsed || parsed->is_module()) return false;
  const std::string_view name = parsed->steps.back().name;
  const SchemaItem schema = plan.schemas.find(SchemaKind::resource, name.substr(0, name.find('.')));
  return schema && !schema[attribute];
}

using ObjectTest = FunctionRef<bool(const ResourceChange&)>;

/// Returns whether the block at `address`, which the plan leaves out, may have an object that
/// `matters`.
inline bool may_hold(const Plan& plan, std::string_view address, ObjectTest matters) {
  bool is_examined = false;
  for (const std::shared_ptr<const PlanOrigin>& origin : plan.origins) {
    const auto gap = origin->gaps.find(address);
    if (gap == origin->gaps.end()) continue;
    if (!gap->second.is_whole || std::ranges::any_of(gap->second.objects, matters)) return true;
    is_examined = true;
  }
  return !is_examined;
}

/// Says what an incomplete plan leaves out. Returns an empty string if none of it `is_relevant`.
/// @param root The name of its root among several, or nothing.
inline std::string left_out_text(const Plan& plan, FunctionRef<bool(std::string_view)> is_relevant,
                                 std::string_view root = {}) {
  if (plan.is_complete) return {};
  if (plan.left_out.empty())
    return "the plan is incomplete, because of -target, -exclude or deferred changes";
  // The roots of a combined plan may have the same addresses.
  std::set<std::string_view> seen;
  std::vector<std::string> relevant;
  for (const std::string& address : plan.left_out)
    if (is_relevant(address) && seen.insert(address).second) relevant.push_back(address);
  if (relevant.empty()) return {};
  std::string out = joined({"the plan", root.empty() ? "" : " of ", text::printable(root),
                            " leaves out ", first_few(relevant), "; its diagnostics say why"});
  constexpr std::size_t most_reasons = 10;
  std::size_t reasons = 0;
  for (const Diagnostic& diagnostic : plan.diagnostics) {
    const Cause cause = diagnostic.cause;
    const bool explains =
        cause == Cause::uninstalled_module
            ? seen.contains(diagnostic.address)
            : diagnostic.address == relevant.front() &&
                  (cause == Cause::unknown_instances || cause == Cause::late_instances ||
                   cause == Cause::unread_module);
    if (explains && reasons++ < most_reasons) out.append("\n  ").append(diagnostic.detail);
  }
  return out;
}

/// Says what the plan leaves out that `selector` might select. Returns an empty string if nothing.
inline std::string left_out_changes(const Plan& plan, const testing::ChangeSelector& selector,
                                    ObjectTest matters, std::string_view root = {}) {
  const AddressPattern pattern(selector.pattern);
  // Only offline plans name what they leave out. They have all outputs, and only create.
  return left_out_text(
      plan,
      [&](std::string_view address) {
        return !selector.selects_outputs && selector.action == ChangeAction::create &&
               pattern.may_select_in(address) &&
               !lacks_attribute(plan, address, selector.attribute) &&
               may_hold(plan, address, matters);
      },
      root);
}

/// Says which modules the plan leaves out that may have an object that `matters`. Returns an empty
/// string if none.
inline std::string left_out_modules(const Plan& plan, ObjectTest matters) {
  return left_out_text(plan, [&](std::string_view address) {
    const auto parsed = InstanceAddress::parse(address);
    return !parsed || (parsed->is_module() && may_hold(plan, address, matters));
  });
}

/// Says why the attributes of planned objects are unknown, one line each.
class UnknownCauses {
 public:
  /// Adds the attributes that keep `expected` from being decided.
  UnknownCauses& add(const std::deque<ChangedObject>& objects,
                     const std::vector<testing::Expectation>& expected) {
    for (const ChangedObject& object : objects) {
      if (!has_room_for(object)) continue;
      Rereading reading;
      MatchRecord record(reading);
      for (const testing::Expectation& expectation : expected)
        if (expectation.error().empty()) Access::match(expectation, object.place(), record);
      if (record.differs()) continue;
      for (const Mismatch& mismatch : record.mismatches()) add(object, mismatch.path);
    }
    return *this;
  }

  /// Adds the attribute with which `path` starts, if it is unknown.
  void add(const ChangedObject& object, std::string_view path) {
    if (!has_room_for(object)) return;
    const std::string_view name = path.substr(0, path.find_first_of(".["));
    std::string_view why = text_in(object.causes()[name]);
    const TestedValue attribute = object.place().member(name);
    // A value with a doubt of its own has given its reason in the mismatch.
    if (why.empty() && attribute.is_expression() && attribute.doubt().empty())
      why = "the provider computes it; test the arguments that it comes from";
    if (!why.empty()) lines_.insert(text::printable(joined({name, " is unknown: ", why})));
  }

  [[nodiscard]] std::string text() const {
    std::string out;
    for (const std::string& line : lines_) out.append("\n  ").append(line);
    return out;
  }

 private:
  [[nodiscard]] bool has_room_for(const ChangedObject& object) const {
    constexpr std::size_t most = 5;
    return (object.causes().exists() || object.is_offline()) && lines_.size() < most;
  }

  std::set<std::string> lines_{};
};

/// Returns why no predicate can judge the plan, or an empty string.
inline std::string failure_of(const Plan& plan) {
  std::vector<std::string> unread;
  for (const Diagnostic& diagnostic : plan.diagnostics)
    if (diagnostic.violates(rules::ignored_file)) unread.push_back(diagnostic.range.file);
  if (plan && !unread.empty())
    return joined({"cannot tell, because a file was not read: ", first_few(unread),
                   "; set the target in both LoadOptions and OfflineOptions"});
  if (plan) return {};
  // Each instance of a block has the same error at the same place.
  std::set<std::tuple<std::string_view, std::size_t, std::string_view>> places;
  Diagnostics errors;
  for (const Diagnostic& one : plan.diagnostics)
    if (one.severity == Severity::error &&
        (one.range.file.empty() ||
         places.emplace(one.range.file, one.range.start.offset, one.summary).second))
      errors.add(one);
  std::string message = result_text("the plan failed", errors.empty() ? plan.diagnostics : errors);
  if (message.ends_with('\n')) message.pop_back();
  if (!errors.empty() && errors.size() != plan.diagnostics.size())
    message +=
        joined({"\nIts diagnostics have ", std::to_string(plan.diagnostics.size() - errors.size()),
                " more, which are warnings or repetitions."});
  return message;
}

/// Returns whether `plan_offline` has made the plan, or the JSON that it was loaded from.
inline bool is_offline(const Plan& plan) {
  return !plan.origins.empty() ||
         (!plan.changes.empty() &&
          if_literal(plan.changes.front().json)["change"][offline_member].exists());
}

inline constexpr std::string_view lacks_state =
    "cannot tell, because an offline plan has no state, and so only creates. To protect deployed "
    "objects, use keeps_addresses, or test a plan that Terraform has made";

/// Returns whether an object of the plan moves.
inline bool has_moves(const Plan& plan) {
  const auto moves = [](const ResourceChange& change) { return !change.previous_address.empty(); };
  return std::ranges::any_of(plan.changes, moves) || std::ranges::any_of(plan.drift, moves);
}

}  // namespace tfpp::detail
