// SPDX-License-Identifier: BSL-1.0
// One predicate for each of N addresses takes linear time. TFPP_TEST_ROUNDS multiplies N; 10 goes
// up to 20,000 addresses.
#include "support/hostile_text.hpp"
#include "support/offline_plans.hpp"
#include "support/processor_time.hpp"
#include "support/sanitized.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <limits>
#include <string>

namespace testing_growth_tests {

using namespace tfpp;
using namespace tfpp::testing;

std::string name(std::size_t i) { return "server_" + std::to_string(i); }
std::string address(std::size_t i) { return "aws_instance." + name(i); }

Document document_of(std::size_t count) {
  const Resource subnet("aws_subnet", "main");
  Document out;
  out.add(subnet);
  for (std::size_t i = 0; i < count; ++i)
    out.add(Resource("aws_instance", name(i)).set("subnet_id", subnet.attr("id")));
  return out;
}

Project project_of(std::size_t count) {
  Root root("prod");
  root.add(document_of(count));
  Project out;
  out.add(root);
  return out;
}

Plan plan_of(std::size_t count) { return plan_offline(document_of(count)); }

/// Fails if ten times the addresses take more than 15 times as long.
/// @param make returns a subject with that many addresses
/// @param ask returns the verdict about one address, which must pass
template <class Make, class Ask>
void expect_linear(const Make& make, const Ask& ask) {
  // Each run has a new subject, so that the time includes building any index.
  const auto seconds = [&](std::size_t count) {
    const auto subject = make(count);
    std::size_t passed = 0;
    const double out = tfpp_test::processor_seconds(
        [&] {
          for (std::size_t i = 0; i < count; ++i)
            if (ask(subject, i)) ++passed;
        },
        1);
    BOOST_TEST_REQUIRE(passed == count, ask(subject, 0));
    return out;
  };
  const std::size_t count = 200 * tfpp_test::test_rounds();
  double few = seconds(count);
  // Sanitizers distort the times.
  if (tfpp_test::sanitized != 1) return;
  // Noise only adds time, so more runs bring both times closer to the truth.
  double many = std::numeric_limits<double>::max();
  for (int run = 0; run < 5 && many > 15 * few; ++run) {
    few = std::min(few, seconds(count));
    many = std::min(many, seconds(10 * count));
  }
  BOOST_TEST_MESSAGE(count << " addresses: " << few << " s; ten times as many: " << many << " s");
  BOOST_TEST(many <= 15 * few);
}

BOOST_AUTO_TEST_SUITE(testing_growth)

BOOST_AUTO_TEST_CASE(finding_each_resource_of_a_document_takes_linear_time) {
  expect_linear(document_of,
                [](const Document& doc, std::size_t i) { return has_resource(doc, address(i)); });
}

BOOST_AUTO_TEST_CASE(finding_each_resource_of_a_project_takes_linear_time) {
  expect_linear(project_of, [](const Project& project, std::size_t i) {
    return has_resource(project, address(i));
  });
}

BOOST_AUTO_TEST_CASE(finding_a_reference_of_each_resource_takes_linear_time) {
  expect_linear(document_of, [](const Document& doc, std::size_t i) {
    return references(doc, address(i), "aws_subnet.main");
  });
}

BOOST_AUTO_TEST_CASE(finding_each_change_of_a_plan_takes_linear_time) {
  expect_linear(plan_of, [](const Plan& plan, std::size_t i) { return creates(plan, address(i)); });
}

BOOST_AUTO_TEST_CASE(finding_each_change_in_the_plan_of_a_project_takes_linear_time) {
  expect_linear([](std::size_t count) { return plan_offline(project_of(count)); },
                [](const auto& plan, std::size_t i) { return creates(plan, address(i)); });
}

BOOST_AUTO_TEST_CASE(a_mock_for_each_instance_of_a_module_takes_linear_time) {
  const auto plan_once = [](std::size_t count, std::size_t i) {
    if (i != 0) return true;
    Mocks mocks;
    for (std::size_t key = 0; key < count; ++key)
      mocks.resource((key % 2 == 0 ? "module.m[" : "*module.m[") + std::to_string(key) + "].t_a.r",
                     {{"id", "x"}});
    return tfpp_test::plan_of_files({{"main.tf", "module m {\nsource = \"./m\"\ncount = " +
                                                     std::to_string(count) + "\n}"},
                                     {"m/main.tf", "resource t_a r {}"}},
                                    {.mocks = mocks})
        .ok;
  };
  expect_linear([](std::size_t count) { return count; }, plan_once);
}

BOOST_AUTO_TEST_CASE(ruling_out_as_many_absent_resources_takes_linear_time) {
  expect_linear(document_of, [](const Document& doc, std::size_t i) {
    return none(doc, resources("aws_instance.retired_" + std::to_string(i)));
  });
}

BOOST_AUTO_TEST_CASE(guarding_each_resource_against_destruction_takes_linear_time) {
  expect_linear(plan_of,
                [](const Plan& plan, std::size_t i) { return none(plan, destroys(address(i))); });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_growth_tests
