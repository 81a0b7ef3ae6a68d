// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace conformance_path_functions_tests {

using namespace tfpp_test;

std::string path(Random& random) {
  static constexpr std::string_view pieces[] = {"/", "/",     "/", "//", ".", "..", "../", "./",
                                                "a", "b.txt", "é", "\\", " ", "C:", "~x"};
  std::string text;
  for (int i = random.between(0, 7); i > 0; --i) text += random.pick(pieces);
  return text;
}

std::string any_path(Random& random) { return disturbed(random, {native_string(path(random))}); }
std::string absolute(Random& random) {
  return disturbed(random, {native_string('/' + path(random))});
}

BOOST_AUTO_TEST_SUITE(conformance_path_functions, *needs_terraform())

BOOST_AUTO_TEST_CASE(random_calls_agree_with_terraform, *random_test()) {
  // A disturbed argument of abspath, such as 12, is relative to the working directory.
  test_random_calls({{"basename", any_path},
                     {"dirname", any_path},
                     {"pathexpand", any_path},
                     {"abspath", absolute, 6}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_path_functions_tests
