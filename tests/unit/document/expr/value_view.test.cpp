// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/api/document/expr/value_view.hpp>

#include <boost/test/unit_test.hpp>

#include <array>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <initializer_list>
#include <limits>
#include <list>
#include <map>
#include <memory_resource>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>
#include <variant>
#include <vector>

namespace expr_value_view_tests {

using tfpp::Error;
using tfpp::expr;
using tfpp::Expr;
using tfpp::ExprView;
using tfpp::LiteralView;
using tfpp::ValueSink;
using tfpp::ValueView;

/// Records the events that it receives: `{a=1,b=['x',<var.y>]}`.
class Recorder final : public ValueSink {
 public:
  void null() override { add("null"); }
  void boolean(bool value) override { add(value ? "true" : "false"); }
  void number(std::string_view digits) override { add(std::string(digits)); }
  void text(std::string_view value, bool verbatim) override {
    add((verbatim ? "raw'" : "'") + std::string(value) + '\'');
  }
  void expression(ExprView value) override { add('<' + std::string(value.text) + '>'); }
  void begin_list() override { open('['); }
  void end_list() override { close(']'); }
  void begin_object() override { open('{'); }
  using ValueSink::key;
  void key(std::string_view name, bool verbatim) override {
    add((verbatim ? "raw'" : "") + std::string(name) + '=');
    first_ = true;
  }
  void key(ExprView name) override {
    add('<' + std::string(name.text) + ">=");
    first_ = true;
  }
  void end_object() override { close('}'); }
  std::string emitted{};

 private:
  void add(const std::string& what) {
    if (!first_) emitted += ',';
    emitted += what;
    first_ = false;
  }
  void open(char bracket) {
    add(std::string(1, bracket));
    first_ = true;
  }
  void close(char bracket) {
    emitted += bracket;
    first_ = false;
  }
  bool first_ = true;
};

std::string emitted(const ValueView& value) {
  Recorder recorder;
  value.send(recorder);
  return recorder.emitted;
}
std::string said_literal(const LiteralView& value) {
  Recorder recorder;
  value.send(recorder);
  return recorder.emitted;
}

struct Rule {
  int port = 0;
  std::optional<std::string> note{};
};
void emit_value(ValueSink& sink, const Rule& rule) {
  sink.begin_object();
  sink.key("port");
  sink.value(rule.port);
  if (rule.note) {
    sink.key("note");
    sink.value(*rule.note);
  }
  sink.end_object();
}

struct FakeBlock {
  [[nodiscard]] Expr ref() const { return expr("fake.block"); }
};

struct Tag {
  operator std::string_view() const { return "tag"; }  // NOLINT(google-explicit-constructor)
};

BOOST_AUTO_TEST_SUITE(expr_value_view)

BOOST_AUTO_TEST_SUITE(scalars)

BOOST_AUTO_TEST_CASE(accepts_null_and_bools) {
  BOOST_TEST(emitted(nullptr) == "null");
  BOOST_TEST(emitted(true) == "true");
  BOOST_TEST(emitted(false) == "false");
}

BOOST_AUTO_TEST_CASE(accepts_integers_of_every_width) {
  BOOST_TEST(emitted(0) == "0");  // not the null pointer
  BOOST_TEST(emitted(std::numeric_limits<std::int64_t>::min()) == "-9223372036854775808");
  BOOST_TEST(emitted(std::numeric_limits<std::uint64_t>::max()) == "18446744073709551615");
  BOOST_TEST(emitted(std::int8_t{-128}) == "-128");
  BOOST_TEST(emitted(std::uint8_t{200}) == "200");
  BOOST_TEST(emitted(short{-3}) == "-3");
  BOOST_TEST(emitted(3UL) == "3");
  BOOST_TEST(emitted(3LL) == "3");
}

BOOST_AUTO_TEST_CASE(accepts_floating_point_and_decimal_numbers) {
  BOOST_TEST(emitted(0.1) == "0.1");
  BOOST_TEST(emitted(0.1F) == "0.1");
  BOOST_TEST(emitted(tfpp::number("1e400")) == "1e400");
  BOOST_CHECK_THROW(emitted(std::numeric_limits<double>::quiet_NaN()), Error);
  BOOST_CHECK_THROW(emitted(std::numeric_limits<float>::infinity()), Error);
}

BOOST_AUTO_TEST_CASE(accepts_every_kind_of_string) {
  const std::string text = "text";
  const char* pointer = "text";
  char array[] = "text";
  const std::pmr::string other = "text";
  for (const auto& it : {emitted("text"), emitted(text), emitted(std::string_view(text)),
                         emitted(pointer), emitted(array), emitted(&array[0]), emitted(other)})
    BOOST_TEST(it == "'text'");
  BOOST_TEST(emitted(Tag()) == "'tag'");
  BOOST_TEST(emitted("") == "''");
  BOOST_TEST(emitted(std::string("a\0b", 3)).size() == 5U);
}

BOOST_AUTO_TEST_CASE(rejects_a_null_char_pointer) {
  const char* nothing = nullptr;
  BOOST_CHECK_THROW(emitted(nothing), Error);
  BOOST_CHECK_THROW(said_literal(nothing), Error);
}

BOOST_AUTO_TEST_CASE(accepts_expressions_and_blocks) {
  const Expr x = expr("var.x");
  BOOST_TEST(emitted(x) == "<var.x>");
  BOOST_TEST(emitted(FakeBlock()) == "<fake.block>");
  BOOST_TEST(ValueView(x).as_expr() == &x);
  BOOST_TEST(ValueView(1).as_expr() == nullptr);
  BOOST_TEST((*ValueView("x").as_text() == "x"));
  BOOST_TEST(ValueView(x).as_text() == nullptr);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(braces)

BOOST_AUTO_TEST_CASE(braces_create_ordered_objects) {
  BOOST_TEST(emitted({{"z", 1}, {"a", "x"}}) == "{z=1,a='x'}");
  BOOST_TEST(emitted({{"one", 1}}) == "{one=1}");
  BOOST_TEST(emitted({{"a", {{"b", {{"c", nullptr}}}}}}) == "{a={b={c=null}}}");
  BOOST_TEST(emitted({{"a", "b"}, {"c", "d"}}) == "{a='b',c='d'}");  // neither a pair nor a list
}

BOOST_AUTO_TEST_CASE(braces_omit_absent_members) {
  const std::optional<int> none;
  BOOST_TEST(emitted({{"a", none}, {"b", 1}}) == "{b=1}");
  BOOST_TEST(emitted({{"a", none}}) == "{}");
}

BOOST_AUTO_TEST_CASE(braces_accept_every_kind_of_key) {
  const Expr key = expr("each.key");
  const std::string name = "name";
  BOOST_TEST(emitted({{key, 1}, {name, 2}, {std::string_view("view"), 3}, {"", 4}}) ==
             "{<each.key>=1,name=2,view=3,=4}");
}

BOOST_AUTO_TEST_CASE(braces_in_a_literal_view_contain_only_literals) {
  BOOST_TEST(said_literal({{"a", 1}, {"b", {{"c", "d"}}}}) == "{a=1,b={c='d'}}");
  static_assert(!tfpp::detail::Viewable<Expr, false>);
  static_assert(!tfpp::detail::Viewable<FakeBlock, false>);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(ranges)

BOOST_AUTO_TEST_CASE(ranges_are_lists) {
  BOOST_TEST(emitted(std::vector{1, 2}) == "[1,2]");
  BOOST_TEST(emitted(std::vector<int>()) == "[]");
  BOOST_TEST(emitted(std::array{"a", "b"}) == "['a','b']");
  BOOST_TEST(emitted(std::list<std::string>{"a"}) == "['a']");
  BOOST_TEST(emitted(std::deque{1.5}) == "[1.5]");
  BOOST_TEST(emitted(std::set{3, 1, 2}) == "[1,2,3]");
  const int numbers[] = {1, 2};
  BOOST_TEST(emitted(std::span(numbers)) == "[1,2]");
  BOOST_TEST(emitted(std::vector<std::vector<int>>{{1}, {}}) == "[[1],[]]");
  BOOST_TEST(emitted(std::initializer_list<int>{1, 2}) == "[1,2]");
  const auto squares = std::views::iota(1, 4) | std::views::transform([](int i) { return i * i; });
  BOOST_TEST(emitted(squares) == "[1,4,9]");
}

BOOST_AUTO_TEST_CASE(ranges_of_bool_contain_bools) {
  BOOST_TEST(emitted(std::vector{true, false}) == "[true,false]");
  std::vector<bool> changeable{true};
  BOOST_TEST(emitted(changeable) == "[true]");
}

BOOST_AUTO_TEST_CASE(ranges_can_contain_expressions) {
  BOOST_TEST(emitted(std::vector{expr("a.b"), expr("c.d")}) == "[<a.b>,<c.d>]");
}

BOOST_AUTO_TEST_CASE(an_empty_optional_in_a_range_is_null) {
  BOOST_TEST(emitted(std::vector<std::optional<int>>{1, std::nullopt}) == "[1,null]");
}

BOOST_AUTO_TEST_CASE(ranges_of_pairs_with_string_keys_are_objects) {
  BOOST_TEST(emitted(std::map<std::string, int>{{"b", 1}, {"a", 2}}) == "{a=2,b=1}");
  BOOST_TEST(emitted(std::map<std::string, int>()) == "{}");
  BOOST_TEST(emitted(std::vector<std::pair<std::string, bool>>{{"b", true}, {"a", false}}) ==
             "{b=true,a=false}");
  BOOST_TEST(emitted(std::map<std::string_view, std::map<std::string, std::vector<int>>>{
                 {"a", {{"b", {1}}}}}) == "{a={b=[1]}}");
  BOOST_TEST(emitted(std::map<std::string, std::optional<int>>{{"a", 1}, {"b", std::nullopt}}) ==
             "{a=1}");
}

BOOST_AUTO_TEST_CASE(unordered_containers_are_sorted) {
  std::unordered_map<std::string, int> map;
  std::unordered_set<std::string> set;
  std::string as_object = "{";
  std::string as_list = "[";
  for (char c = 'a'; c <= 'z'; ++c) {
    as_object += (c == 'a' ? "" : ",") + std::string(1, c) + "=1";
    as_list += (c == 'a' ? "'" : ",'") + std::string(1, c) + '\'';
  }
  for (char c = 'z'; c >= 'a'; --c) {
    map.emplace(std::string(1, c), 1);
    set.emplace(1, c);
  }
  BOOST_TEST(emitted(map) == as_object + '}');
  BOOST_TEST(emitted(set) == as_list + ']');
  BOOST_TEST(emitted(std::unordered_set{10, 9, 100}) == "[9,10,100]");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(other_types)

BOOST_AUTO_TEST_CASE(variants_are_their_alternative) {
  using Setting = std::variant<int, std::string, std::vector<bool>, std::optional<int>, Expr>;
  BOOST_TEST(emitted(Setting(1)) == "1");
  BOOST_TEST(emitted(Setting("a")) == "'a'");
  BOOST_TEST(emitted(Setting(std::vector{true})) == "[true]");
  BOOST_TEST(emitted(Setting(expr("var.x"))) == "<var.x>");
  BOOST_TEST(ValueView(Setting(std::optional<int>())).is_absent());
  BOOST_TEST(emitted(std::vector<Setting>{1, "a"}) == "[1,'a']");
  BOOST_TEST(emitted({{"a", Setting(2)}}) == "{a=2}");
  BOOST_TEST(emitted(std::map<std::string, Setting>{{"k", "v"}}) == "{k='v'}");
  BOOST_TEST(said_literal(std::variant<int, std::string>("a")) == "'a'");
}

BOOST_AUTO_TEST_CASE(paths_are_strings_in_generic_format) {
  const std::filesystem::path path = "modules/net";
  BOOST_TEST(emitted(path) == "'modules/net'");
  BOOST_TEST(emitted(path / "main.tf") == "'modules/net/main.tf'");
  BOOST_TEST(emitted(std::vector{path}) == "['modules/net']");
  BOOST_TEST(said_literal(path) == "'modules/net'");
  BOOST_TEST(emitted(std::filesystem::path(u8"\u00E4/b")) == "'\xC3\xA4/b'");
}

BOOST_AUTO_TEST_CASE(arrays_are_lists) {
  const int numbers[] = {1, 2};
  const char* words[] = {"a", "b"};
  const int grid[2][2] = {{1, 2}, {3, 4}};
  BOOST_TEST(emitted(numbers) == "[1,2]");
  BOOST_TEST(emitted(words) == "['a','b']");
  BOOST_TEST(emitted(grid) == "[[1,2],[3,4]]");
  BOOST_TEST(said_literal(numbers) == "[1,2]");
}

BOOST_AUTO_TEST_CASE(copies_views_that_are_not_const_iterable) {
  std::vector<int> numbers{1, 2, 3, 4};
  const auto even = [](int i) { return i % 2 == 0; };
  const auto evens = numbers | std::views::filter(even);
  BOOST_TEST(emitted(evens) == "[2,4]");
  BOOST_TEST(emitted(numbers | std::views::filter(even)) == "[2,4]");
  BOOST_TEST(emitted(std::vector{evens}) == "[[2,4]]");
  const std::map<std::string, int> ports{{"a", 1}, {"b", 2}};
  const auto small = [](const auto& port) { return port.second < 2; };
  BOOST_TEST(emitted(ports | std::views::filter(small)) == "{a=1}");
  BOOST_TEST(emitted(ports | std::views::keys) == "['a','b']");
}

BOOST_AUTO_TEST_CASE(maps_with_integers_as_keys_are_objects) {
  BOOST_TEST(emitted(std::map<int, std::string>{{10, "a"}, {-2, "b"}}) == "{-2='b',10='a'}");
  BOOST_TEST(emitted(std::unordered_map<std::uint64_t, int>{{10, 1}, {9, 2}}) == "{9=2,10=1}");
  BOOST_TEST(said_literal(std::map<int, int>{{1, 2}}) == "{1=2}");
}

BOOST_AUTO_TEST_CASE(formats_long_double_in_its_shortest_form) {
  BOOST_TEST(emitted(0.1L) == "0.1");
  BOOST_TEST(emitted(1.5L) == "1.5");
  BOOST_TEST(emitted(std::vector{-2.5L}) == "[-2.5]");
  BOOST_TEST(emitted(18446744073709551617.0L).size() <= 22U);
  BOOST_CHECK_THROW(emitted(std::numeric_limits<long double>::quiet_NaN()), Error);
  BOOST_TEST(emitted(std::numeric_limits<long double>::denorm_min()).ends_with("e-4951"));
}

BOOST_AUTO_TEST_CASE(a_view_without_expressions_is_a_value) {
  const auto through = [](const LiteralView& value) { return emitted(value); };
  BOOST_TEST(through({{"a", 1}}) == "{a=1}");
  BOOST_TEST(through("x") == "'x'");
  const std::optional<int> none;
  const auto absent = [](const LiteralView& value) { return ValueView(value).is_absent(); };
  BOOST_TEST(absent(none));
}

BOOST_AUTO_TEST_CASE(empty_braces_are_an_empty_object) {
  BOOST_TEST(emitted({}) == "{}");
  BOOST_TEST(emitted({{"a", {}}}) == "{a={}}");
  BOOST_TEST(said_literal({}) == "{}");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(optionals)

BOOST_AUTO_TEST_CASE(nullopt_is_absent) {
  BOOST_TEST(ValueView(std::nullopt).is_absent());
  BOOST_TEST(emitted({{"a", std::nullopt}, {"b", 1}}) == "{b=1}");
}

BOOST_AUTO_TEST_CASE(optionals_are_their_value_or_absent) {
  BOOST_TEST(emitted(std::optional(1)) == "1");
  BOOST_TEST(emitted(std::optional<std::string>("x")) == "'x'");
  BOOST_TEST(emitted(std::optional(expr("var.x"))) == "<var.x>");
  BOOST_TEST(emitted(std::optional(std::vector{1})) == "[1]");
  BOOST_TEST(ValueView(std::optional<int>()).is_absent());
  BOOST_TEST(!ValueView(std::optional(0)).is_absent());
  BOOST_TEST(!ValueView(nullptr).is_absent());
}

BOOST_AUTO_TEST_CASE(optionals_can_contain_null) {
  BOOST_TEST(emitted(std::optional(nullptr)) == "null");
  BOOST_TEST(!ValueView(std::optional(nullptr)).is_absent());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(user_types)

BOOST_AUTO_TEST_CASE(user_types_convert_through_emit_value) {
  BOOST_TEST(emitted(Rule{80, "web"}) == "{port=80,note='web'}");
  BOOST_TEST(emitted(std::vector{Rule{1}, Rule{2}}) == "[{port=1},{port=2}]");
  BOOST_TEST(emitted({{"rule", Rule{3}}}) == "{rule={port=3}}");
  BOOST_TEST(emitted(std::map<std::string, Rule>{{"a", {4}}}) == "{a={port=4}}");
  BOOST_TEST(emitted(std::optional(Rule{5})) == "{port=5}");
  BOOST_TEST(said_literal(Rule{6}) == "{port=6}");
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE_END()

}  // namespace expr_value_view_tests
