// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace hcl_loader_tests {

using namespace tfpp;

Loaded native(const std::string& text) {
  return load(text, {.name = "main.tf", .target = target(terraform, "1.11")});
}
std::string json_of(const std::string& text) {
  return to_json(native(text).partial(), {.layout = Layout::compact});
}

std::string first_problem(const std::string& text) {
  const Diagnostics found = native(text).diagnostics();
  return found.empty() ? "" : std::to_string(found[0].range.start.column) + ' ' + found[0].summary;
}

BOOST_AUTO_TEST_SUITE(hcl_loader)

BOOST_AUTO_TEST_CASE(loads_values_as_json_spells_them) {
  BOOST_TEST(
      json_of(
          R"(locals { a = [007, -1.50, "$${x}", "a${b}", "${c}", { d : e + 1, (f) = null }] })") ==
      R"({"locals":{"a":[7,-1.50,"$${x}","a${b}","${c}",{"d":"${e + 1}","${f}":null}]}})");
  BOOST_TEST(json_of("locals {\n a = <<-E\n  x\n   ${y}\n  E\n}") ==
             R"({"locals":{"a":"x\n ${y}\n"}})");
  BOOST_TEST(json_of("locals { a = {b = 1, b = 2} }") == R"({"locals":{"a":"${{b = 1, b = 2}}"}})");
}

BOOST_AUTO_TEST_CASE(loads_references_keywords_and_types_as_strings) {
  BOOST_TEST(json_of("variable v { type = list(string) }") ==
             R"j({"variable":{"v":{"type":"list(string)"}}})j");
  BOOST_TEST(json_of("module m { providers = { a.b = c.d } }") ==
             R"({"module":{"m":{"providers":{"a.b":"c.d"}}}})");
  BOOST_TEST(json_of("resource a b { depends_on = [c.d.0, \"e.f\"] }") ==
             R"({"resource":{"a":{"b":{"depends_on":["c.d[0]","e.f"]}}}})");
}

BOOST_AUTO_TEST_CASE(computes_constants_where_json_needs_a_literal) {
  BOOST_TEST(json_of("variable v { default = { 80 = 60 * 60, b = [for x in [1] : \"n${x}\"] } }") ==
             R"({"variable":{"v":{"default":{"80":3600,"b":["n1"]}}}})");
  const Loaded inexact = native("variable v { default = 1 / 3 }");
  BOOST_TEST(to_hcl(*inexact) == "variable \"v\" {\n  default = 1 / 3\n}\n");
  const Loaded infinite = native("variable v { default = [1 / 0] }");
  BOOST_TEST(to_hcl(*infinite) == "variable \"v\" {\n  default = [1 / 0]\n}\n");
  BOOST_CHECK_THROW(static_cast<void>(to_json(*inexact)), Error);
}

BOOST_AUTO_TEST_CASE(a_list_equals_the_expression_that_builds_it) {
  const Document built = Document().add(Locals{{"a", expr("[1, { b = c }]")}});
  BOOST_TEST((*native("locals { a = [1, { b = c }] }") == built));
  BOOST_TEST(!(*native("locals { a = [1, { b = d }] }") == built));
}

BOOST_AUTO_TEST_CASE(reports_terraforms_summary_and_place) {
  BOOST_TEST(first_problem("a = 1") == "1 Unsupported argument");
  BOOST_TEST(first_problem("a {}") == "1 Unsupported block type");
  BOOST_TEST(first_problem("resource a {}") == "12 Missing name for resource");
  BOOST_TEST(first_problem("locals a {}") == "8 Extraneous label for locals");
  BOOST_TEST(first_problem("locals {\n a {}\n}") == "2 Unexpected \"a\" block");
  BOOST_TEST(first_problem("locals {\n a = 1\n  a = 2\n}") == "3 Attribute redefined");
  BOOST_TEST(first_problem("locals { a = { b.c = 1 } }") == "16 Ambiguous attribute key");
  BOOST_TEST(first_problem("output o {}") == "10 Missing required argument");
  BOOST_TEST(first_problem("variable v { default = [var.x] }") == "25 Variables not allowed");
  BOOST_TEST(first_problem("variable v { default = f(x) }") == "24 Function calls not allowed");
  BOOST_TEST(first_problem("variable v { type = \"list\" }") ==
             "21 Invalid quoted type constraints");
  BOOST_TEST(first_problem("resource a b { lifecycle = {} }") == "16 Unsupported argument");
  BOOST_TEST(first_problem("resource a b { depends_on = [c.d, 1] }") == "35 Invalid expression");
  BOOST_TEST(first_problem("resource a b { provider = \"a.c\" }") ==
             "27 Quoted references are deprecated");
  BOOST_TEST(first_problem("variable v {}\n variable v {}") == "2 Duplicate variable declaration");
}

BOOST_AUTO_TEST_CASE(reads_a_mixed_directory_as_each_product_does) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"a.tf", "locals { a = 1 }"},
                {"a.tofu", "locals { a = 2 }"},
                {"a.tf.json", R"({"locals": {"b": 1}})"},
                {"override.tf", "locals { b = 3 }"},
                {"x.auto.tfvars", "v = 1"},
                {"other.tfvars", "?"},
                {"tests/t.tftest.hcl", "run r {}"}});
  const LoadedDirectory loaded = load_directory(folder.path().string());
  BOOST_REQUIRE(loaded.diagnostics().size() == 1U);
  BOOST_TEST(loaded.diagnostics()[0].violates(rules::ignored_file));
  BOOST_TEST(loaded.files().size() == 5U);
  BOOST_TEST(loaded->local("a").as<int>() == 1);
  BOOST_TEST(loaded->local("b").as<int>() == 3);
  BOOST_TEST(
      load_directory(folder.path().string(), {.target = Target{opentofu}})->local("a").as<int>() ==
      2);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_loader_tests
