// SPDX-License-Identifier: BSL-1.0
// Each kind of predicate on a plan says why it cannot tell, and prints why it can never fail.
#include "support/offline_plans.hpp"
#include "support/standard_error.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace explanations_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::printed_by;
using tfpp_test::says;

BOOST_AUTO_TEST_SUITE(explanations)

BOOST_AUTO_TEST_CASE(a_guard_that_can_never_fail_prints_its_warning) {
  const Plan plan = plan_of("resource a_vm v {}", {.schemas = tfpp_test::plan_schemas()});
  const std::string printed = printed_by([&] {
    BOOST_TEST(none(plan, data_sources("*_one")));
    BOOST_TEST(none(plan, creates("*_two")));
    BOOST_TEST(each_has(plan, creates("*_three"), creates("a_vm"), {"zone"}));
  });
  BOOST_TEST(says(printed, {"warning: no known type matches \"*_one\"", "\"*_two\"\ntfpp",
                            "matches \"*_three\""}));
}

BOOST_AUTO_TEST_CASE(each_has_says_why_a_link_is_unknown) {
  const Plan plan = plan_of(R"(
    resource x_bucket b { for_each = toset(["x"]) }
    resource x_block b {
      for_each = x_bucket.b
      bucket   = each.value.id
    })",
                            {.mocks = Mocks().resource("x_bucket", {{"id", "b"}})});
  BOOST_TEST(says(each_has(plan, creates("x_bucket"), creates("x_block"), {"bucket"}).message(),
                  {"OfflineOptions::schemas"}));
}

BOOST_AUTO_TEST_CASE(the_plan_of_a_whole_project_says_why_an_output_is_unknown) {
  const Data image("aws_ami", "i");
  const Plan plan =
      plan_offline(Project().add(Root("a").add(image, Output("ami").value(image.attr("id")))));
  BOOST_TEST(says(output_is(plan, "ami", "x").message(), {"data.aws_ami.i.id is not mocked"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace explanations_tests
