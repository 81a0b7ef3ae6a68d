// SPDX-License-Identifier: BSL-1.0
// The command loses no file, and passes none that it has not checked.
#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_kept_files_tests {

using namespace tfpp_command_test;

std::string output_of(const tfpp_test::Files& files, const std::string& script) {
  const Sandbox box(files);
  return box.run(script).out;
}

BOOST_AUTO_TEST_SUITE(command_kept_files)

BOOST_AUTO_TEST_CASE(converting_a_directory_overwrites_no_other_contents) {
  BOOST_TEST(output_of({{"gen/a.tf.json", R"({"locals": {"a": 1}})"},
                        {"gen/main.tf.json", R"({"locals": {"b": 1}})"},
                        {"infra/main.tf", "# Mine.\n"}},
                       "tfpp hcl gen -o infra; echo $?; ls infra; cat infra/main.tf; "
                       "tfpp hcl gen -o new && tfpp hcl gen -o new; echo $?") ==
             "2\nmain.tf\n# Mine.\n0\n");
}

BOOST_AUTO_TEST_CASE(converting_never_writes_to_its_input) {
  BOOST_TEST(
      output_of({{"m/y.tf", "locals {}\n"}},
                "tfpp cpp m/y.tf -o m/y.tf; echo $?; tfpp json m/y.tf -o m/../m/y.tf; echo $?; "
                "tfpp cpp m -o m/y.tf; echo $?; cat m/y.tf") == "2\n2\n2\nlocals {}\n");
}

BOOST_AUTO_TEST_CASE(a_converted_file_is_as_private_as_its_source) {
  BOOST_TEST(
      output_of({{"m/terraform.tfvars", "a = 1\n"}, {"m/main.tf", "variable a {}\n"}},
                "chmod 600 m/terraform.tfvars; chmod 644 m/main.tf; umask 022; tfpp json m -o out; "
                "tfpp json m/terraform.tfvars -o one.tfvars.json; "
                "ls -l one.tfvars.json out/* | cut -c1-10") ==
      "-rw-------\n-rw-r--r--\n-rw-------\n");
}

BOOST_AUTO_TEST_CASE(init_adds_the_rules_that_an_existing_gitignore_lacks) {
  BOOST_TEST(output_of({{".gitignore", "*.log\n.terraform/"}},
                       "git init -q; tfpp init . >&2; grep -c '^.terraform/$' .gitignore; "
                       "git check-ignore a.log terraform.tfstate tfplan main.tf.json") ==
             "1\na.log\nterraform.tfstate\ntfplan\n");
}

BOOST_AUTO_TEST_CASE(formatting_leaves_a_file_that_is_not_utf8) {
  BOOST_TEST(
      output_of({{"a.tf.json", "{\"locals\":{\"a\":\"caf\xe9\"}}"}},
                "cp a.tf.json old; tfpp fmt a.tf.json; echo $?; cmp a.tf.json old && echo same") ==
      "2\nsame\n");
}

BOOST_AUTO_TEST_CASE(a_check_that_skips_a_file_fails) {
  BOOST_TEST(
      output_of(
          {{"a/a.tf", "locals {}\n"}, {"a/b.tofu", "locals {}\n"}, {"b/MAIN.TF", "locals {}\n"}},
          "for all in a b/MAIN.TF 'a --target terraform'; do tfpp check $all >&2; echo $?; done") ==
      "1\n1\n0\n");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_kept_files_tests
