// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "policies.hpp"
#include "written.hpp"
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <vector>

namespace tfpp_test {

/// A guard that the configuration violates, a part of its advice, and the guard that follows it.
struct Advised {
  tfpp::testing::Verdict before;
  const char* advice;
  tfpp::testing::Verdict after;
};

/// Checks that each guard gives its advice, and finds the violation once the advice is followed.
inline void expect_safe(const std::vector<Advised>& cases) {
  for (const Advised& one : cases) {
    BOOST_TEST(one.before.undecided(), one.before);
    BOOST_TEST(says(one.before.message(), {one.advice}));
    BOOST_TEST(result_of(one.after) == "fails", one.advice << ": " << one.after);
  }
}

}  // namespace tfpp_test
