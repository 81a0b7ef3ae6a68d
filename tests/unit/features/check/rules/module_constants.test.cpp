// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/module_constants.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_module_constants_tests {

using namespace tfpp_test;

/// Returns the problems of a module call that can use a few variables and local values.
std::string broken(const std::string& arguments,
                   const tfpp::CheckOptions& options = for_terraform(15)) {
  return broken_rules(R"({"variable":{"fixed":{"const":true},"free":{},"off":{"const":false}},
                          "locals":{"fixed":"a-${var.fixed}","free":"${local.next}",
                                    "next":"b-${var.free}","id":"${terraform_data.a.id}",
                                    "map":{"a":"x","b":"${var.free}"}},
                          "resource":{"terraform_data":{"a":{}}},
                          "module":{"m":{)" +
                          arguments + "}}}",
                      options);
}
std::string of_source(const std::string& expression) {
  return broken(R"("source":"./)" + expression + '"');
}

BOOST_AUTO_TEST_SUITE(module_constants)

BOOST_AUTO_TEST_CASE(a_source_may_use_const_variables_and_locals_derived_from_them) {
  for (const std::string known :
       {"${var.fixed}", "${local.fixed}", "${path.module}", "${local.map.a}",
        "${try(var.free, \\\"x\\\")}", "${true ? \\\"x\\\" : var.free}", "x"})
    BOOST_TEST(of_source(known) == "", known);
  for (const std::string unknown :
       {"${var.free}", "a-${var.off}", "${local.free}", "${local.next}", "${local.id}"})
    BOOST_TEST(of_source(unknown) == "unknown-module-source", unknown);
  BOOST_TEST(of_source("${terraform_data.a.id}") == "module-source-reference");
  BOOST_TEST(of_source("${terraform.workspace}") == "module-source-reference");
}

BOOST_AUTO_TEST_CASE(a_version_must_be_constant_too) {
  const auto of_version = [](const std::string& expression) {
    return broken(R"("source":"a/b/c","version":")" + expression + '"');
  };
  BOOST_TEST(of_version("${var.fixed}") == "");
  BOOST_TEST(of_version("~> ${var.free}") == "unknown-module-source");
  BOOST_TEST(of_version("${path.module}") == "module-source-reference");
}

BOOST_AUTO_TEST_CASE(only_terraform_requires_constants) {
  const std::string call = R"("source":"./${var.free}")";
  BOOST_TEST(broken(call, {}) == "");
  BOOST_TEST(broken(call, for_opentofu(12)) == "");
}

BOOST_AUTO_TEST_CASE(terminates_on_cyclic_local_values) {
  BOOST_TEST(broken_rules(R"({"locals":{"a":"${local.b}","b":"${local.a}x"},
                              "module":{"m":{"source":"./${local.a}"}}})",
                          for_terraform(15)) == "cycle");
}

BOOST_AUTO_TEST_CASE(reports_the_same_errors_as_terraform) {
  BOOST_TEST(checked({{"main.tf.json", R"({"variable":{"v":{}},
"module":{"m":{"source":"./${var.v}"}}})"}},
                     for_terraform(15)) ==
             "main.tf.json:2:25 unknown-module-source: Unknown module source\n");
  BOOST_TEST(checked({{"main.tf.json", R"({"module":{"m":{"for_each":{"a":1},
"source":"a/b/c","version":"${each.key}"}}})"}},
                     for_terraform(15)) ==
             "main.tf.json:2:31 module-source-reference: Invalid module version\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_module_constants_tests
