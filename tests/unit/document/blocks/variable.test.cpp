// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/api/document/expr/functions.hpp>
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/blocks/variable.hpp>

#include <boost/test/unit_test.hpp>

#include <concepts>
#include <string>

namespace blocks_variable_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string body_text(const Variable& variable) {
  const std::string text = written(variable);
  const std::string before = R"({"variable":{"v":)";
  return text.substr(before.size(), text.size() - before.size() - 2);
}

Variable v() { return Variable("v"); }

BOOST_AUTO_TEST_SUITE(variable_block)

BOOST_AUTO_TEST_CASE(writes_arguments_in_insertion_order) {
  BOOST_TEST(written(Variable("v")) == R"({"variable":{"v":{}}})");
  BOOST_TEST(
      body_text(v().comment("why")
                    .type(types::string)
                    .default_("dev")
                    .description("d")
                    .sensitive()
                    .nullable(false)
                    .ephemeral(false)) ==
      R"({"//":"why","type":"string","default":"dev","description":"d","sensitive":true,"nullable":false,"ephemeral":false})");
  BOOST_TEST(body_text(v().deprecated("use w").const_()) ==
             R"({"deprecated":"use w","const":true})");
  BOOST_TEST(body_text(v().type(types::map(types::list(types::any)))) ==
             R"-({"type":"map(list(any))"})-");
}

BOOST_AUTO_TEST_CASE(has_a_literal_default) {
  BOOST_TEST(body_text(v().default_("${a} %{b} $${c}")) == R"({"default":"${a} %{b} $${c}"})");
  BOOST_TEST(body_text(v().default_({{"${k}", List{"%{x}", 1, nullptr}}})) ==
             R"({"default":{"${k}":["%{x}",1,null]}})");
  BOOST_TEST(body_text(v().default_(nullptr)) == R"({"default":null})");
  BOOST_TEST(body_text(v().default_({{"BusinessOwner", "x"}, {"a.b/c", "y"}})) ==
             R"({"default":{"BusinessOwner":"x","a.b/c":"y"}})");
  static_assert(!detail::Viewable<Expr, false>);
  BOOST_TEST(rejects([] { return v().default_(Value(List{var("x")})); },
                     {"expression", "literally", "var.x"}));
  BOOST_TEST(
      rejects([] { return v().set("default", var("x")); }, {"variable \"v\"", "default", "var.x"}));
}

BOOST_AUTO_TEST_CASE(has_literal_strings) {
  BOOST_TEST(body_text(v().description("uses ${x}")) == R"({"description":"uses ${x}"})");
  BOOST_TEST(rejects([] { return v().set("description", var("x")); }, {"description", "var.x"}));
  BOOST_TEST(rejects([] { return v().set("description", List{"x"}); }, {"description", "string"}));
  BOOST_TEST(rejects([] { return v().set("description", nullptr); }, {"description", "string"}));
  BOOST_TEST(rejects([] { return v().set("sensitive", "maybe"); }, {"sensitive", "true or false"}));
  BOOST_TEST(rejects([] { return v().set("type", 1); }, {"type", "type constraint"}));
}

BOOST_AUTO_TEST_CASE(writes_validations_in_order) {
  const Variable env("env");
  BOOST_TEST(
      written(Variable("env")
                  .validation(fn::contains(List{"dev", "prod"}, env), "env is dev or prod")
                  .validation(env.ref() != "", tmpl("{} is empty", env))) ==
      R"({"variable":{"env":{"validation":[)"
      R"({"condition":"${contains([\"dev\", \"prod\"], var.env)}","error_message":"env is dev or prod"},)"
      R"({"condition":"${var.env != \"\"}","error_message":"${var.env} is empty"}]}}})");
}

BOOST_AUTO_TEST_CASE(returns_references) {
  const Variable net("net");
  BOOST_TEST(to_native(net.ref()) == "var.net");
  BOOST_TEST(to_native(net.attr("id")) == "var.net.id");
  BOOST_TEST(to_native(net["k"]) == "var.net[\"k\"]");
}

BOOST_AUTO_TEST_CASE(acts_as_its_reference_in_operators) {
  const Variable env("env");
  const Variable flag("flag");
  BOOST_TEST(to_native(env == "prod") == "var.env == \"prod\"");
  BOOST_TEST(to_native("prod" != env) == "\"prod\" != var.env");
  BOOST_TEST(to_native(env == nullptr) == "var.env == null");
  BOOST_TEST(to_native(env + 1 < 3) == "var.env + 1 < 3");
  BOOST_TEST(to_native(env - var("x")) == "var.env - var.x");
  BOOST_TEST(to_native(var<types::number>("x") * env) == "var.x * var.env");
  BOOST_TEST(to_native(env == local("x")) == "var.env == local.x");
  BOOST_TEST(to_native(!flag && env) == "!var.flag && var.env");
  BOOST_TEST(to_native(-env) == "-var.env");
  BOOST_TEST(to_native(env < flag) == "var.env < var.flag");
  BOOST_TEST(to_native(flag || env) == "var.flag || var.env");
  BOOST_TEST(to_native(cond(env == "prod", 1, 2)) == "var.env == \"prod\" ? 1 : 2");
  static_assert(std::same_as<decltype(env == "prod"), Expr>);
  static_assert(std::convertible_to<decltype(env == flag), bool>);  // compares the blocks
}

BOOST_AUTO_TEST_CASE(rejects_names_reserved_in_module_blocks) {
  for (const char* name : {"source", "version", "providers", "count", "for_each", "depends_on",
                           "lifecycle", "locals", "provider", "_"})
    BOOST_TEST(rejects([&] { return Variable(name); }, {"variable", this_file(), name}));
  for (const char* name : {"", "1", "a b"})
    BOOST_TEST(
        rejects([&] { return Variable(name); }, {"variable", this_file(), name, "identifier"}));
  // Only later versions reserve this name.
  BOOST_TEST(says(written(Variable("ignore_nested_deprecations")), {"ignore_nested_deprecations"}));
}

BOOST_AUTO_TEST_CASE(rejects_a_duplicate_declaration) {
  const Variable one("v");
  const Variable two = Variable("v").default_(1);
  BOOST_TEST(rejects([&] { return written(one, Variable("w"), two); },
                     {"variable \"v\"", line_of(one), line_of(two)}));
}

BOOST_AUTO_TEST_CASE(suggests_similar_names) {
  BOOST_TEST(rejects([] { return v().set("desciption", "x"); },
                     {"variable \"v\"", "desciption", "did you mean \"description\"?"}));
  BOOST_TEST(rejects([] { return v().block("validations", {}); },
                     {"variable \"v\"", "did you mean \"validation\"?"}));
  BOOST_TEST(rejects([] { return v().set("validation", 1); }, {"validation", "block"}));
  BOOST_TEST(rejects([] { return v().block("default", {}); }, {"default", "argument"}));
  BOOST_TEST(rejects([] { return v().set("frobnicate", 1); }, {"frobnicate", "raw"}));
  BOOST_TEST(body_text(v().set("frobnicate", raw("${x}"))) == R"({"frobnicate":"${x}"})");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_variable_tests
