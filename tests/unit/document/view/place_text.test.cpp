// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/impl/document/view/place_text.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace place_text_tests {

using namespace tfpp;

/// Returns the place of the last value that is the string `mark`.
std::string place(const Document& doc, std::string_view mark) {
  std::string out;
  detail::visit_values(doc, [&](const tfpp::detail::ValuePosition& position) {
    const detail::ValueRef value = detail::node_of(position.value);
    if (!value.is_text() || value.text() != mark) return;
    for (const BlockView& block : doc.blocks())
      if (detail::node_of(block).contains(value))
        out = detail::place_text(doc, detail::node_of(block), value);
  });
  return out;
}

const char* const native = R"(variable "unused" {}
resource "t" "a" {
  rule { x = "a.tf:3" }
  rule {
    x = { k = [1,
      "a.tf:6"] }
  }
  y = 1
}
locals {
  v   = "a.tf:11"
  s_v = "a.tf:12"
}
)";
const char* const json = R"({"//": ["x: \"}", null], "resource": {"t": {
  "b": {"n": -1.5e3,
    "provisioner": [{"local-exec": {"command": "b.tf.json:3"}},
      {"local-exec": {"command": "b.tf.json:4"}}],
    "x": {"k": [true,
      "b.tf.json:6"]}}}}})";

BOOST_AUTO_TEST_SUITE(place_of_a_node)

BOOST_AUTO_TEST_CASE(is_its_line_in_the_loaded_text) {
  BOOST_TEST(place(*load(native, {.name = "a.tf"}), "a.tf:6") == "a.tf:6");
  BOOST_TEST(place(*load(json), "b.tf.json:6") == "line 6");
}

BOOST_AUTO_TEST_CASE(survives_overrides_scopes_and_edits) {
  Document doc;
  Scope(doc, "s").add(*detail::load_module(
      "",
      {{.name = "a.tf", .text = native},
       {.name = "b.tf.json", .text = json},
       {.name = "override.tf", .text = "resource \"t\" \"a\" {\n  y = \"override.tf:2\"\n}\n"}},
      {}));
  doc.erase("var.s_unused").rename("t.s_a", "t.c", {.moved = false});
  for (const char* mark : {"a.tf:3", "a.tf:6", "a.tf:11", "a.tf:12", "b.tf.json:3", "b.tf.json:4",
                           "b.tf.json:6", "override.tf:2"})
    BOOST_TEST(place(Document(doc), mark) == mark);
  BOOST_TEST(detail::place_text(doc, detail::node_of(doc.at("t.c")), {}) == "a.tf:2");
}

BOOST_AUTO_TEST_CASE(is_less_exact_where_the_text_does_not_tell) {
  Document doc = *load(native, {.name = "a.tf"});
  doc.edit<Resource>("t.a", [](Resource& r) { r.block("rule", {{"x", "new"}}); });
  BOOST_TEST(place(doc, "a.tf:6") == "a.tf:2");
  BOOST_TEST(place(doc, "new").starts_with("place_text.test.cpp:"));
  BOOST_TEST(place(Document().add(doc.at("t.a").copy<Resource>()), "a.tf:6") == "a.tf");
  BOOST_TEST(place(Document().add(load(json)->at("t.b").copy<Resource>()), "b.tf.json:6") == "");
}

BOOST_AUTO_TEST_CASE(is_found_in_a_text_that_was_cut_off) {
  const std::string whole = json;
  for (std::size_t size = 0; size < whole.size(); ++size) {
    const std::string found = place(load(whole.substr(0, size)).partial(), "b.tf.json:3");
    BOOST_TEST((found.empty() || found == "line 3"), found);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace place_text_tests
