// SPDX-License-Identifier: BSL-1.0
// Law S6 for `tfpp init --from`: it promises an empty plan only if Git will keep all that the plan
// needs, and no more.
#include "command/conversion.hpp"

#include <boost/test/unit_test.hpp>

#include <string>

namespace command_init_git_tests {

using namespace tfpp_command_test;
using namespace tfpp_command_test::conversion;

/// Runs the commands for Git that `convert >steps` has printed, and lists what a commit would have.
std::string then_staged() {
  return " >steps; cat steps; (cd new && eval \"$(grep -E '^  (printf|git add|mv) ' ../steps)\"); "
         "git add -A && git ls-files | sed 's/^/staged /'";
}

BOOST_AUTO_TEST_SUITE(command_init_git)

BOOST_AUTO_TEST_CASE(the_printed_commands_bring_the_manifest_and_the_moves_into_git) {
  const tfpp_test::Files files{{"old/.gitignore", "*.json"}, {"old/app/main.tf", resource}};
  expect(run(files, "git init -q && convert --in-place" + then_staged() +
                        "; git check-ignore old/app/moved.tf.json || echo kept"),
         {"The rule *.json in ../old/.gitignore", "staged old/.tfpp-manifest.json", "kept"},
         {promise});
  expect(run(files, "git init -q && convert" + then_staged() +
                        "; cmp new/files/.gitignore new/terraform/.gitignore && echo same"),
         {"staged new/terraform/.tfpp-manifest.json", "same"}, {promise});
}

BOOST_AUTO_TEST_CASE(a_file_that_is_tracked_in_spite_of_a_rule_stays_tracked) {
  expect(run({{"old/.gitignore", "*_override.tf\n"},
              {"old/main.tf", resource},
              {"old/size_override.tf", resource}},
             "git init -q && git add -f old && convert" + then_staged()),
         {"staged new/terraform/size_override.tf"});
}

BOOST_AUTO_TEST_CASE(the_rules_of_the_project_hide_none_of_its_files) {
  expect(run({{"old/tfplan/tfplan_bucket.tf", resource}, {"old/tfplan.sh", ""}},
             "git init -q && git add old && convert" + then_staged()),
         {promise, "staged new/src/tfplan/tfplan_bucket.cpp", "staged new/files/tfplan.sh",
          "staged new/terraform/tfplan/tfplan_bucket.tf"},
         {"git add -f"});
}

BOOST_AUTO_TEST_CASE(a_committed_state_stays_committed) {
  const tfpp_test::Files files{{"old/main.tf", resource}, {"old/terraform.tfstate", state}};
  expect(run(files, "git init -q && git add old && convert" + then_staged()),
         {"is a state that Git tracks", "--in-place", "staged new/terraform/terraform.tfstate"},
         {promise});
  expect(run(files, "commit && convert --in-place"), {promise}, {"tfstate"});
}

BOOST_AUTO_TEST_CASE(rules_above_the_folder_that_a_copy_loses_are_named) {
  expect(run({{"old/.gitignore", "output/\n"}, {"old/infra/main.tf", resource}},
             "commit && tfpp init new --from old/infra --program ./none"),
         {"old/.gitignore has rules for the old directory"}, {promise});
}

BOOST_AUTO_TEST_CASE(a_file_that_a_filter_encrypts_is_neither_converted_nor_copied) {
  for (const std::string way : {"--in-place", ""})
    expect(run({{"old/.gitattributes", "secrets.tf filter=git-crypt\n"},
                {"old/main.tf", "output \"a\" { value = local.a }\n"},
                {"old/secrets.tf", "locals { a = \"SECRET\" }\n"}},
               "commit && convert " + way + " && ! grep -r SECRET new && echo clean"),
           {"old/secrets.tf is not converted, because a Git filter encrypts it", "clean"},
           {"undeclared-local"});
}

BOOST_AUTO_TEST_CASE(a_checkout_with_crlf_is_converted_with_the_line_ends_of_the_repository) {
  expect(run({{"old/main.tf", "output \"a\" {\n  value = <<E\napt update\nE\n}\n"}},
             "commit && git -C old config core.autocrlf true && rm old/main.tf && "
             "git -C old checkout -q . && convert --in-place && cat new/src/main.cpp"),
         {"old/main.tf has CRLF in this checkout", "\"apt update\\n\""}, {promise});
}

BOOST_AUTO_TEST_CASE(ignored_files_cause_no_findings_and_are_advised) {
  expect(run({{"old/.gitignore", "*.pem\n"},
              {"old/main.tf",
               "variable \"key\" { default = \"b.pem\" }\n"
               "output \"a\" { value = [file(\"a.pem\"), file(var.key)] }\n"},
              {"old/a.pem", ""},
              {"old/b.pem", ""}},
             "convert"),
         {" terraform/a.pem\n", " terraform/b.pem\n"}, {"findings"});
}

BOOST_AUTO_TEST_CASE(generated_code_that_git_ignores_is_named) {
  expect(run({{"old/.gitignore", "cdktf.out\n"},
              {"old/cdktf.json", "{}"},
              {"old/cdktf.out/stacks/web/cdk.tf.json", "{}"}},
             "commit && convert"),
         {"such as cdktf.out/stacks/web/cdk.tf.json", "pass --from old/cdktf.out"});
}

BOOST_AUTO_TEST_CASE(the_variables_of_a_hook_do_not_change_what_is_ignored) {
  expect(run({{"old/.gitignore", "*.key\n"}, {"old/main.tf", resource}, {"old/a.key", ""}},
             "git init -q && GIT_DIR=$PWD/.git convert"),
         {"a.key (Git ignores it)"});
}

BOOST_AUTO_TEST_CASE(submodules_and_worktrees_stay_as_they_are) {
  for (const std::string way : {"--in-place", ""})
    expect(
        run({{"old/.gitignore", "*.json"}, {"old/app/main.tf", resource}},
            "commit && git -C old worktree add -q branch && "
            "git -C old -c protocol.file.allow=always submodule -q add \"$PWD/old\" vendor && "
            "convert " +
                way + " && echo \"[$(ls new/src)]\""),
        {"old/branch is not converted", "old/vendor is not converted", "The rule *.json", "[app]"},
        {"fatal"});
}

BOOST_AUTO_TEST_CASE(the_source_of_an_untracked_private_file_is_named_and_private) {
  expect(run({{"old/main.tf", resource}, {"secrets.tf", "locals { password = \"SECRET\" }\n"}},
             "commit && chmod 600 secrets.tf && mv secrets.tf old && convert --in-place && "
             "ls -l new/src/secrets.cpp"),
         {"Its values are now in src/secrets.cpp", "-rw-------"}, {"src/main.cpp", "SECRET"});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace command_init_git_tests
