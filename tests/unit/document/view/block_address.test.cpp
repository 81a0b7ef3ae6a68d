// SPDX-License-Identifier: BSL-1.0
#include <tfpp/access.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace view_block_address_tests {

using namespace tfpp;
using detail::BlockAddress;

std::string address(const detail::BodyStore& block) {
  Document document;
  document.add(block);
  std::string text = BlockAddress::of(detail::block_of(document, 0)).text();
  BOOST_TEST(BlockAddress::parse(text).text() == text);
  BOOST_TEST(document.find(text).exists(), text);
  BOOST_TEST(block.view().address() == text);
  return text;
}

BOOST_AUTO_TEST_SUITE(block_address)

BOOST_AUTO_TEST_CASE(follows_the_spelling_of_terraform) {
  BOOST_TEST(address(Resource("aws_instance", "web")) == "aws_instance.web");
  BOOST_TEST(address(Data("aws_ami", "x")) == "data.aws_ami.x");
  BOOST_TEST(address(Ephemeral("t", "x")) == "ephemeral.t.x");
  BOOST_TEST(address(Variable("env")) == "var.env");
  BOOST_TEST(address(Output("ip")) == "output.ip");
  BOOST_TEST(address(Module("m")) == "module.m");
  BOOST_TEST(address(Check("c")) == "check.c");
  BOOST_TEST(address(Provider("aws")) == "provider.aws");
  BOOST_TEST(address(Provider("aws").alias("west")) == "provider.aws.west");
  BOOST_TEST(address(Terraform()) == "terraform");
  BOOST_TEST(address(Locals()) == "locals");
}

BOOST_AUTO_TEST_CASE(identifies_blocks_that_terraform_has_no_address_for) {
  BOOST_TEST(address(Moved("t.a", "t.b")) == "moved.t.a");
  BOOST_TEST(address(Removed("t.a")) == "removed.t.a");
  BOOST_TEST(address(Import(expr("t.a[each.key]"))) == "import.t.a[each.key]");
  BOOST_TEST(address(Import("t . a [ 0 ] # why")) == "import.t.a[0]");
  BOOST_TEST(address(Block("gizmo", {})) == "gizmo");
  BOOST_TEST(address(Block("gizmo", {"a b", "c"})) == "gizmo[\"a b\"].c");
}

BOOST_AUTO_TEST_CASE(prefixes_a_resource_whose_type_is_a_reserved_word) {
  BOOST_TEST(address(Resource("run", "x")) == "resource.run.x");
  BOOST_TEST(address(Resource("local", "x")) == "resource.local.x");
  BOOST_TEST(address(Resource("moved", "x")) == "resource.moved.x");
}

BOOST_AUTO_TEST_CASE(parses_other_spellings_to_the_canonical_address) {
  BOOST_TEST(BlockAddress::parse("resource.t.x").text() == "t.x");
  BOOST_TEST(BlockAddress::parse("variable.x").text() == "var.x");
  BOOST_TEST(BlockAddress::parse("moved.t.x[ 0 ]").text() == "moved.t.x[0]");
  BOOST_TEST(BlockAddress::parse("local.a b").text() == "local[\"a b\"]");
}

BOOST_AUTO_TEST_CASE(rejects_malformed_addresses_and_instances) {
  for (const std::string_view text :
       {"", ".", "t.", "t..x", "t.x[0]", "t.x[\"a\"]", "t[\"a b\"", "t[\"a b\"]x", "var.a.b",
        "output", "provider.a.b.c", "terraform.x", "moved.", "moved.t.x["})
    BOOST_CHECK_THROW(static_cast<void>(BlockAddress::parse(text)), Error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace view_block_address_tests
