// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/language/grammar/function_table.hpp>

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <string>

namespace grammar_function_table_tests {

using namespace tfpp::detail;

BOOST_AUTO_TEST_SUITE(grammar_function_table)

BOOST_AUTO_TEST_CASE(functions_are_found_by_name) {
  BOOST_REQUIRE(find_function("upper") != nullptr);
  BOOST_TEST(find_function("upper")->result == "string");
  BOOST_TEST(find_function("uppe") == nullptr);
  BOOST_TEST(find_function("") == nullptr);
  BOOST_TEST(find_function("zzz") == nullptr);
  BOOST_REQUIRE(find_function("join") != nullptr);
  const FunctionSignature join = find_function("join")->signature();
  BOOST_TEST(join.is_variadic);
  BOOST_TEST(join.count == 1U);
  BOOST_TEST(join.parameter(1).name == "lists");
  BOOST_TEST(join.parameter(5).type == "list(string)");
}

BOOST_AUTO_TEST_CASE(the_table_is_sorted_and_only_newer_functions_lack_a_signature) {
  for (const BuiltInFunction& function : function_table) {
    BOOST_TEST(find_function(function.name) == &function, function.name);
    BOOST_TEST((function.traits.is_newer || !function.result.empty()), function.name);
  }
  BOOST_TEST(std::ranges::is_sorted(function_table, {}, &BuiltInFunction::name));
}

// This predicate cannot read the table, because <tfpp/tfpp.hpp> reaches it.
BOOST_AUTO_TEST_CASE(the_public_predicates_agree_with_the_table) {
  namespace grammar = tfpp::grammar;
  for (const BuiltInFunction& function : function_table) {
    const FunctionTraits traits = function_traits(function.name);
    BOOST_TEST(tfpp::detail::is_impure_function(function.name) == traits.is_impure, function.name);
  }
}

BOOST_AUTO_TEST_CASE(the_nearest_name_is_suggested) {
  BOOST_TEST(similar_function("lenght") == "length");
  BOOST_TEST(similar_function("to_set") == "toset");
  BOOST_TEST(similar_function("cidrcontain").empty());
  BOOST_TEST(similar_function("frobnicate").empty());
  BOOST_TEST(similar_function(std::string(1'000'000, 'x')).empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_function_table_tests
