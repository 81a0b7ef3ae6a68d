// SPDX-License-Identifier: BSL-1.0
// Finds the objects that an address in a question refers to, for histories.test.cpp.
#pragma once

#include "history_addresses.hpp"
#include "history_program.hpp"
#include "history_record.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <utility>

namespace laws_histories_tests {

/// What the user knows about the versions that lead to the one that is being saved.
class Ancestry {
 public:
  Ancestry(const Record& record, const Version& version) : now_(version.objects) {
    for (const std::size_t number : version.lineage) {
      if (number == record.versions.size()) continue;
      const Objects& objects = record.versions[number].objects;
      earlier_.insert(objects.begin(), objects.end());
      if (std::ranges::contains(version.parents, number))
        previous_.insert(objects.begin(), objects.end());
      add_labels(objects, earlier_labels_);
    }
    add_labels(now_, all_labels_ = earlier_labels_);
  }

  using Placed = std::set<std::pair<Address, std::string>>;

  /// The objects of the previous version, or of both sides of a merge.
  [[nodiscard]] const Placed& previous() const { return previous_; }

  /// Returns the objects that the previous version has at `address`, or else the older ones.
  [[nodiscard]] Names last_at(const Address& address) const {
    Names out;
    for (const auto& [place, name] : previous_)
      if (address.covers(place)) out.insert(name);
    return out.empty() ? ever_at(address) : out;
  }

  /// Returns the objects that were at `address` in any version, or that pass it in a chain of
  /// moves.
  [[nodiscard]] Names ever_at(const Address& address) const {
    Names out;
    for (const auto& [place, name] : earlier_)
      if (address.covers(place) || passes(name, address, earlier_labels_)) out.insert(name);
    if (!out.empty()) return out;
    for (const auto& [place, name] : earlier_)
      if (passes(name, address, all_labels_)) out.insert(name);
    return out;
  }

  /// Returns the objects for which a move from `from` to `to` is right.
  [[nodiscard]] Names renamed(const Address& from, const Address& to) const {
    const bool is_final =
        std::ranges::any_of(now_, [&](const auto& object) { return to.covers(object.first); });
    const Names candidates = last_at(from);
    Names out;
    for (const auto& [place, name] : now_) {
      if (candidates.contains(name) &&
          (is_final ? to.covers(place) : passes(name, to, all_labels_)))
        out.insert(name);
    }
    return out;
  }

 private:
  /// The block names and keys that each instance of a call or resource has had.
  using Labels = std::map<std::string, std::set<std::string>>;

  /// Splits the name `app/o3-o7` into `app/o3` for the call and `o7` for the resource.
  static std::string part_of(const std::string& name, std::size_t step) {
    return step == 0 ? call_of(name) : name.substr(name.find('-') + 1);
  }

  static void add_labels(const Objects& objects, Labels& labels) {
    for (const auto& [place, name] : objects)
      for (std::size_t i = 0; i < place.steps.size(); ++i)
        labels[part_of(name, i)].insert({place.steps[i].block, place.steps[i].key});
  }

  /// Whether the object has had each name and key of `address`, though perhaps not at one time.
  static bool passes(const std::string& name, const Address& address, const Labels& labels) {
    if (address.steps.empty() || !name.starts_with(address.root + '/')) return false;
    for (std::size_t i = 0; i < address.steps.size(); ++i) {
      const Step& step = address.steps[i];
      const std::set<std::string>& had = labels.at(part_of(name, i));
      if (!had.contains(step.block) || (step.names_instance() && !had.contains(step.key)))
        return false;
    }
    return true;
  }

  const Objects& now_;
  Placed previous_{};
  Placed earlier_{};
  Labels earlier_labels_{};
  Labels all_labels_{};
};

}  // namespace laws_histories_tests
