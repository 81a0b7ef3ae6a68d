// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace computed_mocks_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_schemas;
using tfpp_test::result_of;
using tfpp_test::says;

constexpr const char* buckets = R"(
  resource "aws_s3_bucket" "b" { for_each = toset(["x", "y", "z"]) }
  locals { y = aws_s3_bucket.b["y"].id }
  resource "aws_block" "x" {
    bucket = aws_s3_bucket.b["x"].id
    all    = values({ for key in ["x", "y", "z"] : key => aws_s3_bucket.b[key].id })
    on     = true
  }
  resource "aws_block" "y" {
    bucket = local.y
    on     = false
  })";

Object own_id(const MockedInstance& instance) { return {{"id", instance.address}}; }

BOOST_AUTO_TEST_SUITE(computed_mocks)

BOOST_AUTO_TEST_CASE(a_function_gets_the_address_and_the_arguments) {
  const Mocks mocks =
      Mocks()
          .resource("a_vm", own_id)
          .resource("a_vm.v[1]", {{"id", "fixed"}})
          .data("a_zones", [](const MockedInstance& zones) {
            return Object{{"names", List{zones.type, zones.arguments["state"].as<std::string>()}}};
          });
  const Plan plan = plan_of(R"(
    data "a_zones" "z" { state = upper("up") }
    resource "a_vm" "v" { count = length(data.a_zones.z.names) }
    output "o" { value = concat(data.a_zones.z.names, a_vm.v[*].id) })",
                            {.schemas = plan_schemas(), .mocks = mocks});
  BOOST_TEST(output_is(plan, "o", List{"a_zones", "UP", "a_vm.v[0]", "fixed"}));
  BOOST_TEST(plan.diagnostics.empty(), plan.diagnostics);
}

BOOST_AUTO_TEST_CASE(an_exception_or_a_misfit_fails_the_plan_at_the_mock) {
  const auto failure = [](const Mocks& mocks) {
    const Plan plan = plan_of(R"(resource "a_vm" "v" { zone = timestamp() })",
                              {.schemas = plan_schemas(), .mocks = mocks});
    return plan ? "" : plan.diagnostics.text();
  };
  const auto throws = [](const MockedInstance& it) -> Object { throw Error(it.unknown.json()); };
  BOOST_TEST(says(failure(Mocks().resource("a_vm", throws)),
                  {"computed_mocks.test.cpp", "failed for a_vm.v", R"({"zone":true})"}));
  const auto misspells = [](const MockedInstance&) { return Object{{"idd", "x"}}; };
  BOOST_TEST(says(failure(Mocks().resource("a_vm", misspells)), {"no attribute \"idd\""}));
  BOOST_TEST(says(failure(Mocks().resource("a_wm", own_id)), {"matches no resource"}));
}

BOOST_AUTO_TEST_CASE(a_read_that_waits_gets_no_values) {
  const Plan plan = plan_of(R"(
    resource "terraform_data" "a" {}
    data "a_b" "c" { depends_on = [terraform_data.a] }
    output "o" { value = [data.a_b.c.id, data.a_b.c.name] })",
                            {.mocks = Mocks().data("a_b", own_id).data("a_b", {{"name", "n"}})});
  BOOST_TEST(output_is(plan, "o", elements(unknown(), unknown())));
}

BOOST_AUTO_TEST_CASE(each_has_names_the_owners_without_a_partner) {
  const Plan plan = plan_of(buckets, {.mocks = Mocks().resource("aws_s3_bucket", own_id)});
  const ChangeSelector owners = creates("aws_s3_bucket");
  BOOST_TEST(each_has(plan, owners, creates("aws_block"), {"all"}));
  const Verdict any = each_has(plan, owners, creates("aws_block"), {"bucket"});
  BOOST_TEST(result_of(any) == "fails");
  BOOST_TEST(any.message().ends_with("have none:\n  aws_s3_bucket.b[\"z\"] (main.tf)"), any);
  BOOST_TEST(
      says(each_has(plan, owners, creates("aws_block"), {"bucket"}, with("on", true)).message(),
           {"[\"y\"] (main.tf): aws_block.y differs in on", "[\"z\"]"}));
  BOOST_TEST(each_has(plan, creates("aws_vpc"), creates("aws_block"), {"all"}));
  BOOST_TEST(
      each_has(plan, creates("aws_s3_bukcet"), creates("aws_block"), {"bucket"}).undecided());
}

BOOST_AUTO_TEST_CASE(each_has_needs_distinct_ids) {
  for (const Mocks& mocks : {Mocks(), Mocks().resource("aws_s3_bucket", {{"id", "same"}})}) {
    const Plan plan = plan_of(buckets, {.mocks = mocks});
    const Verdict verdict =
        each_has(plan, creates("aws_s3_bucket"), creates("aws_block"), {"bucket"});
    BOOST_TEST(verdict.undecided());
    BOOST_TEST(says(verdict.message(), {"a function in Mocks::resource"}));
    BOOST_TEST(result_of(each_has(plan, creates("aws_s3_bucket"), creates("aws_log"),
                                  {"bucket"})) == "fails");
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace computed_mocks_tests
