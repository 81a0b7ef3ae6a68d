// SPDX-License-Identifier: BSL-1.0
// An edit in native syntax gives the text that a person would have written.
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace kept_lines_tests {

using namespace tfpp;

Document native(const std::string& text) { return load(text, {.name = "main.tf"}).value(); }
std::string rewritten(const std::string& text, const Document& doc) {
  return rewrite(text, doc, {.name = "main.tf"});
}
std::string with(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}
std::string file_with(const std::string& value) { return "locals {\n  a = " + value + "\n}\n"; }

/// Rewrites `before` with the document of `after`, which must give just that.
void check_replay(const std::string& before, const std::string& after) {
  BOOST_TEST(rewritten(before, native(after)) == after);
}
void check_change(const std::string& before, const std::string& from, const std::string& to) {
  check_replay(before, with(before, from, to));
}

template <class Edit>
std::string edited(const std::string& value, const Edit& edit) {
  Document doc = native(file_with(value));
  doc.edit<Locals>("locals", edit);
  return to_hcl(doc, {.layout = Layout::as_loaded, .line_width = 40});
}

BOOST_AUTO_TEST_SUITE(kept_lines)

BOOST_AUTO_TEST_CASE(a_comment_in_a_call_stays_above_its_element) {
  const std::string text = file_with("jsonencode([\n    // why\n    \"b\",\n    \"c\",\n  ])");
  const auto with_list = [&](const List<>& list) {
    return rewritten(text, Document().add(Locals().set("a", fn::jsonencode(list))));
  };
  BOOST_TEST(with_list(List{"a", comment_above("why", "b"), "c"}) ==
             with(text, "    //", "    \"a\",\n    //"));
  BOOST_TEST(with_list(List{"b", comment_above("why", "c")}) ==
             with(text, "// why\n    \"b\",", "\"b\",\n    // why"));
  BOOST_TEST(with_list(List{comment_above("how", "b2"), "c"}) ==
             with(text, "why\n    \"b", "how\n    \"b2"));
  BOOST_TEST(with_list(List{"c"}) == with(text, "    // why\n    \"b\",\n", ""));
}

BOOST_AUTO_TEST_CASE(a_comment_that_no_small_edit_can_place_gets_a_fresh_expression) {
  const std::string text = file_with("(\n    x ? # why\n    y :\n    z\n  )");
  check_change(text, "? # why\n    y :", "?\n    y : # why");
}

BOOST_AUTO_TEST_CASE(merge_adds_a_member_or_an_argument_to_a_call_of_several_lines) {
  const auto tag = [](Locals& all) {
    all.merge("a", {{"Team", "shop"}}).merge("a", {{"Team", "shop"}});
  };
  const std::string object =
      "merge(\n    var.tags, # theirs\n    {\n      # Billing.\n      \"Name\" = \"x\"\n    },\n  "
      ")";
  BOOST_TEST(edited(object, tag) ==
             file_with(with(object, "\"x\"\n", "\"x\"\n      Team   = \"shop\"\n")));
  BOOST_TEST(edited(object, [](Locals& all) { all.merge("a", {{"Name", "y"}}); }) ==
             file_with(with(object, "\"x\"", "\"y\"")));
  const std::string last = "merge(\n    { \"Name\" = \"x\" },\n    var.tags, # wins\n  )";
  BOOST_TEST(edited(last, tag) ==
             file_with(with(last, "wins\n", "wins\n    { Team = \"shop\" },\n")));
  const std::string shared = "merge({\n    Name = \"x\"\n  }, var.tags)";
  BOOST_TEST(edited(shared, tag) == file_with(with(shared, "tags)", "tags, { Team = \"shop\" })")));
}

BOOST_AUTO_TEST_CASE(merging_one_expression_twice_sets_it_once) {
  BOOST_TEST(Body().merge("tags", local("a")).merge("tags", local("a")).get("tags").json() ==
             R"("${local.a}")");
}

BOOST_AUTO_TEST_CASE(a_heredoc_with_strip_markers_keeps_its_other_lines) {
  for (const char* value :
       {"x != \"\" ? x : <<EOT\nreplicas: 2\n%{if local.tls~}\nport: 443\n%{endif~}\nEOT",
        "<<-EOT\n    replicas: 2\n    %{if local.tls~}\n    port: 443\n    %{endif~}\n    end\n  "
        "EOT",
        "<<-EOT\n    replicas: 2\n    %{~if local.tls~}\n    port: 443\n    %{~endif~}\n\n  EOT",
        "<<EOT\nreplicas: 2\n%{~if local.tls}\nport: 443\n%{~endif}\nEOT"}) {
    const std::string text = file_with(value);
    const std::string indent = !text.contains("<<-") ? "" : "    ";
    check_change(text, "replicas: 2\n", "replicas: 2\n" + indent + "zone: ${var.a}\n");
    check_change(text, "443\n", "443\n" + indent + "host: a\n");
    check_change(text, "local.tls", "x == 1");
  }
  check_change(file_with("<<A\n%{if a~}\none\n%{endif~}\nA"), "one\n",
               "one\n%{for x in y~}\n${x}\n%{endfor~}\n");
}

BOOST_AUTO_TEST_CASE(a_heredoc_in_a_list_outlasts_the_element_before_it) {
  const std::string text = file_with("[\n    \"x\",\n    <<A\none\ntwo\nA\n    ,\n    \"y\",\n  ]");
  check_replay(text, with(with(text, "    \"x\",\n", ""), "two", "three"));
}

BOOST_AUTO_TEST_CASE(a_list_that_outgrows_the_width_wraps) {
  const List<> wide{"10.0.0.0/24", "10.0.1.0/24", "10.0.2.0/24"};
  const std::string lines =
      "[\n    \"10.0.0.0/24\",\n    \"10.0.1.0/24\",\n    \"10.0.2.0/24\",\n  ]";
  const auto set = [&](Locals& all) { all.set("a", wide); };
  BOOST_TEST(edited("[\"10.0.0.0/24\"]", set) == file_with(lines));
  BOOST_TEST(edited("[1, 2, 3]", set) == file_with(lines));
  const std::string too_wide = R"(["10.0.0.0/24", "10.0.1.0/24", "10.0.9.0/24"])";
  BOOST_TEST(edited(too_wide, set) == file_with(with(too_wide, "9", "2")));
  BOOST_TEST(edited("f(\n    [1],\n  )", [&](Locals& all) { all.set("a", call("f", wide)); }) ==
             format_hcl(file_with("f(\n" + lines + ",\n)")).text);
}

BOOST_AUTO_TEST_CASE(a_reworded_comment_keeps_its_marker) {
  const auto check = [](const std::string& old, const std::string& text, const std::string& now) {
    const auto file = [](const std::string& comment) {
      return "locals {\n  " + comment + "\n  a = 1\n}\n";
    };
    BOOST_TEST(rewritten(file(old), Document().add(Locals().set("a", comment_above(text, 1)))) ==
               file(now));
  };
  check("// one,\n  // May", "one,\nJune", "// one,\n  // June");
  check("// one", "one\ntwo", "// one\n  // two");
  check("/* May */", "June", "/* June */");
  check("/*\n   * one\n   * May\n   */", "one\nJune\nmore",
        "/*\n   * one\n   * June\n   * more\n   */");
  check("/* May */", "a */ b", "# a */ b");
}

BOOST_AUTO_TEST_CASE(a_new_comment_splits_the_lines_that_it_stands_between) {
  const Document doc = native("locals {}\n\n# one\n\n# two\n\n# three\n");
  BOOST_TEST(rewritten("locals {}\n\n# one\n# three\n", doc) ==
             "locals {}\n\n# one\n# two\n# three\n");
}

BOOST_AUTO_TEST_CASE(a_new_block_stands_on_its_side_of_a_heading) {
  const auto block = [](const std::string& name) {
    return "resource \"t\" \"" + name + "\" {\n  input = 1\n}\n";
  };
  check_replay(block("db") + "\n# Delete\n\n" + block("cache") + "\n" + block("old"),
               block("db") + "\n" + block("queue") + "\n# Delete\n\n" + block("old"));
}

BOOST_AUTO_TEST_CASE(a_new_heading_leaves_the_others_with_their_blocks) {
  const auto section = [](const std::string& name) {
    return "####\n# " + name + "\n####\n\nvariable \"" + name + "\" {}\n";
  };
  const std::string first = "locals {}\n\n" + section("a") + "\n";
  check_replay(first + section("c"), first + section("b") + "\n" + section("c"));
  check_replay(first + section("b") + "\n" + section("c"), first + section("c"));
  check_replay(first + section("b") + "\n" + section("c"),
               first + section("c") + "\n" + section("b"));
  check_replay("locals {}\n\noutput \"old\" {\n  value = 1\n}\n",
               "locals {}\n\nvariable \"new\" {}\n\n" + section("b"));
}

BOOST_AUTO_TEST_CASE(a_new_argument_joins_the_group_that_needs_no_new_alignment) {
  const std::string text = "locals {\n  a = 1\n\n  long_name = 2\n}\n";
  check_change(text, "  long_name", "  middle    = 3\n  long_name");
  check_change(text, "1\n", "1\n  b = 3\n");
}

BOOST_AUTO_TEST_CASE(a_new_argument_follows_the_last_of_those_before_it) {
  BOOST_TEST(rewritten("resource \"t\" \"a\" {\n  role = 1\n  arn  = 2\n}\n",
                       Document().add(Resource("t", "a").set("arn", 2).set("role", 1).count(1))) ==
             "resource \"t\" \"a\" {\n  role  = 1\n  arn   = 2\n  count = 1\n}\n");
}

BOOST_AUTO_TEST_CASE(replaced_items_leave_no_spare_blank_line) {
  check_replay("variable \"a\" {}\n\nvariable \"b\" {}\n", "locals {}\n");
  check_replay("locals {}\n\nvariable \"a\" {}\n", "locals {}\n\noutput \"a\" {\n  value = 1\n}\n");
  const std::string text =
      "resource \"t\" \"a\" {\n  a = 1\n\n  old {}\n\n  b = 2\n\n  last {}\n}\n";
  check_change(text, "old", "new");
  check_change(text, "last", "new");
  check_change(text, "b = 2", "c = 3");
  check_change(text, "a = 1\n\n  old {}", "c = 3");
}

BOOST_AUTO_TEST_CASE(a_new_nested_block_is_set_off_like_its_neighbors) {
  const std::string block = "  c {\n    x = 1\n  }\n";
  const std::string touching = "resource \"t\" \"a\" {\n  x = 1\n\n  a {\n  }\n  b {\n  }\n}\n";
  check_change(touching, "  b {", block + "  b {");
  check_change(touching, "  }\n}", "  }\n" + block + "}");
  check_change(touching, "  a {", block + "  a {");
  check_change(with(touching, "  b {", "\n  b {"), "  b {", block + "\n  b {");
  // A body without an example follows the file.
  const std::string other = "\nresource \"t\" \"b\" {\n  y = 1\n}\n";
  check_change(touching + other, "y = 1\n", "y = 1\n\n" + block);
  check_change(with(touching, "1\n\n", "1\n") + other, "y = 1\n", "y = 1\n" + block);
}

BOOST_AUTO_TEST_CASE(a_block_that_changes_only_its_type_keeps_its_lines) {
  check_change("resource \"old\" \"a\" {\n  x = 1\n\n  name = 2 \n}\n", "old", "new");
}

BOOST_AUTO_TEST_CASE(new_text_keeps_the_parentheses_for_its_reader) {
  const std::string condition = "(var.a == null) == (var.b == null)";
  check_change(file_with("1"), "1", condition);
  check_change(file_with("1"), "1", "1\n  b = " + condition);
  const std::string call = file_with("max(\n    1,\n    2,\n  )");
  check_change(call, "1", condition);
  check_change(call, "2,", "2,\n    " + condition + ",");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace kept_lines_tests
