// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/blocks/variable.hpp>
#include <tfpp/impl/document/write/variable_default.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace write_variable_default_tests {

using namespace tfpp;
using namespace tfpp_test;

std::string expected(const Type& type, const Value& value) {
  return std::string(detail::expected_instead(type.text(), detail::node_of(value)));
}

BOOST_AUTO_TEST_SUITE(write_variable_default)

BOOST_AUTO_TEST_CASE(detects_mismatched_primitive_types) {
  BOOST_TEST(expected(types::number, "abc") == "a number");
  BOOST_TEST(expected(types::number, "") == "a number");
  BOOST_TEST(expected(types::number, true) == "a number");
  BOOST_TEST(expected(types::number, List{1}) == "a number");
  BOOST_TEST(expected(types::bool_, "yes") == "true or false");
  BOOST_TEST(expected(types::bool_, 1) == "true or false");
  BOOST_TEST(expected(types::string, List{"a"}) == "a string");
  BOOST_TEST(expected(types::string, {{"a", 1}}) == "a string");
}

BOOST_AUTO_TEST_CASE(detects_mismatched_collections_and_elements) {
  BOOST_TEST(expected(types::list(types::string), "a") == "a list");
  BOOST_TEST(expected(types::set(types::string), {{"a", 1}}) == "a list");
  BOOST_TEST(expected(types::tuple({types::string}), "a") == "a list");
  BOOST_TEST(expected(types::map(types::string), List{"a"}) == "an object");
  BOOST_TEST(expected(types::object({{"a", types::string}}), List{"a"}) == "an object");
  BOOST_TEST(expected(types::list(types::number), List{1, "b"}) == "a number");
  BOOST_TEST(expected(types::map(types::list(types::bool_)), {{"k", List{"b"}}}) ==
             "true or false");
}

BOOST_AUTO_TEST_CASE(accepts_values_that_terraform_converts) {
  BOOST_TEST(expected(types::number, "-1.5e3").empty());
  BOOST_TEST(expected(types::number, nullptr).empty());
  BOOST_TEST(expected(types::bool_, "true").empty());
  BOOST_TEST(expected(types::bool_, "0").empty());
  BOOST_TEST(expected(types::string, 1).empty());
  BOOST_TEST(expected(types::string, true).empty());
  BOOST_TEST(expected(types::any, List{1, "a"}).empty());
  BOOST_TEST(expected(types::list(types::any), List{1, 2}).empty());
  BOOST_TEST(expected(types::set(types::number), List{"1", nullptr}).empty());
  BOOST_TEST(expected(types::map(types::number), {{"a", "1"}}).empty());
  BOOST_TEST(expected(types::tuple({types::string}), List{1}).empty());
}

BOOST_AUTO_TEST_CASE(accepts_the_numeric_strings_that_terraform_accepts) {
  for (const char* text : {"Inf", "-inf", "1p2"})
    BOOST_TEST(expected(types::number, std::string(text)).empty(), text);
  for (const char* text : {"1_000", "1.2.3", "1-2", "1e"})
    BOOST_TEST(expected(types::number, std::string(text)) == "a number", text);
}

BOOST_AUTO_TEST_CASE(checks_the_default_when_a_variable_is_written) {
  const auto text = [](const Variable& variable) { return to_json(Document().add(variable)); };
  const Variable count = Variable("n").type(types::number).default_("abc");
  BOOST_TEST(rejects([&] { return text(count); },
                     {"variable \"n\"", "default: expected a number, because the type is number"}));
  BOOST_TEST(!text(Variable("n").type(types::number).default_("12")).empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace write_variable_default_tests
