// SPDX-License-Identifier: BSL-1.0
#include "render/rendering.hpp"
#include "support/linked_libraries.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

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
