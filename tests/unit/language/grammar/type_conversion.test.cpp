// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/type_conversion.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace grammar_type_conversion_tests {

using namespace tfpp::detail;
using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_type_conversion)

/// Returns the keywords of the kinds that `from` converts to.
std::string targets(TypeKind from) {
  std::string out;
  for (const std::string_view word : type_words)
    if (kind_converts(from, type_kind(word))) out.append(out.empty() ? "" : " ").append(word);
  return out;
}

BOOST_AUTO_TEST_CASE(primitives_convert_only_to_and_from_strings) {
  BOOST_TEST(targets(TypeKind::boolean) == "any bool string");
  BOOST_TEST(targets(TypeKind::number) == "any number string");
  BOOST_TEST(targets(TypeKind::string) == "any bool number string");
}

BOOST_AUTO_TEST_CASE(sequences_and_keyed_values_do_not_mix) {
  BOOST_TEST(targets(TypeKind::list) == "any list set");
  BOOST_TEST(targets(TypeKind::set) == "any list set");
  BOOST_TEST(targets(TypeKind::tuple) == "any list set tuple");
  BOOST_TEST(targets(TypeKind::map) == "any map object");
  BOOST_TEST(targets(TypeKind::object) == "any map object");
  BOOST_TEST(targets(TypeKind::any) == "any bool number string list set map tuple object");
}

BOOST_AUTO_TEST_CASE(only_four_strings_convert_to_a_bool) {
  for (const char* text : {"true", "1"}) BOOST_TEST(converts_to_true(text));
  for (const char* text : {"false", "0"}) BOOST_TEST(converts_to_false(text));
  for (const char* text : {"True", "yes", ""}) BOOST_TEST(!converts_to_bool(text));
}

// The verdicts are those of `tonumber` in Terraform 1.11 and 1.15, and in OpenTofu.
BOOST_AUTO_TEST_CASE(numeric_strings_are_decimal_or_infinite) {
  for (const char* text : {"inf", "Inf", "+Inf", "-inf", "1p2", "1P-2", ".5", "5.", "+1"})
    BOOST_TEST(converts_to_number(text), text);
  for (const char* text : {"INF", "infinity", "NaN", "1_000", "1_", "1-2", "1.2.3", "1e", "e1",
                           "--1", "1+", ".", "0x10", "1e1.5", " 1", "1e1_0"})
    BOOST_TEST(!converts_to_number(text), text);
}

BOOST_AUTO_TEST_CASE(a_string_converts_by_its_text) {
  BOOST_TEST(text_converts("2", TypeKind::number));
  BOOST_TEST(!text_converts("2", TypeKind::boolean));
  BOOST_TEST(text_converts("2", TypeKind::any));
  BOOST_TEST(!text_converts("2", TypeKind::list));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_type_conversion_tests
