// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/computed_keys.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_computed_keys_tests {

using namespace tfpp_test;

/// Returns whether the keys are reported as unknown in the first plan.
bool is_told(const std::string& for_each, const std::string& more = {}) {
  return broken_rules(R"({"resource":{"aws_a":{"b":{},"many":{"count":2},"own":{"id":"x"}},
                                      "aws_c":{"d":{"for_each":)" +
                          for_each + "}}}" + more + "}",
                      {.lint = true}) == "computed-for-each-key";
}

BOOST_AUTO_TEST_SUITE(computed_keys)

BOOST_AUTO_TEST_CASE(reports_keys_derived_from_resource_ids) {
  for (const std::string for_each :
       {R"("${toset([aws_a.b.id])}")", R"("${toset([\"x\", \"y-${aws_a.b.id}\"])}")",
        R"("${toset(aws_a.many[*].id)}")", R"("${toset([aws_a.many[0].id])}")",
        R"({"${aws_a.b.id}":1})", R"("${{ (aws_a.b.id) = 1 }}")",
        R"("${{ for one in aws_a.many : one.id => one }}")",
        R"("${{ for key, one in aws_a.many : one.id => key }}")"})
    BOOST_TEST(is_told(for_each), for_each);
}

BOOST_AUTO_TEST_CASE(accepts_keys_that_may_be_known) {
  for (const std::string for_each :
       {R"({"a":"${aws_a.b.id}"})", R"({"a":{"${aws_a.b.id}":1}})", R"("${{ a = aws_a.b.id }}")",
        R"("${toset([aws_a.b.name])}")", R"("${toset([aws_a.own.id])}")",
        R"("${toset([try(aws_a.b.id, 1)])}")",
        R"("${{ for key, one in aws_a.many : key => one.id }}")",
        R"("${{ for one in [aws_a.b] : one.name => one }}")"})
    BOOST_TEST(!is_told(for_each), for_each);
  BOOST_TEST(!is_told(R"("${toset([aws_a.b.id])}")", R"(,"import":{"to":"aws_a.b","id":"x"})"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_computed_keys_tests
