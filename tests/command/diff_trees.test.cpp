// SPDX-License-Identifier: BSL-1.0
// `tfpp diff -r` misses no file, and says nothing twice.
#include "command/sandbox.hpp"
#include "support/preconditions.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>

namespace command_diff_trees_tests {

using namespace tfpp_command_test;
using tfpp_test::Files;
using tfpp_test::ProcessResult;

/// Returns all that the command prints after `change` has run in a copy of a tree.
std::string report_after(const std::string& change) {
  const Sandbox box(Files{
      {"old/prod/main.tf", "module net { source = \"../modules/net\" }\nvariable size {}\n"},
      {"old/prod/backend.hcl", "key = \"prod\"\nsecret_key = \"hunter\"\n"},
      {"old/prod/a.tfbackend", "key = \"prod\"\ntoken = \"hunter\"\n"},
      {"old/prod/backend.tfvars", "bucket = \"prod\"\n"},
      {"old/prod/prod.tfvars", "size = 1\n"},
      {"old/prod/seed.sh", "echo 1\n"},
      {"old/prod/.terraform.lock.hcl", "# 1\n"},
      {"old/backend/app.conf", "pin = \"hunter\"\n"},
      {"old/modules/net/main.tf", "resource t a { n = 1 }\nresource u b { m = file(\"x\") }\n"},
      {"old/modules/net/files/motd", "hello\n"}});
  const ProcessResult result =
      box.run("cp -R old new && (cd new && " + change + ") && tfpp diff -r old new");
  BOOST_TEST(result.status == (result.out.empty() ? 0 : 1), change);
  return result.out + result.err;
}

BOOST_AUTO_TEST_SUITE(command_diff_trees)

BOOST_AUTO_TEST_CASE(any_other_file_gets_one_line) {
  for (const auto& [change, expected] :
       {std::pair("echo 2 >prod/seed.sh", "~ file prod/seed.sh\n"),
        {"rm prod/prod.tfvars", "- file prod/prod.tfvars\n"},
        {"rm prod/.terraform.lock.hcl", "- file prod/.terraform.lock.hcl\n"},
        {"mkdir tfplan && echo >tfplan/a.sh", "+ directory tfplan\n"},
        {"echo 'workspaces {}' >prod/a.tfbackend", "~ file prod/a.tfbackend\n"},
        {"printf 'key = 1\\nusername = 2' >prod/backend.hcl", "~ file prod/backend.hcl\n"},
        {"echo >README.md", "+ file README.md\n"},
        {"echo >prod/.hidden.tf", "+ file prod/.hidden.tf\n"},
        {"echo >prod/check-tfplan.sh", "+ file prod/check-tfplan.sh\n"},
        {"echo 'pin = 2' >backend/app.conf", "~ file backend/app.conf\n"},
        {"echo '{' >prod/backend.hcl", "~ file prod/backend.hcl\n"},
        {"mkdir -p a/b && echo >a/b/c && echo >a/d.tfvars", "+ directory a\n"},
        {"rm -r modules/net/files", "- directory modules/net/files\n"},
        {"mkdir -p a/b && echo >a/b/c && echo 'resource t a {}' >a/a.tf",
         "~ directory a\n    + t.a\n+ directory a/b\n"}})
    BOOST_TEST(report_after(change) == expected);
}

BOOST_AUTO_TEST_CASE(a_mode_and_a_link_count, *tfpp_test::needs_posix("modes and links")) {
  BOOST_TEST(report_after("chmod +x prod/seed.sh") == "~ file prod/seed.sh\n");
  BOOST_TEST(report_after("chmod o-r prod/seed.sh") == "");
  BOOST_TEST(report_after("ln -s .. prod/up") == "+ file prod/up\n");
  BOOST_TEST(report_after("rm prod/seed.sh && mkfifo prod/seed.sh") == "~ file prod/seed.sh\n");
}

BOOST_AUTO_TEST_CASE(states_plans_and_the_data_of_tools_are_left_out) {
  for (const char* change :
       {"echo {} >prod/terraform.tfstate", "echo >prod/tfplan", "echo >.tfpp-manifest.json",
        "echo >prod/main.tf.map", "mkdir .git && echo >.git/HEAD",
        "mkdir prod/.terraform && echo >prod/.terraform/a.tf",
        "mkdir build && echo >build/CMakeCache.txt && echo '{' >build/a.tf",
        R"(mkdir s && echo '{"serial": 1, "lineage": "x"}' >s/pulled.json)",
        R"(echo '{"format_version": "1.2", "terraform_version": "1.11.0"}' >out.json)"})
    BOOST_TEST(report_after(change) == "");
}

BOOST_AUTO_TEST_CASE(what_a_configuration_reads_is_listed_once_wherever_it_is) {
  const Sandbox box(
      Files{{"a/main.tf",
             "data archive_file z { source_dir = \"src\" }\n"
             "locals { a = [filemd5(\"x.tfvars\"), file(\"y.tfvars\"), file(var.any)] }\n"},
            {"a/x.tfvars", "n = 1\n"},
            {"a/y.tfvars", ""},
            {"a/src/a.c", ""},
            {"a/src/plan.out", ""},
            {"a/src/b/CMakeCache.txt", ""},
            {"a/build/CMakeCache.txt", ""}});
  BOOST_TEST(
      box.run("cp -R a b; cd b; rm y.tfvars; for f in x.tfvars src/a.c src/plan.out "
              "*/CMakeCache.txt "
              "src/b/CMakeCache.txt; do echo >>$f; done; tfpp diff -r ../a . | LC_ALL=C sort")
          .out ==
      "- file y.tfvars\n~ file src/a.c\n~ file src/b/CMakeCache.txt\n~ file src/plan.out\n"
      "~ file x.tfvars\n");
}

BOOST_AUTO_TEST_CASE(a_module_behind_a_link_is_compared_once, *tfpp_test::needs_posix("links")) {
  const Sandbox box(
      Files{{"a/env/main.tf", "module m { source = \"./m\" }\n"}, {"a/mods/m/main.tf", ""}});
  BOOST_TEST(
      box.run("ln -s ../mods/m a/env/m; cp -RP a b; echo 'resource t a {}' >b/mods/m/main.tf; "
              "tfpp diff -r a b")
          .out == "~ directory mods/m\n    + t.a\n");
}

BOOST_AUTO_TEST_CASE(a_heading_may_move_to_the_top_of_a_file) {
  const Sandbox box(Files{{"a/main.tf", "variable env {}\n\n# Sizes\n\nlocals { disk = 20 }\n"},
                          {"b/main.tf", "variable env {}\n"},
                          {"b/sizes.tf", "# Sizes\n\nlocals { disk = 20 }\n"}});
  BOOST_TEST(box.run("tfpp diff a b").status == 0);
}

BOOST_AUTO_TEST_CASE(a_backend_file_hides_only_its_credentials) {
  BOOST_TEST(report_after(R"(printf 'key = "dev"\nsecret_key = "x"\n' >prod/backend.hcl)") ==
             "~ file prod/backend.hcl\n    ~ key: \"prod\" -> \"dev\"\n"
             "    ~ secret_key: (sensitive value) -> (sensitive value)\n");
  BOOST_TEST(report_after(R"(printf 'key = "dev"\ntoken = "x"\n' >prod/a.tfbackend)") ==
             "~ file prod/a.tfbackend\n    ~ key: \"prod\" -> \"dev\"\n"
             "    ~ token: (sensitive value) -> (sensitive value)\n");
  BOOST_TEST(report_after(R"(echo 'bucket = "dev"' >prod/backend.tfvars)") ==
             "~ file prod/backend.tfvars\n    ~ bucket: \"prod\" -> \"dev\"\n");
  BOOST_TEST(report_after(R"(echo 'key = "eu"' >prod/eu.tfbackend)") ==
             "+ file prod/eu.tfbackend\n    + key: \"eu\"\n");
}

BOOST_AUTO_TEST_CASE(a_renamed_module_shows_only_its_changes) {
  BOOST_TEST(report_after("mv modules/net modules/vpc && echo 'resource t a { n = 1 }' "
                          ">modules/vpc/main.tf && sed s,/net,/vpc, ../old/prod/main.tf "
                          ">prod/main.tf") ==
             "~ directory modules/vpc (renamed from modules/net)\n"
             "~ directory modules/vpc\n    - u.b\n"
             "~ directory prod\n    ~ module.net\n"
             "        ~ source: \"../modules/net\" -> \"../modules/vpc\"\n");
}

BOOST_AUTO_TEST_CASE(only_a_moved_block_without_a_rename_is_shown) {
  const Sandbox box(Files{{"a.tf", "resource t a { n = 1 }\n"},
                          {"b.tf",
                           "resource t b { n = 1 }\n# Why.\nmoved {\nfrom = t.a\nto = t.b\n}\n"
                           "moved {\nfrom = t.x\nto = t.y\n}\n"}});
  const std::string report = box.run("tfpp diff a.tf b.tf").out;
  BOOST_TEST((has(report, "has a moved block") && has(report, "+ from: t.x")), report);
  BOOST_TEST(count_of(report, "+ moved") == 1U, report);
}

BOOST_AUTO_TEST_CASE(a_module_with_headings_equals_its_conversions) {
  const Sandbox box(Files{
      {"a/main.tf",
       "variable env {}\n\n# Sizes\n\nlocals { disk = 20 }\n\n# Names\n\nlocals { name = 1 }\n"}});
  const ProcessResult result = box.run(
      "(tfpp json a -o j && tfpp hcl j -o h) >/dev/null && tfpp diff a j && tfpp diff a h && "
      "tfpp diff -r h j");
  BOOST_TEST(result.status == 0);
  BOOST_TEST(result.out + result.err == "");
}

BOOST_AUTO_TEST_CASE(a_file_above_the_limit_for_loading_is_compared,
                     *tfpp_test::needs_posix("sparse files")) {
  const Sandbox box(Files{{"a/main.tf", "locals { a = filemd5(\"big\") }\n"}});
  const std::string grow = "dd if=/dev/null bs=1048576 2>/dev/null ";
  BOOST_TEST(box.run("cp -R a b && " + grow + "of=a/big seek=1100 && " + grow +
                     "of=b/big seek=1101 && tfpp diff a b; tfpp diff -r a b")
                 .out == "~ file big\n~ file big\n");
}

BOOST_AUTO_TEST_CASE(errors_name_the_path_as_it_was_given) {
  const Sandbox box(Files{{"a/a.tf", ""}, {"b/a.tf", "{"}, {"infra/dev/main.tf", "a=1"}});
  const std::string broken = box.run("tfpp diff -r a b").err;
  BOOST_TEST((has(broken, "b/a.tf") && !has(broken, "/./")), broken);
  BOOST_TEST(has(box.run("tfpp diff -r a nope").err, "nope does not exist"));
  const ProcessResult unread = box.run("tfpp fmt --check infra");
  BOOST_TEST(unread.status == 2);
  BOOST_TEST(has(unread.err, "--recursive"), unread.err);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_diff_trees_tests
