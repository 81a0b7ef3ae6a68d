// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/document/model/argument_encoder.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <vector>

namespace model_argument_encoder_tests {

using namespace tfpp;
using namespace tfpp::detail;
using grammar::BlockType;
using grammar::Reading;

std::uint16_t append(Tape& tape, const BlockType& row, const Name& name, const ValueView& value) {
  return append_argument(tape, row, detail::Access::key(name), name.is_listed(), value, 0);
}

Reading reading_of(const BlockType& row, const Name& name, const ValueView& value) {
  Tape tape;
  append(tape, row, name, value);
  return tape.cursor<ArgumentRef>().reading();
}

BOOST_AUTO_TEST_SUITE(model_argument_encoder)

BOOST_AUTO_TEST_CASE(stores_the_reading_with_each_argument) {
  BOOST_TEST((reading_of(grammar::resource_block, "ami", "a") == Reading::expression));
  BOOST_TEST((reading_of(grammar::resource_block, "depends_on", std::vector{"a.b"}) ==
              Reading::traversal_list));
  BOOST_TEST((reading_of(grammar::variable_block, "description", "a") == Reading::literal_string));
}

BOOST_AUTO_TEST_CASE(validates_names_where_required) {
  Tape tape;
  const auto is_rejected = [&](const BlockType& row, const Name& name) {
    const std::size_t size = tape.size();
    try {
      append(tape, row, name, 1);
      return false;
    } catch (const Error&) {
      tape.truncate(size);
      return true;
    }
  };
  BOOST_TEST(!is_rejected(grammar::resource_block, "anything"));
  BOOST_TEST(!is_rejected(grammar::resource_block, std::string_view("anything")));
  BOOST_TEST(is_rejected(grammar::resource_block, std::string_view("any thing")));
  BOOST_TEST(is_rejected(grammar::resource_block, "lifecycle"));
  BOOST_TEST(is_rejected(grammar::variable_block, "anything"));
}

BOOST_AUTO_TEST_CASE(returns_the_depth_of_the_value) {
  Tape tape;
  BOOST_TEST(append(tape, grammar::resource_block, "a", 1) == 0);
  BOOST_TEST(append(tape, grammar::resource_block, "b", {{"c", {{"d", 1}}}}) == 2);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace model_argument_encoder_tests
