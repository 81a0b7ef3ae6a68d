// SPDX-License-Identifier: BSL-1.0
// A save asks before it drops what a state needs that has skipped a version.
#include "support/saved_project.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>
#include <vector>

namespace skipped_versions_tests {

using namespace tfpp;
using tfpp_test::SavedProject;
using tfpp_test::says;

Resource database(const std::string& name, int size) {
  return Resource("terraform_data", name).set("triggers_replace", size);
}

template <class... Blocks>
Project in_root(const Blocks&... blocks) {
  return Project().add(Root("prod").add(Output("o").value(1), blocks...));
}

Project in_module(const Document& blocks) {
  return in_root(Module("m").source("../m"))
      .add(LocalModule("m").add(Output("o").value(1), blocks));
}

template <class... Blocks>
Document with(const Blocks&... blocks) {
  return Document().add(blocks...);
}

BOOST_FIXTURE_TEST_SUITE(skipped_versions, SavedProject)

BOOST_AUTO_TEST_CASE(only_an_exact_answer_accepts_what_an_older_state_loses) {
  const Document first = with(database("db", 1));
  const std::vector<std::vector<Document>> histories{
      {first, with(database("old", 1)), with(database("old", 1), database("db", 2))},
      {first, with(database("b", 1), Moved("terraform_data.db", "terraform_data.b")),
       with(database("b", 1))},
      {first, with(Removed("terraform_data.db").destroy(false)), Document()},
      {with(first, database("next", 2)), with(database("next", 2)), with(database("db", 2))}};
  for (const std::vector<Document>& versions : histories) {
    for (const bool is_in_module : {false, true}) {
      const auto at = [&](const Document& blocks) {
        return is_in_module ? in_module(blocks) : in_root(blocks);
      };
      const SavedProject own;
      own.save(at(versions[0]));
      own.save(at(versions[1]), tfpp_test::accepting_all());
      BOOST_TEST(says(own.asked(at(versions[2]), tfpp_test::accepting_all()),
                      {"once every state has applied the previous version"}));
      own.settle(at(versions[2]), {"terraform_data.db"});
    }
  }
}

BOOST_AUTO_TEST_CASE(the_answer_to_a_deletion_does_not_accept_a_later_move_to_its_address) {
  const ProjectOptions options{.accepted_moves = {"terraform_data.next"},
                               .accepted_losses = {"terraform_data.db"}};
  save(in_root(database("db", 1), database("next", 2)));
  save(in_root(database("next", 2)), options);
  const std::string question = asked(in_root(database("db", 2)), options);
  BOOST_TEST_REQUIRE(says(question, {"prod:terraform_data.next->terraform_data.db: "}));
  save(in_root(database("db", 2)), tfpp_test::answer_to(question, options));
  BOOST_TEST(says(moves(), {"terraform_data.next", "terraform_data.db"}));
}

BOOST_AUTO_TEST_CASE(a_newcomer_does_not_get_the_object_of_a_renamed_key_unasked) {
  const auto users = [](const std::vector<std::string>& names) {
    return in_root(Resource("random_password", "user").for_each(names));
  };
  save(users({"ann", "kim"}));
  save(users({"ann", "kim.park"}), tfpp_test::accepting_moves());
  BOOST_TEST(
      says(asked(users({"ann", "kim", "kim.park"}), {.accepted_losses = {"random_password.user"}}),
           {R"(prod:random_password.user["kim"]: its move)"}));
}

BOOST_AUTO_TEST_CASE(an_undone_rename_and_an_expired_move_need_no_further_answer) {
  for (const bool is_in_module : {false, true}) {
    const auto at = [&](const Document& blocks) {
      return is_in_module ? in_module(blocks) : in_root(blocks);
    };
    const SavedProject own;
    for (const char* name : {"a", "b", "a"})
      own.save(at(with(database(name, 1))), tfpp_test::accepting_moves());
    BOOST_TEST(says(own.moves(is_in_module ? "m" : "prod"), {R"("from": "terraform_data.b")"}));
    own.save(at(with(database("a", 1), database("b", 2))), {.moves = {.drop_before = 2}});
    BOOST_TEST(own.moves() + own.moves("m") == "");
  }
}

BOOST_AUTO_TEST_CASE(a_hand_written_block_at_an_earlier_address_stops_a_save_that_changes_nothing) {
  save(in_root(database("db", 1)));
  save(in_root(database("old", 1)), tfpp_test::accepting_moves());
  top.write({{"prod/hand.tf", "resource terraform_data db {}"}});
  settle(in_root(database("old", 1)), {"prod:terraform_data.db->terraform_data.old: its move"});
}

BOOST_AUTO_TEST_CASE(a_move_in_a_module_to_an_address_that_an_older_state_fills_is_asked_about) {
  const auto keyed = [](const char* name) { return database(name, 2).count(2); };
  save(in_module(with(database("a", 1), keyed("b"))));
  save(in_module(with(database("c", 1), keyed("b"))), tfpp_test::accepting_moves());
  const Project next = in_module(with(database("c", 1), keyed("a")));
  BOOST_TEST(says(asked(next, tfpp_test::accepting_all()),
                  {"prod:module.m.terraform_data.b[0]->module.m.terraform_data.a[0]: "}));
  settle(next, {"once every state has applied the previous version"});
}

BOOST_AUTO_TEST_CASE(a_move_to_the_start_of_a_deleted_moved_block_is_asked_about) {
  const Document kept = with(database("new", 1));
  const Project last = in_root(kept, database("old", 2));
  for (const bool is_one_change : {false, true}) {
    const SavedProject own;
    own.save(in_root(database("old", 1), database("b", 2)));
    own.save(in_root(kept, database("b", 2), Moved("terraform_data.old", "terraform_data.new")));
    if (!is_one_change) own.settle(in_root(kept, database("b", 2)), {"terraform_data.old: "});
    own.settle(last, {"prod:terraform_data.b->terraform_data.old"});
  }
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace skipped_versions_tests
