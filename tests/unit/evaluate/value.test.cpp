// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/evaluate/value.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace evaluate_value_tests {

using namespace tfpp;
using Value = EvaluatedValue;

Value number_of(int n) { return Value::number(EvaluatedNumber(n)); }
Value text(const char* value) { return Value::string(value); }

BOOST_AUTO_TEST_SUITE(evaluate_value)

BOOST_AUTO_TEST_CASE(values_know_their_types) {
  BOOST_TEST(Value().type().name() == "dynamic");
  BOOST_TEST(Value::null().type().name() == "dynamic");
  BOOST_TEST(text("a").type().name() == "string");
  BOOST_TEST(Value::tuple({text("a"), number_of(1)}).type().elements()[1].name() == "number");
  BOOST_TEST(Value::list(EvaluatedType::string(), {}).type().name() == "list of string");
  BOOST_TEST(Value::map(EvaluatedType::number(), {}).type().name() == "map of number");
  BOOST_TEST(EvaluatedType::list(EvaluatedType()).constraint_name() == "list of any single type");
  BOOST_TEST(EvaluatedType().constraint_name() == "any type");
}

BOOST_AUTO_TEST_CASE(members_are_sorted_and_the_last_duplicate_wins) {
  const Value object =
      Value::object({{"b", number_of(1)}, {"a", number_of(2)}, {"b", number_of(3)}});
  BOOST_REQUIRE(object.size() == 2U);
  BOOST_TEST(object.key(0) == "a");
  BOOST_TEST(object.elements()[object.find("b")].as_number().text() == "3");
  BOOST_TEST(object.find("c") == object.size());
}

BOOST_AUTO_TEST_CASE(strings_are_normalized) {
  BOOST_TEST(text("e\u0301").as_string() == "\u00e9");
  const Value object = Value::object({{"e\u0301", number_of(1)}, {"\u00e9", number_of(2)}});
  BOOST_TEST(object.size() == 1U);
}

BOOST_AUTO_TEST_CASE(sets_are_sorted_and_deduplicated) {
  const Value set =
      Value::set(EvaluatedType::string(),
                 {text("b"), Value::null(EvaluatedType::string()), text("a"), text("b")});
  BOOST_REQUIRE(set.size() == 3U);
  BOOST_TEST(set.elements()[0].as_string() == "a");
  BOOST_TEST(set.elements()[2].is_null());
  BOOST_TEST(set.has_known_order());
  const Value tuples = Value::set(
      EvaluatedType::tuple({EvaluatedType::number()}),
      {Value::tuple({number_of(1)}), Value::tuple({number_of(2)}), Value::tuple({number_of(1)})});
  BOOST_TEST(tuples.size() == 2U);
  BOOST_TEST(tuples.has_known_order());
}

BOOST_AUTO_TEST_CASE(a_set_with_an_unknown_part_has_no_known_size) {
  const Value set =
      Value::set(EvaluatedType::string(), {text("a"), Value::unknown(EvaluatedType::string())});
  BOOST_TEST(set.size() == 2U);
  BOOST_TEST(!set.has_known_size());
  BOOST_TEST(set.bounds().value().low == 1U);
  BOOST_TEST(!Value::set({}, {text("a"), Value()}).is_known());
  BOOST_TEST(set.type().name() == "set of string");
}

BOOST_AUTO_TEST_CASE(a_list_with_an_unknown_part_is_known_but_not_wholly) {
  const Value list =
      Value::list(EvaluatedType::string(), {text("a"), Value::unknown(EvaluatedType::string())});
  BOOST_TEST(list.is_known());
  BOOST_TEST(!list.is_wholly_known());
}

BOOST_AUTO_TEST_CASE(marks_stay_where_they_are_except_in_sets) {
  const Value secret = detail::with_marks(text("a"), tfpp::detail::EvaluatedMarks::sensitive);
  const Value tuple = Value::tuple({secret});
  BOOST_TEST((detail::marks_of(tuple) == tfpp::detail::EvaluatedMarks::none));
  BOOST_TEST((detail::deep_marks_of(tuple) == tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST((detail::marks_of(Value::set(EvaluatedType::string(), {secret})) ==
              tfpp::detail::EvaluatedMarks::sensitive));
  BOOST_TEST((detail::marks_of(detail::unmarked(secret)) == tfpp::detail::EvaluatedMarks::none));
}

BOOST_AUTO_TEST_CASE(equality_is_typed) {
  BOOST_TEST(equal(text("1"), number_of(1)).value() == false);
  BOOST_TEST(equal(number_of(1), number_of(1)).value());
  BOOST_TEST(
      equal(Value::tuple({number_of(1)}), Value::list(EvaluatedType::number(), {number_of(1)}))
          .value() == false);
  BOOST_TEST(equal(Value::null(EvaluatedType::string()), Value::null()).value());
  BOOST_TEST(equal(Value::null(), text("")).value() == false);
  BOOST_TEST(equal(Value::tuple({Value::null()}), Value::tuple({Value::null()})).value());
}

BOOST_AUTO_TEST_CASE(equality_with_an_unknown_part_is_unknown) {
  const Value some_text = Value::unknown(EvaluatedType::string());
  BOOST_TEST(!equal(some_text, text("a")));
  BOOST_TEST(!equal(some_text, Value::null()));
  BOOST_TEST(!equal(some_text, Value::unknown(EvaluatedType::number())));
  BOOST_TEST(!equal(Value(), number_of(1)));
  BOOST_TEST(equal(some_text, number_of(1)).value() == false);
  // The first unknown or unequal pair decides.
  BOOST_TEST(equal(Value::tuple({number_of(1), some_text}), Value::tuple({number_of(2), text("a")}))
                 .value() == false);
  BOOST_TEST(
      !equal(Value::tuple({some_text, number_of(1)}), Value::tuple({text("a"), number_of(2)})));
}

BOOST_AUTO_TEST_CASE(oversized_values_are_unknown) {
  Value deep = number_of(1);
  for (int i = 0; i < 1000; ++i) deep = Value::tuple({deep});
  BOOST_TEST(deep.depth() <= Value::max_depth);
  Value heavy = number_of(1);
  for (int i = 0; i < 100; ++i) heavy = Value::tuple({heavy, heavy});
  BOOST_TEST(heavy.weight() <= 2 * Value::max_weight);
  const Value large = Value::string(std::string(std::size_t{1} << 20U, 'x'));
  BOOST_TEST(Value::tuple(std::vector(1000, large)).is_known());
  BOOST_TEST(!Value::tuple(std::vector(1100, large)).is_known());
  BOOST_TEST(!Value::set(EvaluatedType::string(), std::vector(1100, large)).is_known());
}

BOOST_AUTO_TEST_CASE(a_prefix_ends_where_nothing_can_combine_with_it) {
  const std::pair<const char*, const char*> cases[] = {
      {"", ""}, {"a", ""}, {"ab", "a"}, {"ab-", "ab-"}, {"abq\u0301", "ab"}, {"\u00e9", ""}};
  for (const auto& [start, kept] : cases) {
    const Value value = Value::starting_with(start);
    BOOST_TEST((!value.is_known() && value.is_never_null() && value.known_prefix() == kept), start);
  }
  BOOST_TEST(Value::starting_with(std::string(200, '-')).known_prefix().size() == 128U);
}

BOOST_AUTO_TEST_CASE(bounds_order_unknown_numbers) {
  const Value some = Value::unknown(EvaluatedType::number());
  BOOST_TEST(detail::compare_bounds(some.within({1, 3}), number_of(0)) > 0);
  BOOST_TEST(detail::compare_bounds(some.within({1, 3}), some.within({4})) < 0);
  BOOST_TEST(detail::compare_bounds(some.within({1, 3}), number_of(3)) == 0);
  BOOST_TEST(detail::compare_bounds(some, Value()) == 0);
  BOOST_TEST(!some.within({2, 2}).is_known());
  BOOST_TEST(some.within({2, 2}).never_null().as_number().text() == "2");
  const Value::Bounds weakened = some.within({70000, 70000}).never_null().bounds().value();
  BOOST_TEST((weakened.low == 65534U && weakened.high == Value::Bounds::unbounded));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_value_tests
