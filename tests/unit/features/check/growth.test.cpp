// SPDX-License-Identifier: BSL-1.0
// Tests `check` on modules with many errors, arguments or values.
#include "support/scratch_directory.hpp"
#include <tfpp/check.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_growth_tests {

using tfpp_test::Files;

/// Repeats a line, with its number in place of each `#`.
std::string lines(const std::string& line, int count) {
  std::string out;
  for (int i = 0; i < count; ++i) {
    for (const char c : line) out += c == '#' ? std::to_string(i) : std::string(1, c);
    out += '\n';
  }
  return out;
}

bool has_errors(const Files& files) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(files);
  return tfpp::check(tfpp::load_directory(folder.path().string())).has_errors();
}

BOOST_AUTO_TEST_SUITE(check_growth)

BOOST_AUTO_TEST_CASE(rejects_many_references_to_undeclared_objects) {
  const Files files{{"main.tf", lines(R"(resource "t" "server_#" { a = t.bucket_#.id })", 120)}};
  BOOST_TEST(has_errors(files));
}

BOOST_AUTO_TEST_CASE(accepts_values_for_many_variables) {
  const std::string variables = lines(R"(variable "v#" { type = number })", 120);
  const std::string values = lines("v# = 1", 120);
  const Files files{{"main.tf", variables + "module \"m\" {\nsource = \"./m\"\n" + values + "}"},
                    {"m/main.tf", variables},
                    {"terraform.tfvars", values}};
  BOOST_TEST(!has_errors(files));
}

BOOST_AUTO_TEST_CASE(rejects_many_unknown_arguments) {
  const Files files{
      {"main.tf", "resource \"terraform_data\" \"a\" {\n" + lines("v# = 1", 120) + "}"}};
  BOOST_TEST(has_errors(files));
}

BOOST_AUTO_TEST_CASE(an_expression_past_the_depth_limit_does_not_pass) {
  const std::string deep = std::string(300, '(') + "var.nope" + std::string(30, ')');
  const tfpp::Diagnostics found =
      tfpp::check(tfpp::load(R"({"locals":{"a":"${)" + deep + R"(}"}})"));
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found.has_errors());
  BOOST_TEST(found[0].rule == "too-deep");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_growth_tests
