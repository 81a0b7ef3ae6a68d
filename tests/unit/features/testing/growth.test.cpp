// SPDX-License-Identifier: BSL-1.0
// Tests predicates and mocks on subjects with many addresses.
#include "support/offline_plans.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>

namespace testing_growth_tests {

using namespace tfpp;
using namespace tfpp::testing;

/// More addresses than an index compares one by one.
constexpr std::size_t server_count = 300;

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

BOOST_AUTO_TEST_SUITE(testing_growth)

BOOST_AUTO_TEST_CASE(finds_each_resource_of_a_document) {
  const Document doc = document_of(server_count);
  for (std::size_t i = 0; i < server_count; ++i) BOOST_TEST(has_resource(doc, address(i)));
}

BOOST_AUTO_TEST_CASE(finds_each_resource_of_a_project) {
  const Project project = project_of(server_count);
  for (std::size_t i = 0; i < server_count; ++i) BOOST_TEST(has_resource(project, address(i)));
}

BOOST_AUTO_TEST_CASE(finds_a_reference_of_each_resource) {
  const Document doc = document_of(server_count);
  for (std::size_t i = 0; i < server_count; ++i)
    BOOST_TEST(references(doc, address(i), "aws_subnet.main"));
}

BOOST_AUTO_TEST_CASE(finds_each_change_of_a_plan) {
  const Plan plan = plan_of(server_count);
  for (std::size_t i = 0; i < server_count; ++i) BOOST_TEST(creates(plan, address(i)));
}

BOOST_AUTO_TEST_CASE(finds_each_change_in_the_plan_of_a_project) {
  const auto plan = plan_offline(project_of(server_count));
  for (std::size_t i = 0; i < server_count; ++i) BOOST_TEST(creates(plan, address(i)));
}

BOOST_AUTO_TEST_CASE(accepts_a_mock_for_each_instance_of_a_module) {
  Mocks mocks;
  for (int key = 0; key < 50; ++key)
    mocks.resource((key % 2 == 0 ? "module.m[" : "*module.m[") + std::to_string(key) + "].t_a.r",
                   {{"id", "x"}});
  const tfpp_test::Files files{{"main.tf", "module m {\nsource = \"./m\"\ncount = 50\n}"},
                               {"m/main.tf", "resource t_a r {}"}};
  const Plan plan = tfpp_test::plan_of_files(files, {.mocks = mocks});
  BOOST_TEST(plan.ok);
}

BOOST_AUTO_TEST_CASE(rules_out_many_absent_resources) {
  const Document doc = document_of(server_count);
  for (std::size_t i = 0; i < server_count; ++i)
    BOOST_TEST(none(doc, resources("aws_instance.retired_" + std::to_string(i))));
}

BOOST_AUTO_TEST_CASE(guards_each_planned_resource) {
  const Plan plan = plan_of(server_count);
  for (std::size_t i = 0; i < server_count; ++i) BOOST_TEST(count_is(plan, creates(address(i)), 1));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_growth_tests
