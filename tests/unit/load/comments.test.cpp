// SPDX-License-Identifier: BSL-1.0
// Loaded comments belong to their items, and `rewrite` changes only those that differ.
#include "support/written.hpp"
#include <tfpp/compare.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>
#include <vector>

namespace loaded_comments_tests {

using namespace tfpp;
using tfpp_test::says;
using Texts = std::vector<std::string>;

std::string json_with(const std::string& body) {
  return R"({"resource":{"t":{"a":{)" + body + "}}}}";
}
std::string compact(const Document& doc) { return to_json(doc, {.layout = Layout::compact}); }
Document native(const std::string& text) { return *load(text, {.name = "main.tf"}); }
std::string rewritten(const std::string& text, const Document& doc) {
  return rewrite(text, doc, {.name = "main.tf"});
}
std::string replaced(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

constexpr const char* by_hand = R"(resource "t" "a" {
  count = 1

  #about
  // more
  input = [
    "x", #first
    "y",
  ]

  other = 1 #why
}
)";

Resource built_as(const std::string& name) {
  return Resource("t", name)
      .set("other", comment_next_to("why", 1))
      .count(1)
      .set("input", comment_above("about\nmore", List{comment_next_to("first", "x"), "y"}));
}

BOOST_AUTO_TEST_SUITE(loaded_comments)

BOOST_AUTO_TEST_CASE(a_line_follows_the_item_that_it_names) {
  Document doc =
      *load(json_with(R"("//":["z: on none","b[1]: audit","c: gone"],"b":[1,2,3],"c":1)"));
  doc.edit<Resource>("t.a", [](Resource& a) { a.set("b", List{2, 3}).erase("c"); });
  BOOST_TEST(compact(doc) == json_with(R"("//":["z: on none","b[0]: audit"],"b":[2,3])"));
}

BOOST_AUTO_TEST_CASE(lines_keep_their_order_and_are_listed_as_one_comment) {
  for (const char* lines :
       {R"("c: 1","alone","b[0]: 2","b: 3")", R"("b: 1","b[0]: 2","b: 3","b: 4","alone","c: 5")",
        R"("b: 1","alone","b: 2")", R"({"x":1},"b: 1")"}) {
    const std::string text = json_with(R"("//":[)" + std::string(lines) + R"(],"b":[1],"c":1)");
    BOOST_TEST(compact(*load(text)) == text);
    BOOST_TEST(load(text)->at("t.a").comments().size() == 1U);
  }
  BOOST_TEST(load(json_with(R"("//":["c: 1","b: 2"],"b":1,"c":1)"))->at("t.a").comments() ==
             Texts{"c: 1\nb: 2"});
  BOOST_TEST(native(by_hand).at("t.a").comments() == (Texts{"about\nmore", "first", "why"}));
}

BOOST_AUTO_TEST_CASE(a_line_follows_its_item_in_a_file_of_values) {
  VariableValues values(*load(R"({"//":"b[1]: audit","b":[1,2,3]})", {.name = "a.tfvars.json"}));
  BOOST_TEST(compact(values.set("b", List{2, 3})) == R"({"//":"b[0]: audit","b":[2,3]})");
}

BOOST_AUTO_TEST_CASE(a_conversion_keeps_the_items) {
  const std::string json = compact(native(by_hand));
  BOOST_TEST(
      says(json, {R"({"//":["input: about","input: more","input[0]: first","other: why"],)"}));
  BOOST_TEST(says(to_hcl(*load(json)), {"# first\n    \"x\",", "# why\n  other"}));
  BOOST_TEST(rewritten(by_hand, *load(json)) == by_hand);
}

BOOST_AUTO_TEST_CASE(lines_in_a_nested_block_follow_their_items_without_a_schema) {
  Document doc = *load(json_with(R"("disk":{"//":["a: gone","b: costs ${x}"],"a":1,"b":2})"));
  BOOST_TEST(says(to_hcl(doc), {"disk {\n    # gone\n    a = 1"}));
  doc.edit<Resource>(
      "t.a", [](Resource& a) { a.edit_blocks("disk", [](Body& disk) { disk.erase("a"); }); });
  BOOST_TEST(compact(doc) == json_with(R"("disk":{"//":"b: costs ${x}","b":2})"));
}

BOOST_AUTO_TEST_CASE(a_job_leaves_the_same_file_on_its_second_run) {
  for (const Syntax syntax : {Syntax::json, Syntax::native}) {
    for (const Layout layout : {Layout::pretty, Layout(Layout::as_loaded)}) {
      const auto run = [&](Document doc) {
        doc.erase_comments("Generated").comment("Generated today.");
        doc.edit<Resource>("t.a", [](Resource& a) {
          a.erase_comments("Run")
              .comment("Run nightly.")
              .set("other", comment_next_to("by the job", 2));
        });
        return syntax == Syntax::json ? to_json(doc, {.layout = layout})
                                      : to_hcl(doc, {.layout = layout});
      };
      const std::string first =
          run(Document().comment("Ours.").add(built_as("a").comment("Mine.")));
      BOOST_TEST(says(first, {"Ours.", "Generated", "Mine.", "Run", "by the job", "first"}));
      BOOST_TEST(run(*load(first, {.syntax = syntax})) == first);
    }
  }
}

BOOST_AUTO_TEST_CASE(no_edit_gives_an_object_a_second_comment_key) {
  Document doc = *load(R"({"//":{"stack":1},"resource":{"t":{"a":{"b":1,"//":"Orders."}}}})");
  doc.comment("Edited.").edit<Resource>("t.a",
                                        [](Resource& a) { a.set("b", comment_next_to("May", 2)); });
  BOOST_TEST(
      to_json(doc, {.layout = Layout::as_loaded}) ==
      R"({"//":[{"stack":1},"Edited."],"resource":{"t":{"a":{"b":2,"//":["b: May","Orders."]}}}})");
}

BOOST_AUTO_TEST_CASE(equality_is_transitive) {
  const auto forms = [](const char* item) {
    const Document doc =
        Document().add(Resource("t", "a").set("b", 1).set("c", 1).comment_above("why", item));
    return std::vector{doc, native(to_hcl(doc)), *load(to_json(doc))};
  };
  for (const Document& one : forms("b")) {
    for (const Document& other : forms("b")) BOOST_TEST((one == other));
    for (const Document& other : forms("c")) BOOST_TEST((one != other));
  }
}

BOOST_AUTO_TEST_CASE(a_comment_on_a_first_line_stays_there_or_directly_above) {
  const std::string wide = "[\"" + std::string(50, 'x') + "\", \"" + std::string(50, 'y') + "\"]";
  const std::string text =
      "variable \"u\" { type = string } # one\nlocals {\n  a = [ # two\n    1,\n  ]\n  b = " +
      wide +
      " # three\n  c = concat([ # four\n    1,\n  ])\n  d = {\n    e = { f = 1 } # five\n  }\n}\n";
  BOOST_TEST(
      says(to_hcl(native(text), {.line_width = 100}),
           {"\"u\" { # one", "[ # two", wide, "# three", "([ ", "# four", "{ f = 1 } # five"}));
  BOOST_TEST(says(to_cpp(native(text)),
                  {R"(comment_after("{", "one"))", R"(comment_above("two", List)", "comment_above(",
                   "three", "([ # four", R"(comment_above("five")"}));
  Document doc = native(text);
  doc.edit<Locals>("locals",
                   [](Locals& all) { all.erase("a").set("a", comment_above("two", List{1})); });
  BOOST_TEST(rewritten(text, doc) == text);
}

BOOST_AUTO_TEST_CASE(rewriting_with_an_equal_built_document_changes_nothing) {
  BOOST_TEST(rewritten(by_hand, Document().add(built_as("a"))) == by_hand);
  const std::string json = to_json(native(by_hand));
  BOOST_TEST(rewrite(json, Document().add(built_as("a"))) == json);
}

BOOST_AUTO_TEST_CASE(a_changed_comment_changes_only_its_line) {
  const std::vector<std::pair<std::string, std::string>> edits = {
      {"#first", "# second"},
      {"\"y\",", "\"y\", # new"},
      {"#about", "# other"},
      {" #why", ""},
      {" #first\n    \"y\",", "\n    \"y\", # first"},
      {"  // more\n", ""},
      {"  // more", "  # between\n  // more"},
      {"    \"x\", #first\n", ""},
      {"  other = 1 #why", "  # why\n  other = 1"}};
  for (const auto& [from, to] : edits) {
    const std::string changed = replaced(by_hand, from, to);
    BOOST_TEST(rewritten(by_hand, native(changed)) == changed);
  }
}

BOOST_AUTO_TEST_CASE(a_renamed_block_keeps_its_layout) {
  const std::string renamed = replaced(by_hand, "\"a\"", "\"b\"");
  BOOST_TEST(rewritten(by_hand, Document().add(built_as("b"))) == renamed);
  BOOST_TEST(rewritten(by_hand, Document().add(built_as("b").count(2))) ==
             replaced(renamed, "1", "2"));
  BOOST_TEST(rewrite(to_json(native(by_hand)), Document().add(built_as("b"))) ==
             to_json(native(renamed)));
}

BOOST_AUTO_TEST_CASE(a_large_body_keeps_its_items_when_they_change_in_size) {
  Resource edited("t", "a");
  Resource direct("t", "a");
  for (int i = 0; i < 120; ++i) {
    const std::string name = "k" + std::to_string(i);
    edited.set(name, "medium");
    direct.set(name, comment_above(name, List{comment_next_to("x", i)}));
    for (Resource* const block : {&edited, &direct})
      if (i % 50 == 9) block->block("b" + name, {});
  }
  for (int i = 0; i < 120; ++i) {
    const std::string name = "k" + std::to_string(i * 7 % 120);
    edited.set(name, 1)
        .comment_above(name, name)
        .set(name, List{i * 7 % 120})
        .comment_after(name + "[0]", "x");
  }
  BOOST_TEST(tfpp_test::written(edited) == tfpp_test::written(direct));
  BOOST_CHECK_THROW(edited.set("bk109", 1), Error);
}

BOOST_AUTO_TEST_CASE(a_comment_in_an_interpolation_is_kept) {
  for (const std::string value :
       {"<<EOT\nx # ${var.c} ${var.a /* why */}\nEOT", "<<-EOT\n  x ${var.a # why\n  }\n  EOT",
        R"("x\n${var.a /* why */}${var.c}")", R"({ k = "x\n${/* why */ var.a}", m = 1 })"}) {
    BOOST_TEST_INFO_SCOPE(value);
    const std::string text = "resource \"t\" \"a\" {\n  b = " + value + "\n}\n";
    Document doc = native(text);
    BOOST_TEST(says(to_hcl(doc), {"why"}));
    BOOST_TEST(
        says(compact(doc), {value.contains("/*") ? "${/* why */var.a}" : "${# why\\nvar.a}"}));
    BOOST_TEST(rewritten(text, doc) == text);
    const Document other = native(replaced(text, "var.a", "var.b"));
    BOOST_TEST(native(rewritten(text, other)) == other);
    doc.edit<Resource>("t.a", [](Resource& a) { a.set("b", 1); });
    BOOST_TEST(native(rewritten(text, doc)) == doc);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace loaded_comments_tests
