// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace tfvars_function_tests {

using namespace tfpp_test;
using tfpp::grammar::Product;
using tfpp::grammar::Target;

BOOST_AUTO_TEST_SUITE(tfvars_functions)

BOOST_AUTO_TEST_CASE(encode_expr_formats_like_terraform) {
  test_cases({{R"(provider::t::encode_expr([-1, null, true, {}, { a = 1, "b c" = [] }]))",
               R"("[-1, null, true, {}, {\n  a     = 1\n  \"b c\" = []\n}]")"}});
  test_texts("provider::t::encode_expr(x)",
             {{"${é\u00a0\x01\U000E0001😀", R"("\"$${é\\u00a0\\u0001\\U000e0001😀\"")"}});
  BOOST_TEST(result_with("provider::t::encode_expr(x)", "\u0378",
                         Target{Product::terraform, {1, 16}}) == "unknown(string)");
}

BOOST_AUTO_TEST_CASE(encode_tfvars_takes_an_object_of_variables) {
  test_cases({{"provider::t::encode_tfvars({ name = [1], b = 2 })", R"("b    = 2\nname = [1]\n")"},
              {"provider::t::encode_tfvars({})", R"("")"},
              {"provider::t::encode_tfvars(tomap({ a = 1 }))", R"("a = 1\n")"},
              {"provider::t::encode_tfvars(var.any) == null", "false"},
              {"provider::t::encode_tfvars([])", call_error},
              {"provider::t::encode_tfvars({ a = uuid() })", "unknown(string)"},
              {R"(provider::t::encode_tfvars({ "a b" = 1 }))", call_error}});
  BOOST_TEST(result_with("provider::t::encode_tfvars(tomap({ a = 1 }))", "",
                         Target{Product::opentofu, {1, 11}}) == call_error);
}

BOOST_AUTO_TEST_CASE(encode_expr_pays_for_the_alignment) {
  std::string call = "provider::t::encode_expr({ (x) = 1";
  for (int i = 0; i < 200; ++i) call += ", a" + std::to_string(i) + " = 1";
  BOOST_TEST(result_with(call + " })", repeated("b", 200'000)) == "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(decode_tfvars_evaluates_constant_expressions) {
  test_texts("provider::t::decode_tfvars(x)",
             {{"b = [for x in [1] : x + 1]\na = \"é\"", R"({"a" = "é", "b" = [2]})"},
              {"", "{}"},
              {"a b c", call_error},
              {"a {}", call_error},
              {"a = 1\na = 1", call_error},
              {"a = var.x", call_error},
              {"a = [][0]", call_error},
              {"a = [for x in [1] : [var.x, 1][1]]", "unknown(dynamic)"},
              {"a = true ? 1 : upper(1)", "unknown(dynamic)"}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tfvars_function_tests
