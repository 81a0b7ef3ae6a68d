// SPDX-License-Identifier: BSL-1.0
// `tfpp init --from --in-place` and `--only`. tests/build/package/in_place.sh builds such a
// project.
#include "command/conversion.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_init_in_place_tests {

using namespace tfpp_command_test;
using namespace tfpp_command_test::conversion;

tfpp_test::Files two_roots() {
  return {{"old/dev/main.tf", call("../net")},  {"old/dev/terraform.tfstate", state},
          {"old/dev/terraform.tfvars", ""},     {"old/net/main.tf", resource},
          {"old/prod/main.tf", call("../net")}, {"old/prod/queue.tf", resource}};
}

BOOST_AUTO_TEST_SUITE(command_init_in_place)

BOOST_AUTO_TEST_CASE(only_the_manifest_is_added_and_nothing_is_copied) {
  expect(run(two_roots(),
             "cp -R old before && convert --in-place; diff -r before old; ls new; "
             "cat new/configuration.hpp old/.tfpp-manifest.json"),
         {"2 roots and 1 local module", promise, "Only in old: .tfpp-manifest.json\nCMakeLists",
          "PROJECT_DIRECTORY \"/../old\"", "\"originals\""},
         {"\nfiles\n", "\nterraform\n", "  mv ", "SECRET"});
}

BOOST_AUTO_TEST_CASE(only_takes_folders_and_files_and_leaves_the_rest_hand_written) {
  const std::string show = " && cat new/configuration.cpp";
  expect(run(two_roots(), "convert --in-place --only dev" + show),
         {"1 root and 0 local modules", "Root(\"dev\")"}, {"\"prod\"", "LocalModule(\"net\")"});
  expect(
      run(two_roots(), "convert --in-place --only old/prod/queue.tf --only net/" + show),
      {"Root(\"prod\")\n    .file(\"queue.tf\", prod_root::queue_tf()));", "LocalModule(\"net\")"},
      {"\"dev\""});
  expect(run(two_roots(), "convert --in-place --only none; ls"),
         {"--only none names no configuration file"}, {"new\n"});
}

BOOST_AUTO_TEST_CASE(a_copy_keeps_the_other_configuration_files_hand_written) {
  expect(run(two_roots(), "convert --only dev && cd new && find . -name 'main.*'"),
         {"./src/dev/main.cpp", "./terraform/net/main.tf", "./terraform/prod/main.tf"},
         {"./files/net", "./src/prod"});
}

BOOST_AUTO_TEST_CASE(a_later_run_rewrites_nothing_and_prints_the_lines_to_add) {
  expect(run(two_roots(),
             "convert --in-place --only dev --only prod/main.tf >first && cp -R new before && "
             "convert --in-place --only prod --only net; diff -r before new; "
             "convert --in-place --only dev"),
         {"target_sources(configuration PRIVATE\n  src/net/main.cpp\n  src/prod/queue.cpp)",
          "project.add(LocalModule(\"net\")", "to the directory \"prod\"",
          ".file(\"queue.tf\", prod_root::queue_tf())", "Only in new/src/prod: queue.cpp",
          "has these files already"},
         {"\ndiff ", "Root(\"prod\")"});
}

BOOST_AUTO_TEST_CASE(a_second_project_for_one_folder_is_refused) {
  expect(run(two_roots(),
             "convert --in-place --only dev && tfpp init other --from old --in-place; ls"),
         {"so another project saves there"}, {"\nother\n"});
}

BOOST_AUTO_TEST_CASE(modules_and_files_outside_are_read_where_they_are) {
  expect(run({{"old/main.tf", call("../shared") + "output \"a\" { value = file(\"../a.txt\") }\n"},
              {"shared/main.tf", resource},
              {"a.txt", ""}},
             "convert --in-place"),
         {"1 root and 0 local modules", promise}, {"findings"});
}

BOOST_AUTO_TEST_CASE(a_folder_that_does_not_load_stays_as_it_is) {
  for (const std::string way : {"--in-place", ""})
    expect(run({{"old/app/main.tf", resource}, {"old/fixture/main.tf", "resource {"}},
               "convert " + way + " && echo \"[$(ls new/src)]\""),
           {"old/fixture stays as it is, because it does not load", "[app]"});
}

BOOST_AUTO_TEST_CASE(a_link_stays_a_link) {
  expect(run({{"old/dev/shared.tf", resource}, {"old/prod/main.tf", ""}},
             "ln -s ../dev/shared.tf old/prod && convert --in-place && cat new/configuration.cpp"),
         {"old/prod/shared.tf stays a link", "dev_root::shared_tf()"}, {"prod_root::shared_tf"});
}

BOOST_AUTO_TEST_CASE(the_generator_does_not_own_what_terraform_writes) {
  const tfpp_test::Files files{{"old/main.tf", R"(resource "local_file" "a" {
  filename = "${path.module}/hosts-${terraform.workspace}.ini"
  content  = "a"
}
resource "local_file" "b" {
  filename = "next.tf"
  content  = ""
}
)"},
                               {"old/hosts-prod.ini", "a"},
                               {"old/next.tf", ""}};
  expect(run(files, "convert && find new -name 'hosts*' -o -name 'next*'"),
         {"Terraform writes old/hosts-prod.ini", "new/terraform/hosts-prod.ini"},
         {"new/files/hosts", "next.cpp", promise});
  expect(run(files, "convert --in-place"),
         {"old/next.tf is not converted, because Terraform writes it"});
}

BOOST_AUTO_TEST_CASE(a_module_of_terragrunt_is_no_root_and_lists_no_missing_declaration) {
  expect(run({{"old/app/main.tf", "output \"a\" { value = [var.env, var.size] }\n"},
              {"old/live/prod/terragrunt.hcl", "terraform {\n  source = \"../..//app\"\n}\n"}},
             "convert --in-place && cat new/configuration.cpp new/known_findings.txt"),
         {"0 roots and 1 local module", "Terragrunt runs old/app as a module",
          "\napp/:::undeclared-variable\n"},
         {"Root(", "[undeclared-variable]", promise});
}

BOOST_AUTO_TEST_CASE(a_state_with_an_absolute_path_is_not_moved) {
  expect(run({{"old/web.tfstate", state}},
             R"(mkdir old/web && printf '{"terraform": {"backend": {"local": {"path": "%s"}}}}' )"
             R"("$(pwd -P)/old/web.tfstate" >old/web/cdk.tf.json && convert)"),
         {"so its state stays there", "CDK for Terraform generates old/web/cdk.tf.json"},
         {"  mv ", promise});
}

BOOST_AUTO_TEST_CASE(code_for_opentofu_in_tf_files_selects_it) {
  expect(run({{"old/main.tf",
               "terraform {\n  encryption {\n    method \"unencrypted\" \"a\" {}\n  }\n}\n"}},
             "tfpp init new --from old --in-place && cat new/validate.cpp"),
         {"old/main.tf is for OpenTofu", "TerraformProgram(\"tofu\")"}, {promise});
}

BOOST_AUTO_TEST_CASE(secrets_that_no_rule_hides_are_not_copied) {
  expect(run({{"old/main.tf", "variable \"a\" { sensitive = true }\n"},
              {"old/terraform.tfvars", "a = \"SECRET\"\n"},
              {"old/.env", "TOKEN=SECRET"},
              {"old/id", "-----BEGIN OPENSSH PRIVATE KEY-----\nSECRET"},
              {"old/backup.json", std::string("\xEF\xBB\xBF") + state},
              {"old/old.tfstate.gz", "SECRET"}},
             "convert && ! grep -r SECRET new && echo clean"),
         {"clean", "No rule of Git hides the secrets in old/.env, old/id, old/terraform.tfvars"},
         {promise});
}

BOOST_AUTO_TEST_CASE(except_leaves_files_and_whole_folders_hand_written) {
  tfpp_test::Files files = two_roots();
  files.insert(files.end(), {"old/net/example/main.tf", resource});
  for (const std::string way : {"--in-place", ""})
    expect(
        run(files, "convert --except old/prod/queue.tf --except net/ " + way + " && find new/src"),
        {"src/dev/main.cpp", "src/prod/main.cpp"}, {"queue.cpp", "src/net"});
  expect(run(files, "convert --except none; convert --only dev --except dev/main.tf; ls"),
         {"--except none names no configuration file", "leaves no file to convert"}, {"new\n"});
}

BOOST_AUTO_TEST_CASE(a_file_that_is_not_utf8_stays_hand_written) {
  for (const std::string way : {"--in-place", "", "--in-place --only main.tf --only size.tf"})
    expect(run({{"old/main.tf", "output \"a\" { value = local.a }\n"},
                {"old/size.tf", "# Ma\xDF\nlocals { a = 1 }\n"}},
               "convert " + way + " && ls new/src"),
           {"old/size.tf is not converted, because it is not UTF-8", "main.cpp"},
           {"size.cpp", "undeclared-local"});
}

BOOST_AUTO_TEST_CASE(the_files_of_a_project_above_or_below_stay_with_it) {
  const std::string inner = "tfpp init inner --from old/prod --in-place --program ./none";
  expect(run(two_roots(), inner + " && convert --in-place && find new/src"),
         {"old/prod/queue.tf is not converted, because it belongs to another tfpp", "src/dev"},
         {"src/prod"});
  expect(run(two_roots(), "convert --in-place && " + inner + "; ls"),
         {"belongs to another tfpp project", "no file of old/prod can be converted"}, {"inner\n"});
}

BOOST_AUTO_TEST_CASE(a_file_that_a_tool_generates_is_converted_only_by_name_or_in_a_copy) {
  const auto convert = [](const std::string& line, const std::string& options) {
    return run({{"old/main.tf", resource}, {"old/other.tf", line + "\nlocals {}\n"}},
               "convert " + options + " && ls new/src");
  };
  for (const char* line : {"// TOOL: GENERATED AUTOMATICALLY DO NOT EDIT", "# Generated by make.",
                           "/* This file was auto-generated */", "# @generated\r"})
    expect(convert(line, "--in-place --only ."), {"a tool generates it", "main.cpp"},
           {"other.cpp"});
  for (const char* line : {"# A bucket for generated reports", "# Generated passwords",
                           "# The key is generated by the provider", "# Do not edit on Fridays",
                           "# Keys\n# Generated by the provider"})
    expect(convert(line, "--in-place"), {"other.cpp"});
  for (const char* options : {"--in-place --only other.tf", ""})
    expect(convert("# Generated by make.", options), {"other.cpp"});
}

BOOST_AUTO_TEST_CASE(the_moves_of_a_former_project_are_left_to_the_save) {
  expect(run({{"old/main.tf", resource},
              {"old/moved.tf.json", R"({"moved": [{"//": "Version 1: renamed.",
                 "from": "terraform_data.b", "to": "terraform_data.a"}]})"}},
             "convert --in-place && ls new/src"),
         {"it has recorded moves", "main.cpp"}, {"moved.cpp"});
}

BOOST_AUTO_TEST_CASE(a_repeated_run_prints_its_lines_again_and_keeps_an_edited_source) {
  const std::string start =
      "again() { convert --in-place --only prod; }; "
      "convert --in-place --only dev >first && again >lines && ";
  for (const char* step : {"true", "rm -r new/src/prod"})
    expect(run(two_roots(), start + step + " && again | cmp - lines && ls new/src/prod"),
           {"main.cpp\nqueue.cpp\n"});
  expect(run(two_roots(),
             start + "echo mine >new/src/prod/main.cpp && again && cat new/src/prod/main.cpp"),
         {"src/prod/main_2.cpp", "mine"});
}

BOOST_AUTO_TEST_CASE(only_an_unfinished_project_is_advised_to_be_deleted) {
  const std::string start = "into() { tfpp init $1 --from old --in-place --program ./none; }; ";
  for (const char* project : {"p=old/infra", "p=new"})
    expect(run(two_roots(), start + project + "; into $p && rm $p/CMakeLists.txt && into $p"),
           {"delete that unfinished project"});
  expect(run(two_roots(), start + "into old/dev"), {"choose a new directory"}, {"delete"});
}

BOOST_AUTO_TEST_CASE(code_that_only_opentofu_loads_selects_it) {
  for (const char* text :
       {"resource \"terraform_data\" \"a\" {\n  lifecycle { enabled = true }\n}\n",
        "variable \"p\" {}\nterraform {\n  backend \"local\" { path = var.p }\n}\n"})
    expect(run({{"old/main.tf", text}}, "tfpp init new --from old --in-place"),
           {"old/main.tf is for OpenTofu"}, {promise});
}

BOOST_AUTO_TEST_CASE(a_source_of_terragrunt_may_end_in_a_dot) {
  expect(run({{"old/app/main.tf", resource},
              {"old/live/terragrunt.hcl",
               "terraform {\n  source = \"${get_repo_root()}/app//.\"\n}\n"}},
             "convert --in-place"),
         {"Terragrunt runs old/app as a module"}, {promise});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_init_in_place_tests
