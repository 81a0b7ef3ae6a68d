// SPDX-License-Identifier: BSL-1.0
#include <tfpp/convert.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace native_spelling_tests {

using namespace tfpp;

Document native(const std::string& text) {
  const Loaded loaded = load(text, {.name = "main.tf"});
  BOOST_TEST(!loaded.diagnostics().has_errors(), loaded.diagnostics().text());
  return *loaded;
}
Document thing(const std::string& items) {
  return native("resource \"x_thing\" \"a\" {\n" + items + "\n}\n");
}
Document json_thing(const std::string& body) {
  return *load(R"({"resource": {"x_thing": {"a": )" + body + "}}}", {.name = "main.tf.json"});
}

const Schemas& schemas() {
  static const Schemas all = *parse_schemas(R"({"format_version": "1.0", "provider_schemas": {
    "registry.terraform.io/hashicorp/x": {"resource_schemas": {"x_thing": {"block": {
      "attributes": {
        "tags": {"type": ["map", "string"], "optional": true},
        "rule": {"type": ["list", ["object", {"a": "number", "b": "number"}]], "optional": true}},
      "block_types": {"disk": {"nesting_mode": "list", "block": {
        "attributes": {"a": {"type": "number", "optional": true}},
        "block_types": {"key": {"nesting_mode": "list", "max_items": 1, "block": {}}}}}}}}}}}})");
  return all;
}

/// Returns whether two documents are equal, and checks that `diff` and the reverse order agree.
bool same(const Document& a, const Document& b, const Schemas* with = nullptr) {
  const bool result = equal(a, b, {.schemas = with});
  BOOST_TEST(equal(b, a, {.schemas = with}) == result);
  BOOST_TEST(diff(a, b, {.schemas = with}).empty() == result);
  BOOST_TEST(diff(b, a, {.schemas = with}).empty() == result);
  return result;
}

BOOST_AUTO_TEST_SUITE(native_spelling)

BOOST_AUTO_TEST_CASE(a_block_differs_from_an_argument_with_and_without_schemas) {
  constexpr const char* pairs[][2] = {
      {"disk { a = 1 }", "disk = { a = 1 }"},
      {"disk { a = 1 }", "disk = [{ a = 1 }]"},
      {"disk {}\ndisk {}", "disk = [{}, {}]"},
      {"", "disk = []"},
      {"", "disk = null"},
      {"tags { a = \"b\" }", "tags = { a = \"b\" }"},
      {"disk {}\ndisk {\nkey {}\n}", "disk {}\ndisk { key = {} }"},
      {"dynamic disk {\nfor_each = []\ncontent {\nkey {}\n}\n}",
       "dynamic disk {\nfor_each = []\ncontent { key = {} }\n}"},
  };
  for (const Schemas* with : {static_cast<const Schemas*>(nullptr), &schemas()}) {
    for (const auto& pair : pairs) {
      BOOST_TEST(!same(thing(pair[0]), thing(pair[1]), with), pair[1]);
      for (const char* items : pair) BOOST_TEST(same(thing(items), thing(items), with), items);
    }
  }
  BOOST_TEST(!same(native("terraform {\nbackend remote {\nworkspaces {}\n}\n}"),
                   native("terraform {\nbackend remote { workspaces = {} }\n}")));
  BOOST_TEST(!same(Document().add(Resource("x_thing", "a").block("disk", {})), thing("disk = {}")));
}

BOOST_AUTO_TEST_CASE(json_equals_only_the_spelling_that_the_schema_allows) {
  const Document disk = json_thing(R"({"disk": {"a": 1}})");
  BOOST_TEST(same(disk, thing("disk { a = 1 }"), &schemas()));
  BOOST_TEST(!same(disk, thing("disk = { a = 1 }"), &schemas()));
  const Document tags = json_thing(R"({"tags": {"a": "b"}})");
  BOOST_TEST(same(tags, thing("tags = { a = \"b\" }"), &schemas()));
  BOOST_TEST(!same(tags, thing("tags { a = \"b\" }"), &schemas()));
  BOOST_TEST(same(thing("rule { a = 1 }"), thing("rule = [{ a = 1, b = null }]"), &schemas()));
}

BOOST_AUTO_TEST_CASE(diff_says_that_a_block_became_an_argument) {
  BOOST_TEST(diff(thing("disk { a = 1 }"), thing("disk = { a = 1 }")).text() ==
             "~ x_thing.a\n    ~ disk: block -> argument\n");
}

BOOST_AUTO_TEST_CASE(the_order_of_generated_blocks_matters_in_every_json_form) {
  const std::string generated = R"("dynamic": [{"key": [{"for_each": [], "content": {}}]}])";
  BOOST_TEST(!same(json_thing(R"({"disk": {"key": {}, )" + generated + "}}"),
                   json_thing(R"({"disk": {)" + generated + R"(, "key": {}}})")));
}

BOOST_AUTO_TEST_CASE(diff_escapes_control_characters) {
  const auto with = [](const std::string& value) {
    return load(R"({"odd\u001b": {"k\u009b\n": {"${a /*\u001b*/}": ")" + value + R"("}}})")
        .partial();
  };
  for (const Difference& changes :
       {diff(with("a"), with("\\u202e")), diff(with("a"), Document())}) {
    BOOST_TEST(!changes.empty());
    BOOST_TEST(changes.text().find_first_of("\x1b\x9b\xe2") == std::string::npos, changes.text());
  }
}

BOOST_AUTO_TEST_CASE(blocks_and_arguments_survive_json_without_schemas) {
  for (const char* items : {
           "versioning { status = \"on\" }",
           "tags { a = \"b\" }",
           "empty {}",
           "a {\nb {\nc { d = \"e\" }\n}\n}",
           "dynamic a {\nfor_each = []\ncontent {\nb { c = \"d\" }\n}\n}",
           "a {\ndynamic b {\nfor_each = []\ncontent { c = [{ d = 1 }] }\n}\n}",
           "set = [{ name = \"a\" }, { name = \"b\" }]",
           "spec = { size = 1, inner = { a = true } }",
           "spec = { \"for\" = 1, null = 2 }",
           "timeouts = {}",
           "matrix = [[{}], [{ a = 1 }]]",
           "notes = { \"//\" = \"a\" }",
           "a { b = { c = 1 } }",
       }) {
    const Document original = thing(items);
    for (const Form form : {Form::concise, Form::general}) {
      for (const Order order : {Order::insertion, Order::sorted}) {
        const std::string json = to_json(original, {.order = order, .form = form});
        BOOST_TEST(same(original, *load(json)), json);
        BOOST_TEST(same(original, native(to_hcl(*load(json)))), json);
      }
    }
  }
}

BOOST_AUTO_TEST_CASE(json_marks_only_the_arguments_that_look_like_blocks) {
  const Document original = thing("tags = { a = 1 }\nspec = { b = 1, c = 2 }\ndisk {}");
  const std::string json = to_json(original, {.layout = Layout::compact});
  BOOST_TEST(json == R"({"resource":{"x_thing":{"a":{"tags":{"a":1},)"
                     R"("spec":{"${\"b\"}":1,"c":2},"disk":[{}]}}}})");
  BOOST_TEST(to_hcl(*load(json)) == to_hcl(original));
  BOOST_TEST(to_json(native("locals { a = [{ b = 1 }] }"), {.layout = Layout::compact}) ==
             R"({"locals":{"a":[{"b":1}]}})");
}

BOOST_AUTO_TEST_CASE(assumptions_point_at_their_items) {
  const auto lines = [](const Diagnostics& found) {
    std::string out;
    for (const Diagnostic& each : found)
      out += each.range.file + ':' + std::to_string(each.range.start.line) + ' ';
    return out;
  };
  BOOST_TEST(lines(assumptions(thing("a = 1\nb {}\nc {}"), Syntax::json)) ==
             "main.tf:3 main.tf:4 ");
  const Document json = json_thing(
      "{\n\"b\": [{},\n{\"c\": {}}],\n\"dynamic\": {\"d\": {\"for_each\": [], \"content\":\n"
      "{\"e\": {}}}}}");
  const std::string expected = "main.tf.json:2 main.tf.json:3 main.tf.json:5 ";
  BOOST_TEST(lines(assumptions(json, Syntax::native)) == expected);
  BOOST_TEST(lines(assumptions(json, Syntax::native, &schemas())) == expected);
}

BOOST_AUTO_TEST_CASE(keywords_stay_bare_in_a_type) {
  const Document json = *load(
      R"j({"variable": {"v": {"type": "list(object({null=bool,for=object({true=any})}))"}}})j");
  BOOST_TEST(to_hcl(json) ==
             "variable \"v\" {\n"
             "  type = list(object({ null = bool, for = object({ true = any }) }))\n}\n");
}

BOOST_AUTO_TEST_CASE(a_list_of_references_never_starts_with_a_bare_for) {
  const std::string text = to_hcl(json_thing(R"({"lifecycle": {"ignore_changes": ["for"]}})"));
  BOOST_TEST(text.find(R"(ignore_changes = ["for"])") != std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(formatting_unwraps_an_interpolation_with_comments) {
  BOOST_TEST(format_hcl("a = \"${b /* c */}\"\n").text == "a = b /* c */\n");
  BOOST_TEST(format_hcl("a = \"${/* c */ b}\"\n").text == "a = /* c */ b\n");
  BOOST_TEST(format_hcl("a = \"${b # c\n}\"\n").text == "a = b # c\n\n");
  const std::string one_line = "a { b = \"${c # d\n}\" }\n";
  BOOST_TEST(format_hcl(one_line).text == one_line);
  const std::string leading = "a = \"${\n  # c\n  b\n}\"\n";
  BOOST_TEST(format_hcl(leading).text == leading);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace native_spelling_tests
