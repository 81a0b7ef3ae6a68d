// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/load.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace plan_newer_versions_tests {

using namespace tfpp;
using namespace tfpp::testing;

Plan planned(const std::string& text, Target version) {
  return plan_offline(*load("resource terraform_data a {}\n" + text, {.name = "a.tf"}),
                      {.target = version});
}

BOOST_AUTO_TEST_SUITE(plan_newer_versions)

BOOST_AUTO_TEST_CASE(an_assumption_does_not_fail_a_plan) {
  const Target tofu = target(opentofu, "1.13");
  BOOST_TEST(creates(
      planned("resource t_a b { count = assumenotnull(terraform_data.a.id) != null ? 1 : 0 }",
              tofu),
      "t_a.b[0]"));
  const Plan plan =
      planned(R"(resource t_a b { count = length(assumestringprefix("vpc-1", "vpc-")) })", tofu);
  BOOST_TEST(plan.ok);
  BOOST_TEST(
      tfpp_test::says(plan.diagnostics.text(), {"cannot compute this call of assumestringprefix"}));
}

BOOST_AUTO_TEST_CASE(contains_finds_null) {
  BOOST_TEST(output_is(
      planned(R"(output o { value = contains([null, "a"], null) })", target(terraform, "1.16")),
      "o", true));
}

BOOST_AUTO_TEST_CASE(an_override_may_target_all_instances_in_opentofu) {
  const std::string text = to_json(TestFile().add(OverrideData("data.local_file.f[*]")));
  const auto with_target = [&](Target version) {
    return load(text, {.name = "a.tftest.json", .target = version});
  };
  BOOST_TEST(check(with_target(target(opentofu, "1.13"))).text() == "");
  BOOST_TEST(!with_target(target(terraform, "1.11")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_newer_versions_tests
