// SPDX-License-Identifier: BSL-1.0
// What conversions and `diff` say about local modules, templates and scripts.
#include "command/sandbox.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_needed_files_tests {

using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

Files tree() {
  return {{"old/main.tf", R"(module "c" { source = "./child" }
module "r" { source = "acme/net/aws" }
output "motd" { value = templatefile("${path.module}/t/motd.tftpl", {}) }
)"},
          {"old/child/main.tf", "output \"o\" { value = file(\"${path.module}/own.txt\") }\n"},
          {"old/child/own.txt", "own"},
          {"old/t/motd.tftpl", "hello"}};
}

BOOST_AUTO_TEST_SUITE(command_needed_files)

BOOST_AUTO_TEST_CASE(each_conversion_names_what_it_leaves_behind) {
  const Sandbox box(tree());
  for (const char* script : {"tfpp cpp old", "tfpp hcl old -o a", "tfpp json old -o b",
                             "tfpp cpp old/main.tf", "tfpp json old/main.tf"}) {
    const ProcessResult result = box.run(script);
    BOOST_TEST(result.status == 0, script);
    BOOST_TEST(
        has(result.err,
            "not written:\n  module child (old/main.tf:1)\n  t/motd.tftpl (old/main.tf:3)\n"),
        result.err);
    BOOST_TEST(count_of(result.err, "\n  ") == 2U, result.err);
  }
  BOOST_TEST(has(box.run("tfpp cpp old").err, "tfpp init PROJECT --from old\n"));
}

BOOST_AUTO_TEST_CASE(what_the_output_directory_has_needs_no_note) {
  const Sandbox box(tree());
  const ProcessResult partly = box.run("mkdir new && cp -r old/t new && tfpp json old -o new");
  BOOST_TEST((has(partly.err, "module child") && !has(partly.err, "motd")), partly.err);
  BOOST_TEST(box.run("cp -r old/child new && tfpp json old -o new").err == "");
  BOOST_TEST(box.run("tfpp json old/main.tf -o old/main.tf.json").err == "");
}

BOOST_AUTO_TEST_CASE(paths_are_found_as_far_as_the_text_tells) {
  const Sandbox box(
      Files{{"main.tf", R"(locals {
  here = path.module
  all = [
    filemd5("${local.here}/a.zip"),
    file("${path.module}/env/${var.env}.json"),
    fileset(path.module, "keys/**/*.pub"),
    file(var.any),
    file("~/.ssh/id.pub"),
    "${path.module}/written.txt",
    "See ./README.md",
  ]
}
resource "terraform_data" "a" {
  input = format("%s/b c.txt", path.module)
  provisioner "local-exec" { command = "sh ${path.module}/run.sh --fast; ./other.sh" }
}
data "archive_file" "a" { source_dir = "src" }
module "m" { source = "./m" }
)"},
            {"m/main.tf.json", R"json({"locals": {"a": "${file(\"of_root.txt\")}"}})json"},
            {"README.md", ""},
            {"a.zip", ""},
            {"b c.txt", ""},
            {"run.sh", ""},
            {"other.sh", ""},
            {"src/a.py", ""},
            {"prod.tfvars", ""},
            {".terraform.lock.hcl", ""}});
  BOOST_TEST(box.run("tfpp cpp .").err ==
             R"(note: the configuration also needs these, which were not written:
  a.zip (main.tf:4)
  env/*.json (main.tf:5)
  keys/*.pub (main.tf:6)
  a computed path (main.tf:7)
  b c.txt (main.tf:14)
  run.sh (main.tf:15)
  other.sh (main.tf:15)
  src (main.tf:17)
  module m (main.tf:18)
  of_root.txt (m/main.tf.json:1)
  prod.tfvars
  .terraform.lock.hcl
To take them along, create a project: tfpp init PROJECT --from .
)");
}

BOOST_AUTO_TEST_CASE(diff_says_what_it_does_not_cover_and_keeps_its_status) {
  const Sandbox box(tree());
  const auto notes = [&](const std::string& change) {
    const ProcessResult result =
        box.run("rm -rf new; cp -r old new; " + change + "; tfpp diff old new");
    BOOST_TEST(result.status == 0, change);
    BOOST_TEST(result.out == "");
    return result.err;
  };
  BOOST_TEST(
      notes("true") ==
      "note: 2 modules and files that the configuration reads have the same bytes on both sides\n");
  BOOST_TEST(notes("echo > new/t/motd.tftpl") ==
             R"(note: the result does not cover these modules and files:
  t/motd.tftpl (old/main.tf:3) differs
note: 1 more module or file that the configuration reads has the same bytes on both sides
)");
  BOOST_TEST(count_of(notes("rm -r new/t new/child"), ") is missing at new/") == 2U);
  const std::string changed = notes("echo hunter2 | tee new/child/own.txt > new/t/motd.tftpl");
  BOOST_TEST(has(changed, "t/motd.tftpl (old/main.tf:3) differs\n"), changed);
  BOOST_TEST(has(changed, "run tfpp diff old/child new/child\n"), changed);
  BOOST_TEST((!has(changed, "hunter2") && !has(changed, "hello")), changed);
}

BOOST_AUTO_TEST_CASE(diff_has_no_note_if_nothing_else_can_differ) {
  const std::string call = R"(module "m" { source = "../m" })";
  const Sandbox box(Files{{"a/main.tf", call}, {"b/main.tf", call}, {"m/main.tf", "locals {}"}});
  const ProcessResult result = box.run("tfpp diff a b && tfpp diff m m");
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.err == "");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_needed_files_tests
