// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/encodable_values.hpp"
#include "support/terraform.hpp"
#include <tfpp/impl/base/text/code_point.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfvars_conformance_tests {

using namespace tfpp_test;

std::string random_variables(Random& random) {
  static constexpr std::string_view names[] = {"a", "long_name", "b-c", "größe", "for", "in", "1x"};
  std::string text = "{ ";
  for (int count = random.between(0, 3); count > 0; --count) {
    text += native_string(random.pick(names)) + " = ";
    text += encodable_value(random, 2) + ", ";
  }
  return disturbed(random, {random.between(0, 15) == 0 ? "tomap({ a = 1 })" : text + "}"});
}

std::string random_tfvars(Random& random) {
  static constexpr std::string_view values[] = {"1",
                                                "-1.5",
                                                "null",
                                                "true",
                                                "\"a\\n${1 + 1}\"",
                                                "[1, \"b\", [],]",
                                                "{ a = 1, \"b c\" : {} }",
                                                "<<-EOT\n  a\n   b\n  EOT",
                                                "[for x in [1, 2] : x * 2]",
                                                "true ? 1 : \"b\"",
                                                "(\n1\n) # note",
                                                "{ a = [1] }.a[0]",
                                                "\"é\"",
                                                "var.x",
                                                "upper(\"a\")",
                                                "[][0]",
                                                "1 + \"a\"",
                                                "{ a.b = 1 }"};
  static constexpr std::string_view pieces[] = {"\n",         "=",    ",",    "\"",
                                                "block {}\n", "\r\n", "/* */"};
  std::string text;
  for (int count = random.between(0, 3); count > 0; --count) {
    text.append(1, static_cast<char>('a' + random.between(0, 15))).append(" = ");
    text.append(random.pick(values)).append("\n");
  }
  return damaged(random, text, pieces);
}

std::string random_characters(Random& random) {
  std::string text;
  for (int count = 0; count < 50; ++count) {
    const auto code = random.between<std::uint32_t>(0, random.flip() ? 0x3400 : 0x32000);
    if (code < 0xD800 || code > 0xDFFF)
      tfpp::detail::text::encode_utf8(code, [&](char byte) { text += byte; });
    text += ',';
  }
  return text;
}

BOOST_AUTO_TEST_SUITE(tfvars_conformance, *needs_terraform())

BOOST_AUTO_TEST_CASE(functions_of_the_built_in_provider_agree_with_terraform, *random_test()) {
  // OpenTofu rejects a partly unknown value, but what is unknown to tfpp may be known in a plan.
  const std::size_t percent =
      TerraformJudge::target().product == tfpp::grammar::Product::opentofu ? 2 : 0;
  test_random_calls({value_calls("provider::terraform::encode_expr", percent),
                     string_calls("provider::terraform::encode_expr", random_characters, percent),
                     {"provider::terraform::encode_tfvars", random_variables, percent},
                     // A reference in a loop or branch leaves the result unknown.
                     string_calls("provider::terraform::decode_tfvars", random_tfvars, 1)});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tfvars_conformance_tests
