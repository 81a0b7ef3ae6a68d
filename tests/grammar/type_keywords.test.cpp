// SPDX-License-Identifier: BSL-1.0
#include <tfpp/grammar/type_keywords.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_type_keywords_tests {

using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_type_keywords)

BOOST_AUTO_TEST_CASE(keywords_must_be_spelled_exactly) {
  BOOST_TEST((type_keyword("bool") == TypeKeyword::boolean));
  BOOST_TEST((type_keyword("boolean") == TypeKeyword::none));
  BOOST_TEST((type_keyword("String") == TypeKeyword::none));
}

BOOST_AUTO_TEST_CASE(classifies_keywords_by_their_arguments) {
  BOOST_TEST(is_complete_type(type_keyword("any")));
  BOOST_TEST(!is_complete_type(type_keyword("set")));
  BOOST_TEST(is_collection(type_keyword("set")));
  BOOST_TEST(!is_collection(type_keyword("tuple")));
}

BOOST_AUTO_TEST_CASE(only_four_strings_convert_to_a_bool) {
  for (const char* text : {"true", "1"}) BOOST_TEST(converts_to_true(text));
  for (const char* text : {"false", "0"}) BOOST_TEST(converts_to_false(text));
  for (const char* text : {"True", "yes", ""}) BOOST_TEST(!converts_to_bool(text));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_type_keywords_tests
