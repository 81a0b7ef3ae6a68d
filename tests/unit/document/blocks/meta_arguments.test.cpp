// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/api/document/expr/template.hpp>
#include <tfpp/blocks/meta_arguments.hpp>
#include <tfpp/blocks/module.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/compare.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace blocks_meta_arguments_tests {

using namespace tfpp;
using namespace tfpp_test;

/// Wraps a body in the resource `t.a`.
std::string body_text(const Resource& resource) {
  const std::string text = written(resource);
  const std::string before = R"({"resource":{"t":{"a":)";
  return text.substr(before.size(), text.size() - before.size() - 3);
}

Resource a() { return {"t", "a"}; }

BOOST_AUTO_TEST_SUITE(meta_arguments)

BOOST_AUTO_TEST_SUITE(count_and_for_each)

BOOST_AUTO_TEST_CASE(a_list_is_a_set_of_strings_however_it_is_set) {
  const std::string expected = R"({"for_each":"${toset([\"a\", \"1\", \"true\", var.x])}"})";
  const List list{"a", 1, true, var("x")};
  BOOST_TEST(body_text(a().for_each(list)) == expected);
  BOOST_TEST(body_text(a().set("for_each", list)) == expected);
  BOOST_TEST(body_text(a().for_each(var("x")).set("for_each", list)) == expected);
  BOOST_TEST(says(written(Block("data", {"t", "a"}, Body{{"x", 1}, {"for_each", list}, {"y", 2}})),
                  {R"({"x":1,"for_each":"${toset([)", R"("y":2})"}));
  BOOST_TEST(body_text(a().for_each(std::vector<int>{1, 2})) ==
             R"({"for_each":"${toset([\"1\", \"2\"])}"})");
  BOOST_TEST(body_text(a().for_each(std::vector<double>{0.5, 1e30})) ==
             R"({"for_each":"${toset([tostring(0.5), tostring(1e+30)])}"})");
  BOOST_TEST(written(Module("m").set("for_each", std::vector<int>{1})) ==
             R"({"module":{"m":{"for_each":"${toset([\"1\"])}"}}})");
  BOOST_TEST(body_text(a().for_each(raw(List{"${var.x}"}))) == R"({"for_each":["${var.x}"]})");
  for (const Value& element : {Value(nullptr), Value(List{"x"}), Value(Object{{"k", 1}})})
    BOOST_TEST(rejects([&] { return a().for_each(List{element}); },
                       {"resource", "for_each", "must be strings"}));
}

BOOST_AUTO_TEST_CASE(count_takes_a_number_or_an_expression) {
  BOOST_TEST(body_text(a().count(3)) == R"({"count":3})");
  BOOST_TEST(body_text(a().count(0)) == R"({"count":0})");
  BOOST_TEST(body_text(a().count(fn::length(var("x")))) == R"({"count":"${length(var.x)}"})");
}

BOOST_AUTO_TEST_CASE(a_list_becomes_a_set) {
  BOOST_TEST(body_text(a().for_each(List{"x", "y"})) ==
             R"({"for_each":"${toset([\"x\", \"y\"])}"})");
  BOOST_TEST(body_text(a().for_each(List{var("x"), "${y}"})) ==
             R"({"for_each":"${toset([var.x, \"$${y}\"])}"})");
  BOOST_TEST(body_text(a().for_each(std::vector<std::string>{"x"})) ==
             R"({"for_each":"${toset([\"x\"])}"})");
  BOOST_TEST(body_text(a().for_each(std::set<std::string>{"y", "x"})) ==
             R"({"for_each":"${toset([\"x\", \"y\"])}"})");
  BOOST_TEST(body_text(a().for_each(std::vector<std::string>{})) ==
             R"({"for_each":"${toset([])}"})");
}

BOOST_AUTO_TEST_CASE(maps_and_expressions_are_not_converted) {
  BOOST_TEST(body_text(a().for_each({{"x", 1}, {"y", var("z")}})) ==
             R"({"for_each":{"x":1,"y":"${var.z}"}})");
  BOOST_TEST(body_text(a().for_each(std::map<std::string, int>{{"x", 1}})) ==
             R"({"for_each":{"x":1}})");
  BOOST_TEST(body_text(a().for_each(var("x"))) == R"({"for_each":"${var.x}"})");
}

BOOST_AUTO_TEST_CASE(modules_accept_count_and_for_each) {
  BOOST_TEST(written(Module("m").source("./m").count(2)) ==
             R"({"module":{"m":{"source":"./m","count":2}}})");
  BOOST_TEST(written(Module("m").for_each(List{"x"})) ==
             R"({"module":{"m":{"for_each":"${toset([\"x\"])}"}}})");
}

BOOST_AUTO_TEST_CASE(count_and_for_each_are_mutually_exclusive) {
  Resource counted = a().count(2);
  BOOST_TEST(rejects([&] { return counted.for_each(List{"x"}); },
                     {"resource", line_of(counted), "for_each", "count"}));
  BOOST_TEST(body_text(counted) == R"({"count":2})");
  BOOST_TEST(rejects([] { return a().for_each(List{"x"}).count(2); }, {"count", "for_each"}));
  BOOST_TEST(
      rejects([] { return Module("m").count(1).for_each(List{"x"}); }, {"for_each", "count"}));
  BOOST_TEST(
      rejects([] { return Data("t", "a").count(1).for_each(List{"x"}); }, {"for_each", "count"}));
  // Either can be set once the other has been removed.
  BOOST_TEST(body_text(counted.set("count", std::optional<int>()).for_each(var("x"))) ==
             R"({"for_each":"${var.x}"})");
}

BOOST_AUTO_TEST_CASE(a_splat_refers_to_all_instances) {
  BOOST_TEST(to_native(Resource("a", "b").count(2).splat().attr("id")) == "a.b[*].id");
  BOOST_TEST(to_native(Data("a", "b").splat("id")) == "data.a.b[*].id");
  BOOST_TEST(to_native(Module("m").count(2).splat("id")) == "module.m[*].id");
  BOOST_TEST(to_native(Variable("v").splat("id")) == "var.v[*].id");
}

BOOST_AUTO_TEST_CASE(a_splat_takes_the_values_of_for_each) {
  BOOST_TEST(to_native(Resource("a", "b").for_each(var("m")).splat("id")) == "values(a.b)[*].id");
  BOOST_TEST(to_native(Ephemeral("a", "b").set("for_each", var("m")).splat()) ==
             "values(ephemeral.a.b)[*]");
  BOOST_TEST(to_native(Module("m").for_each(var("m")).splat("id")) == "values(module.m)[*].id");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(depends_on)

BOOST_AUTO_TEST_CASE(writes_blocks_and_references_as_a_list) {
  const Resource web("aws_instance", "web");
  const Data ami("aws_ami", "base");
  const Module net("net");
  BOOST_TEST(body_text(a().depends_on(web)) == R"({"depends_on":["aws_instance.web"]})");
  BOOST_TEST(
      body_text(a().depends_on(web, ami, net, resource("x", "y"), var("v"), local("l"))) ==
      R"({"depends_on":["aws_instance.web","data.aws_ami.base","module.net","x.y","var.v","local.l"]})");
  BOOST_TEST(written(Output("o").value(1).depends_on(web)) ==
             R"({"output":{"o":{"value":1,"depends_on":["aws_instance.web"]}}})");
  BOOST_TEST(written(Module("m").depends_on(web)) ==
             R"({"module":{"m":{"depends_on":["aws_instance.web"]}}})");
}

BOOST_AUTO_TEST_CASE(accepts_a_list_of_references) {
  const std::vector<Expr> references{resource("x", "y"), resource("x", "z")};
  BOOST_TEST(body_text(a().depends_on(references)) == R"({"depends_on":["x.y","x.z"]})");
  BOOST_TEST(body_text(a().depends_on(List{resource("x", "y")}, resource("x", "w"))) ==
             R"({"depends_on":["x.y","x.w"]})");
}

BOOST_AUTO_TEST_CASE(repeated_calls_append_in_place) {
  BOOST_TEST(
      body_text(a().depends_on(resource("x", "y")).set("n", 1).depends_on(resource("x", "z"))) ==
      R"({"depends_on":["x.y","x.z"],"n":1})");
}

BOOST_AUTO_TEST_CASE(rejects_anything_but_whole_objects) {
  const Resource web("aws_instance", "web");
  Resource dependent("t", "a");
  const auto check_rejected = [&](const ValueView& object, std::string_view named) {
    BOOST_TEST(rejects([&] { return dependent.depends_on(object); },
                       {"resource \"t\" \"a\"", line_of(dependent), "depends_on", named}));
  };
  check_rejected(web.attr("id"), "aws_instance.web.id");
  check_rejected(web[0], "aws_instance.web[0]");
  check_rejected("${aws_instance.web}", "${aws_instance.web}");
  check_rejected("aws_instance", "aws_instance");
  check_rejected(fn::length(web), "length(aws_instance.web)");
  check_rejected(tmpl("{}", web), "aws_instance.web");
  check_rejected(List{"aws_instance.web", "not a reference"}, "not a reference");
  BOOST_TEST(rejects([&] { return dependent.depends_on(1); }, {"depends_on"}));
  BOOST_TEST(rejects([&] { return dependent.depends_on(nullptr); }, {"depends_on"}));
  BOOST_TEST(rejects([&] { return dependent.depends_on(Value{{"k", "aws_instance.web"}}); },
                     {"depends_on"}));
  BOOST_TEST((dependent == Resource("t", "a")));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(dependencies_in_braces)

BOOST_AUTO_TEST_CASE(a_braced_list_equals_separate_arguments) {
  const Resource b("t", "b");
  BOOST_TEST(body_text(a().depends_on({b})) == R"({"depends_on":["t.b"]})");
  BOOST_TEST(body_text(a().depends_on({b, "t.c"}).depends_on(var("d"))) ==
             R"({"depends_on":["t.b","t.c","var.d"]})");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(provider)

BOOST_AUTO_TEST_CASE(selects_a_provider_configuration) {
  BOOST_TEST(body_text(a().provider(Provider("aws").alias("west"))) ==
             R"({"provider":"aws.west"})");
  BOOST_TEST(body_text(a().provider(Provider("aws"))) == R"({"provider":"aws"})");
  BOOST_TEST(body_text(a().provider(ProviderReference("google-beta", "eu"))) ==
             R"({"provider":"google-beta.eu"})");
  BOOST_TEST(body_text(a().provider(ProviderReference("aws"))) == R"({"provider":"aws"})");
}

BOOST_AUTO_TEST_CASE(rejects_invalid_provider_references) {
  BOOST_TEST(
      rejects([] { return a().provider(ProviderReference("Aws")); }, {"provider", "aws.west"}));
  BOOST_TEST(rejects([] { return a().provider(ProviderReference("aws", "no alias")); },
                     {"provider", "aws.west"}));
  BOOST_TEST(
      rejects([] { return a().set("provider", tmpl("{}", var("x"))); }, {"provider", "aws.west"}));
  BOOST_TEST(rejects([] { return a().set("provider", nullptr); }, {"provider", "aws.west"}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()

}  // namespace blocks_meta_arguments_tests
