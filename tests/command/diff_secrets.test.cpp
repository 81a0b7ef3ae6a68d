// SPDX-License-Identifier: BSL-1.0
// What `tfpp diff` reads to find secrets, and how it prints no value at all.
#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_diff_secrets_tests {

using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

Files with_schemas() {
  return {{"schemas.json", R"({"format_version": "1.0", "provider_schemas": {
             "registry.terraform.io/hashicorp/t": {"resource_schemas": {
               "t_door": {"block": {"attributes": {
                 "pin": {"type": "string", "optional": true, "sensitive": true},
                 "size": {"type": "number", "optional": true}}}},
               "t_secret": {"block": {"attributes": {
                 "blob": {"type": "string", "optional": true}}}}}}}})"},
          {"old/main.tf", "resource t_door a { size = 1 }\n"},
          {"new/main.tf",
           "resource t_door a {\nsize = \"1\"\npin = \"hunter1\"\n}\n"
           "resource t_secret a { blob = \"hunter2\" }\n"}};
}

BOOST_AUTO_TEST_SUITE(command_diff_secrets)

BOOST_AUTO_TEST_CASE(the_sensitive_input_of_an_installed_module_is_hidden) {
  const Sandbox box(Files{
      {"old/main.tf", ""},
      {"new/main.tf", "module door {\nsource = \"acme/door/aws\"\npin = \"hunter\"\nsize = 3\n}\n"},
      {"new/.terraform/modules/modules.json",
       R"({"Modules": [{"Key": "door", "Source": "registry.terraform.io/acme/door/aws",
                        "Version": "1.0.0", "Dir": ".terraform/modules/door"}]})"},
      {"new/.terraform/modules/door/main.tf",
       "variable pin { sensitive = true }\nvariable size {}\nvariable extra {}\n"},
      {"old/terraform.tfvars", "extra = 1\n"},
      {"new/terraform.tfvars", "extra = \"hunter\"\n"}});
  for (const char* script : {"tfpp diff old new", "tfpp diff old/main.tf new/main.tf"}) {
    const std::string report = box.run(script).out;
    BOOST_TEST((has(report, "size: 3") && !has(report, "hunter")), report);
  }
  const ProcessResult damaged =
      box.run("echo { > new/.terraform/modules/modules.json; tfpp diff old new");
  BOOST_TEST((has(damaged.out, "size: (sensitive value)") && !has(damaged.out, "hunter")),
             damaged.out);
}

BOOST_AUTO_TEST_CASE(a_secret_behind_two_installed_modules_is_hidden) {
  const Sandbox box(Files{
      {"old/main.tf", ""},
      {"new/main.tf", "module a {\nsource = \"x/a/aws\"\npin = \"hunter\"\nsize = 3\n}\n"},
      {"new/.terraform/modules/modules.json", R"({"Modules": [
         {"Key": "a", "Source": "x/a/aws", "Version": "1.0.0", "Dir": ".terraform/modules/a"},
         {"Key": "a.b", "Source": "x/b/aws", "Version": "1.0.0", "Dir": ".terraform/modules/b"}]})"},
      {"new/.terraform/modules/a/main.tf",
       "variable pin {}\nvariable size {}\nmodule b {\nsource = \"x/b/aws\"\ncode = var.pin\n}\n"},
      {"new/.terraform/modules/b/main.tf",
       "variable code { sensitive = true }\nmodule a {\nsource = \"x/a/aws\"\nsize = 1\n}\n"}});
  const std::string report = box.run("tfpp diff old new").out;
  BOOST_TEST((has(report, "size: 3") && !has(report, "hunter")), report);
}

BOOST_AUTO_TEST_CASE(formatting_hides_what_a_report_hides) {
  const Sandbox box(
      Files{{"main.tf", "resource azurerm_key_vault_secret a {\nvalue=\"hunter\"\n}\n"}});
  const std::string lines = box.run("tfpp fmt --diff .").out;
  BOOST_TEST((has(lines, "main.tf") && !has(lines, "hunter")), lines);
}

BOOST_AUTO_TEST_CASE(schemas_in_the_directory_only_hide_more) {
  const Sandbox box(with_schemas());
  const ProcessResult without = box.run("tfpp diff old new");
  BOOST_TEST(has(without.out, "hunter1"), without.out);
  std::string expected = without.out;
  expected.replace(expected.find("\"hunter1\""), 9, "(sensitive value)");
  const ProcessResult with =
      box.run("tfpp schema pack schemas.json -o new/.tfpp-schemas >/dev/null; tfpp diff old new");
  BOOST_TEST(with.out == expected);
  BOOST_TEST(!has(with.out, "hunter"), with.out);
}

BOOST_AUTO_TEST_CASE(schemas_that_cannot_be_read_give_a_note) {
  const Sandbox box(with_schemas());
  const ProcessResult result = box.run("echo damaged > old/.tfpp-schemas; tfpp diff old old");
  BOOST_TEST(result.status == 0);
  const std::string start = "note: cannot read the schemas in old";
  BOOST_TEST((result.err.starts_with(start + "/.tfpp-schemas") ||
              result.err.starts_with(start + "\\.tfpp-schemas")),
             result.err);
  BOOST_TEST(count_of(result.err, "\n") == 1U, result.err);
}

BOOST_AUTO_TEST_CASE(addresses_only_prints_no_value_and_no_comment) {
  const Sandbox box(Files{
      {"old/main.tf", "locals { a = \"hunter\" }\nresource t gone {}\nresource t a { b = 1 }\n"},
      {"old/terraform.tfvars", "v = \"hunter1\"\n"},
      {"new/main.tf",
       "locals { a = file(\"hunter.txt\") }\n# hunter\nresource t a {\nb = 2\nhunter = 3\n}\n"
       "import {\nto = t.a[\"hunter\"]\nid = 1\n}\n"
       "resource t new { c = \"hunter\" }\n"},
      {"new/terraform.tfvars", "v = \"hunter2\"\n"},
      {"broken/main.tf", "resource t a { b = \"hunter\" hunter }\n"}});
  const ProcessResult result = box.run("tfpp diff --addresses-only old new");
  BOOST_TEST(result.status == 1);
  BOOST_TEST(result.out ==
             "+ import.t.a[...]\n~ local.a\n~ t.a\n- t.gone\n+ t.new\n~ file terraform.tfvars\n");
  BOOST_TEST(!has(result.err, "hunter"), result.err);
  BOOST_TEST(box.run("tfpp diff --addresses-only old old").status == 0);
  for (const std::string broken : {"broken", "broken/main.tf"}) {
    const ProcessResult failed = box.run("tfpp diff --addresses-only old " + broken);
    BOOST_TEST((has(failed.err, "main.tf:1: error") && !has(failed.err, "hunter")), failed.err);
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_diff_secrets_tests
