// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/type_keywords.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_type_keywords_tests {

using namespace tfpp::detail;
using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_type_keywords)

BOOST_AUTO_TEST_CASE(keywords_must_be_spelled_exactly) {
  BOOST_TEST((type_keyword("bool") == TypeKeyword::boolean));
  BOOST_TEST((type_keyword("boolean") == TypeKeyword::none));
  BOOST_TEST((type_keyword("String") == TypeKeyword::none));
}

BOOST_AUTO_TEST_CASE(every_kind_has_its_keyword) {
  BOOST_TEST((type_keyword(type_word(TypeKind::any)) == TypeKeyword::any));
  BOOST_TEST((type_keyword(type_word(TypeKind::boolean)) == TypeKeyword::boolean));
  BOOST_TEST((type_keyword(type_word(TypeKind::number)) == TypeKeyword::number));
  BOOST_TEST((type_keyword(type_word(TypeKind::string)) == TypeKeyword::string));
  BOOST_TEST((type_keyword(type_word(TypeKind::list)) == TypeKeyword::list));
  BOOST_TEST((type_keyword(type_word(TypeKind::set)) == TypeKeyword::set));
  BOOST_TEST((type_keyword(type_word(TypeKind::map)) == TypeKeyword::map));
  BOOST_TEST((type_keyword(type_word(TypeKind::tuple)) == TypeKeyword::tuple));
  BOOST_TEST((type_keyword(type_word(TypeKind::object)) == TypeKeyword::object));
}

BOOST_AUTO_TEST_CASE(classifies_keywords_by_their_arguments) {
  BOOST_TEST(is_complete_type(type_keyword("any")));
  BOOST_TEST(!is_complete_type(type_keyword("set")));
  BOOST_TEST(is_collection(type_keyword("set")));
  BOOST_TEST(!is_collection(type_keyword("tuple")));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_type_keywords_tests
