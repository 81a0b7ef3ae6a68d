// SPDX-License-Identifier: BSL-1.0
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <vector>

namespace edit_nested_tests {

using namespace tfpp;

void encrypt(Body& disk) { disk.set("encrypted", true); }

Dynamic disks() { return Dynamic("disk").for_each(var("all")).content({{"size", 1}}); }

BOOST_AUTO_TEST_SUITE(nested_edits)

BOOST_AUTO_TEST_CASE(an_edit_of_dynamic_content_keeps_the_native_layout) {
  const std::string head =
      "resource \"t\" \"a\" {\n  # Data disks.\n  dynamic \"disk\" {\n    for_each = var.all\n"
      "    content {\n      bandwidth = disk.value # MB/s\n";
  const std::string tail = "    }\n  }\n}\n";
  Document doc = *load(head + tail, {.name = "main.tf"});
  doc.edit<Resource>("t.a", [](Resource& r) { r.edit_blocks("disk", encrypt); });
  BOOST_TEST(to_hcl(doc, {.layout = Layout::as_loaded}) ==
             head + "      encrypted = true\n" + tail);
}

BOOST_AUTO_TEST_CASE(blocks_from_an_expression_can_be_erased_but_not_edited) {
  for (const Value& rules : {Value(var("disks")), Value(List{{{"size", 1}}, var("disk")})}) {
    Resource web = Resource("t", "a").set("disk", rules);
    BOOST_CHECK_THROW(web.edit_blocks("disk", encrypt), Error);
    BOOST_TEST(!web.erase_blocks("disk").get("disk"));
  }
}

BOOST_AUTO_TEST_CASE(a_path_does_not_lead_through_a_dynamic_block) {
  Resource web = Resource("t", "a").dynamic(disks());
  BOOST_CHECK_THROW(web.set_in("disk.encrypted", true), Error);
  BOOST_CHECK_THROW(web.set_in("disk.size", std::nullopt), Error);
  BOOST_CHECK_THROW(web.merge("disk", {{"encrypted", true}}), Error);
}

BOOST_AUTO_TEST_CASE(a_digit_after_a_dot_is_refused_where_it_could_be_an_index) {
  Resource web("t", "a");
  for (const char* path : {"rules.0.id", "rules.0", "rules.*.id", "a.rules.2"})
    BOOST_CHECK_THROW(web.set_in(path, "x"), Error);
  BOOST_TEST(web.arguments().empty());
  web.set_in("ports.80", "a").set_in("ports.7", "b").set_in("keys[\"0\"].id", "c");
  BOOST_TEST(web.get("ports").json() == R"({"80":"a","7":"b"})");
  BOOST_TEST(web.get("keys").json() == R"({"0":{"id":"c"}})");
  web.set("disk", {{"size", 1}});
  BOOST_CHECK_THROW(web.set_in("disk.0.size", 2), Error);
}

BOOST_AUTO_TEST_CASE(a_body_added_to_itself_is_copied_first) {
  Body body{{"a", 1}};
  body.block_in_list("n", body).block_in_list("n", body);
  BOOST_TEST(body.get("n").json() == R"([{"a":1},{"a":1,"n":[{"a":1}]}])");
  std::vector<Body> bodies{Body{{"a", 1}}, Body{{"b", 2}}};
  const Body expected = Body(bodies[1]).block("n", std::vector(bodies));
  BOOST_TEST((bodies[1].block("n", bodies) == expected));
  Block block("rule", {}, Body{{"a", std::string(3000, 'x')}});
  BOOST_TEST(block.block(block).blocks("rule").at(0).blocks().empty());
}

BOOST_AUTO_TEST_CASE(a_range_of_bodies_is_added_completely_or_not_at_all) {
  Resource web("t", "a");
  BOOST_CHECK_THROW(web.block("lifecycle", std::vector<Body>(2)), Error);
  BOOST_TEST(web.blocks().empty());
}

BOOST_AUTO_TEST_CASE(the_iterator_cannot_change_while_the_content_is_built) {
  Dynamic rules("rule");
  BOOST_CHECK_THROW(rules.content([&](Body&) { rules.iterator("other"); }), Error);
  BOOST_TEST(rules.arguments().empty());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace edit_nested_tests
