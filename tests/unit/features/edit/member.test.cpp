// SPDX-License-Identifier: BSL-1.0
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <string>
#include <vector>

namespace edit_member_tests {

using namespace tfpp;

Resource thing() { return Resource("test_thing", "x"); }

/// Returns the arguments of a resource as compact JSON.
std::string items(const Resource& resource) {
  Document document;
  document.add(resource);
  const std::string text = to_json(document, {.layout = Layout::compact});
  const std::string before = R"({"resource":{"test_thing":{"x":)";
  return text.substr(before.size(), text.size() - before.size() - 3);
}

template <class F>
std::string message_of(const F& f) {
  try {
    f();
  } catch (const Error& error) {
    return error.what();
  }
  return "";
}

BOOST_AUTO_TEST_SUITE(edit_member)

BOOST_AUTO_TEST_CASE(sets_one_member_and_leaves_the_others) {
  Resource web = thing().set("tags", {{"a", 1}, {"Name", "old"}, {"b", var("x")}});
  web.set_in("tags.Name", "new").set_in("tags[\"a.b\"]", true);
  BOOST_TEST(items(web) == R"({"tags":{"a":1,"Name":"new","b":"${var.x}","a.b":true}})");
}

BOOST_AUTO_TEST_CASE(creates_missing_objects_and_erases_with_an_empty_optional) {
  Resource web = thing().set_in("a.b.c", 1).set_in("x", 2);
  BOOST_TEST(items(web) == R"({"a":{"b":{"c":1}},"x":2})");
  const std::optional<int> none;
  web.set_in("a.b.c", none).set_in("no.member", none).set_in("a.no.member", none);
  BOOST_TEST(items(web) == R"({"a":{"b":{}},"x":2})");
}

BOOST_AUTO_TEST_CASE(sets_and_removes_elements_of_lists) {
  Resource web = thing().set("l", List{1, {{"a", 2}}, 3});
  web.set_in("l[1].a", 4).set_in("l[0]", std::nullopt);
  BOOST_TEST(items(web) == R"({"l":[{"a":4},3]})");
}

BOOST_AUTO_TEST_CASE(rejects_paths_that_cannot_be_followed) {
  Resource web = thing().set("e", var("x")).set("l", List{1}).block("b", {{"a", 1}});
  const std::string before = items(web);
  BOOST_TEST(message_of([&] { web.set_in("e.a", 1); }) ==
             "cannot set e.a: expected an object along the path, but found an expression");
  BOOST_TEST(message_of([&] { web.set_in("l[1]", 1); }) ==
             "cannot set l[1]: the list has no element [1]");
  BOOST_TEST(message_of([&] { web.set_in("l.a", 1); }) ==
             "cannot set l.a: expected an object along the path, but found a list");
  BOOST_TEST(message_of([&] { web.set_in("no[0]", 1); }) ==
             "cannot set no[0]: expected a list along the path, but found nothing");
  BOOST_TEST(message_of([&] { web.set_in("b[1].a", 1); }).find("edit_blocks(\"b\"") !=
             std::string::npos);
  BOOST_TEST(!message_of([&] { web.set_in("", 1); }).empty());
  BOOST_TEST(!message_of([&] { web.set_in("[0]", 1); }).empty());
  BOOST_TEST(items(web) == before);
}

BOOST_AUTO_TEST_CASE(a_reader_can_be_passed_as_a_value) {
  Document document;
  document.add(thing().set("tags", {{"a", List{1, var("x")}}}).set("s", "t"));
  const BlockView from = document.at("test_thing.x");
  BOOST_TEST(items(thing().set("q", from.get("tags")).set("r", from.get("s"))) ==
             R"({"q":{"a":[1,"${var.x}"]},"r":"t"})");
  BOOST_TEST(items(thing().set("q", 1).set("q", from.get("none"))) == "{}");
  BOOST_TEST(items(thing().set("q", {{"a", from.get("tags")["a"]}, {"b", from.get("none")}})) ==
             R"({"q":{"a":[1,"${var.x}"]}})");
  BOOST_TEST(items(thing().set("q", List(from.get("tags")["a"]).add(2))) ==
             R"({"q":[1,"${var.x}",2]})");
  BOOST_TEST(items(thing().set("q", Object(from.get("tags")).set("b", 2))) ==
             R"({"q":{"a":[1,"${var.x}"],"b":2}})");
  BOOST_TEST(message_of([&] { static_cast<void>(Object(from.get("s"))); }) ==
             "expected an object, but found a string");
  BOOST_TEST(message_of([&] { static_cast<void>(List(from.get("s"))); }) ==
             "expected a list, but found a string");
}

BOOST_AUTO_TEST_CASE(a_block_can_copy_its_own_values_while_it_grows) {
  Resource web = thing().set("a", {{"x", std::string(300, 'x')}});
  const std::string object = R"({"x":")" + std::string(300, 'x') + R"("})";
  std::string expected = "{\"a\":" + object;
  for (int i = 0; i < 20; ++i) {
    const std::string name = "b" + std::to_string(i);
    web.set(name, {{"q", web.get("a")}}).block("c" + name, {{"q", web.get("a")}});
    expected += ",\"" + name + "\":{\"q\":" + object + "},\"c" + name + "\":{\"q\":" + object + "}";
  }
  BOOST_TEST(items(web) == expected + "}");
}

BOOST_AUTO_TEST_CASE(a_reader_can_be_printed) {
  const Resource web = thing().set("o", {{"a", var("x")}});
  std::ostringstream out;
  out << web.get("o") << web.get("none");
  BOOST_TEST(out.str() == R"({"a":"${var.x}"})");
}

BOOST_AUTO_TEST_CASE(values_are_read_as_objects_lists_maps_and_containers) {
  const Resource web = thing().set("o", {{"a", 1}, {"b", 2}}).set("l", List{3, 1, 3});
  BOOST_TEST(items(thing().set("q", web.get("o").as<Object>().set("c", 3))) ==
             R"({"q":{"a":1,"b":2,"c":3}})");
  BOOST_TEST(web.get("l").as<List<>>().size() == 3U);
  const auto map = web.get("o").as<std::map<std::string, int>>();
  BOOST_TEST((map == std::map<std::string, int>{{"a", 1}, {"b", 2}}));
  BOOST_TEST((web.get("l").as<std::set<int>>() == std::set<int>{1, 3}));
  BOOST_TEST((web.get("l").as<std::vector<int>>() == std::vector<int>{3, 1, 3}));
  BOOST_TEST(!web.get("l").try_as<Object>());
  BOOST_TEST(!web.get("o").try_as<List<>>());
}

BOOST_AUTO_TEST_CASE(finds_and_keeps_the_key_that_tells_an_object_from_blocks) {
  const auto loaded = [](const std::string& body) {
    return load(R"({"resource":{"test_thing":{"x":)" + body + "}}}")
        ->at("test_thing.x")
        .copy<Resource>();
  };
  const std::string marked = R"({"b":{"${\"c\"}":{"d":1},"e":2}})";
  const std::optional<int> none;
  BOOST_TEST(loaded(marked).get("b")["c"]["d"].json() == "1");
  BOOST_TEST(items(loaded(marked).set_in("b.c", 3)) == R"({"b":{"${\"c\"}":3,"e":2}})");
  BOOST_TEST(items(loaded(marked).set_in("b.c.f", 3)) ==
             R"({"b":{"${\"c\"}":{"d":1,"f":3},"e":2}})");
  BOOST_TEST(items(loaded(marked).merge("b", {{"c", {{"f", 3}}}})) ==
             R"({"b":{"${\"c\"}":{"d":1,"f":3},"e":2}})");
  BOOST_TEST(items(loaded(marked).set_in("b.c", none)) == R"({"b":{"${\"e\"}":2}})");
  BOOST_TEST(items(loaded(marked).set_in("b.c", none).set_in("b.e", none)) == R"({"b":"${{}}"})");
  BOOST_TEST(items(loaded(R"({"b":["${{}}"]})").set_in("b[0].c", 1)) ==
             R"({"b":[{"${\"c\"}":1}]})");
}

/// Sets each string "OLD" by its reported path, and expects no other change.
template <class B>
void check_reported_paths(Document document) {
  std::string expected = to_json(document);
  std::vector<std::string> paths;
  detail::visit_values(document, [&](const tfpp::detail::ValuePosition& at) {
    if (at.value.is_string() && at.value.as_string() == "OLD") paths.emplace_back(at.path);
  });
  BOOST_TEST(!paths.empty());
  for (const std::string& path : paths)
    document.edit<B>(document.blocks().front().address(),
                     [&](B& block) { block.set_in(path, "NEW"); });
  while (expected.find("OLD") != std::string::npos)
    expected.replace(expected.find("OLD"), 3, "NEW");
  BOOST_TEST(to_json(document) == expected);
}

BOOST_AUTO_TEST_CASE(accepts_the_reported_paths_of_json) {
  check_reported_paths<Terraform>(
      *load(R"({"terraform": {"backend": {"local": {"path": "OLD"}}}})"));
  check_reported_paths<Resource>(*load(R"({"resource": {"a_b": {"c": {
    "tags": {"a\"]b": "OLD", "c\\n": "OLD", "${var.k}": ["OLD"], "$${x}": "OLD", "": "OLD", "0": "OLD"},
    "connection": {"host": "OLD"},
    "provisioner": [{"local-exec": {"command": "OLD"}}, {"local-exec": {"command": "OLD"}}],
    "dynamic": {"disk": {"for_each": ["OLD"], "content": {"a": {"b": "OLD"}}}},
    "disk": [{"a": "OLD"}, {"//": "OLD", "a": "OLD", "b": {"//": "why", "c": ["OLD"]}}],
    "rule": {"a": "OLD"}, "rule": {"b": "OLD", "c": {"d": "OLD"}, "c": {"e": "OLD"}},
    "outer": {"//": "why", "dynamic": {"d": [{"for_each": [], "content": {"a": "OLD"}}]}}}}}})"));
}

BOOST_AUTO_TEST_CASE(accepts_the_reported_paths_of_native_syntax) {
  check_reported_paths<Resource>(*load(R"(resource "a_b" "c" {
    tags = { (var.k) = "OLD", "${var.k}-a" = "OLD", 1 = "OLD" }
    # first
    disk { a = "OLD" }
    disk {
      inner "label" {
        a = "OLD" # why
      }
    }
    lifecycle {
      precondition {
        condition     = var.ok
        error_message = "OLD"
      }
    }
  })",
                                       {.name = "main.tf"}));
}

BOOST_AUTO_TEST_CASE(only_a_single_nested_block_needs_no_index) {
  Resource web = thing().block("b", {{"a", 1}}).set_in("b.c.d", 2).set_in("b.a", std::nullopt);
  web.block("b", {{"a", 3}}).set_in("b[1].a", comment_next_to("why", 4));
  BOOST_CHECK_THROW(web.set_in("b.a", 5), Error);
  BOOST_CHECK_THROW(web.set_in("b[0]", 5), Error);
  BOOST_TEST(items(web) == R"({"b":[{"c":{"d":2}},{"//":"a: why","a":4}]})");
}

BOOST_AUTO_TEST_CASE(removing_one_of_several_json_blocks_needs_an_index) {
  Resource web = load(R"({"resource":{"test_thing":{"x":
                           {"rule":[{"a":1},{"a":2,"in":[{"b":1},{"b":2}]}]}}}})")
                     ->at("test_thing.x")
                     .copy<Resource>();
  const std::string before = items(web);
  BOOST_TEST(message_of([&] { web.set_in("rule", std::nullopt); }).contains("an index below 2"));
  BOOST_TEST(items(web) == before);
  BOOST_TEST(items(web.set_in("rule[1].in", std::nullopt)) == R"({"rule":[{"a":1},{"a":2}]})");
  BOOST_TEST(items(web.set_in("rule[1]", std::nullopt)) == R"({"rule":[{"a":1}]})");
  BOOST_TEST(items(web.set_in("rule", std::nullopt)) == "{}");
}

BOOST_AUTO_TEST_CASE(a_key_with_dots_needs_brackets) {
  const Object parameters{{"field.delim", ","}, {"a.b.c", {{"d", 1}}}};
  Resource table = thing().set("parameters", parameters).block("serde", {{"in", parameters}});
  const std::string before = items(table);
  const auto message = [&](const char* path, std::optional<int> value = 1) {
    return message_of([&] { table.set_in(path, value); });
  };
  BOOST_TEST(message("parameters.field.delim").ends_with(R"(as in parameters["field.delim"])"));
  BOOST_TEST(message("parameters.field.delim", std::nullopt).ends_with(R"(["field.delim"])"));
  BOOST_TEST(message("serde[0].in.a.b.c.d").ends_with(R"(as in serde[0].in["a.b.c"].d)"));
  BOOST_TEST(items(table) == before);
  BOOST_TEST(message(R"(parameters["field"].delim)") == "");
  BOOST_TEST(message("parameters.field.delim", 2) == "");
  BOOST_TEST(table.get("parameters")["field"]["delim"].as_int() == 2);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace edit_member_tests
