// SPDX-License-Identifier: BSL-1.0
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"
#include "unit/features/templates/rendering.hpp"

#include <boost/json/serialize.hpp>
#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace rendered_expressions_tests {

using namespace tfpp;
using namespace tfpp_test;

constexpr const char* declarations = R"(
variable "on" { type = bool }
variable "name" { type = string }
variable "none" { type = string }
variable "id" { type = string }
variable "ids" { type = list(string) }
variable "zones" { type = set(string) }
variable "empty" { type = list(string) }
variable "tags" { type = map(string) }
variable "rules" { type = list(object({ port = optional(number, 80), from = string })) }
variable "pin" { sensitive = true }
resource "a_b" "off" { count = var.on ? 0 : 1 }
resource "a_b" "two" { count = var.on ? 2 : 0 }
resource "a_b" "each" { for_each = var.zones }
)";

/// Returns what remains of the value of an argument, without the block's indentation.
std::string rest_of(const std::string& expression, const std::string& type = "a_b",
                    const std::string& argument = "x") {
  const std::string start = "\"r\" {\n  " + argument + " = ";
  std::string text =
      rendered_hcl(declarations + ("resource \"" + type + "\" " + start + expression + "\n}\n"),
                   {{"on", true},
                    {"name", "jobs"},
                    {"none", nullptr},
                    {"id", expr("c.d.id")},
                    {"ids", expr("c.e[*].id")},
                    {"zones", List{"b", "a"}},
                    {"empty", List<>()},
                    {"tags", {{"Team", "shop"}, {"Env", 1}}},
                    {"rules", List{Object{{"from", expr("c.d.id")}}}}});
  const std::size_t begin = text.find(start);
  if (begin == std::string::npos) return text;
  text.erase(0, begin + start.size());
  text.erase(text.find("\n}\n"));
  for (std::size_t at = 0; (at = text.find("\n  ", at)) != std::string::npos;) text.erase(++at, 2);
  return text;
}

BOOST_AUTO_TEST_SUITE(rendered_expressions)

BOOST_AUTO_TEST_CASE(what_the_values_decide_becomes_its_value) {
  BOOST_TEST(rest_of(R"(!var.on ? null : var.on ? "${var.name}.fifo" : var.name)") ==
             R"("jobs.fifo")");
  BOOST_TEST(rest_of("max(60 * 60, length(var.name), u.v.n)") == "max(60 * 60, 4, u.v.n)");
  BOOST_TEST(rest_of(R"("${upper(var.name)}-${var.id}")") == R"("JOBS-${c.d.id}")");
  BOOST_TEST(rest_of("u.v[var.name].id") == R"(u.v["jobs"].id)");
  BOOST_TEST(rest_of("var.rules[0].from") == "c.d.id");
  BOOST_TEST(rest_of("var.rules[*].from") == "[c.d.id]");
  BOOST_TEST(rest_of("var.ids") == "c.e[*].id");
}

BOOST_AUTO_TEST_CASE(a_branch_gets_the_parentheses_that_it_needs_and_no_others) {
  BOOST_TEST(rest_of("(var.on ? u.v.a + 1 : 0) * 2") == "(u.v.a + 1) * 2");
  BOOST_TEST(rest_of("max(((var.on ? u.v.a : 0)))") == "max(u.v.a)");
  BOOST_TEST(rest_of("(var.on ? u.v[*].a : [])[0]") == "(u.v[*].a)[0]");
  BOOST_TEST(rest_of("(var.on && u.v.ready) ? 1 : 2") == "u.v.ready ? 1 : 2");
  BOOST_TEST(rest_of("( /* why */ u.v.a) + length(var.name)") == "(/* why */ u.v.a) + 4");
}

BOOST_AUTO_TEST_CASE(a_test_for_instances_goes_if_the_branch_keeps_the_dependency) {
  BOOST_TEST(rest_of("length(a_b.two) > 0 ? a_b.two[0].id : null") == "a_b.two[0].id");
  BOOST_TEST(rest_of("var.on && length(a_b.two) == 0 ? 1 : a_b.two[1].id") == "a_b.two[1].id");
  BOOST_TEST(rest_of(R"(length(a_b.each) == 2 ? a_b.each["a"].id : 1)") == R"(a_b.each["a"].id)");
  for (const char* stays :
       {"length(a_b.two) > 0 ? u.v.id : null", "length(a_b.two) > 2 ? a_b.two[2].id : null",
        "length(a_b.two[0].ids) > 0 ? a_b.two[0].id : null", "length(u.v) > 0 ? u.v[0].id : null",
        "length(a_b.two) > u.v.n ? a_b.two[0].id : null", "length(a_b.two)"})
    BOOST_TEST(rest_of(stays) == stays);
}

BOOST_AUTO_TEST_CASE(the_last_interpolation_of_a_string_stays_a_string) {
  const auto text = [](const std::string& part) {
    return "\"${" + part + R"(}${var.on ? "" : "-"}")";
  };
  for (const std::string& value :
       {"[for x in var.ids : " + text("x") + "]", text("var.id"), text("var.ids[0]"), text("u.v.a"),
        text("element(var.ids, 0)"), text("u.v.on ? var.id : var.ids[0]")}) {
    const std::string rest = rest_of("jsonencode(" + value + ")");
    BOOST_TEST(rest.contains("tostring("), value << " became " << rest);
  }
  BOOST_TEST(rest_of("jsonencode(" + text("lower(u.v.a)") + ")") == "jsonencode(lower(u.v.a))");
  BOOST_TEST(rest_of(text("var.id")) == "c.d.id");
}

// This would not end if each level printed its content twice.
BOOST_AUTO_TEST_CASE(nested_strings_with_one_interpolation_are_printed_once) {
  std::string nested = "u.v.a";
  std::string expected = nested;
  for (int depth = 0; depth < 40; ++depth) {
    nested.insert(0, "\"${lower(").append(R"()}${var.on ? "" : "-"}")");
    expected.insert(0, "lower(").append(")");
  }
  std::string rest = rest_of(nested);
  std::erase_if(rest, [](char c) { return c == ' ' || c == '\n' || c == ','; });
  BOOST_TEST(rest == expected);
}

BOOST_AUTO_TEST_CASE(a_branch_has_the_type_that_it_shares_with_the_other) {
  BOOST_TEST(rest_of(R"(var.on ? 1 : "a")") == R"("1")");
  BOOST_TEST(rest_of(R"(jsonencode(var.on ? [1, "a"] : []))") == R"(jsonencode(["1", "a"]))");
  BOOST_TEST(rest_of(R"(jsonencode(var.on ? u.v.a + 1 : "a"))") ==
             "jsonencode(tostring(u.v.a + 1))");
  BOOST_TEST(rest_of("jsonencode(var.on ? [1, u.v.a] : [])") == "jsonencode(tolist([1, u.v.a]))");
}

BOOST_AUTO_TEST_CASE(a_type_is_written_only_where_it_matters) {
  BOOST_TEST(rest_of("var.empty") == "[]");
  BOOST_TEST(rest_of("u.v.on ? var.empty : u.v.list") == "u.v.on ? [] : u.v.list");
  BOOST_TEST(rest_of("var.empty == []") == "false");
  BOOST_TEST(rest_of("u.v.list == sort(var.zones)") == R"(u.v.list == tolist(["a", "b"]))");
  BOOST_TEST(rest_of("jsonencode(u.v.on ? var.none : 1)") ==
             "jsonencode(u.v.on ? tostring(null) : 1)");
  BOOST_TEST(rest_of("sort(var.zones)", "terraform_data", "triggers_replace") ==
             R"(tolist(["a", "b"]))");
}

BOOST_AUTO_TEST_CASE(a_call_loses_the_arguments_that_do_nothing) {
  BOOST_TEST(rest_of("merge(u.v.tags, var.on ? {} : var.tags)") == "u.v.tags");
  // Terraform crashes if the only argument is a null object.
  BOOST_TEST(rest_of("merge(u.v.on ? { a = 1 } : null, var.on ? {} : var.tags)") ==
             "merge({}, u.v.on ? { a = 1 } : null)");
  BOOST_TEST(rest_of("concat(var.empty, u.v[*].id, a_b.off[*].id)") == "u.v[*].id");
  BOOST_TEST(rest_of("concat([u.v.id], [var.name])") == R"([u.v.id, "jobs"])");
  BOOST_TEST(rest_of("coalesce(var.none, u.v.id, var.name, u.w.id)") ==
             R"(coalesce(u.v.id, "jobs"))");
  BOOST_TEST(rest_of("try(coalesce(var.none, u.v.id), 1)") == "try(coalesce(u.v.id), 1)");
  BOOST_TEST(rest_of("try(a_b.off[0].id, u.v[0].id, null)") == "try(u.v[0].id, null)");
  BOOST_TEST(rest_of("try(var.empty[u.v.n], element(var.empty, u.v.n), 1)") == "1");
  BOOST_TEST(rest_of("try(var.tags.Other, var.id, 1)") == "c.d.id");
  BOOST_TEST(rest_of(R"(lookup(var.tags, "Other", u.v.id))") == "u.v.id");
}

BOOST_AUTO_TEST_CASE(merge_stays_where_null_would_differ_from_an_empty_map) {
  const std::string merge = "merge(u.v.tags, var.on ? {} : var.tags)";
  BOOST_TEST(rest_of("jsonencode(" + merge + ")") == "jsonencode(merge({}, u.v.tags))");
  BOOST_TEST(rest_of("keys(" + merge + ")") == "keys(merge({}, u.v.tags))");
  BOOST_TEST(rest_of("{ a = " + merge + " }") == "{\n  a = merge({}, u.v.tags)\n}");
  const auto keeps_merge = [](const std::string& use) {
    const std::string text = rendered_hcl(R"(variable "extra" { default = {} }
      locals { tags = merge(var.extra, u.v.tags) }
      resource "a_b" "first" { tags = local.tags }
      )" + use,
                                          Object());
    return text.contains("merge(");
  };
  BOOST_TEST(!keeps_merge(""));
  BOOST_TEST(keeps_merge(R"(resource "a_b" "r" { x = lookup(local.tags, "a", 1) })"));
  BOOST_TEST(keeps_merge(R"(output "o" { value = local.tags })"));
  BOOST_TEST(keeps_merge(R"(module "m" {
    source = "./m"
    tags   = local.tags
  })"));
}

BOOST_AUTO_TEST_CASE(a_removed_part_converts_a_reference_where_that_matters) {
  BOOST_TEST(rest_of("(var.on ? u.v.set : var.empty)[0]") == "tolist(u.v.set)[0]");
  BOOST_TEST(rest_of("coalesce(var.on ? null : var.empty, u.v.set)[0]") == "tolist(u.v.set)[0]");
  BOOST_TEST(rest_of("var.on ? [for s in u.v.l : s] : toset([])") == "toset([for s in u.v.l : s])");
  BOOST_TEST(rest_of(R"(jsonencode(var.on ? u.v.port : ""))") == "jsonencode(tostring(u.v.port))");
  BOOST_TEST(rest_of("jsonencode(var.on ? u.v.ports : var.empty)") ==
             R"(jsonencode(true ? u.v.ports : tolist([""])))");
  BOOST_TEST(rest_of("jsonencode(concat(sort(var.zones), u.v.ports))") ==
             R"(jsonencode(concat(tolist(["a", "b"]), u.v.ports)))");
}

BOOST_AUTO_TEST_CASE(a_removed_part_leaves_no_trace_where_its_type_changes_nothing) {
  for (const char* removed : {R"("")", "var.empty", "var.zones", "var.tags", "[]"})
    BOOST_TEST(rest_of("var.on ? u.v.x : " + std::string(removed)) == "u.v.x");
  BOOST_TEST(rest_of(R"(jsonencode(var.on ? u.v[0].arn : ""))") == "jsonencode(u.v[0].arn)");
  BOOST_TEST(rest_of("jsonencode(concat(var.empty, u.v[*].x))") == "jsonencode(u.v[*].x)");
  BOOST_TEST(rest_of("toset(var.on ? u.v.x : var.empty)") == "toset(u.v.x)");
  BOOST_TEST(rest_of("[for s in (var.on ? u.v.x : var.empty) : s]") == "[for s in u.v.x : s]");
  BOOST_TEST(rest_of("(var.on ? u.v.x : var.zones)[0]") == "u.v.x[0]");
}

BOOST_AUTO_TEST_CASE(terraform_finds_the_same_values_without_the_removed_parts,
                     *needs_terraform()) {
  std::string text = R"(
    variable "on" { default = true }
    variable "extra" { default = {} }
    resource "terraform_data" "a" {
      input = {
        set = toset(["b", "a"]), ports = tolist([10, 2]), port_set = toset([10, 2]), port = 5
        tuple = ["b", "a", "b"], names = tolist(["b", "a", "b"]), map = tomap({ a = 1 })
        null = null, null_object = true ? null : { a = 1 }, on = true
        rules = toset([{ port = 1, hosts = toset(["a"]) }])
      }
    }
    locals {
      a     = terraform_data.a.input
      ports = [local.a.port]
    }
  )";
  for (const char* variable :
       {"empty list(string) []", "strings list(string) [\"a\"]", "numbers list(number) [1]",
        "no_list list(string) null", "no_string string null", "zones set(string) []",
        "tags map(string) {}", "rules list(object({port=string,hosts=list(string)})) []"}) {
    const std::string words = variable;
    const std::size_t type = words.find(' ');
    const std::size_t value = words.rfind(' ');
    text += "variable \"" + words.substr(0, type) +
            "\" {\ntype =" + words.substr(type, value - type) +
            "\ndefault =" + words.substr(value) + "\n}\n";
  }
  const std::vector<std::string> cases = {
      "merge(var.extra, local.a.null)",
      "merge(var.extra, local.a.null_object)",
      "try((var.on ? local.a.set : var.empty)[0], 0)",
      "try(coalesce(var.no_list, local.a.set)[0], 0)",
      "try(coalesce(local.a.set, var.strings)[0], 0)",
      "try((local.a.on ? local.a.set : var.empty)[0], 0)",
      "try((local.a.on ? local.a.set : var.strings)[0], 0)",
      "try((var.on ? toset(local.a.names) : var.empty)[0], 0)",
      "try((var.on ? local.a.rules : var.rules)[0].hosts[0], 0)",
      "[for k, v in (var.on ? local.a.set : var.empty) : k]",
      "var.on ? [for s in local.a.names : s] : toset([])",
      "var.on ? [for s in local.a.ports : s] : var.zones",
      "join(\",\", var.on ? local.a.tuple : var.zones)",
      "var.on ? local.a.names : var.zones",
      "var.on ? local.a.port_set : var.empty",
      "var.on ? local.a.ports : [\"a\"]",
      "var.on ? local.a.map : var.tags",
      "var.on ? local.a.rules : var.rules",
      "var.on ? local.a.port : \"\"",
      "var.on ? [local.a.port] : var.empty",
      "var.on ? { a = local.a.port } : { a = \"\" }",
      "var.on ? local.ports : var.strings",
      "[for p in (var.on ? local.ports : var.strings) : p]",
      "local.a.on ? local.a.port : var.no_string",
      "coalesce(var.no_string, local.a.port)",
      "coalesce(var.no_string, local.a.null, local.a.port)",
      "coalesce(var.no_list, [local.a.port])",
      "coalescelist(var.empty, local.a.ports)",
      "concat(var.strings, local.a.ports)",
      "concat(var.strings, var.strings, local.a.ports)",
      "concat(var.numbers, local.a.names)",
      "concat(var.empty, local.a.ports)",
      "concat(var.empty, local.ports)",
      "concat(var.on ? [] : [], local.a.ports, local.a.names)",
  };
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const std::string name = "c" + std::to_string(i);
    text += "locals {\n" + name + " = " + cases[i] + "\n}\n";
    text += detail::joined({"output \"", name, "\" { value = local.", name, " }\n"});
  }
  const auto expected = TerraformJudge::outputs({{"main.tf", text}});
  const auto actual = TerraformJudge::outputs({{"main.tf", rendered_hcl(text, Object())}});
  for (std::size_t i = 0; i < cases.size(); ++i) {
    const std::string name = "c" + std::to_string(i);
    BOOST_TEST_INFO(cases[i]);
    BOOST_TEST(serialize(actual.at(name)) == serialize(expected.at(name)));
  }
}

BOOST_AUTO_TEST_CASE(what_only_terraform_can_decide_stays) {
  BOOST_TEST(rest_of("try(coalesce(var.name, u.v[0].id), 1)") ==
             R"(try(coalesce("jobs", u.v[0].id), 1))");
  BOOST_TEST(rest_of("can([var.name, u.v[0].id][0])") == R"(can(["jobs", u.v[0].id][0]))");
  BOOST_TEST(
      rest_of("length(merge(u.v.on ? { a = var.name } : null, { b = 1 }))").starts_with("length("));
}

BOOST_AUTO_TEST_CASE(a_loop_over_the_values_is_written_out) {
  BOOST_TEST(rest_of(R"([for z in var.zones : u.v[z].id if z != "b"])") == R"([u.v["a"].id])");
  BOOST_TEST(rest_of(R"("%{for z in var.zones}${u.v[z].id},%{endfor}")") ==
             R"("${u.v["a"].id},${u.v["b"].id},")");
  BOOST_TEST(rest_of("[for x in u.v : x.id if var.on]") == "[for x in u.v : x.id]");
  BOOST_TEST(rest_of("[for x in u.v : x.id if !var.on]") == "[]");
  BOOST_TEST(rest_of("[for x in [1, 2] : x * 2]") == "[for x in [1, 2] : x * 2]");
  BOOST_TEST(rest_of("[for var in u.v : var.name]") == "[for var in u.v : var.name]");
  BOOST_TEST(rest_of("[for c in u.v : var.id]").find("would capture c.d") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(members_keep_their_order_and_comments) {
  BOOST_TEST(rest_of(R"(merge(var.tags, {
    # Billing reads this.
    Name = var.name
    Id   = u.v.id # for the dashboard
  }))") == R"({
  Team = "shop"
  Env  = "1"
  # Billing reads this.
  Name = "jobs"
  Id   = u.v.id # for the dashboard
})");
}

BOOST_AUTO_TEST_CASE(joined_members_keep_their_lines) {
  BOOST_TEST(rest_of("merge({\nA = 1\n}, var.on ? { B = 2 } : {}, u.v.tags)") ==
             "merge({\n  A = 1\n  B = 2\n}, u.v.tags)");
  BOOST_TEST(rest_of("merge({ A = 1 }, var.on ? { B = 2 } : {}, u.v.tags)") ==
             "merge({ A = 1, B = 2 }, u.v.tags)");
}

BOOST_AUTO_TEST_CASE(jsonencode_stays_a_call_with_its_lines) {
  BOOST_TEST(rest_of(R"(var.on ? jsonencode({
    "Version" : 1, # fixed

    Name = upper(var.name)
  }) : null)") == R"(jsonencode({
  "Version" : 1, # fixed

  Name = "JOBS"
}))");
}

BOOST_AUTO_TEST_CASE(a_heredoc_stays_one) {
  const std::string heredoc =
      "<<E\n%{ for z in var.zones ~}\nzone ${z}\n%{ endfor ~}\n%{ if !var.on ~}\noff\n%{ endif "
      "~}\n  E\n";
  BOOST_TEST(rest_of(heredoc) == "<<-EOT\n  zone a\n  zone b\nEOT");
  BOOST_TEST(rest_of("base64encode(" + heredoc + ")") ==
             "base64encode(<<-EOT\n  zone a\n  zone b\nEOT\n)");
}

BOOST_AUTO_TEST_CASE(text_stays_text) {
  BOOST_TEST(rest_of(R"("${var.on ? "$" : ""}{a}${u.v.id}")") == R"("$${a}${u.v.id}")");
  BOOST_TEST(rest_of(R"("${var.on ? "$" : ""}${u.v.id}")") == R"("${"$"}${u.v.id}")");
}

BOOST_AUTO_TEST_CASE(files_the_clock_and_secrets_are_left_to_terraform) {
  BOOST_TEST(rest_of("file(var.name)") == R"(file("jobs"))");
  BOOST_TEST(rest_of("var.on ? timestamp() : null") == "timestamp()");
  BOOST_TEST(rest_of("upper(sensitive(var.name))") == R"(upper(sensitive("jobs")))");
  BOOST_TEST(rest_of("var.on ? var.name : var.pin") == R"(sensitive("jobs"))");
  BOOST_TEST(rest_of("try(function_of_tomorrow(var.name), 1)") ==
             R"(try(function_of_tomorrow("jobs"), 1))");
}

BOOST_AUTO_TEST_CASE(linked_libraries_change_no_byte, *needs_linked_libraries()) {
  BOOST_TEST(rest_of("md5(var.name)") == R"(md5("jobs"))");
  BOOST_TEST(rest_of(R"(try(regex("[0-9]", var.name), 1))") == R"(try(regex("[0-9]", "jobs"), 1))");
  BOOST_TEST(rest_of("length(var.name) / 3") == "4 / 3");
}

BOOST_AUTO_TEST_CASE(a_type_keeps_a_keyword_that_also_names_an_iterator) {
  BOOST_TEST(rest_of("[for number in [var.name] : convert(u.v[number], number)]") ==
             R"([convert(u.v["jobs"], number)])");
  BOOST_TEST(rest_of("[for string in [var.name] : convert(u.v[string], list(string))]") ==
             R"([convert(u.v["jobs"], list(string))])");
  BOOST_TEST(rest_of("[for bool in u.v.all : convert([bool, var.on], set(bool))]") ==
             "[for bool in u.v.all : convert([bool, true], set(bool))]");
  BOOST_TEST(rest_of("[for string in [var.on] : convert(string, string)]") == R"(["true"])");
}

BOOST_AUTO_TEST_CASE(a_certain_failure_names_its_line) {
  BOOST_TEST(rest_of("var.empty[0]").starts_with("main.tf:16: cannot render a_b.r: Invalid index"));
  BOOST_TEST(rest_of("[\n1,\na_b.off[0].id]").starts_with("main.tf:18: "));
  BOOST_TEST(rest_of("u.v.on ? var.empty[0] : \"a\"") == "u.v.on ? [][0] : \"a\"");
}

BOOST_AUTO_TEST_CASE(a_very_deep_expression_is_refused) {
  std::string sum = "length(var.name)";
  for (int i = 0; i < 20'000; ++i) sum += " + u.v.n";
  BOOST_TEST(rest_of(sum).find("nested too deeply") != std::string::npos);
  BOOST_TEST(rest_of("max(" + sum + ")").find("nested too deeply") != std::string::npos);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace rendered_expressions_tests
