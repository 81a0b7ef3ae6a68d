// SPDX-License-Identifier: BSL-1.0
#include <tfpp/compare.hpp>
#include <tfpp/impl/compare/canonical_source.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace compare_canonical_source_tests {

using namespace tfpp;

Document requiring(std::string_view source) {
  return Document().add(Terraform().required_provider("x", {.source = std::string(source)}));
}

BOOST_AUTO_TEST_SUITE(compare_canonical_source)

BOOST_AUTO_TEST_CASE(ignores_case_and_default_parts) {
  BOOST_TEST(equal(requiring("Acme/Kafka"), requiring("acme/kafka")));
  BOOST_TEST(equal(requiring("hashicorp/aws"), requiring("registry.terraform.io/hashicorp/aws")));
  BOOST_TEST(equal(requiring("aws"), requiring("hashicorp/aws")));
}

BOOST_AUTO_TEST_CASE(distinguishes_hosts_namespaces_and_templates) {
  BOOST_TEST(!equal(requiring("acme/aws"), requiring("aws")));
  BOOST_TEST(!equal(requiring("acme/aws"), requiring("example.com/acme/aws")));
  BOOST_TEST(!equal(requiring("${var.a}/x"), requiring("${var.A}/x")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace compare_canonical_source_tests
