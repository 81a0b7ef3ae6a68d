// SPDX-License-Identifier: BSL-1.0
// Law B8, for each way out of a value: the answer is what Terraform would see, or an error.
#include "support/written.hpp"
#include <tfpp/api/load/json_value.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/evaluate.hpp>
#include <tfpp/load.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <concepts>
#include <iterator>
#include <ranges>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

namespace law_of_values_tests {

using namespace tfpp;

/// Each cell is a result as `<<` prints it, or `!` and a part of the error.
struct Row {
  Value value;
  std::string_view size;
  std::string_view empty;
  /// The text of a string or a number.
  std::string_view text;
  /// A reader as a condition.
  std::string_view condition;
  /// The number of rounds in a loop over a reader, and over its members.
  std::string_view elements;
  std::string_view members;
  /// What `<<` prints for a stored value, and for a reader.
  std::string_view native;
  std::string_view json;
};

std::vector<Row> rows() {
  constexpr std::string_view unknown = "!an expression";
  constexpr std::string_view a_bool = "!found a bool";
  constexpr std::string_view a_number = "!found a number";
  constexpr std::string_view a_string = "!found a string";
  constexpr std::string_view a_list = "!found a list";
  constexpr std::string_view an_object = "!found an object";
  constexpr std::string_view either = "!could mean either";
  // clang-format off
  return {
    // value                     size      empty     text           condition elements   members   native and JSON
    {nullptr,                    "0",      "true",   "!found null", either,   "0",       "0",      "null", "null"},
    {false,                      a_bool,   a_bool,   a_bool,        either,   a_bool,    a_bool,   "false", "false"},
    {true,                       a_bool,   a_bool,   a_bool,        "true",   a_bool,    a_bool,   "true", "true"},
    {0,                          a_number, a_number, "0",           "true",   a_number,  a_number, "0", "0"},
    {"",                         a_string, "true",   "",            "true",   a_string,  a_string, R"("")", R"("")"},
    {"web",                      a_string, "false",  "web",         "true",   a_string,  a_string, R"("web")", R"("web")"},
    {"${HOME}",                  a_string, "false",  "${HOME}",     "true",   a_string,  a_string, R"("$${HOME}")", R"("$${HOME}")"},
    {raw("plain"),               a_string, "false",  "plain",       "true",   a_string,  a_string, R"("plain")", R"("plain")"},
    {List{},                     "0",      "true",   a_list,        "true",   "0",       a_list,   "[]", "[]"},
    {List{1, 2},                 "2",      "false",  a_list,        "true",   "2",       a_list,   "[1, 2]", "[1,2]"},
    {List{var("a")},             "1",      "false",  a_list,        "true",   "1",       a_list,   "${[var.a]}", R"(["${var.a}"])"},
    {Object(),                   "0",      "true",   an_object,     "true",   an_object, "0",      "{}", "{}"},
    {Object{{"K", 1}},           "1",      "false",  an_object,     "true",   an_object, "1",      "{ K = 1 }", R"({"K":1})"},
    {Object{{"K", var("a")}},    "1",      "false",  an_object,     "true",   an_object, "1",      "${{ K = var.a }}", R"({"K":"${var.a}"})"},
    {var("a"),                   unknown,  unknown,  unknown,       "true",   unknown,   unknown,  "${var.a}", R"("${var.a}")"},
    {Variable("b"),              unknown,  unknown,  unknown,       "true",   unknown,   unknown,  "${var.b}", R"("${var.b}")"},
    {fn::keys(var("a")),         unknown,  unknown,  unknown,       "true",   unknown,   unknown,  "${keys(var.a)}", R"x("${keys(var.a)}")x"},
    {tmpl("web-{}", var("a")),   unknown,  unknown,  unknown,       "true",   unknown,   unknown,  "web-${var.a}", R"("web-${var.a}")"},
    {raw("raw-${var.a}"),        unknown,  unknown,  unknown,       "true",   unknown,   unknown,  R"("raw-${var.a}")", R"("raw-${var.a}")"},
  };
  // clang-format on
}

void expect(std::string_view way, std::string_view cell, const auto& call) {
  BOOST_TEST_INFO_SCOPE(way);
  if (cell.starts_with('!')) {
    BOOST_TEST(tfpp_test::rejects(call, {cell.substr(1)}));
  } else {
    BOOST_TEST((std::ostringstream() << std::boolalpha << call()).str() == cell);
  }
}

template <class Stored>
void check_stored(const Stored& value, const Row& row) {
  // Neither a condition nor a loop compiles.
  static_assert(!std::constructible_from<bool, Stored> && !std::ranges::range<Stored>);
  expect("size", row.size, [&] { return value.size(); });
  expect("empty", row.empty, [&] { return value.empty(); });
  expect("text", row.text, [&] { return value.text(); });
  for (const Row& other : rows())
    BOOST_TEST((value == other.value) == (other.native == row.native), "== " << other.native);
  BOOST_TEST(!(value != row.value));
}

void check_reader(const ValueReader& value, const Row& row) {
  expect("size", row.size, [&] { return value.size(); });
  expect("empty", row.empty, [&] { return value.empty(); });
  if (value.kind() == ValueKind::number) {
    expect("as_number_text", row.text, [&] { return value.as_number_text(); });
    expect("as_string", "!found a number", [&] { return value.as_string(); });
  } else {
    expect("as_string", row.text, [&] { return value.as_string(); });
  }
  expect("condition", row.condition, [&] { return static_cast<bool>(value); });
  expect("loop", row.elements, [&] { return std::distance(value.begin(), value.end()); });
  expect("members", row.members, [&] { return value.members().size(); });
  check_stored(value.to_value(), row);
}

bool is_literal(const Row& row) { return !row.json.contains("var."); }

BOOST_AUTO_TEST_SUITE(law_of_values)

BOOST_AUTO_TEST_CASE(a_stored_value_answers_or_throws) {
  for (const Row& row : rows()) {
    BOOST_TEST_INFO_SCOPE(row.native);
    const auto check = [&](const auto& value) {
      check_stored(value, row);
      expect("<<", row.native, [&] { return value; });
    };
    check(row.value);
    check(as_is(row.value));
    if (is_literal(row)) check(Literal(row.value));
    if (row.value.kind() == ValueKind::object) check(Object(row.value));
    if (row.value.kind() == ValueKind::list)
      check(Body().set("a", row.value).get("a").as<List<>>());
  }
}

BOOST_AUTO_TEST_CASE(a_reader_gives_the_same_answers_in_every_form) {
  // Two readers do not compare; their copies do.
  static_assert(!std::equality_comparable<ValueReader> && !std::equality_comparable<JsonValue>);
  for (const Row& row : rows()) {
    BOOST_TEST_INFO_SCOPE(row.native);
    const Resource block = Resource("t_a", "a").set("input", row.value);
    const Document built = Document().add(Locals{{"a", row.value}}, Resource(block));
    std::vector<ValueReader> readers{block.get("input")};
    for (const Document& form :
         {built, load(to_json(built)).value(), load(to_hcl(built), {.name = "a.tf"}).value()}) {
      readers.push_back(form.at("t_a.a").get("input"));
      readers.push_back(form.local("a"));
    }
    for (const ValueReader& reader : readers) {
      check_reader(reader, row);
      expect("<<", row.json, [&] { return reader; });
    }
  }
}

BOOST_AUTO_TEST_CASE(a_value_from_terraform_gives_them_too) {
  for (const Row& row : rows()) {
    BOOST_TEST_INFO_SCOPE(row.native);
    if (!is_literal(row)) continue;
    const JsonValue value(row.value);
    check_reader(value, row);
    // Its strings are no templates, so they need no escape.
    expect("<<", row.text == "${HOME}" ? R"("${HOME}")" : row.json,
           [&] { return JsonValue(value); });
  }
}

BOOST_AUTO_TEST_CASE(an_absent_reader_has_no_parts_and_no_text) {
  for (const ValueReader& absent : {Body().get("a"), ValueReader(JsonValue())}) {
    expect("size", "0", [&] { return absent.size(); });
    expect("empty", "true", [&] { return absent.empty(); });
    expect("as_string", "!is not set", [&] { return absent.as_string(); });
    expect("condition", "false", [&] { return static_cast<bool>(absent); });
    expect("loop", "0", [&] { return std::distance(absent.begin(), absent.end()); });
    expect("members", "0", [&] { return absent.members().size(); });
    expect("to_value", "!is not set", [&] { return absent.to_value(); });
    expect("<<", "", [&] { return absent; });
  }
}

template <class T>
concept HasSize = requires(const T& value) { value.size(); };

BOOST_AUTO_TEST_CASE(an_expression_has_only_its_source) {
  static_assert(!HasSize<Expr> && !std::ranges::range<Expr>);
  expect("==", "${var.a == var.b}", [] { return var("a") == var("b"); });
  expect("== with a value", "${var.a == 1}", [] { return var("a") == Value(1); });
  expect("== with a reader", "${1 != var.a}",
         [] { return Body().set("n", 1).get("n") != var("a"); });
  expect("<<", "${var.a}", [] { return var("a"); });
}

BOOST_AUTO_TEST_CASE(an_evaluated_value_says_what_is_unknown) {
  static_assert(!std::constructible_from<bool, EvaluatedValue> &&
                !std::ranges::range<EvaluatedValue> && !std::equality_comparable<EvaluatedValue>);
  const EvaluatedValue unknown = EvaluatedValue::unknown();
  BOOST_TEST((!unknown.has_known_size() && !unknown.has_content()));
  BOOST_TEST(!equal(unknown, EvaluatedValue::string("a")).has_value());
  const EvaluatedValue pair = EvaluatedValue::tuple({EvaluatedValue::string("a"), unknown});
  BOOST_TEST((pair.has_known_size() && pair.size() == 2U && pair.elements()[0].as_string() == "a"));
}

BOOST_AUTO_TEST_CASE(the_error_for_an_expression_says_what_to_write) {
  const Value zones = var("zones");
  BOOST_TEST(tfpp_test::rejects([&] { return zones.size(); }, {"fn::length("}));
  BOOST_TEST(tfpp_test::rejects([&] { return zones.text(); }, {"tmpl(", "to_native("}));
  BOOST_TEST(to_native(fn::length(zones)) == "length(var.zones)");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace law_of_values_tests
