// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/language/grammar/version_text.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_version_text_tests {

using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_version_text)

BOOST_AUTO_TEST_CASE(targets_have_a_product_and_maybe_a_version) {
  BOOST_TEST(target_text({Product::terraform, {1, 5}}) == "Terraform 1.5");
  BOOST_TEST(target_text({Product::opentofu, {1, 12}}) == "OpenTofu 1.12");
  BOOST_TEST(target_text({}) == "Terraform");
}

BOOST_AUTO_TEST_CASE(names_the_versions_that_support_a_feature) {
  BOOST_TEST(since_text({{1, 14}, never}) == "It requires Terraform 1.14 or later.");
  BOOST_TEST(since_text({{1, 5}, {}}) ==
             "It requires Terraform 1.5 or later, or any version of OpenTofu.");
  BOOST_TEST(since_text(experimental) == "Only experimental builds support it.");
  BOOST_TEST(unavailable_text("x", {never, {1, 8}}, {Product::terraform, {1, 5}}) ==
             "Terraform 1.5 does not support x. It requires OpenTofu 1.8 or later.");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_version_text_tests
