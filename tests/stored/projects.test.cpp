// SPDX-License-Identifier: BSL-1.0
// Saves into the projects that earlier releases saved, with their manifests and journals.
#include "stored/data/fleet.hpp"
#include "stored/data/gateway.hpp"
#include "stored/data/listeners.hpp"
#include "stored/data/project.hpp"
#include "stored/data/queues.hpp"
#include "stored/data/server.hpp"
#include "stored/data/shop.hpp"
#include "stored/data/sites.hpp"
#include "stored/data/teams.hpp"
#include "stored/stored_files.hpp"
#include "support/answers.hpp"
#include <tfpp/access.hpp>
#include <tfpp/diff.hpp>
#include <tfpp/load.hpp>
#include <tfpp/write_hcl.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>
#include <tuple>

namespace stored_projects_tests {

using namespace tfpp;
using namespace stored_data;

/// A copy of a stored project, to save into.
struct StoredProject : StoredFolder {
  using StoredFolder::StoredFolder;

  /// Returns the differences between the saved `moved` blocks and those that lead along `names`.
  [[nodiscard]] std::string moves_other_than(const Texts& names,
                                             const char* file = "app/moved.tf.json") const {
    Document expected;
    for (std::size_t i = 1; i < names.size(); ++i)
      expected.add(Moved("terraform_data." + names[i - 1], "terraform_data." + names[i]));
    return differences(expected, file);
  }

  /// Returns the same for both roots of `fleet`.
  [[nodiscard]] std::string fleet_moves_other_than(const Texts& names) const {
    const Expr worker = resource("terraform_data", "worker");
    Document expected;
    for (std::size_t i = 1; i < names.size(); ++i) {
      expected.add(Moved("module." + names[i - 1], "module." + names[i]),
                   Moved(worker[names[i - 1]], worker[names[i]]));
    }
    return moves_other_than(names) + differences(expected, "jobs/moved.tf.json");
  }

  /// Returns the same for the roots `app` and `edge` of `sites` and `shop`.
  [[nodiscard]] std::string sites_moves_other_than(const Texts& names) const {
    return moves_other_than(names) + moves_other_than(names, "edge/moved.tf.json");
  }

  [[nodiscard]] std::string differences(const Document& expected, const char* file) const {
    const Loaded saved = load_file(path() / file);
    return equal(*saved, expected, {.comments = false}) ? "" : diff(expected, *saved).text();
  }
};

/// Returns the content of the hand-written files in a folder of `sites` or `shop`.
std::string hand_written_in(const std::filesystem::path& folder) {
  std::string text;
  for (const char* file :
       {"edge/terraform.tfvars", "edge/prod.tfvars", "edge/staging.tfvars.json", "legacy/main.tf"})
    text += tfpp_test::read_file(folder / file);
  return text;
}

BOOST_AUTO_TEST_SUITE(stored_projects)

BOOST_AUTO_TEST_CASE(a_project_of_any_release_is_current_and_continues_its_moves) {
  for (const auto& [release, sample] : samples_of("renamed")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const StoredProject folder(sample);
    BOOST_TEST(server("second").is_current(folder.path()));
    const SaveReport report = server("third").save(folder.path(), with_moves(3));
    BOOST_TEST(addresses_at_risk(report) == "");
    BOOST_TEST(folder.moves_other_than({"first", "second", "third"}) == "");
  }
}

BOOST_AUTO_TEST_CASE(the_journal_of_any_release_restores_the_move_of_an_interrupted_save) {
  for (const auto& [release, sample] : samples_of("half_renamed")) {
    BOOST_TEST_INFO_SCOPE("release " << release);
    const StoredProject folder(sample);
    BOOST_TEST_REQUIRE((folder.has(".tfpp-journal") && !folder.has("app/moved.tf.json")));
    BOOST_TEST(addresses_at_risk(server("second").save(folder.path(), with_moves(2))) == "");
    BOOST_TEST(folder.moves_other_than({"first", "second"}) == "");
    BOOST_TEST(!folder.has(".tfpp-journal"));
  }
}

BOOST_AUTO_TEST_CASE(the_next_save_keeps_the_moves_and_removes_stale_files) {
  const StoredProject folder("0.2/project");
  folder.write({{"jobs/terraform.tfstate", "{}"}});
  const SaveReport report =
      stored_data::project("third").save(folder.path(), {.accepted_losses = {"jobs"}});
  const Texts stale{"app/main.tf.json.map",
                    "app/moved.tf.json.map",
                    "jobs/main.tf.json",
                    "jobs/main.tf.json.map",
                    "modules/service/main.tf.json.map",
                    "modules/service/outputs.tf.map",
                    "notes.txt"};
  BOOST_TEST(report.removed == stale, boost::test_tools::per_element());
  BOOST_TEST(report.edited.empty());
  BOOST_TEST(!folder.has("notes.txt"));
  BOOST_TEST(folder.has("jobs/terraform.tfstate"));
  BOOST_TEST(folder.moves_other_than({"first", "second", "third"}) == "");
}

BOOST_AUTO_TEST_CASE(new_moves_join_the_recorded_ones) {
  const StoredProject folder("0.2/project");
  stored_data::project("fourth").save(
      folder.path(), tfpp_test::accepting_all({.moves = MoveHistory{.version = 4}}));
  BOOST_TEST(folder.moves_other_than({"first", "second", "third", "fourth"}) == "");
}

BOOST_AUTO_TEST_CASE(recorded_moves_keep_their_versions) {
  const StoredProject folder("0.2/project");
  stored_data::project("third").save(
      folder.path(),
      tfpp_test::accepting_all({.moves = MoveHistory{.version = 4, .drop_before = 3}}));
  BOOST_TEST(folder.moves_other_than({"second", "third"}) == "");
}

BOOST_AUTO_TEST_CASE(moves_of_modules_and_instances_stay_in_their_roots) {
  const StoredProject folder("0.3/project");
  BOOST_TEST(stored_data::fleet("third").save(folder.path()).edited.empty());
  BOOST_TEST(!folder.has("jobs/main.tf.json.map"));
  BOOST_TEST(folder.fleet_moves_other_than({"first", "second", "third"}) == "");
}

BOOST_AUTO_TEST_CASE(moves_of_modules_and_instances_are_continued_and_dropped_by_version) {
  const StoredProject folder("0.3/project");
  stored_data::fleet("fourth").save(
      folder.path(),
      tfpp_test::accepting_all({.moves = MoveHistory{.version = 4, .drop_before = 3}}));
  BOOST_TEST(folder.fleet_moves_other_than({"second", "third", "fourth"}) == "");
}

BOOST_AUTO_TEST_CASE(the_manifest_tells_which_file_was_edited) {
  const StoredProject folder("0.2/project");
  folder.write({{"notes.txt", "Edited.\n"}});
  const Project next = stored_data::project("third");
  BOOST_CHECK_THROW(next.save(folder.path()), Error);
  BOOST_TEST(
      next.save(folder.path(), {.overwrite_edits = true, .accepted_losses = {"jobs"}}).edited ==
          Texts{"notes.txt"},
      boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(the_next_save_finishes_an_interrupted_one) {
  const StoredProject folder("0.2/interrupted");
  const Project next = stored_data::project("third");
  BOOST_TEST(next.save(folder.path()).edited.empty());
  BOOST_TEST(next.is_current(folder.path()));
  BOOST_TEST(load_file(folder.path() / "app/main.tf.json")->at("terraform_data.third").address() ==
             "terraform_data.third");
}

BOOST_AUTO_TEST_CASE(a_project_with_hand_written_files_is_still_current) {
  const StoredProject folder("0.4/project");
  BOOST_TEST(stored_data::sites("third").is_current(folder.path()));
  BOOST_TEST(stored_data::sites("third").is_current(folder.path(), with_moves(3)));
}

BOOST_AUTO_TEST_CASE(an_unchanged_save_of_a_manifest_of_version_1_asks_and_reports_nothing) {
  for (const ProjectOptions& options : {ProjectOptions{}, with_moves(3)}) {
    const StoredProject folder("0.4/project");
    const SaveReport report = stored_data::sites("third").save(folder.path(), options);
    BOOST_TEST_CONTEXT(report.text()) {
      BOOST_TEST(!report.has_changes());
      BOOST_TEST(report.warnings.empty());
      BOOST_TEST(addresses_at_risk(report) == "");
      BOOST_TEST(stored_data::sites("third").save(folder.path(), options).moves.empty());
      BOOST_TEST(stored_data::sites("third").is_current(folder.path(), with_moves(3)));
      BOOST_TEST(folder.sites_moves_other_than({"first", "second", "third"}) == "");
    }
  }
}

BOOST_AUTO_TEST_CASE(the_next_save_continues_the_moves_and_leaves_hand_written_files_alone) {
  const StoredProject folder("0.4/project");
  const SaveReport report = stored_data::sites("fourth").save(folder.path(), with_moves(4));
  BOOST_TEST(addresses_at_risk(report) == "");
  BOOST_TEST(folder.sites_moves_other_than({"first", "second", "third", "fourth"}) == "");
  BOOST_TEST(hand_written_in(folder.path()) == hand_written_in(stored("0.4/project")));
  BOOST_TEST(!folder.has("legacy/moved.tf.json"));
}

BOOST_AUTO_TEST_CASE(the_next_save_finds_the_moves_of_an_interrupted_one_from_its_journal) {
  const StoredProject folder("0.4/interrupted");
  BOOST_TEST_REQUIRE(folder.has(".tfpp-journal"));
  const Project next = stored_data::sites("third");
  BOOST_TEST(!next.is_current(folder.path()));
  const SaveReport report = next.save(folder.path(), with_moves(3));
  BOOST_TEST(report.edited.empty());
  BOOST_TEST(addresses_at_risk(report) == "");
  // Only the journal still has the version of `app` from which this move starts.
  BOOST_TEST(report.moves.at("app").moves.at(0).from == "terraform_data.second");
  BOOST_TEST(folder.sites_moves_other_than({"first", "second", "third"}) == "");
  BOOST_TEST(hand_written_in(folder.path()) == hand_written_in(stored("0.4/interrupted")));
  BOOST_TEST(!folder.has(".tfpp-journal"));
  BOOST_TEST(next.is_current(folder.path(), with_moves(3)));
}

/// Release 0.5 found no move for this object, so each save of the same version repeats the loss.
constexpr const char* missing_move = "store terraform_data.db\n";

BOOST_AUTO_TEST_CASE(a_manifest_of_version_2_is_still_current) {
  const StoredProject folder("0.5/project");
  const Project same = stored_data::shop("third");
  BOOST_TEST(same.is_current(folder.path()));
  BOOST_TEST(same.is_current(folder.path(), with_moves(3)));
  // A checkout may lack a variable file. Only the manifest says that the digest included it.
  BOOST_TEST_REQUIRE(std::filesystem::remove(folder.path() / "edge/prod.tfvars"));
  BOOST_TEST(same.is_current(folder.path(), with_moves(3)));
}

BOOST_AUTO_TEST_CASE(an_unchanged_save_reports_only_the_recorded_missing_move) {
  const StoredProject folder("0.5/project");
  const SaveReport report = stored_data::shop("third").save(folder.path());
  BOOST_TEST_CONTEXT(report.text()) {
    BOOST_TEST(!report.has_changes());
    BOOST_TEST(report.warnings.empty());
    BOOST_TEST(addresses_at_risk(report) == missing_move);
    BOOST_TEST(report.text().find(R"(Moved("terraform_data.db", "terraform_data.orders"))") !=
               std::string::npos);
  }
}

BOOST_AUTO_TEST_CASE(the_next_save_continues_the_moves_of_a_manifest_of_version_2) {
  const StoredProject folder("0.5/project");
  const SaveReport report = stored_data::shop("fourth").save(
      folder.path(),
      tfpp_test::accepting_all({.moves = MoveHistory{.version = 4, .drop_before = 3}}));
  BOOST_TEST(addresses_at_risk(report) == "");
  BOOST_TEST(folder.sites_moves_other_than({"second", "third", "fourth"}) == "");
  BOOST_TEST(hand_written_in(folder.path()) == hand_written_in(stored("0.5/project")));
}

/// Returns the third version of `shop`, but `store` has only its database, under this name.
Project shop_with_database(const std::string& name) {
  const Project third = stored_data::shop("third");
  return Project().add(
      LocalModule("modules/queue").add(Resource("terraform_data", "queue").set("input", "queue")),
      third.root("app"), third.root("edge"),
      Root("store").add(Resource("terraform_data", name).set("input", 2)));
}

BOOST_AUTO_TEST_CASE(a_file_that_a_save_only_found_is_not_removed) {
  const StoredProject folder("0.5/project");
  BOOST_CHECK_THROW(shop_with_database("orders").save(folder.path()), Error);
  BOOST_TEST(folder.has("store/notes.txt"));
  const SaveReport report = shop_with_database("orders").save(folder.path(), {.dry_run = true});
  BOOST_TEST(report.edited == Texts{"store/notes.txt"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_move_to_an_address_that_was_deleted_earlier_is_reported) {
  const StoredProject folder("0.5/project");
  const ProjectOptions options =
      tfpp_test::accepting_all({.dry_run = true, .moves = MoveHistory{.version = 4}});
  const SaveReport reused = shop_with_database("cache").save(folder.path(), options);
  BOOST_TEST(addresses_at_risk(reused) == "store terraform_data.orders\n", reused.text());
  BOOST_TEST(addresses_at_risk(shop_with_database("unused").save(folder.path(), options)) == "");
}

BOOST_AUTO_TEST_CASE(the_next_save_finishes_an_interrupted_one_with_a_manifest_of_version_2) {
  const StoredProject folder("0.5/interrupted");
  BOOST_TEST_REQUIRE(folder.has(".tfpp-journal"));
  const Project next = stored_data::shop("third");
  BOOST_TEST(!next.is_current(folder.path()));
  const SaveReport report = next.save(folder.path(), with_moves(3));
  BOOST_TEST(report.edited.empty());
  BOOST_TEST(report.moves.at("store").moves.at(0).to == "terraform_data.orders");
  BOOST_TEST(report.moves.at("app").moves.at(0).from == "terraform_data.second");
  BOOST_TEST(folder.sites_moves_other_than({"first", "second", "third"}) == "");
  BOOST_TEST(hand_written_in(folder.path()) == hand_written_in(stored("0.5/interrupted")));
  BOOST_TEST(!folder.has(".tfpp-journal"));
  BOOST_TEST(next.is_current(folder.path(), with_moves(3)));
}

Project converted_and_renamed(const StoredProject& folder) {
  const Document doc = Document().add(Resource("terraform_data", "second").set("input", "orders"));
  return Project().laid_over(folder.path()).add(Root("app").file("main.tf", doc));
}

BOOST_AUTO_TEST_CASE(the_first_save_replaces_a_converted_original_and_compares_with_it) {
  const StoredProject folder("0.7/converted");
  BOOST_TEST(converted_and_renamed(folder).save(folder.path(), with_moves(1)).edited.empty());
  BOOST_TEST(folder.moves_other_than({"first", "second"}) == "");
}

BOOST_AUTO_TEST_CASE(an_original_that_has_changed_since_its_conversion_counts_as_edited) {
  const StoredProject folder("0.7/converted");
  folder.write({{"app/main.tf", "locals {}\n"}});
  const SaveReport report = converted_and_renamed(folder).save(folder.path(), {.dry_run = true});
  BOOST_TEST(report.edited == Texts{"app/main.tf"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(the_variable_file_of_a_former_root_does_not_apply_to_the_others) {
  const StoredProject folder("0.7/former_root");
  const Project project = stored_data::teams({"kept"});
  BOOST_TEST(project.is_current(folder.path(), with_moves(3)));
  BOOST_TEST(addresses_at_risk(project.save(folder.path(), with_moves(3))) == "");
}

BOOST_AUTO_TEST_CASE(a_project_with_a_kept_layout_is_current_and_continues_its_moves) {
  const StoredProject folder("0.8/kept_layout");
  BOOST_TEST(gateway("second").is_current(folder.path(), with_kept_layout(3)));
  BOOST_TEST(addresses_at_risk(gateway("third").save(
                 folder.path(), tfpp_test::accepting_moves(with_kept_layout(3)))) == "");
  BOOST_TEST(folder.moves_other_than({"first", "second", "third"}) == "");
  BOOST_TEST(tfpp_test::read_file(folder.path() / "app/main.tf") ==
             "resource \"terraform_data\" \"third\" { input = \"edge\" }\n");
}

BOOST_AUTO_TEST_CASE(the_stored_digests_tell_a_change_of_layout_from_an_edit) {
  const StoredProject folder("0.8/kept_layout");
  for (const char* file : {"app/firewall.tf.json", "app/main.tf", "app/settings.tf"})
    folder.write({{file, tfpp_test::read_file(folder.path() / file) + "\n\n"}});
  BOOST_TEST(gateway("second").is_current(folder.path(), with_kept_layout(3)));

  // This project has none of the files, so only the manifest can vouch for them.
  const Project other = Project().add(Root("app").add(Variable("zone")));
  BOOST_TEST(other.save(folder.path(), {.dry_run = true}).edited.empty());
  folder.write({{"app/main.tf", R"(resource "terraform_data" "second" { input = "core" })"}});
  const SaveReport report = other.save(folder.path(), {.dry_run = true});
  BOOST_TEST(report.edited == Texts{"app/main.tf"}, boost::test_tools::per_element());
}

BOOST_AUTO_TEST_CASE(a_dynamic_block_that_stands_for_a_plain_one_loads_as_that_block) {
  const Document doc = load_file(stored("0.8/kept_layout/app/firewall.tf.json")).value();
  BOOST_TEST(to_hcl(doc) == to_hcl(stored_data::gateway_firewall()));
}

BOOST_AUTO_TEST_CASE(a_project_whose_module_source_has_a_backslash_saves_without_a_loss) {
  const StoredProject folder("0.10/backslash");
  ProjectOptions options = with_moves(2);
  options.accepted_losses.clear();
  BOOST_TEST(stored_data::queues().is_current(folder.path(), options));
  BOOST_TEST(addresses_at_risk(stored_data::queues().save(folder.path(), options)) == "");
}

BOOST_AUTO_TEST_CASE(a_rule_that_was_saved_with_the_iterator_once_does_not_hide_a_move) {
  const StoredProject folder("0.10/listeners");
  BOOST_TEST(addresses_at_risk(listeners("second").save(
                 folder.path(), tfpp_test::accepting_moves(listener_options(2)))) == "");
  const Document expected =
      Document().add(Moved("aws_security_group.first", "aws_security_group.second"),
                     Moved("aws_security_group.first_native", "aws_security_group.second_native"));
  BOOST_TEST(folder.differences(expected, "app/moved.tf.json") == "");
}

BOOST_AUTO_TEST_CASE(the_stored_digest_of_a_file_with_numbers_as_keys_still_holds) {
  const StoredProject folder("0.10/listeners");
  folder.write({{"app/ports.tf", std::string(stored_data::listener_ports) + "\n\n"}});
  const Project other = Project().add(Root("app").add(Variable("zone")));
  BOOST_TEST(other.save(folder.path(), {.dry_run = true}).edited.empty());
  folder.write({{"app/ports.tf", "locals {\n  ports = { 80 = \"http\" }\n}\n"}});
  BOOST_TEST(other.save(folder.path(), {.dry_run = true}).edited == Texts{"app/ports.tf"},
             boost::test_tools::per_element());
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace stored_projects_tests
