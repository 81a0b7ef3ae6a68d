// SPDX-License-Identifier: BSL-1.0
#include "support/evaluated.hpp"
#include <tfpp/impl/evaluate/evaluator.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace evaluate_templates_tests {

using namespace tfpp;
using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(evaluate_templates)

BOOST_AUTO_TEST_CASE(templates_concatenate_strings) {
  BOOST_TEST(yields("\"a${1}b${true}$${x}\"") == "\"a1btrue${x}\"");
  BOOST_TEST(yields("\"%{ if true }a%{ else }b%{ endif }\"") == "\"a\"");
  BOOST_TEST(yields("\"%{ for x in [1, 2] }${x},%{ endfor }\"") == "\"1,2,\"");
}

BOOST_AUTO_TEST_CASE(a_lone_interpolation_keeps_its_type) {
  BOOST_TEST(yields("\"${[1]}\"") == "[1]");
  BOOST_TEST(yields("\"${null}\"") == "null");
}

BOOST_AUTO_TEST_CASE(null_and_non_strings_are_errors) {
  BOOST_TEST(yields("\"a${null}\"") == "Invalid template interpolation value `null`");
  BOOST_TEST(detail_of("\"a${null}\"") == "The value is null; it must be a string.");
  BOOST_TEST(yields("\"a${[1]}\"") == "Invalid template interpolation value `[1]`");
  BOOST_TEST(detail_of("\"a${[1]}\"") ==
             "The value is invalid: expected a string, but found a tuple.");
}

BOOST_AUTO_TEST_CASE(a_text_with_an_unknown_part_is_an_unknown_text) {
  BOOST_TEST(yields("\"a${local.a}\"") == "unknown(string)");
  BOOST_TEST(yields("\"a${local.a}\".b") == "Unsupported attribute `.b`");
  BOOST_TEST(yields("\"a${local.a}${null}\"") == "Invalid template interpolation value `null`");
}

BOOST_AUTO_TEST_CASE(directives_have_the_errors_of_expressions) {
  BOOST_TEST(yields("\"%{ if [] }a%{ endif }\"") == "Incorrect condition type `[]`");
  BOOST_TEST(yields("\"%{ for x in 1 }a%{ endfor }\"") == "Iteration over non-iterable value `1`");
}

BOOST_AUTO_TEST_CASE(a_template_has_the_marks_of_its_parts) {
  BOOST_TEST((detail::marks_of(evaluated("a${sensitive(\"b\")}").value) ==
              tfpp::detail::EvaluatedMarks::sensitive));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace evaluate_templates_tests
