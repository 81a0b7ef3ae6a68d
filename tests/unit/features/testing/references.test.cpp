// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace testing_references_tests {

using namespace tfpp;
using namespace tfpp::testing;
using namespace tfpp_test;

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
  BOOST_TEST(
      references(doc, "aws_subnet.b", "aws_vpc.main").message() ==
      "there is no aws_subnet.b that could refer to aws_vpc.main; did you mean aws_subnet.a?");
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
                                   {"[x_key.other.arn, x_key.k.id]", "x_key.k.arn"}};
  for (const auto& [value, to] : absent) BOOST_TEST(!refers(value, to), value);
  BOOST_TEST(refers("x_y.k.public_key", "*_key").undecided());
  BOOST_TEST(refers("x_y.k.id", "terraform.workspace").undecided());
  BOOST_TEST(refers("x_key.k.id", "x_key.k.arn").message() ==
             "output.o does not refer to x_key.k.arn; it refers to x_key.k.id");
  BOOST_TEST(!references(network(), "aws_subnet.a", "aws_vpc.main.arn"));
}

/// Returns the result for an HCL text, after checking that its JSON gives the same.
std::string result(const std::string& text, const char* from, const char* to) {
  const Document doc = load(text, {.name = "main.tf"}).value();
  const std::string found = result_of(references(doc, from, to));
  BOOST_TEST(result_of(references(load(to_json(doc)), from, to)) == found, from << ' ' << to);
  return found;
}

BOOST_AUTO_TEST_CASE(reads_the_target_as_a_selector_does) {
  const std::string text = R"(
    provider "aws" { alias = "west" }
    variable "db_password" {}
    variable "unused" {}
    resource "random_password" "db" { provider = aws.west }
    resource "aws_db_instance" "main" {}
    output "db_password" { value = [var.db_password, random_password.db.result] }
    output "elsewhere" { value = var.of_another_file })";
  for (const char* to : {"db_password", "variable.db_password", "resource.random_password.db",
                         "random_password", "*password*", "var.of_another_file"})
    BOOST_TEST(result(text, "output.*", to) == "passes", to);
  BOOST_TEST(result(text, "resource.random_password.db", "aws.west") == "passes");
  BOOST_TEST(result(text, "random_password", "provider.aws") == "cannot tell");
  for (const char* to :
       {"unused", "var.unused", "aws_db_instance", "aws_db_instance.main.password"})
    BOOST_TEST(result(text, "output.*", to) == "fails", to);
  BOOST_TEST(result(text, "output.db_password", "var.of_another_file") == "fails");
  for (const char* to : {"var.db_pasword", "aws_db_instance.password", "aws_db_instances",
                         "output.elsewhere", "data.*", "", "."})
    BOOST_TEST(result(text, "output.*", to) == "cannot tell", to);
  BOOST_TEST(says(references(load(text, {.name = "a.tf"}), "output.*", "var.db_pasword").message(),
                  {"because there is no var.db_pasword; did you mean var.db_password?"}));
}

BOOST_AUTO_TEST_CASE(follows_the_part_of_a_local_value_that_is_read) {
  const auto refers = [](const std::string& value, const char* to) {
    return result(R"(
      variable "pw" {}
      variable "env" {}
      resource "x_key" "k" {}
      locals {
        plain  = var.pw
        nested = "x:${trimspace(local.plain)}"
        both   = { name = var.env, secret = local.plain, list = [var.env, var.pw] }
        alias  = local.both
        keyed  = { name = "a", (var.env) = var.pw }
        key    = x_key.k
        keys   = x_key.k[*]
        cycle  = local.cycle.a
      }
      output "o" { value = )" +
                      value + " }",
                  "output.o", to);
  };
  for (const char* value : {"local.plain", "local.nested", "local.both", "local.alias.secret",
                            "local.both.list[1]", "local.both[var.env]", "local.keyed.name"})
    BOOST_TEST(refers(value, "var.pw") == "passes", value);
  for (const char* value :
       {"local.both.name", "local.alias[\"name\"]", "local.both.list[0]", "local.cycle"})
    BOOST_TEST(refers(value, "var.pw") == "fails", value);
  BOOST_TEST(refers("local.nested", "local.nested") == "passes");
  BOOST_TEST(refers("local.key.arn", "x_key.k.arn") == "passes");
  BOOST_TEST(refers("local.key.id", "x_key.k.arn") == "fails");
  BOOST_TEST(refers("local.keys[0].arn", "x_key.k.arn") == "cannot tell");
  BOOST_TEST(refers("local.key", "x_key.k.arn") == "cannot tell");
  BOOST_TEST(refers("local.of_another_file", "var.pw") == "cannot tell");
}

BOOST_AUTO_TEST_CASE(takes_a_local_value_as_the_source) {
  const Document doc = Document().add(Variable("env"), Locals({{"n", local("m")}, {"other", 1}}),
                                      Locals({{"m", var("env")}}));
  BOOST_TEST(references(doc, "local.n", "var.env").message() ==
             "local.n refers to var.env in n, through local.m");
  BOOST_TEST(!references(doc, "local.other", "var.env"));
  for (const char* from : {"locals", "local.*", "*", "n"})
    BOOST_TEST(references(doc, from, "var.env"), from);
}

BOOST_AUTO_TEST_CASE(follows_a_long_chain_of_local_values) {
  Locals chain({{"v0", var("env")}});
  constexpr int length = 3000;
  for (int i = 1; i <= length; ++i)
    chain.set("v" + std::to_string(i), local("v" + std::to_string(i - 1)));
  BOOST_TEST(references(Document().add(chain), "local.v" + std::to_string(length), "var.env"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace testing_references_tests
