// SPDX-License-Identifier: BSL-1.0
#include <tfpp/load.hpp>
#include <tfpp/schema_diff.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace schema_diff_tests {

using namespace tfpp;

Schemas with_block(const std::string& block) {
  return *parse_schemas(R"({"resource_schemas":{"p_r":{"block":)" + block + "}}}");
}

const char* const old_block = R"({
  "attributes": {"gone": {"type": "bool", "optional": true}, "needed": {"type": "bool", "optional": true},
                 "other": {"type": "string", "optional": true}, "secret": {"type": "string", "computed": true}},
  "block_types": {"b": {"nesting_mode": "list", "block": {}}}})";
const char* const new_block = R"({
  "attributes": {"extra": {"type": "bool", "optional": true}, "needed": {"type": "bool", "required": true},
                 "other": {"type": ["set", "string"], "optional": true, "deprecated": true},
                 "secret": {"type": "string", "computed": true, "sensitive": true}},
  "block_types": {"b": {"nesting_mode": "list", "max_items": 1,
                        "block": {"attributes": {"x": {"type": "bool", "required": true}}}}}})";

std::string affected(const std::string& body, const std::string& more = "") {
  const Document doc =
      *load(R"({"resource":{"p_r":{"a":{"needed":true)" + body + "}}}" + more + "}");
  std::string out;
  for (const SchemaChange& change :
       diff(with_block(old_block), with_block(new_block), {.used_by = &doc}))
    out += change.address() + " in " + change.used_by.at(0) + ';';
  return out;
}

BOOST_AUTO_TEST_SUITE(schema_diff)

BOOST_AUTO_TEST_CASE(lists_every_change_and_marks_the_breaking_ones) {
  const SchemaDifference changes = diff(with_block(old_block), with_block(new_block));
  BOOST_TEST(changes.text() ==
             "! p_r.b: maximum number changed from unlimited to 1\n"
             "! p_r.b.x: added, and required\n"
             "+ p_r.extra: added\n"
             "! p_r.gone: removed\n"
             "! p_r.needed: changed from optional to required\n"
             "! p_r.other: type changed from string to set(string)\n"
             "~ p_r.other: now deprecated\n"
             "! p_r.secret: now sensitive\n");
  BOOST_TEST(diff(with_block("{}"), with_block("{}")).text() == "no changes");
  BOOST_TEST(diff(Schemas(), with_block("{}")).text() == "+ provider.p: added\n");
}

BOOST_AUTO_TEST_CASE(keeps_only_changes_to_what_is_set_or_missing) {
  BOOST_TEST(affected("") == "");
  BOOST_TEST(affected(R"(,"gone":true)") == "p_r.gone in p_r.a;");
  BOOST_TEST(affected(R"(,"b":{})") == "p_r.b.x in p_r.a;");
  BOOST_TEST(affected(R"(,"b":[{"x":true},{"x":true}])") == "p_r.b in p_r.a;");
  BOOST_TEST(affected(R"(,"dynamic":{"b":{"for_each":[],"content":{}}})") ==
             "p_r.b in p_r.a;p_r.b.x in p_r.a;");
}

BOOST_AUTO_TEST_CASE(keeps_changes_to_what_is_read) {
  BOOST_TEST(affected("", R"(,"output":{"o":{"value":"${p_r.a[*].secret}"}})") ==
             "p_r.secret in output.o;");
  BOOST_TEST(affected("", R"(,"output":{"o":{"value":"${[for r in p_r.a : r.gone]}"}})") ==
             "p_r.gone in output.o;");
  BOOST_TEST(affected(R"(,"lifecycle":{"ignore_changes":["gone"]})") == "p_r.gone in p_r.a;");
  BOOST_TEST(affected("", R"(,"output":{"o":{"value":"${p_r.a.needed}"}})") == "");
}

BOOST_AUTO_TEST_CASE(covers_functions_and_whole_providers) {
  const auto returning = [](const std::string& type) {
    return *parse_schemas(R"({"provider_schemas":{"p":{"functions":{"f":{"return_type":")" + type +
                          "\"}}}}}");
  };
  const Document doc = *load(R"({"output":{"o":{"value":"${provider::p::f()}"}}})");
  BOOST_TEST(diff(returning("bool"), returning("number"), {.used_by = &doc})[0].text() ==
             "! function.f: type changed from () -> bool to () -> number (used by output.o)");
  BOOST_TEST(diff(returning("bool"), Schemas(), {.used_by = &doc}).text() ==
             "! provider.p: removed (used by output.o)\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace schema_diff_tests
