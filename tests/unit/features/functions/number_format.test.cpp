// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/features/functions/number_format.hpp>

#include <boost/test/unit_test.hpp>

#include <initializer_list>
#include <string>
#include <string_view>

namespace number_format_tests {

using namespace tfpp;
using namespace tfpp_test;

struct Case {
  std::string_view expression;
  char verb;
  int precision;
  std::string_view expected;
};

void test_texts(std::initializer_list<Case> cases) {
  for (const Case& each : cases) {
    const Evaluated number = evaluated("${" + std::string(each.expression) + "}");
    const std::string text =
        detail::magnitude_text(number.value.as_number(), each.verb, each.precision)
            .value_or("nothing");
    BOOST_TEST(text == each.expected, each.expression << " with " << each.verb << " is " << text);
  }
}

BOOST_AUTO_TEST_SUITE(number_format)

BOOST_AUTO_TEST_CASE(everyday_numbers_need_no_library) {
  const Unlinked<detail::BigNumbers> unlinked;
  test_texts({{"-1200", 'd', 3, "1200"},      {"0", 'x', -1, "0"},
              {"250", 'x', -1, "fa"},         {"-255", 'X', -1, "FF"},
              {"8", 'o', -1, "10"},           {"5", 'b', -1, "101"},
              {"0.1", 'f', 6, "0.100000"},    {"9.996", 'f', 2, "10.00"},
              {"0.125", 'f', 2, "0.12"},      {"0.375", 'f', 2, "0.38"},
              {"0.5", 'f', 0, "0"},           {"0.6", 'f', 0, "1"},
              {"0.0009", 'f', 2, "0.00"},     {"0.025", 'f', -1, "0.025"},
              {"1234.5", 'e', 2, "1.23e+03"}, {"1.5e-12", 'E', -1, "1.5E-12"},
              {"-0", 'e', 1, "0.0e+00"},      {"0", 'g', -1, "0"},
              {"100000", 'g', -1, "100000"},  {"1000000", 'g', -1, "1e+06"},
              {"0.0001", 'g', -1, "0.0001"},  {"0.00001", 'G', -1, "1E-05"},
              {"1234", 'g', 3, "1.23e+03"},   {"16", 'g', 0, "2e+01"},
              {"1.5", 'g', 10, "1.5"},        {"-1 / 0", 'f', 2, "Inf"}});
}

BOOST_AUTO_TEST_CASE(digits_that_depend_on_binary_rounding_need_the_library) {
  const Unlinked<detail::BigNumbers> unlinked;
  test_texts({{"0.15", 'f', 1, "nothing"},
              {"0.1", 'f', 200, "nothing"},
              {"1e30", 'x', -1, "nothing"},
              {"1", 'f', 999'999'999, "nothing"}});
}

BOOST_AUTO_TEST_CASE(a_precision_shows_the_exact_binary_value, *needs_linked_libraries()) {
  test_texts({{"pow(2, 64)", 'd', -1, "18446744073709551616"},
              {"pow(2, 64)", 'g', -1, "1.844674407370955e+19"},
              {"pow(2, 64)", 'x', -1, "10000000000000000"},
              {"1e20", 'x', -1, "56bc75e2d63100000"},
              {"pow(0.1, 1)", 'f', 20, "0.10000000000000000555"},
              {"2 / 3", 'e', 3, "6.667e-01"},
              {"0.15", 'f', 1, "0.2"},
              {"0.35", 'f', 1, "0.3"}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace number_format_tests
