// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

namespace plan_predicates_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

Plan sample() {
  return parse_plan(R"({"format_version": "1.2", "resource_changes": [
    {"address": "a_vm.web[0]", "type": "a_vm", "name": "web", "index": 0, "change": {"actions": ["create"],
     "after": {"size": "small", "tags": {"A": "1"}}, "after_unknown": {"id": true, "tags": {"B": true}}}},
    {"address": "a_vm.web[1]", "type": "a_vm", "name": "web", "index": 1, "change": {"actions": ["create"],
     "after": {"size": "large"}, "after_unknown": {"id": true}}},
    {"address": "a_db.main", "type": "a_db", "name": "main", "change": {"actions": ["delete", "create"],
     "before": {"v": 1}, "after": {"v": 2}}},
    {"address": "a_ip.old", "type": "a_ip", "name": "old", "change": {"actions": ["delete"],
     "before": {"v": 3}, "after": null}}]})");
}

BOOST_AUTO_TEST_SUITE(plan_predicates)

BOOST_AUTO_TEST_CASE(select_by_action_and_address) {
  const Plan plan = sample();
  BOOST_TEST(creates(plan, "a_vm.web[1]", with("size", "large")));
  BOOST_TEST(!creates(plan, "a_vm.web[0]", with("size", "large")));
  BOOST_TEST(count_is(plan, creates("a_vm.web"), 2));
  BOOST_TEST(count_is(plan, creates("a_vm"), 1, with("size", "small")));
  BOOST_TEST(replaces(plan, "a_db.*", with("v", 2)));
  BOOST_TEST(destroys(plan, "a_ip.old", with("v", 3)));
  BOOST_TEST(none(plan, updates()));
  BOOST_TEST(!all(plan, updates()));
}

BOOST_AUTO_TEST_CASE(a_replacement_destroys) {
  const Verdict verdict = none(sample(), destroys("a_db*"));
  BOOST_TEST(!verdict);
  BOOST_TEST(says(verdict.message(), {"a_db.main"}));
}

BOOST_AUTO_TEST_CASE(tell_unknown_values_from_known_and_missing_ones) {
  const Plan plan = sample();
  BOOST_TEST(all(plan, creates(), with("id", unknown())));
  BOOST_TEST(creates(plan, "a_vm", with("tags.B", unknown()), with("tags.A", "1")));
  BOOST_TEST(!creates(plan, "a_vm", with("size", unknown())));
  BOOST_TEST(!creates(plan, "a_vm", with("nothing", unknown())));
  BOOST_TEST(!creates(plan, "a_vm", with("id", "known_after_apply")));
}

BOOST_AUTO_TEST_CASE(a_failed_plan_fails_every_predicate) {
  const Plan failed = parse_plan("{");
  BOOST_TEST(!none(failed, destroys()));
  BOOST_TEST(!is_no_op(failed));
  BOOST_TEST(!is_no_op(sample()));
  BOOST_TEST(is_no_op(parse_plan(R"({"format_version": "1.2", "planned_values": {}})")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_predicates_tests
