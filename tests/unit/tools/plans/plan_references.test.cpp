// SPDX-License-Identifier: BSL-1.0
#include "support/offline_plans.hpp"
#include "support/preconditions.hpp"
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <string>

namespace plan_references_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_of_files;

BOOST_AUTO_TEST_SUITE(offline_plan_references)

BOOST_AUTO_TEST_CASE(resolves_instances_that_refer_to_each_other) {
  const tfpp_test::Files files = {
      {"main.tf", R"(
    variable "all" { type = map(number) }
    resource "terraform_data" "a" {
      count = length(var.all)
      input = { name = "a${count.index}" }
    }
    resource "terraform_data" "b" {
      for_each = var.all
      input = [terraform_data.a[each.value].id, element(terraform_data.a[*].input, each.value),
               element(terraform_data.a[*].input.name, each.value)]
      triggers_replace = length(keys(var.all))
    }
    module "m" {
      source   = "./m"
      for_each = var.all
      v        = terraform_data.b[each.key].input[2]
    }
    output "o" { value = length([for key, n in var.all : module.m[key].o]) })"},
      {"m/main.tf", "variable \"v\" {}\noutput \"o\" { value = var.v }\n"}};
  constexpr int count = 20;
  std::map<std::string, int> all;
  for (int i = 0; i < count; ++i) all.emplace(std::to_string(i), i);
  const Plan plan = plan_of_files(files, {.variables = {{"all", all}}});
  BOOST_TEST(output_is(plan, "o", count));
}

BOOST_AUTO_TEST_CASE(follows_a_long_chain_without_overflowing_the_stack) {
  constexpr int count = 1'500;
  std::string text = "output \"o\" { value = local.l" + std::to_string(count) + " }\n";
  for (int i = 1; i <= count; ++i) {
    const std::string own = std::to_string(i);
    text += tfpp::detail::joined({"locals { l", own, " = terraform_data.r", own, ".input + 1 }\n",
                                  R"(resource "terraform_data" "r)", own, "\" { input = local.l",
                                  std::to_string(i - 1), " }\n"});
  }
  BOOST_TEST(output_is(plan_of(text + "locals { l0 = 0 }\n"), "o", count));
}

BOOST_AUTO_TEST_CASE(the_working_directory_is_that_of_the_root_module,
                     *tfpp_test::needs_posix("an offline basename")) {
  const tfpp_test::ScratchDirectory folder;
  const std::string resource = R"(resource "terraform_data" "a" { input = basename(path.cwd) })";
  folder.write({{"prod/main.tf", R"(module "m" { source = "../m" })"}, {"m/main.tf", resource}});
  for (const char* root : {"prod", "prod/", "m/../prod/."}) {
    const tfpp::Plan plan = tfpp::plan_offline(tfpp::load_directory(folder.path() / root));
    BOOST_TEST(
        tfpp::testing::creates(plan, "terraform_data", tfpp::testing::with("input", "prod")));
  }
  const tfpp::Plan in_memory = tfpp_test::plan_of(resource);
  BOOST_TEST(
      tfpp::testing::none(in_memory, tfpp::testing::creates(), tfpp::testing::with("input", "a"))
          .undecided());
}

BOOST_AUTO_TEST_CASE(a_null_input_keeps_its_type) {
  const Plan plan = plan_of(R"(
    resource "terraform_data" "a" { input = tostring(null) }
    output "o" {
      value = [false ? terraform_data.a.input : 1, false ? terraform_data.a.output : 1]
    })");
  BOOST_TEST(output_is(plan, "o", List{"1", "1"}));
  BOOST_TEST(creates(plan, "terraform_data.a", without("input")));
}

BOOST_AUTO_TEST_CASE(calls_are_lists_and_maps_if_all_outputs_have_types) {
  const std::string root = R"(
    module "l" {
      source = "./m"
      count  = 1
    }
    module "m" {
      source   = "./m"
      for_each = { a = 1 }
    }
    output "o" {
      value = [module.l[*].o == tolist(["1"]), module.l == tolist(module.l),
               module.m == tomap(module.m)]
    })";
  const std::string typed = "output \"o\" {\n type = string\n value = 1\n}\n";
  BOOST_TEST(output_is(plan_of_files({{"main.tf", root}, {"m/main.tf", typed}}), "o",
                       List{true, true, true}));
  BOOST_TEST(output_is(
      plan_of_files({{"main.tf", root}, {"m/main.tf", typed + "output \"p\" { value = 1 }"}}), "o",
      List{false, false, false}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_references_tests
