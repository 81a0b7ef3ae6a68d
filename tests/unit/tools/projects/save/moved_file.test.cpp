// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace moved_file_tests {

using namespace tfpp;
using namespace tfpp::testing;
using Folder = tfpp_test::ScratchDirectory;

Project with_names(const char* first, const char* second, int size = 2) {
  return Project().add(
      Root("r").add(Resource("t_a", first).set("n", 1), Resource("t_a", second).set("n", size)));
}

ProjectOptions strict(bool overwrites = false) {
  return tfpp_test::accepting_moves({.overwrite_edits = overwrites});
}

/// Our branch renames one resource. Theirs renames the other, and then changes it.
struct Branches {
  Branches() {
    for (const Folder* each : {&ours, &theirs}) with_names("a", "b").save(each->path(), strict());
    with_names("a2", "b").save(ours.path(), strict());
    with_names("a", "b2").save(theirs.path(), strict());
    with_names("a", "b2", 3).save(theirs.path(), strict());
  }

  void conflict_in(const std::string& file) const {
    ours.write({{file, "<<<<<<< HEAD\n" + tfpp_test::read_file(ours.path() / file) + "=======\n" +
                           tfpp_test::read_file(theirs.path() / file) + ">>>>>>> theirs\n"}});
  }

  Folder ours{};
  Folder theirs{};
  Project merged = with_names("a2", "b2", 3);
};

BOOST_AUTO_TEST_SUITE(moved_file)

BOOST_AUTO_TEST_CASE(a_save_after_a_merge_keeps_the_moves_of_both_branches) {
  for (const bool has_other_conflict : {false, true}) {
    const Branches git;
    git.conflict_in("r/moved.tf.json");
    if (has_other_conflict) git.conflict_in("r/main.tf.json");
    const SaveReport report = git.merged.save(git.ours.path(), strict(has_other_conflict));
    BOOST_TEST(report.moves.empty(), report);
    BOOST_TEST(count_is(git.ours.path() / "r", blocks("moved"), 2));
    BOOST_TEST(keeps_addresses(with_names("a", "b"), load_directory(git.ours.path() / "r")));
    BOOST_TEST(git.merged.is_current(git.ours.path(), strict()));
  }
}

BOOST_AUTO_TEST_CASE(a_cherry_pick_drops_the_moves_of_the_commits_that_it_skips) {
  const Folder ours;
  const Folder theirs;
  for (const Folder* each : {&ours, &theirs}) with_names("a", "b").save(each->path(), strict());
  with_names("a2", "b").save(theirs.path(), strict());
  with_names("a2", "b2").save(theirs.path(), strict());
  const Project picked = with_names("a", "b2");
  ours.write({{"r/moved.tf.json", tfpp_test::read_file(theirs.path() / "r/moved.tf.json")},
              {"r/main.tf.json", to_json(picked.root("r").document())}});
  picked.save(ours.path(), strict(true));
  BOOST_TEST(checks_clean(ours.path() / "r"));
  BOOST_TEST(keeps_addresses(with_names("a", "b"), load_directory(ours.path() / "r")));
  BOOST_TEST(picked.is_current(ours.path(), strict()));
}

BOOST_AUTO_TEST_CASE(two_names_for_one_object_both_lead_to_the_chosen_one) {
  for (const bool has_other_conflict : {false, true}) {
    for (const char* chosen : {"a2", "a3"}) {
      const Branches git;
      with_names("a3", "b2", 3).save(git.theirs.path(), strict());
      git.conflict_in("r/moved.tf.json");
      if (has_other_conflict) git.conflict_in("r/main.tf.json");
      const Project merged = with_names(chosen, "b2", 3);
      merged.save(git.ours.path(), strict(true));
      const LoadedDirectory saved = load_directory(git.ours.path() / "r");
      BOOST_TEST(checks_clean(saved));
      for (const char* deployed : {"a", "a2", "a3"})
        BOOST_TEST(keeps_addresses(with_names(deployed, "b"), saved), deployed << " to " << chosen);
      BOOST_TEST(merged.is_current(git.ours.path(), strict()));
      with_names("a4", "b2", 3).save(git.ours.path(), strict());
      BOOST_TEST(keeps_addresses(with_names("a", "b"), load_directory(git.ours.path() / "r")));
    }
  }
}

BOOST_AUTO_TEST_CASE(a_loss_that_comes_with_a_merge_is_blamed_on_the_other_branch) {
  const Folder ours;
  with_names("a", "b").save(ours.path(), strict());
  const Project merged = Project().add(Root("r").add(Resource("t_a", "a").set("n", 1)));
  ours.write({{"r/main.tf.json", to_json(merged.root("r").document())}});
  BOOST_TEST(tfpp_test::rejects([&] { return merged.save(ours.path(), strict(true)); },
                                {"r:t_a.b: a merged branch has it"}));
  ProjectOptions accepting = strict(true);
  accepting.accepted_losses = {"r:t_a.b"};
  merged.save(ours.path(), accepting);
  BOOST_TEST(merged.is_current(ours.path(), strict()));
}

BOOST_AUTO_TEST_CASE(the_commands_leave_nothing_to_the_shell) {
  const Folder top;
  top.write({{"a$b's/.tfpp-manifest.json", "<<<<<<< HEAD\n"}});
  BOOST_TEST(tfpp_test::rejects([&] { return with_names("a", "b").save(top.path() / "a$b's"); },
                                {"--ours -- '", R"(a$b'\''s/.tfpp-manifest.json')"}));
}

BOOST_AUTO_TEST_CASE(a_conflict_in_the_manifest_gives_the_commands) {
  const Branches git;
  git.conflict_in(".tfpp-manifest.json");
  BOOST_TEST(tfpp_test::rejects(
      [&] { return git.merged.save(git.ours.path(), strict()); },
      {"git checkout --ours", ".tfpp-manifest.json", "save the project again", "git add"}));
}

BOOST_AUTO_TEST_CASE(overwriting_keeps_a_move_that_was_written_by_hand) {
  for (const char* name : {"a", "a2"}) {
    const Folder out;
    with_names("a", "b").save(out.path(), strict());
    with_names(name, "b").save(out.path(), strict());
    out.write({{"r/moved.tf.json", R"({"moved": {"from": "t_a.old", "to": "t_a.b"}})"}});
    BOOST_CHECK_THROW(with_names("a2", "b").save(out.path(), strict()), Error);
    with_names("a2", "b").save(out.path(), strict(true));
    BOOST_TEST(keeps_addresses(with_names("a", "old"), load_directory(out.path() / "r")));
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace moved_file_tests
