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

BOOST_AUTO_TEST_CASE(diff_compares_the_modules_and_files_that_a_configuration_reads) {
  const Sandbox box(tree());
  const auto report = [&](const std::string& change) {
    const ProcessResult result =
        box.run("rm -rf new; cp -r old new; " + change + "; tfpp diff old new");
    BOOST_TEST(result.status == (result.out.empty() ? 0 : 1), change);
    BOOST_TEST(result.err == "");
    return result.out;
  };
  BOOST_TEST(report("echo > new/child/README.md") == "");
  BOOST_TEST(report("echo hunter2 > new/t/motd.tftpl") == "~ file t/motd.tftpl\n");
  BOOST_TEST(report("echo hunter2 > new/child/own.txt") == "~ file child/own.txt\n");
  BOOST_TEST(report("echo 'resource t a {}' > new/child/more.tf") ==
             "~ directory child\n    + t.a\n");
  BOOST_TEST(has(report("rm -r new/t new/child"), "- file t/motd.tftpl\n"));
}

BOOST_AUTO_TEST_CASE(diff_compares_a_directory_that_only_a_variable_names) {
  const std::string archive = "data archive_file z { source_dir = var.dir }\n";
  for (const Files& files : {Files{{"old/main.tf", archive + "variable dir { default = \"src\" }"}},
                             Files{{"old/main.tf", archive + "variable dir {}"},
                                   {"old/terraform.tfvars", "dir = \"src\""}}}) {
    const ProcessResult result = Sandbox(files).run(
        "mkdir old/src; echo 1 >old/src/a.js; cp -r old new; echo 2 >new/src/a.js; tfpp diff old "
        "new");
    BOOST_TEST(result.out == "~ file src/a.js\n");
  }
}

BOOST_AUTO_TEST_CASE(diff_resolves_paths_as_terraform_does) {
  const Sandbox box(
      Files{{"old/main.tf", "module m { source = \"./m\" }\nlocals { a = file(var.a) }"},
            {"old/m/main.tf", R"(locals { a = file("m/a.txt") })"},
            {"old/m/a.txt", "a"},
            {"old/b.txt", "b"}});
  const ProcessResult result = box.run(
      "cp -r old new; echo >>new/main.tf; echo >new/m/a.txt; echo >new/b.txt; echo >new/c;"
      "tfpp diff old new");
  BOOST_TEST(result.out == "~ file b.txt\n~ file m/a.txt\n");
}

BOOST_AUTO_TEST_CASE(diff_ignores_the_layout_of_a_module_that_names_its_own_directory) {
  const Sandbox box(Files{{"old/web/main.tf", R"(locals { a = "${path.module}/../web" })"},
                          {"old/web/a.js", "a"}});
  const ProcessResult result = box.run(
      "cp -r old new; echo >>new/web/main.tf; echo >new/web/a.js; tfpp diff old/web new/web");
  BOOST_TEST(result.out == "~ file a.js\n");
  // Nothing else compares a hidden file, or the neighbors of a single file.
  BOOST_TEST(has(box.run("echo >old/web/.b.tf; tfpp diff old/web new/web").out, "- file .b.tf"));
  BOOST_TEST(has(box.run("echo >old/web/c.tf; tfpp diff old/web/main.tf new/web/main.tf").out,
                 "- file c.tf"));
}

BOOST_AUTO_TEST_CASE(a_recursive_diff_prints_a_change_of_several_roots_once) {
  const auto queues = [](const std::string& size) {
    std::string text;
    for (const char name : std::string("abcdef"))
      text += std::string("resource t ") + name + " { size = " + size + " }\n";
    return text;
  };
  const Sandbox box(Files{{"old/dev/main.tf", queues("1")},
                          {"old/prod/main.tf", queues("1")},
                          {"old/gone/main.tf", "resource t_db x {}"},
                          {"new/dev/main.tf", queues("2")},
                          {"new/prod/main.tf", queues("2")}});
  const ProcessResult result = box.run("tfpp diff -r old new");
  BOOST_TEST(result.status == 1);
  BOOST_TEST(result.out.starts_with(
                 "~ directory gone\n    - t_db.x\n~ size: 1 -> 2 in 12 blocks:\n    dev, prod:\n"),
             result.out);
  BOOST_TEST(box.run("cp -r new same; tfpp diff -r new/ same").status == 0);
}

BOOST_AUTO_TEST_CASE(diff_fails_for_any_file_that_terraform_would_list_or_read) {
  struct Case {
    const char* value;
    const char* file;
    /// Null if the later version lacks the file.
    const char* after;
  };
  for (const auto& [value, file, after] :
       {Case{R"(fileset(path.module, "*.{yaml,yml}"))", "m/b.yaml", nullptr},
        Case{R"(file("${path.module}/cfg/${var.e}.tfvars"))", "m/cfg/a.tfvars", "n = 2"},
        Case{R"(templatefile("t.tftpl", {}))", "m/b.txt", "n = 2"},
        Case{"file(var.p)", "data/a.txt", "n = 2"}, Case{"1", "m/env/prod.tfvars", "n = 2"},
        Case{"2", "m/.terraform.lock.hcl", "n = 2"}}) {
    Files files{{std::string("o/") + file, "n = 1"}};
    if (after != nullptr) files.emplace(std::string("n/") + file, after);
    for (const std::string side : {"o/m/", "n/m/"}) {
      files.emplace(side + "main.tf",
                    std::string("variable p { default = \"../data/a.txt\" }\noutput o { value = ") +
                        value + " }");
      files.emplace(side + "t.tftpl", "${file(\"b.txt\")}");
    }
    BOOST_TEST(Sandbox(files).run("tfpp diff -r o n").status == 1, value);
  }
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
