// SPDX-License-Identifier: BSL-1.0
#include <tfpp/convert.hpp>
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

BOOST_AUTO_TEST_SUITE_END()

}  // namespace converting_tests
