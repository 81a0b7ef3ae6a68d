// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"

#include <boost/test/unit_test.hpp>

namespace evaluate_path_functions_tests {

using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_path_functions)

#ifndef _WIN32
BOOST_AUTO_TEST_CASE(paths_are_split_and_cleaned_as_text) {
  test_cases({
      {R"(basename("a/b.txt//"))", R"("b.txt")"},
      {R"(basename(""))", R"(".")"},
      {R"(basename("//"))", R"("/")"},
      {R"(dirname("a//./b/../c/d"))", R"("a/c")"},
      {R"(dirname("../../a/"))", R"("../../a")"},
      {R"(dirname("a"))", R"(".")"},
      {R"(dirname("/a"))", R"("/")"},
      {R"(abspath("/../a/./b/"))", R"("/a/b")"},
  });
}
#endif

BOOST_AUTO_TEST_CASE(paths_that_depend_on_the_machine_are_unknown) {
  test_cases({
      {R"(abspath("a"))", "unknown(string)"},
      {R"(pathexpand("~"))", "unknown(string)"},
      {R"(pathexpand("~/a"))", "unknown(string)"},
      {R"(pathexpand("a//~"))", R"("a//~")"},
      {R"(pathexpand("~root/a"))", call_error},
  });
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_path_functions_tests
