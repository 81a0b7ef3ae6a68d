// SPDX-License-Identifier: BSL-1.0
#include <tfpp/api/language/grammar/type_kind.hpp>
#include <tfpp/impl/document/expr/static_type.hpp>
#include <tfpp/impl/load/schema/image.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace grammar_type_kind_tests {

using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_type_kind)

BOOST_AUTO_TEST_CASE(words_and_kinds_correspond) {
  for (const std::string_view word : type_words) BOOST_TEST(type_word(type_kind(word)) == word);
  BOOST_TEST(type_word(TypeKind::dynamic) == "any");
  BOOST_TEST((type_kind("boolean") == TypeKind::any));
}

BOOST_AUTO_TEST_CASE(known_types_have_the_kind_that_they_spell) {
  for (const std::string_view word : type_words)
    BOOST_TEST((tfpp::detail::known_kind(tfpp::types::any.inside(word)) == type_kind(word)), word);
  BOOST_TEST((tfpp::detail::known_kind(tfpp::types::any.inside("splat")) == TypeKind::list));
  BOOST_TEST((tfpp::detail::known_kind(tfpp::types::null) == TypeKind::any));
}

BOOST_AUTO_TEST_CASE(schemas_store_each_kind_under_its_own_name) {
  using tfpp::detail::stored_kind;
  using Stored = tfpp::detail::SchemaRecord::Kind;
  BOOST_TEST((stored_kind(TypeKind::any) == Stored::any));
  BOOST_TEST((stored_kind(TypeKind::boolean) == Stored::boolean));
  BOOST_TEST((stored_kind(TypeKind::number) == Stored::number));
  BOOST_TEST((stored_kind(TypeKind::string) == Stored::string));
  BOOST_TEST((stored_kind(TypeKind::list) == Stored::list));
  BOOST_TEST((stored_kind(TypeKind::set) == Stored::set));
  BOOST_TEST((stored_kind(TypeKind::map) == Stored::map));
  BOOST_TEST((stored_kind(TypeKind::tuple) == Stored::tuple));
  BOOST_TEST((stored_kind(TypeKind::object) == Stored::object));
  BOOST_TEST((tfpp::detail::value_kind(Stored::signature) == TypeKind::any));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_type_kind_tests
