// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/address_words.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_address_words_tests {

using namespace tfpp::detail;
using tfpp::AddressKind;

BOOST_AUTO_TEST_SUITE(grammar_address_words)

BOOST_AUTO_TEST_CASE(words_kinds_and_blocks_map_to_each_other) {
  for (const AddressRoot& root : address_roots) {
    BOOST_TEST((root_kind(root.word) == root.kind));
    BOOST_TEST((root_word(root.kind) == (root.word == "tofu" ? "terraform" : root.word)));
    if (root.block == nullptr) continue;
    BOOST_TEST((find_address_root(*root.block) == &root));
    BOOST_TEST((&declaring_block(root.kind) == root.block));
  }
}

BOOST_AUTO_TEST_CASE(a_resource_type_is_not_a_root) {
  BOOST_TEST((find_address_root("aws_instance") == nullptr));
  BOOST_TEST((root_kind("aws_instance") == AddressKind::unknown));
  BOOST_TEST(root_word(AddressKind::unknown).empty());
}

BOOST_AUTO_TEST_CASE(built_in_objects_have_fixed_attributes) {
  BOOST_TEST(has_built_in_attribute("path", "cwd"));
  BOOST_TEST(has_built_in_attribute("terraform", applying_attribute));
  BOOST_TEST(!has_built_in_attribute("count", "key"));
  BOOST_TEST(!has_built_in_attribute("aws_instance", "key"));
}

BOOST_AUTO_TEST_CASE(only_count_index_and_each_key_are_instance_keys) {
  BOOST_TEST(is_instance_key("count", "index"));
  BOOST_TEST(is_instance_key("each", "key"));
  BOOST_TEST(!is_instance_key("each", "value"));
  BOOST_TEST(!is_instance_key("var", ""));
}

BOOST_AUTO_TEST_CASE(reserved_words_depend_on_the_context) {
  BOOST_TEST(is_reserved_root("lazy"));
  BOOST_TEST(!is_reserved_root("plan"));
  BOOST_TEST(is_reserved_test_root("plan"));
  BOOST_TEST(is_reserved_in_targets("var"));
  BOOST_TEST(is_reserved_in_targets("lazy"));
  BOOST_TEST(!is_reserved_in_targets("data"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_address_words_tests
