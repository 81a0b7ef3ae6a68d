// SPDX-License-Identifier: BSL-1.0
// Which files and modules the command reads, and in which role.
#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_modules_tests {

using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

constexpr const char* ephemeral_output = "output \"t\" {\n value = 1\n ephemeral = true\n}\n";
constexpr const char* undeclared = "output \"p\" { value = var.nope }\n";
constexpr const char* one = "output \"o\" { value = 1 }\n";
constexpr const char* two = "output \"o\" { value = 2 }\n";

std::string call(const std::string& source) {
  return R"(module "m" { source = ")" + source + "\" }\n";
}

BOOST_AUTO_TEST_SUITE(command_modules)

BOOST_AUTO_TEST_CASE(a_called_module_is_not_checked_as_a_root) {
  const Sandbox box(Files{{"z/main.tf", call("../a")},
                          {"a/main.tf.json", R"({"module": {"m": {"source": "./m/"}}})"},
                          {"a/m/main.tf", ephemeral_output}});
  for (const char* script : {"tfpp check -r .", "tfpp check -r a/m z", "tfpp check -r \"$PWD/\""}) {
    const ProcessResult result = box.run(script);
    BOOST_TEST(result.status == 0, script);
    BOOST_TEST(result.out + result.err == "");
  }
  BOOST_TEST(box.run("tfpp check -r a/m").status == 1);
}

BOOST_AUTO_TEST_CASE(a_module_behind_a_computed_source_is_not_checked_as_a_root) {
  const Sandbox box(Files{
      {"z/main.tf", "locals { s = \"../a\" }\nmodule \"m\" {\n source = local.s\n d = \"m\"\n}"},
      {"a/main.tf",
       "variable \"d\" {\n const = true\n default = \"other\"\n}\n" + call("./${var.d}")},
      {"a/m/main.tf", ephemeral_output},
      {"a/other/main.tf", ephemeral_output + std::string(undeclared)}});
  const std::string found = box.run("tfpp check -r .").out;
  BOOST_TEST(has(found, "[undeclared-variable]"));
  BOOST_TEST(has(found, "\n1 error, 0 warnings\n"), found);
}

BOOST_AUTO_TEST_CASE(the_modules_that_an_unknown_source_may_name_are_checked_as_called) {
  const Sandbox box(Files{{"main.tf", "variable \"d\" { const = true }\n" + call("./m/${var.d}")},
                          {"m/a/main.tf", ephemeral_output + std::string(undeclared)},
                          {"more/main.tf", ephemeral_output}});
  const std::string found = box.run("tfpp check -r .").out;
  BOOST_TEST(has(found, "[unchecked-module-call]"));
  BOOST_TEST(has(found, "more/main.tf"));
  BOOST_TEST(has(found, "\n2 errors, 1 warning\n"), found);
}

BOOST_AUTO_TEST_CASE(an_error_in_a_shared_module_is_reported_once) {
  const Sandbox box(
      Files{{"main.tf", call("./m")}, {"b/main.tf", call("../m")}, {"m/main.tf", undeclared}});
  BOOST_TEST(has(box.run("tfpp check -r .").out, "\n1 error, 0 warnings\n"));
}

BOOST_AUTO_TEST_CASE(modules_that_call_each_other_are_checked) {
  const Sandbox box(Files{{"a/main.tf", call("../b")}, {"b/main.tf", call("../a") + undeclared}});
  BOOST_TEST(count_of(box.run("tfpp check -r .").out, "[undeclared-variable]") == 1U);
}

BOOST_AUTO_TEST_CASE(a_called_module_keeps_the_checks_of_its_tests) {
  const Sandbox box(Files{{"main.tf", ephemeral_output},
                          {"tests/a.tftest.hcl", "run \"r\" { nope = 1 }\n"},
                          {"examples/a/main.tf", call("../../")}});
  const ProcessResult result = box.run("tfpp check -r .");
  BOOST_TEST(has(result.out, "a.tftest.hcl:1:"));
  BOOST_TEST(has(result.out, "\n1 error, 0 warnings\n"), result.out);
}

BOOST_AUTO_TEST_CASE(a_called_module_is_checked_although_its_caller_is_broken) {
  const Sandbox box(Files{{"z/main.tf", call("../m")},
                          {"z/broken.tf", "locals {"},
                          {"m/main.tf", std::string(ephemeral_output) + undeclared}});
  const ProcessResult result = box.run("tfpp check -r .");
  BOOST_TEST(has(result.out, "z/broken.tf:"));
  BOOST_TEST(has(result.out, "[undeclared-variable]"));
  BOOST_TEST(has(result.out, "\n2 errors, 0 warnings\n"), result.out);
}

BOOST_AUTO_TEST_CASE(a_called_module_is_checked_with_its_own_schemas) {
  const Sandbox box(Files{{"main.tf", call("./m")},
                          {"m/main.tf", "resource \"shapes_server\" \"a\" {}\n"},
                          {"m/output.tf", ephemeral_output}});
  const ProcessResult result = box.run("tfpp schema pack -o m/.tfpp-schemas '" TFPP_TESTS
                                       "/unit/features/schemas/shapes.json' && tfpp check -r .");
  BOOST_TEST(has(result.out, "Missing required argument"));
  BOOST_TEST(has(result.out, "\n1 error, "), result.out);
}

BOOST_AUTO_TEST_CASE(no_command_skips_tofu_files_in_silence) {
  const Sandbox box(Files{{"m/x.tf", one}, {"m/main.tofu", undeclared}, {"main.tf", call("./m")}});
  for (const char* script :
       {"tfpp check m", "tfpp check .", "tfpp check -r .", "tfpp check m/x.tf", "tfpp graph m",
        "tfpp gen module ./m --name m -o out",
        "echo '{\"provider_schemas\": {}}' >s.json; tfpp schema diff s.json s.json --used-by m"}) {
    const ProcessResult result = box.run(script);
    const bool checks_directory = has(script, "check") && !has(script, "x.tf");
    BOOST_TEST(result.status == (checks_directory ? 1 : 0), script << result.err);
    BOOST_TEST(count_of(result.out + result.err, "main.tofu:1:1: warning") == 1U, script);
  }
  BOOST_TEST(box.run("tfpp check --error ignored-file m").status == 1);
  BOOST_TEST(box.run("tfpp check --target opentofu m").status == 1);
  BOOST_TEST(box.run("tfpp check m/main.tofu").status == 1);
  BOOST_TEST(has(box.run("tfpp graph --target opentofu m").out, "output.p"));
}

BOOST_AUTO_TEST_CASE(a_directory_without_a_module_names_the_near_misses) {
  const Sandbox box(Files{{"main.json", "{}"},
                          {".tf.json", "{}"},
                          {"MAIN.TF.JSON", "{}"},
                          {"a.tf.txt", ""},
                          {"a.tofu", ""},
                          {"terraform.tfvars", ""},
                          {"terraform.tfstate", ""},
                          {"README.md", ""}});
  for (const char* script : {"tfpp check .", "tfpp check -r --format json .", "tfpp graph ."}) {
    const ProcessResult result = box.run(script);
    BOOST_TEST(result.status == 2);
    BOOST_TEST(has(result.err,
                   "tfpp: no configuration files found in .; Terraform ignores .tf.json (its name "
                   "starts with a dot), MAIN.TF.JSON (the suffix must be in lower case), a.tf.txt "
                   "(its name must end in .tf or .tf.json), a.tofu (only OpenTofu reads it; pass "
                   "--target opentofu), main.json (its name must end in .tf.json)\n"),
               result.err);
  }
}

BOOST_AUTO_TEST_CASE(a_directory_with_only_subdirectories_suggests_recursion) {
  const Sandbox box(Files{{"old/dev/main.tf", one},
                          {"new/dev/main.tf", one},
                          {"docs/images/a.txt", ""},
                          {"docs/other/a.txt", ""}});
  for (const char* script : {"tfpp check old", "tfpp diff old new", "tfpp diff old docs/other"}) {
    const ProcessResult result = box.run(script);
    BOOST_TEST(result.status == 2);
    BOOST_TEST(has(result.err, "; to search its subdirectories, pass --recursive\n"), result.err);
  }
  for (const char* script : {"tfpp check -r docs", "tfpp diff -r docs docs",
                             "tfpp check docs/images", "tfpp diff docs/images docs/other"}) {
    const ProcessResult result = box.run(script);
    BOOST_TEST(result.status == 2);
    BOOST_TEST(!has(result.err, "--recursive"), result.err);
  }
}

BOOST_AUTO_TEST_CASE(a_named_file_does_not_pass_unchecked) {
  const Sandbox box(Files{{"main.tf", one},
                          {"prod.tfvars", "a = "},
                          {"good.tfvars", "a = 1\n"},
                          {".hidden.tf", two},
                          {"b/main.tf", undeclared},
                          {"b/broken.tf", "locals {"}});
  BOOST_TEST(box.run("tfpp check prod.tfvars").status == 1);
  BOOST_TEST(box.run("tfpp check good.tfvars").out == "");
  BOOST_TEST(has(box.run("tfpp check .hidden.tf").out, "[ignored-file]"));
  BOOST_TEST(box.run("tfpp check b/main.tf").status == 1);
}

BOOST_AUTO_TEST_CASE(diff_compares_tofu_files_for_every_target) {
  const Sandbox box(Files{{"a/main.tofu", one},
                          {"b/main.tofu", two},
                          {"c/main.tofu.json", R"({"output": {"o": {"value": 1}}})"},
                          {"d/main.tf", one},
                          {"e/main.tf", two},
                          {"e/main.tofu", one}});
  for (const std::string diff :
       {"tfpp diff", "tfpp diff --target terraform", "tfpp diff --target opentofu"}) {
    const ProcessResult result = box.run(diff + " a b");
    BOOST_TEST(result.status == 1, diff);
    BOOST_TEST(has(result.out, "~ value: 1 -> 2\n"));
    BOOST_TEST(box.run(diff + " a c").status == 0, diff);
    BOOST_TEST(box.run(diff + " a e").status == 1, diff);
  }
  BOOST_TEST(box.run("tfpp diff a d").out == "+ output.o\n    + value: 1\n- file main.tofu\n");
  BOOST_TEST(box.run("tfpp diff --target opentofu a d").status == 0);
}

BOOST_AUTO_TEST_CASE(diff_compares_values_and_tests) {
  const Sandbox box(Files{{"a/terraform.tfvars", "v = 1\n"},
                          {"b/terraform.tfvars.json", R"({"v": 2})"},
                          {"a/prod.tfvars", "v = 1\n"},
                          {"b/prod.tfvars", "v = 3\n"},
                          {"a/example.tfvars", "v = 1\n"},
                          {"a/main.tf", "variable v {}\n"},
                          {"b/main.tf", "variable v {}\n"},
                          {"a/tests/t.tftest.hcl", "run \"r\" {}\n"}});
  const ProcessResult result = box.run("tfpp diff a b");
  BOOST_TEST(result.status == 1);
  for (const char* part : {"~ file prod.tfvars\n", "v: 1 -> 3\n", "~ file terraform.tfvars.json\n",
                           "v: 1 -> 2\n", "- file tests/t.tftest.hcl\n"})
    BOOST_TEST(has(result.out, part), result.out);
  BOOST_TEST(has(result.err, "only one side has a/example.tfvars"));
  BOOST_TEST(box.run("tfpp json a -o c && tfpp diff a c").status == 0);
  BOOST_TEST(box.run("mkdir x y && tfpp diff x y").status == 2);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_modules_tests
