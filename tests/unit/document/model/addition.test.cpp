// SPDX-License-Identifier: BSL-1.0
#include "support/written.hpp"
#include <tfpp/built_in.hpp>
#include <tfpp/compare.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

namespace model_addition_tests {

using namespace tfpp;
using namespace tfpp_test;

using Calls = std::vector<std::function<void()>>;

std::string refusal_of(const std::function<void()>& call) {
  try {
    call();
  } catch (const Error& error) {
    return error.what();
  }
  return "no error";
}

void expect_refused(const Calls& calls) {
  for (std::size_t i = 0; i < calls.size(); ++i)
    BOOST_TEST(says(refusal_of(calls[i]), {"already been added"}), "call " << i);
}

template <class B>
bool is_marked(B& block) {
  return refusal_of([&] { block.comment("Late."); }).find("already been added") !=
         std::string::npos;
}

Resource web() { return {"aws_instance", "web"}; }

BOOST_AUTO_TEST_SUITE(chains)

BOOST_AUTO_TEST_CASE(a_reference_to_a_chain_keeps_its_block_alive) {
  const auto& env = Variable("env").default_("dev");
  const auto& size = Variable("size").default_("small");
  const auto& typed = built_in::Data("a").count(1).input(1);
  const auto& document = Document().add(env, size).erase("var.size");
  BOOST_TEST(to_native(env.ref()) == "var.env");
  BOOST_TEST(typed.label(1) == "a");
  BOOST_TEST(document.size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_setter_returns_a_temporary_by_value_and_a_variable_by_reference) {
  Resource named = web();
  static_assert(std::is_same_v<decltype(named.count(1)), Resource&>);
  static_assert(std::is_same_v<decltype(web().set_in("a.b", 1)), Resource>);
  static_assert(std::is_same_v<decltype(built_in::Data("a").untyped()), Resource>);
  static_assert(std::is_same_v<decltype(Object().set("a", 1)), Object>);
  static_assert(std::is_same_v<decltype(Template().literal("a")), Template>);
  static_assert(std::is_same_v<decltype(TestFile().add(Run("a"))), TestFile>);
  static_assert(std::is_same_v<decltype(VariableValues().set("a", 1)), VariableValues>);
  static_assert(std::is_same_v<decltype(Mocks().data("a", {})), Mocks>);
  static_assert(std::is_same_v<decltype(Root("a").add(named)), Root>);
  static_assert(std::is_same_v<decltype(Project().add(Root("a"))), Project>);
  BOOST_TEST(&named.count(1) == &named);
}

BOOST_AUTO_TEST_CASE(a_large_body_and_its_source_are_usable_after_a_move) {
  Body body;
  for (int i = 0; i < 100; ++i) body.set("a" + std::to_string(i), i);
  const Body moved = std::move(body).set("a7", "new");
  BOOST_TEST(moved.arguments().size() == 100U);
  body = Body();
  for (int i = 0; i < 60; ++i) body.set("a" + std::to_string(i % 55), i);
  BOOST_TEST(body.arguments().size() == 55U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(change_after_add)

BOOST_AUTO_TEST_CASE(every_setter_of_an_added_block_throws) {
  Resource db = web().set("tags", {{"a", 1}}).block("disk", {{"size", 1}}).comment("First.");
  const Document document = Document().add(db);
  BOOST_TEST(says(refusal_of([&] { db.set("a", 1); }),
                  {"aws_instance", "web", "addition.test.cpp:", "edit", "auto copy = block;"}));
  expect_refused({[&] { db.set_arguments(Object{{"a", 1}}); }, [&] { db.block("b", {}); },
                  [&] { db.block("b", Object()); }, [&] { db.block_in_list("b", {}); },
                  [&] { db.erase("tags"); }, [&] { db.set_in("tags.b", 1); },
                  [&] { db.merge("tags", {{"b", 1}}); }, [&] { db.erase_blocks("disk"); },
                  [&] { db.edit_blocks("disk", [](Body&) {}); }, [&] { db.erase_comments(); },
                  [&] { db.comment_value(1); }, [&] { db.comment_above("a", "tags"); },
                  [&] { db.comment_here("a"); }, [&] { db.depends_on(var("a")); },
                  [&] { db.lifecycle(Lifecycle()); }, [&] { db.count(1); },
                  [&] { db.provisioner(Provisioner("local-exec")); }});
  BOOST_TEST((Document().add(db) == document));
}

BOOST_AUTO_TEST_CASE(every_way_to_add_a_block_marks_it) {
  const std::vector<std::function<void(Resource&)>> ways = {
      [](Resource& r) { static_cast<void>(Document().add(Variable("a"), r)); },
      [](Resource& r) { static_cast<void>(Document().add(Document(), r)); },
      [](Resource& r) { static_cast<void>(Document().add(web()).add_or_replace(r)); },
      [](Resource& r) { static_cast<void>(Root("a").add(r)); },
      [](Resource& r) {
        StreamWriter out([](const char*, std::size_t) {});
        out.add(r);
      },
      [](Resource& r) {
        Document document;
        auto added = Scope(document, "a").add(r);
        BOOST_TEST(is_marked(added));
      },
      [](Resource& r) {
        Document document;
        Scope(document, "a").add(r, Variable("b"));
      }};
  for (const auto& add : ways) {
    Resource block = web();
    add(block);
    BOOST_TEST(is_marked(block));
  }
}

BOOST_AUTO_TEST_CASE(blocks_in_containers_are_marked) {
  std::vector<Variable> many{Variable("a")};
  std::optional<Variable> maybe = Variable("b");
  std::variant<Variable, Output> either = Variable("c");
  BOOST_TEST(Document().add(many, maybe, either).size() == 3U);
  BOOST_TEST((is_marked(many[0]) && is_marked(*maybe) && is_marked(std::get<0>(either))));
}

BOOST_AUTO_TEST_CASE(nested_blocks_and_bodies_are_marked) {
  Body disk;
  Body content;
  std::vector<Body> rules(2);
  Lifecycle lifecycle;
  Dynamic dynamic = Dynamic("tag").for_each(var("tags")).content(content);
  built_in::Data::Store store;
  Resource owner = web().block("disk", disk).block("rule", rules);
  owner.lifecycle(lifecycle).dynamic(dynamic);
  BOOST_TEST(built_in::Data("a").store(store).has("store"));
  BOOST_TEST(says(refusal_of([&] { disk.set("a", 1); }),
                  {"the body of disk (", "addition.test.cpp:", "Body copy = body;"}));
  BOOST_TEST((is_marked(content) && is_marked(rules[1]) && is_marked(lifecycle)));
  BOOST_TEST((is_marked(dynamic) && is_marked(store) && !is_marked(owner)));
}

BOOST_AUTO_TEST_CASE(an_added_document_cannot_be_changed) {
  Document part = Document().add(web());
  Document whole = Document().add(part);
  expect_refused({[&] { part.add(Variable("a")); }, [&] { part.add(Document()); },
                  [&] { part.comment("a"); }, [&] { part.erase("aws_instance.web"); },
                  [&] { part.edit<Resource>("aws_instance.web", [](Resource&) {}); },
                  [&] { part.add_or_replace(web()); }, [&] { part.erase_comments(); },
                  [&] { move_block(part, "aws_instance.web", whole); },
                  [&] { static_cast<void>(merge(part, whole)); },
                  [&] { Scope(part, "a").add(web()); }});
  TestFile tests;
  VariableValues values;
  const Root root = Root("a").test("smoke", tests).values(values);
  expect_refused({[&] { tests.add(Run("a")); }, [&] { values.set("a", 1); }});
}

BOOST_AUTO_TEST_CASE(a_folder_in_a_project_can_be_read_but_not_changed) {
  Root app = Root("app").add(web());
  LocalModule network("network");
  Document& main = app.document();
  Project project = Project().add(app, network);
  BOOST_TEST(says(refusal_of([&] { app.add(Variable("a")); }),
                  {"the directory app (", "addition.test.cpp:", "Project::add"}));
  expect_refused({[&] { network.file("a.txt", "a"); }, [&] { app.document("other.tf"); },
                  [&] { main.add(Variable("a")); }, [&] { app.partial_backend(); },
                  [&] { app.for_each<Resource>("*", [](Resource&) {}); }});
  BOOST_TEST(app.document().size() == 1U);
  BOOST_TEST(Root(app).add(Variable("a")).document().size() == 2U);
  BOOST_TEST(project.for_each<Resource>("*", [](Resource& r) { r.count(1); }) == 1U);
}

BOOST_AUTO_TEST_CASE(the_mark_follows_a_move_but_not_a_copy) {
  Resource block = web();
  Document document = Document().add(block);
  BOOST_TEST(to_native(block.attr("id")) == "aws_instance.web.id");
  Resource copy = block;
  BOOST_TEST(!is_marked(copy));
  Resource moved = std::move(block);
  BOOST_TEST(is_marked(moved));
  moved = copy;
  BOOST_TEST(!is_marked(moved));
}

BOOST_AUTO_TEST_CASE(a_const_block_a_failed_add_and_the_receiver_are_not_marked) {
  Resource block = web();
  Document document = Document().add(std::as_const(block));
  BOOST_CHECK_THROW(document.add(block), Error);
  BOOST_TEST(!is_marked(block));
  Body body;
  BOOST_CHECK_THROW(static_cast<void>(Variable("a").block("disk", body)), Error);
  BOOST_TEST(!is_marked(body.block("itself", body)));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace model_addition_tests
