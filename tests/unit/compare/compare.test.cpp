// SPDX-License-Identifier: BSL-1.0
#include <tfpp/diff.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/load.hpp>
#include <tfpp/test_file.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace compare_tests {

using namespace tfpp;

template <class... Blocks>
Document document(const Blocks&... blocks) {
  Document out;
  if constexpr (sizeof...(Blocks) != 0) out.add(blocks...);
  return out;
}

/// Returns whether two documents are equal, and checks that `diff` agrees.
bool same(const Document& a, const Document& b, const CompareOptions& options = {}) {
  const bool result = equal(a, b, options);
  BOOST_TEST(equal(b, a, options) == result);
  BOOST_TEST((diff(a, b, options) == no_changes) == result);
  BOOST_TEST((diff(b, a, options) == no_changes) == result);
  if (options.comments) BOOST_TEST((a == b) == result);
  return result;
}

/// Adds a comment with any JSON value between the blocks, as the loader can.
void add_comment(Document& document, const Value& value) {
  using namespace detail;
  Tape& tape = DocumentAccess::tape(document);
  const std::size_t at = tape.size();
  TapeBuilder(tape).comment(detail::node_of(value));
  DocumentAccess::tree(document).add_comment(tape, tape.cursor<CommentRef>(at));
}

BOOST_AUTO_TEST_SUITE(compare)

BOOST_AUTO_TEST_SUITE(order)

BOOST_AUTO_TEST_CASE(ignores_the_order_of_blocks_and_arguments) {
  const auto a = Resource("t", "a").set("x", 1).set("y", 2);
  BOOST_TEST(same(
      document(a, Output("o").value(1), Variable("v")),
      document(Variable("v"), Output("o").value(1), Resource("t", "a").set("y", 2).set("x", 1))));
  BOOST_TEST(!same(document(a), document(Resource("t", "b").set("x", 1).set("y", 2))));
  BOOST_TEST(!same(document(a), document()));
  BOOST_TEST(same(document(), document()));
  BOOST_TEST(same(document(Provider("p").alias("a").set("x", 1), Provider("p").alias("b")),
                  document(Provider("p").alias("b"), Provider("p").set("x", 1).alias("a"))));
  BOOST_TEST(!same(document(Provider("p").alias("a").set("x", 1), Provider("p").alias("b")),
                   document(Provider("p").alias("a"), Provider("p").alias("b").set("x", 1))));
}

BOOST_AUTO_TEST_CASE(labeled_blocks_around_a_dynamic_block_equal_their_json) {
  const auto ending_with = [](const char* label, int size) {
    return document(Resource("t_a", "a")
                        .block("disk", {"x"}, {{"size", 1}})
                        .dynamic(Dynamic("disk").for_each(var("more")).content({{"size", 2}}))
                        .block("disk", {label}, {{"size", size}}));
  };
  const Document loaded = load(to_json(ending_with("y", 3))).value();
  BOOST_TEST(same(loaded, ending_with("y", 3)));
  BOOST_TEST(!same(loaded, ending_with("z", 3)));
  BOOST_TEST(!same(loaded, ending_with("y", 4)));
}

BOOST_AUTO_TEST_CASE(ignores_the_order_of_unlabeled_blocks) {
  BOOST_TEST(same(document(Moved("t.a", "t.b"), Moved("t.c", "t.d")),
                  document(Moved("t.c", "t.d"), Moved(raw("t . a"), expr("t.b")))));
  BOOST_TEST(!same(document(Moved("t.a", "t.b"), Moved("t.c", "t.d")),
                   document(Moved("t.a", "t.d"), Moved("t.c", "t.b"))));
  BOOST_TEST(same(document(Import("t.a").id("1"), Import("t.b").id("2")),
                  document(Import("t.b").id("2"), Import("t.a").id("1"))));
  // Several blocks with the same address.
  const auto import = [](std::string_view id) {
    return Import(expr("t.a[each.key]")).for_each(List{id}).id(id);
  };
  BOOST_TEST(same(document(import("1"), import("2"), import("2")),
                  document(import("2"), import("1"), import("2"))));
  BOOST_TEST(!same(document(import("1"), import("2"), import("2")),
                   document(import("1"), import("1"), import("2"))));
  BOOST_TEST(
      same(document(Block("gizmo", {}, {{"n", 1}}), Block("gizmo", {}, {{"n", 2}})),
           document(Block("gizmo", {}, {{"n", number("2.0")}}), Block("gizmo", {}, {{"n", 1}}))));
}

BOOST_AUTO_TEST_CASE(respects_the_order_of_runs) {
  const auto runs = [&](std::initializer_list<std::string_view> names) {
    TestFile out;
    for (const std::string_view name : names) out.add(Run(name));
    return out;
  };
  BOOST_TEST(same(runs({"a", "b"}), runs({"a", "b"})));
  BOOST_TEST(!same(runs({"a", "b"}), runs({"b", "a"})));
  BOOST_TEST(!same(runs({"a", "b"}), runs({"a", "c", "b"})));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(bodies_that_merge)

BOOST_AUTO_TEST_CASE(combines_locals_blocks) {
  BOOST_TEST(same(document(Locals({{"a", 1}, {"b", 2}})),
                  document(Locals({{"b", 2}}), Output("o"), Locals({{"a", 1}}))) == false);
  BOOST_TEST(same(document(Locals({{"a", 1}, {"b", 2}})),
                  document(Locals({{"b", 2}}), Locals({{"a", 1}}))));
  BOOST_TEST(same(document(Locals()), document()));
  BOOST_TEST(!same(document(Locals({{"a", nullptr}})), document()));
  BOOST_TEST(!same(document(Locals({{"a", 1}})), document(Locals({{"a", 2}}))));
  BOOST_TEST(!same(document(Locals().comment("c")), document()));
  BOOST_TEST(same(document(Locals().comment("c")), document(), {.comments = false}));
}

BOOST_AUTO_TEST_CASE(combines_terraform_blocks) {
  const auto provider =
      Terraform().required_provider("p", {.source = "a/p", .version = ">= 1, < 2"});
  const auto version = Terraform().required_version(">= 1.5");
  BOOST_TEST(same(document(provider, version),
                  document(Terraform().required_version(">=1.5").required_provider(
                      "p", {.source = "a/p", .version = "<2,>=1"}))));
  BOOST_TEST(same(document(version, Terraform().required_version("< 2")),
                  document(Terraform().required_version("< 2, >= 1.5"))));
  BOOST_TEST(same(document(version, Terraform().required_version("< 2")),
                  document(Terraform().required_version("< 2"), version)));
  BOOST_TEST(!same(document(version, Terraform().required_version("< 2")), document(version)));
  BOOST_TEST(!same(document(provider), document(version)));
  BOOST_TEST(same(document(Terraform()), document()));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(comments)

BOOST_AUTO_TEST_CASE(compares_comment_lines_regardless_of_position) {
  const auto with = [](auto... lines) {
    auto block = Resource("t", "a");
    (block.comment(lines), ...);
    return document(block.set("x", 1));
  };
  BOOST_TEST(same(with("a\nb"), with("a", "b")));
  BOOST_TEST(!same(with("a", "b"), with("b", "a")));
  BOOST_TEST(!same(with("a"), with("a", "")));
  BOOST_TEST(!same(with(""), with()));
  BOOST_TEST(same(with("a"), with(), {.comments = false}));
  BOOST_TEST(same(with("a"), with("b"), {.comments = false}));
}

BOOST_AUTO_TEST_CASE(compares_file_comments_between_blocks) {
  Document before = document(Output("o"));
  before.comment("a").comment("b");
  Document between = document();
  between.comment("a").add(Output("o"));
  add_comment(between, "b");
  BOOST_TEST(same(before, between));
  Document listed = document(Output("o"));
  add_comment(listed, List{"a", "b"});
  BOOST_TEST(same(before, listed));
  BOOST_TEST(!same(before, document(Output("o"))));
  BOOST_TEST(same(before, document(Output("o")), {.comments = false}));
}

BOOST_AUTO_TEST_CASE(compares_comments_with_any_json_value) {
  const auto with = [](const Value& value) {
    Document out;
    add_comment(out, value);
    return out;
  };
  BOOST_TEST(same(with({{"a", 1}, {"b", 2}}), with({{"b", number("2.0")}, {"a", 1}})));
  BOOST_TEST(!same(with({{"a", 1}}), with({{"a", 2}})));
  BOOST_TEST(!same(with(1), with("1")));
  BOOST_TEST(!same(with(nullptr), document()));
  BOOST_TEST(same(with(List{}), document()));
  BOOST_TEST(same(with("${a}"), with(raw("${a}"))));
  BOOST_TEST(same(with("a\nb"), with(List{"a", "b"})));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_CASE(reads_each_argument_as_the_grammar_specifies) {
  BOOST_TEST(
      same(document(Variable("v").set("type", raw("list( string )")).set("sensitive", "true")),
           document(Variable("v").type(types::list(types::string)).sensitive(true))));
  BOOST_TEST(
      !same(document(Variable("v").default_("${a}")), document(Variable("v").default_("$${a}"))));
  BOOST_TEST(same(
      document(Module("m").source("./m").set("providers", {{"p.x", "p.y"}})),
      document(Module("m").source(raw("./m")).set("providers", {{expr("p.x"), expr("p.y")}}))));
  BOOST_TEST(!same(document(Output("o").value("1")), document(Output("o").value(1))));
  BOOST_TEST(same(document(Output("o").value(1).description("1")),
                  document(Output("o").value(number("1.0")).set("description", 1))));
}

/// Loads a body whose member `rule` has this JSON, which could be blocks or a value.
Document with_rule(const std::string& json) {
  return *load(R"({"ephemeral":{"aws_x":{"b":{"rule":)" + json + "}}}}");
}

BOOST_AUTO_TEST_CASE(ignores_the_order_of_equivalent_keys) {
  // Terraform drops U+FEFF at the start of a template.
  BOOST_TEST(same(with_rule("{\"\\uFEFF\":{\"n\":{}},\"\":{\"v\":{}}}"),
                  with_rule("{\"\":{\"v\":{}},\"\\uFEFF\":{\"n\":{}}}")));
  BOOST_TEST(same(with_rule(R"({"${\"x\"}":1,"x":2})"), with_rule(R"({"x":2,"${\"x\"}":1})")));
  BOOST_TEST(!same(with_rule(R"({"${\"x\"}":1,"x":2})"), with_rule(R"({"x":1,"${\"x\"}":2})")));
  BOOST_TEST(same(with_rule(R"([[{"a":{"\ufeffx":1,"x":2,"y":3}}]])"),
                  with_rule(R"([[{"a":{"y":3,"x":2,"\ufeffx":1}}]])")));
  BOOST_TEST(same(with_rule(R"({"${\"x\"}":1})"), with_rule(R"({"x":1})")));
}

BOOST_AUTO_TEST_CASE(ignores_source_locations) {
  const auto a = Resource("t", "a").block("b", {{"n", 1}});
  const auto b = Resource("t", "a").block("b", {{"n", 1}});
  BOOST_TEST((a == b));
  BOOST_TEST((a == Block("resource", {"t", "a"}, Body().block("b", {{"n", 1}}))));
  BOOST_TEST((Body() != Body({{"a", 1}})));
  BOOST_TEST((Body().comment("c") != Body()));
  BOOST_TEST(equal(Body().comment("c"), Body(), {.comments = false}));
  BOOST_TEST(equal(Value(1), Literal(1)));
}

BOOST_AUTO_TEST_CASE(ignores_the_order_of_many_blocks_and_local_values) {
  constexpr int count = 200;
  Document forth;
  Document back;
  for (int i = 0; i < count; ++i) {
    const auto text = std::to_string(i);
    const auto opposite = std::to_string(count - 1 - i);
    forth.add(Resource("t", "x" + text).set("n", i), Block("gizmo", {}, {{"n", i}}));
    back.add(Resource("t", "x" + opposite).set("n", count - 1 - i),
             Block("gizmo", {}, {{"n", count - 1 - i}}));
  }
  BOOST_TEST((forth == back));
  back.add(Output("o"));
  BOOST_TEST(diff(forth, back).text() == "+ output.o\n");

  Locals locals_forth;
  Locals locals_back;
  for (int i = 0; i < count; ++i) {
    locals_forth.set("x" + std::to_string(i), i);
    locals_back.set("x" + std::to_string(count - 1 - i), count - 1 - i);
  }
  BOOST_TEST((locals_forth == locals_back));
}

BOOST_AUTO_TEST_CASE(blocks_and_views_agree_with_their_documents) {
  const auto group = [](int port) {
    return Resource("aws_security_group", "a")
        .set_arguments(Object{{"ingress", List{Object{{"from_port", port}}}}})
        .comment_above("why", "ingress[0].from_port");
  };
  const Document built = document(group(22));
  const Document loaded = load(to_json(built)).value();
  const BlockView view = loaded.at("aws_security_group.a");
  BOOST_TEST(same(built, loaded));
  BOOST_TEST((built.at("aws_security_group.a") == view));
  BOOST_TEST((group(22) == view.copy<Resource>()));
  BOOST_TEST(!(group(80) == view.copy<Resource>()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace compare_tests
