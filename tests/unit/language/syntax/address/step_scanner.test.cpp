// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/syntax/address/provider_name.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace syntax_step_scanner_tests {

using namespace tfpp::detail;

BOOST_AUTO_TEST_SUITE(step_scanner)

BOOST_AUTO_TEST_CASE(splits_names_indexes_and_quoted_keys) {
  StepScanner steps(R"(a.b c[12]["x\"].$${y}"])");
  BOOST_TEST(steps.next().is_identifier);
  const TextStep loose = steps.next();
  BOOST_TEST((loose.text == "b c" && loose.is_well_formed() && !loose.is_identifier));
  BOOST_TEST(steps.next().text == "12");
  BOOST_TEST(steps.scanned() == "a.b c[12]");
  BOOST_TEST(steps.next().text == R"("x\"].$${y}")");
  BOOST_TEST(steps.at_end());
}

BOOST_AUTO_TEST_CASE(a_key_that_is_not_constant_takes_the_rest) {
  for (const std::string_view text :
       {"[x].a", R"(["${x}"])", R"(["%{x}"])", "[\"a\nb\"]", "[\"a"}) {
    const TextStep step = StepScanner(text).next();
    BOOST_TEST((step.kind == TextStep::Kind::other_key && !step.is_well_formed()), text);
    BOOST_TEST(step.text == text.substr(1));
  }
}

BOOST_AUTO_TEST_CASE(finds_the_first_and_the_last_name) {
  BOOST_TEST(first_name("a[0].b") == "a");
  BOOST_TEST(first_name("[0].b").empty());
  BOOST_TEST(last_name("a[0].b[1][2]") == "b");
  BOOST_TEST(last_name("a.b]") == "b]");
}

BOOST_AUTO_TEST_CASE(splits_the_name_of_a_provider) {
  const ProviderName keyed = provider_name(" aws . west [each.key]");
  BOOST_TEST((keyed.name == "aws" && keyed.alias == "west" && keyed.has_key));
  const ProviderName plain = provider_name("aws");
  BOOST_TEST((plain.name == "aws" && plain.alias.empty() && !plain.has_key));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace syntax_step_scanner_tests
