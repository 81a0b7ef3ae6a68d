// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string_view>

namespace tape_builder_tests {

using namespace tfpp;
using detail::BlockRef;
using detail::Tape;
using detail::TapeBuilder;
using detail::ValueRef;

BOOST_AUTO_TEST_SUITE(tape_builder)

BOOST_AUTO_TEST_CASE(builds_the_same_value_as_the_encoder) {
  Tape tape;
  TapeBuilder builder(tape);
  const std::size_t list = builder.open_list();
  builder.text("${a}");
  const std::size_t object = builder.open_object();
  builder.text("k");
  builder.null();
  builder.close_value(object);
  const Value expected = List{"${a}", Object().set(std::string("k"), nullptr)};
  BOOST_TEST(builder.close_value(list).is_copy_of(detail::node_of(expected)));
}

BOOST_AUTO_TEST_CASE(new_text_keeps_the_form_of_its_model) {
  for (const Value& model : {Value("a"), raw("a"), Value(var("a")), Value(tmpl("a{}", var("b")))}) {
    Tape tape;
    TapeBuilder(tape).text_like(detail::node_of(model), "\"new\"");
    const auto made = tape.cursor<ValueRef>();
    BOOST_TEST(made.has_form_of(detail::node_of(model)));
    BOOST_TEST(made.text() == "\"new\"");
    BOOST_TEST(made.needs_json_escape());
  }
}

BOOST_AUTO_TEST_CASE(closing_a_block_links_the_blocks_that_were_copied_into_it) {
  const detail::BodyStore model =
      Resource("t", "old").block("a", {}).block("b", {}).dynamic(Dynamic("c"));
  Tape tape;
  TapeBuilder builder(tape);
  const std::string_view labels[] = {"t", "a longer name"};
  const std::size_t at = builder.open_like(model.node(), {labels, 2});
  tape.append(model.items().block("dynamic"));
  tape.append(model.items().block("a"));
  const BlockRef block = builder.close_block(at);
  BOOST_TEST(block.label(1) == "a longer name");
  BOOST_TEST(block.generates_blocks());
  const BlockRef second = block.items().blocks().front().next_block();
  BOOST_TEST(second.type() == "a");
  BOOST_TEST(!second.next_block());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace tape_builder_tests
