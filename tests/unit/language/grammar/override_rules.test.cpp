// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/language/grammar/override_rules.hpp>

#include <boost/test/unit_test.hpp>

namespace grammar_override_rules_tests {

using namespace tfpp::detail;
using namespace tfpp::grammar;

BOOST_AUTO_TEST_SUITE(grammar_override_rules)

BOOST_AUTO_TEST_CASE(rejects_top_level_blocks_by_default) {
  BOOST_TEST((block_override(moved_block).effect == OverrideEffect::rejected));
  BOOST_TEST((block_override(removed_block).effect == OverrideEffect::ignored));
  BOOST_TEST((block_override(data_block).effect == OverrideEffect::merges));
}

BOOST_AUTO_TEST_CASE(nested_blocks_replace_the_base_by_default) {
  BOOST_TEST((nested_block_override(local_exec_block) == OverrideEffect::replaces));
  BOOST_TEST((nested_block_override(data_lifecycle_block) == OverrideEffect::merges));
  BOOST_TEST((nested_block_override(validation_block) == OverrideEffect::rejected));
}

BOOST_AUTO_TEST_CASE(an_argument_rule_can_be_limited_to_one_block) {
  BOOST_TEST((argument_override(output_block, "description").effect ==
              OverrideEffect::replaces_unless_empty));
  BOOST_TEST((argument_override(variable_block, "description").effect == OverrideEffect::replaces));
}

BOOST_AUTO_TEST_CASE(argument_rules_agree_with_the_tables_and_each_other) {
  for (const ArgumentOverride& rule : argument_overrides) {
    const BlockType& block = rule.block != nullptr ? *rule.block : resource_block;
    BOOST_TEST((find_argument(block, rule.name) != nullptr));
    if (rule.loses_to.empty()) continue;
    BOOST_TEST((argument_override(block, rule.loses_to).wins_over == rule.name));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace grammar_override_rules_tests
