// SPDX-License-Identifier: BSL-1.0
#include "unit/document/typed/bodies.hpp"

#include <fixtures/providers.hpp>

namespace required_providers_tests {

using namespace tfpp_test::typed;

BOOST_AUTO_TEST_SUITE(required_providers)

std::string settings_after(Document doc) {
  fixtures::require_used_providers(doc);
  doc.erase_if([](const BlockView& block) { return block.type() != "terraform"; });
  return to_json(doc, {.layout = Layout::compact});
}

BOOST_AUTO_TEST_CASE(adds_only_the_providers_in_use) {
  BOOST_TEST(settings_after(Document().add(Resource("aws_vpc", "a"))) == "{}");
  BOOST_TEST(
      settings_after(Document().add(server())) ==
      R"({"terraform":{"required_providers":{"shapes":{"source":"hashicorp/shapes","version":"~> 2.3"}}}})");
  BOOST_TEST(settings_after(Document().add(Output("o").value(odd::fn::delete_(var("a"), "b")))) ==
             R"({"terraform":{"required_providers":{"odd":{"source":"acme/odd"}}}})");
}

BOOST_AUTO_TEST_CASE(only_the_functions_of_the_built_in_provider_need_an_entry) {
  Resource copy("terraform_data", "a");
  BOOST_TEST(settings_after(Document().add(Resource(copy))) == "{}");
  BOOST_TEST(
      settings_after(
          Document().add(copy.set("input", call("provider::terraform::encode_expr", 1)))) ==
      R"({"terraform":{"required_providers":{"terraform":{"source":"terraform.io/builtin/terraform"}}}})");
}

BOOST_AUTO_TEST_CASE(extends_the_existing_block_and_keeps_its_entries) {
  Document doc;
  doc.add(Terraform().required_version(">= 1"), server(), odd::Thing("b"),
          Terraform().required_provider("shapes", {.version = "2.0.0"}));
  BOOST_TEST(
      settings_after(doc) ==
      R"({"terraform":[{"required_version":">= 1"},{"required_providers":{"shapes":{"version":"2.0.0"},"odd":{"source":"acme/odd"}}}]})");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace required_providers_tests
