// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/blocks/block.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/model/block_place.hpp>

#include <boost/test/unit_test.hpp>

namespace model_block_node_tests {

using namespace tfpp;
using namespace tfpp_test;

bool have_same_labels(const Block& a, const Block& b) {
  return detail::same_labels(detail::store_of(a).node(), detail::store_of(b).node());
}

BOOST_AUTO_TEST_SUITE(block_node)

BOOST_AUTO_TEST_CASE(describes_itself) {
  const Block plain("x", {});
  const Block labelled("x", {"a b", ""});
  BOOST_TEST(detail::describe_block(detail::store_of(plain).node()) == "x");
  BOOST_TEST(detail::describe_block(detail::store_of(labelled).node()) == "x \"a b\" \"\"");
  BOOST_TEST(detail::describe_with_place(detail::store_of(plain).node()) ==
             "x (" + line_of(plain) + ')');
}

BOOST_AUTO_TEST_CASE(has_labels_that_are_compared_one_by_one) {
  BOOST_TEST(have_same_labels(Block("x", {"a", "b"}, {{"n", 1}}), Block("x", {"a", "b"})));
  BOOST_TEST(have_same_labels(Block("x", {}), Block("x", {})));
  BOOST_TEST(!have_same_labels(Block("x", {"a"}), Block("y", {"a"})));
  BOOST_TEST(!have_same_labels(Block("x", {"a", "b"}), Block("x", {"b", "a"})));
  BOOST_TEST(!have_same_labels(Block("x", {"a"}), Block("x", {"a", "b"})));
  BOOST_TEST(!have_same_labels(Block("x", {"a\" \"b"}), Block("x", {"a", "b"})));
}

BOOST_AUTO_TEST_CASE(keeps_its_head) {
  const Block block("x", {"a"});
  std::string bytes(detail::store_of(block).node().bytes());
  detail::BlockHead head = detail::read_head(bytes.data());
  BOOST_TEST((head.row == detail::store_of(block).row()));
  BOOST_TEST(head.items == bytes.size());
  head.next = 77;
  detail::write_head(bytes.data(), head);
  BOOST_TEST(detail::read_head(bytes.data()).next == 77U);
  BOOST_TEST(detail::describe_block(detail::BlockRef(detail::NodeBytes{bytes.data()})) ==
             "x \"a\"");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace model_block_node_tests
