// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <sstream>
#include <string>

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
  BOOST_TEST(creates(plan, "a_vm", with("id", "unknown")).undecided());
}

BOOST_AUTO_TEST_CASE(a_failed_plan_fails_every_predicate) {
  const Plan failed = parse_plan("{");
  BOOST_TEST(none(failed, destroys()).undecided());
  BOOST_TEST(is_no_op(failed).undecided());
  BOOST_TEST(!is_no_op(sample()));
  BOOST_TEST(is_no_op(parse_plan(R"({"format_version": "1.2", "planned_values": {}})")));
}

Plan plan_with(const std::string& address, const std::string& change) {
  return parse_plan(R"({"resource_changes": [{"type": "t", "address": )" +
                    JsonValue(address).json() + R"(, "change": )" + change + "}]}");
}

BOOST_AUTO_TEST_CASE(a_pattern_may_omit_any_key) {
  const Plan plan =
      plan_with(R"(module.a[0].module.b["x]."].t.n["k"])", R"({"actions":["delete"]})");
  for (const char* pattern :
       {"module.a.module.b.t.n", "module.a.*", "module.a[0].module.b.t.n", "module.a", "*.b.t.n",
        R"(module.a.module.b["x]."])", R"(module.a.module.b.t.n[ "k" ])", "module.a[*].*.n", "t"})
    BOOST_TEST(destroys(plan, pattern), pattern);
  for (const char* pattern : {"module.a[1].*", "module.c", "t.m", "module", "*.b"})
    BOOST_TEST(none(plan, destroys(pattern)), pattern);
  for (const char* pattern : {"module.b", "t.n", "module.a.t.n"})
    BOOST_TEST(none(plan, destroys(pattern)).undecided(), pattern);
}

BOOST_AUTO_TEST_CASE(an_unknown_value_cannot_tell) {
  const Plan plan = sample();
  BOOST_TEST(none(plan, creates("a_vm.web[0]"), with("id", "x")).message() ==
             "cannot tell whether a resource \"a_vm.web[0]\" to create matches:\n"
             "  a_vm.web[0]\n"
             "    id: expected \"x\", found an unknown value");
  Value captured = nullptr;
  for (const Expectation& expected :
       {with("id", regex("known")), with("id", capture(captured)), without("id.a"),
        with("tags", Object{{"A", "1"}, {"B", "2"}})}) {
    BOOST_TEST(none(plan, creates(), expected).undecided());
    BOOST_TEST(has(plan, creates(), expected).undecided());
  }
  BOOST_TEST(none(plan, creates(), with("id", "x"), with("size", "huge")));
  const Plan nested =
      plan_with("t.n", R"({"actions":["create"],"after":{"rule":[{"port":22},{}]}})");
  BOOST_TEST(
      says(none(nested, creates(), with("rule.port", 22)).message(), {"cannot tell", "[0]"}));
}

BOOST_AUTO_TEST_CASE(an_unknown_action_cannot_tell) {
  const Plan plan = plan_with("t.n", R"({"actions": ["invent"]})");
  BOOST_TEST(none(plan, destroys()).undecided());
  BOOST_TEST(destroys(plan, "t").undecided());
  BOOST_TEST(none(plan, destroys("other")));
}

BOOST_AUTO_TEST_CASE(a_replacement_that_forgets_creates_but_does_not_destroy) {
  for (const std::string actions : {R"(["create","forget"])", R"(["forget","create"])"}) {
    const Plan plan = plan_with("t.n", R"({"actions": )" + actions + "}");
    BOOST_TEST(replaces(plan, "t.n"));
    BOOST_TEST(creates(plan, "t.n"));
    BOOST_TEST(none(plan, destroys()));
  }
}

BOOST_AUTO_TEST_CASE(moves_alone_are_no_change) {
  BOOST_TEST(is_no_op(parse_plan(R"({"applyable": true, "resource_changes": [
    {"address": "t.b", "previous_address": "t.a", "change": {"actions": ["no-op"]}}]})")));
  BOOST_TEST(!is_no_op(parse_plan(R"({"applyable": true, "errored": false})")));
  BOOST_TEST(!is_no_op(plan_with("t.n", R"({"actions":["no-op"],"importing":{"identity":{}}})")));
}

BOOST_AUTO_TEST_CASE(messages_hide_sensitive_keys_and_numbers) {
  const Plan plan = plan_with("t.n", R"({"actions": ["create"],
    "after": {"map": {"secret_key": 4711}, "list": [1, 4711]},
    "after_sensitive": {"map": true, "list": [false, true]}})");
  for (const Expectation& expected :
       {with("map", Object{}), with("map.secret_ke"), with("list", exactly(List{1})),
        with("", Object{}), with("list", contains(2)), with("map", exactly({{"a", 1}})),
        with("list[1]", close_to(1, 1))}) {
    const std::string message = creates(plan, "t", expected).message();
    BOOST_TEST(says(message, {"does not match"}));
    BOOST_TEST(message.find("4711") == std::string::npos, message);
    BOOST_TEST(message.find("secret_key") == std::string::npos, message);
  }
}

BOOST_AUTO_TEST_CASE(messages_escape_control_characters) {
  const Plan plan = plan_with("t.n\n\x1b[2J", R"({"actions": ["delete"]})");
  std::ostringstream out;
  out << plan;
  for (const std::string& message : {out.str(), none(plan, destroys()).message(),
                                     is_no_op(plan).message(), has(plan, creates()).message()})
    BOOST_TEST(says(message, {R"(t.n\n\u001b[2J)"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_predicates_tests
