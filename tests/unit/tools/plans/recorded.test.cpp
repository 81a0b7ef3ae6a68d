// SPDX-License-Identifier: BSL-1.0
// Judges the plans that record.sh took from real programs.
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <sstream>
#include <string>
#include <vector>

namespace plan_recorded_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

Plan recorded(const std::string& program, const std::string& name) {
  return load_plan(std::filesystem::path(TFPP_TESTS) / "unit/tools/plans/recorded" / program /
                   (name + ".json"));
}

template <class F>
void for_each_program(const std::string& name, const F& f) {
  for (const char* program : {"terraform-1.11", "terraform-1.15", "opentofu-1.11"}) {
    BOOST_TEST_CONTEXT(program << ", " << name) {
      const Plan plan = recorded(program, name);
      BOOST_TEST_REQUIRE(plan.ok, plan);
      f(plan);
    }
  }
}

template <class T>
std::string printed(const T& value) {
  std::ostringstream out;
  out << value;
  return out.str();
}

/// Runs every predicate with every selector. The plan must do nothing but destroy `count` objects.
void expect_destroyed(const Plan& plan, std::size_t count) {
  for (const ChangeSelector& selector : {creates(), updates(), replaces(), destroys()}) {
    const std::size_t expected = selector.action == ChangeAction::destroy ? count : 0;
    BOOST_TEST(count_is(plan, selector, expected));
    for (const Verdict& verdict : {has(plan, selector), all(plan, selector)}) {
      BOOST_TEST(static_cast<bool>(verdict) == (expected != 0), verdict);
      BOOST_TEST(!verdict.undecided());
    }
    BOOST_TEST(static_cast<bool>(none(plan, selector)) == (expected == 0));
  }
}

/// The plan must have one change, which is printed as `line` and touches no real object.
void expect_only(const Plan& plan, const std::string& line) {
  BOOST_TEST(plan.has_changes);
  BOOST_TEST(printed(plan) == line + "\n");
  BOOST_TEST(!is_no_op(plan));
  BOOST_TEST(is_no_op(plan).message() == "expected no changes, found " + line);
  expect_destroyed(plan, 0);
}

BOOST_AUTO_TEST_SUITE(recorded_plans)

BOOST_AUTO_TEST_CASE(an_import_is_a_change) {
  for_each_program("import",
                   [](const Plan& plan) { expect_only(plan, "terraform_data.c: import"); });
}

BOOST_AUTO_TEST_CASE(forgetting_is_a_change_but_destroys_nothing) {
  for_each_program("forget", [](const Plan& plan) {
    expect_only(plan, "terraform_data.b: forget");
    BOOST_TEST(has(plan, {ChangeAction::forget}, with("input", "other")));
  });
}

BOOST_AUTO_TEST_CASE(an_action_is_a_change) {
  expect_only(recorded("terraform-1.15", "action"), "action.local_command.x: invoke");
}

BOOST_AUTO_TEST_CASE(a_refresh_is_a_change) {
  for_each_program("refresh_only", [](const Plan& plan) {
    expect_only(plan, "local_sensitive_file.f: destroy (outside Terraform)");
  });
}

BOOST_AUTO_TEST_CASE(an_ephemeral_resource_is_no_change) {
  for_each_program("ephemeral", [](const Plan& plan) {
    BOOST_TEST(!plan.has_changes);
    BOOST_TEST(plan.changes.empty());
    BOOST_TEST(printed(plan) == "no changes\n");
    BOOST_TEST(is_no_op(plan));
    expect_destroyed(plan, 0);
  });
}

BOOST_AUTO_TEST_CASE(a_deposed_object_is_not_the_current_one) {
  for_each_program("deposed", [](const Plan& plan) {
    BOOST_TEST(says(printed(plan), {"terraform_data.a (deposed object ", "): destroy\n"}));
    BOOST_TEST(says(printed(plan.prior_state), {"terraform_data.a (deposed object "}));
    BOOST_TEST(says(none(plan, destroys()).message(), {"terraform_data.a (deposed object "}));
    BOOST_TEST(plan.find("terraform_data.a")->action == ChangeAction::no_op);
    BOOST_TEST(plan.prior_state.find("terraform_data.a")->values["triggers_replace"].json() ==
               plan.find("terraform_data.a")->after["triggers_replace"].json());
    BOOST_TEST(!is_no_op(plan));
    expect_destroyed(plan, 1);
  });
}

BOOST_AUTO_TEST_CASE(a_targeted_plan_cannot_tell) {
  for_each_program("targeted", [](const Plan& plan) {
    BOOST_TEST(!plan.is_complete);
    for (const Verdict& verdict : {is_no_op(plan), none(plan, destroys()), has(plan, updates()),
                                   all(plan, creates()), count_is(plan, replaces(), 0)}) {
      BOOST_TEST(verdict.undecided());
      BOOST_TEST(says(verdict.message(), {"cannot tell", "-target"}));
    }
  });
}

BOOST_AUTO_TEST_CASE(targeting_is_noticed_by_what_the_plan_lacks) {
  for (const char* name : {"skips_output", "skips_everything", "skips_condition", "skips_index",
                           "skips_count", "skips_for_each"}) {
    const Plan plan = recorded("opentofu-1.11", name);
    BOOST_TEST_REQUIRE(plan.ok, name);
    BOOST_TEST(!plan.is_complete, name);
    BOOST_TEST(!is_no_op(plan).passed(), name);
    BOOST_TEST(none(plan, creates("other")).undecided(), name);
  }
}

BOOST_AUTO_TEST_CASE(blocks_without_instances_are_not_taken_for_targeting) {
  for (const char* name : {"whole", "whole_refresh", "whole_destroy", "whole_empty_destroy"}) {
    const Plan plan = recorded("opentofu-1.11", name);
    BOOST_TEST(plan.is_complete, name);
    BOOST_TEST(none(plan, creates()), name);
  }
  BOOST_TEST(is_no_op(recorded("opentofu-1.11", "whole")));
  for (const char* name : {"import", "forget", "deposed", "ephemeral", "refresh_only", "sensitive",
                           "sensitive_destroy"})
    for_each_program(name, [](const Plan& plan) { BOOST_TEST(plan.is_complete); });
}

BOOST_AUTO_TEST_CASE(messages_hide_sensitive_values) {
  for (const bool is_destroyed : {false, true}) {
    for_each_program(is_destroyed ? "sensitive_destroy" : "sensitive", [&](const Plan& plan) {
      const ChangeSelector selector = is_destroyed ? destroys() : creates();
      BOOST_TEST(has(plan, selector, with("content", "hunter2")));
      BOOST_TEST(says(all(plan, selector, with("content", "other")).message(),
                      {R"(content: expected (sensitive), found (sensitive))"}));
      BOOST_TEST(says(has(plan, selector, with("input", 1)).message(),
                      {R"(found {"password":(sensitive),"user":"admin"})"}));
      int number = 0;
      const std::vector<Matcher> matchers = {
          "x",           "hunter2",        absent(),        regex("^x"),    json_text(1),
          contains("x"), Object{{"a", 1}}, {{"user", "x"}}, close_to(1, 1), capture(number),
          unknown(),     List{"x"}};
      for (const char* path : {"", "content", "content.x", "input", "input.password", "output"}) {
        for (const Matcher& matcher : matchers) {
          const Verdict verdict = all(plan, selector, with(path, matcher));
          BOOST_TEST(verdict.message().find("hunter") == std::string::npos, verdict);
        }
      }
    });
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_recorded_tests
