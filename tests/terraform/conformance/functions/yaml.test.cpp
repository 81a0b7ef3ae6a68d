// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/encodable_values.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace yaml_conformance_tests {

using namespace tfpp_test;

std::string random_scalar(Random& random) {
  static constexpr std::string_view words[] = {"a",
                                               "two words",
                                               "é",
                                               "~",
                                               "null",
                                               "Null",
                                               "nULL",
                                               "",
                                               "y",
                                               "No",
                                               "ON",
                                               "oFF",
                                               "true",
                                               "0",
                                               "-12",
                                               "+3",
                                               "010",
                                               "1_000",
                                               "0x1F",
                                               "0o17",
                                               "0o8",
                                               "-0x1",
                                               "0b11",
                                               "0X1f",
                                               "1.",
                                               ".5",
                                               "+.5",
                                               "1e3",
                                               "1.5E-2",
                                               "1p2",
                                               "1e",
                                               "inf",
                                               ".nan",
                                               "1:30",
                                               "1.2.3",
                                               "<<",
                                               "a?b",
                                               "http://x",
                                               "YQ==",
                                               "0x10000000000000000",
                                               "2001-12-14",
                                               "2001-2-3",
                                               "2001-02-29",
                                               "2000-02-29",
                                               "2001-13-01",
                                               "2001-12-14t21:59:43.10-05:00",
                                               "2001-12-14T1:2:3Z",
                                               "2001-12-14  21:59:43.5",
                                               "2001-12-14T21:59:43",
                                               "2001-12-14T21:59:43+00:00",
                                               "2001-12-14T24:00:00Z",
                                               "2001-12-14T21:59:43+24:60",
                                               "2001-12-14 21:59:43.10 -5",
                                               "a\\/b",
                                               "\\t\\u00e9\\x41"};
  static constexpr std::string_view tags[] = {"!!str ",  "!!int ",    "!!float ",     "!!bool ",
                                              "!!null ", "!!binary ", "!!timestamp ", "!!map ",
                                              "!x ",     "! "};
  const std::string tag(random.between(0, 9) == 0 ? random.pick(tags) : "");
  if (random.between(0, 19) == 0) return tag + long_number(random);
  const int style = random.between(0, 7);
  const std::string quote = style == 0 ? "'" : style == 1 ? "\"" : "";
  return tag + quote + std::string(random.pick(words)) + quote;
}

std::string random_key(Random& random) {
  static constexpr std::string_view keys[] = {"a", "b", "c", "name", "\"d e\"", "&k f"};
  return random.between(0, 7) == 0 ? random_scalar(random) : std::string(random.pick(keys));
}

/// Returns a node that follows an indicator. Its further lines start with `margin`.
std::string random_node(Random& random, const std::string& margin) {
  static constexpr std::string_view headers[] = {"|", "|-", "|+", ">", ">-", "|1-"};
  const int choice = random.between(0, margin.size() > 4 ? 11 : 17);
  std::string text = random.between(0, 7) == 0 ? "&x " : "";
  if (choice < 6) return text + random_scalar(random);
  if (choice == 6) return random.flip() ? "*x" : "*base";
  if (choice < 9) {
    text.append(random.pick(headers)).append(margin);
    text += random_scalar(random);
    return choice == 7 ? text : text + margin + margin + "more" + margin + " text";
  }
  const bool is_flow = choice < 12;
  const bool is_mapping = choice > 13 || choice == 9;
  if (is_flow) text += is_mapping ? '{' : '[';
  for (int count = random.between(1, 3); count > 0; --count) {
    if (!is_flow) text += margin + (is_mapping ? "" : "- ");
    if (is_mapping && random.between(0, 7) == 0) {
      text += random.between(0, 4) == 0 ? "<<: [*base]" : "<<: *base";
    } else {
      if (is_mapping) text += random_key(random) + ": ";
      text += is_flow ? random_scalar(random) : random_node(random, margin + "  ");
    }
    if (is_flow) text += count != 1 ? ", " : is_mapping ? "}" : "]";
  }
  return text;
}

std::string damaged_yaml(Random& random) {
  static constexpr std::string_view starts[] = {
      "", "", "---\n", "# note\n", "\ufeff", "%YAML 1.1\n---\n", "", "", "", "%YAML 1.2\n---\n"};
  static constexpr std::string_view pieces[] = {"\t",   " ",    "\n", ":",       "- ",
                                                "[",    "\"",   " #", "\n---\n", "\n...\n",
                                                "\x01", "\r\n", "? ", "@",       "\u2028"};
  std::string text(random.pick(starts));
  if (random.between(0, 3) != 0) text += "base: &base {a: 1, z: 2}\nvalue: ";
  return damaged(random, text + random_node(random, "\n  "), pieces);
}

BOOST_AUTO_TEST_SUITE(yaml_conformance, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(yaml_functions_agree_with_terraform, *random_test()) {
  // A few texts use syntax on which libyaml and Terraform's port of it differ, such as `[a:]`.
  test_random_calls({value_calls("yamlencode"), string_calls("yamldecode", damaged_yaml, 1)});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace yaml_conformance_tests
