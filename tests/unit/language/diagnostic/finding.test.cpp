// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/diagnostic.hpp>

#include <boost/test/unit_test.hpp>

namespace finding_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(finding)

BOOST_AUTO_TEST_CASE(uses_the_summary_of_its_rule_by_default) {
  BOOST_TEST(Finding(rules::invalid_index, "Why.").summary == "Invalid index");
  BOOST_TEST(Finding(rules::cycle, "Cycle: a, b", "Why.").summary == "Cycle: a, b");
}

BOOST_AUTO_TEST_CASE(distinguishes_rules_that_share_a_summary) {
  const Finding found(rules::unknown_output, "Why.");
  BOOST_TEST(found.violates(rules::cycle, rules::unknown_output));
  BOOST_TEST(!found.violates(rules::unsupported_attribute));
  BOOST_TEST((found != Finding(rules::unsupported_attribute, "Why.")));
  BOOST_TEST((found == Finding(*find_rule("unknown-output"), "Why.")));
}

BOOST_AUTO_TEST_CASE(leads_to_the_page_of_its_rule) {
  BOOST_TEST(Finding(rules::cycle, "Why.").rule->page() == "docs/rules/checking.md#cycle");
}

BOOST_AUTO_TEST_CASE(converts_to_a_diagnostic) {
  Finding found(rules::unused_variable, "Remove it.");
  found.severity = Severity::warning;
  BOOST_TEST(detail::to_diagnostic(found).text() ==
             "warning: Unused variable [unused-variable]\n  Remove it.\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace finding_tests
