// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/blocks/action.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace blocks_action_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(action)

BOOST_AUTO_TEST_CASE(writes_an_action_with_its_config) {
  BOOST_TEST(written(Action("t_act", "x")
                         .count(2)
                         .provider(ProviderReference("t", "west"))
                         .config({{"n", 1}})) ==
             R"({"action":{"t_act":{"x":{"count":2,"provider":"t.west","config":{"n":1}}}}})");
  BOOST_TEST(written(Action("t_act", "x").config(Body().set("n", 1))) ==
             R"({"action":{"t_act":{"x":{"config":{"n":1}}}}})");
}

BOOST_AUTO_TEST_CASE(writes_a_trigger_with_native_references) {
  const Action notify("t_act", "x");
  const auto trigger = ActionTrigger()
                           .events(ActionEvent::after_create)
                           .events(ActionEvent::before_update, ActionEvent::after_destroy)
                           .actions(notify, notify[0])
                           .condition(var("on"))
                           .on_failure(ActionFailure::continue_);
  BOOST_TEST(written(Resource("t", "a").lifecycle(Lifecycle().action_trigger(trigger))) ==
             R"({"resource":{"t":{"a":{"lifecycle":{"action_trigger":{)"
             R"("events":["after_create","before_update","after_destroy"],)"
             R"("actions":["action.t_act.x","action.t_act.x[0]"],"condition":"${var.on}",)"
             R"("on_failure":"continue"}}}}}})");
}

BOOST_AUTO_TEST_CASE(several_triggers_become_a_list) {
  const Action a("t_act", "x");
  const auto on = [&](ActionEvent event) { return ActionTrigger().events(event).actions(a); };
  BOOST_TEST(says(
      written(Resource("t", "a").lifecycle(Lifecycle()
                                               .action_trigger(on(ActionEvent::before_create))
                                               .action_trigger(on(ActionEvent::before_destroy)))),
      {R"("action_trigger":[{"events":["before_create"])", R"({"events":["before_destroy"])"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_action_tests
