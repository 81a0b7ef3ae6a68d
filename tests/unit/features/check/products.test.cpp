// SPDX-License-Identifier: BSL-1.0
// The rules in which Terraform 1.11, Terraform 1.15 and OpenTofu 1.11 differ. Each expectation is
// what `init` or `validate` of that program reports.
#include "support/checked.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/blocks/output.hpp>
#include <tfpp/type.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace check_products_tests {

using namespace tfpp_test;

const tfpp::CheckOptions older = for_terraform(11);
const tfpp::CheckOptions newer = for_terraform(15);
const tfpp::CheckOptions tofu = for_opentofu(11);

/// Returns the summaries of the diagnostics. Those of warnings are in parentheses.
std::string said(const Files& files, const tfpp::CheckOptions& options) {
  const ScratchDirectory folder;
  folder.write(files);
  std::string out;
  const tfpp::LoadedDirectory loaded =
      tfpp::load_directory(folder.path().string(), {.target = options.target});
  for (const tfpp::Diagnostic& one : tfpp::check(loaded, options)) {
    out += out.empty() ? "" : "; ";
    out += one.severity == tfpp::Severity::error ? one.summary : "(" + one.summary + ")";
  }
  return out;
}
std::string of_file(const std::string& text, const tfpp::CheckOptions& options) {
  return said({{"main.tf", text}}, options);
}
std::string of_call(const std::string& root, const std::string& child,
                    const tfpp::CheckOptions& options) {
  return said({{"main.tf", root}, {"m/main.tf", child}}, options);
}
std::string output(const std::string& value) { return "output \"o\" { value = " + value + " }\n"; }
std::string call(const std::string& more = {}) {
  return "module \"m\" {\n source = \"./m\"\n" + more + "\n}\n";
}

const std::string resource = "resource \"terraform_data\" \"a\" {}\n";

BOOST_AUTO_TEST_SUITE(check_products)

BOOST_AUTO_TEST_CASE(the_second_argument_of_convert_is_a_type) {
  for (const std::string valid :
       {R"(convert("1", number))", "core::convert([1], list(string))", "convert(1, any)",
        R"(convert({}, object({ a = optional(string, "x") })).a)",
        "convert([true, {}], tuple([bool, map(any)]))"}) {
    BOOST_TEST(of_file(output(valid), newer) == "", valid);
    BOOST_TEST(of_file(output(valid), {}) == "", valid);
  }
  BOOST_TEST(broken_rules(R"x({"output": {"o": {"value": "${convert(1, string)}"}}})x") == "");
  BOOST_TEST(of_file(output(R"(convert("abc", number))"), newer) == "Invalid function argument");
  BOOST_TEST(of_file(output(R"(convert(1, "string"))"), newer) == "Invalid type specification");
  BOOST_TEST(of_file(output("convert(1, (string))"), newer) == "Invalid type specification");
  BOOST_TEST(of_file(output("convert([1], list(any)).x"), newer) == "Unsupported attribute");
  BOOST_TEST(of_file(output("convert(number, string)"), newer) == "Invalid reference");
  BOOST_TEST(of_file(output("convert(1)"), newer) == "Not enough function arguments");
  BOOST_TEST(of_file(output("convert(1, string)"), older) == "Call to unknown function");
}

BOOST_AUTO_TEST_CASE(a_built_call_of_convert_needs_terraform_1_15) {
  const tfpp::Expr ports =
      tfpp::fn::convert(tfpp::List{"80"}, tfpp::types::set(tfpp::types::number));
  const tfpp::Document doc = tfpp::Document().add(tfpp::Output("o").value(ports));
  BOOST_TEST(tfpp::check(doc, newer).empty());
  const tfpp::Diagnostics found = tfpp::check(doc, older);
  BOOST_TEST_REQUIRE(found.size() == 1U);
  BOOST_TEST(found[0].summary == "Call to unknown function");
}

BOOST_AUTO_TEST_CASE(only_opentofu_has_the_object_tofu) {
  const std::string text = output("tofu.workspace") + "locals { a = tofu.applying }";
  BOOST_TEST(of_file(text, tofu) == "");
  BOOST_TEST(of_file(text, {}) == "");
  BOOST_TEST(of_file(output("tofu.workspace"), newer) == "Reference to undeclared resource");
  BOOST_TEST(of_file(output("tofu.env"), tofu) == "Invalid \"tofu\" attribute");
  BOOST_TEST(of_file(output("tofu.applying"), tofu) == "Output does not allow ephemeral value");
  BOOST_TEST(of_file("resource \"tofu\" \"a\" {}\n" + output("tofu.a.id"), {}) == "");
}

BOOST_AUTO_TEST_CASE(either_operand_can_decide_a_logical_operator) {
  const std::string head = "variable \"b\" { type = bool }\nlocals { n = null }\n";
  for (const std::string valid :
       {"false && local.n.x", "local.n.x && false", "local.n.x || true", "null && false",
        "true && null", "null || true", "null && var.b", "var.b || null", "var.b && local.n.x"}) {
    BOOST_TEST(of_file(head + output(valid), newer) == "", valid);
    BOOST_TEST(of_file(head + output(valid), tofu) == "", valid);
    BOOST_TEST(of_file(head + output(valid), older) != "", valid);
  }
  for (const std::string wrong : {"false && \"x\"", "null || false", "local.n.x && var.b"})
    BOOST_TEST(of_file(head + output(wrong), newer) != "", wrong);
}

BOOST_AUTO_TEST_CASE(only_the_last_value_of_a_variable_is_checked) {
  const auto with = [](const std::string& wrong, const std::string& right) {
    const auto values = [](const std::string& name, const std::string& value) {
      return name.ends_with(".json") ? "{\"v\": " + value + "}" : "v = " + value;
    };
    return said({{"main.tf", "variable \"v\" { type = number }"},
                 {wrong, values(wrong, "\"x\"")},
                 {right, values(right, "1")}},
                older);
  };
  BOOST_TEST(with("terraform.tfvars", "terraform.tfvars.json") == "");
  BOOST_TEST(with("terraform.tfvars.json", "a.auto.tfvars") == "");
  BOOST_TEST(with("a.auto.tfvars", "z.auto.tfvars.json") == "");
  BOOST_TEST(with("a.auto.tfvars", "terraform.tfvars") == "Invalid value for input variable");
}

BOOST_AUTO_TEST_CASE(text_that_the_target_reads_literally_has_no_references) {
  const Files files = {{"main.tf.json", R"({"module": {"w": {"source": "./${var.p}"}}})"},
                       {"${var.p}/main.tf.json", "{}"}};
  BOOST_TEST(said(files, older) == "(Expression is read as a literal string)");
  BOOST_TEST(said(files, tofu) == "Reference to undeclared input variable");
  BOOST_TEST(said({{"main.tf.json",
                    R"x({"terraform": {"backend": {"local": {"path": "${f(var.p)}"}}}})x"}},
                  older) == "(Expression is read as a literal string)");
}

BOOST_AUTO_TEST_CASE(terraform_1_15_ignores_an_import_in_a_child_module) {
  const std::string child = resource + "import {\n to = terraform_data.a\n id = \"x\"\n}";
  BOOST_TEST(of_call(call(), child, newer) == "(Import block is ignored)");
  BOOST_TEST(of_call(call(), child, older) == "Invalid import configuration");
  BOOST_TEST(of_call(call(), "import {\n to = terraform_data.a\n id = var.x\n}", newer) ==
             "(Import block is ignored); (Reference to undeclared input variable)");
}

BOOST_AUTO_TEST_CASE(opentofu_keeps_ephemeral_values_out_of_the_state) {
  const std::string head = "variable \"s\" {\n type = string\n ephemeral = true\n}\n";
  BOOST_TEST(of_file(head + R"(resource "terraform_data" "a" { input = [var.s] })", tofu) ==
             "Ephemeral value used in non-ephemeral context");
  BOOST_TEST(of_call(head + call("v = [var.s]"), "variable \"v\" {}", tofu) ==
             "Variable does not allow ephemeral value");
  const std::string counted = head + R"(resource "terraform_data" "a" { count = length(var.s) })";
  BOOST_TEST(of_file(counted, tofu) == "");
  BOOST_TEST(of_file(counted, newer) == "Invalid count argument");
}

BOOST_AUTO_TEST_CASE(the_type_of_an_output_applies_to_its_value_and_to_callers) {
  BOOST_TEST(of_file("output \"o\" {\n type = number\n value = \"abc\"\n}", newer) ==
             "Invalid output value");
  BOOST_TEST(of_file("output \"o\" {\n type = list\n value = []\n}", newer) ==
             "Invalid type specification");
  const std::string child =
      "output \"p\" {\n type = object({ a = string })\n value = { a = 1, b = 2 }\n}";
  BOOST_TEST(of_call(call() + output("module.m.p.a"), child, newer) == "");
  BOOST_TEST(of_call(call() + output("module.m.p.b"), child, newer) == "Unsupported attribute");
  BOOST_TEST(of_call(call("count = 1") + output("module.m[0].p.b"), child, newer) ==
             "Unsupported attribute");
}

BOOST_AUTO_TEST_CASE(a_source_that_is_computed_from_constants_is_followed) {
  const std::string rest =
      "locals { d = \"./${var.d}\" }\nmodule \"m\" { source = local.d }\n" + output("module.m.x");
  const auto with = [&](const std::string& declaration) {
    return "variable \"d\" {\n" + declaration + "\n}\n" + rest;
  };
  const std::string child = output("1");
  BOOST_TEST(of_call(with("default = \"m\""), child, tofu) == "Unsupported attribute");
  BOOST_TEST(of_call(with("default = \"m\""), child, newer) == "Unknown module source");
  BOOST_TEST(of_call(with("const = true"), child, newer) == "(Module call is not checked)");
  const std::string elsewhere = with("const = true\ndefault = \"x\"");
  BOOST_TEST(of_call(elsewhere, child, newer) == "(Unreadable module directory)");
  BOOST_TEST(said({{"main.tf", elsewhere}, {"terraform.tfvars", "d = \"m\""}, {"m/main.tf", child}},
                  newer) == "Unsupported attribute");
}

BOOST_AUTO_TEST_CASE(a_source_that_callers_set_is_followed_for_each_of_them) {
  const std::string middle =
      "variable \"d\" {\n const = true\n nullable = false\n default = \"a\"\n}\n"
      "module \"n\" { source = \"./${var.d}\" }\n" +
      output("module.n.o");
  const auto with = [&](const std::string& root) {
    return said({{"main.tf", root},
                 {"m/main.tf", middle},
                 {"m/a/main.tf", output("1")},
                 {"m/b/main.tf", resource},
                 {"m/c/main.tf", output("var.none")}},
                newer);
  };
  const std::string second = "module \"second\" { source = \"./m\" }\n";
  BOOST_TEST(with(call()) == "");
  BOOST_TEST(with(call("d = null")) == "");
  BOOST_TEST(with(call("d = \"b\"")) == "Unsupported attribute");
  BOOST_TEST(with(second + call("d = lower(\"B\")")) == "Unsupported attribute");
  BOOST_TEST(with(second + call("d = \"c\"")) == "Reference to undeclared input variable");
  BOOST_TEST(with(call("d = \"gone\"")) == "Unreadable module directory");
  BOOST_TEST(with("variable \"v\" { const = true }\n" + second + call("d = var.v")) ==
             "(Module call is not checked)");
  BOOST_TEST(with("variable \"v\" {\n const = true\n default = \"gone\"\n}\n" +
                  call("d = var.v")) == "(Unreadable module directory)");
}

BOOST_AUTO_TEST_CASE(a_module_may_call_itself_until_its_caller_ends_the_recursion) {
  const auto with = [](const std::string& next) {
    const std::string child =
        "variable \"s\" {}\nmodule \"n\" {\n source = var.s\n s = " + next + "\n}";
    return said({{"main.tf", call("s = \"../m\"")},
                 {"m/main.tf", child},
                 {"end/main.tf", "variable \"s\" {}"}},
                tofu);
  };
  BOOST_TEST(with("\"../end\"") == "");
  BOOST_TEST(with("var.s") == "(Module call is not checked)");
}

BOOST_AUTO_TEST_CASE(an_unknown_remote_source_is_not_reported) {
  BOOST_TEST(
      of_file("variable \"v\" {}\nmodule \"m\" { source = \"git::https://example.com/${var.v}\" }",
              tofu) == "");
}

BOOST_AUTO_TEST_CASE(a_move_is_followed_through_a_computed_source) {
  const std::string root = "locals { s = \"./m\" }\nmodule \"m\" { source = local.s }\n" + resource;
  const std::string moved = "moved {\n from = module.m.terraform_data.a\n to = terraform_data.a\n}";
  BOOST_TEST(of_call(root + moved, resource, tofu) == "Moved object still exists");
}

BOOST_AUTO_TEST_CASE(an_output_keeps_its_type_behind_a_computed_key) {
  const auto with = [](const std::string& repetition, const std::string& value) {
    return of_call("variable \"k\" { type = string }\nvariable \"e\" {}\nlocals { k = \"z\" }\n" +
                       call(repetition) + output(value),
                   "output \"p\" {\n type = object({ a = string })\n value = { a = \"x\" }\n}",
                   newer);
  };
  for (const std::string repetition : {"count = 2", "for_each = { a = 1 }", "for_each = var.e"}) {
    BOOST_TEST(with(repetition, "module.m[var.k].p.a") == "", repetition);
    BOOST_TEST(with(repetition, "try(module.m[var.k].p.b, 1)") == "", repetition);
    BOOST_TEST(with(repetition, "module.m[var.k].p.b") == "Unsupported attribute", repetition);
  }
  BOOST_TEST(with("count = 2", "module.m[*].p.a") == "");
  BOOST_TEST(with("count = 2", "module.m[*].p.b") == "Unsupported attribute");
  BOOST_TEST(with("for_each = { a = 1 }", "module.m[local.k].p.a") == "Invalid index");
}

BOOST_AUTO_TEST_CASE(a_constant_is_neither_secret_nor_computed_late) {
  BOOST_TEST(of_file("variable \"v\" {\n const = true\n sensitive = true\n}", newer) ==
             "Const variable cannot be sensitive");
  const std::string head = resource + "variable \"c\" { const = true }\nvariable \"x\" {}\n";
  const std::string child = "variable \"v\" { const = true }";
  const auto with_value = [&](const std::string& value) { return head + call("v = " + value); };
  for (const std::string late :
       {"var.x", "[terraform_data.a.id]", "{ a = upper(var.x) }", "var.x == \"a\" ? 1 : 2"})
    BOOST_TEST(of_call(with_value(late), child, newer) == "Const variables must be known");
  for (const std::string early : {"upper(var.c)", "path.module", "length([var.x])"})
    BOOST_TEST(of_call(with_value(early), child, newer) == "", early);
}

BOOST_AUTO_TEST_CASE(deprecations_are_checked_and_their_uses_are_warnings) {
  const auto deprecated = [](const std::string& note) {
    return "output \"p\" {\n value = 1\n deprecated = \"" + note + "\"\n}\n";
  };
  BOOST_TEST(of_file(deprecated("Use q."), newer) == "Root module output deprecated");
  BOOST_TEST(of_file(deprecated("Use q."), tofu) == "");
  BOOST_TEST(of_file(deprecated("Use q."), {}) == "");
  BOOST_TEST(of_file(deprecated(""), tofu) == "Invalid `deprecated` attribute");
  BOOST_TEST(of_file("variable \"v\" { deprecated = \" \" }", tofu) ==
             "Invalid `deprecated` value");
  const std::string child = deprecated("Use q.") + "variable \"v\" { deprecated = \"Use w.\" }";
  BOOST_TEST(of_call(call("v = 1") + output("module.m.p"), child, newer) ==
             "(Deprecated variable got a value); (Deprecated value used)");
  BOOST_TEST(of_call(call("v = null"), child, newer) == "");
}

BOOST_AUTO_TEST_CASE(an_action_has_no_value) {
  BOOST_TEST(of_file("action \"local_command\" \"a\" {}\n" + output("action.local_command.a"),
                     newer) == "Invalid reference");
}

BOOST_AUTO_TEST_CASE(a_provider_takes_a_key_exactly_if_it_has_for_each) {
  const auto with = [](const std::string& provider) {
    return of_file(
        "provider \"terraform\" {\n alias = \"by\"\n for_each = toset([\"a\"])\n}\n"
        "provider \"terraform\" { alias = \"one\" }\n"
        "resource \"terraform_data\" \"a\" { provider = terraform." +
            provider + " }",
        tofu);
  };
  BOOST_TEST(with("by[\"a\"]") == "");
  BOOST_TEST(with("one") == "");
  BOOST_TEST(with("by") == "Invalid resource provider configuration");
  BOOST_TEST(with("one[\"a\"]") == "Invalid resource provider configuration");
}

BOOST_AUTO_TEST_CASE(opentofu_evaluates_some_values_before_any_resource) {
  for (const std::string early :
       {R"(module "m" { source = "./${terraform_data.a.id}" })",
        "locals { l = terraform_data.a.id }\nmodule \"m\" { source = \"./${local.l}\" }",
        "provider \"terraform\" {\n alias = \"by\"\n for_each = toset([terraform_data.a.id])\n}",
        "terraform {\n backend \"local\" { path = terraform_data.a.id }\n}"})
    BOOST_TEST(of_file(resource + early, tofu) == "Dynamic value in static context", early);
  BOOST_TEST(of_call(call() + "module \"n\" { source = module.m.o }", output("1"), tofu) ==
             "Module output not supported in static context");
  BOOST_TEST(of_file("variable \"s\" { sensitive = true }\nmodule \"n\" { source = var.s }",
                     tofu) == "Sensitive value not allowed");
  BOOST_TEST(of_file(resource + "module \"m\" { source = terraform_data.a.id }", newer) ==
             "Invalid module source");
}

BOOST_AUTO_TEST_CASE(an_argument_that_a_child_needs_early_is_static_too) {
  const std::string child =
      "variable \"d\" {}\nvariable \"e\" {}\nlocals { l = var.d }\n"
      "module \"n\" { source = \"./${local.l}\" }";
  BOOST_TEST(of_call(resource + call("d = terraform_data.a.id\ne = 1"), child, tofu) ==
             "(Module call is not checked); Dynamic value in static context");
  BOOST_TEST(said({{"main.tf", resource + call("e = terraform_data.a.id\nd = \"n\"")},
                   {"m/main.tf", child},
                   {"m/n/main.tf", output("1")}},
                  tofu) == "");
}

BOOST_AUTO_TEST_CASE(a_source_that_only_local_values_decide_must_be_valid) {
  const auto with = [](const std::string& source) {
    return of_file("locals { s = \"" + source + "\" }\nmodule \"m\" { source = local.s }", newer);
  };
  BOOST_TEST(with("gone") == "Invalid module source address");
  BOOST_TEST(with("./gone") == "Unreadable module directory");
  BOOST_TEST(with("a/b/c") == "");
}

BOOST_AUTO_TEST_CASE(the_for_each_of_an_unused_provider_is_evaluated) {
  BOOST_TEST(of_file("provider \"terraform\" {\n alias = \"by\"\n for_each = [\"a\"]\n}", tofu) ==
             "Invalid for_each argument");
}

BOOST_AUTO_TEST_CASE(a_newer_meta_argument_is_a_variable_for_other_targets) {
  const std::string root = call("ignore_nested_deprecations = true");
  BOOST_TEST(of_call(root, output("1"), newer) == "");
  BOOST_TEST(of_call(root, output("1"), tofu) == "Unsupported argument");
  BOOST_TEST(of_call(root, "variable \"ignore_nested_deprecations\" {}", tofu) == "");
}

BOOST_AUTO_TEST_CASE(terraform_takes_the_template_of_templatestring_from_a_reference) {
  const auto with = [](const std::string& first, const tfpp::CheckOptions& options) {
    return of_file("locals { t = { a = \"x\" } }\n" + output("templatestring(" + first + ", {})"),
                   options);
  };
  for (const std::string other : {"\"a\"", "\"${local.t.a}\"", "(local.t.a)", "merge(local.t).a"}) {
    BOOST_TEST(with(other, older) == "Invalid function argument", other);
    BOOST_TEST(with(other, tofu) == "", other);
    BOOST_TEST(with(other, {}) == "", other);
  }
  BOOST_TEST(with("local.t[lower(\"A\")]", older) == "");
}

BOOST_AUTO_TEST_CASE(test_files_are_checked_as_init_reads_them) {
  const auto with = [](const std::string& body, const tfpp::CheckOptions& options) {
    return said({{"main.tf", resource}, {"t.tftest.hcl", "run \"r\" {\n" + body + "\n}"}}, options);
  };
  BOOST_TEST(with("module { source = \"gone\" }", older) == "Invalid module source address");
  const auto overriding = [](const std::string& values) {
    return "override_resource {\n target = terraform_data.a\n values = " + values + "\n}";
  };
  for (const std::string values : {"\"x\"", "null", "[]"}) {
    BOOST_TEST(with(overriding(values), older) == "Invalid values attribute", values);
    BOOST_TEST(with(overriding(values), tofu) == "Object expected", values);
    BOOST_TEST(with(overriding(values), newer) == "", values);
  }
  BOOST_TEST(with(overriding("{ id = \"x\" }"), older) == "");
}

BOOST_AUTO_TEST_CASE(decode_tfvars_parses_constant_text) {
  const auto with = [](const std::string& text) {
    return of_file(
        "terraform {\n required_providers {\n"
        "  tf = { source = \"terraform.io/builtin/terraform\" }\n }\n}\n" +
            output("provider::tf::decode_tfvars(\"" + text + "\")"),
        older);
  };
  for (const std::string wrong : {"a b c", "a = var.x", "a {}", "a = upper(1)", "a = 1\\na = 2"})
    BOOST_TEST(with(wrong) == "Error in function call", wrong);
  for (const std::string right : {"", "a = 1\\nb = [for x in [1] : x]"})
    BOOST_TEST(with(right) == "", right);
}

BOOST_AUTO_TEST_CASE(the_backend_of_the_root_module_must_exist) {
  const auto backend = [](const std::string& type) {
    return "terraform {\n backend \"" + type + "\" {}\n}\n";
  };
  BOOST_TEST(of_file(backend("s4"), {}) == "Unsupported backend type");
  BOOST_TEST(of_file(backend("etcdv3"), newer) == "Unsupported backend type");
  BOOST_TEST(of_file(backend("etcdv3"), {}) == "");
  BOOST_TEST(said({{"main.tf", backend("s4")}, {"override.tf", backend("local")}}, newer) == "");
  BOOST_TEST(of_call(call(), backend("s4"), newer) == "(Backend configuration ignored)");
}

BOOST_AUTO_TEST_CASE(a_move_may_conflict_with_one_in_a_child_module) {
  const auto moved = [](const std::string& from, const std::string& to) {
    return "moved {\n from = " + from + "\n to = " + to + "\n}\n";
  };
  const std::string child = moved("t.a", "t.a[0]");
  const std::string into = moved("module.m.t.a", "module.m[0].t.a[0]");
  BOOST_TEST(of_call(call("count = 1") + into, child, older) == "Ambiguous move statements");
  BOOST_TEST(of_call(call("count = 0") + into, child, older) == "");
  BOOST_TEST(of_call("variable \"n\" {}\n" + call("count = var.n") + into, child, older) ==
             "(Ambiguous move statements)");
  BOOST_TEST(of_call(call("for_each = toset([\"a.b\"])") + moved("module.m[\"a.b\"].t.a", "t.b[1]"),
                     child, older) == "Ambiguous move statements");
  // The same move, a chain, and a move of the whole resource are no conflicts.
  BOOST_TEST(of_call(call() + moved("module.m.t.a", "module.m.t.a[0]"), child, older) == "");
  BOOST_TEST(of_call(call() + moved("module.m.t.a[0]", "t.b"), child, older) == "");
  BOOST_TEST(of_call(call() + moved("module.m.t.a", "t.b"), child, older) == "");
  BOOST_TEST(said({{"main.tf", call() + moved("t.x", "module.m.module.m.t.a[0]")},
                   {"m/main.tf", call()},
                   {"m/m/main.tf", child}},
                  older) == "Ambiguous move statements");
}

BOOST_AUTO_TEST_CASE(expressions_in_a_test_file_must_suit_the_target) {
  const auto of_test = [](const std::string& text, const tfpp::CheckOptions& options) {
    return said({{"main.tf", "variable \"v\" {}\n" + output("var.v")}, {"a.tftest.hcl", text}},
                options);
  };
  const auto in_run = [](const std::string& text) {
    return "run \"first\" {}\nrun \"second\" {\n" + text + "\n}\n";
  };
  const auto asserting = [&](const std::string& condition) {
    return in_run("assert {\ncondition = " + condition + "\nerror_message = \"m\"\n}");
  };
  const std::string values = "variables { v = jsonencode([upper(\"a\")]) }";
  for (const std::string& text : {values, in_run(values)}) {
    BOOST_TEST(of_test(text, for_opentofu(10)) == "Function calls not allowed");
    BOOST_TEST(of_test(text, for_terraform(6)) == "Function calls not allowed");
    BOOST_TEST(of_test(text, tofu) == "");
    BOOST_TEST(of_test(text, for_terraform(7)) == "");
  }
  BOOST_TEST(of_test(asserting("output.o == run.first.o"), tofu) == "Unknown variable");
  BOOST_TEST(of_test(asserting("output.o == run.first.o"), newer) == "");
  BOOST_TEST(of_test(asserting("output.o == run.first.o"), {}) == "");
  BOOST_TEST(of_test(in_run("variables { v = run.first.o }"), tofu) == "");
  BOOST_TEST(of_test(asserting("urldecode(output.o) == \"a\""), for_opentofu(9)) == "");
  BOOST_TEST(of_test(asserting("urldecode(output.o) == \"a\""), newer) ==
             "Call to unknown function");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_products_tests
