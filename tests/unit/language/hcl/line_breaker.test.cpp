// SPDX-License-Identifier: BSL-1.0
#include "support/long_expressions.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <cstdint>
#include <string>

namespace line_breaker_tests {

using namespace tfpp;

Document loaded(const std::string& text, const std::string& name = "main.tf") {
  const Loaded result = load(text, {.name = name});
  BOOST_TEST_REQUIRE(!result.diagnostics().has_errors(), text);
  return *result;
}

/// Returns the lines of a local value with this text, after a line break.
std::string written(const std::string& value, unsigned width) {
  const std::string text =
      to_hcl(loaded("locals {\n  a = " + value + "\n}\n"), {.line_width = width});
  return text.substr(8, text.size() - 11);
}

BOOST_AUTO_TEST_SUITE(line_breaker)

BOOST_AUTO_TEST_CASE(breaks_a_policy_and_keeps_its_short_parts) {
  const std::string policy =
      R"(jsonencode({"Version": "1", "Statement": [{Effect: "Allow", Action: ["s3:Get", "s3:Put"],)"
      R"( Resource: "arn:aws:s3:::b/*"}]}))";
  BOOST_TEST(written(policy, 60) == R"(
  a = jsonencode({
    Version = "1"
    Statement = [{
      Effect   = "Allow"
      Action   = ["s3:Get", "s3:Put"]
      Resource = "arn:aws:s3:::b/*"
    }]
  }))");
  BOOST_TEST(written(policy, 0).rfind('\n') == 0U);
}

BOOST_AUTO_TEST_CASE(breaks_only_what_passes_the_width) {
  BOOST_TEST(written("f({ b = \"éé\" })", 21) == "\n  a = f({ b = \"éé\" })");
  BOOST_TEST(written("f({ b = \"éé\" })", 20) == "\n  a = f({\n    b = \"éé\"\n  })");
}

BOOST_AUTO_TEST_CASE(breaks_a_type) {
  const Document document = loaded(
      R"j({"variable": {"v": {"type": "list(object({null = string, port = optional(number, 80)}))"}}})j",
      "main.tf.json");
  BOOST_TEST(to_hcl(document, {.line_width = 50}) == R"(variable "v" {
  type = list(object({
    null = string
    port = optional(number, 80)
  }))
}
)");
}

BOOST_AUTO_TEST_CASE(gives_each_argument_a_line_if_several_are_collections) {
  BOOST_TEST(written("merge(var.tags, { Name = var.name })", 30) == R"(
  a = merge(var.tags, {
    Name = var.name
  }))");
  BOOST_TEST(written("concat([var.a, var.b], [var.c, var.d]...)", 30) == R"(
  a = concat(
    [var.a, var.b],
    [var.c, var.d]...
  ))");
}

BOOST_AUTO_TEST_CASE(breaks_for_expressions_and_lists) {
  BOOST_TEST(written("[for v in var.all : { name = v.name, id = v.id } if v.on]", 40) == R"(
  a = [
    for v in var.all : {
      name = v.name
      id   = v.id
    }
    if v.on
  ])");
  BOOST_TEST(written("[for v in var.all : f([v.name, v.id]) && v.on]", 40) == R"(
  a = [
    for v in var.all :
    f([v.name, v.id]) && v.on
  ])");
  BOOST_TEST(written("[var.first, var.second]", 20) == R"(
  a = [
    var.first,
    var.second,
  ])");
}

BOOST_AUTO_TEST_CASE(leaves_strings_comments_and_line_breaks_alone) {
  for (const std::string value :
       {R"("x${jsonencode({ name = var.name, id = var.id })}")", "f(var.name, var.id, var.other)",
        "f({ name = var.name /* why */, id = var.id })", "f(\n    { name = var.name, id = 1 }\n  )",
        "var.all[f([var.name, var.id])]"})
    BOOST_TEST(written(value, 20) == written(value, 0));
}

BOOST_AUTO_TEST_CASE(as_loaded_breaks_only_new_text) {
  const std::string kept = "locals {\n  a = f({ name = var.name, id = var.id })\n";
  Document document = loaded(kept + "  long_name = 1\n}\n");
  document.edit<Locals>(
      "locals", [](Locals& locals) { locals.set("long_name", raw("${f({ id = var.id })}")); });
  BOOST_TEST(to_hcl(document, {.layout = Layout::as_loaded, .line_width = 30}) ==
             kept + "  long_name = f({\n    id = var.id\n  })\n}\n");
}

BOOST_AUTO_TEST_CASE(deep_nesting_is_indented_only_so_far) {
  std::string value;
  for (int i = 0; i < 70; ++i) value += "f([1, ";
  value += '"' + std::string(2000, 'x') + '"';
  for (int i = 0; i < 70; ++i) value += "])";
  const std::string text = written(value, 1000);
  BOOST_TEST(text.find(std::string(40, ' ')) != std::string::npos);
  BOOST_TEST(text.find(std::string(100, ' ')) == std::string::npos);
}

BOOST_AUTO_TEST_CASE(random_expressions_keep_their_meaning_and_are_stable,
                     *tfpp_test::random_test()) {
  for (std::uint32_t number = 0; number < 100 * tfpp_test::test_rounds(); ++number) {
    tfpp_test::Random random(number);
    const Document document = loaded(tfpp_test::file_of_long_expressions(random));
    const WriteOptions options{.line_width = random.between(1U, 120U)};
    const std::string text = to_hcl(document, options);
    BOOST_TEST_CONTEXT("TFPP_TEST_SEED=" << tfpp_test::test_seed() << '\n' << text) {
      const Document again = loaded(text);
      BOOST_TEST((again == document));
      BOOST_TEST(to_hcl(again, options) == text);
      BOOST_TEST(format_hcl(text).text == text);
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace line_breaker_tests
