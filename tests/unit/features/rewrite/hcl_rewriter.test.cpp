// SPDX-License-Identifier: BSL-1.0
#include <tfpp/edit.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>

namespace hcl_rewriter_tests {

using namespace tfpp;

std::string edited(const std::string& text, const std::function<void(Document&)>& edit) {
  Loaded loaded = load(text, {.name = "main.tf"});
  edit(*loaded);
  return to_hcl(*loaded, {.layout = Layout::as_loaded});
}

/// Returns the body of a resource after an edit.
std::string body(const std::string& items, const std::function<void(Resource&)>& edit) {
  const std::string head = "resource \"a\" \"b\" {\n";
  const std::string text =
      edited(head + items + "}\n", [&](Document& doc) { doc.edit<Resource>("a.b", edit); });
  return text.substr(head.size(), text.size() - head.size() - 2);
}

BOOST_AUTO_TEST_SUITE(hcl_rewriter)

BOOST_AUTO_TEST_CASE(an_edited_argument_changes_only_its_value) {
  BOOST_TEST(body("\tx=1 // c\n\tlong =  \"${y}\"\n", [](Resource& it) { it.set("x", 22); }) ==
             "\tx=22 // c\n\tlong =  \"${y}\"\n");
}

BOOST_AUTO_TEST_CASE(a_new_argument_joins_the_last_group_and_aligns_it) {
  BOOST_TEST(body("  p=0\n\n  x = 1\n\n  n {}\n", [](Resource& it) { it.set("long", 2); }) ==
             "  p=0\n\n  x    = 1\n  long = 2\n\n  n {}\n");
}

BOOST_AUTO_TEST_CASE(an_erased_argument_takes_its_comments_along) {
  BOOST_TEST(body("  # About long.\n  long = 1 # Same.\n  x    = 2 # Same.\n",
                  [](Resource& it) { it.erase("long"); }) == "  x = 2 # Same.\n");
}

BOOST_AUTO_TEST_CASE(edits_lists_and_objects_by_element) {
  BOOST_TEST(body("  t = {\n    a = 1 # Kept.\n  }\n", [](Resource& it) {
               it.set_in("t.bc", 2);
             }) == "  t = {\n    a  = 1 # Kept.\n    bc = 2\n  }\n");
  BOOST_TEST(body("  l = [\n    0,\n    1 # Kept.\n  ]\n", [](Resource& it) {
               it.set("l", List{1, 2});
             }) == "  l = [\n    1, # Kept.\n    2,\n  ]\n");
  BOOST_TEST(body("  t = { a = 1 }\n", [](Resource& it) { it.set_in("t.b", 2); }) ==
             "  t = { a = 1, b = 2 }\n");
}

BOOST_AUTO_TEST_CASE(a_new_block_follows_the_style_of_the_file) {
  BOOST_TEST(
      edited("locals {\r\n\ta = 1\r\n}",
             [](Document& doc) { doc.add(Output("o").value({{"k", 1}})); }) ==
      "locals {\r\n\ta = 1\r\n}\r\n\r\noutput \"o\" {\r\n\tvalue = {\r\n\t\tk = 1\r\n\t}\r\n}\r\n");
}

BOOST_AUTO_TEST_CASE(an_erased_block_leaves_one_blank_line_and_the_detached_comments) {
  BOOST_TEST(edited("locals {}\n\n# Section\n\n# About a\nvariable a {}\n\nvariable b {}\n",
                    [](Document& doc) { doc.erase("var.a"); }) ==
             "locals {}\n\n# Section\n\nvariable b {}\n");
}

BOOST_AUTO_TEST_CASE(renames_in_place) {
  const std::string text =
      "variable \"a\" {}\nlocals {\n  l = f(\n    var.a, # Why.\n  )\n  m = local.l\n}\n";
  BOOST_TEST(
      edited(text, [](Document& doc) {
        doc.rename("var.a", "var.b").rename("local.l", "local.k");
      }) == "variable \"b\" {}\nlocals {\n  k = f(\n    var.b, # Why.\n  )\n  m = local.k\n}\n");
}

BOOST_AUTO_TEST_CASE(rewrite_takes_the_spelling_of_blocks_from_the_text) {
  const Document json =
      *load(R"({"resource": {"a": {"b": {"//": "m: Note.", "n": {"x": "2"}, "m": [{}]}}}})");
  BOOST_TEST(rewrite("resource a b {\n  m = [{}] // Note.\n  n { x = \"1\" }\n}\n", json,
                     {.name = "a.tf"}) ==
             "resource a b {\n  m = [{}] // Note.\n  n { x = \"2\" }\n}\n");
  BOOST_CHECK_THROW(static_cast<void>(rewrite("a {", json, {.name = "a.tf"})), Error);
}

BOOST_AUTO_TEST_CASE(quotes_for_when_it_becomes_the_first_key_or_reference) {
  BOOST_TEST(body("  x = {\n    a   = 1\n    for = 2\n  }\n", [](Resource& it) {
               it.set_in("x.a", std::optional<int>());
             }) == "  x = {\n    \"for\" = 2\n  }\n");
  BOOST_TEST(body("  lifecycle {\n    ignore_changes = [\n      a,\n      for,\n    ]\n  }\n",
                  [](Resource& it) {
                    it.erase_blocks("lifecycle").lifecycle(Lifecycle().ignore_changes({"for"}));
                  }) == "  lifecycle {\n    ignore_changes = [\"for\"]\n  }\n");
}

BOOST_AUTO_TEST_CASE(elements_that_share_lines_keep_their_comments) {
  const std::string object = "  x = { a = 1, # about a\n  b = 2 }\n";
  BOOST_TEST(body(object, [](Resource& it) { it.set_in("x.b", std::optional<int>()); }) ==
             "  x = { a = 1, # about a\n  }\n");
  BOOST_TEST(body(object, [](Resource& it) { it.set_in("x.a", std::optional<int>()); }) ==
             "  x = {\n  b = 2 }\n");
  BOOST_TEST(body(object, [](Resource& it) { it.set_in("x.c", 3); }) ==
             "  x = { a = 1, # about a\n  b = 2, c = 3 }\n");
  BOOST_TEST(body("  x = [1, 2, # both\n  3]\n", [](Resource& it) {
               it.set("x", List{0, 2, 3});
             }) == "  x = [0, 2, # both\n  3]\n");
}

BOOST_AUTO_TEST_CASE(renaming_replaces_only_the_name) {
  const auto text = [](const std::string& value, const std::string& name) {
    std::string out = "variable \"@\" {}\nlocals {\n  x = " + value + "\n}\n";
    for (std::size_t at = 0; (at = out.find('@')) != std::string::npos;) out.replace(at, 1, name);
    return out;
  };
  for (const char* value : {
           "<<SH\necho ${var.@} var.a\nSH",
           "<<-SH\n    %{for x in var.@~}\n    ${x}\n    %{endfor~}\n  SH",
           "<<SH\r\n${ var.@ }\r\nSH\r",
           "[<<SH\n${var.@}\nSH\n  ]",
           "{\n    (var.@) = <<SH\n${var.@}\nSH\n  }",
           "\"${var.@}\"",
           "\"\\u00e9\\t${var.@}\"",
           "(var.@ + (1 * 2))",
       }) {
    BOOST_TEST(edited(text(value, "a"), [](Document& doc) { doc.rename("var.a", "var.bc"); }) ==
               text(value, "bc"));
  }
}

BOOST_AUTO_TEST_CASE(renaming_in_a_test_file_changes_the_references_to_the_tested_module) {
  const auto text = [](const std::string& name) {
    return "override_resource {\n  target = t.@\n}\n"
           "run \"own\" {\n  expect_failures = [t." +
           name +
           "]\n}\n"
           "run \"other\" {\n  module { source = \"./setup\" }\n  expect_failures = [t.db]\n}\n";
  };
  const auto named = [&](const std::string& name) {
    return text(name).replace(text(name).find('@'), 1, name);
  };
  Document tests = *load(named("db"), {.name = "a.tftest.hcl"});
  BOOST_TEST(Document(tests).rename("t.db", "t.x", {.moved = true}).size() == tests.size());
  BOOST_CHECK_THROW(tests.rename("t.db", "u.x", {.moved = false}), Error);
  BOOST_CHECK_THROW(tests.rename("var.a", "var.b"), Error);
  BOOST_CHECK_THROW(tests.rename("run.gone", "run.b"), Error);
  BOOST_TEST(to_hcl(tests.rename("t.db", "t.x", {.moved = false}), {.layout = Layout::as_loaded}) ==
             named("x"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace hcl_rewriter_tests
