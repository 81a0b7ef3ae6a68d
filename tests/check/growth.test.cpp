// SPDX-License-Identifier: BSL-1.0
// `check` takes linear time on modules with many errors, arguments or values.
#include "support/processor_time.hpp"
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

/// Fails if ten times the input takes 30 times as long. Quadratic work takes 100 times as long.
template <class MakeFiles>
void expect_linear(const MakeFiles& make_files, int count, bool has_errors) {
  const auto seconds = [&](int size, int rounds) {
    const tfpp_test::ScratchDirectory folder;
    folder.write(make_files(size));
    const tfpp::LoadedDirectory loaded = tfpp::load_directory(folder.path().string());
    return tfpp_test::processor_seconds(
        [&] { BOOST_TEST(tfpp::check(loaded).has_errors() == has_errors); }, rounds);
  };
  const double few = seconds(count, 2);
  BOOST_TEST(seconds(10 * count, 1) < 30 * few);
}

BOOST_AUTO_TEST_SUITE(check_growth)

BOOST_AUTO_TEST_CASE(references_to_undeclared_objects_take_linear_time) {
  expect_linear(
      [](int count) {
        return Files{{"main.tf", lines(R"(resource "t" "server_#" { a = t.bucket_#.id })", count)}};
      },
      120, true);
}

BOOST_AUTO_TEST_CASE(the_values_of_variables_take_linear_time) {
  expect_linear(
      [](int count) {
        const std::string variables = lines(R"(variable "v#" { type = number })", count);
        const std::string values = lines("v# = 1", count);
        return Files{{"main.tf", variables + "module \"m\" {\nsource = \"./m\"\n" + values + "}"},
                     {"m/main.tf", variables},
                     {"terraform.tfvars", values}};
      },
      300, false);
}

BOOST_AUTO_TEST_CASE(unknown_arguments_take_linear_time) {
  expect_linear(
      [](int count) {
        return Files{
            {"main.tf", "resource \"terraform_data\" \"a\" {\n" + lines("v# = 1", count) + "}"}};
      },
      800, true);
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
