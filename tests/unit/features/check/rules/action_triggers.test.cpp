// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/action_triggers.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_action_triggers_tests {

using namespace tfpp_test;

std::string reported(const std::string& trigger,
                     const tfpp::CheckOptions& options = for_terraform(16)) {
  const std::string text = R"({"action":{"t_a":{"x":{},"y":{"count":2}}},
    "resource":{"terraform_data":{"a":{"count":2,"lifecycle":{"action_trigger":{)" +
                           trigger + "}}}}}}";
  return checked({{"main.tf.json", text}}, options);
}
std::string triggered(const std::string& actions,
                      const tfpp::CheckOptions& options = for_terraform(16)) {
  return reported(R"("events":["after_create"],"actions":[)" + actions + "]", options);
}

BOOST_AUTO_TEST_SUITE(check_action_triggers)

BOOST_AUTO_TEST_CASE(actions_must_be_declared_in_the_module) {
  for (const std::uint8_t minor : std::initializer_list<std::uint8_t>{14, 16})
    BOOST_TEST(triggered(R"("action.t_a.x", "action.t_a.y[count.index]")", for_terraform(minor)) ==
               "");
  BOOST_TEST(triggered(R"("action.t_a.z")", for_terraform(14)) ==
             "main.tf.json:2:118 undeclared-action: action_trigger actions references non-existent "
             "action\n");
  BOOST_TEST(triggered(R"("module.m.x")")
                 .ends_with("action-trigger: Invalid reference to action outside this module\n"));
  for (const std::string wrong : {"\"var.v\"", "\"terraform_data.b\"", "\"local.x\""})
    BOOST_TEST(triggered(wrong).ends_with(
                   "action-trigger: Invalid action argument inside action_triggers\n"),
               wrong);
  BOOST_TEST(triggered(R"("[action.t_a.x, action.t_a.y]")")
                 .ends_with("action-trigger: Invalid action expression\n"));
  BOOST_TEST(triggered(R"("1")").ends_with("action-trigger: No actions specified\n"));
  BOOST_TEST(triggered("").ends_with("action-trigger: No actions specified\n"));
}

BOOST_AUTO_TEST_CASE(each_event_may_be_listed_once) {
  BOOST_TEST(reported(R"("actions":["action.t_a.x"],"events":["after_create","after_create"])")
                 .ends_with("action-trigger: Duplicate \"after_create\" event\n"));
  BOOST_TEST(reported(R"("actions":["action.t_a.x"],"events":[])")
                 .ends_with("action-trigger: No events specified\n"));
  BOOST_TEST(reported(R"("actions":["action.t_a.x"],"events":["on_create"])")
                 .ends_with("invalid-keyword: Invalid \"event\" value on_create\n"));
  BOOST_TEST(reported(R"("actions":["action.t_a.x"],"events":["after_destroy"])", for_terraform(15))
                 .ends_with("invalid-keyword: Invalid \"event\" value after_destroy\n"));
  BOOST_TEST(reported(R"("actions":["action.t_a.x"],"events":["after_destroy"])") == "");
}

BOOST_AUTO_TEST_CASE(conditions_are_restricted_by_the_events) {
  const auto conditional = [](const std::string& event) {
    return reported(R"("actions":["action.t_a.x"],"condition":"${self.id == 1}","events":[")" +
                    event + "\"]");
  };
  BOOST_TEST(conditional("after_update") == "");
  BOOST_TEST(conditional("before_create")
                 .ends_with("action-trigger: Reference to self in before_create condition\n"));
  BOOST_TEST(
      conditional("before_destroy").ends_with("action-trigger: Condition on destroy action\n"));
}

BOOST_AUTO_TEST_CASE(an_action_can_refer_to_its_caller) {
  const std::string called = R"({"action":{"t_a":{"x":{"config":{"a":"${caller.id}"}}}}})";
  BOOST_TEST(broken_rules(called, for_terraform(16)) == "");
  BOOST_TEST(broken_rules(called) == "");
  BOOST_TEST(broken_rules(called, for_terraform(15)) == "undeclared-resource");
  const std::string elsewhere = R"({"output":{"o":{"value":"${caller.id}"}}})";
  BOOST_TEST(broken_rules(elsewhere, for_terraform(16)) == "caller-out-of-place");
  BOOST_TEST(broken_rules(elsewhere, for_terraform(15)) == "undeclared-resource");
  BOOST_TEST(broken_rules(R"({"resource":{"caller":{"x":{}}},
    "output":{"o":{"value":"${caller.x.id}"}}})") == "");
  BOOST_TEST(broken_rules(R"({"action":{"t_a":{"x":{"for_each":"${caller.id}"}}}})",
                          for_terraform(16)) == "caller-out-of-place");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_action_triggers_tests
