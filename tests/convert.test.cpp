// SPDX-License-Identifier: BSL-1.0
#include "support/processor_time.hpp"
#include <tfpp/convert.hpp>
#include <tfpp/impl/files/convert/cpp_names.hpp>
#include <tfpp/schema.hpp>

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

BOOST_AUTO_TEST_CASE(numbers_colliding_names_in_linear_time) {
  tfpp_test::hold_to_linear_time(
      [](int count) {
        detail::cpp::NameScope scope;
        for (int i = 1; i < count; ++i) scope.claim("a");
        BOOST_TEST(scope.claim("a") == "a_" + std::to_string(count));
      },
      100);
}

BOOST_AUTO_TEST_CASE(the_code_for_deep_nesting_grows_linearly) {
  const auto size = [](const std::string& open, const std::string& close, int depth) {
    std::string text = "resource t a {\n";
    text += close == "}\n" ? "" : "x = ";
    for (int i = 0; i < depth; ++i) text += open;
    text += close == "}\n" ? "" : "1";
    for (int i = 0; i < depth; ++i) text += close;
    return to_cpp(native(text + "\n}\n")).size();
  };
  BOOST_TEST(size("[0, ", "]", 200) < 5 * size("[0, ", "]", 50));
  BOOST_TEST(size("{ a = ", "}", 200) < 5 * size("{ a = ", "}", 50));
  BOOST_TEST(size("b {\n", "}\n", 200) < 5 * size("b {\n", "}\n", 50));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace converting_tests
