// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"
#include <tfpp/fill.hpp>
#include <tfpp/impl/features/functions/linked/patterns.hpp>
#include <tfpp/load.hpp>
#include <tfpp/rewrite.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace fill_tests {

using namespace tfpp;
using tfpp_test::needs_terraform;
using tfpp_test::TerraformJudge;

Document native(const std::string& text) {
  auto loaded = load(text, {.name = "main.tf"});
  BOOST_REQUIRE_MESSAGE(static_cast<bool>(loaded), loaded.diagnostics());
  return *loaded;
}

/// Returns `expression` after filling `var.a`, or the message of the error.
std::string filled(const std::string& declaration, const ValueView& value,
                   const std::string& expression = "var.a") {
  Document doc = native("variable \"a\" {\n" + declaration +
                        "\n}\nlocals {\nlimit = 3\nx = " + expression + "\n}\n");
  const std::string before = to_json(doc);
  try {
    fill_variables(doc, Object().set("a", value));
  } catch (const Error& error) {
    BOOST_TEST(to_json(doc) == before);
    return error.what();
  }
  return to_native(doc.blocks().front().get("x"));
}

BOOST_AUTO_TEST_SUITE(fill)

BOOST_AUTO_TEST_CASE(a_string_joins_the_text_around_it) {
  BOOST_TEST(filled("", "prod", R"("${var.a}-db")") == R"("prod-db")");
  BOOST_TEST(filled("", 5, R"(f("${var.a}-${var.b}"))") == R"(f("5-${var.b}"))");
  BOOST_TEST(filled("", "${x}\"", R"(f("${var.a}-"))") == R"(f("$${x}\"-"))");
  BOOST_TEST(filled("", "$", R"(f("${var.a}{x}"))") == R"(f("${"$"}{x}"))");
  BOOST_TEST(filled("", "E", "f(<<E\n${var.a}\nE\n)") == "f(<<E\n${\"E\"}\nE\n)");
  BOOST_TEST(filled("type = string", var("a"), R"("${var.a}-db")") == R"("${var.a}-db")");
}

BOOST_AUTO_TEST_CASE(operators_and_steps_apply_to_the_whole_value) {
  BOOST_TEST(filled("", expr("a.b + 1"), "f(var.a, var.a * 2)") == "f(a.b + 1, (a.b + 1) * 2)");
  BOOST_TEST(filled("", -1, "var.a[*]") == "(-1)[*]");
  BOOST_TEST(filled("", expr("a.b[*].id"), "var.a[0]") == "(a.b[*].id)[0]");
  BOOST_TEST(filled("", {{"b", List{1, 2}}}, "var.a.b[1] + (var.a[\"b\"]).0 + var.a.b.0") ==
             "2 + ([1, 2]).0 + 1");
}

BOOST_AUTO_TEST_CASE(a_loop_hides_a_variable_and_captures_no_reference) {
  BOOST_TEST(filled("", List{1}, "[for var in var.a : var.a]") == "[for var in [1] : var.a]");
  BOOST_TEST(filled("", expr("b.c"), "[for b in [] : var.a]").find("would capture b.c") !=
             std::string::npos);
  Document doc = *load(R"({"variable": {"a": {}}, "resource": {"x_y": {"z": {"outer": {
    "dynamic": {"b": {"for_each": [], "content": {"c": "${var.a}"}}}}}}}})");
  BOOST_CHECK_THROW(fill_variables(doc, {{"a", expr("b.c")}}), Error);
}

BOOST_AUTO_TEST_CASE(converts_to_the_declared_type_or_throws) {
  BOOST_TEST(filled("type = set(string)", List{1}) == R"(toset(["1"]))");
  BOOST_TEST(filled("type = list", List{1, "b"}) == R"(tolist(["1", "b"]))");
  BOOST_TEST(filled("type = map(number)", {{"z", "0.1"}, {"b", local("n")}}) ==
             "tomap({ z = 0.1, b = tonumber(local.n) })");
  BOOST_TEST(filled("nullable = false\ndefault = 2", nullptr) == "2");
  BOOST_TEST(filled("nullable = false", nullptr).ends_with("is not nullable"));
  BOOST_TEST(filled("type = number", "x") ==
             "cannot fill var.a: expected a number, but this string is not numeric");
  Document doc = native("variable \"name\" {}");
  BOOST_CHECK_THROW(fill_variables(doc, {{"name", 1}, {"other", 1}}), Error);
  BOOST_CHECK_THROW(fill_variables(doc, List{1}), Error);
  BOOST_TEST(doc.variables().size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_validation_must_certainly_pass) {
  const std::string rule =
      "validation {\ncondition = var.a < local.limit\nerror_message = \"Not ${var.a}.\"\n}";
  BOOST_TEST(filled(rule, 2) == "2");
  BOOST_TEST(filled(rule, 3) ==
             "cannot fill var.a: the validation `var.a < local.limit` fails: Not 3.");
  BOOST_TEST(filled(rule, "x").find("fails: ") != std::string::npos);
  BOOST_TEST(filled(rule, var("b")).starts_with("cannot fill var.a: cannot decide"));
}

BOOST_AUTO_TEST_CASE(a_secret_takes_no_literal_and_stays_sensitive) {
  BOOST_TEST(filled("sensitive = true", var("b")) == "sensitive(var.b)");
  for (const std::string mark : {"sensitive", "ephemeral"})
    for (const Value& value : {Value("x"), Value(expr("\"x\"")), Value(List{var("b"), "x"})})
      BOOST_TEST(filled(mark + " = true", value).starts_with("cannot fill var.a: it is " + mark));
}

BOOST_AUTO_TEST_CASE(keeps_comments_and_layout) {
  Document doc = native(R"(# Uses ${var.a}.
resource "a_b" "c" {
  tags = {
    list    = var.l # first
    (var.a) = 1     # second
  }
  size = max(
    var.l[0], # third
    2,
  )
  script     = <<-E
    echo ${var.a} ${var.other}
  E
  depends_on = [var.a, var.id]
}
variable "a" {}
variable "id" {}
variable "l" { type = list(number) }
)");
  fill_variables(doc, {{"a", "prod"}, {"l", List{1, 2}}, {"id", expr("a_b.d.id")}});
  BOOST_TEST(to_hcl(doc) == R"(# Uses ${var.a}.
resource "a_b" "c" {
  tags = {
    list = [1, 2] # first
    prod = 1      # second
  }
  size = max(
    1, # third
    2,
  )
  script     = <<-EOT
    echo prod ${var.other}
  EOT
  depends_on = [a_b.d]
}
)");
}

BOOST_AUTO_TEST_CASE(keeps_the_layout_of_loaded_json) {
  Document doc = *load(R"({"variable": {"a": {}}, "resource": {"a_b": {"c":
    {"d" : {"//": "${var.a}", "e": "${var.a}-$${var.a}"}, "tags": {"x/${var.a}": 1}}}}})");
  fill_variables(doc, {{"a", "${b}"}});
  BOOST_TEST(to_json(doc, {.layout = Layout::as_loaded}) == R"({"resource": {"a_b": {"c":
    {"d" : {"//": "${var.a}", "e": "$${b}-$${var.a}"}, "tags": {"x/$${b}": 1}}}}})");
}

BOOST_AUTO_TEST_CASE(a_scope_adds_a_template_many_times) {
  const Document model = Document().add(Variable("a"), Resource("a_b", "c").set("d", var("a")));
  Document doc;
  for (const char* name : {"x", "y"}) {
    Scope scope(doc, name);
    Document part = model;
    fill_variables(part, {{"a", List{name, scope.outer(expr("a_b.c.id"))}}});
    scope.add(part);
  }
  BOOST_TEST(
      to_json(doc, {.layout = Layout::compact}) ==
      R"({"resource":{"a_b":{"x_c":{"d":["x","${a_b.c.id}"]},"y_c":{"d":["y","${a_b.c.id}"]}}}})");
}

// `==` also compares types, so each variable is compared with a twin that Terraform fills.
BOOST_AUTO_TEST_CASE(terraform_converts_to_the_same_values, *needs_terraform()) {
  Document doc;
  Object values;
  std::size_t count = 0;
  const auto add = [&](const char* constraint, const Literal& value, bool is_hidden = false) {
    const std::string name = "v" + std::to_string(count++);
    doc.add(Variable(name).type(type(constraint)), Locals().set(name, value),
            Variable(name + "_twin").type(type(constraint)).default_(value),
            Output(name).value(to_expr(List{var(name)}) == List{var(name + "_twin")}));
    values.set(name, is_hidden ? Value(local(name)) : Value(value));
  };
  const auto json = [](const std::string& text) {
    return Literal(load(R"({"variable":{"a":{"default":)" + text + "}}}")
                       ->variables()[0]
                       .get("default")
                       .to_value());
  };
  for (const bool is_hidden : {false, true}) {
    add("string", 1.5, is_hidden);
    add("bool", "true", is_hidden);
    add("set(string)", json(R"([2, "${a}", 2])"), is_hidden);
    add("tuple([number, map(any)])", json(R"(["1", {"a": 1, "b": "c"}])"), is_hidden);
    add("list(object({a = optional(object({b = optional(number, 1)}), {}), c = optional(bool)}))",
        json(R"([{"extra": 1}, {"a": {"b": "2"}, "c": true}, {"a": null}])"), is_hidden);
  }
  add("map(object({a = optional(set(object({b = list(string)}))), c = optional(map(bool), {})}))",
      json(R"({"x": {}, "y": {"a": []}, "z": {"a": [{"b": []}], "c": {"d": true}}, "n": null})"));
  add("list(object({a = any}))", json("[]"));
  add("map(any)", json(R"({"a": [], "b": ["c"]})"));
  add("map(list(string))", json("{}"));
  add("list(string)", nullptr);
  fill_variables(doc, values, {.ignore_unknown_keys = true});
  const auto outputs = TerraformJudge::outputs({{"main.tf.json", to_json(doc)}});
  BOOST_TEST(outputs.size() == count);
  for (const auto& [name, value] : outputs)
    BOOST_TEST(value.as_bool(), doc.at("output." + name).get("value"));
}

BOOST_AUTO_TEST_CASE(terraform_accepts_constant_conditions_and_disabled_blocks,
                     *needs_terraform()) {
  const Document model = native(R"(
    variable "names" { type = set(string) }
    variable "disk" { type = object({ size = number }) }
    variable "key" {}
    variable "rest" {
      default = "b"
      validation {
        condition     = var.rest != var.key
        error_message = "Same."
      }
    }
    locals { disk = var.disk }
    resource "terraform_data" "a" {
      count = local.disk == null ? 0 : 1
      input = [var.disk.size, local.disk.size]
    }
    resource "terraform_data" "b" {
      for_each = var.names
      input    = "${var.disk.size} GB"
    }
    output "o" {
      value = { a = 1, (var.key) = 2 }
      precondition {
        condition     = var.key != "c"
        error_message = "Reserved."
      }
    })");
  for (const std::string key : {"a", "b", "c"}) {
    Document doc = model;
    fill_variables(doc, {{"names", List<>()}, {"disk", nullptr}, {"key", key}});
    const auto verdict = TerraformJudge::plan({{"main.tf", to_hcl(doc)}});
    BOOST_TEST(verdict.valid == (key == "a"), verdict);
  }
}

/// Returns whether an argument is hidden from validation, in a block that `value` switches off.
bool is_guarded(const std::string& expression, const ValueView& value) {
  Document doc =
      native("variable \"a\" {}\nresource \"a_b\" \"c\" {\ncount = var.a != " + to_native(value) +
             " ? 1 : 0\nx = " + expression + "\n}\n");
  fill_variables(doc, Object().set("a", value));
  return to_native(doc.at("a_b.c").get("x")).starts_with("[for _ in");
}

BOOST_AUTO_TEST_CASE(a_disabled_block_hides_what_tfpp_cannot_try) {
  const tfpp_test::Unlinked<detail::PatternLibrary> no_patterns;
  BOOST_TEST(is_guarded("file(var.a)", ""));
  BOOST_TEST(is_guarded(R"(filebase64sha256("${path.module}/${var.a}"))", "missing.zip"));
  BOOST_TEST(is_guarded("templatefile(var.a, {})", ""));
  BOOST_TEST(is_guarded(R"(regex("[0-9]+", var.a))", ""));
  BOOST_TEST(is_guarded("var.a", "none"));
  BOOST_TEST(is_guarded("var.a", 0));
}

BOOST_AUTO_TEST_CASE(a_disabled_block_shows_what_terraform_accepts) {
  BOOST_TEST(!is_guarded("try(file(var.a), u.v.id)", ""));
  BOOST_TEST(!is_guarded(R"(templatefile("a.tpl", { a = var.a }))", "b"));
  BOOST_TEST(!is_guarded(R"("${var.a}-db")", "none"));
}

BOOST_AUTO_TEST_CASE(an_accent_may_be_a_character_of_its_own) {
  BOOST_TEST(filled("", {{"e\u0301", "x"}}).find(R"(= "x")") != std::string::npos);
  BOOST_TEST(filled("", "\u0301", "f(<<-E\n  ${var.a}\n  E\n)").find("${") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(fills_a_backend_in_json) {
  Document doc = *load(R"({"variable": {"env": {}},
    "terraform": {"backend": {"local": {"path": "${var.env}.tfstate"}}}})");
  fill_variables(doc, {{"env", "prod"}});
  BOOST_TEST(to_json(doc).find("prod.tfstate") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(computes_a_constant_where_json_takes_no_expression) {
  Document doc = native(R"(variable "env" {}
    resource "a_b" "c" {
      lifecycle { prevent_destroy = var.env == "prod" }
    })");
  fill_variables(doc, {{"env", "prod"}});
  BOOST_TEST(to_json(doc).find(R"("prevent_destroy": true)") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(terraform_accepts_a_filled_pattern, *needs_terraform()) {
  Document doc = native(R"(variable "a" { type = string }
    locals { pattern = "you" }
    output "o" { value = templatestring(var.a, { who = local.pattern }) })");
  fill_variables(doc, {{"a", "hi ${who}"}});
  BOOST_TEST(TerraformJudge::outputs({{"main.tf", to_hcl(doc)}}).at("o").as_string() == "hi you");
}

BOOST_AUTO_TEST_CASE(terraform_converts_an_expression_to_uneven_objects, *needs_terraform()) {
  const Document model = native(R"(
    variable "a" { type = map(object({ size = number, tags = optional(map(string)) })) }
    variable "b" { type = map(list(object({ p = number, c = optional(list(string), ["x"]) }))) }
    output "o" { value = "${var.a.jobs.tags.team}${var.b.full[0].c[0]}" })");
  const Document locals = native(R"(locals {
      a = { mail = { size = 1 }, jobs = { size = 2, tags = { team = "a" } } }
      b = { empty = [], full = [{ p = 1 }] }
    })");
  for (const bool sees_locals : {false, true}) {
    Document doc = model;
    if (sees_locals) doc.add(locals);
    fill_variables(doc, {{"a", local("a")}, {"b", local("b")}});
    if (!sees_locals) doc.add(locals);
    BOOST_TEST(TerraformJudge::outputs({{"main.tf", to_hcl(doc)}}).at("o").as_string() == "ax");
  }
}

BOOST_AUTO_TEST_CASE(terraform_converts_a_call_to_uneven_objects, *needs_terraform()) {
  Document doc = native(R"(
    variable "hosts" { type = list(object({ id = number, ports = optional(list(number)) })) }
    output "o" { value = jsonencode(var.hosts) })");
  fill_variables(doc, {{"hosts", expr(R"(yamldecode(file("hosts.yaml")))")}});
  const auto outputs = TerraformJudge::outputs(
      {{"main.tf", to_hcl(doc)}, {"hosts.yaml", "[{id: 1}, {id: 2, ports: [80]}]"}});
  BOOST_TEST(outputs.at("o").as_string() == R"([{"id":1,"ports":null},{"id":2,"ports":[80]}])");
}

BOOST_AUTO_TEST_CASE(refuses_a_conversion_that_would_spread_a_secret) {
  Document doc = native(R"(variable "a" { type = map(object({ password = string })) }
    locals { all = { a = { password = sensitive("x") } } }
    resource "terraform_data" "b" { for_each = var.a })");
  BOOST_CHECK_THROW(fill_variables(doc, {{"a", local("all")}}), Error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace fill_tests
