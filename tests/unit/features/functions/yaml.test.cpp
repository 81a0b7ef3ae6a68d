// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/evaluate/linked/yaml.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace yaml_function_tests {

using namespace tfpp_test;
using tfpp::grammar::Product;
using tfpp::grammar::Target;

BOOST_AUTO_TEST_CASE(yaml_functions_need_their_library) {
  const Unlinked<tfpp::detail::YamlLibrary> unlinked;
  test_lacking({{"yamlencode(1)", "yamlencode"}, {"yamldecode(1)", "yamldecode"}});
}

BOOST_AUTO_TEST_SUITE(yaml_functions, *needs_linked_libraries())

BOOST_AUTO_TEST_CASE(yamlencode_quotes_strings_and_marks_the_end_of_a_plain_document) {
  test_cases({{R"(yamlencode({ b = [1, null, {}], a = "x\ny", c = true }))",
               R"("\"a\": |-\n  x\n  y\n\"b\":\n- 1\n- null\n- {}\n\"c\": true\n")"},
              {"yamlencode(1)", R"("1\n...\n")"},
              {"yamlencode(null)", R"("null\n...\n")"},
              {R"(yamlencode(["a\n\n"]))", R"("- |+\n  a\n\n")"},
              {R"(yamlencode(["a\n\n", 1]))", R"("- |+\n  a\n\n- 1\n")"},
              {R"(yamlencode("\ufeffa"))", "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(yamldecode_resolves_scalars) {
  test_texts(
      "yamldecode(x)",
      {{"[~, yes, Off, 010, 0x1F, 0o17, .5, 1_0, 1p2, '1', a]",
        R"([null, true, false, 10, 31, 15, 0.5, "1_0", "1p2", "1", "a"])"},
       {"[!!str 1, !!int '1', !!int 1_0, !!int -0b11, !!null a, !!binary YQ==]",
        R"(["1", "1", 10, -3, null, "YQ=="])"},
       {"[2000-2-29, 2001-2-29, 2001-1-2 3:4:5.6]",
        R"(["2000-02-29T00:00:00Z", "2001-2-29", "2001-01-02T03:04:05Z"])"},
       {"[2001-1-2t3:4:5-01:60, 2001-1-2T3:4:5+00:00, 2001-1-2T3:4:5, 2001-1-2 3:4:5., 2001-1-2 3]",
        R"(["2001-01-02T03:04:05-02:00", "2001-01-02T03:04:05Z", "2001-1-2T3:4:5", )"
        R"("2001-1-2 3:4:5.", "2001-1-2 3"])"},
       {"- |-\n yes\n- |-\n 010\n- |\n- >\n a\n b\n", R"(["true", "10", tostring(null), "a b\n"])"},
       {"{y: 1, 0x10: 2}", R"({"16" = 2, "true" = 1})"},
       {"a\\/b", R"("a\\/b")"},
       {"---", "null"}});
}

BOOST_AUTO_TEST_CASE(yamldecode_follows_aliases_and_lets_the_last_key_win) {
  test_texts("yamldecode(x)", {{"[&m !!map {a: 1, b: 1}, {a: 2, <<: *m, b: 2}]",
                                R"([{"a" = 1, "b" = 1}, {"a" = 1, "b" = 2}])"}});
}

BOOST_AUTO_TEST_CASE(yamldecode_rejects_what_terraform_rejects) {
  for (const char* text : {"",
                           "a: b: c",
                           "a\n---\nb",
                           "%YAML 1.2\n---\na",
                           "\"\\/\"",
                           "[a?b]",
                           "*x",
                           "&x [*x]",
                           "[a]: 1",
                           "~: 1",
                           "<<: 1",
                           "<<: [{}]",
                           "!!merge a: {}",
                           "!x a",
                           "!x []",
                           "!!binary a",
                           "!!bool a",
                           "!!int a",
                           "!!timestamp a",
                           ".nan",
                           "0x10000000000000000",
                           "{&k a: 1, b: *k}"})
    BOOST_TEST(result_with("yamldecode(x)", text) == call_error, text);
  BOOST_TEST(result_with("yamldecode(x)", "!" + repeated("a", 300) + " 1") == call_error);
  BOOST_TEST(detail_of(R"(yamldecode("a: 1\nb: *secret"))") ==
             "The arguments are invalid: the YAML is invalid on line 2: no earlier value has this "
             "anchor.");
}

BOOST_AUTO_TEST_CASE(yamldecode_is_unknown_where_parsers_or_versions_differ) {
  for (const char* text : {"\"\\'\"", "[a:]", "[!!str, a]", "a: \ufeff", "!!str%00 a"})
    BOOST_TEST(result_with("yamldecode(x)", text) == "unknown(dynamic)", text);
  BOOST_TEST(result_with("yamldecode(x)", "1_0", Target{Product::terraform, {1, 5}}) ==
             "unknown(dynamic)");
  BOOST_TEST(result_with("yamldecode(x)", "<<: [{}]", Target{Product::terraform, {1, 16}}) ==
             "unknown(dynamic)");
}

BOOST_AUTO_TEST_CASE(yaml_functions_bound_their_work) {
  std::string bomb = "- &a [1, 1]\n";
  for (int i = 0; i < 50; ++i) bomb += "- &b [*a, *a]\n- &a [*b, *b]\n";
  for (const std::string& text : {bomb, repeated("[", 100'000), repeated("%TAG !a! b\n", 100)})
    BOOST_TEST(result_with("yamldecode(x)", text) == "unknown(dynamic)");
  const std::string nested = "yamlencode(" + repeated("[", 30) + "x" + repeated("]", 30) + ")";
  CallScope scope;
  scope.text = repeated("a\n", 10'000);
  BOOST_TEST(exhausts(scope, nested, 10'000));
}

BOOST_AUTO_TEST_CASE(opentofu_1_12_merges_a_sequence_of_mappings) {
  const tfpp::grammar::Target newer{tfpp::grammar::Product::opentofu, {1, 12}};
  BOOST_TEST(result_with("yamldecode(x)", "<<: [{a: 1, b: 1}, {b: 2}]", newer) ==
             R"({"a" = 1, "b" = 2})");
  BOOST_TEST(result_with("yamldecode(x)", "<<: [[{}]]", newer) == call_error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace yaml_function_tests
