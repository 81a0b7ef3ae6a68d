// SPDX-License-Identifier: BSL-1.0
#include <tfpp/blocks/block.hpp>
#include <tfpp/convert.hpp>
#include <tfpp/impl/files/convert/cpp_names.hpp>
#include <tfpp/schema.hpp>
#include <tfpp/write.hpp>

#include <boost/test/unit_test.hpp>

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
  static const Schemas schemas = *load_schemas(TFPP_TEST_CASES "/../schema/stub.json");
  return schemas;
}

// native/sweep.py compiles and runs the programs.
BOOST_AUTO_TEST_SUITE(converting)

BOOST_AUTO_TEST_CASE(declares_an_object_before_its_first_use_and_keeps_the_order) {
  BOOST_TEST(
      to_cpp(native("output o { value = upper(\"x-${var.a}\") }\nvariable a { type = bool }")) ==
      R"(#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

using namespace tfpp;

Document main_tf() {
  Document doc;
  const auto var_a = Variable("a").type(types::bool_);
  doc.add(Output("o").value(fn::upper(tmpl("x-{}", var_a.ref()))));
  doc.add(var_a);
  return doc;
}

int main() {
  main_tf().save("main.tf");
}
)");
}

BOOST_AUTO_TEST_CASE(a_reference_that_closes_a_cycle_stays_text) {
  const std::string code =
      to_cpp(native("resource t a { x = t.b.id }\nresource t b { x = t.a.id }"));
  BOOST_TEST(has(code, R"(.set("x", expr("t.a.id")))"));
  BOOST_TEST(has(code, R"(.set("x", t_b.attr("id")))"));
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
  BOOST_TEST(has(code("rule.value[var.a]"), R"(body.set("x", rule.value[var_a.ref()]);)"));
  BOOST_TEST(has(code("[for x in rule.value : x]"), ".content(Body()"));
}

BOOST_AUTO_TEST_CASE(an_iterator_hides_no_other_name) {
  const std::string code = to_cpp(*load_file(TFPP_TEST_CASES "/../native/objects/iterators.tf"));
  for (const char* part :
       {"(Body& body2, const Iterator& class_)", "const Iterator& body_)", "const Iterator& a_b_2)",
        "const Iterator& var_ports_)", R"(.labels(List{Iterator("class").key, ingress.key}))",
        R"(.content(Body().set("x", Iterator("ingress").value)))"})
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

BOOST_AUTO_TEST_CASE(a_local_is_declared_once) {
  const std::string code =
      to_cpp(native("locals { a = 1 }\noutput o { value = local.a + local.a }"));
  BOOST_TEST(has(code, R"(const auto local_a = local("a");)"));
  BOOST_TEST(has(code, ".value(local_a + local_a)"));
}

BOOST_AUTO_TEST_CASE(types_are_built_from_functions_where_that_is_exact) {
  const std::string code = to_cpp(*load_file(TFPP_TEST_CASES "/../native/objects/types.tf"));
  for (const char* part :
       {".type(types::map(types::list(types::bool_)))",
        R"({"b", types::optional(types::number, -1)})",
        R"x(type("object({ sum = optional(number, 1 + 2) })"))x", R"(type("list(list()"})
    BOOST_TEST(has(code, part));
}

BOOST_AUTO_TEST_CASE(blocks_use_their_classes) {
  const std::string code = to_cpp(*load_file(TFPP_TEST_CASES "/../native/objects/blocks.tf"));
  for (const char* part : {R"(= Action("local_command", "a"))", ".action_trigger(ActionTrigger()",
                           ".events(ActionEvent::before_create, ActionEvent::after_update)",
                           ".actions(action_local_command_a, ", "Import(terraform_data_b[0])",
                           R"(Moved("terraform_data.old", terraform_data_a))"})
    BOOST_TEST(has(code, part));
  BOOST_TEST(!has(code, "Block("));
}

BOOST_AUTO_TEST_CASE(a_class_does_not_reorder_generated_json) {
  const Document doc = Document().add(Block("moved", {}).set("to", "t.b").set("from", "t.a"));
  BOOST_TEST(has(to_cpp(*load(to_json(doc))), R"(Block("moved", {}))"));
}

BOOST_AUTO_TEST_CASE(files_share_objects_through_a_struct) {
  const std::string code = to_cpp(load_directory(TFPP_TEST_CASES "/../native/module"));
  BOOST_TEST(has(code, "  const Variable var_env = "));
  BOOST_TEST(has(code, "configuration.outputs_tf().save(\"outputs.tf\");"));
}

BOOST_AUTO_TEST_CASE(uses_typed_classes_if_they_are_named) {
  const Document doc = native("resource stub_thing a {\n disk { size = 1 }\n}");
  const std::string code = to_cpp(doc, {.scope = "app", .schemas = &stub(), .classes = "infra"});
  BOOST_TEST(has(code, "#include <infra/stub/thing.hpp>"));
  BOOST_TEST(has(code, "infra::stub::Thing(\"a\")"));
  BOOST_TEST(has(code, "it.size(1);"));
  BOOST_CHECK_THROW(static_cast<void>(to_cpp(doc, {.classes = "infra"})), Error);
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
