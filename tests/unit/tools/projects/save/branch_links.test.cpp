// SPDX-License-Identifier: BSL-1.0
// tests/laws/merges.test.cpp lets Git and Terraform judge random branches.
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <initializer_list>
#include <string>
#include <utility>

namespace branch_links_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::rejects;
using Folder = tfpp_test::ScratchDirectory;

/// The contents of the objects differ between versions, so that no save finds a move by itself.
Root root_with(std::initializer_list<const char*> names, int version) {
  Root root("r");
  int number = 0;
  for (const char* name : names)
    root.add(Resource("t_a", name).set("n", ++number).set("v", version));
  return root;
}

Project renamed(const char* name, int version) {
  return Project().add(
      root_with({name}, version).add(Moved("t_a.web", "t_a." + std::string(name))));
}

Project scoped(const std::string& name, int version) {
  Project project;
  if (name != "blue") project.move_scope("blue", name);
  return project.add(root_with({(name + "_a").c_str(), (name + "_b").c_str()}, version));
}

ProjectOptions strict() { return tfpp_test::accepting_moves({.overwrite_edits = true}); }

/// The folder after a merge in which each changed file has a conflict, with our manifest.
struct Merge {
  Merge(const Project& base, const Project& our_version, const Project& their_version) {
    Folder original;
    for (const Folder* each : {&original, &ours, &theirs}) base.save(each->path(), strict());
    our_version.save(ours.path(), strict());
    their_version.save(theirs.path(), strict());
    tfpp_test::Files files = tfpp_test::files_in(ours.path());
    tfpp_test::Files unchanged = tfpp_test::files_in(original.path());
    for (const auto& [path, text] : tfpp_test::files_in(theirs.path())) {
      std::string& own = files[path];
      if (path.starts_with('.') || text == unchanged[path] || text == own) continue;
      own = own == unchanged[path]
                ? text
                : "<<<<<<< HEAD\n" + own.append("=======\n").append(text).append(">>>>>>> b\n");
    }
    out.write(files);
  }

  void expect_both_states_kept(const Project& merged,
                               const ProjectOptions& options = strict()) const {
    const SaveReport report = merged.save(out.path(), options);
    const LoadedDirectory saved = load_directory(out.path() / "r");
    BOOST_TEST(checks_clean(saved));
    BOOST_TEST(keeps_addresses(load_directory(ours.path() / "r"), saved), report);
    BOOST_TEST(keeps_addresses(load_directory(theirs.path() / "r"), saved), report);
    BOOST_TEST(report.text().find("cannot be compared") == std::string::npos, report);
    BOOST_TEST(merged.is_current(out.path(), strict()));
  }

  Folder ours{};
  Folder theirs{};
  Folder out{};
};

BOOST_AUTO_TEST_SUITE(branch_links)

BOOST_AUTO_TEST_CASE(two_pasted_moves_of_one_object_both_lead_to_the_chosen_name) {
  const Project base = Project().add(root_with({"web"}, 0));
  for (const Project& merged : {renamed("site", 1), renamed("shop", 2), base})
    Merge(base, renamed("site", 1), renamed("shop", 2)).expect_both_states_kept(merged);
}

BOOST_AUTO_TEST_CASE(two_names_of_a_scope_both_lead_to_the_chosen_one) {
  for (const Project& merged :
       {scoped("green", 1), scoped("teal", 2), scoped("green", 1).move_scope("blue", "teal")})
    Merge(scoped("blue", 0), scoped("green", 1), scoped("teal", 2)).expect_both_states_kept(merged);
}

BOOST_AUTO_TEST_CASE(a_renamed_scope_meets_a_renamed_block) {
  const Project theirs = Project().add(root_with({"blue_store", "blue_b"}, 0));
  const Project merged =
      Project().move_scope("blue", "green").add(root_with({"green_store", "green_b"}, 1));
  Merge(scoped("blue", 0), scoped("green", 1), theirs).expect_both_states_kept(merged);
}

BOOST_AUTO_TEST_CASE(the_scope_moves_of_only_the_other_branch_do_not_stay_behind) {
  const Project ours = Project().add(root_with({"green_a", "green_b"}, 0));
  const Merge git(scoped("blue", 0), ours, scoped("teal", 2));
  git.expect_both_states_kept(ours);
  BOOST_TEST(!exists(git.out.path() / "r/moved_scopes.tf.json"));
}

BOOST_AUTO_TEST_CASE(addresses_that_nothing_connects_are_refused_with_the_line) {
  const Merge git(scoped("blue", 0), scoped("green", 1), scoped("teal", 2));
  std::filesystem::remove(git.out.path() / "r/moved_scopes.tf.json");
  BOOST_TEST(rejects([&] { return scoped("green", 1).save(git.out.path(), strict()); },
                     {"r:t_a.teal_a: a merged branch has it", "project.move_scope(\"teal\", "}));
  ProjectOptions answered = strict();
  answered.accepted_losses = {"r:moved_scopes.tf.json"};
  static_cast<void>(scoped("green", 1).move_scope("teal", "green").save(git.out.path(), answered));
  git.expect_both_states_kept(scoped("green", 1).move_scope("teal", "green"));
}

BOOST_AUTO_TEST_CASE(taking_all_their_files_still_shows_the_line_for_our_address) {
  const Merge git(Project().add(root_with({"web"}, 0)), renamed("site", 1), renamed("shop", 2));
  git.out.write({{"r/main.tf.json", tfpp_test::read_file(git.theirs.path() / "r/main.tf.json")}});
  BOOST_TEST(rejects([&] { return renamed("shop", 2).save(git.out.path(), strict()); },
                     {"r:t_a.site: ", R"(Moved("t_a.site", "t_a.)"}));
}

BOOST_AUTO_TEST_CASE(lines_that_git_put_under_another_name_do_not_join_two_objects) {
  const auto version = [](std::initializer_list<std::pair<const char*, int>> objects) {
    Root root("r");
    for (const auto& [name, number] : objects) root.add(Resource("t_a", name).set("n", number));
    return Project().add(root);
  };
  const Project theirs = version({{"db", 2}});
  const Merge git(version({{"db", 1}}), version({{"store", 1}, {"cache", 9}}), theirs);
  // Git has lined up the name of our new block with the contents of their changed one.
  git.out.write({{"r/main.tf.json", R"({"resource": {"t_a": {
<<<<<<< HEAD
  "store": {"n": 1},
=======
>>>>>>> b
  "cache": {
<<<<<<< HEAD
    "n": 9
=======
    "n": 2
>>>>>>> b
}}}}
)"}});
  BOOST_TEST(rejects([&] { return theirs.save(git.out.path(), strict()); }, {"r:t_a.cache: "}));
  // Their branch might really have a cache of its own, which the move would give away.
  const Project merged = version({{"db", 2}, {"redis", 9}});
  ProjectOptions answered = strict();
  BOOST_TEST(rejects([&] { return merged.save(git.out.path(), answered); },
                     {"r:t_a.cache->t_a.redis: a merged branch has it"}));
  answered.accepted_losses = {"r:t_a.cache->t_a.redis"};
  git.expect_both_states_kept(merged, answered);
}

BOOST_AUTO_TEST_CASE(a_rename_meets_a_change_of_the_keys) {
  const auto version = [](const char* name, bool has_key) {
    Resource block = Resource("t_a", name).set("n", 7);
    if (has_key) block.for_each(List{"a"});
    return Project().add(Root("r").add(block));
  };
  for (const bool had_key : {false, true}) {
    Merge(version("web", had_key), version("site", had_key), version("web", !had_key))
        .expect_both_states_kept(version("site", !had_key));
  }
}

BOOST_AUTO_TEST_CASE(a_scope_moves_whatever_the_order_of_its_blocks) {
  const Moved keyed("t_a.green_web", "t_a.green_web[0]");
  const Resource web = Resource("t_a", "green_web").count(1);
  for (const Root& root : {Root("r").add(keyed, web), Root("r").add(web, keyed)}) {
    const auto documents = Project().add(root).move_scope("blue", "green").documents();
    BOOST_TEST_REQUIRE(documents.contains("r/moved_scopes.tf.json"));
    BOOST_TEST(documents.at("r/moved_scopes.tf.json").find("moved.t_a.blue_web").exists());
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace branch_links_tests
