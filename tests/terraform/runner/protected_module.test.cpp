// SPDX-License-Identifier: BSL-1.0
// Terraform obeys `prevent_destroy` in a module only while the configuration has its call.
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace terraform_protected_module_tests {

using namespace tfpp;
using tfpp_test::needs_terraform;

constexpr const char* model = R"(
variable "disk" { default = null }
variable "name" { default = "none" }
module "db" {
  source = "./db"
  count  = var.disk == null ? 0 : 1
  size   = var.disk.size
  name   = var.name
})";

constexpr const char* database = R"(
variable "size" { type = number }
variable "name" {
  validation {
    condition     = var.name != "none"
    error_message = "The name is missing."
  }
}
resource "terraform_data" "disk" {
  input = [var.size, var.name]
  lifecycle { prevent_destroy = true }
})";

BOOST_AUTO_TEST_SUITE(terraform_protected_module, *needs_terraform())

BOOST_AUTO_TEST_CASE(a_rendered_call_without_instances_still_prevents_destruction) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"db/main.tf", database}});
  const WorkingDirectory app(TerraformProgram(tfpp_test::TerraformJudge::program()), folder.path());
  const auto save = [&](const Object& values) {
    render_template(load(model, {.name = "a.tf"}).value(), values).save(folder.path() / "main.tf");
  };

  save(Object());
  BOOST_TEST_REQUIRE(app.init());
  BOOST_TEST(testing::is_no_op(app.plan()));

  save({{"disk", {{"size", 10}}}, {"name", "orders"}});
  BOOST_TEST_REQUIRE(app.init());
  BOOST_TEST_REQUIRE(app.apply());

  save(Object());
  const auto plan = app.plan();
  BOOST_TEST(!plan.ok);
  BOOST_TEST(plan.diagnostics.text().contains("Instance cannot be destroyed"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_protected_module_tests
