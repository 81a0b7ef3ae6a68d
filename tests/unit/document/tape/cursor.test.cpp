// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace tape_cursor_tests {

using namespace tfpp;
using detail::ArgumentRef;
using detail::BlockRef;
using detail::ItemRef;
using detail::Items;
using detail::ValueRef;

static_assert(sizeof(ValueRef) == sizeof(void*) && sizeof(BlockRef) == sizeof(void*));
static_assert(!std::is_convertible_v<ValueRef, ItemRef> &&
              !std::is_convertible_v<ItemRef, BlockRef> &&
              !std::is_constructible_v<ValueRef, const char*>);

Resource sample() {
  return Resource("t", "n")
      .comment("why")
      .set("a", 1)
      .block("disk", {{"size", 8}})
      .set("b", List{"x", var("y")})
      .block("disk", {"label"}, {{"size", 9}});
}

template <class Range>
std::string names_of(const Range& range) {
  std::string out;
  for (const auto item : range) out.append(item.name()) += ';';
  return out;
}

BOOST_AUTO_TEST_SUITE(tape_cursor)

BOOST_AUTO_TEST_CASE(ranges_select_one_kind_of_item) {
  const detail::BodyStore block = sample();
  const Items items = block.node().items();
  BOOST_TEST(names_of(items) == ";a;disk;b;disk;");
  BOOST_TEST(names_of(items.arguments()) == "a;b;");
  BOOST_TEST(names_of(items.blocks()) == "disk;disk;");
  BOOST_TEST(items.comments().front().text() == "why");
  BOOST_TEST(!items.after(items.argument("b")).arguments().front());
}

BOOST_AUTO_TEST_CASE(a_null_item_stands_for_the_end_of_a_range) {
  const detail::BodyStore block = sample();
  const Items items = block.items();
  BOOST_TEST(names_of(items.before(items.find("b"))) == ";a;disk;");
  BOOST_TEST(names_of(items.from(items.find("b"))) == "b;disk;");
  BOOST_TEST(items.before(items.find("none")).size() == 5U);
  BOOST_TEST(items.from({}).empty());
  BOOST_TEST(items.after({}).empty());
}

BOOST_AUTO_TEST_CASE(a_cast_to_another_kind_gives_a_null_cursor) {
  const detail::BodyStore block = sample();
  const ItemRef disk = block.items().find("disk");
  BOOST_TEST(disk.as_block().type() == "disk");
  BOOST_TEST((!disk.as_argument() && !disk.as_comment() && !disk.as_value()));
  BOOST_TEST(!ItemRef().as_block());
  BOOST_TEST(!block.items().argument("disk"));
  BOOST_TEST(!block.items().block("a"));
}

BOOST_AUTO_TEST_CASE(blocks_give_their_labels_and_their_next_sibling) {
  const detail::BodyStore block = sample();
  BOOST_TEST(block.node().label(1) == "n");
  BOOST_TEST(block.node().label(2).empty());
  const BlockRef second = block.items().block("disk").next_block();
  BOOST_TEST(second.labels().front().text() == "label");
  BOOST_TEST(!second.next_block());
}

BOOST_AUTO_TEST_CASE(values_have_parts_only_of_their_own_kind) {
  const Value value{{"k", List{1, "two"}}, {"e", tmpl("a{}", var("b"))}};
  const ValueRef object = detail::node_of(value);
  BOOST_TEST(object.members().size() == 2U);
  BOOST_TEST(object.parts().size() == 4U);
  BOOST_TEST(object.elements().empty());
  BOOST_TEST(object.elements_or_self().size() == 1U);
  BOOST_TEST(object.depth() == 2);
  BOOST_TEST(object.member("k").elements_or_self().size() == 2U);
  BOOST_TEST(object.member("k").members().empty());
  BOOST_TEST(object.member("e").is_template());
  BOOST_TEST(object.member("e").parts().empty());
  BOOST_TEST(!object.member("other"));
}

BOOST_AUTO_TEST_CASE(a_node_contains_its_parts_and_not_its_neighbors) {
  const detail::BodyStore block = sample();
  const ArgumentRef list = block.items().argument("b");
  BOOST_TEST(list.contains(list.value().elements().front()));
  BOOST_TEST(block.node().contains(list));
  BOOST_TEST(!list.contains(block.items().after(list).front()));
  BOOST_TEST(!list.contains(block.items().argument("a")));
}

BOOST_AUTO_TEST_CASE(a_standalone_block_shows_all_its_items_after_every_change) {
  Resource block("t", "n");
  const auto names = [&] { return names_of(detail::store_of(block).node().items()); };
  BOOST_TEST(names().empty());
  block.comment("c").set("a", 1);
  BOOST_TEST(names() == ";a;");
  block.set("b", std::string(500, 'x')).block("c", {}).comment("d");
  BOOST_TEST(names() == ";;a;b;c;");
  BOOST_CHECK_THROW(block.set("bad", "\xFF"), Error);
  BOOST_CHECK_THROW(block.block("bad", {{"k", 1}, {"k", 2}}), Error);
  BOOST_TEST(names() == ";;a;b;c;");
  block.set("a", "longer").erase("b").lifecycle(Lifecycle().prevent_destroy(true));
  BOOST_TEST(names() == ";;a;c;lifecycle;");
  detail::store_of(block).add_items(Body{{"z", 1}});
  BOOST_TEST(names() == ";;a;c;lifecycle;z;");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tape_cursor_tests
