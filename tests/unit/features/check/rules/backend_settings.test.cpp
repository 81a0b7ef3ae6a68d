// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/check.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace backend_settings_tests {

using namespace tfpp;
using tfpp_test::says;

std::string linted(const std::string& backend, const std::optional<Target>& version = {}) {
  return check(load("terraform {\nbackend " + backend + "\n}", {.name = "a.tf"}),
               {.target = version, .lint = true})
      .text();
}

BOOST_AUTO_TEST_SUITE(backend_settings)

BOOST_AUTO_TEST_CASE(a_setting_that_init_refuses_is_named) {
  BOOST_TEST(says(linted("local { pathh = 1 }"), {"backend-setting", "Did you mean \"path\"?"}));
  BOOST_TEST(
      says(linted("s3 { assume_role = { arn = 1 } }"), {"s3.assume_role has no setting \"arn\""}));
  BOOST_TEST(says(linted("s3 {\nassume_role { role_arn = 1 }\n}"), {"assume_role = {"}));
  BOOST_TEST(
      says(linted("s3 { role_arn = 1 }", target(terraform, "1.11")), {"role_arn", "assume_role"}));
}

BOOST_AUTO_TEST_CASE(a_setting_that_the_target_may_have_is_accepted) {
  for (const char* right :
       {"s3 {}", "s3 { role_arn = 1 }", "s3 { assume_role = { role_arn = 1 } }",
        "remote {\nworkspaces { name = 1 }\n}", "azurerm { encryption_scope = 1 }"})
    BOOST_TEST(linted(right) == "");
  BOOST_TEST(linted("s3 { role_arn = 1 }", target(terraform, "1.9")) == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace backend_settings_tests
