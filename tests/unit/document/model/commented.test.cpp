// SPDX-License-Identifier: BSL-1.0
#include "support/hostile_text.hpp"
#include "support/shapes.hpp"
#include <tfpp/diff.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/load.hpp>
#include <tfpp/merge.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>
#include <tfpp/verify.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace commented_tests {

using namespace tfpp;
using namespace tfpp_test;

Document native(const std::string& text) { return *load(text, {.name = "main.tf"}); }

/// Returns the HCL, after checking that both syntaxes load back with the same comments.
std::string hcl(const Document& doc, const WriteOptions& options = {}) {
  std::string text = to_hcl(doc, options);
  BOOST_TEST(!!verify(doc), verify(doc));
  BOOST_TEST(diff(native(text), *load(to_json(doc, options))).empty(), text << to_json(doc));
  return text;
}

/// Returns the lines between the braces of a block, without their margin.
template <class B>
std::string lines(const B& block, const WriteOptions& options = {}) {
  const std::string text = hcl(Document().add(block), options);
  std::string out;
  for (std::size_t at = text.find("{\n") + 2; text[at] != '}'; at = text.find('\n', at) + 1) {
    const std::size_t begin = text[at] == '\n' ? at : at + 2;
    out += text.substr(begin, text.find('\n', at) + 1 - begin);
  }
  return out;
}

std::string json(const Resource& block) {
  return to_json(Document().add(block), {.layout = Layout::compact});
}

Resource thing() { return Resource("t", "a"); }

Resource with_readers() {
  return thing().set("readers",
                     comment_above("Who reads.", List{"a", comment_next_to("audit", "b")}));
}

BOOST_AUTO_TEST_SUITE(commented)

BOOST_AUTO_TEST_CASE(each_kind_of_item_takes_a_comment) {
  Document doc;
  doc.add(Locals().set("size", comment_next_to("two zones", 2)))
      .comment_here("Servers")
      .add(thing()
               .comment("The block.")
               .comment_after("{", "opens")
               .comment_here("checkov:skip=CKV_1:why")
               .set("ami", comment_above("Debian\n12", "ami-1"))
               .set("ports", List{80, comment_next_to("TLS", 443)}.comment_here("8080,"))
               .set("tags", {{"Name", comment_above("Shown.", "web")}})
               .comment_after("}", "closes"));
  BOOST_TEST(hcl(doc) == R"(locals {
  size = 2 # two zones
}

# Servers

# The block.
resource "t" "a" { # opens
  # checkov:skip=CKV_1:why

  # Debian
  # 12
  ami = "ami-1"
  ports = [
    80,
    443, # TLS
    # 8080,
  ]
  tags = {
    # Shown.
    Name = "web"
  }
} # closes
)");
}

BOOST_AUTO_TEST_CASE(json_names_the_item_and_keeps_comments_out_of_maps) {
  BOOST_TEST(json(with_readers().set("tags", {{"a b", comment_next_to("one", 1)}})) ==
             R"({"resource":{"t":{"a":{"//":["readers: Who reads.","readers[1]: audit",)"
             R"("tags[\"a b\"]: one"],"readers":["a","b"],"tags":{"a b":1}}}}})");
}

BOOST_AUTO_TEST_CASE(a_path_names_an_item_whose_setter_takes_a_plain_value) {
  BOOST_TEST(lines(Variable("v").sensitive(true).comment_after("sensitive", "a key")) ==
             "sensitive = true # a key\n");
  BOOST_TEST(lines(Terraform()
                       .required_provider("aws", {.source = "hashicorp/aws", .version = "6.1.0"})
                       .comment_above("renovate: x", "required_providers.aws.version")) ==
             R"(required_providers {
  aws = {
    source = "hashicorp/aws"
    # renovate: x
    version = "6.1.0"
  }
}
)");
}

BOOST_AUTO_TEST_CASE(a_wrong_path_or_text_changes_nothing) {
  Resource block = with_readers().block("disk", {{"size", 1}});
  const std::string before = json(block);
  for (const char* path : {"readers[2]", "reader", "disk[1]", "disk.sise", ""})
    BOOST_CHECK_THROW(block.comment_after(path, "x"), Error);
  BOOST_CHECK_THROW(block.comment_above("\xff", "readers"), Error);
  BOOST_CHECK_THROW(block.comment_here("\xff"), Error);
  BOOST_CHECK_THROW(block.set("a", comment_next_to("\xff", 1)), Error);
  BOOST_TEST(json(block) == before);
}

BOOST_AUTO_TEST_CASE(a_comment_is_no_part_of_a_value) {
  const Resource plain = thing().set("readers", List{"a", "b"});
  BOOST_TEST(
      diff(Document().add(plain), Document().add(with_readers()), {.comments = false}).empty());
  BOOST_TEST(with_readers().get("readers").size() == 2U);
  BOOST_TEST((Value(List{comment_next_to("x", 1)}) == Value(List{1})));
  BOOST_TEST(lines(thing().set("a", 1).set("b", comment_next_to("x", std::optional<int>()))) ==
             "a = 1\n");
}

BOOST_AUTO_TEST_CASE(comments_follow_their_items_through_set_and_erase) {
  BOOST_TEST(lines(with_readers().set("readers", List{"z", "y", "b"})) ==
             "# Who reads.\nreaders = [\n  \"z\",\n  \"y\",\n  \"b\", # audit\n]\n");
  BOOST_TEST(lines(with_readers().set("readers", comment_above("New.", List{"a"}))) ==
             "# New.\nreaders = [\"a\"]\n");
  BOOST_TEST(lines(with_readers().set_in("readers[0]", std::nullopt)) ==
             "# Who reads.\nreaders = [\n  \"b\", # audit\n]\n");
  BOOST_TEST(lines(with_readers().set("b", 1).erase("readers")) == "b = 1\n");
}

BOOST_AUTO_TEST_CASE(a_large_body_finds_its_commented_arguments) {
  Locals locals;
  for (int i = 0; i < 100; ++i)
    locals.set("a" + std::to_string(i), comment_above("c", List{comment_next_to("d", i)}));
  locals.set("a50", var("x")).set("a99", 7);
  BOOST_TEST(locals.arguments().size() == 100U);
  BOOST_TEST(lines(locals).find("]\n# c\n# d\na50 = var.x\n# c\na51 = [") != std::string::npos);
  BOOST_TEST(lines(locals).ends_with("]\n# c\na99 = 7\n"));
}

BOOST_AUTO_TEST_CASE(a_built_list_or_object_keeps_its_comments) {
  List<> list;
  list.comment_here("First.").add(List{1}.comment_here("2,")).add(comment_next_to("three", 3));
  Object object{{"a", comment_next_to("one", 1)}};
  object.set("b", comment_above("Two.", 2)).set("a", 5);
  BOOST_TEST(
      lines(thing().set("l", list).set("o", object).set("n", List{List{1}.comment_here("x")})) ==
      R"(l = [
  # First.
  [
    1,
    # 2,
  ],
  3, # three
]
o = {
  a = 5 # one
  # Two.
  b = 2
}
n = [
  [
    1,
    # x
  ],
]
)");
}

BOOST_AUTO_TEST_CASE(merging_keeps_the_comments_of_both_sides) {
  BOOST_TEST(lines(thing()
                       .set("tags", {{"a", comment_next_to("one", 1)}})
                       .merge("tags", {{"b", comment_next_to("two", 2)}})) ==
             "tags = {\n  a = 1 # one\n  b = 2 # two\n}\n");
  BOOST_TEST(lines(thing()
                       .set("tags", comment_above("Shared.", var("tags")))
                       .merge("tags", {{"b", comment_next_to("two", 2)}})) ==
             "# Shared.\n# two\ntags = merge(var.tags, { b = 2 })\n");

  Document into;
  into.add(Locals().set("a", 1));
  Document from;
  from.add(Locals().set("a", comment_above("Twice.", 2)).set("b", comment_next_to("once", 3)));
  from.add(thing()).comment_here("Between.").add(Resource("t", "b"));
  BOOST_TEST(merge(into, from).size() == 1U);
  BOOST_TEST(hcl(into) ==
             "locals {\n  a = 1\n}\n\nlocals {\n  b = 3 # once\n}\n\nresource \"t\" \"a\" {}\n\n"
             "# Between.\n\nresource \"t\" \"b\" {}\n");
}

BOOST_AUTO_TEST_CASE(a_local_value_takes_its_comment_to_a_new_name_or_file) {
  Document doc;
  Scope(doc, "blue").add(Locals().set("a", 1).set("b", comment_next_to("two", 2)));
  BOOST_TEST(hcl(doc) == "locals {\n  blue_a = 1\n  blue_b = 2 # two\n}\n");
  doc.rename("local.blue_b", "local.c");
  BOOST_TEST(to_json(doc).find(R"("//": "c: two")") != std::string::npos, to_json(doc));
  Document other;
  move_block(doc, "local.c", other);
  BOOST_TEST(hcl(doc) == "locals {\n  blue_a = 1\n}\n");
  BOOST_TEST(hcl(other) == "locals {\n  c = 2 # two\n}\n");
}

BOOST_AUTO_TEST_CASE(sorting_moves_comments_with_their_items) {
  BOOST_TEST(
      lines(thing()
                .set("z", comment_next_to("last", 1))
                .set("m", {{"y", comment_next_to("why", 1)}, {"x", comment_above("Ex.", 2)}}),
            {.order = Order::sorted}) ==
      "m = {\n  # Ex.\n  x = 2\n  y = 1 # why\n}\nz = 1 # last\n");
}

BOOST_AUTO_TEST_CASE(conforming_moves_comments_between_blocks_and_values) {
  const Document doc = Document().add(
      Resource("shapes_server", "a")
          .block("ingress", Body().comment_here("Alone.").set("port", comment_next_to("HTTP", 80)))
          .set("disk", List{comment_above("Logs.", {{"size", comment_next_to("GB", 1)}})}));
  BOOST_TEST(hcl(conform(doc, shapes())) == R"(resource "shapes_server" "a" {
  ingress = [
    {
      # Alone.
      port = 80 # HTTP
      self = null
    },
  ]

  # Logs.
  disk {
    size = 1 # GB
  }
}
)");
}

BOOST_AUTO_TEST_CASE(editing_blocks_in_a_value_keeps_its_comments) {
  Resource block =
      thing().set("rule", List{Object{{"a", 1}}, Object{{"a", comment_next_to("two", 2)}}});
  block.edit_blocks("rule", [](Body& body) { body.set("b", comment_next_to("new", 0)); });
  BOOST_TEST(json(block) ==
             R"({"resource":{"t":{"a":{"//":["rule[0].b: new","rule[1].a: two","rule[1].b: new"],)"
             R"("rule":[{"a":1,"b":0},{"a":2,"b":0}]}}}})");
}

BOOST_AUTO_TEST_CASE(a_comment_in_a_call_is_part_of_the_expression) {
  BOOST_TEST(lines(thing().set("a", fn::concat(comment_above("Ours.", var("x")),
                                               List{comment_next_to("audit", "b")}))) ==
             R"(a = concat(
  # Ours.
  var.x,
  [
    "b", # audit
  ],
)
)");
  BOOST_TEST(lines(thing().set("a", tmpl("n{}", fn::max(comment_next_to("one", 1))))) ==
             "a = \"n${max(\n  1, # one\n)}\"\n");
}

BOOST_AUTO_TEST_CASE(a_comment_on_an_operand_is_written_in_parentheses) {
  BOOST_TEST(lines(thing().set("a", var("x") * comment_next_to("one spare", var("y") + 1))) ==
             "a = var.x * (\n  var.y + 1 # one spare\n)\n");
  BOOST_TEST(lines(thing().set("a", cond(var("x"), comment_above("Set by CI.", "y"), 1))) ==
             "a = var.x ? (\n  # Set by CI.\n  \"y\"\n) : 1\n");
}

BOOST_AUTO_TEST_CASE(each_part_of_an_expression_keeps_its_comment) {
  int count = 0;
  const auto note = [&](const auto& value) {
    return comment_next_to("note " + std::to_string(++count) + ".", value);
  };
  const Expr on = var("on");
  const Expr all = var("all");
  const Document doc = Document().add(
      thing()
          .set("operators", (note(1) + on) * note(on - 2) == note(List{note(3)}))
          .set("branches", cond(note(on), note("yes"), note(Object{{"a", 1}})))
          .set("expansion", fn::merge(expand(note(all))))
          .set("list", for_list(note(all), note, where(note)))
          .set("map", for_map(all, [&](const Expr& v) { return entry(note(v), note("${x}")); }))
          .set("directive", template_if(note(on), "yes"))
          .set("loop", template_for(note(all), [](const Expr& v) { return v; })));
  for (const std::string& text : {hcl(doc), to_json(doc)}) {
    for (int i = 1; i <= count; ++i)
      BOOST_TEST(text.contains("# note " + std::to_string(i) + "."), i << " is not in " << text);
  }
}

BOOST_AUTO_TEST_CASE(an_index_or_a_part_of_a_template_rejects_a_comment) {
  const auto names_the_remedy = [](const Error& error) {
    return std::string_view(error.what()).contains("on the whole");
  };
  const auto key = comment_next_to("why", "k");
  BOOST_CHECK_EXCEPTION((void)var("x")[key], Error, names_the_remedy);
  BOOST_CHECK_EXCEPTION((void)thing().for_each(var("x"))[key], Error, names_the_remedy);
  BOOST_CHECK_EXCEPTION((void)tmpl("n{}", key), Error, names_the_remedy);
  BOOST_CHECK_EXCEPTION((void)template_if(var("x"), key), Error, names_the_remedy);
  Template text;
  text.literal("kept");
  BOOST_CHECK_EXCEPTION(text.interpolate(Value(key)), Error, names_the_remedy);
  BOOST_TEST(to_native(text.expr()) == R"("kept")");
}

BOOST_AUTO_TEST_CASE(an_entry_without_comments_holds_the_plain_expressions) {
  const MapEntry plain = entry("k", var("x").attr("y"));
  BOOST_TEST(json(thing().set("a", plain.key).set("b", plain.value.attr("z"))) ==
             R"({"resource":{"t":{"a":{"a":"k","b":"${var.x.y.z}"}}}})");
}

BOOST_AUTO_TEST_CASE(a_variable_file_has_comments_too) {
  VariableValues values;
  values.set("a", comment_next_to("one", 1)).comment_here("b = 2");
  BOOST_TEST(to_hcl(values) == "a = 1 # one\n\n# b = 2\n");
  BOOST_TEST(to_json(values, {.layout = Layout::compact}) == R"({"//":["a: one","b = 2"],"a":1})");
}

BOOST_AUTO_TEST_CASE(a_loaded_file_gets_new_comments_and_keeps_its_own) {
  const auto file = [](const std::string& element) {
    return "resource \"t\" \"a\" {\n  first = 0\n  # Old.\n  l = [\n" + element +
           "    1, # one\n  ]\n\n  z   =   1\n}\n";
  };
  Document doc = native(file(""));
  doc.edit<Resource>("t.a",
                     [](Resource& block) { block.set("l", List{comment_next_to("zero", 0), 1}); });
  BOOST_TEST(to_hcl(doc, {.layout = Layout::as_loaded}) == file("    0, # zero\n"));
}

BOOST_AUTO_TEST_CASE(comments_may_change_their_order_only_with_their_items) {
  const auto differ = [](const std::string& a, const std::string& b) {
    return !diff(native("output o {\n" + a + "}"), native("output o {\n" + b + "}")).empty();
  };
  const std::string both = "value = 1 # one\nsensitive = true # two\n";
  BOOST_TEST(!differ(both, "sensitive = true # two\nvalue = 1 # one\n"));
  BOOST_TEST(differ(both, "value = 1 # two\nsensitive = true # one\n"));
  BOOST_TEST(differ("# a\n# b\nvalue = 1\n", "# b\n# a\nvalue = 1\n"));
}

BOOST_AUTO_TEST_CASE(any_text_stays_a_comment, *random_test()) {
  Random random(85);
  const auto build = [](const auto& text) {
    Document doc;
    doc.add(
        thing()
            .comment_after("{", text())
            .comment_here(text())
            .set("a", comment_next_to(text(), 1))
            .set("b", List{comment_above(text(), {{"k", comment_next_to(text(), 2)}})}.comment_here(
                          text()))
            .set("c", fn::max(comment_next_to(text(), 1), comment_above(text(), 2)))
            .comment_after("}", text()));
    return doc.comment_here(text());
  };
  const Document expected = build([] { return "x"; });
  for (std::size_t round = 0; round < 300 * test_rounds(); ++round) {
    const Document doc = build([&] { return hostile_text(random, 5); });
    BOOST_TEST(!!verify(doc), verify(doc));
    for (const Loaded& loaded : {load(to_json(doc)), load(to_hcl(doc), {.name = "main.tf"})}) {
      BOOST_TEST(!loaded.diagnostics().has_errors(), loaded.diagnostics());
      BOOST_TEST(diff(expected, *loaded, {.comments = false}).empty(), visible(to_hcl(doc)));
    }
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace commented_tests
