// SPDX-License-Identifier: BSL-1.0
#include "support/checked.hpp"
#include <tfpp/impl/features/check/rules/likely_mistakes.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace check_likely_mistakes_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string linted(const std::string& text) {
  return broken_rules(
      text, {.lint = true, .disabled = {"unused-variable", "unused-local", "unused-data"}});
}

BOOST_AUTO_TEST_SUITE(check_likely_mistakes)

BOOST_AUTO_TEST_CASE(warns_about_misspelled_meta_arguments) {
  const auto resource = [](std::string_view name) {
    return linted(detail::joined({R"({"resource":{"t_x":{"r":{")", name, R"(":"x"}}}})"}));
  };
  for (const std::string_view name :
       {"depend_on", "dependson", "depends_one", "provisoner", "life_cycle", "lifecylce", "foreach",
        "cuont", "conection", "dynmaic"}) {
    BOOST_TEST_CONTEXT(name) { BOOST_TEST(resource(name) == "near-meta-argument"); }
  }
  for (const std::string_view name :
       {"mount", "account", "counts", "providers", "connections", "on_depends", "for"}) {
    BOOST_TEST_CONTEXT(name) { BOOST_TEST(resource(name) == ""); }
  }
  BOOST_TEST(linted(R"({"data":{"t_x":{"r":{"depend_on":"x"}}}})") == "near-meta-argument");
  BOOST_TEST(linted(R"({"module":{"m":{"source":"a/b/c","verison":"1"}}})") ==
             "near-meta-argument");
  BOOST_TEST(linted(R"({"module":{"m":{"source":"a/b/c","sources":"1"}}})") == "");
  BOOST_TEST(linted(R"({"provider":{"p":{"ailas":"x"}}})") == "near-meta-argument");
  BOOST_TEST(linted(R"({"resource":{"t_x":{"r":{"a":{"depend_on":"x"}}}}})") == "");
}

BOOST_AUTO_TEST_CASE(warns_about_an_object_in_place_of_its_id) {
  const auto subnet = [](std::string_view argument, std::string_view value) {
    return linted(
        detail::joined({R"({"resource":{"aws_vpc":{"main":{}},"aws_subnet":{"a":{")", argument,
                        R"(":)", value, R"(}}},"data":{"aws_vpc":{"d":{}}}})"}));
  };
  BOOST_TEST(subnet("vpc_id", R"("${aws_vpc.main}")") == "whole-object");
  BOOST_TEST(subnet("vpc_id", R"("${resource.aws_vpc.main}")") == "whole-object");
  BOOST_TEST(subnet("vpc_id", R"("${data.aws_vpc.d}")") == "whole-object");
  BOOST_TEST(subnet("role_arn", R"("${aws_vpc.main}")") == "whole-object");
  BOOST_TEST(subnet("vpc_ids", R"(["${aws_vpc.main}"])") == "whole-object");
  BOOST_TEST(subnet("network", R"({"vpc_id":"${aws_vpc.main}"})") == "whole-object");
  BOOST_TEST(subnet("vpc_id", R"("${aws_vpc.main.id}")") == "");
  BOOST_TEST(subnet("vpc_id", R"("${data.aws_vpc.d.id}")") == "");
  BOOST_TEST(subnet("vpc", R"("${aws_vpc.main}")") == "");
  BOOST_TEST(linted(R"({"resource":{"aws_vpc":{"main":{"count":2}},)"
                    R"("aws_subnet":{"a":{"vpc_id":"${aws_vpc.main[0]}"}}}})") == "whole-object");
}

BOOST_AUTO_TEST_CASE(warns_about_swapped_labels) {
  const std::string swapped = R"("resource":{"web":{"aws_instance":{}}}})";
  BOOST_TEST(linted(R"({"provider":{"aws":{}},)" + swapped) == "swapped-labels");
  BOOST_TEST(linted(R"({"terraform":{"required_providers":{"aws":"1"}},)" + swapped) ==
             "swapped-labels");
  BOOST_TEST(linted(R"({"data":{"aws_ami":{"x":{}}},)" + swapped) == "swapped-labels");
  BOOST_TEST(linted("{" + swapped) == "");
  BOOST_TEST(linted(R"({"provider":{"aws":{},"web":{}},)" + swapped) == "");
  BOOST_TEST(linted(R"({"provider":{"aws":{}},"resource":{"aws_instance":{"aws_web":{}}}})") == "");
  BOOST_TEST(linted(R"({"provider":{"aws":{}},"resource":{"random_id":{"aws_web":{}}}})") == "");
  BOOST_TEST(linted(R"({"resource":{"clumio_connection":{"clumio_callback":{}}}})") == "");
  BOOST_TEST(linted(R"({"provider":{"aws":{}},"data":{"http":{"aws_web":{}}}})") == "");
}

BOOST_AUTO_TEST_CASE(warns_about_strings_that_look_like_references) {
  const auto input = [](std::string_view value) {
    return linted(
        detail::joined({R"({"variable":{"env":{}},"locals":{"l":1},"module":{"m":)",
                        R"({"source":"a/b/c"}},"resource":{"terraform_data":{"x":{},"y":)",
                        R"({"input":")", value, R"("}}}})"}));
  };
  for (const std::string_view value :
       {"web-$${var.env}", "$${var.env}", "$${upper(var.env)}", "${var.env}-$${local.l}",
        "terraform_data.x.id", "var.env", "local.l", "module.m.id", "$${var.other}"}) {
    BOOST_TEST_CONTEXT(value) { BOOST_TEST(input(value) == "reference-in-text"); }
  }
  for (const std::string_view value :
       {"$${HOME}", "terraform_data.x", "terraform_data.z.id", "var.other", "see var.env",
        "example.com", "$${a.b}", "${var.env}", "module.m"}) {
    BOOST_TEST_CONTEXT(value) { BOOST_TEST(input(value) == ""); }
  }
  BOOST_TEST(linted(R"({"variable":{"env":{"description":"var.env"}}})") == "");
  // A C++ string is always literal text.
  Document doc;
  doc.add(Variable("env"));
  doc.add(Resource("terraform_data", "a").set("input", "web-${var.env}"));
  const Diagnostics found = tfpp::check(doc, {.lint = true, .disabled = {"unused-variable"}});
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found.begin()->rule == "reference-in-text");
}

std::string linted(const Document& doc) {
  std::string out;
  for (const Diagnostic& each : tfpp::check(doc, {.lint = true, .disabled = {"unused-variable"}}))
    out += each.rule;
  return out;
}
Resource with_input(const Value& input) {
  return Resource("terraform_data", "a").set("input", input);
}

BOOST_AUTO_TEST_CASE(tells_terraform_interpolations_from_those_of_other_languages) {
  for (const std::string_view text :
       {"a-${var.undeclared}", "${local.x}", "${each.key}", "${each.value.port}", "${count.index}",
        "${self.id}", "${path.module}/f", "${terraform.workspace}", "${terraform_data.a.id}",
        "${terraform_data.undeclared.id}", "${ var.a[count.index] }", "${HOME}/${var.x}",
        "${jsonencode({a = var.x})}", "${~ var.x ~}", "%{ if var.x }a%{ endif }",
        "%{for x in var.xs}a%{endfor}", "home/$${aws:username}"}) {
    BOOST_TEST(linted(Document().add(with_input(text))) == "reference-in-text", text);
  }
  for (const std::string_view text : {"${HOME}",
                                      "${aws:userid}",
                                      "${AWS::Region}",
                                      "${{ github.ref }}",
                                      "${path.sep}",
                                      "${user.name}",
                                      "${user_data.a.b}",
                                      "${data.user.name}",
                                      "${module.exports}",
                                      "${x:-var.y}",
                                      "${stageVariables.env}",
                                      "${self:custom.a}",
                                      "%{http_code}",
                                      "%{a.b}",
                                      "${var.x",
                                      "${}",
                                      "${~}",
                                      "{var.x}",
                                      "$${HOME}",
                                      "$${X:-a}",
                                      "$${"}) {
    BOOST_TEST(linted(Document().add(with_input(text))) == "", text);
  }
}

BOOST_AUTO_TEST_CASE(finds_interpolations_wherever_text_can_stand) {
  const std::string text = "a-${var.env}";
  const auto with_env = [](const auto& block) {
    return linted(Document().add(Variable("env"), block));
  };
  BOOST_TEST(with_env(with_input(fn::upper(text))) == "reference-in-text");
  BOOST_TEST(with_env(with_input(fn::jsonencode({{"k", text}}))) == "reference-in-text");
  BOOST_TEST(with_env(with_input(tmpl("{}{}", text, var("env")))) == "reference-in-text");
  BOOST_TEST(with_env(with_input({{text, 1}})) == "reference-in-text");
  BOOST_TEST(with_env(Variable("name").default_(text)) == "reference-in-text");
  BOOST_TEST(with_env(Variable("name").description(text)) == "");
  BOOST_TEST(with_env(with_input(text).comment("tfpp:ignore reference-in-text")) == "");
  BOOST_TEST(with_env(with_input(1).comment(text)) == "");
  BOOST_TEST(tfpp::check(Document().add(with_input(as_is(text)))).empty());
}

BOOST_AUTO_TEST_CASE(text_with_a_blocks_name_and_attribute_looks_like_a_reference) {
  const auto beside_logs = [](const char* text) {
    return linted(Document().add(Resource("terraform_data", "logs"), with_input(text)));
  };
  BOOST_TEST(beside_logs("${logs.arn}/*") == "reference-in-text");
  BOOST_TEST(beside_logs("${logs.length} ${event.id}") == "");
}

BOOST_AUTO_TEST_CASE(finds_a_reference_with_escaped_quotes_in_serialized_json) {
  for (const std::string_view text :
       {R"({"Resource":"${element(split(\":\", terraform_data.a.output), 6)}/user"})",
        R"({"a":"{\"b\":\"${var.m[\\\"k\\\"]}\"}"})", R"({"a":"${var.n \u003e 1}"})",
        R"({"a":"%{ if var.env == \"prod\" }a%{ endif }"})"}) {
    BOOST_TEST(linted(Document().add(with_input(text))) == "reference-in-text", text);
  }
  for (const std::string_view text : {R"({"a":"${row.get(\"id\")}"})", R"(${var.a\})"})
    BOOST_TEST(linted(Document().add(with_input(text))) == "", text);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_likely_mistakes_tests
