// SPDX-License-Identifier: BSL-1.0
#include "support/policies.hpp"
#include "support/written.hpp"
#include <tfpp/plan.hpp>
#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace template_parts_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::plan_of;
using tfpp_test::plan_of_files;
using tfpp_test::result_of;
using tfpp_test::says;

std::string with_input(const std::string& value) {
  return "resource terraform_data a {}\nlocals { id = terraform_data.a.id }\n"
         "resource terraform_data b {\ninput = " +
         value + "\n}";
}

std::string in_plan(const std::string& value, const Matcher& matcher) {
  return result_of(creates(plan_of(with_input(value)), "terraform_data.b", with("input", matcher)));
}

/// Returns the result on which the document and its plan agree.
std::string in_both(const std::string& value, const Matcher& matcher) {
  std::string result = in_plan(value, matcher);
  BOOST_TEST(result == result_of(has_resource(load(with_input(value), {.name = "main.tf"}),
                                              "terraform_data.b", with("input", matcher))),
             value);
  return result;
}

std::string heredoc(const std::string& text) { return "<<END\n" + text + "\nEND"; }

BOOST_AUTO_TEST_SUITE(template_parts)

BOOST_AUTO_TEST_CASE(the_text_matchers_use_the_known_pieces) {
  const std::string name = R"("jobs-${local.id}:root")";
  BOOST_TEST(in_both(name, "public") == "fails");
  BOOST_TEST(in_both(name, "jobs-1:user") == "fails");
  BOOST_TEST(in_both(name, "jobs-1:root") == "cannot tell");
  BOOST_TEST(in_both(name, substring(":root")) == "passes");
  BOOST_TEST(in_both(name, substring("*")) == "cannot tell");
  BOOST_TEST(in_both(name, regex("^jobs-.*root$")) == "passes");
  BOOST_TEST(in_both(name, regex("^web")) == "fails");
  BOOST_TEST(
      says(creates(plan_of(with_input(name)), "terraform_data.b", with("input", "x")).message(),
           {R"(found "jobs-${...}:root")"}));
}

BOOST_AUTO_TEST_CASE(json_is_read_around_the_unknown_parts) {
  const std::string text = heredoc(R"({"a": "x", "in_string": "arn:${lower("${local.id}")}/*",
    "value": ${local.id}, "list": ["k", ${local.id}], "keys": {"${local.id}:sub": 1}})");
  const auto member = [&](const char* name, const Matcher& value) {
    return in_both(text, json_text(superset({{name, value}})));
  };
  BOOST_TEST(member("a", "x") == "passes");
  BOOST_TEST(member("a", "y") == "fails");
  BOOST_TEST(member("other", anything()) == "fails");
  BOOST_TEST(member("in_string", "*") == "fails");
  BOOST_TEST(member("in_string", regex(R"(\*$)")) == "passes");
  BOOST_TEST(member("value", "*") == "cannot tell");
  BOOST_TEST(member("list", contains("*")) == "cannot tell");
  BOOST_TEST(member("list", elements("k", anything())) == "cannot tell");
  BOOST_TEST(member("keys", superset({{"b:sub", 1}})) == "cannot tell");
}

BOOST_AUTO_TEST_CASE(an_unknown_directive_may_add_members) {
  for (const char* text :
       {R"({"a": 1%{ if local.id == "" }, "b": 2%{ endif }})", R"({"a": 1} ${local.id})"})
    BOOST_TEST(in_both(heredoc(text), json_text(superset({{"b", 2}}))) == "cannot tell");
}

BOOST_AUTO_TEST_CASE(format_and_loops_keep_their_known_parts) {
  BOOST_TEST(in_plan(R"(format("%03d:%s:%d%%", 7, "a${local.id}b", local.id))",
                     regex("^007:a.*b:.*%$")) == "passes");
  BOOST_TEST(in_plan(R"(format("%.1s:", "ab${local.id}"))", substring("ab")) == "cannot tell");
  BOOST_TEST(in_plan(R"(formatlist("%s/*", [local.id]))", contains("*")) == "fails");
  BOOST_TEST(in_plan(R"("[%{ for s in ["a", local.id] }\"${s}\",%{ endfor }1]")",
                     json_text(elements("a", unknown(), 1))) == "passes");
  BOOST_TEST(in_plan(R"(jsonencode({a = "arn:${local.id}"}))", json_text(superset({{"a", "*"}}))) ==
             "fails");
}

BOOST_AUTO_TEST_CASE(join_keeps_its_known_elements) {
  const std::string text = R"("[${join(",", [jsonencode({ id = local.id, a = 1 }), "2"])}]")";
  BOOST_TEST(in_plan(text, json_text(elements(superset({{"a", 1}}), 2))) == "passes");
  BOOST_TEST(in_plan(R"(join("-", toset(["a", local.id])))", regex("^a-")) == "cannot tell");
}

BOOST_AUTO_TEST_CASE(the_parts_of_a_template_file_pass_through_modules) {
  const Plan plan = plan_of_files(
      {{"main.tf", R"(
         resource terraform_data a {}
         module m {
           source = "./m"
           text   = templatefile("p.json", { id = terraform_data.a.id })
         })"},
       {"p.json", R"({"Action": "*", "Resource": ${jsonencode([id, "b"])}})"},
       {"m/main.tf",
        "variable text { type = string }\nresource terraform_data b { input = var.text }"}});
  BOOST_TEST(
      creates(plan, "module.m.terraform_data.b",
              with("input", json_text({{"Action", "*"}, {"Resource", elements(unknown(), "b")}}))));
}

BOOST_AUTO_TEST_CASE(a_sensitive_part_stays_hidden) {
  for (const char* value :
       {R"("[\"${sensitive("quince")}\", \"${local.id}\"]")",
        R"(format("[%q, \"%s\"]", sensitive("quince"), local.id))",
        R"("[%{ for s in [local.id, sensitive("quince")] }\"${s}\",%{ endfor }1]")"}) {
    for (const Matcher& matcher : {Matcher("x"), json_text(List{})}) {
      const Verdict verdict =
          creates(plan_of(with_input(value)), "terraform_data.b", with("input", matcher));
      BOOST_TEST((!verdict.passed() && !verdict.message().contains("quince")), verdict);
    }
  }
}

BOOST_AUTO_TEST_CASE(parts_that_double_are_given_up) {
  std::string text = "resource terraform_data a {}\nlocals {\nl0 = \"a${terraform_data.a.id}\"\n";
  for (int i = 0; i < 40; ++i) {
    const std::string last = "${local.l" + std::to_string(i) + '}';
    text.append("l" + std::to_string(i + 1) + " = \"").append(last).append(last) += "\"\n";
  }
  BOOST_TEST(output_is(plan_of(text + "}\noutput o { value = local.l40 }"), "o", unknown()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace template_parts_tests
