// SPDX-License-Identifier: BSL-1.0
// `tfpp init --from`, without a compiler. tests/build/package/adoption.sh builds and applies a
// project.
#include "command/conversion.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_init_from_tests {

using namespace tfpp_command_test;
using namespace tfpp_command_test::conversion;

constexpr const char* schemas = R"({"format_version": "1.0",
  "provider_versions": {"hashicorp/random": "3.6.0"},
  "provider_schemas": {"example.com/acme/other": {},
  "registry.terraform.io/hashicorp/random": {"resource_schemas": {"random_pet": {"block":
  {"attributes": {"prefix": {"type": "string", "optional": true}}}}}}}})";

BOOST_AUTO_TEST_SUITE(command_init_from)

BOOST_AUTO_TEST_CASE(a_folder_is_a_root_unless_another_calls_it) {
  const auto result = run({{"old/main.tf", call("./modules/aws")},
                           {"old/modules/aws/main.tf", resource},
                           {"old/examples/a/main.tf", call("../..")},
                           {"old/examples/b/main.tf", call("../../modules/aws")}},
                          "convert && cat new/configuration.cpp");
  expect(result, {"2 roots and 2 local modules", "(LocalModule(\".\")", "(Root(\"examples/a\")",
                  "(Root(\"examples/b\")", "aws_module::main_tf()"});
  BOOST_TEST(count_of(result.out, "LocalModule(\"modules/aws\")") == 1U);
}

BOOST_AUTO_TEST_CASE(each_configuration_file_gets_a_source_file_and_the_rest_is_copied) {
  const auto result =
      run({{"old/1 a/main.tf", resource},
           {"old/1 a/main.tofu", resource},
           {"old/1 a/main.tf.json", "{}"},
           {"old/1 a/empty.tf", ""},
           {"old/1 a/override.tf", resource},
           {"old/1 a/.terraform.lock.hcl", ""},
           {"old/1 a/tests/a.tftest.hcl", "run \"a\" {}\n"},
           {"old/1 a/x.tfvars", ""},
           {"old/README.md", ""},
           {"old/run.sh", ""}},
          "chmod +x old/run.sh && convert >&2 && cd new && test -x files/run.sh && "
          "test -f terraform/1\\ a/.terraform.lock.hcl && test -f terraform/.tfpp-manifest.json && "
          "find files src -type f | LC_ALL=C sort");
  BOOST_TEST(result.out ==
                 "files/1 a/tests/a.tftest.hcl\nfiles/1 a/x.tfvars\nfiles/README.md\nfiles/run.sh\n"
                 "src/1_a/empty.cpp\nsrc/1_a/main.cpp\nsrc/1_a/main_2.cpp\nsrc/1_a/main_3.cpp\n"
                 "src/1_a/override.cpp\n",
             result.out << result.err);
}

BOOST_AUTO_TEST_CASE(links_to_one_file_share_a_function) {
  const auto result =
      run({{"old/dev/shared.tf", resource}, {"old/prod/main.tf", ""}},
          "ln -s ../dev/shared.tf old/prod && ln -s .. old/dev/up && convert && "
          "cat new/configuration.cpp && test ! -e new/src/prod/shared.cpp && echo once");
  BOOST_TEST(count_of(result.out, "dev_root::shared_tf()") == 2U, result.out << result.err);
  expect(result, {"once", "dev/up (a link that cannot be followed"});
}

BOOST_AUTO_TEST_CASE(secrets_stay_behind_and_the_original_is_only_read) {
  const std::string plan = std::string("PK\3\4SECRET PK\1\2") + std::string(24, ' ') + '\6' +
                           std::string(17, ' ') + "tfplan";
  for (const char* repository :
       {"true", "git init -q", "git init -q old", "git init -q && echo /old >.gitignore"}) {
    const auto result =
        run({{"old/.gitignore", "*.tfvars\n/cache\nlocal.tf\n*.pem\n"},
             {"old/app/main.tf", "output \"a\" { value = file(\"${path.module}/key.pem\") }\n"},
             {"old/app/local.tf", "locals { a = \"SECRET\" }\n"},
             {"old/app/key.pem", "SECRET"},
             {"old/app/other.pem", "SECRET"},
             {"old/app/terraform.tfvars", "a = \"SECRET\"\n"},
             {"old/app/terraform.tfstate", state},
             {"old/app/terraform.tfstate.backup", state},
             {"old/app/terraform.tfstate.d/qa/terraform.tfstate", state},
             {"old/app/.terraform/environment", "SECRET"},
             {"old/app/out", plan},
             {"old/states/copy.json", state},
             {"old/cache/a/b", "SECRET"}},
            std::string(repository) +
                " && ln -s key.pem old/app/link && cp -a old before && convert && diff -r old "
                "before && "
                "cat new/.gitignore && ! grep -r SECRET new && echo clean");
    expect(result, {"clean", "app/.terraform (the data", "app/out (a plan)",
                    "  cache/ (Git ignores it)", "app/link (Git ignores it)",
                    "/old/app/terraform.tfstate terraform/app/terraform.tfstate\n",
                    " terraform/app/terraform.tfstate.d\n", "mkdir -p terraform/states && mv ",
                    " terraform/app/terraform.tfvars\n", " terraform/app/key.pem\n",
                    " terraform/app/local.tf\n", "\n/terraform/app/key.pem\n",
                    "\n/terraform/states/copy.json*\n"});
    BOOST_TEST(
        (!has(result.out, "terraform/app/other.pem") && !has(result.out + result.err, "SECRET")));
  }
}

BOOST_AUTO_TEST_CASE(the_rules_of_repositories_around_and_inside_the_tree_apply) {
  expect(run({{".gitignore", "*.key\n"},
              {"old/main.tf", resource},
              {"old/a.key", ""},
              {"old/kept.key", ""},
              {"old/inner/.gitignore", "b\n"},
              {"old/inner/b", ""}},
             "git init -q && git init -q old/inner && git add -f old/kept.key && convert"),
         {"  a.key (Git", "  inner/b (Git", "git add -f files/kept.key\n",
          "git add -f terraform/kept.key\n"});
}

BOOST_AUTO_TEST_CASE(only_a_tree_with_rules_to_ignore_needs_git) {
  expect(run({{"old/main.tf", resource}},
             "(PATH=/none; convert) && rm -r new && touch old/.gitignore && (PATH=/none; convert)"),
         {"Created a project", "may hold secrets; install git"});
}

BOOST_AUTO_TEST_CASE(the_project_may_be_inside_the_tree_but_not_among_its_files) {
  expect(run({{"old/app/main.tf", resource}},
             "cd old && tfpp init infra --from . && tfpp init . --from ."),
         {"1 root and 0 local modules", "holds files of ., which must stay"});
}

BOOST_AUTO_TEST_CASE(a_need_outside_the_tree_names_the_folder_to_pass) {
  for (const std::string& text :
       {call("../shared"), call("../old/inner"),
        std::string("output \"a\" { value = file(\"../shared/main.tf\") }\n"),
        std::string("output \"a\" { value = file(\"link\") }\n"),
        std::string("terraform {\n  backend \"local\" { path = \"../a.tfstate\" }\n}\n")}) {
    const auto result = run({{"all/old/main.tf", text},
                             {"all/old/inner/main.tf", ""},
                             {"all/shared/main.tf", resource}},
                            "cd all && ln -s ../shared/main.tf old/link && convert; echo $?; ls");
    BOOST_TEST((result.out == "2\nold\nshared\n" && result.err.ends_with("/all\n")),
               text << result.out << result.err);
  }
}

BOOST_AUTO_TEST_CASE(a_failure_leaves_nothing_behind) {
  const auto broken =
      run({{"old/a/main.tf", "resource {"}, {"old/b/main.tf", "locals {"}}, "convert; echo $?; ls");
  BOOST_TEST(broken.out == "2\nold\n");
  expect(broken, {"old/a/main.tf:1", "old/b/main.tf:1"});
  const auto full = run({{"old/main.tf", resource}, {"new/mine", ""}},
                        "mkdir -p old/$(printf '%0255d' 0) && touch old/$(printf '%0252d' 0).tf && "
                        "convert; echo $?; ls -A new");
  BOOST_TEST(full.out == "2\nmine\n", full.out << full.err);
}

BOOST_AUTO_TEST_CASE(the_findings_of_the_original_are_listed_and_recorded) {
  expect(
      run({{"old/app/main.tf", call("../net") + "variable \"idle\" { default = 1 }\n"},
           {"old/good/main.tf", resource},
           {"old/net/main.tf", "output \"a\" { value = var.none }\n"}},
          "convert && cat new/known_findings.txt new/validate.cpp"),
      {"app/main.tf: warning: Unused variable in var.idle [unused-variable]",
       "\nnet/main.tf:output.a:value:undeclared-variable:var.none\n", "roots = {\n    \"app\"};"},
      {promise});
}

BOOST_AUTO_TEST_CASE(lint_rules_for_cpp_are_applied_to_the_original_too) {
  expect(run({{"old/main.tf",
               "variable \"a\" {}\noutput \"b\" {\n  value = [\"see var.a\", { k = 1, k = var.a "
               "}]\n}\n"}},
             "convert && cat new/known_findings.txt"),
         {":repeated-key:", ":streamed-reference:"});
}

BOOST_AUTO_TEST_CASE(an_uncalled_module_that_needs_a_caller_may_be_invalid) {
  expect(run({{"old/main.tf",
               "terraform {\n  required_providers {\n    a = { configuration_aliases = [a.b] }\n  "
               "}\n}\n"}},
             "convert && cat new/validate.cpp"),
         {"roots = {\n    \".\"};"});
}

BOOST_AUTO_TEST_CASE(a_tree_that_only_opentofu_reads_selects_it) {
  expect(
      run({{"old/main.tofu", resource}}, "tfpp init new --from old && cat new/*.cpp"),
      {"TerraformProgram(\"tofu\")", "{.write = {.target = tfpp::Target{tfpp::Product::opentofu}"});
}

BOOST_AUTO_TEST_CASE(roots_with_the_same_backend_settings_are_marked_as_partial) {
  const std::string backend = "terraform {\n  backend \"gcs\" { bucket = \"states\" }\n}\n";
  expect(run({{"old/a/main.tf", backend}, {"old/b/main.tf", backend}, {"old/c/main.tf", resource}},
             "convert && cat new/configuration.cpp"),
         {"Root(\"a\").partial_backend()", "Root(\"b\").partial_backend()", "Root(\"c\")\n",
          "[unknown-state-location]"});
}

BOOST_AUTO_TEST_CASE(a_provider_gets_classes_if_the_schemas_fit_it) {
  const std::string blocks =
      "resource \"random_pet\" \"a\" {}\nresource \"null_resource\" \"a\" {}\n";
  const std::string show = " && cat new/CMakeLists.txt new/src/main.cpp";
  const tfpp_test::Files files{{"old/main.tf", blocks}, {"s.json", schemas}};
  const auto typed = run(files, "convert --schemas s.json" + show);
  expect(typed, {"\"hashicorp/random=~> 3.6\"", "random::Pet(",
                 "hashicorp/null are untyped, because the schemas do not contain it"});
  BOOST_TEST(!has(typed.out, "acme/other"));
  const auto untyped = run(files, "convert" + show);
  expect(untyped, {"hashicorp/random are untyped", "Resource(\"random_pet\""});
  BOOST_TEST(!has(untyped.out, "tfpp_generate"));
  expect(run(files,
             "echo 'provider \"random\" { version = \"~> 2.0\" }' >old/a.tf && convert --schemas "
             "s.json"),
         {"hashicorp/random are untyped, because the code does not allow version 3.6.0"});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_init_from_tests
