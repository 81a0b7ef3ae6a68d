// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/built_ins.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_built_ins_tests {

using namespace tfpp::detail;
using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_built_ins)

BOOST_AUTO_TEST_CASE(finds_a_resource_by_block_and_type) {
  BOOST_TEST((find_built_in_resource(resource_block, "terraform_data") != nullptr));
  BOOST_TEST((find_built_in_resource(data_block, "terraform_data") == nullptr));
  BOOST_TEST((find_built_in_resource(resource_block, "aws_instance") == nullptr));
}

BOOST_AUTO_TEST_CASE(classifies_special_functions) {
  BOOST_TEST(is_impure_function("uuid"));
  BOOST_TEST(!is_impure_function("uuidv5"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_built_ins_tests
