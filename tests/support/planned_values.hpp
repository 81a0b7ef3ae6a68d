// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/plan.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <string>

namespace tfpp_test {

/// Compares an offline plan with Terraform's. Whatever the offline plan knows must be known and
/// equal in the real one.
class KnownValues {
 public:
  /// The number of single values that were compared.
  std::size_t count = 0;

  void compare(const tfpp::Plan& offline, const tfpp::Plan& real) {
    BOOST_TEST_REQUIRE(real.ok, real);
    BOOST_TEST_REQUIRE(offline.ok, offline);
    for (const tfpp::ResourceChange& own : offline.changes) {
      const tfpp::ResourceChange* theirs = real.find(own.address);
      BOOST_TEST((theirs != nullptr), own.address << " is not in Terraform's plan");
      if (theirs == nullptr) continue;
      BOOST_TEST(agrees(own.after, own.after_unknown, theirs->after),
                 own.address << ": " << own.after << own.after_unknown << ", but Terraform has "
                             << theirs->after);
    }
    for (const tfpp::ResourceChange& theirs : real.changes)
      BOOST_TEST(
          (theirs.is_data || !offline.is_complete || offline.find(theirs.address) != nullptr),
          theirs.address << " is missing");
  }

 private:
  bool agrees(const tfpp::ValueReader& own, const tfpp::ValueReader& unknown,
              const tfpp::ValueReader& theirs) {
    if (unknown.kind() == tfpp::ValueKind::boolean && unknown.as_bool()) return true;
    if (!theirs.exists() || own.kind() != theirs.kind()) return false;
    if (own.is_object()) {
      return std::ranges::all_of(own.members(), [&](const tfpp::ObjectMember& member) {
        return agrees(member.value, unknown[member.name], theirs[member.name]);
      });
    }
    if (!own.is_list()) {
      ++count;
      // Plans that pass through Boost.JSON spell 1.5 as 1.5E0.
      return own.kind() == tfpp::ValueKind::number ? own.as_double() == theirs.as_double()
                                                   : own.json() == theirs.json();
    }
    // A set of objects has no defined order.
    for (std::size_t i = 0; i < own.size(); ++i) {
      const auto is_same = [&](const tfpp::ValueReader& other) {
        return agrees(own[i], unknown[i], other);
      };
      if (!is_same(theirs[i]) &&
          (!own[i].is_object() || std::none_of(theirs.begin(), theirs.end(), is_same)))
        return false;
    }
    return own.size() == theirs.size();
  }
};

}  // namespace tfpp_test
