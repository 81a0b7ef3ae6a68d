// SPDX-License-Identifier: BSL-1.0
// Law S8: neither a save nor the steps that it prints remove what a person wrote, unseen. Git and
// Terraform are the judges.
#include "support/answers.hpp"
#include "support/process.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>
#include <sys/resource.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <sstream>
#include <string>

namespace laws_kept_work_tests {

using namespace tfpp;
using tfpp_test::Files;
using tfpp_test::says;

Document hcl(const std::string& text) { return *load(text, {.name = "main.tf"}); }

std::string object(const std::string& name, const std::string& input = "1") {
  return R"(resource "terraform_data" ")" + name + "\" {\n  input = " + input + "\n}\n";
}

struct Repository {
  explicit Repository(bool keeps_layout = false) {
    options.keep_layout = keeps_layout;
    run("git init -qb main && echo '*.tfstate*' >.git/info/exclude");
  }

  /// Returns what a command prints. It must succeed.
  [[nodiscard]] std::string output_of(const std::string& command) const {
    const auto result = tfpp_test::run_process(
        {"sh", "-c",
         "cd \"$0\" && export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=a GIT_COMMITTER_NAME=a "
         "EMAIL=a@example.test && " +
             command,
         top.path().string()},
        tfpp_test::environment_without("GIT_"));
    BOOST_TEST_REQUIRE(result.status == 0, command << '\n' << result.out << result.err);
    return result.out;
  }
  void run(const std::string& command) const { static_cast<void>(output_of(command)); }
  void commit() const { run("git add -A && git commit -qm change"); }
  [[nodiscard]] std::string status() const { return output_of("git status --porcelain"); }

  [[nodiscard]] Project empty() const { return Project().laid_over(top.path()); }
  [[nodiscard]] Project with(const Files& files) const {
    Root root("app");
    for (const auto& [name, text] : files) root.file(name, hcl(text));
    return empty().add(root);
  }

  /// Saves and commits.
  void publish(const Project& project) const {
    project.save(top.path(), options);
    BOOST_TEST(project.is_current(top.path(), options));
    commit();
  }
  [[nodiscard]] std::string report_of(const Project& project) const {
    return project.save(top.path(), options).text();
  }
  /// Returns nothing if the save succeeds.
  [[nodiscard]] std::string refusal_of(const Project& project) const try {
    project.save(top.path(), options);
    return {};
  } catch (const Error& error) {
    return error.what();
  }

  /// Runs the steps that a save prints for a conflict. Returns the refusal that stops them, if any.
  [[nodiscard]] std::string follow_steps(const Project& project) const {
    std::istringstream steps(refusal_of(project));
    std::string line;
    std::getline(steps, line);
    BOOST_TEST_REQUIRE(says(line, {"it has a merge conflict"}));
    while (std::getline(steps, line)) {
      if (line != "  save the project again") {
        run(line);
      } else if (std::string refusal = refusal_of(project); !refusal.empty()) {
        return refusal;
      }
    }
    return {};
  }

  [[nodiscard]] WorkingDirectory root() const {
    return {TerraformProgram(tfpp_test::TerraformJudge::program()), top.path() / "app"};
  }
  void apply() const { BOOST_TEST_REQUIRE(root().apply({.run = tfpp_test::without_settings()})); }
  [[nodiscard]] bool keeps_all_objects() const {
    const Plan plan = root().plan({.run = tfpp_test::without_settings()});
    return plan.ok &&
           std::ranges::count(plan.changes, ChangeAction::destroy, &ResourceChange::action) == 0;
  }

  tfpp_test::ScratchDirectory top{};
  ProjectOptions options = tfpp_test::accepting_moves();
};

BOOST_AUTO_TEST_SUITE(laws_kept_work, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(a_root_that_leaves_the_program_is_compared_while_it_has_other_files) {
  for (const bool is_laid_over : {true, false}) {
    for (const std::string& rest : {object("db"), std::string("terraform {}\n")}) {
      Repository repo;
      const Project none = is_laid_over ? repo.empty() : Project();
      repo.top.write({{"app/hand.tf", rest}});
      repo.publish(Project(none).add(Root("app").file("dns.tf", hcl(object("dns")))));
      BOOST_TEST(
          says(repo.refusal_of(none), {"app:terraform_data.dns", R"(hand_back("app/dns.tf"))"}));
      BOOST_TEST(repo.status() == "");
      repo.options.accepted_losses = {"app:terraform_data.dns"};
      repo.publish(none);
      repo.run("test ! -e app/dns.tf");
    }
  }
}

BOOST_AUTO_TEST_CASE(such_a_root_keeps_its_recorded_moves) {
  Repository repo;
  repo.publish(repo.with({{"dns.tf", object("old")}}));
  repo.apply();
  repo.publish(repo.with({{"dns.tf", object("dns")}}));
  repo.top.write({{"app/hand.tf", object("dns")}});
  BOOST_TEST(repo.report_of(repo.empty()) ==
             "remove app/dns.tf\n0 written, 1 unchanged, 1 removed\n");
  repo.publish(repo.empty());
  BOOST_TEST(repo.keeps_all_objects());
}

BOOST_AUTO_TEST_CASE(a_module_that_leaves_the_program_is_compared_while_it_has_a_caller) {
  const Repository repo;
  repo.top.write({{"app/hand.tf", "module m {\nsource = \"../m\"\nn = 1\n}"}});
  repo.publish(
      repo.empty().add(LocalModule("m").file("main.tf", hcl("variable n {}\n" + object("a")))));
  BOOST_TEST(says(repo.refusal_of(repo.empty()), {"app:module.m.terraform_data.a"}));
  BOOST_TEST(repo.report_of(repo.empty().hand_back("m")) ==
             "keep   m/main.tf (now hand-written)\n0 written, 0 unchanged, 0 removed\n");
}

BOOST_AUTO_TEST_CASE(a_file_whose_contents_vanish_is_deleted_only_on_request) {
  for (const char* text : {"output o { value = 1 }", "locals { b = 1 }", "# A note.\n",
                           "terraform { required_version = \">= 1\" }"}) {
    Repository repo;
    const std::string rest = "terraform {}\nlocals { a = 1 }";
    repo.publish(repo.with({{"main.tf", rest}, {"old.tf", text}}));
    repo.publish(repo.with({{"main.tf", rest}, {"new.tf", text}}));
    const Project stale = repo.with({{"main.tf", rest}});
    BOOST_TEST(says(repo.refusal_of(stale), {"would delete", R"(hand_back("app/new.tf"))"}));
    BOOST_TEST(says(stale.is_current(repo.top.path(), repo.options).message(), {"would delete"}));
    BOOST_TEST(says(repo.refusal_of(repo.empty().add(Root("other").file("new.tf", hcl(text)))),
                    {"app/main.tf", "app/new.tf", "only one project"}));
    BOOST_TEST(repo.status() == "");
    const std::array arguments{"generate", "--accept-losses"};
    BOOST_TEST(save_as_command(stale, repo.options, 2, arguments.data()) == 0);
    BOOST_TEST(says(repo.status(), {" D app/new.tf"}));
  }
}

BOOST_AUTO_TEST_CASE(a_file_and_then_its_root_are_handed_back) {
  const Repository repo(/*keeps_layout=*/true);
  const auto user = [](const char* name) { return object(name, "terraform_data.db.id"); };
  repo.publish(repo.with({{"main.tf", user("old")}, {"db.tf", object("db")}}));
  repo.apply();
  Project whole = repo.with({{"main.tf", user("web")}, {"db.tf", object("db")}});
  repo.publish(whole);
  BOOST_TEST(says(repo.refusal_of(whole.hand_back("app/db.tf")), {"the program still has it"}));

  repo.run("echo 'output hotfix { value = 1 }' >>app/db.tf && git commit -qam edit");
  const Project rest = repo.with({{"main.tf", user("web")}});
  BOOST_TEST(
      says(repo.refusal_of(rest), {"removes it", "output.hotfix", R"(hand_back("app/db.tf"))"}));
  const Project handing = Project(rest).hand_back("app/db.tf");
  BOOST_TEST(testing::checks_clean(handing));
  BOOST_TEST(!handing.is_current(repo.top.path(), repo.options));
  BOOST_TEST(repo.report_of(handing) ==
             "keep   app/db.tf (now hand-written)\n0 written, 2 unchanged, 0 removed\n");
  BOOST_TEST(rest.is_current(repo.top.path(), repo.options));

  BOOST_TEST(repo.empty().hand_back("app").save(repo.top.path(), repo.options).moves.empty());
  BOOST_TEST(repo.report_of(repo.empty()) == "0 written, 0 unchanged, 0 removed\n");
  BOOST_TEST(repo.status() == " M .tfpp-manifest.json\n");
  BOOST_TEST(repo.keeps_all_objects());
}

/// Each branch renames the resource in one file, and then runs a command. Returns both renames.
Project merge_renames(const Repository& repo, const std::string& theirs, const std::string& ours) {
  const auto version = [&](const char* dns, const char* web) {
    return repo.with({{"backend.tf", "terraform {}"},
                      {"dns.tf", object(dns, "1")},
                      {"main.tf", object(web, "2")},
                      {"outputs.tf", "output o { value = 1 }"}});
  };
  repo.publish(version("a", "b"));
  repo.apply();
  repo.run("git checkout -qb theirs");
  repo.publish(version("dns", "b"));
  repo.run(theirs + " && git add -A && git commit -qm edit && git checkout -q main && " + ours);
  repo.publish(version("a", "web"));
  repo.run("! git merge theirs");
  return version("dns", "web");
}

BOOST_AUTO_TEST_CASE(the_steps_of_a_merge_stage_only_generated_files) {
  for (const bool keeps_layout : {false, true}) {
    const Repository repo(keeps_layout);
    const Project merged = merge_renames(repo, "echo a >app/deploy.sh", "echo b >app/deploy.sh");
    repo.run("touch app/.env");
    BOOST_TEST(testing::checks_clean(merged));
    BOOST_TEST(repo.follow_steps(merged) == "");
    BOOST_TEST(repo.status() ==
               "M  .tfpp-manifest.json\nAA app/deploy.sh\nM  app/dns.tf\nM  app/moved.tf.json\n?? "
               "app/.env\n");
    BOOST_TEST(repo.keeps_all_objects());
  }
}

BOOST_AUTO_TEST_CASE(a_manifest_in_which_git_repeats_an_entry_gets_the_steps) {
  const Repository repo;
  repo.top.write({{".tfpp-manifest.json", R"({
  "version": 2,
  "files": {
    "app/moved.tf.json": ["1"],
    "app/moved.tf.json": ["2"]
  }
<<<<<<< HEAD
=======
>>>>>>> theirs
})"}});
  BOOST_TEST(says(repo.refusal_of(repo.empty()), {"git checkout --ours"}));
}

BOOST_AUTO_TEST_CASE(the_steps_of_a_merge_stop_at_an_edit_and_overwriting_shows_it) {
  Repository repo(/*keeps_layout=*/true);
  const Project merged = merge_renames(
      repo,
      R"(printf 'output hotfix { value = 1 }\nlocals { password = "hunter2" }\n' >>app/outputs.tf)",
      "true");
  BOOST_TEST(says(repo.follow_steps(merged), {"changed app/outputs.tf;", "output.hotfix"}));
  repo.run("grep hotfix app/outputs.tf");
  repo.options.overwrite_edits = true;
  const std::string report = repo.report_of(merged);
  BOOST_TEST(says(report, {"discarded", "password", "output.hotfix"}));
  BOOST_TEST(report.find("hunter2") == std::string::npos, report);
}

BOOST_AUTO_TEST_CASE(an_edit_inside_a_conflict_is_shown_and_passes_once_the_program_follows) {
  for (const bool keeps_layout : {false, true}) {
    const Repository repo(keeps_layout);
    const auto version = [&](const char* port) {
      return repo.with({{"main.tf", object("a", port)}});
    };
    repo.publish(version("80"));
    repo.run("git checkout -qb theirs");
    repo.top.write({{"app/main.tf", object("a", "  443")}});
    repo.run("git commit -qam edit && git checkout -q main");
    repo.publish(version("81"));
    repo.run("! git merge theirs");
    BOOST_TEST(says(repo.refusal_of(version("81")), {"their side", "81 -> 443"}));
    BOOST_TEST(repo.refusal_of(version("443")) == "");
  }
}

BOOST_AUTO_TEST_CASE(a_converted_file_of_moves_gets_the_new_moves_too) {
  for (const bool keeps_layout : {false, true}) {
    const Repository repo(keeps_layout);
    repo.publish(repo.with({{"main.tf", object("a")}}));
    repo.apply();
    for (const char* name : {"b", "c", "d"})
      repo.publish(repo.with(
          {{"main.tf", object(name)},
           {"moved.tf.json", "moved {\nfrom = terraform_data.a\nto = terraform_data.b\n}"}}));
    BOOST_TEST(repo.keeps_all_objects());
  }
}

BOOST_AUTO_TEST_CASE(a_save_that_fails_halfway_says_to_save_again) {
  Repository repo;
  repo.options = {};
  // A save that repeats the last one makes no temporary copy, and so fails only when it writes.
  const Project project = Project().file("large", std::string(8192, 'a'));
  repo.publish(project);
  std::filesystem::remove(repo.top.path() / "large");
  rlimit usual{};
  getrlimit(RLIMIT_FSIZE, &usual);
  const rlimit small{4096, usual.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  setrlimit(RLIMIT_FSIZE, &small);
  const std::string error = repo.refusal_of(project);
  setrlimit(RLIMIT_FSIZE, &usual);
  static_cast<void>(std::signal(SIGXFSZ, handler));
  BOOST_TEST(says(error, {"large", "save again before you apply"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace laws_kept_work_tests
