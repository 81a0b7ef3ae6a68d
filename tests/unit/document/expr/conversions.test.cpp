// SPDX-License-Identifier: BSL-1.0
// Each C++ value gives the right Terraform value or throws, wherever it is passed. The types that
// do not compile are in constraints/values.fail.cpp.
#include "support/written.hpp"
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/optional.hpp>
#include <boost/system/result.hpp>
#include <boost/test/unit_test.hpp>

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <unordered_set>
#include <utility>
#include <variant>
#include <vector>

namespace expr_conversions_tests {

using namespace tfpp;
using tfpp_test::rejects;

struct Codes {
  char first[2] = {'e', 'u'};
  char second[2] = {'u', 's'};
  char end = '!';
};
template <class T>
struct Two {
  std::string first;
  T second;
};
template <class T>
struct Three {
  std::string first;
  T second;
  T third;
};
struct Limits {
  std::optional<int> limit = 30;
  std::optional<int> other{};
};

void gives(const ValueView& value, const std::string& expected) {
  BOOST_TEST(to_native(value) == expected);
  BOOST_TEST(to_native(Value(value)) == expected);
}

BOOST_AUTO_TEST_SUITE(expr_conversions)

BOOST_AUTO_TEST_CASE(a_character_array_ends_at_its_terminator_or_its_size) {
  static constexpr Codes codes;
  static constexpr char padded[][8] = {"Env", "a-{}"};
  static constexpr char full[][2] = {{'{', '}'}, {'a', 'b'}};
  char buffer[8] = "key\0old";
  gives(codes.first, R"("eu")");
  gives(full, R"(["{}", "ab"])");
  gives({{padded[0], buffer}, {full[1], 1}, {buffer, codes.second}},
        R"({ Env = "key", ab = 1, key = "us" })");
  gives(tmpl(padded[1], codes.first), R"("a-eu")");
  gives(tmpl(full[0], 1), R"("1")");
  gives(fn::upper(codes.first), R"(upper("eu"))");
  gives(cond(var("a") == codes.first, codes.first, fn::upper("x")),
        R"(var.a == "eu" ? "eu" : upper("x"))");
  BOOST_TEST(Name(padded[0]).view() == "Env");
  BOOST_TEST(Name(full[1]).view() == "ab");
  BOOST_TEST(Name(buffer).view() == "key");
}

BOOST_AUTO_TEST_CASE(a_null_string_throws) {
  static char* const none = nullptr;
  for (void (*const use)() :
       {+[] { static_cast<void>(Body().set("a", none)); },
        +[] { static_cast<void>(Body().set(none, 1)); },
        +[] { static_cast<void>(Object().set(none, 1)); },
        +[] { static_cast<void>(Variable("a").default_(none)); },
        +[] { static_cast<void>(Body().set("a", tmpl("{}", none))); },
        +[] { static_cast<void>(Body().set("a", fn::upper(none))); },
        +[] { static_cast<void>(Body().set("a", std::optional(none))); },
        +[] { static_cast<void>(Body().set("a", std::vector{std::pair(none, 1)})); },
        +[] { Document().save(none); }})
    BOOST_TEST(rejects(use, {"a null `const char*`"}));
}

BOOST_AUTO_TEST_CASE(only_an_optional_may_lack_its_value) {
  using Result = boost::system::result<int>;
  using Nested = std::optional<std::optional<int>>;
  gives({{"a", boost::optional<int>()}, {"b", boost::optional<int>(1)}}, "{ b = 1 }");
  gives({{"a", Nested()}, {"b", Nested(std::in_place)}, {"c", Nested(1)}}, "{ b = null, c = 1 }");
  gives(std::variant<bool, Result>(Result(2)), "2");
  const Result failed = make_error_code(boost::system::errc::io_error);
  BOOST_TEST(rejects([&] { static_cast<void>(Body().set("a", failed)); }, {"holds an error"}));
  BOOST_TEST(rejects([&] { static_cast<void>(Body().set("a", std::vector{failed})); },
                     {"holds an error"}));
}

BOOST_AUTO_TEST_CASE(only_two_members_make_a_pair) {
  gives(std::vector<Two<int>>{{"a", 1}}, "{ a = 1 }");
  gives(std::vector<Two<Expr>>{{"a", var("b")}}, "{ a = var.b }");
  gives(std::vector<Three<int>>{{"a", 1, 2}}, R"([{ first = "a", second = 1, third = 2 }])");
  gives(std::vector<Three<std::string>>{{"a", "b", "c"}},
        R"([{ first = "a", second = "b", third = "c" }])");
}

BOOST_AUTO_TEST_CASE(bits_bytes_and_hashed_strings_keep_their_values) {
  std::vector<bool> flags{true, false};
  gives(List{flags[0], flags[1], flags}, "[true, false, [true, false]]");
  gives(List{std::array<std::uint8_t, 2>{0, 255}, 0L}, "[[0, 255], 0]");
  const char* const letters = "ba";
  gives(std::unordered_set{letters, letters + 1}, R"(["a", "ba"])");
}

BOOST_AUTO_TEST_CASE(a_repeated_key_throws_wherever_an_object_is_made) {
  const auto check = [](const ValueView& object) {
    BOOST_TEST(rejects([&] { return Value(object); }, {"appears twice"}));
    BOOST_TEST(rejects([&] { return to_native(object); }, {"appears twice"}));
    BOOST_TEST(rejects([&] { return to_expr({{"a", object}}); }, {"appears twice"}));
    BOOST_TEST(rejects([&] { return fn::jsonencode(object); }, {"appears twice"}));
    BOOST_TEST(rejects([&] { return var("a") == object; }, {"appears twice"}));
    BOOST_TEST(rejects([&] { return cond(true, object, nullptr); }, {"appears twice"}));
    BOOST_TEST(rejects([&] { return for_list(var("a"), [&](const Expr&) { return object; }); },
                       {"appears twice"}));
  };
  check({{"a", {{"b", 1}}}, {"a", 2}});
  check({{"a b", 1}, {expr("\"a b\""), 2}});
  check({{"1", 1}, {to_expr(1), 2}});
  check({{var("k"), 1}, {tmpl("{}", var("k")), 2}});
  std::multimap<int, int> many{{500, 0}};
  for (int i = 0; i < 1000; ++i) many.emplace(i, i);
  check(many);
  BOOST_TEST(
      rejects([] { return types::optional(types::any, {{"a", 1}, {"a", 2}}); }, {"appears twice"}));
  gives({{"a", {{"a", 1}}}, {"a", std::nullopt}, {expr("a"), {{"a", 2}}}},
        "{ a = { a = 1 }, (a) = { a = 2 } }");
  gives(Object(raw({{"a", 1}})).set("a", 2), "{ a = 2 }");
}

BOOST_AUTO_TEST_CASE(a_loaded_block_that_repeats_a_nested_block_stays_readable) {
  const Loaded loaded = load(R"({"resource": {"a": {"b": {"c": {"D": {}, "D": {}}}}}})");
  const ValueReader block = loaded->at("a.b").get("c");
  BOOST_TEST(to_native(block) == "{ D = {}, D = {} }");
  BOOST_TEST(to_native(block.as_expr()) == "{ D = {}, D = {} }");
}

BOOST_AUTO_TEST_CASE(a_list_or_object_can_take_itself_and_survives_a_failure) {
  List<> list{1};
  Object object{{"a", 1}};
  for (int i = 0; i < 7; ++i) {
    const Value old_list = list;
    const Value old_object = object;
    const std::string longer = to_native(List<>(list).add({{"a", old_list}, {"b", old_list}}));
    const std::string deeper = to_native({{"a", {{"a", old_object}, {"b", old_object}}}});
    list.add({{"a", list}, {"b", list}});
    object.set("a", {{"a", object}, {"b", object}});
    BOOST_CHECK_THROW(list.add({{"a", list}, {"a", 1}}), Error);
    BOOST_CHECK_THROW(object.set("a", {{"a", object}, {"b", "\xFF"}}), Error);
    gives(list, longer);
    gives(object, deeper);
  }
}

BOOST_AUTO_TEST_CASE(a_whole_number_reads_as_an_integer) {
  const auto read = [](const char* digits) {
    return Body().set("n", number(digits)).get("n").try_as<std::uint64_t>();
  };
  BOOST_TEST(Body().set("n", -100000.0).get("n").as_int() == -100000);
  BOOST_TEST((read("2.0") == 2U && read("1200E-2") == 12U && read("-0.0") == 0U));
  BOOST_TEST((read("1.8446744073709551615e19") == UINT64_MAX));
  for (const char* digits :
       {"1.8446744073709551616e19", "-1.0", "1.00000000000000000001", "1e-1", "1e99999999999"})
    BOOST_TEST(!read(digits).has_value(), digits);
}

BOOST_AUTO_TEST_CASE(an_emptied_optional_overrides_the_default_of_its_variable) {
  const Limits limits{.limit = std::nullopt};
  const VariableValues values = VariableValues::from(limits);
  BOOST_TEST(values.get("limit").json() == "null");
  BOOST_TEST(!values.get("other").exists());
  gives(limits, "{ limit = null }");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace expr_conversions_tests
