// SPDX-License-Identifier: BSL-1.0
#include "render/rendering.hpp"
#include "support/terraform.hpp"
#include <tfpp/check.hpp>
#include <tfpp/scope.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>

namespace rendered_blocks_tests {

using namespace tfpp;
using namespace tfpp_test;

bool has(const std::string& text, const std::string& part) {
  return text.find(part) != std::string::npos;
}

BOOST_AUTO_TEST_SUITE(rendered_blocks)

BOOST_AUTO_TEST_CASE(a_block_without_instances_leaves_no_trace) {
  BOOST_TEST(rendered_hcl(R"(# The header.

variable "on" {}
locals {
  id     = try(a_b.off[0].id, null)
  secret = u.v.id
}

# --- Optional ---

resource "a_b" "off" {
  count = var.on ? 1 : 0
  key   = local.secret
}
module "each" {
  source   = "./m"
  for_each = { for o in a_b.off : o.id => o }
}
import {
  for_each = var.on ? [1] : []
  to       = a_b.off[0]
  id       = "x"
}

# --- Always ---

resource "a_b" "on" {
  count      = var.on ? 0 : 1
  other      = local.id # goes too
  depends_on = [a_b.off, module.each, u.v]
  lifecycle {
    replace_triggered_by = [a_b.off[0].id]
  }
}
)",
                          {{"on", false}}) == R"(# The header.

# --- Always ---

resource "a_b" "on" {
  count      = 1
  depends_on = [u.v]
}
)");
}

BOOST_AUTO_TEST_CASE(a_move_to_a_dropped_block_stays_and_an_import_fails) {
  const std::string off = "resource \"a_b\" \"c\" { count = 0 }\n";
  const std::string moved = "moved {\n  from = a_b.old\n  to   = a_b.c[0]\n}\n";
  BOOST_TEST(rendered_hcl(off + moved, Object()) == moved);
  BOOST_TEST(has(rendered_hcl(off + "import {\nto = a_b.c[0]\nid = 1\n}\n", Object()),
                 "its target has no instances"));
}

BOOST_AUTO_TEST_CASE(a_block_that_guards_its_destruction_stays_valid, *needs_terraform()) {
  const Document doc = render_template(template_of(R"(
    variable "disk" { default = null }
    variable "path" { default = "" }
    resource "terraform_data" "a" {
      count            = var.disk == null ? 0 : 1
      input            = var.disk.size
      triggers_replace = file(var.path)
      lifecycle { prevent_destroy = true }
    }
    resource "terraform_data" "b" {
      for_each = toset(compact([var.path]))
      input    = terraform_data.a[0].id
      provisioner "local-exec" {
        when    = destroy
        command = "true"
      }
    })"),
                                       Object());
  BOOST_TEST(doc.size() == 2U);
  BOOST_TEST(check(doc).text() == "");
  const Verdict verdict = TerraformJudge::plan({{"main.tf.json", to_json(doc)}});
  BOOST_TEST(verdict.valid, verdict);
}

BOOST_AUTO_TEST_CASE(dynamic_blocks_become_plain_in_either_syntax) {
  const Document model = template_of(R"(
variable "rules" { type = map(object({ port = number, peers = optional(list(string), []) })) }
resource "a_b" "c" {
  outer {
    rule { port = 22 }
    dynamic "rule" {
      for_each = var.rules
      iterator = r
      content {
        port = r.value.port
        dynamic "peer" {
          for_each = r.value.peers
          content { id = "${r.key}-${peer.value}" }
        }
      }
    }
  }
})");
  const Object values{
      {"rules",
       {{"web", {{"port", 80}, {"peers", List{expr("u.v.id")}}}}, {"any", {{"port", nullptr}}}}}};
  const std::string expected = R"(resource "a_b" "c" {
  outer {
    rule {
      port = 22
    }

    rule {}

    rule {
      port = 80

      peer {
        id = "web-${u.v.id}"
      }
    }
  }
}
)";
  BOOST_TEST(to_hcl(render_template(model, values)) == expected);
  BOOST_TEST(to_hcl(render_template(*load(to_json(model)), values)) == expected);
}

BOOST_AUTO_TEST_CASE(for_each_stays_without_the_attributes_that_no_element_has) {
  BOOST_TEST(rendered_hcl(R"(
    variable "all" { type = map(object({ size = optional(number, 1), key = optional(string) })) }
    resource "a_b" "c" {
      for_each = var.all
      size     = each.value.size
      key      = each.value.key
    })",
                          {{"all", {{"a", Object()}}}}) == R"(resource "a_b" "c" {
  for_each = {
    a = {
      size = 1
    }
  }
  size = each.value.size
}
)");
}

BOOST_AUTO_TEST_CASE(what_every_instance_leaves_unset_is_gone) {
  const std::string model = R"(
variable "sites" {}
variable "notes" {}
resource "a_b" "each" {
  for_each = var.sites
  note     = try(each.value.note, null)
  port     = try(each.value.port, null)
  dynamic "tls" {
    for_each = try([each.value.tls], [])
    content { key = tls.value }
  }
  dynamic "log" {
    for_each = u.v.logs
    iterator = each
    content { note = try(each.value.note, null) }
  }
  dynamic "rule" {
    for_each = [each.value]
    content {
      note = try(rule.value.note, null)
      size = try(rule.value.size, null)
      dynamic "match" {
        for_each = try(rule.value.matches, [])
        content { path = match.value }
      }
    }
  }
}
resource "a_b" "counted" {
  count = length(var.notes)
  note  = var.notes[count.index] == "" ? null : var.notes[count.index]
}
)";
  const Object sites{{"a", {{"port", 80}}}, {"b", {{"size", 1}}}};
  BOOST_TEST(rendered_hcl(model, {{"sites", sites}, {"notes", List{"", ""}}}) ==
             R"(resource "a_b" "each" {
  for_each = {
    a = {
      port = 80
    }
    b = {
      size = 1
    }
  }
  port = try(each.value.port, null)

  dynamic "log" {
    for_each = u.v.logs
    iterator = each

    content {
      note = try(each.value.note, null)
    }
  }

  dynamic "rule" {
    for_each = [each.value]

    content {
      size = try(rule.value.size, null)
    }
  }
}

resource "a_b" "counted" {
  count = 2
}
)");
  const Object secure{{"a", {{"port", 80}}}, {"b", {{"tls", "k"}}}};
  const std::string text = rendered_hcl(model, {{"sites", secure}, {"notes", List{"", "x"}}});
  BOOST_TEST(has(text, "for_each = try([each.value.tls], [])"), text);
  BOOST_TEST(has(text, R"(note  = ["", "x"][count.index] == "")"), text);
}

BOOST_AUTO_TEST_CASE(a_validation_that_reads_a_secret_moves_to_it, *needs_terraform()) {
  const std::string model = R"(
variable "user" {
  default = null
  validation {
    condition     = var.user != "root" && (var.user == null) == (var.password == null)
    error_message = "Give a user and a password, or neither."
  }
}
variable "password" {
  sensitive = true
  default   = null
}
)";
  const std::string text = rendered_hcl(model, {{"user", "app"}});
  BOOST_TEST(text == R"(variable "password" {
  sensitive = true
  default   = null

  validation {
    condition     = false == (var.password == null)
    error_message = "Give a user and a password, or neither."
  }
}
)");
  BOOST_TEST(TerraformJudge::validate({{"main.tf", text}}).valid);
  BOOST_TEST(has(rendered_hcl(model, {{"user", "root"}}), "cannot fill var.user: the validation"));
  BOOST_TEST(has(rendered_hcl(model, {{"user", expr("u.v.name")}}), "cannot decide"));
}

BOOST_AUTO_TEST_CASE(a_value_that_count_selects_from_is_written_once) {
  const std::string model = R"(
    variable "rules" {}
    resource "a_b" "c" {
      count = length(var.rules)
      from  = var.rules[count.index].port
      to    = element(var.rules, count.index).port
    })";
  const Object rule{{"port", 80}};
  BOOST_TEST(has(rendered_hcl(model, {{"rules", List{rule}}}), "from  = 80\n  to    = 80\n"));
  const std::string text = rendered_hcl(model, {{"rules", List{rule, rule}}});
  for (const char* part :
       {"local.rules[count.index]", "element(local.rules,", "locals {\n  rules = ["})
    BOOST_TEST(has(text, part), text);
}

BOOST_AUTO_TEST_CASE(null_stays_where_it_is_a_value) {
  const std::string text = rendered_hcl(R"(
    variable "a" { type = string }
    module "m" {
      source = "./m"
      input  = var.a
    }
    output "o" { value = var.a }
    resource "a_b" "c" {
      gone = var.a
      own  = null
      tags = { member = var.a }
    })",
                                        {{"a", nullptr}});
  for (const char* line : {"input  = null", "value = null", "own = null", "member = null"})
    BOOST_TEST(has(text, line), text);
  BOOST_TEST(!has(text, "gone"));
}

BOOST_AUTO_TEST_CASE(a_local_value_stays_while_something_needs_it) {
  BOOST_TEST(rendered_hcl(R"(
    variable "a" {}
    locals {
      decided = "${var.a}-db"
      port    = 80
      open    = "${local.decided}-${u.v.id}"
      table   = [var.a]
      offered = var.a
    }
    output "o" { value = max(local.port, local.open, local.table[u.v.n]) })",
                          {{"a", "x"}}) == R"(locals {
  port    = 80
  open    = "x-db-${u.v.id}"
  table   = ["x"]
  offered = "x"
}

output "o" {
  value = max(local.port, local.open, local.table[u.v.n])
}
)");
}

BOOST_AUTO_TEST_CASE(local_values_may_form_long_chains_but_no_cycle) {
  Document model = Document().add(Variable("a"), Output("o").value(local("l3000")));
  for (int i = 3000; i > 0; --i)
    model.add(Locals().set("l" + std::to_string(i), local("l" + std::to_string(i - 1)) + 1));
  BOOST_TEST(render_template(Document(model).add(Locals().set("l0", var("a"))), {{"a", 1}})
                 .at("output.o")
                 .get("value")
                 .as_int() == 3001);
  BOOST_TEST(
      has(rendered_hcl("locals {\na = local.b\nb = local.a\n}", Object()), "closes a cycle"));
}

BOOST_AUTO_TEST_CASE(a_condition_goes_if_it_passes_and_throws_if_it_fails) {
  const std::string condition = " {\ncondition = var.a > 1\nerror_message = \"Not ${var.a}.\"\n}\n";
  const std::string model = "variable \"a\" {}\ncheck \"c\" {\nassert" + condition + "}\n";
  const std::string resource =
      "resource \"a_b\" \"c\" {\nlifecycle {\nprecondition" + condition + "}\n}\n";
  BOOST_TEST(rendered_hcl(model + resource, {{"a", 2}}) == "resource \"a_b\" \"c\" {}\n");
  BOOST_TEST(rendered_hcl(model + resource, {{"a", 1}}) ==
             "main.tf:11: cannot render a_b.c: a precondition fails: Not 1.");
  // Terraform only warns of this one.
  BOOST_TEST(has(rendered_hcl(model, {{"a", 1}}), "\"Not 1.\""));
}

BOOST_AUTO_TEST_CASE(values_behave_as_the_inputs_of_a_module) {
  const std::string model = R"(
    variable "a" {}
    variable "b" { default = 2 }
    variable "pin" {
      sensitive = true
      default   = "1234"
    }
    output "o" { value = [var.a, var.b, var.pin] })";
  BOOST_TEST(has(rendered_hcl(model, {{"a", 1}, {"b", std::optional<int>()}}), "[1, 2, var.pin]"));
  BOOST_TEST(rendered_hcl(model, {{"a", var("a")}}).starts_with("variable \"a\" {}"));
  BOOST_TEST(has(rendered_hcl(model, {{"a", 1}, {"pin", var("own")}}), "sensitive(var.own)"));
  BOOST_TEST(has(rendered_hcl(model, Object()), "no value and no default for var.a;"));
  BOOST_TEST(has(rendered_hcl(model, {{"a", 1}, {"pin", "5678"}}), "it is sensitive"));
  BOOST_TEST(has(rendered_hcl(model, {{"a", each::key}}), "only inside a block"));
  BOOST_TEST(has(rendered_hcl("variable \"a\" { type = list(object({})) }", {{"a", local("all")}}),
                 "call the template as a module"));
}

BOOST_AUTO_TEST_CASE(a_reference_in_a_value_means_the_block_of_the_caller) {
  const std::string model = R"(
    variable "hub" { type = string }
    resource "aws_vpc" "main" {}
    resource "a_b" "c" { ids = flatten([for id in [var.hub, "x"] : ["${aws_vpc.main.id}.", id]]) })";
  const Resource hub("aws_vpc", "main");
  BOOST_TEST(has(rendered_hcl(model, {{"hub", hub.attr("id")}}), "scope.outer"));
  Document doc = Document().add(hub);
  Scope scope(doc, "shop");
  scope.add(render_template(template_of(model), {{"hub", scope.outer(hub.attr("id"))}}));
  BOOST_TEST(has(to_hcl(doc), R"(ids = ["${aws_vpc.shop_main.id}.", aws_vpc.main.id, "${)"));
  BOOST_TEST(!has(check(doc, {.lint = true}).text(), "ambiguous-reference"));
}

BOOST_AUTO_TEST_CASE(a_message_shows_no_credential) {
  const std::string text =
      rendered_hcl("variable \"password\" {}\nlocals { a = { b = 1 }[var.password] }",
                   {{"password", "hunter2"}});
  BOOST_TEST(has(text, "Invalid index"));
  BOOST_TEST(!has(text, "hunter2"));
}

BOOST_AUTO_TEST_CASE(variables_may_stand_where_terraform_takes_only_constants) {
  const Document model = *load(R"({"variable": {"env": {}},
    "terraform": {"backend": {"local": {"path": "${lower(var.env)}.tfstate"}}},
    "resource": {"a_b": {"c": {"lifecycle": {"prevent_destroy": "${var.env == \"Prod\"}"}}}}})");
  const std::string expected =
      R"({"terraform":{"backend":{"local":{"path":"prod.tfstate"}}},)"
      R"("resource":{"a_b":{"c":{"lifecycle":{"prevent_destroy":true}}}}})";
  BOOST_TEST(to_json(render_template(model, {{"env", "Prod"}}), {.layout = Layout::compact}) ==
             expected);
}

BOOST_AUTO_TEST_CASE(the_pattern_of_templatestring_stays_a_reference) {
  const std::string text = rendered_hcl(R"(
    variable "a" {}
    output "known" { value = templatestring(var.a, { who = "you" }) }
    output "open" { value = templatestring(var.a, { who = u.v.id }) })",
                                        {{"a", "hi ${who}"}});
  for (const char* part :
       {"\"hi you\"", "templatestring(local.pattern,", "pattern = \"hi $${who}\""})
    BOOST_TEST(has(text, part), text);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace rendered_blocks_tests
