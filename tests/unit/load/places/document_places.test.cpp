// SPDX-License-Identifier: BSL-1.0
#include <tfpp/access.hpp>
#include <tfpp/impl/document/view/block_walk.hpp>
#include <tfpp/impl/load/places/document_places.hpp>
#include <tfpp/load.hpp>

#include <boost/test/unit_test.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace places_document_places_tests {

using namespace tfpp;
using namespace tfpp::detail;

const std::string text = R"({"//": "a comment",
 "resource": {"t": {"a": [{"x": "v ${var.é} é \u0041 ${var.b}", "list": [1, {"k": "m"}],
   "lifecycle": {"ignore_changes": ["x"]}}],
  "b": {}}},
 "import": [{"to": "t.a", "id": "i"}]})";

/// Returns the source text of a part.
std::string place(const Document& document, const DocumentPart& part) {
  const auto span = DocumentPlaces(document).find(part);
  return span ? text.substr(span->begin, span->end - span->begin) : "nothing";
}

BOOST_AUTO_TEST_SUITE(places_document_places)

BOOST_AUTO_TEST_CASE(locates_a_block_at_its_brace_and_an_argument_at_its_name) {
  const Document document = *load(text);
  const BlockView a = document.at("t.a");
  BOOST_TEST(place(document, {detail::node_of(a)}) == "{");
  const auto span = DocumentPlaces(document).find({detail::node_of(a)});
  BOOST_REQUIRE(span.has_value());
  BOOST_TEST(text.substr(span->begin).starts_with("{\"x\""));
  const BlockView nested = a.block("lifecycle");
  BOOST_TEST(text.substr(DocumentPlaces(document).find({detail::node_of(nested)})->begin)
                 .starts_with("{\"ignore_changes\""));
  std::string names;
  for (const ItemRef item : detail::Access::items(a)) names += place(document, {item});
  BOOST_TEST(names == "\"x\"\"list\"{");
}

BOOST_AUTO_TEST_CASE(locates_a_value) {
  const Document document = *load(text);
  const BlockView a = document.at("t.a");
  BOOST_TEST(place(document, {detail::node_of(a.get("x"))}) == "\"v ${var.é} é \\u0041 ${var.b}\"");
  BOOST_TEST(place(document, {detail::node_of(a.get("list"))}) == "[");
  std::string values;
  walk_block(detail::node_of(a), [&](const tfpp::detail::ValuePosition& position) {
    values += place(document, {detail::node_of(position.value)}) + " ";
  });
  BOOST_TEST(values.find("[ 1 { \"k\" \"m\" [ \"x\"") != std::string::npos, values);
}

BOOST_AUTO_TEST_CASE(locates_bytes_within_a_string) {
  const Document document = *load(text);
  const ValueRef value = detail::node_of(document.at("t.a").get("x"));
  const std::string_view meaning = value.text();
  const auto spelled = [&](std::string_view part) {
    return place(document, {value, meaning.find(part), part.size()});
  };
  BOOST_TEST(spelled("var.é") == "var.é");
  BOOST_TEST(spelled("A ") == "\\u0041 ");
  BOOST_TEST(spelled("var.b") == "var.b");
}

BOOST_AUTO_TEST_CASE(does_not_locate_a_node_outside_the_document) {
  const Document document = *load(text);
  const Document other = *load(text);
  BOOST_TEST(place(document, {detail::node_of(other.at("t.a"))}) == "nothing");
  BOOST_TEST(place(document, {}) == "nothing");
  BOOST_TEST((entry_around(document, {}) == BlockTree::none));
  BOOST_TEST((entry_around(document, detail::node_of(other.at("t.b"))) == BlockTree::none));
}

BOOST_AUTO_TEST_CASE(finds_the_block_at_an_offset) {
  const Document document = *load(text);
  const DocumentPlaces places(document);
  const auto block_at = [&](std::string_view part) {
    const std::uint32_t entry = places.entry_at(text.find(part));
    return entry == BlockTree::none ? std::string("none")
                                    : BlockView(block_of(document, entry)).address();
  };
  BOOST_TEST(block_at("ignore_changes") == "t.a");
  BOOST_TEST(block_at("{}") == "t.b");
  BOOST_TEST(block_at("\"id\"") == "import.t.a");
  BOOST_TEST(block_at("a comment") == "none");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace places_document_places_tests
