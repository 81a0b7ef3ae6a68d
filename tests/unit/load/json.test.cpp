// SPDX-License-Identifier: BSL-1.0
#include "support/loaded.hpp"
#include "support/written.hpp"
#include <tfpp/access.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/json.hpp>
#include <tfpp/load.hpp>
#include <tfpp/ostream.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

namespace json_tests {

using namespace tfpp;
using namespace tfpp_test;

boost::json::value json(std::string_view text) {
  return boost::json::parse({text.data(), text.size()});
}
std::string compact(const ValueView& value) {
  return to_json(Document().add(Locals({{"x", value}})), {.layout = Layout::compact});
}
std::string back(const ValueView& value) {
  return std::string(boost::json::serialize(to_boost_json(value)));
}

BOOST_AUTO_TEST_SUITE(boost_json)

BOOST_AUTO_TEST_CASE(values_can_be_used_as_arguments) {
  const auto tags =
      json(R"({"z": [1, -2, true, false, null, "t", [], {}], "a": {"b": 1.5, "c": 1e30}})");
  BOOST_TEST(compact(tags) == R"({"locals":{"x":{"z":[1,-2,true,false,null,"t",[],{}],)"
                              R"("a":{"b":1.5,"c":1e+30}}}})");
  BOOST_TEST(compact(tags.as_object()) == compact(tags));
  BOOST_TEST(compact(tags.at("z").as_array()) ==
             R"({"locals":{"x":[1,-2,true,false,null,"t",[],{}]}})");
  BOOST_TEST(compact(boost::json::string("s")) == R"({"locals":{"x":"s"}})");
  BOOST_TEST(compact(List{tags.at("a"), 1}) == R"({"locals":{"x":[{"b":1.5,"c":1e+30},1]}})");
  BOOST_TEST(compact(Object{{"k", tags.at("a").at("b")}}) == R"({"locals":{"x":{"k":1.5}}})");
  BOOST_TEST(compact(std::vector<boost::json::value>{1, "a"}) == R"({"locals":{"x":[1,"a"]}})");
  BOOST_TEST(Variable("v").default_(json("[1]")) == Variable("v").default_(List{1}));
}

BOOST_AUTO_TEST_CASE(integers_keep_all_digits) {
  BOOST_TEST(compact(boost::json::value(std::numeric_limits<std::int64_t>::min())) ==
             R"({"locals":{"x":-9223372036854775808}})");
  BOOST_TEST(compact(boost::json::value(std::numeric_limits<std::uint64_t>::max())) ==
             R"({"locals":{"x":18446744073709551615}})");
  BOOST_TEST(compact(boost::json::value(0.1)) == R"({"locals":{"x":0.1}})");
  BOOST_CHECK_THROW(compact(boost::json::value(std::numeric_limits<double>::infinity())), Error);
}

BOOST_AUTO_TEST_CASE(strings_are_literal) {
  BOOST_TEST(compact(json(R"({"${a}": "%{if}${b}"})")) ==
             R"({"locals":{"x":{"$${a}":"%%{if}$${b}"}}})");
  BOOST_TEST(back("${a}") == R"("${a}")");
}

BOOST_AUTO_TEST_CASE(values_round_trip) {
  for (const std::string_view text :
       {"null", "true", "-1", "18446744073709551615", "1.5E0", R"("${a}")", "[]", "{}",
        R"({"b":[1,[2,{"c":null}],"t"],"a":{"${k}":false}})"}) {
    const boost::json::value value = json(text);
    BOOST_TEST(boost::json::serialize(to_boost_json(value)) == boost::json::serialize(value));
  }
  BOOST_TEST(back(Object{{"b", List{1, "x"}}, {"a", number("1e2")}}) == R"({"b":[1,"x"],"a":1E2})");
  const Document document = loaded(R"({"locals": {"x": {"n": 18446744073709551616, "t": "a"}}})");
  BOOST_TEST(back(document.blocks()[0].get("x").to_value()) ==
             R"({"n":1.8446744073709552E19,"t":"a"})");
}

BOOST_AUTO_TEST_CASE(rejects_values_that_boost_json_cannot_represent) {
  const auto fails = [](const ValueView& value, std::string_view message) {
    try {
      static_cast<void>(to_boost_json(value));
      BOOST_TEST(false, message);
    } catch (const Error& error) {
      BOOST_TEST(error.what() == std::string(message));
    }
  };
  fails(List{1, var("x")},
        "an expression has no value before Terraform evaluates it; a value for "
        "Boost.JSON must not contain expressions");
  fails(Object{{var("k"), 1}},
        "an expression has no value before Terraform evaluates it; a value for "
        "Boost.JSON must not contain expressions");
  fails(raw("a ${b}"),
        "an expression has no value before Terraform evaluates it; a value for "
        "Boost.JSON must not contain expressions");
  BOOST_TEST(back(raw("plain")) == R"("plain")");
  fails(number("1e400"), "the number 1e400 does not fit a double, so Boost.JSON cannot store it");
}

BOOST_AUTO_TEST_CASE(value_from_gives_what_to_boost_json_gives) {
  using boost::json::value_from;
  const auto web = Resource("a_b", "c").set("l", List{80, 443}).set("s", "${x}").set("e", var("e"));
  BOOST_TEST(value_from(web.get("l")) == json("[80, 443]"));
  BOOST_TEST(value_from(web.get("s")) == json(R"("${x}")"));
  BOOST_TEST(value_from(std::vector{web.get("l")}) == json("[[80, 443]]"));
  BOOST_TEST(value_from(Value(1.5)) == 1.5);
  BOOST_TEST(value_from(List{"a", 1}) == json(R"(["a", 1])"));
  BOOST_TEST(value_from(Object{{"a", List<>()}}) == json(R"({"a": []})"));
  BOOST_TEST(rejects([&] { return value_from(web.get("e")); }, {"expression"}));
  BOOST_TEST(rejects([&] { return to_boost_json(web); }, {"Document", "value_from"}));
}

BOOST_AUTO_TEST_CASE(a_document_converts_to_its_tree_and_back) {
  const Document doc =
      Document()
          .comment("Generated.")
          .add(Variable("z").default_(0.1),
               Locals({{"b", "${HOME} \"\n\xc3\xa9"}, {"a", var("z") * 2}}),
               Resource("a_b", "c").comment("Why.").set("n", 1.5).set("m", UINT64_MAX),
               Locals({{"c", 1}}), Variable("a"));
  const boost::json::value tree = boost::json::value_from(doc);
  BOOST_TEST(tree.as_object().begin()->key() == "//");
  BOOST_TEST(tree.at("variable").at("z").at("default") == 0.1);
  BOOST_TEST(to_json(boost::json::value_to<Document>(tree)) == to_json(doc));
  BOOST_TEST(boost::json::value_from(VariableValues().set("a", 1)) == json(R"({"a": 1})"));
}

BOOST_AUTO_TEST_CASE(value_to_throws_the_errors_of_the_loader) {
  BOOST_TEST(rejects(
      [] { return boost::json::value_to<Document>(json(R"({"output": {"o": {}}})")); }, {"value"}));
}

BOOST_AUTO_TEST_CASE(a_repeated_key_is_not_dropped_from_the_tree) {
  const Document doc = load(R"({"locals": {"m": {"${var.a}": 1, "${var.a}": 2}}})").partial();
  BOOST_TEST(rejects([&] { return boost::json::value_from(doc); }, {"twice", "to_json"}));
  const Document nested =
      load(R"({"resource": {"a_b": {"c": {"s": {"r": 1, "r": 2, "a b": 3}}}}})").partial();
  BOOST_TEST(
      rejects([&] { return boost::json::value_from(nested.at("a_b.c").get("s")); }, {"twice"}));
}

/// These stand for a program's own functions, which are templates or take a base class.
struct OwnList : List<> {};
struct OwnFile : Document {};
template <std::same_as<OwnList> T>
void tag_invoke(boost::json::value_from_tag /*tag*/, boost::json::value& out, const T& /*list*/) {
  out = "own list";
}
void tag_invoke(const boost::json::value_from_tag& /*tag*/, boost::json::value& out,
                const OwnFile& /*file*/) {
  out = "own file";
}
struct LaterFile : OwnFile {};

BOOST_AUTO_TEST_CASE(a_programs_own_tag_invoke_is_chosen) {
  BOOST_TEST(boost::json::value_from(OwnList()) == "own list");
  BOOST_TEST(boost::json::value_from(LaterFile()) == "own file");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace json_tests
