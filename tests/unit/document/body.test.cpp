// SPDX-License-Identifier: BSL-1.0
#include "support/hostile_text.hpp"
#include "support/written.hpp"
#include <tfpp/blocks/block.hpp>
#include <tfpp/blocks/output.hpp>
#include <tfpp/blocks/provider.hpp>
#include <tfpp/blocks/resource.hpp>
#include <tfpp/blocks/terraform.hpp>
#include <tfpp/body.hpp>
#include <tfpp/compare.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <initializer_list>
#include <limits>
#include <map>
#include <optional>
#include <source_location>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace body_tests {

using namespace tfpp;
using namespace tfpp_test;

/// Returns the JSON for `body` when it is used in a provider-defined block.
std::string body_text(const Body& body) {
  const std::string text = written(Block("x", {}, body));
  return text.substr(5, text.size() - 6);  // without {"x": }
}

Body numbered(int arguments) {
  Body body;
  for (int i = 0; i < arguments; ++i) body.set("a" + std::to_string(i), i);
  return body;
}

BOOST_AUTO_TEST_SUITE(body)

BOOST_AUTO_TEST_SUITE(arguments)

BOOST_AUTO_TEST_CASE(arguments_keep_insertion_order) {
  BOOST_TEST(body_text(Body().set("z", 1).set("a", true).set("m", "text")) ==
             R"({"z":1,"a":true,"m":"text"})");
  BOOST_TEST(body_text({{"z", 1}, {"a", nullptr}, {"m", {{"k", List{1, 2}}}}}) ==
             R"({"z":1,"a":null,"m":{"k":[1,2]}})");
}

BOOST_AUTO_TEST_CASE(an_argument_that_is_set_again_keeps_its_position) {
  Body body{{"a", 1}, {"b", "a text that is longer"}, {"c", 3}};
  body.set("b", 2);
  BOOST_TEST(body_text(body) == R"({"a":1,"b":2,"c":3})");
  body.set("b", List{"longer", "again"}).set("a", {{"k", 1}}).set("c", nullptr);
  BOOST_TEST(body_text(body) == R"({"a":{"k":1},"b":["longer","again"],"c":null})");
}

BOOST_AUTO_TEST_CASE(run_time_names_equal_literal_names) {
  const std::string name = "na" + std::string("me");
  BOOST_TEST(body_text(Body().set("name", 1).set("z", 0).set(name, 2)) == R"({"name":2,"z":0})");
  BOOST_TEST(body_text(Body().set(name, 1).set("z", 0).set("name", 2)) == R"({"name":2,"z":0})");
}

BOOST_AUTO_TEST_CASE(an_absent_value_removes_the_argument) {
  const std::optional<int> absent;
  Body body{{"a", 1}, {"b", 2}, {"c", 3}};
  body.set("b", absent);
  BOOST_TEST(body_text(body) == R"({"a":1,"c":3})");
  body.set("never_set", absent).set("b", std::optional(5));
  BOOST_TEST(body_text(body) == R"({"a":1,"c":3,"b":5})");
  body.set("a", absent).set("b", absent).set("c", absent);
  BOOST_TEST((body == Body()));
  BOOST_TEST(body_text({{"a", absent}, {"b", 1}}) == R"({"b":1})");
  BOOST_TEST(written(Block("x", {}, Body().block("y", {{"a", absent}}))) == R"({"x":{"y":{}}})");
}

BOOST_AUTO_TEST_CASE(rejects_duplicate_arguments_in_braces) {
  BOOST_TEST(
      rejects([] { return Body().block("x", {{"a", 1}, {"b", 2}, {"a", 3}}); }, {"a", "twice"}));
  BOOST_TEST(rejects([] { return Body({{"a", 1}, {"b", 2}, {"a", 3}}); }, {"a", "twice"}));
}

BOOST_AUTO_TEST_CASE(argument_names_must_be_identifiers) {
  for (const char* name : {"", "1a", "a b", "a.b", "//", "${x}", "-a", "a\xff"}) {
    const std::string shown = tfpp::detail::text::printable(name);
    BOOST_TEST(rejects([&] { return Body().set(name, 1); }, {shown, "identifier"}), name);
    BOOST_TEST(rejects([&] { return Body().block(name, {}); }, {shown, "identifier"}), name);
  }
  BOOST_TEST(body_text(Body().set(std::string("für-alle"), 1)) == R"({"für-alle":1})");
}

BOOST_AUTO_TEST_CASE(rejects_an_expression_as_an_argument_name) {
  const Expr name = var("x");
  BOOST_TEST(rejects([&] { return Body({{name, 1}}); }, {"argument name must be a string"}));
  BOOST_TEST(
      rejects([&] { return Body().block("x", {{name, 1}}); }, {"argument name must be a string"}));
}

// Large bodies switch to a hash table. The behavior must be the same on both sides of the
// threshold.
BOOST_AUTO_TEST_CASE(finds_arguments_in_bodies_of_any_size) {
  for (const int count : {1, 2, 30, 46, 47, 48, 49, 50, 51, 200}) {
    Body body = numbered(count);
    std::vector<std::pair<std::string, int>> expected;
    for (int i = 0; i < count; ++i) expected.emplace_back("a" + std::to_string(i), i);
    const auto check = [&] {
      std::string text;
      for (const auto& [name, value] : expected)
        text += (text.empty() ? "" : ",") + ('"' + name + "\":") + std::to_string(value);
      BOOST_TEST(body_text(body) == '{' + text + '}');
    };
    check();
    for (const int i : {0, count / 2, count - 1}) {
      const auto at = static_cast<std::size_t>(i);
      expected[at].second = 1000 * i;
      body.set(expected[at].first, 1000 * i);
      check();
    }
    const auto middle = expected.begin() + count / 2;
    body.set(middle->first, std::optional<int>());
    body.set("a_new", 7);
    expected.erase(middle);
    expected.emplace_back("a_new", 7);
    check();
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(comments)

BOOST_AUTO_TEST_CASE(writes_comments_first) {
  BOOST_TEST(body_text(Body().set("a", 1).comment("why")) == R"({"//":"why","a":1})");
  BOOST_TEST(body_text(Body().comment("why")) == R"({"//":"why"})");
  BOOST_TEST(body_text(Body().block("b", {}).comment("why").set("a", 1)) ==
             R"({"//":"why","b":{},"a":1})");
}

BOOST_AUTO_TEST_CASE(writes_multiline_comments_as_arrays) {
  BOOST_TEST(body_text(Body().comment("one\ntwo\n\nfour")) == R"({"//":["one","two","","four"]})");
  BOOST_TEST(body_text(Body().comment("one").set("a", 1).comment("two\nthree")) ==
             R"({"//":["one","two","three"],"a":1})");
}

BOOST_AUTO_TEST_CASE(comments_are_not_templates) {
  BOOST_TEST(body_text(Body().comment("a ${b} \"%{c}\" \\ \t é")) ==
             R"({"//":"a ${b} \"%{c}\" \\ \t é"})");
}

BOOST_AUTO_TEST_CASE(comments_preserve_existing_items) {
  Body body = numbered(60);
  body.block("b", {{"n", 1}}).block("c", {{"n", 2}}).block("b", {{"n", 3}});
  const std::string before = body_text(body);
  body.comment("late").set("a59", 59).set("a0", 0).block("b", {{"n", 4}});
  BOOST_TEST(body_text(body) == R"({"//":"late",)" + before.substr(1, before.find("\"b\"") - 1) +
                                    R"("b":[{"n":1},{"n":3},{"n":4}],"c":{"n":2}})");
}

BOOST_AUTO_TEST_CASE(comments_must_be_utf8) {
  BOOST_TEST(rejects([] { return Body().comment("a\xff"); }, {"UTF-8", "byte 1"}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(nested_blocks)

BOOST_AUTO_TEST_CASE(accepts_braces_a_body_or_a_function) {
  const Body built = Body().set("n", 2).comment("built");
  BOOST_TEST(body_text(Body().block("b", {{"n", 1}}).block("b", built).block("b", [](Body& body) {
               body.set("n", 3).block("c", {});
             })) == R"({"b":[{"n":1},{"//":"built","n":2},{"n":3,"c":{}}]})");
}

BOOST_AUTO_TEST_CASE(groups_blocks_by_first_appearance_of_their_type) {
  BOOST_TEST(body_text(Body()
                           .set("a", 0)
                           .block("b", {{"n", 1}})
                           .set("c", 0)
                           .block("d", {})
                           .block("b", {{"n", 2}})
                           .set("e", 0)
                           .block("b", {{"n", 3}})) ==
             R"({"a":0,"b":[{"n":1},{"n":2},{"n":3}],"c":0,"d":{},"e":0})");
}

BOOST_AUTO_TEST_CASE(groups_labeled_blocks_by_label) {
  BOOST_TEST(body_text(Body()
                           .block("b", {"x"}, {{"n", 1}})
                           .block("b", {"y"}, Body().set("n", 2))
                           .block("b", {"x"}, [](Body& body) { body.set("n", 3); })) ==
             R"({"b":{"x":[{"n":1},{"n":3}],"y":{"n":2}}})");
}

BOOST_AUTO_TEST_CASE(appends_blocks_to_an_argument_of_the_same_name) {
  BOOST_TEST(body_text(Body{{"tags", {{"a", 1}}}, {"z", 1}}.block("tags", {{"b", 2}})) ==
             R"({"tags":[{"a":1},{"b":2}],"z":1})");
  BOOST_TEST(body_text(Body{{"d", List{}}}.block("d", {{"b", 2}}).block("d", {{"b", 3}})) ==
             R"({"d":[{"b":2},{"b":3}]})");
  BOOST_TEST(body_text(Body{{"d", nullptr}}.block("d", [](Body& b) { b.set("b", 2); })) ==
             R"({"d":{"b":2}})");
  BOOST_TEST(body_text(Body{{"d", raw(List{Object{{"a", "${x}"}}})}}.block(
                 Block("d", {"one", "two"}, Body{{"b", "${x}"}}))) ==
             R"({"d":[{"a":"${x}"},{"one":{"two":{"b":"$${x}"}}}]})");
  BOOST_TEST(written(Provider("p").set("assume", Object{{"a", 1}}).block("assume", {{"b", 2}})) ==
             R"({"provider":{"p":{"assume":[{"a":1},{"b":2}]}}})");
  BOOST_TEST(written(Terraform().backend("s3", Body{{"e", Object{{"a", 1}}}}.block("e", {}))) ==
             R"({"terraform":{"backend":{"s3":{"e":[{"a":1},{}]}}}})");
}

BOOST_AUTO_TEST_CASE(blocks_appended_to_an_argument_keep_their_contents) {
  const Body inner = Body()
                         .comment("one")
                         .comment("two")
                         .set("x", var("y"))
                         .block("n", {"l"}, {{"m", 1}})
                         .block("n", {"k"}, {{"m", 2}})
                         .block("p", {})
                         .dynamic(Dynamic("q").for_each(List{1}).content({}));
  BOOST_TEST(body_text(Body{{"d", Object{}}}.block("d", inner)) ==
             R"({"d":[{},{"//":["one","two"],"x":"${var.y}",)"
             R"("n":[{"l":{"m":1}},{"k":{"m":2}}],"p":{},)"
             R"("dynamic":{"q":{"for_each":[1],"content":{}}}}]})");
  // Preserving the order of static and generated blocks requires splitting the body.
  const Body mixed = Body()
                         .block("k", {{"m", 1}})
                         .dynamic(Dynamic("k").for_each(List{2}).content({}))
                         .block("k", {{"m", 3}});
  BOOST_TEST(
      body_text(Body{{"d", nullptr}}.block("d", mixed)) ==
      R"({"d":[[{"k":{"m":1},"dynamic":{"k":{"for_each":[2],"content":{}}}},{"k":{"m":3}}]]})");
}

BOOST_AUTO_TEST_CASE(rejects_a_block_and_an_incompatible_argument_of_the_same_name) {
  BOOST_TEST(
      rejects([] { return Resource("t", "a").set("tags", "x").block("tags", {}); },
              {"resource \"t\" \"a\"", this_file(), "tags", "the argument", "erase(\"tags\")"}));
  BOOST_TEST(rejects([] { return Resource("t", "a").set("tags", var("x")).block("tags", Body()); },
                     {"tags", "the argument"}));
  BOOST_TEST(
      rejects([] { return Resource("t", "a").block("tags", {}).set("tags", Object{}); },
              {"resource \"t\" \"a\"", this_file(), "tags", "block", "erase_blocks(\"tags\")"}));
  Body body;
  body.block("tags", {});
  BOOST_CHECK_THROW(body.set("tags", nullptr), Error);
  body.set("tags", std::optional<int>());
  BOOST_TEST(body_text(body) == "{}");
  // The conflict is also detected in large bodies and in copies.
  Body many;
  for (int i = 0; i < 100; ++i)
    many.block("b" + std::to_string(i), {}).set("a" + std::to_string(i), i);
  const Body copy = many;
  for (int i = 0; i < 100; ++i)
    BOOST_CHECK_THROW(static_cast<void>(Body(copy).set("b" + std::to_string(i), i)), Error);
}

BOOST_AUTO_TEST_CASE(builds_blocks_from_objects_maps_and_ranges) {
  BOOST_TEST(body_text(Body().block("o", Object{{"a", 1}, {"b", {{"c", 2}}}})) ==
             R"({"o":{"a":1,"b":{"c":2}}})");
  BOOST_TEST(body_text(Body().block("m", std::map<std::string, int>{{"q", 1}, {"r", 2}})) ==
             R"({"m":{"q":1,"r":2}})");
  BOOST_TEST(body_text(Body().block("v", std::vector<Body>{Body{{"a", 1}}, Body()})) ==
             R"({"v":[{"a":1},{}]})");
  BOOST_TEST(body_text(Body().block("v", {"l"}, std::vector<Object>{{{"a", 1}}, Object()})) ==
             R"({"v":{"l":[{"a":1},{}]}})");
  BOOST_TEST(
      body_text(Body().block("v", List{Object{{"a", var("x")}}}).block("v", Value(Object()))) ==
      R"({"v":[{"a":"${var.x}"},{}]})");
  BOOST_TEST(body_text(Body().block("v", std::vector<Body>())) == "{}");
  BOOST_TEST(rejects([] { return Body().block("v", List{1}); }, {"v", "object"}));
  BOOST_TEST(rejects([] { return Body().block("v", Value(var("x"))); }, {"v", "object"}));
  BOOST_TEST(
      rejects([] { return Body().block("v", Object{{var("x"), 1}}); }, {"v", "must be a string"}));
  BOOST_TEST(rejects([] { return Body().block("v", Object{{"a b", 1}}); }, {"a b", "identifier"}));
}

BOOST_AUTO_TEST_CASE(block_in_list_always_writes_a_list) {
  BOOST_TEST(written(Resource("t", "a").block_in_list("ingress", {{"from_port", 80}})) ==
             R"({"resource":{"t":{"a":{"ingress":[{"from_port":80}]}}}})");
  Body body;
  body.block_in_list("r", {{"a", nullptr}})
      .set("z", 1)
      .block_in_list("r", Body().set("a", var("x")).block("n", {}))
      .block_in_list("r", [](Body& b) { b.set("a", 3); });
  BOOST_TEST(body_text(body) == R"({"r":[{"a":null},{"a":"${var.x}","n":{}},{"a":3}],"z":1})");
  BOOST_TEST(body_text(Body{{"r", Object{{"a", 1}}}}.block_in_list("r", {})) ==
             R"({"r":[{"a":1},{}]})");
  BOOST_TEST(body_text(Body{{"r", nullptr}}.block_in_list("r", {})) == R"({"r":[{}]})");
  BOOST_CHECK_THROW(static_cast<void>(Body().block("r", {}).block_in_list("r", {})), Error);
  BOOST_CHECK_THROW(static_cast<void>(Body{{"r", "x"}}.block_in_list("r", {})), Error);
}

BOOST_AUTO_TEST_CASE(nested_blocks_can_contain_blocks) {
  BOOST_TEST(body_text(Body().block(
                 "a", Body().block("b", Body().block("c", {{"n", 1}})).block("b", {{"n", 2}}))) ==
             R"({"a":{"b":[{"c":{"n":1}},{"n":2}]}})");
}

BOOST_AUTO_TEST_CASE(finds_blocks_among_many_types) {
  Body body;
  std::string expected;
  for (int i = 0; i < 40; ++i) body.block("t" + std::to_string(i), {{"n", i}});
  for (int i = 0; i < 40; ++i) body.block("t" + std::to_string(i), {{"n", -i}});
  for (int i = 0; i < 40; ++i) {
    const std::string n = std::to_string(i);
    expected += (i == 0 ? "" : ",") + ("\"t" + n) + R"(":[{"n":)" + n + R"(},{"n":)" +
                std::to_string(-i) + "}]";
  }
  BOOST_TEST(body_text(body) == '{' + expected + '}');
}

BOOST_AUTO_TEST_CASE(limits_nesting_to_a_thousand_levels) {
  const auto nested = [](int depth) {
    Body body;
    for (int i = 0; i < depth; ++i) {
      Body outer;
      outer.block("b", body);
      body = std::move(outer);
    }
    return body;
  };
  const std::string text = body_text(nested(1000));
  BOOST_TEST(std::count(text.begin(), text.end(), '{') == 1001);
  BOOST_TEST(rejects([&] { return nested(1001); }, {"nested more than 1000 deep"}));
  // Values count too.
  Value deep = 1;
  for (int i = 0; i < 500; ++i) deep = Value(List<1>{deep});
  Body body = Body().set("v", deep);
  for (int i = 0; i < 500; ++i) body = Body().block("b", body);
  BOOST_TEST(rejects([&] { return Body().block("b", body); }, {"nested more than 1000 deep"}));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(dynamic)

BOOST_AUTO_TEST_CASE(writes_the_collection_and_content) {
  BOOST_TEST(
      body_text(Body().dynamic(Dynamic("setting")
                                   .for_each(var("settings"))
                                   .content([](Body& body, const Iterator& setting) {
                                     body.set("name", setting.key).set("value", setting.value);
                                   }))) ==
      R"({"dynamic":{"setting":{"for_each":"${var.settings}",)"
      R"("content":{"name":"${setting.key}","value":"${setting.value}"}}}})");
}

BOOST_AUTO_TEST_CASE(accepts_a_list_a_map_labels_and_another_iterator) {
  const std::map<std::string, int> map{{"k", 1}};
  BOOST_TEST(
      body_text(Body().dynamic(
          Dynamic("s")
              .for_each(map)
              .iterator("it")
              .labels(List{expr("it.value")})
              .content([](Body& body, const Iterator& it) { body.set("n", it.value + 1); }))) ==
      R"({"dynamic":{"s":{"for_each":{"k":1},"iterator":"it","labels":["${it.value}"],"content":{"n":"${it.value + 1}"}}}})");
  BOOST_TEST(body_text(Body().dynamic(Dynamic("s").for_each(List{1, 2}).content({{"n", 1}}))) ==
             R"({"dynamic":{"s":{"for_each":[1,2],"content":{"n":1}}}})");
}

BOOST_AUTO_TEST_CASE(dynamic_blocks_can_be_nested) {
  const Dynamic inner =
      Dynamic("inner").for_each(expr("outer.value.list")).content({{"n", expr("inner.value")}});
  BOOST_TEST(
      body_text(Body().dynamic(
          Dynamic("outer").for_each(var("x")).comment("why").content(Body().dynamic(inner)))) ==
      R"({"dynamic":{"outer":{"//":"why","for_each":"${var.x}","content":{"dynamic":)"
      R"({"inner":{"for_each":"${outer.value.list}","content":{"n":"${inner.value}"}}}}}}})");
}

BOOST_AUTO_TEST_CASE(accepts_a_function_that_needs_no_iterator) {
  const Dynamic rule = Dynamic("s").for_each(List{1}).content([](Body& b) { b.set("x", 1); });
  BOOST_TEST(body_text(Body().dynamic(rule)) ==
             R"({"dynamic":{"s":{"for_each":[1],"content":{"x":1}}}})");
}

BOOST_AUTO_TEST_CASE(renames_an_iterator_that_would_shadow_another) {
  const auto nested = [](const Dynamic& around) {
    Dynamic outer = around;
    return outer.for_each(var("s")).content([](Body& body, const Iterator& group) {
      body.dynamic(
          Dynamic("rule").for_each(group.value).content([&](auto& b, const Iterator& rule) {
            b.set("group", group.key).set("rule", rule.key);
          }));
    });
  };
  BOOST_TEST(body_text(Body().dynamic(nested(Dynamic("rule")))) ==
             R"({"dynamic":{"rule":{"for_each":"${var.s}","content":{"dynamic":{"rule":{)"
             R"("for_each":"${rule.value}","iterator":"rule2",)"
             R"("content":{"group":"${rule.key}","rule":"${rule2.key}"}}}}}}})");
  BOOST_TEST(says(body_text(Body().dynamic(nested(Dynamic("other").iterator("rule")))),
                  {R"("iterator":"rule")", R"("iterator":"rule2")", R"("${rule2.key}")"}));
  BOOST_TEST(says(body_text(Body().dynamic(nested(Dynamic("rule").iterator("it")))),
                  {R"("group":"${it.key}","rule":"${rule.key}")"}));
  // Built-in reference roots must not be shadowed either.
  BOOST_TEST(says(body_text(Body().dynamic(Dynamic("path").for_each(List{1}).content(
                      [](Body& body, const Iterator& it) { body.set("k", it.key); }))),
                  {R"("iterator":"path2","content":{"k":"${path2.key}"})"}));
}

BOOST_AUTO_TEST_CASE(rejects_an_iterator_that_shadows_or_follows_the_content) {
  BOOST_TEST(rejects(
      [] {
        return Dynamic("a").iterator("it").content([](Body& body, const Iterator&) {
          body.dynamic(Dynamic("b").iterator("it").content([](Body&, const Iterator&) {}));
        });
      },
      {"dynamic \"b\"", this_file(), "iterator \"it\"", "another name"}));
  Dynamic filled("a");
  filled.content([](Body& body, const Iterator& it) { body.set("k", it.key); });
  for (const bool by_set : {false, true}) {
    BOOST_TEST(rejects(
        [&]() -> auto& { return by_set ? filled.set("iterator", "it") : filled.iterator("it"); },
        {"dynamic \"a\"", this_file(), "iterator() before content()"}));
  }
  BOOST_CHECK_NO_THROW(filled.iterator("a"));
  BOOST_CHECK_NO_THROW(
      static_cast<void>(Dynamic("a").content({{"k", Iterator("it").key}}).iterator("it")));
}

BOOST_AUTO_TEST_CASE(requires_one_content_block_and_a_valid_iterator) {
  BOOST_TEST(rejects([] { return Dynamic("s").iterator("a b"); },
                     {"dynamic \"s\"", "iterator", "identifier"}));
  BOOST_TEST(rejects([] { return Dynamic("s").content({{"n", 1}}).content({{"n", 2}}); },
                     {"dynamic \"s\"", "content"}));
  BOOST_TEST(rejects([] { return Dynamic("s").set("content", 1); }, {"nested block"}));
  BOOST_TEST(rejects([] { return Dynamic("s").set("other", 1); }, {"other"}));
}

/// A block in a test sequence: its type, whether it is generated, and a distinguishing value.
struct Given {
  char type;
  bool generated;
  int number;
  friend bool operator==(const Given&, const Given&) = default;
  friend std::ostream& operator<<(std::ostream& out, const Given& given) {
    return out << given.type << (given.generated ? '*' : ' ') << given.number;
  }
};

Body body_of(const std::vector<Given>& blocks) {
  Body body;
  for (const Given& given : blocks) {
    const std::string type(1, given.type);
    if (given.generated) {
      body.dynamic(Dynamic(type).for_each(List{given.number}).content({}));
    } else {
      body.block(type, {{"n", given.number}});
    }
    if (given.number % 3 == 0) body.set("argument" + std::to_string(given.number), given.number);
  }
  return body;
}

/// Lists the blocks of a type in the order in which Terraform reads them, treating the parts of a
/// split body as one object.
std::vector<Given> read_in_order(const boost::json::value& written_body, char type) {
  std::vector<Given> out;
  const auto elements = [](const boost::json::value& value) {
    return value.is_array() ? value.get_array() : boost::json::array{value};
  };
  for (const auto& part : elements(written_body)) {
    for (const auto& [name, value] : part.as_object()) {
      if (name == std::string_view(&type, 1)) {
        for (const auto& block : elements(value))
          out.push_back({type, false, block.at("n").to_number<int>()});
      } else if (name == "dynamic") {
        for (const auto& labelled : elements(value)) {
          for (const auto& [label, generator] : labelled.as_object()) {
            if (label != std::string_view(&type, 1)) continue;
            for (const auto& block : elements(generator))
              out.push_back({type, true, block.at("for_each").at(0).to_number<int>()});
          }
        }
      }
    }
  }
  return out;
}

BOOST_AUTO_TEST_CASE(keeps_its_position_among_plain_blocks) {
  const Body plain_last = body_of({{'s', true, 1}, {'s', false, 2}});
  BOOST_TEST(body_text(plain_last) ==
             R"({"dynamic":{"s":{"for_each":[1],"content":{}}},"s":{"n":2}})");
  const Body plain_between = body_of({{'s', true, 1}, {'s', false, 2}, {'s', true, 4}});
  BOOST_TEST(body_text(plain_between) ==
             R"([[{"dynamic":{"s":{"for_each":[1],"content":{}}},"s":{"n":2}},)"
             R"({"dynamic":{"s":{"for_each":[4],"content":{}}}}]])");
}

BOOST_AUTO_TEST_CASE(keeps_its_position_in_any_sequence, *tfpp_test::random_test()) {
  tfpp_test::Random random(31);
  BOOST_TEST_INFO_SCOPE("TFPP_TEST_SEED=" << tfpp_test::test_seed());
  const auto number = [&](int below) { return random.between(0, below - 1); };
  for (std::size_t round = 0; round < 500 * tfpp_test::test_rounds(); ++round) {
    std::vector<Given> given;
    for (int i = 0; i < number(9); ++i) given.push_back({"st"[number(2)], number(2) == 0, i});
    for (const Order order : {Order::insertion, Order::sorted, Order::canonical}) {
      Document document;
      document.add(Block("x", {}, body_of(given)));
      const auto root = boost::json::parse(to_json(document, {.order = order}));
      const auto& x = root.at("x");
      // A body that is an array of objects is the only element of the array of blocks.
      const auto& body = x.is_array() ? x.at(0) : x;
      for (const char type : {'s', 't'}) {
        std::vector<Given> expected;
        std::copy_if(given.begin(), given.end(), std::back_inserter(expected),
                     [&](const Given& g) { return g.type == type; });
        const auto read = read_in_order(body, type);
        BOOST_CHECK_EQUAL_COLLECTIONS(read.begin(), read.end(), expected.begin(), expected.end());
      }
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(exceptions)

BOOST_AUTO_TEST_CASE(errors_leave_the_body_unchanged) {
  for (const int arguments : {2, 60}) {
    Body body = numbered(arguments);
    body.block("b", {{"n", 1}}).comment("c").block("b", {{"n", 2}});
    const Body before = body;
    const auto check_rejected = [&](const auto& change) {
      BOOST_CHECK_THROW(change(), Error);
      BOOST_TEST((body == before));
      BOOST_TEST(body_text(body) == body_text(before));
    };
    check_rejected([&] { body.set("new", "a\xff"); });
    check_rejected([&] { body.set("new", std::numeric_limits<double>::quiet_NaN()); });
    check_rejected([&] { body.set("new", {{"k", 1}, {"k", 2}}); });
    check_rejected([&] { body.set("a1", List{1, "\xff"}); });
    check_rejected([&] { body.set(std::string("no name"), 1); });
    check_rejected(
        [&] { body.set("a1", {{"deep", List{std::numeric_limits<double>::infinity()}}}); });
    check_rejected([&] { body.block("b", {{"n", 1}, {"m", "\xff"}}); });
    check_rejected([&] { body.block("b", {{"n", 1}, {"n", 1}}); });
    check_rejected([&] { body.block("b", {"\xff"}, {{"n", 1}}); });
    check_rejected([&] { body.block("b", [](Body& b) { b.set("n", 1).set("m", "\xff"); }); });
    check_rejected([&] { body.comment("\xff"); });
    BOOST_CHECK_THROW(body.block("b", [](Body&) { throw 1; }), int);
    BOOST_TEST((body == before));
    // The body is still usable.
    body.set("a1", "new").block("b", {{"n", 3}}).set("last", true);
    const std::string text = body_text(body);
    BOOST_TEST(says(
        text, {R"({"//":"c","a0":0,"a1":"new")", R"("b":[{"n":1},{"n":2},{"n":3}],"last":true})"}));
  }
}

BOOST_AUTO_TEST_CASE(a_rejected_value_does_not_change_the_depth) {
  Value deep = 1;
  for (int i = 0; i < 1000; ++i) deep = Value(List<1>{deep});
  Body body;
  BOOST_CHECK_THROW(body.set("x", {{"k", deep}}), Error);
  BOOST_CHECK_THROW(body.block("x", {{"k", deep}}), Error);
  BOOST_TEST(body_text(Body().block("b", body)) == R"({"b":{}})");
}

BOOST_AUTO_TEST_CASE(errors_name_the_block_argument_and_line) {
  Block block("x", {"label"});
  const std::string line = line_of(block);
  BOOST_TEST(
      rejects([&] { return block.set("size", "\xff"); }, {"x \"label\"", line, "size", "UTF-8"}));
  BOOST_TEST(rejects([&] { return block.block("disk", {{"size", "\xff"}}); },
                     {"x \"label\"", line, "disk", "size", "UTF-8"}));
  BOOST_TEST(rejects([&] { return block.block("disk", {"l"}, {{"size", "\xff"}}); },
                     {"x \"label\"", line, "disk", "size", "UTF-8"}));
  BOOST_TEST(rejects([&] { return block.block("disk", {{"size", 1}, {"size", 2}}); },
                     {"x \"label\"", line, "disk", "size", "twice"}));
  BOOST_TEST(rejects([&] { return block.comment("\xff"); }, {"x \"label\"", line, "UTF-8"}));
  BOOST_TEST(rejects([] { return Body().set("size", "\xff"); }, {"size", "UTF-8"}));
  BOOST_TEST(
      rejects([] { return Body().block("disk", Body().set("size", "\xff")); }, {"size", "UTF-8"}));
}

BOOST_AUTO_TEST_CASE(errors_name_the_line_that_created_the_block) {
  const auto before = std::source_location::current();
  const Block block("x", {});
  BOOST_TEST(block.where().line() == before.line() + 1);
  BOOST_TEST(line_of(block) == "body.test.cpp:" + std::to_string(before.line() + 1));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(is_regular)

BOOST_AUTO_TEST_CASE(copies_are_independent) {
  Body original = numbered(60).block("b", {{"n", 1}});
  const std::string text = body_text(original);
  Body copy = original;
  BOOST_TEST((copy == original));
  copy.set("a59", "other").set("new", 1).block("b", {{"n", 2}}).comment("copy");
  BOOST_TEST((copy != original));
  BOOST_TEST(body_text(original) == text);
  original = copy;
  BOOST_TEST(body_text(original) == body_text(copy));
  Body& same = original;
  original = same;
  BOOST_TEST(body_text(original) == body_text(copy));
}

BOOST_AUTO_TEST_CASE(moving_transfers_all_contents) {
  static_assert(std::is_nothrow_move_constructible_v<Body> &&
                std::is_nothrow_move_assignable_v<Body>);
  for (const int arguments : {3, 60}) {
    Body original = numbered(arguments).block("b", {{"n", 1}}).block("c", {});
    const std::string text = body_text(original);
    Body moved = std::move(original);
    BOOST_TEST(body_text(moved) == text);
    moved.set("a0", 5).block("b", {{"n", 2}});
    BOOST_TEST(says(body_text(moved), {R"("a0":5)", R"("b":[{"n":1},{"n":2}])"}));
    // The moved-from body is still usable.
    original = Body();
    original.set("a0", 1).block("b", {});
    BOOST_TEST(body_text(original) == R"({"a0":1,"b":{}})");
  }
}

BOOST_AUTO_TEST_CASE(a_moved_from_body_can_be_reused_after_an_assignment) {
  for (const int arguments : {3, 60}) {
    Body original = numbered(arguments).block("b", {{"n", 1}});
    const Body moved = std::move(original);
    original = Body();
    original.set("a0", 1).set("a0", 2).block("b", {{"n", 2}}).comment("again");
    BOOST_TEST(says(body_text(original), {"\"//\":\"again\"", "\"a0\":2", "\"b\":{\"n\":2}"}));
  }
}

BOOST_AUTO_TEST_CASE(using_a_moved_from_block_throws) {
  Resource from("t", "a");
  Resource to = std::move(from);
  // NOLINTBEGIN(bugprone-use-after-move)
  BOOST_TEST(rejects([&]() -> auto& { return from.set("x", 1); },
                     {"cannot add the argument \"x\" to a moved-from block"}));
  BOOST_TEST(rejects([&]() -> auto& { return from.set("count", 1); }, {"moved-from block"}));
  BOOST_TEST(rejects([&]() -> auto& { return from.block("b", {}); },
                     {"cannot add the block \"b\" to a moved-from block"}));
  BOOST_TEST(rejects([&]() -> auto& { return from.lifecycle(Lifecycle()); }, {"moved-from block"}));
  BOOST_TEST(rejects([&]() -> auto& { return from.comment("c"); }, {"moved-from block"}));
  BOOST_TEST(rejects([&] { return Document().add(from); }, {"cannot add a moved-from block"}));
  BOOST_TEST(rejects([&] { return Body().block(from); }, {"cannot add a moved-from block"}));
  BOOST_TEST(rejects([&] { return from.ref(); }, {"cannot refer to a moved-from block"}));
  const auto refers_when_moved_from = [](auto block) {
    const auto other = std::move(block);
    return block.ref();
  };
  for (const auto& refer : std::initializer_list<std::function<Expr()>>{
           [&] { return refers_when_moved_from(Action("t", "a")); },
           [&] { return refers_when_moved_from(KeyProvider("t", "a")); },
           [&] { return refers_when_moved_from(EncryptionMethod("t", "a")); }})
    BOOST_TEST(rejects(refer, {"cannot refer to a moved-from block"}));
  BOOST_TEST(
      rejects([&] { return Output("o").value(from); }, {"cannot refer to a moved-from block"}));
  from = Resource("t", "b");
  BOOST_TEST(written(from.set("x", 1)) == R"({"resource":{"t":{"b":{"x":1}}}})");
  Provider provider("p");
  const Provider gone = std::move(provider);
  BOOST_TEST(rejects([&] { return Resource("t", "a").provider(provider); }, {"moved-from block"}));
  // NOLINTEND(bugprone-use-after-move)
  std::swap(from, to);
  BOOST_TEST(written(from, to) == R"({"resource":{"t":{"a":{},"b":{"x":1}}}})");
}

BOOST_AUTO_TEST_CASE(using_a_moved_from_value_throws) {
  const auto check = [](auto value) {
    const auto to = std::move(value);
    BOOST_TEST(rejects([&] { return Body{{"x", value}}; },  // NOLINT(bugprone-use-after-move)
                       {"cannot use a moved-from"}));
    BOOST_TEST(rejects([&] { return Body{{"x", List{Object{{"k", value}}}}}; },
                       {"cannot use a moved-from"}));
    BOOST_CHECK_NO_THROW((Body{{"x", to}}));
  };
  check(Value(1));
  check(Object{{"a", 1}});
  check(List{1});
  check(var("x"));
  check(var("x").attr(std::string(100, 'y')));
}

BOOST_AUTO_TEST_CASE(compares_by_content) {
  const Body body = Body().comment("c").set("a", 1).block("b", {{"n", {{"x", 1}, {"y", 2}}}});
  BOOST_TEST((body == Body().set("a", 1).block("b", {{"n", {{"y", 2}, {"x", 1}}}}).comment("c")));
  BOOST_TEST((body != Body().set("a", 1).block("b", {{"n", {{"x", 1}, {"y", 2}}}})));
  BOOST_TEST((body != Body().comment("c").set("a", "1").block("b", {{"n", {{"x", 1}, {"y", 2}}}})));
  BOOST_TEST((body != Body().comment("c").set("a", 1).block("b", {{"n", {{"x", 1}}}})));
  BOOST_TEST((body != Body().comment("c").set("a", 1)));
  BOOST_TEST((Body({{"a", 1}, {"b", 2}}) == Body({{"b", 2}, {"a", 1}})));
  BOOST_TEST((Body().block("b", {}) != Body().block("c", {})));
  BOOST_TEST((Body().block("b", {"l"}, {}) != Body().block("b", {"m"}, {})));
  BOOST_TEST((Body().set("b", {{"n", 1}}) == Body().block("b", {{"n", 1}})));
  BOOST_TEST((Body().set("a", "${x}") != Body().set("a", raw("${x}"))));
  BOOST_TEST((Body().set("a", "var.x") != Body().set("a", var("x"))));
}

BOOST_AUTO_TEST_CASE(labels_are_compared_one_by_one) {
  BOOST_TEST((Body().block("b", {"x\" \"y"}, {}) != Body().block("b", {"x", "y"}, {})));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()

}  // namespace body_tests
