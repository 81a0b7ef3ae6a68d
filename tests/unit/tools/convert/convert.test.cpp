// SPDX-License-Identifier: BSL-1.0
#include <tfpp/blocks/block.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/impl/tools/convert/cpp_names.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/write.hpp>

#include <boost/test/unit_test.hpp>

#include <sstream>
#include <string>

namespace converting_tests {

using namespace tfpp;

Document native(const std::string& text) { return *load(text, {.name = "main.tf"}); }

boost::test_tools::assertion_result has(const std::string& code, const std::string& part) {
  boost::test_tools::assertion_result result(code.find(part) != std::string::npos);
  result.message() << code;
  return result;
}

const Schemas& stub() {
  static const Schemas schemas = *load_schemas(TFPP_TESTS "/unit/features/schemas/stub.json");
  return schemas;
}

// native/sweep.py compiles and runs the programs.
BOOST_AUTO_TEST_SUITE(converting)

BOOST_AUTO_TEST_CASE(an_earlier_block_is_an_object_and_a_later_one_an_address) {
  BOOST_TEST(to_cpp(native("variable a { type = bool }\n"
                           "output o { value = upper(\"${var.a}-${var.b}\") }\nvariable b {}")) ==
             R"(#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

using namespace tfpp;

Document main_tf() {
  Document doc;

  const auto a = Variable("a").type(types::bool_);
  doc.add(a);

  doc.add(Output("o").value(fn::upper(tmpl("{}-{}", a, var("b")))));
  doc.add(Variable("b"));
  return doc;
}

int main() {
  main_tf().save("main.tf", {.write = {.line_width = 100}});
}
)");
}

BOOST_AUTO_TEST_CASE(blocks_may_refer_to_each_other) {
  const std::string code = to_cpp(
      native("resource x_long a { x = x_long.b.id }\nresource x_long b { x = x_long.a.id }"));
  BOOST_TEST(has(code, R"(const auto b = resource("x_long", "b");)"));
  BOOST_TEST(has(code, R"(const auto a = Resource("x_long", "a").set("x", b.attr("id"));)"));
  BOOST_TEST(has(code, R"(doc.add(Resource("x_long", "b").set("x", a.attr("id")));)"));
}

BOOST_AUTO_TEST_CASE(a_block_needs_ref_only_as_an_operand_or_a_key) {
  const std::string code = to_cpp(
      native("variable a {}\nlocals {\nb = var.a\nc = var.a == 1\nd = { (var.a) = [var.a] }\n}"));
  for (const char* part : {R"(.set("b", a))", "a.ref() == 1", "{{a.ref(), List{a}}}"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(a_call_that_takes_a_type_stays_in_native_syntax) {
  const std::string call = "convert(var.x, object({ a = number, for = string }))";
  BOOST_TEST(has(to_cpp(native("output o { value = " + call + " }")), "expr(\"" + call + "\")"));
}

BOOST_AUTO_TEST_CASE(a_name_is_as_short_as_it_can_be) {
  const std::string code = to_cpp(native(R"(
    resource x_vpc main {}
    resource x_subnet web {}
    resource x_subnet db {}
    resource x_route db {}
    resource x_route local {}
    output o { value = [x_vpc.main, x_subnet.web, x_subnet.db, x_route.db, x_route.local] })"));
  BOOST_TEST(has(code, "List{vpc, web, db_subnet, db_route, local_route}"));
}

BOOST_AUTO_TEST_CASE(no_line_is_longer_than_100_columns) {
  std::string words;
  for (int i = 0; i < 40; ++i) words += "word ";
  const std::string long_word(300, 'x');
  const std::string code =
      to_cpp(native("# " + words + "\nresource t a {\na = \"" + long_word + "\"\nb = \"\\\"" +
                    words + "\"\nc = [for x in y : \"" + words + "\"]\nd = merge({ a = { b = \"" +
                    words + "${var.a}\" } }, var.b)\n}"));
  std::istringstream lines(code);
  for (std::string line; std::getline(lines, line);) BOOST_TEST(line.size() <= 100U, line);
}

BOOST_AUTO_TEST_CASE(a_comment_goes_with_its_item) {
  const std::string code = to_cpp(native(R"(# The file.

    module m { # opens
      # checkov:skip=A

      source = "./m" # local
      # Two.
      count = 2
      ports = [
        80, # HTTP
        # 443,
      ]
    }
    # The end.)"));
  for (const char* part :
       {R"(doc.comment("The file.");)", R"(.comment_after("{", "opens"))",
        R"(.comment_here("checkov:skip=A"))", R"(.comment_after("source", "local"))",
        R"(.count(comment_above("Two.", 2)))",
        R"(List{comment_next_to("HTTP", 80)}.comment_here("443,"))",
        R"(doc.comment_here("The end.");)"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(a_comment_in_an_expression_is_never_lost) {
  const auto code = [](const std::string& value) {
    return to_cpp(native("output o {\nvalue = " + value + "\n}"));
  };
  BOOST_TEST(has(code("toset([{ b = 1 /* Two. */ }])"), R"({"b", comment_next_to("Two.", 1)})"));
  BOOST_TEST(has(code("max(\n# C:\\\n1,\n)"), R"x(fn::max(comment_above(R"(C:\)", 1)))x"));
  BOOST_TEST(has(code("var.a + /* One. */ 1"), R"(raw("${var.a + /* One. */ 1}"))"));
  BOOST_TEST(has(code(R"("a${var.a /* One. */}")"), R"(raw("a${var.a /* One. */}"))"));
}

BOOST_AUTO_TEST_CASE(each_required_provider_has_its_own_line) {
  const auto code = [](const std::string& comment) {
    return to_cpp(native("terraform {\nrequired_providers {\na = { source = \"x/a\" }\n" + comment +
                         "b = { source = \"x/b\" }\n}\n}"));
  };
  for (const char* comment : {"", "# On b.\n"}) {
    BOOST_TEST(has(code(comment), R"(Terraform()
    .required_provider("a", {.source = "x/a"})
    .required_provider("b", {.source = "x/b"}))"));
  }
  BOOST_TEST(has(code("# On b.\n"), R"(.comment_above("On b.", "required_providers.b"))"));
  BOOST_TEST(has(code("# Alone.\n\n"), "  .comment_here(\"Alone.\")\n"));
}

BOOST_AUTO_TEST_CASE(the_workspace_is_no_string_and_a_url_is_not_cut) {
  const std::string url =
      "https://example.com/" + std::string(50, 'a') + "/b-c/" + std::string(50, 'd');
  const Document doc = native("locals {\na = terraform.workspace\nb = \"See " + url + "\"\n}");
  BOOST_TEST(has(to_cpp(doc), R"(.set("a", terraform::workspace))"));
  BOOST_TEST(has(to_cpp(doc), url));
  BOOST_TEST(has(to_cpp(doc, {.scope = "terraform"}), "using tfpp::terraform;"));
}

BOOST_AUTO_TEST_CASE(blocks_use_the_forms_of_the_manual) {
  const std::string code = to_cpp(native(R"(
    terraform {
      backend s3 { key = "k" }
      required_providers { aws = { source = "hashicorp/aws", version = "~> 6.0" } }
    }
    removed {
      from = t.old
      lifecycle { destroy = false }
    }
    module m {
      source    = "./m"
      providers = { aws = aws.west }
    })"));
  for (const char* part :
       {R"(.backend("s3", {{"key", "k"}}))",
        R"(.required_provider("aws", {.source = "hashicorp/aws", .version = "~> 6.0"}))",
        ".destroy(false)", R"(.providers({{"aws", ProviderReference("aws", "west")}}))"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(uses_raw_where_the_builder_would_change_a_value) {
  BOOST_TEST(has(to_cpp(native("resource t a { for_each = [b] }")),
                 R"(.set("for_each", raw(List{"${b}"})))"));
  BOOST_TEST(has(to_cpp(*load("{\n  \"locals\": {\n    \"a\": \"${ b }\"\n  }\n}\n")),
                 R"(raw("${ b }"))"));
}

BOOST_AUTO_TEST_CASE(the_content_of_a_dynamic_block_is_a_lambda_that_captures_what_it_needs) {
  const auto code = [](const std::string& value) {
    return to_cpp(
        native("variable a {}\nresource t a {\ndynamic rule {\nfor_each = var.a\n"
               "content { x = " +
               value + " }\n}\n}"));
  };
  BOOST_TEST(has(code("rule.value"), ".content([](Body& body, const Iterator& rule) {"));
  BOOST_TEST(has(code("rule.value[var.a]"), ".content([&](Body& body, const Iterator& rule) {"));
  BOOST_TEST(has(code("rule.value[var.a]"), R"(body.set("x", rule.value[a]);)"));
  BOOST_TEST(has(code("[for x in rule.value : x]"), ".content(Body()"));
}

BOOST_AUTO_TEST_CASE(an_empty_list_is_set_before_the_dynamic_block_of_its_name) {
  const std::string code = to_cpp(*load(R"({"resource": {"t": {"a": {
      "dynamic": {"rule": {"for_each": "${var.a}", "content": {}}}, "rule": []}}}})"));
  BOOST_TEST(has(code, ".dynamic("));
  BOOST_TEST(code.find(R"(.set("rule", List{}))") < code.find(".dynamic("));
}

BOOST_AUTO_TEST_CASE(an_iterator_hides_no_other_name) {
  const std::string code = to_cpp(*load_file(TFPP_TESTS "/terraform/native/objects/iterators.tf"));
  for (const char* part :
       {"(Body& body2, const Iterator& class_)", "const Iterator& body_)", "const Iterator& a_b_2)",
        "const Iterator& var_ports)", R"(.labels(List{Iterator("class").key, ingress.key}))",
        R"(.content(Body().set("x", as_is(Iterator("ingress").value))))"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(a_for_expression_is_a_lambda_only_if_its_variables_keep_their_names) {
  const auto code = [](const std::string& value) {
    return to_cpp(native("output o { value = " + value + " }"));
  };
  BOOST_TEST(has(code("[for k, v in var.a : v]"), "[](Expr, Expr v) { return v; }"));
  for (const std::string loop : {"[for x in var.a : x]", "[for v in var.a : [for x in v : x]]"})
    BOOST_TEST(has(code(loop), "expr(\"" + loop + "\")"));
}

BOOST_AUTO_TEST_CASE(types_are_built_from_functions_where_that_is_exact) {
  const std::string code = to_cpp(*load_file(TFPP_TESTS "/terraform/native/objects/types.tf"));
  for (const char* part :
       {".type(types::map(types::list(types::bool_)))",
        R"({"b", types::optional(types::number, -1)})",
        R"x(type("object({ sum = optional(number, 1 + 2) })"))x", R"(type("list(list()"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(blocks_use_their_classes) {
  const std::string code = to_cpp(*load_file(TFPP_TESTS "/terraform/native/objects/blocks.tf"));
  for (const char* part :
       {R"( Action("local_command", "a"))", ".action_trigger(ActionTrigger()",
        ".events(ActionEvent::before_create, ActionEvent::after_update)", ".actions(a_command, ",
        "Import(b_data[0])", R"(Moved("terraform_data.old", a_data))"})
    BOOST_TEST(has(code, part));
  BOOST_TEST(!has(code, "Block("));
}

BOOST_AUTO_TEST_CASE(a_class_does_not_reorder_generated_json) {
  const Document doc = Document().add(Block("moved", {}).set("to", "t.b").set("from", "t.a"));
  BOOST_TEST(has(to_cpp(*load(to_json(doc))), R"(Block("moved", {}))"));
}

BOOST_AUTO_TEST_CASE(each_file_has_a_function_that_stands_alone) {
  const LoadedDirectory module = load_directory(TFPP_TESTS "/terraform/native/module");
  const std::string code = to_cpp(module);
  BOOST_TEST(has(code, R"(.for_each(var("services")))"));
  BOOST_TEST(has(code, "\n  outputs_tf().save(\"outputs.tf\""));
  const std::string scoped = to_cpp(module, {.scope = "app"});
  BOOST_TEST(has(scoped, " main_tf() {"));
  BOOST_TEST(!has(scoped, "struct "));
}

std::string typed(const std::string& text) {
  return to_cpp(native(text), {.scope = "app", .schemas = &stub(), .classes = "infra"});
}

BOOST_AUTO_TEST_CASE(uses_typed_classes_if_they_are_named) {
  const std::string code = typed("resource stub_thing a {\n disk { size = 1 }\n}");
  BOOST_TEST(has(code, "#include <infra/stub/thing.hpp>"));
  BOOST_TEST(has(code, "namespace stub = infra::stub;"));
  BOOST_TEST(has(code, "(stub::Thing(\"a\")"));
  BOOST_CHECK_THROW(static_cast<void>(to_cpp(Document(), {.classes = "infra"})), Error);
}

BOOST_AUTO_TEST_CASE(a_block_with_metadata_gets_its_typed_class) {
  const std::string code = to_cpp(
      *load(R"({"resource": {"stub_thing": {"a": {"//": {"metadata": {"path": "a"}}, "name": "n"}}},
                "output": {"o": {"value": "${stub_thing.a.name}"}}})"),
      {.schemas = &stub(), .classes = "infra"});
  for (const char* part : {R"(stub::Thing("a").name("n").comment_value()",
                           R"(declared<stub::Thing>("a"))", "a.name()"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(references_are_typed_as_far_as_they_fit_the_schema) {
  const std::string code = typed(R"(
    resource stub_thing a {}
    resource stub_thing b { count = 2 }
    locals {
      one   = stub_thing.a.name
      some  = [stub_thing.b[0].name, stub_thing.b[*].name]
      later = stub_thing.c.name
      maybe = try(stub_thing.a.name.x, stub_thing.a.other)
    }
    resource stub_thing c {})");
  for (const char* part : {"a.name()", "b[0].name(), b.splat().name()",
                           R"(const auto c = declared<stub::Thing>("c");)", "c.name()",
                           R"(a.attr("name").attr("x"), a.attr("other"))"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(reports_each_assumption_once_and_none_with_a_schema) {
  const Document json = *load(
      R"({"resource": {"stub_thing": {"a": {"disk": [{"tags": {}}]}, "b": {"disk": [{}]}}}})");
  const Diagnostics found = assumptions(json, Syntax::native);
  BOOST_REQUIRE(found.size() == 2U);
  BOOST_TEST(found[0].path + ": " + found[0].summary == "disk: Assumed to be a block");
  BOOST_TEST(found[1].path + ": " + found[1].summary == "disk.tags: Assumed to be an argument");
  BOOST_TEST(assumptions(json, Syntax::native, &stub()).empty());
  BOOST_TEST(assumptions(native(to_hcl(json)), Syntax::json).size() == 1U);
  BOOST_TEST(assumptions(native(to_hcl(json)), Syntax::json, &stub()).empty());
}

BOOST_AUTO_TEST_CASE(rejects_a_namespace_that_would_not_compile) {
  for (const char* scope : {"my-infra", "1st", "class", "a::", "::a", "a:b", "a b", "a::std"})
    BOOST_CHECK_THROW(static_cast<void>(to_cpp(Document(), {.scope = scope})), Error);
  BOOST_TEST(has(to_cpp(Document(), {.scope = "acme::tf"}), "namespace acme::tf {"));
}

BOOST_AUTO_TEST_CASE(numbers_colliding_names_consecutively) {
  constexpr int count = 12;
  detail::cpp::NameScope scope;
  for (int i = 1; i < count; ++i) scope.claim("a");
  BOOST_TEST(scope.claim("a") == "a_" + std::to_string(count));
}

BOOST_AUTO_TEST_CASE(the_code_for_deep_nesting_grows_linearly) {
  const auto size = [](const std::string& open, const std::string& close, int depth) {
    std::string text = "resource t a {\n";
    text += close.ends_with('\n') ? "" : "x = ";
    for (int i = 0; i < depth; ++i) text += open;
    text += close.ends_with('\n') ? "" : "1";
    for (int i = 0; i < depth; ++i) text += close;
    return to_cpp(native(text + "\n}\n")).size();
  };
  BOOST_TEST(size("[0, ", "]", 200) < 5 * size("[0, ", "]", 50));
  BOOST_TEST(size("{ a = ", "}", 200) < 5 * size("{ a = ", "}", 50));
  const std::string dynamic = "dynamic b {\nfor_each = b.value\ncontent {\n";
  BOOST_TEST(size(dynamic, "}\n}\n", 100) < 5 * size(dynamic, "}\n}\n", 25));
  BOOST_TEST(size("b {\n", "}\n", 200) < 5 * size("b {\n", "}\n", 50));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace converting_tests
