// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/tools/projects/save/answers.hpp>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// An address in one root of a project.
struct RootAddress {
  std::string root{};
  std::string address{};

  /// Returns it as an `AcceptedEntry`.
  [[nodiscard]] std::string text() const {
    return address.empty() ? root : joined({root, ":", address});
  }
  friend auto operator<=>(const RootAddress&, const RootAddress&) = default;
};

/// Some addresses of a list, by index, with an `AcceptedEntry` that covers them.
struct AddressGroup {
  std::string entry{};
  std::vector<std::size_t> members{};
};

/// Shortens a list of addresses with patterns that cover no other object.
class AddressGroups {
 public:
  /// A shorter list is clearer as it is.
  static constexpr std::size_t least_listed = 12;

  /// Returns groups that have each of the `listed` addresses once, the largest first.
  /// @param others The addresses that no pattern may cover.
  static std::vector<AddressGroup> of(const std::vector<RootAddress>& listed,
                                      const std::vector<RootAddress>& others) {
    constexpr std::size_t least_members = 3;
    // Each attempt reads all the others.
    constexpr std::size_t most_attempts = 1000;
    std::vector<AddressGroup> out;
    std::vector<bool> is_taken(listed.size());
    std::size_t attempts = 0;
    for (Candidate& one :
         listed.size() < least_listed ? std::vector<Candidate>() : candidates(listed)) {
      const AcceptedEntry entry(one.group.entry);
      const auto is_covered = [&](const RootAddress& each) {
        return each.address.contains(one.core) && entry.covers(each.root, each.address);
      };
      const std::size_t all = one.group.members.size();
      std::erase_if(one.group.members,
                    [&](std::size_t i) { return is_taken[i] || !is_covered(listed[i]); });
      if (one.group.members.size() < (std::max)(least_members, all / 2)) continue;
      if (++attempts > most_attempts) break;
      if (std::ranges::any_of(others, is_covered)) continue;
      for (const std::size_t i : one.group.members) is_taken[i] = true;
      out.push_back(std::move(one.group));
    }
    for (std::size_t i = 0; i < listed.size(); ++i)
      if (!is_taken[i]) out.push_back({listed[i].text(), {i}});
    return out;
  }

 private:
  struct Candidate {
    AddressGroup group{};
    /// Text that each address has which the entry covers.
    std::string core{};
    /// Of two with as many members, the lower one is narrower.
    int width = 0;
  };

  /// Calls `add` with each pattern that may cover `address` and its relatives, its core and width.
  static void for_each_pattern(const InstanceAddress& address,
                               FunctionRef<void(const std::string&, const std::string&, int)> add) {
    std::string start;
    for (const InstanceAddress::Step& step : address.steps) {
      const std::string name = step.name.substr(step.name.rfind('.') + 1);
      add(start + step.name, step.name, 1);
      start += step.name + step.key;
      add(start, step.name, 0);
      start += '.';
      if (step.key.starts_with("[\"")) add(joined({"*", step.key, "*"}), step.key, 2);
      add("*." + name, '.' + name, 2);
      for (std::size_t end = 0; end != std::string::npos;) {
        end = name.find_first_of("_-", end + 1);
        const std::string head = name.substr(0, end);
        add(joined({"*.", head, "*"}), '.' + head, 4);
        if (end == std::string::npos) break;
        add(joined({"*.", head, name.substr(end, 1), "*"}), '.' + head, 3);
        add('*' + name.substr(end), name.substr(end), 5);
      }
    }
  }

  static std::vector<Candidate> candidates(const std::vector<RootAddress>& listed) {
    std::map<std::string, Candidate> by_entry;
    for (std::size_t i = 0; i < listed.size(); ++i) {
      const auto add = [&](const std::string& pattern, const std::string& core, int width) {
        for (const bool has_root : {true, false}) {
          const std::string entry = has_root ? joined({listed[i].root, ":", pattern}) : pattern;
          const Candidate fresh{{entry}, core, 2 * width + (has_root ? 0 : 1)};
          auto& members = by_entry.try_emplace(entry, fresh).first->second.group.members;
          if (members.empty() || members.back() != i) members.push_back(i);
        }
      };
      if (const std::optional<InstanceAddress> address = InstanceAddress::parse(listed[i].address))
        for_each_pattern(*address, add);
    }
    std::vector<Candidate> out;
    for (auto& [entry, one] : by_entry)
      if (one.group.members.size() > 1) out.push_back(std::move(one));
    std::ranges::stable_sort(out, [](const Candidate& a, const Candidate& b) {
      if (a.group.members.size() != b.group.members.size())
        return a.group.members.size() > b.group.members.size();
      return a.width != b.width ? a.width < b.width : a.core.size() > b.core.size();
    });
    return out;
  }
};

}  // namespace tfpp::detail
