// SPDX-License-Identifier: BSL-1.0
// Applies what `remove_single_counts` of 0.11 has written, and then follows the upgrade step.
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace terraform_single_counts_tests {

using namespace tfpp;
using tfpp_test::needs_terraform;

constexpr const char* model = R"(
variable "n" {}
resource "terraform_data" "plain" { count = var.n }
resource "terraform_data" "db" { count = var.n }
moved {
  from = terraform_data.old
  to   = terraform_data.db
}
module "m" {
  source = "./m"
  count  = var.n
})";

/// The result of 0.11 for `n = 1` and `{.moved = true}`.
constexpr const char* deployed = R"(
resource "terraform_data" "plain" {}
resource "terraform_data" "db" {}
moved {
  from = terraform_data.old
  to   = terraform_data.db
}
module "m" {
  source = "./m"
}
moved {
  from = terraform_data.db[0]
  to   = terraform_data.db
}
moved {
  from = module.m[0]
  to   = module.m
})";

BOOST_AUTO_TEST_SUITE(terraform_single_counts, *needs_terraform())

BOOST_AUTO_TEST_CASE(a_move_to_the_first_instance_keeps_each_object) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"main.tf", deployed}, {"m/main.tf", R"(resource "terraform_data" "inner" {})"}});
  const WorkingDirectory app(TerraformProgram(tfpp_test::TerraformJudge::program()), folder.path());
  BOOST_TEST_REQUIRE(app.init());
  BOOST_TEST_REQUIRE(app.apply());

  Document next = render_template(load(model, {.name = "a.tf"}).value(), {{"n", 1}});
  next.save(folder.path() / "main.tf");
  // Terraform also destroys the module's resource, which OpenTofu moves by itself.
  BOOST_TEST(testing::count_is(app.plan(), testing::destroys("terraform_data.db"), 1));
  for (const std::string address : {"terraform_data.plain", "terraform_data.db", "module.m"})
    next.add(Moved(address, address + "[0]"));
  next.save(folder.path() / "main.tf");
  BOOST_TEST(testing::is_no_op(app.plan()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_single_counts_tests
