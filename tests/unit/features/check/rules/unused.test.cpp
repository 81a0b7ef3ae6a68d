// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/unused.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace check_unused_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string linted(const std::string& text) { return broken_rules(text, {.lint = true}); }

BOOST_AUTO_TEST_SUITE(check_unused)

BOOST_AUTO_TEST_CASE(reports_unreferenced_objects) {
  BOOST_TEST(linted(R"({"variable":{"v":{}},"locals":{"l":1},"data":{"t":{"d":{}}}})") ==
             "unused-variable unused-local unused-data");
  BOOST_TEST(linted(R"({"variable":{"v":{}},"locals":{"l":1},"data":{"t":{"d":{}}},
                        "output":{"o":{"value":"${var.v}${local.l}${data.t.d.x}"}}})") == "");
  BOOST_TEST(checked({{"main.tf.json", "{\"locals\": {\"a\": 1,\n  \"b\": 2}}"}}, {.lint = true}) ==
             "main.tf.json:1:13 unused-local: Unused local value\n"
             "main.tf.json:2:3 unused-local: Unused local value\n");
}

BOOST_AUTO_TEST_CASE(references_count_in_any_position) {
  for (const std::string_view use : {R"("output":{"o":{"value":1,"depends_on":["data.t.d"]}})",
                                     R"("resource":{"t":{"r":{"a":{"b":["x ${data.t.d.id}"]}}}})",
                                     R"("resource":{"t":{"r":{"tags":{"${data.t.d.id}":1}}}})",
                                     R"("module":{"m":{"source":"./${data.t.d.id}"}})",
                                     R"("resource":{"t":{"r":{"count":"${length(data.t.d)}"}}})"}) {
    BOOST_TEST_CONTEXT(use) {
      BOOST_TEST(linted(R"({"data":{"t":{"d":{}}},)" + std::string(use) + "}") == "");
    }
  }
  // For OpenTofu this is an expression.
  BOOST_TEST(
      linted(R"({"variable":{"v":{}},"terraform":{"backend":{"local":{"path":"${var.v}"}}}})") ==
      "");
}

BOOST_AUTO_TEST_CASE(self_references_do_not_count) {
  BOOST_TEST(
      linted(
          R"({"variable":{"v":{"validation":{"condition":"${var.v > 1}","error_message":"No."}}}})") ==
      "unused-variable");
  BOOST_TEST(linted(R"({"locals":{"b":"${local.a}","a":1}})") == "unused-local");
}

BOOST_AUTO_TEST_CASE(data_sources_with_conditions_count_as_used) {
  BOOST_TEST(linted(R"({"data":{"t":{"d":{"lifecycle":{"postcondition":
                        {"condition":"${self.x}","error_message":"e"}}}}}})") == "");
  BOOST_TEST(linted(R"({"check":{"c":{"data":{"t":{"d":{}}},
                        "assert":{"condition":"${path.cwd != 1}","error_message":"e"}}}})") == "");
}

BOOST_AUTO_TEST_CASE(references_in_other_files_count) {
  BOOST_TEST(checked({{"a.tf.json", R"({"variable":{"v":{}}})"},
                      {"b.tf.json", R"({"output":{"o":{"value":"${var.v}"}}})"}},
                     {.lint = true}) == "");
  BOOST_TEST(checked({{"a.tf.json", R"({"variable":{"v":{}}})"},
                      {"b.tf", "output \"o\" { value = var.v }"}},
                     {.lint = true}) == "");
}

BOOST_AUTO_TEST_CASE(reports_only_the_end_of_an_unused_chain) {
  constexpr int size = 100;
  std::string text = R"({"locals":{"a":0)";
  for (int i = 0; i < size; ++i) {
    const std::string number = std::to_string(i);
    text +=
        ",\"b" + number + "\":\"${local." + (i == 0 ? "a" : "b" + std::to_string(i - 1)) + "}\"";
  }
  text += "}}";
  BOOST_TEST(linted(text) == "unused-local");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_unused_tests
