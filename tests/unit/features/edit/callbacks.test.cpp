// SPDX-License-Identifier: BSL-1.0
// Changes that a callback makes to the document, root or project that called it.
#include "support/references.hpp"
#include <tfpp/edit.hpp>
#include <tfpp/project.hpp>
#include <tfpp/required_providers.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace edit_callbacks_tests {

using namespace tfpp;

Document two() { return Document().add(Resource("t_x", "a"), Resource("t_x", "b")); }

auto says(std::string_view part) {
  return [part](const Error& error) { return std::string_view(error.what()).contains(part); };
}

BOOST_AUTO_TEST_SUITE(edit_callbacks)

BOOST_AUTO_TEST_CASE(for_each_visits_only_the_original_blocks_while_adding_and_editing) {
  constexpr int count = 60;
  Root root("app");
  for (int i = 0; i < count; ++i) root.add(Resource("t_x", "r" + std::to_string(i)));
  root.add(Locals().set("last", ""));
  const std::size_t visited = root.for_each<Resource>("t_*", [&](Resource& r) {
    root.add(Resource("t_companion", r.set("seen", true).label(1)));
    root.document().edit<Locals>("local.last", [&](Locals& l) { l.set("last", r); });
  });
  BOOST_TEST(visited == static_cast<std::size_t>(count));
  BOOST_TEST(root.document().size() == 2 * visited + 1);
}

BOOST_AUTO_TEST_CASE(a_rename_conflicts_only_with_an_edit_of_a_block_that_it_changes) {
  const std::string text = R"({"resource": {"t": {"a": {},
    "near": {"x": "${t.aa.id}", "lifecycle": {"ignore_changes": ["a"]}}, "user": {"x": "${t.a.id}"}}}})";
  Document doc = *load(text);
  const auto edit = [&](Resource& r) {
    r.set("y", 1);
    doc.rename("t.a", "t.z", {.moved = false});
  };
  BOOST_CHECK_EXCEPTION(doc.edit<Resource>("t.user", edit), Error, says("would be lost"));
  BOOST_TEST(to_json(doc, {.layout = Layout::as_loaded}) == text);
  doc.edit<Resource>("t.near", edit);
  BOOST_TEST(doc.at("t.near").get("y").as_int() == 1);
  BOOST_TEST(tfpp_test::references_to(doc, "t.z") == 1U);
}

BOOST_AUTO_TEST_CASE(replacing_what_is_being_edited_throws) {
  Document doc = two();
  BOOST_CHECK_EXCEPTION(doc.for_each<Resource>("*", [&](Resource&) { doc = Document(); }), Error,
                        says("assigned to"));
  Root root = Root("app").add(two());
  Project project = Project().add(Root(root));
  BOOST_CHECK_EXCEPTION(root.for_each<Resource>("*", [&](Resource&) { root = Root("b"); }), Error,
                        says("assigned to"));
  BOOST_CHECK_EXCEPTION(project.for_each<Resource>("*", [&](Resource&) { project = Project(); }),
                        Error, says("assigned to"));
}

BOOST_AUTO_TEST_CASE(a_root_keeps_new_files_and_visits_only_the_blocks_that_it_had) {
  Root root("app");
  root.file("a.tf", "resource \"t_x\" \"a\" {}\n").document("z.tf").add(Resource("t_x", "z"));
  BOOST_TEST(root.for_each<Resource>("*", [&](Resource& r) {
    root.add(Output(r.set("seen", true).label(1)).value(r));
    root.document("z.tf").add(Resource("t_more", r.label(1)));
    require_used_providers(root, {{"t", "acme/t"}});
  }) == 2U);
  BOOST_TEST(root.document().outputs().size() == 2U);
  BOOST_TEST(root.document().blocks("terraform").size() == 1U);
  BOOST_TEST(root.document("z.tf").resources().size() == 3U);
  BOOST_TEST(testing::all(root, testing::resources("t_x"), testing::with("seen", true)));
}

BOOST_AUTO_TEST_CASE(nested_loops_over_a_copied_file_keep_both_edits) {
  Root root("app");
  root.file("a.tf", "resource \"t_x\" \"a\" {}\nresource \"t_y\" \"b\" {}\n");
  root.for_each<Resource>("t_x", [&](Resource& outer) {
    outer.set("seen", true);
    root.for_each<Resource>("t_y", [](Resource& inner) { inner.set("seen", true); });
  });
  BOOST_TEST(testing::all(root, testing::resources(), testing::with("seen", true)));
}

BOOST_AUTO_TEST_CASE(a_project_keeps_what_a_callback_adds_unless_it_throws) {
  Project project = Project().add(Root("app").add(two()));
  bool throws = true;
  const auto edit = [&](Resource& r) {
    const std::string name(r.set("seen", true).label(1));
    project.add(Root(name).add(two())).file(name + ".md", "");
    if (throws && name == "b") throw std::runtime_error("stop");
  };
  BOOST_CHECK_THROW(project.for_each<Resource>("*", edit), std::runtime_error);
  BOOST_TEST(project.roots().size() == 1U);
  BOOST_TEST(to_json(project.roots()[0].document()) == to_json(two()));
  throws = false;
  BOOST_TEST(project.for_each<Resource>("*", edit) == 2U);
  BOOST_TEST(project.roots().size() == 3U);
  BOOST_TEST(project.roots()[0].document().at("t_x.b").get("seen").as_bool());
}

BOOST_AUTO_TEST_CASE(a_failed_edit_undoes_comments_and_added_documents) {
  Document doc = two().comment("first");
  const std::string before = to_json(doc);
  const auto edit = [&](Resource&) {
    doc.comment("second").add(
        *load(R"({"locals": {"a": 1}, "//": "between", "variable": {"v": {}}})"));
    doc.add(two());
  };
  BOOST_CHECK_EXCEPTION(doc.edit<Resource>("t_x.a", edit), Error, says("declared twice"));
  BOOST_TEST(to_json(doc) == before);
}

BOOST_AUTO_TEST_CASE(visitors_may_change_the_document) {
  Document doc = Document().add(Locals().set("a", List{var("a"), var("b"), var("c")}));
  detail::visit_values(doc, [&](const tfpp::detail::ValuePosition& at) {
    if (at.value.is_expr())
      doc.add(
          Variable(to_native(at.value.as_expr()).substr(4)).description(std::string(5000, 'x')));
  });
  BOOST_TEST(doc.variables().size() == 3U);
  detail::visit_values(doc, [&](const tfpp::detail::ValuePosition& at) {
    if (at.path == "description") doc.erase(at.block.address());
  });
  BOOST_TEST(doc.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_rule_may_change_the_checked_document) {
  Document doc = two();
  const CheckRule prune{"prune", [&](const Document& seen, RuleReport& report) {
                          report.warning(seen.at("t_x.b"), "Erased");
                          doc.erase("t_x.b");
                        }};
  BOOST_TEST(check(doc, {.rules = {prune}}).text().find("callbacks.test.cpp") != std::string::npos);
  BOOST_TEST(doc.size() == 1U);
}

BOOST_AUTO_TEST_CASE(writing_stops_if_its_callback_changes_the_document) {
  Document doc = two();
  BOOST_CHECK_EXCEPTION(write_chunks(doc, [&](const char*, std::size_t) { doc.erase("t_x.b"); }),
                        Error, says("being written"));
}

struct Stop {};

BOOST_AUTO_TEST_CASE(a_failed_edit_takes_back_both_halves_of_a_move) {
  Document doc = two();
  Document other = Document().add(Output("first").value(1), Output("second").value(2));
  const std::string before = to_json(doc) + to_json(other);
  const auto exchange = [&](Resource&) {
    move_block(other, "output.first", doc);
    other.edit<Output>("output.second", [&](Output&) { move_block(doc, "t_x.b", other); });
    Document gone;
    move_block(other, "output.second", gone);
    throw Stop();
  };
  BOOST_CHECK_THROW(doc.edit<Resource>("t_x.a", exchange), Stop);
  BOOST_TEST(to_json(doc) + to_json(other) == before);
}

BOOST_AUTO_TEST_CASE(a_move_is_taken_back_even_if_the_other_document_has_moved) {
  Document doc = two();
  std::vector<Document> others(1, Document().add(Output("o").value(1)));
  const auto exchange = [&](Resource&) {
    move_block(others[0], "output.o", doc);
    move_block(doc, "t_x.b", others.emplace_back());
    others.insert(others.begin(), 10, Document());
    throw Stop();
  };
  BOOST_CHECK_THROW(doc.edit<Resource>("t_x.a", exchange), Stop);
  BOOST_TEST(to_json(doc) == to_json(two()));
  BOOST_TEST((others[10].find("output.o") && others[11].empty()));
}

BOOST_AUTO_TEST_CASE(a_root_does_not_skip_a_block_that_changes_files) {
  Root root("app");
  root.add(two());
  const auto move_second = [&](Resource& r) {
    if (r.label(1) == "a") move_block(root.document(), "t_x.b", root.document("b.tf"));
  };
  BOOST_CHECK_EXCEPTION(root.for_each<Resource>("*", move_second), Error, says("another file"));
  BOOST_TEST(to_json(root.document()) == to_json(two()));
  const auto move_own = [&](Resource& r) {
    move_block(root.document(), "t_x." + std::string(r.label(1)), root.document("b.tf"));
  };
  BOOST_TEST(root.for_each<Resource>("*", move_own) == 2U);
  BOOST_TEST(root.document("b.tf").size() == 2U);
}

BOOST_AUTO_TEST_CASE(lint_reports_an_iterator_that_hides_each) {
  auto r =
      Resource("t_x", "a")
          .dynamic(Dynamic("k").iterator("each").for_each(List{1}).content({{"a", each::key}}));
  const auto lint = [&] { return check(Document().add(Resource(r)), {.lint = true}); };
  BOOST_TEST(lint().text().find("shadowed-iterator") == std::string::npos);
  r.for_each(List{"a"});
  BOOST_TEST(testing::has_diagnostic(lint(), "shadowed-iterator"));
}

BOOST_AUTO_TEST_CASE(a_document_from_a_failed_edit_stays_valid_and_is_no_file_until_it_is_used) {
  Root root("app");
  root.file("a.tf.json", two());
  Document* outputs = nullptr;
  std::optional<Scope> scope;
  const auto create = [&](Resource&) {
    outputs = &root.document("outputs.tf").add(Output("lost").value(1));
    scope.emplace(root, "s").add(Variable("v"));
    root.file("b.tf.json", Document().add(Variable("b")));
    throw Stop();
  };
  BOOST_CHECK_THROW(root.for_each<Resource>("*", create), Stop);
  BOOST_TEST(Project().add(Root(root)).documents().size() == 1U);
  outputs->add(Output("kept").value(1));
  scope->add(Output("o").value(var("v")));
  root.file("b.tf.json", Document().add(Variable("v")));
  BOOST_TEST(Project().add(root).documents().size() == 4U);
  BOOST_TEST(root.document("outputs.tf").size() == 1U);
  BOOST_TEST(tfpp_test::references_to(root.document(), "var.v") == 1U);
}

BOOST_AUTO_TEST_CASE(a_rename_cannot_miss_a_reference_that_is_not_stored_yet) {
  Document doc = two().add(Variable("x"), Provider("t").alias("west"));
  doc.edit<Resource>("t_x.a", [](Resource& r) { r.block("disk", {{"size", 1}}); });
  const auto nested = [&](Resource& r) {
    r.edit_blocks("disk", [&](Body& disk) {
      disk.set("size", var("x"));
      doc.rename("var.x", "var.old").add(Variable("x"));
    });
  };
  BOOST_CHECK_EXCEPTION(doc.edit<Resource>("t_x.a", nested), Error, says("refers to var.x"));
  const auto aliased = [&](Resource& r) {
    r.set("provider", "t.west");
    doc.rename("provider.t.west", "provider.t.east");
  };
  BOOST_CHECK_EXCEPTION(doc.edit<Resource>("t_x.a", aliased), Error, says("was renamed"));
  doc.edit<Resource>("t_x.a", [&](Resource& r) {
    doc.rename("var.x", "var.y");
    r.set("name", var("y"));
  });
  BOOST_TEST(tfpp_test::references_to(doc, "var.y") == 1U);
}

BOOST_AUTO_TEST_CASE(erase_if_does_not_erase_a_replacement) {
  Document doc = two();
  const auto replace_first = [&](const BlockView& block) {
    if (block.label(1) == "b") doc.add_or_replace(Resource("t_x", "a").set("new", true));
    return block.label(1) == "a";
  };
  BOOST_CHECK_EXCEPTION(doc.erase_if(replace_first), Error, says("after erase_if had chosen it"));
  BOOST_TEST(to_json(doc) == to_json(two()));
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_added_by_an_edit_does_not_hide_the_enclosing_iterator) {
  const auto add_inner = [](Body& body) {
    body.dynamic(Dynamic("rule").for_each(var("ports")).content([](Body& inner, const Iterator& i) {
      inner.set("group", expr("rule.key")).set("port", i.value);
    }));
  };
  const auto outer = Dynamic("rule").for_each(var("groups"));
  const auto text = [](const Resource& r) { return to_json(Document().add(r)); };
  const std::string built = text(Resource("t_x", "a").dynamic(Dynamic(outer).content(add_inner)));
  const auto empty = Dynamic(outer).content(Body());
  BOOST_TEST(text(Resource("t_x", "a").dynamic(empty).edit_blocks("rule", add_inner)) == built);
  BOOST_TEST(text(Resource("t_x", "a").dynamic(Dynamic(empty).edit_blocks("content", add_inner))) ==
             built);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace edit_callbacks_tests
