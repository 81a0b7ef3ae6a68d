// SPDX-License-Identifier: BSL-1.0
// Verdicts in Catch2. The last two test cases fail on purpose, to show their messages.
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#if __has_include(<catch2/catch_test_macros.hpp>)
#include <catch2/catch_test_macros.hpp>
#else
#include <catch2/catch.hpp>
#endif

namespace {

using namespace tfpp;
using namespace tfpp::testing;

const Document& doc() {
  static const Document document = Document().add(Output("ip").value(1));
  return document;
}

TEST_CASE("verdicts pass or fail") {
  CHECK(has_output(doc(), "ip", with("value", 1)));
  CHECK_FALSE(has_output(doc(), "op"));
  REQUIRE(round_trips(doc()));
}

TEST_CASE("verdicts are printed as their messages") { CHECK(has_output(doc(), "name")); }

TEST_CASE("a verdict that cannot tell fails even if it is negated") {
  CHECK_FALSE(Verdict::cannot_tell("cannot tell why"));
}

}  // namespace
