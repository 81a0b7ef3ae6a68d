// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/features/testing/references.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

namespace testing_references_tests {

using namespace tfpp;
using namespace tfpp::testing;

Document network() {
  const auto env = Variable("env");
  const auto vpc = Resource("aws_vpc", "main").set("tags", {{"Name", tmpl("vpc-{}", env)}});
  const auto west = Provider("aws").alias("west");
  return Document().add(
      env, west, vpc,
      Resource("aws_subnet", "a").provider(west).set("vpc_id", vpc.attr("id")).depends_on(vpc),
      Output("name").value("aws_vpc.main"));
}

BOOST_AUTO_TEST_SUITE(references_predicate)

BOOST_AUTO_TEST_CASE(finds_references_in_expressions_and_meta_arguments) {
  const Document doc = network();
  BOOST_TEST(references(doc, "aws_subnet.a", "aws_vpc.main"));
  BOOST_TEST(references(doc, "aws_subnet.a", "provider.aws.west"));
  BOOST_TEST(references(doc, "aws_vpc.main", "var.env"));
  BOOST_TEST(references(doc, "aws_*", "var.*"));
  BOOST_TEST(references(doc, "aws_subnet.a", "aws_vpc.main").message() ==
             "aws_subnet.a refers to aws_vpc.main in vpc_id");
}

BOOST_AUTO_TEST_CASE(lists_the_actual_references_on_failure) {
  const Document doc = network();
  BOOST_TEST(references(doc, "aws_subnet.a", "var.env").message() ==
             "aws_subnet.a does not refer to var.env; it refers to aws_vpc.main, "
             "provider.aws.west");
  BOOST_TEST(references(doc, "output.name", "aws_vpc.main").message() ==
             "output.name does not refer to aws_vpc.main; it refers to nothing");
  BOOST_TEST(references(doc, "aws_subnet.b", "aws_vpc.main").message() ==
             "there is no aws_subnet.b that could refer to aws_vpc.main");
  BOOST_TEST(references(load("["), "a.b", "c.d").undecided());
}

BOOST_AUTO_TEST_CASE(compares_the_attributes_after_the_address) {
  const auto refers = [](const std::string& value, const char* to) {
    return references(load("output o { value = " + value + " }", {.name = "main.tf"}), "output.o",
                      to);
  };
  const char* const found[][2] = {{"x_key.k.arn", "x_key.k.arn"},
                                  {"x_key.k.arn", "x_key.*.a*"},
                                  {"upper(data.x_key.k.tags.Name)", "data.x_key.k.tags"},
                                  {R"(var.a["b"].c)", "var.a.b.c"},
                                  {"module.m.out", R"(module.m["out"])"},
                                  {"x_key.k[0].arn", "x_key.k[0]"},
                                  {"x_key.k[0].arn", "x_key.k.arn"},
                                  {R"(x_key.k["a.b"].arn)", R"(x_key.k["a.b"].arn)"},
                                  {"x_key.k[*].arn", "x_key.k.arn"},
                                  {"x_key.k[*].arn", "x_key.k[*].arn"},
                                  {"x_key.k[var.i].arn", "x_key.k[var.i].arn"}};
  for (const auto& [value, to] : found) BOOST_TEST(refers(value, to), value << ' ' << to);
  const char* const open[][2] = {{R"(lookup(x_key.k, "arn"))", "x_key.k.arn"},
                                 {"x_key.k[var.i].arn", "x_key.k[0].arn"},
                                 {"var.a[var.key]", "var.a.b"}};
  for (const auto& [value, to] : open) BOOST_TEST(refers(value, to).undecided(), value);
  const char* const absent[][2] = {{"x_key.k.id", "x_key.k.arn"},
                                   {"x_key.k[1].arn", "x_key.k[0].arn"},
                                   {"x_key.other.arn", "x_key.k.arn"},
                                   {"x_key.k.public_key", "*_key"}};
  for (const auto& [value, to] : absent) BOOST_TEST(!refers(value, to), value);
  BOOST_TEST(refers("x_key.k.id", "x_key.k.arn").message() ==
             "output.o does not refer to x_key.k.arn; it refers to x_key.k.id");
  BOOST_TEST(!references(network(), "aws_subnet.a", "aws_vpc.main.arn"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_references_tests
