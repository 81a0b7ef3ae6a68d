// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/checked.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace check_call_flow_tests {

using namespace tfpp_test;

struct Case {
  std::string root;
  std::string child;
  /// The only error, or "" if some values of the root's variables give a plan.
  std::string summary;
};

std::string call(const std::string& body = "") {
  return "module \"m\" {\nsource = \"./c\"\n" + body + "\n}\n";
}
std::string out(const std::string& value, const std::string& name = "o") {
  return "output \"" + name + "\" {\nvalue = " + value + "\n}\n";
}
std::string data(const std::string& body) {
  return "resource \"terraform_data\" \"a\" {\n" + body + "\n}\n";
}
std::string rule(const std::string& type, const std::string& condition) {
  return type + " {\ncondition = " + condition + "\nerror_message = \"Wrong.\"\n}";
}
std::string var(const std::string& body = "", const std::string& name = "x") {
  return "variable \"" + name + "\" {\n" + body + "\n}\n";
}

std::vector<Case> cases() {
  const std::string flag = var("default = false\ntype = bool", "b");
  const std::string text = var("default = \"a\"\ntype = string", "t");
  const std::string list = var("default = []\ntype = list(string)", "l");
  const std::string secret = var("default = \"a\"\nsensitive = true", "s");
  const std::string plus = var() + out("var.x + 1");
  const std::string operand = "Invalid operand";
  const std::string exposed = "Output refers to sensitive values";
  const std::string invalid = "Invalid value for variable";
  const std::string each = "for_each = { a = 1, b = \"y\" }\n";
  return {
      {call() + out("module.m.o + 1"), out("\"y\""), operand},
      {call() + data("input = { a = [module.m.o + 1] }"), out("\"y\""), operand},
      {call("x = \"y\""), plus, operand},
      {call("x = 2") + out("module.m.o + 1"), plus, ""},
      {call(each + "x = each.value"), plus, operand},
      {call(each + "x = each.value") + out("[for m in module.m : m.o + 1]"), var() + out("var.x"),
       operand},
      {call("count = 2\nx = count.index") + out("module.m[1].o.a"), var() + out("var.x"),
       "Unsupported attribute"},
      {call("count = 0\nx = \"y\""), plus, ""},
      {flag + call("count = var.b ? 1 : 0\nx = \"y\""), plus, ""},
      {text + call("x = length(var.t)"), plus, ""},
      {flag + call("x = null\nb = var.b"), var() + var("", "b") + out("var.b ? var.x.a : 1"), ""},
      {call("x = null"), var() + out("true ? var.x.a : 1"),
       "Attempt to get attribute from null value"},
      {data("") + call("x = terraform_data.a.id"), var("type = list(string)"),
       "Invalid value for input variable"},
      {call("x = 0"), var() + data("count = var.x") + out("terraform_data.a[0].id"),
       "Invalid index"},
      {call("x = 1"),
       var() + data("count = var.x") +
           out("length(terraform_data.a) < 2 ? terraform_data.a[1].id : 0"),
       "Invalid index"},
      {flag + call("x = 1\nb = var.b"),
       var() + var("", "b") + data("count = var.x") + out("var.b ? terraform_data.a[1].id : 0"),
       ""},
      {call("x = -1"), var() + data("count = var.x"), "Invalid count argument"},
      {call("x = { a = 1, b = \"y\" }"), var() + data("for_each = var.x\ninput = each.value + 1"),
       operand},
      {call("x = \"y\""), var() + data("count = 0\ninput = var.x + 1"), ""},
      {call("x = \"y\""), var() + "module \"n\" {\nsource = \"../d\"\nx = var.x\n}\n", operand},
      {call(each + "x = each.key"),
       var(rule("validation", "var.x == \"a\"")) + out("var.x == \"a\" ? 1 : [][0]"), invalid},
      {call("x = 1"), var(rule("validation", "var.x > var.y")) + var("default = 2", "y"), invalid},
      {call("x = null"), var("default = 1\nnullable = false\n" + rule("validation", "var.x > 1")),
       invalid},
      {call("for_each = { a = null }\nx = each.value"), var("nullable = false"),
       "Required variable not set"},
      {call("x = 1"), var() + data("lifecycle {\n" + rule("precondition", "var.x > 1") + "\n}"),
       "Resource precondition failed"},
      {call("x = 1"), var() + out("1\n" + rule("precondition", "var.x > 1")),
       "Module output value precondition failed"},
      {call() + out("module.m.o"), out("sensitive(\"y\")\nsensitive = true"), exposed},
      {call() + out("module.m.p"), out("1\nsensitive = true") + out("2", "p"), ""},
      {secret + call("for_each = { a = var.s }\nx = each.value") + out("module.m[\"a\"].o"),
       var() + out("\"a${var.x}\""), exposed},
      {flag + call("count = var.b ? 1 : 0") + out("module.m[*].o"), out("1\nsensitive = true"), ""},
      {secret + var("default = {}\ntype = map(string)") +
           call("x = merge({ a = var.s, b = 1 }, var.x).b") + out("module.m.o"),
       var() + out("var.x"), ""},
      {var("default = null\ntype = string\nsensitive = true", "s") + call("x = { a = var.s }") +
           out("module.m.o"),
       var("type = object({ a = optional(string, \"d\") })") + out("var.x"), ""},
      {secret + call("x = { a = var.s }") + out("module.m.o"),
       var("type = object({ a = string })") + out("var.x"), exposed},
      {secret + out("var.s == \"x\" || true"), "", exposed},
      {secret + flag + out("var.b && var.s == \"x\""), "", exposed},
      // Unknown values of the root module whose type or text is wrong.
      {text + out("\"x${var.t}\" + 1"), "", operand},
      {text + out("!\"x${var.t}\""), "", operand},
      {text + out("\"x${var.t}\" ? 1 : 2"), "", "Incorrect condition type"},
      {text + list + out("var.l[\"x${var.t}\"]"), "", "Invalid index"},
      {text + out("abs(\"x${var.t}\")"), "", "Invalid function argument"},
      {text + "locals { c = \"${var.t} == 1\" }\ncheck \"c\" {\n" + rule("assert", "local.c") +
           "\n}",
       "", "Invalid condition result"},
      {list + out("var.l ? 1 : 2"), "", "Incorrect condition type"},
      {list + out("\"a ${[for x in var.l : x]}\""), "", "Invalid template interpolation value"},
      {text + out("flatten(var.t)"), "", "Error in function call"},
      {text + list + out("coalescelist(var.l, var.t)"), "", "Error in function call"},
      {list + out("index(toset(var.l), 1)"), "", "Error in function call"},
      {text + list + out("[contains(var.l, var.t), \"1${length(var.t)}\" + 1]"), "", ""},
      {text + flag + out("[var.b ? \"x${var.t}\" + 1 : 0, try(flatten(var.t), 1)]"), "", ""},
  };
}

Files files_of(const Case& one) {
  return {{"main.tf", one.root}, {"c/main.tf", one.child}, {"d/main.tf", var() + out("var.x + 1")}};
}

std::string summaries(const Files& files, const tfpp::CheckOptions& options = {}) {
  std::string all;
  for (const tfpp::Diagnostic& one : check_folder_fully(files, options)) all += one.summary;
  return all;
}

BOOST_AUTO_TEST_SUITE(check_call_flow)

BOOST_AUTO_TEST_CASE(reports_what_fails_in_every_plan) {
  for (const Case& one : cases())
    BOOST_TEST(summaries(files_of(one)) == one.summary,
               one.root << one.child << summaries(files_of(one)));
}

BOOST_AUTO_TEST_CASE(terraform_plans_agree, *needs_terraform()) {
  for (const Case& one : cases()) {
    const Verdict verdict = TerraformJudge::get_and_plan(files_of(one));
    bool is_same = one.summary.empty() && verdict.valid;
    for (const Complaint& complaint : verdict.diagnostics)
      is_same = is_same || complaint.summary == one.summary;
    BOOST_TEST(is_same, one.root << one.child << verdict);
  }
}

BOOST_AUTO_TEST_CASE(an_error_names_the_instance_and_hides_secrets) {
  const std::string text =
      check_folder_fully(files_of({call("count = 1\nx = sensitive(\"hunter2\")"),
                                   var() + out("tonumber(var.x)"), ""}))
          .text();
  BOOST_TEST(text.find("in module.m[0].") != std::string::npos, text);
  BOOST_TEST(text.find("called from here") != std::string::npos, text);
  BOOST_TEST(text.find("hunter2") == std::string::npos, text);
}

BOOST_AUTO_TEST_CASE(disabling_planned_value_skips_the_work) {
  BOOST_TEST(summaries(files_of(cases().front()), {.disabled = {"planned-value"}}) == "");
}

BOOST_AUTO_TEST_CASE(ephemeral_and_typed_outputs_reach_the_caller) {
  BOOST_TEST(summaries(files_of({call() + out("module.m.o"), out("1\nephemeral = true"), ""})) ==
             "Ephemeral value not allowed");
  BOOST_TEST(summaries(files_of({call("x = \"y\""), var() + out("var.x\ntype = number"), ""})) ==
             "Invalid output value");
  BOOST_TEST(summaries({{"main.tf", var("ephemeral = true") +
                                        data("for_each = { a = var.x }\ninput = each.value")}}) ==
             "Invalid use of ephemeral value");
}

BOOST_AUTO_TEST_CASE(an_override_file_replaces_the_values) {
  Files files =
      files_of({call("x = \"y\""), var() + "locals { l = var.x + 1 }\n" + out("var.x + 1"), ""});
  files["c/a_override.tf"] = "locals { l = 1 }\n" + out("local.l");
  BOOST_TEST(summaries(files) == "");
}

BOOST_AUTO_TEST_CASE(instances_that_multiply_end_at_the_budget) {
  Files files;
  std::string path;
  for (int depth = 0; depth < 4; ++depth, path += "c/")
    files[path + "main.tf"] = call("count = 1000");
  files[path + "main.tf"] = out("1");
  BOOST_TEST(summaries(files) == "");
}

BOOST_AUTO_TEST_CASE(a_chain_of_deep_expressions_does_not_overflow_the_stack) {
  std::string calls;
  for (int depth = 0; depth < 150; ++depth) calls += "lower(";
  std::string locals = "locals {\n";
  for (int i = 0; i < 40; ++i) {
    locals.append("l").append(std::to_string(i)).append(" = ").append(calls);
    locals.append("local.l").append(std::to_string(i + 1)).append(150, ')').append("\n");
  }
  locals += "l40 = var.x\n}\n";
  BOOST_TEST(summaries(files_of({call("x = \"y\""), var() + locals + out("var.x + 1"), ""})) ==
             "Invalid operand");
}

BOOST_AUTO_TEST_CASE(text_that_is_parsed_for_each_instance_counts_as_work) {
  const auto last_fails = [](const std::string& unused) {
    const std::string body = "count = 1000\nx = try(999 - count.index, \"" + unused + "\")";
    return summaries(files_of({call(body), var(rule("validation", "var.x > 0")), ""}));
  };
  BOOST_TEST(last_fails("a") == "Invalid value for variable");
  BOOST_TEST(last_fails(std::string(100'000, 'a')) == "");
}

BOOST_AUTO_TEST_CASE(the_right_operand_may_hide_an_error_in_the_left_one) {
  const Files files = {{"main.tf", var("type = string") + var("type = bool", "b") +
                                       out("contains(var.x, \"a\") && var.b")}};
  BOOST_TEST(summaries(files) == "");
}

BOOST_AUTO_TEST_CASE(enabled_cannot_read_its_own_resource) {
  const auto enabled = [](const std::string& value) {
    return summaries({{"main.tf", data("lifecycle { enabled = " + value + " }")}},
                     for_opentofu(11));
  };
  BOOST_TEST(enabled("terraform_data.a.id != \"\"") == "Invalid enabled argument");
  BOOST_TEST(enabled("terraform_data.a != null") == "");
  BOOST_TEST(enabled("can(terraform_data.a.id)") == "");
}

BOOST_AUTO_TEST_CASE(an_expected_failure_needs_a_key_that_can_exist) {
  const auto expecting = [](const std::string& count) {
    return summaries(
        {{"main.tf", var() + data(count + "lifecycle {\n" + rule("precondition", "var.x") + "\n}")},
         {"a.tftest.hcl", "run \"r\" { expect_failures = [terraform_data.a[0]] }"}});
  };
  BOOST_TEST(expecting("") == "Missing expected failure");
  BOOST_TEST(expecting("count = 1\n") == "");
}

BOOST_AUTO_TEST_CASE(an_import_needs_an_instance_among_those_that_an_output_decides) {
  const auto errors = [](const std::string& key) {
    return tfpp_test::check_folder_fully({{"main.tf",
                                           "module m { source = \"./m\" }\nresource terraform_data "
                                           "a { for_each = toset(module.m.keys) }\n"
                                           "import {\nto = terraform_data.a[\"" +
                                               key + "\"]\nid = \"x\"\n}"},
                                          {"m/main.tf", "output keys { value = [\"a\"] }"}})
        .size();
  };
  BOOST_TEST(errors("a") == 0U);
  BOOST_TEST(errors("z") == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_call_flow_tests
