// SPDX-License-Identifier: BSL-1.0
#include <tfpp/rewrite.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace hcl_formatting_tests {

using namespace tfpp;

BOOST_AUTO_TEST_SUITE(hcl_formatting)

BOOST_AUTO_TEST_CASE(aligns_runs_of_arguments_and_of_comments) {
  BOOST_TEST(format_hcl("a=1 # x\nbcd = 234 # y\n\né= 1\nlong = {\nk=1\n}\n").text ==
             "a   = 1   # x\nbcd = 234 # y\n\né = 1\nlong = {\n  k = 1\n}\n");
}

BOOST_AUTO_TEST_CASE(brackets_on_one_line_share_a_level) {
  BOOST_TEST(format_hcl("a = f([{\nb = 1\n}, {\nc = 2\n}])\n").text ==
             "a = f([{\n  b = 1\n  }, {\n  c = 2\n}])\n");
}

BOOST_AUTO_TEST_CASE(spaces_operators_and_leaves_text_alone) {
  BOOST_TEST(format_hcl("a = [ for x in[ 1 ]:- x*( 2- 1 )if ! p :: f( y ... ) ]").text ==
             "a = [for x in [1] : -x * (2 - 1) if !p::f(y...)]");
  BOOST_TEST(format_hcl("a = <<E\r\n x  %{ if b }${ c }%{ endif }\r\n E\r\n").text ==
             "a = <<E\r\n x  %{if b}${c}%{endif}\r\n E\r\n");
}

BOOST_AUTO_TEST_CASE(replaces_outdated_spellings) {
  BOOST_TEST(format_hcl("variable v {\ntype = \"map\"\n}\n").text ==
             "variable \"v\" {\n  type = map(string)\n}\n");
  BOOST_TEST(format_hcl("a = \"${b}\"\nc = [\"${d}\"]\ne = \"${f}${g}\"\n").text ==
             "a = b\nc = [\"${d}\"]\ne = \"${f}${g}\"\n");
  BOOST_TEST(format_hcl("a = \"${b ?\nc : d}\"\n").text == "a = (b ?\nc : d)\n");
}

BOOST_AUTO_TEST_CASE(returns_a_text_with_syntax_errors_unchanged) {
  const Formatted result = format_hcl("a=(", "x.tf");
  BOOST_TEST(result.text == "a=(");
  BOOST_TEST(result.diagnostics[0].range.file == "x.tf");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_formatting_tests
