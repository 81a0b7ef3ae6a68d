// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace deep_merge_tests {

using namespace tfpp;
using tfpp_test::rejects;

std::string merged(const ValueView& before, const ValueView& added) {
  return Resource("a_b", "c").set("tags", before).merge("tags", added).get("tags").json();
}

BOOST_AUTO_TEST_SUITE(deep_merge)

BOOST_AUTO_TEST_CASE(merges_objects_at_any_depth) {
  BOOST_TEST(merged({{"a", 1}, {"b", {{"c", 2}, {"d", 3}}}}, {{"b", {{"d", 4}}}, {"e", 5}}) ==
             R"({"a":1,"b":{"c":2,"d":4},"e":5})");
  BOOST_TEST(merged({{"a", List{1}}}, {{"a", List{2}}}) == R"({"a":[2]})");
  BOOST_TEST(Resource("a_b", "c").merge("tags", {{"a", 1}}).get("tags").json() == R"({"a":1})");
}

BOOST_AUTO_TEST_CASE(keeps_expressions) {
  BOOST_TEST(merged(var("tags"), {{"a", 1}}) == R"x("${merge(var.tags, { a = 1 })}")x");
  BOOST_TEST(merged({{"a", var("x")}}, {{"b", 1}}) == R"({"a":"${var.x}","b":1})");
  BOOST_TEST(merged(var("a"), var("b")) == R"x("${merge(var.a, var.b)}")x");
}

BOOST_AUTO_TEST_CASE(rejects_what_is_not_an_object) {
  BOOST_TEST(rejects([] { return merged("text", {{"a", 1}}); }, {"tags: cannot merge a string"}));
  BOOST_TEST(rejects([] { return merged({{"a", 1}}, 2); }, {"expected an object"}));
}

BOOST_AUTO_TEST_CASE(for_each_edits_the_matching_blocks_of_one_class) {
  Document doc;
  doc.add(Resource("aws_a", "one"), Resource("aws_b", "two"), Resource("gcp_a", "one"),
          Data("aws_a", "one"));
  BOOST_TEST(doc.for_each<Resource>("aws_*", [](Resource& r) { r.set("x", 1); }) == 2U);
  BOOST_TEST(doc.for_each<Resource>("*_a.o?e", [](Resource& r) { r.set("y", 2); }) == 2U);
  BOOST_TEST(to_json(doc, {.layout = Layout::compact}) ==
             R"({"resource":{"aws_a":{"one":{"x":1,"y":2}},"aws_b":{"two":{"x":1}},)"
             R"("gcp_a":{"one":{"y":2}}},"data":{"aws_a":{"one":{}}}})");
}

BOOST_AUTO_TEST_CASE(for_each_changes_nothing_if_an_edit_throws) {
  Document doc;
  doc.add(Resource("a_b", "good"), Resource("a_b", "bad").set("tags", 1));
  const std::string before = to_json(doc);
  BOOST_CHECK_THROW(doc.for_each<Resource>("*", [](Resource& r) { r.merge("tags", {{"a", 1}}); }),
                    Error);
  BOOST_TEST(to_json(doc) == before);
}

/// Returns the expression that results from a merge, and checks that repeating it changes nothing.
std::string merged_twice(const ValueView& before, const ValueView& added) {
  Resource resource("a_b", "c");
  const std::string once = resource.set("tags", before).merge("tags", added).get("tags").json();
  BOOST_TEST(resource.merge("tags", added).get("tags").json() == once);
  return std::string(resource.get("tags").as_expr().view().text);
}

BOOST_AUTO_TEST_CASE(keeps_the_nested_members_of_an_expression) {
  BOOST_TEST(merged_twice(local("t"), {{"l", {{"b", 2}}}}) ==
             "merge(local.t, { l = merge(try(local.t.l, {}), { b = 2 }) })");
  BOOST_TEST(merged_twice(local("t"), {{"a.b", {{"c", {{"d", 1}}}}}}) ==
             R"(merge(local.t, { "a.b" = merge(try(local.t["a.b"], {}), )"
             R"({ c = merge(try(local.t["a.b"].c, {}), { d = 1 }) }) }))");
  BOOST_TEST(merged_twice({{"l", {{"a", 1}}}}, var("t")) ==
             "merge({ l = { a = 1 } }, var.t, { l = merge({ a = 1 }, try(var.t.l, {})) })");
}

BOOST_AUTO_TEST_CASE(extends_a_call_of_merge_instead_of_nesting_it) {
  BOOST_TEST(merged_twice(var("t"), {{"a", "x"}}) == R"(merge(var.t, { a = "x" }))");
  BOOST_TEST(merged_twice(var("t"), var("u")) == "merge(var.t, var.u)");
  BOOST_TEST(merged_twice(var("t"), {{var("k"), tmpl("a{}", var("v"))}}) ==
             R"(merge(var.t, { (var.k) = "a${var.v}" }))");
  BOOST_TEST(merged_twice(expr(R"(merge(a.b, c.d, { x = 1, y = "s" }))"),
                          {{"x", -2}, {"y", {{"n", nullptr}}}, {"z", Object()}}) ==
             "merge(a.b, c.d, { x = -2, y = { n = null }, "
             "z = merge(try(merge(a.b, c.d).z, {}), {}) })");
  BOOST_TEST(merged_twice(expr("merge(var.l...)"), {{"a", 1}}) ==
             "merge(merge(var.l...), { a = 1 })");
}

BOOST_AUTO_TEST_CASE(alternating_calls_keep_one_flat_call) {
  Resource resource("a_b", "c");
  resource.set("tags", var("t"));
  for (int i = 0; i < 5; ++i) resource.merge("tags", {{"a", 1}}).merge("tags", var("u"));
  BOOST_TEST(resource.get("tags").as_expr().view().text == "merge(var.t, { a = 1 }, var.u)");
}

BOOST_AUTO_TEST_CASE(alternating_calls_with_nested_objects_grow_linearly) {
  const auto size_after = [](int rounds) {
    Resource resource("a_b", "c");
    resource.set("tags", var("t"));
    for (int i = 0; i < rounds; ++i) {
      const std::string name = "n" + std::to_string(i);
      resource.merge("tags", var(name));
      if (i % 2 == 0) resource.merge("tags", {{"flat", i}});
      resource.merge("tags", {{"l", {{"m", {{name, i}}}}}});
    }
    return resource.get("tags").json().size();
  };
  BOOST_TEST(size_after(12) < 3 * size_after(6));
}

BOOST_AUTO_TEST_CASE(names_a_long_expression_instead_of_repeating_it) {
  const std::string base = "var." + std::string(200, 'a');
  const std::string named = merged_twice(expr(base), {{"l", {{"b", 2}}}});
  BOOST_TEST(named == "[for _base in [" + base +
                          "] : merge(_base, { l = merge(try(_base.l, {}), { b = 2 }) })][0]");
  BOOST_TEST(merged_twice(expr(named), {{"c", 3}}).ends_with("{ b = 2 }), c = 3 })][0]"));
  BOOST_TEST(merged_twice(expr(base), {{"l", {{"b", expr("_base.x")}}}}).starts_with("merge("));
}

BOOST_AUTO_TEST_CASE(loaded_json_takes_the_same_expressions_as_hcl) {
  const auto job = [](Document doc) {
    doc.for_each<Resource>("*", [](Resource& block) { block.merge("tags", {{"Team", "shop"}}); });
    return doc;
  };
  for (const std::string tags :
       {"var.tags", "merge(var.tags, { a = 1 })", "lookup(var.all, \"a\")", "var.on ? var.a : {}",
        "{ for k, v in var.a : k => v }", "merge(\n    var.tags, # shared\n    local.tags,\n  )"}) {
    const Document hcl =
        load("resource \"t\" \"a\" {\n  tags = " + tags + "\n}\n", {.name = "main.tf"}).value();
    const std::string first = to_json(job(load(to_json(hcl)).value()));
    BOOST_TEST(first == to_json(job(hcl)));
    BOOST_TEST(to_json(job(load(first).value())) == first);
  }
}

BOOST_AUTO_TEST_CASE(only_a_single_interpolation_can_be_an_object) {
  const auto merged_into = [](const std::string& json) {
    Resource block =
        load(R"({"resource":{"t":{"a":{"b":)" + json + "}}}}")->at("t.a").copy<Resource>();
    return block.merge("b", {{"c", {{"d", 1}}}}).get("b").json();
  };
  BOOST_TEST(merged_into(R"("${~ f(1) ~}")") == merged_into(R"("${f(1)}")"));
  BOOST_TEST(merged_into(R"({"c":"${f(1)}"})") == R"({"c":"${merge(f(1), { d = 1 })}"})");
  for (const char* text : {R"("${f(1)}${f(2)}")", R"("a${f(1)}")", R"("${1 + 2}")"})
    BOOST_TEST(rejects([&] { return merged_into(text); }, {"expected an object"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace deep_merge_tests
