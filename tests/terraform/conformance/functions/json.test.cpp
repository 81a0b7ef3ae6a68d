// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/encodable_values.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace json_conformance_tests {

using namespace tfpp_test;

std::string random_json(Random& random, int depth) {
  static constexpr std::string_view leaves[] = {"null",
                                                "true",
                                                "false",
                                                "0",
                                                "-1",
                                                "1.50",
                                                "12e3",
                                                "1E-2",
                                                "[]",
                                                "{ }",
                                                R"("")",
                                                R"("a b")",
                                                R"("\"\\\/\b\f\n\r\t")",
                                                R"("\u00e9\ud83d\ude00")",
                                                R"("\ud800x\udc00")",
                                                R"("e\u0301")",
                                                "\"\u06dd\"",
                                                R"("\u0000")",
                                                "\"é\x7f\""};
  static constexpr std::string_view keys[] = {"a", "b", "c", "d", "e", "f", "", "é", "\\u0067"};
  static constexpr std::string_view spaces[] = {"", "", "", " ", "\n", "\t\r"};
  const int choice = random.between(0, depth == 0 ? 0 : 2);
  std::string text(random.pick(spaces));
  if (choice == 0 && random.between(0, 9) == 0) return text + long_number(random);
  if (choice == 0) return text.append(random.pick(leaves)).append(random.pick(spaces));
  text += choice == 1 ? '[' : '{';
  for (int count = random.between(1, 3); count > 0; --count) {
    const std::string_view key = random.between(0, 60) == 0 ? "e\\u0301" : random.pick(keys);
    if (choice == 2) text.append("\"").append(key).append("\":");
    text += random_json(random, depth - 1) + (count == 1 ? "" : ",");
  }
  return text + (choice == 1 ? ']' : '}');
}

std::string damaged_json(Random& random) {
  static constexpr std::string_view pieces[] = {",", "]", "}",  "\"", "\\",     "0",  ".",  "+",
                                                "x", ":", "\f", "\n", "\ufeff", "//", "]x", "'"};
  return damaged(random, random_json(random, 3), pieces);
}

std::string damaged_csv(Random& random) {
  static constexpr std::string_view fields[] = {
      "a", "", " b ", "1", "é", "\"x,y\"", "\"\"", "\"q\"\"\"", "\"1\r\n\n2\"", "c\rd", "#"};
  static constexpr std::string_view ends[] = {"\n", "\n", "\r\n", "\n\n", "\n\r\n", "\r\r\n"};
  static constexpr std::string_view pieces[] = {",", "\"", "\n", "\r", " "};
  const int columns = random.between(1, 3);
  std::string text = std::string("id,\"a b\",é")
                         .substr(0, columns == 1   ? 2
                                    : columns == 2 ? 8
                                                   : 11);
  if (random.between(0, 15) == 0) text = random.pick(fields);
  if (random.between(0, 15) == 0) text += ",id";
  for (int rows = random.between(0, 3); rows > 0; --rows)
    for (int i = 0; i < columns; ++i)
      text.append(i == 0 ? random.pick(ends) : ",").append(random.pick(fields));
  return damaged(random, text.append(random.flip() ? random.pick(ends) : ""), pieces);
}

BOOST_AUTO_TEST_SUITE(json_conformance, *needs_terraform())

BOOST_AUTO_TEST_CASE(json_and_csv_functions_agree_with_terraform, *random_test()) {
  // Before 1.15, tfpp does not predict a key that appears twice with values of different types.
  const tfpp::grammar::Target target = TerraformJudge::target();
  const bool is_lenient = target.product == tfpp::grammar::Product::terraform &&
                          target.version < tfpp::grammar::Version{1, 15};
  test_random_calls({value_calls("jsonencode"),
                     string_calls("jsondecode", damaged_json, is_lenient ? 15 : 0),
                     string_calls("csvdecode", damaged_csv)});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace json_conformance_tests
