// SPDX-License-Identifier: BSL-1.0
#include "support/terraform.hpp"
#include "unit/features/templates/rendering.hpp"
#include <tfpp/check.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <optional>
#include <string>
#include <vector>

namespace rendered_blocks_tests {

using namespace tfpp;
using namespace tfpp_test;

bool has(const std::string& text, const std::string& part) { return text.contains(part); }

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
resource "a_b" "each" {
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
  depends_on = [a_b.off, a_b.each, u.v]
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

BOOST_AUTO_TEST_CASE(a_module_call_without_instances_stays) {
  for (const std::string repetition :
       {"count = var.on ? 1 : 0", "for_each = var.on ? { a = 1 } : {}",
        "for_each = var.on ? a_b.c.names : []"}) {
    const Document doc = render_template(
        template_of("variable \"on\" {}\nmodule \"m\" {\nsource = \"./m\"\n" + repetition + "\n}"),
        {{"on", false}});
    BOOST_TEST(doc.blocks("module").size() == 1U, repetition);
    BOOST_TEST(!has(to_hcl(doc), "for_each = []"), repetition);
  }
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
  const Document model = load(R"({"variable": {"env": {}},
    "terraform": {"backend": {"local": {"path": "${lower(var.env)}.tfstate"}}},
    "resource": {"a_b": {"c": {"lifecycle": {"prevent_destroy": "${var.env == \"Prod\"}"}}}}})")
                             .partial();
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

constexpr const char* reads_vpc = R"(
variable "id" { type = string }
data "aws_vpc" "given" { id = var.id }
)";

BOOST_AUTO_TEST_CASE(a_data_source_gets_a_resource_through_a_local_value) {
  const std::string expected = R"(data "aws_vpc" "given" {
  id = local.hub_id_for_aws_vpc_given
}

locals {
  hub_id_for_aws_vpc_given = aws_vpc.hub.id
}
)";
  const Object values{{"id", expr("aws_vpc.hub.id")}};
  BOOST_TEST(rendered_hcl(reads_vpc, values) == expected);
  Document filled = template_of(reads_vpc);
  fill_variables(filled, values);
  BOOST_TEST(to_hcl(filled) == expected);
  for (const char* other : {"local.id", "module.net.id", "data.a_b.c.id"})
    BOOST_TEST(!has(rendered_hcl(reads_vpc, {{"id", expr(other)}}), "locals"));
}

BOOST_AUTO_TEST_CASE(a_data_source_keeps_its_own_references_and_gains_none) {
  const Document model = template_of(R"(
    variable "id" {}
    variable "all" {}
    variable "after" {}
    locals { grants = [for a in ["x"] : "${a}${var.id}${a_b.logs.arn}"] }
    data "a_b" "c" {
      for_each   = var.all
      own        = [u.v.id, var.after]
      first      = try(var.all[0].id, null)
      depends_on = [var.after]
      dynamic "rule" {
        for_each = local.grants
        content { on = rule.value }
      }
    }
    ephemeral "a_b" "e" { id = var.id }
    check "c" {
      data "a_b" "d" {
        filter { id = var.id }
      }
      assert {
        condition     = data.a_b.d.id == var.id
        error_message = "No."
      }
    })");
  const Object values{{"id", expr("x.y[0].id")}, {"all", expr("x.z")}, {"after", expr("u.w.id")}};
  for (const Document& form : {model, *load(to_json(model))}) {
    const std::string text = to_hcl(render_template(form, values));
    for (const char* part :
         {"= local.z_for_a_b_c\n", "[u.v.id, u.w.id]", "try(local.z_for_a_b_c[0].id, null)",
          "[u.w]", "\"x${local.y_for_a_b_c[0].id}${local.logs_for_a_b_c.arn}\"",
          "id = local.y_0_id_for_a_b_e", "id = local.y_0_id_for_a_b_d", "== x.y[0].id"})
      BOOST_TEST(has(text, part), part << " is not in " << text);
  }
}

BOOST_AUTO_TEST_CASE(the_local_values_of_a_data_source_follow_its_name) {
  const Document model = template_of(reads_vpc);
  const Resource hub("aws_vpc", "hub");
  Document doc = Document().add(hub);
  for (const std::string name : {"a", "b"}) {
    Document part = render_template(model, {{"id", hub.attr("id")}});
    part.rename("data.aws_vpc.given", "data.aws_vpc." + name);
    doc.add(part);
  }
  Scope scope(doc, "app");
  scope.add(render_template(Document(model).add(hub), {{"id", scope.outer(hub.attr("id"))}}));
  const std::string text = to_hcl(doc);
  for (const std::string name :
       {"hub_id_for_aws_vpc_a", "hub_id_for_aws_vpc_b", "app_hub_id_for_aws_vpc_given"}) {
    BOOST_TEST(has(text, "id = local." + name), text);
    BOOST_TEST(has(text, name + " = aws_vpc.hub.id"), text);
  }
  Scope(doc, "own")
      .add(render_template(template_of(R"(
    variable "all" {}
    resource "aws_vpc" "hub" {}
    locals { ids = [for n in var.all : aws_vpc.hub.id] }
    data "a_b" "c" {
      dynamic "rule" {
        for_each = local.ids
        content { id = rule.value }
      }
    })"),
                           {{"all", List{1}}}));
  BOOST_TEST(has(to_hcl(doc), "own_hub_id_for_a_b_c = aws_vpc.own_hub.id"));
  const std::string findings = check(doc, {.lint = true}).text();
  BOOST_TEST(!has(findings, "ambiguous-reference"), findings);
}

BOOST_AUTO_TEST_CASE(erasing_a_data_source_erases_its_local_values) {
  Document part = render_template(template_of(reads_vpc), {{"id", expr("aws_vpc.hub.id")}});
  BOOST_TEST(part.locals().size() == 1U);
  BOOST_TEST(part.erase("data.aws_vpc.given").locals().empty());
}

BOOST_AUTO_TEST_CASE(a_variable_may_name_a_provider) {
  const std::string model = R"(
    variable "p" { type = string }
    variable "all" {}
    variable "key" { default = "eu" }
    resource "aws_sqs_queue" "a" { provider = var.p }
    data "aws_vpc" "b" { provider = var.all[var.key] }
    module "m" {
      source    = "./m"
      providers = { aws = var.p }
    })";
  for (const Value& name : {Value("aws.west"), Value(expr("aws.west"))}) {
    const Object values{{"p", name}, {"all", {{"eu", name}}}, {"key", "eu"}};
    Document filled = template_of(model);
    fill_variables(filled, values);
    for (const Document& doc : {filled, render_template(template_of(model), values),
                                render_template(*load(to_json(template_of(model))), values)}) {
      BOOST_TEST(to_json(doc, {.layout = Layout::compact}) ==
                 R"({"resource":{"aws_sqs_queue":{"a":{"provider":"aws.west"}}},)"
                 R"("data":{"aws_vpc":{"b":{"provider":"aws.west"}}},)"
                 R"("module":{"m":{"source":"./m","providers":{"aws":"aws.west"}}}})");
    }
  }
  const std::string one = "variable \"p\" {}\nresource \"a_b\" \"c\" { provider = var.p }";
  BOOST_TEST(rendered_hcl(one, {{"p", nullptr}}) == "resource \"a_b\" \"c\" {}\n");
  for (const Value& wrong : {Value(1), Value("a b"), Value(local("p")), Value(expr("a.b.id"))})
    BOOST_TEST(has(rendered_hcl(one, {{"p", wrong}}), "needs the name of a provider"));
  Document doc;
  Scope scope(doc, "s");
  scope.add(render_template(template_of(one), {{"p", scope.outer(expr("a.west"))}}));
  BOOST_TEST(has(to_hcl(doc), "provider = a.west\n"));
}

BOOST_AUTO_TEST_CASE(a_removed_variable_never_stays_in_the_result) {
  for (const std::string block :
       {"resource \"a_b\" \"c\" {\nlifecycle { ignore_changes = [var.p] }\n}",
        "module \"m\" {\nsource = \"./m\"\nproviders = { var.p = aws }\n}"}) {
    const std::string model = "variable \"p\" {}\n" + block;
    BOOST_TEST(has(rendered_hcl(model, {{"p", "x"}}), "takes no variable"));
    Document doc = template_of(model);
    BOOST_CHECK_THROW(fill_variables(doc, {{"p", "x"}}), Error);
  }
  BOOST_TEST(has(rendered_hcl("variable \"p\" {}\nmoved {\nfrom = var.p\nto = a.b\n}", {{"p", 1}}),
                 "main.tf:2: cannot render"));
}

constexpr const char* dynamic_meta_blocks = R"(
variable "on" {}
variable "n" { default = 1 }
resource "terraform_data" "off" { count = 0 }
resource "terraform_data" "b" {}
resource "terraform_data" "a" {
  count = var.n
  lifecycle { create_before_destroy = true }
  dynamic "lifecycle" {
    for_each = var.on ? ["triggers_replace"] : []
    content {
      ignore_changes       = [input, lifecycle.value]
      replace_triggered_by = [terraform_data.off[0].id, terraform_data.b.id]
      prevent_destroy      = var.on
      precondition {
        condition     = var.on
        error_message = "Passes."
      }
      dynamic "postcondition" {
        for_each = ["x"]
        content {
          condition     = self.id != postcondition.value
          error_message = "No."
        }
      }
    }
  }
  dynamic "provisioner" {
    for_each = var.on ? ["echo"] : []
    labels   = ["local-exec"]
    content {
      when    = destroy
      command = "${provisioner.value} ${count.index}"
    }
  }
  dynamic "connection" {
    for_each = var.on ? [1] : []
    content { host = self.id }
  }
})";

BOOST_AUTO_TEST_CASE(dynamic_blocks_of_terraform_itself_become_plain) {
  const Document expected = template_of(R"(
resource "terraform_data" "b" {}
resource "terraform_data" "a" {
  count = 1
  lifecycle {
    create_before_destroy = true
    ignore_changes        = [input, triggers_replace]
    replace_triggered_by  = [terraform_data.b.id]
    prevent_destroy       = true
    postcondition {
      condition     = self.id != "x"
      error_message = "No."
    }
  }
  provisioner "local-exec" {
    when    = destroy
    command = "echo ${count.index}"
  }
  connection { host = self.id }
})");
  const Document model = template_of(dynamic_meta_blocks);
  for (const Document& form : {model, *load(to_json(model))}) {
    const Document result = render_template(form, {{"on", true}});
    BOOST_TEST(to_hcl(result) == to_hcl(expected));
    BOOST_TEST(to_json(result) == to_json(expected));
  }
  BOOST_TEST(!has(rendered_hcl(dynamic_meta_blocks, {{"on", false}}), "ignore_changes"));
  BOOST_TEST(has(rendered_hcl(dynamic_meta_blocks, {{"on", true}, {"n", 0}}), "prevent_destroy"));
  BOOST_TEST(!has(rendered_hcl(dynamic_meta_blocks, {{"on", false}, {"n", 0}}), "\"a\""));
  BOOST_TEST(has(rendered_hcl(dynamic_meta_blocks, {{"on", var("on")}}),
                 "main.tf:10: cannot render terraform_data.a: Terraform does not allow dynamic"));
}

BOOST_AUTO_TEST_CASE(a_generated_lifecycle_holds_only_what_terraform_accepts) {
  const auto rendered = [](const std::string& content, const ValueView& value) {
    return rendered_hcl(
        "variable \"v\" {}\nresource \"a_b\" \"c\" {\nlifecycle { prevent_destroy = true }\n"
        "dynamic \"lifecycle\" {\nfor_each = [1]\ncontent {\n" +
            content + "\n}\n}\n}",
        {{"v", value}});
  };
  BOOST_TEST(has(rendered("ignore_changes = all", 1), "ignore_changes  = all\n"));
  BOOST_TEST(has(rendered("# Why.\nignore_changes = all", 1), "# Why.\n"));
  BOOST_TEST(has(rendered("ignore_changes = var.v", List{"a", "b"}), "= [a, b]\n"));
  BOOST_TEST(has(rendered("ignore_changes = var.v ? [a] : []", true), "= [a]\n"));
  BOOST_TEST(has(rendered("ignore_changes = [tags[var.v]]", "k"), "= [tags[\"k\"]]\n"));
  BOOST_TEST(has(rendered("ignore_changes = var.v", var("v")), "does not evaluate"));
  BOOST_TEST(has(rendered("create_before_destroy = var.v", var("v")), "must be true or false"));
  BOOST_TEST(has(rendered("prevent_destroy = true", 1), "two lifecycle blocks set"));
  BOOST_TEST(has(rendered("typo = 1", 1), "cannot render a_b.c"));
}

BOOST_AUTO_TEST_CASE(nested_dynamic_blocks_are_counted_before_they_are_generated) {
  const auto nested = [](const std::string& innermost) {
    return "variable \"v\" {}\nresource \"a_b\" \"c\" {\nouter {\n"
           "dynamic \"a\" {\nfor_each = var.v\ncontent {\ninner {\n"
           "dynamic \"b\" {\nfor_each = var.v\ncontent {\n"
           "dynamic \"c\" {\nfor_each = " +
           innermost + "\ncontent { p = 1 }\n}\n}\n}\n}\n}\n}\n}\n}";
  };
  const Object many{{"v", std::vector<int>(1000)}};
  for (const char* innermost : {"var.v", "b.key >= 0 ? var.v : var.v"}) {
    BOOST_TEST(rendered_hcl(nested(innermost), many)
                   .starts_with("main.tf:4: cannot render a_b.c: nested dynamic blocks would "
                                "generate more than 2,000,000 blocks;"));
  }
  const Document json = *load(to_json(template_of(nested("var.v"))));
  BOOST_CHECK_THROW(static_cast<void>(render_template(json, many)), Error);
  BOOST_TEST(has(rendered_hcl(nested("var.v"), {{"v", List{1, 2}}}), "p = 1"));
}

BOOST_AUTO_TEST_CASE(a_list_for_a_primitive_type_is_an_error) {
  for (const std::string type : {"string", "number", "bool", "list(string)", "tuple([bool])"}) {
    Document model = template_of("variable \"v\" { type = " + type + " }");
    const Object values{{"v", List{List{"a"}, List{"b"}}}};
    BOOST_CHECK_THROW((void)render_template(model, values), Error);
    BOOST_CHECK_THROW(fill_variables(model, values), Error);
  }
}

BOOST_AUTO_TEST_CASE(a_string_for_a_dynamic_block_is_left_to_terraform_like_a_number) {
  const std::string model = R"(
    variable "ports" {}
    resource "aws_security_group" "web" {
      for_each = aws_vpc.all
      dynamic "ingress" {
        for_each = var.ports
        content { from_port = ingress.value }
      }
    })";
  std::string expected = rendered_hcl(model, {{"ports", 80}});
  expected.replace(expected.find("80"), 2, "\"80\"");
  BOOST_TEST(rendered_hcl(model, {{"ports", "80"}}) == expected);
}

BOOST_AUTO_TEST_CASE(an_unknown_block_named_locals_is_rendered_once) {
  const Document model = load("locals {\n  a = 1\n}\n", {.name = "a.tftest.hcl"}).partial();
  BOOST_TEST(render_template(model, Object()).size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace rendered_blocks_tests
