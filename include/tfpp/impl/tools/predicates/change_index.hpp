// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/features/check/stamp.hpp>
#include <tfpp/impl/features/testing/name_index.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>
#include <tfpp/impl/tools/plans/plan_origin.hpp>
#include <tfpp/impl/tools/predicates/plan_sources.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// The addresses in a plan, so that a predicate about one of them need not parse the rest.
class ChangeIndex {
 public:
  /// Returns the index that the plan keeps until its addresses change.
  static std::shared_ptr<const ChangeIndex> of(const Plan& plan) {
    Stamp stamp;
    stamp.add(plan.changes.data(), plan.changes.size());
    stamp.add(plan.prior_state.resources.data(), plan.prior_state.resources.size());
    stamp.add(node_of(plan.json).id(), plan.left_out.size());
    auto index = recall<ChangeIndex>(plan.memo, stamp, plan);
    if (index->is_current(plan)) return index;
    forget(plan.memo);
    return recall<ChangeIndex>(plan.memo, std::move(stamp), plan);
  }

  explicit ChangeIndex(const Plan& plan) : sources_(plan) {
    for (std::size_t i = 0; i < plan.changes.size(); ++i) {
      addresses_.emplace_back(plan.changes[i].address, plan.changes[i].previous_address);
      const std::optional<InstanceAddress> address = add_names(plan.changes[i].address);
      if (!address) unreadable_.push_back(i);
      for (const InstanceAddress::Step& step : address.value_or(InstanceAddress()).steps)
        if (step.key.empty()) single_.insert(step.name);
      const auto previous = InstanceAddress::parse(plan.changes[i].previous_address);
      add_keys(previous);
      for (const std::optional<InstanceAddress>* one : {&address, &previous}) {
        for (const InstanceAddress::Step& step : one->value_or(InstanceAddress()).steps) {
          file(step.name, i);
          if (!step.key.empty()) file(step.name + step.key, i);
        }
      }
    }
    for (const StateResource& resource : plan.prior_state.resources) add_names(resource.address);
    for (const std::string& address : plan.left_out) add_names(address);
    for (const std::string& address : plan.mocked_modules) add_names(address);
    for (const std::shared_ptr<const PlanOrigin>& origin : plan.origins)
      for (const auto& gap : origin->gaps)
        for (const ResourceChange& one : gap.second.objects)
          if (!one.is_data) names_.add(one.type, one.name);
  }

  /// Returns the positions of the changes that `pattern` may select, also inside modules.
  [[nodiscard]] std::vector<std::size_t> narrowed(const AddressPattern& pattern) const {
    const std::vector<std::size_t>* fewest = nullptr;
    for (const InstanceAddress::Step& step : pattern.certain_steps()) {
      const auto found = by_step_.find(step.name + step.key);
      if (found == by_step_.end()) return unreadable_;
      if (fewest == nullptr || found->second.size() < fewest->size()) fewest = &found->second;
    }
    if (fewest == nullptr)
      return std::ranges::to<std::vector>(std::views::iota(0UZ, addresses_.size()));
    std::vector<std::size_t> out;
    std::ranges::merge(*fewest, unreadable_, std::back_inserter(out));
    return out;
  }

  /// Returns the managed resources, and the modules as if `module` were a type.
  [[nodiscard]] const NameIndex& names() const noexcept { return names_; }

  /// Returns whether a resource or module of this name has or had a key that is text, or a number.
  [[nodiscard]] bool has_key(const std::string& name, bool is_text) const {
    return keyed_.contains({name, is_text});
  }

  /// Returns the key of this resource or module that `step` seems to misspell, or nothing.
  [[nodiscard]] std::string_view key_like(const InstanceAddress::Step& step) const {
    if (!step.key.starts_with("[\"") || keys_.names_of(step.name).contains(step.key)) return {};
    const auto bare = [](std::string_view key) { return key.substr(2, key.size() - 4); };
    for (const std::string& other : keys_.names_of(step.name))
      if (misspells_key(bare(step.key), bare(other))) return other;
    return {};
  }

  /// Returns whether a resource or module of this name has an instance without a key.
  [[nodiscard]] bool is_single(const std::string& name) const { return single_.contains(name); }

  [[nodiscard]] const PlanSources& sources() const noexcept { return sources_; }

 private:
  /// A program may edit the strings of a plan without notice, so this compares every address.
  [[nodiscard]] bool is_current(const Plan& plan) const {
    for (std::size_t i = 0; i < addresses_.size(); ++i) {
      if (plan.changes[i].address != addresses_[i].first ||
          plan.changes[i].previous_address != addresses_[i].second)
        return false;
    }
    return true;
  }

  void file(const std::string& step, std::size_t position) {
    std::vector<std::size_t>& positions = by_step_[step];
    if (positions.empty() || positions.back() != position) positions.push_back(position);
  }

  void add_keys(const std::optional<InstanceAddress>& address) {
    if (!address) return;
    for (const InstanceAddress::Step& step : address->steps) {
      const bool is_text = step.key.starts_with("[\"");
      if (!step.key.empty()) keyed_.emplace(step.name, is_text);
      if (is_text) keys_.add(step.name, step.key);
    }
  }

  std::optional<InstanceAddress> add_names(std::string_view text) {
    std::optional<InstanceAddress> address = InstanceAddress::parse(text);
    add_keys(address);
    for (std::size_t i = 0; address && i < address->steps.size(); ++i) {
      const std::string_view name = address->steps[i].name;
      const std::size_t dot = name.rfind('.');
      if (name.find('.') == dot) names_.add(name.substr(0, dot), name.substr(dot + 1));
    }
    return address;
  }

  std::vector<std::pair<std::string, std::string>> addresses_{};
  PlanSources sources_;
  std::map<std::string, std::vector<std::size_t>, std::less<>> by_step_{};
  std::vector<std::size_t> unreadable_{};
  NameIndex names_{};
  std::set<std::pair<std::string, bool>> keyed_{};
  /// The keys that are text, as if their block were a type.
  NameIndex keys_{};
  std::set<std::string> single_{};
};

}  // namespace tfpp::detail
