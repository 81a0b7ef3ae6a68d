// SPDX-License-Identifier: BSL-1.0
// What a save finds in generated files that a merge or an edit has changed.
#include "support/saved_project.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <filesystem>
#include <string>
#include <vector>

namespace merged_instances_tests {

using namespace tfpp;
using tfpp_test::SavedProject;
using tfpp_test::says;
using Texts = std::vector<std::string>;

Project tenants(const Texts& keys, const Document& inside) {
  return Project().add(LocalModule("m").add(Resource("t_net", "net"), inside),
                       Root("prod").add(Module("m").source("../m").for_each(keys)));
}

Document with(const Resource& block) { return Document().add(block); }

/// Gives `ours` a file of the other branch, as a merge does before `git checkout --ours`.
void take(const SavedProject& ours, const Project& theirs, const std::string& path) {
  ours.top.write({{path, to_json(theirs.documents().at(path))}});
}

Project users(const Resource& block, const Texts& names) {
  Root root("prod");
  root.document("names.tf.json").add(Locals({{"names", names}}));
  return Project().add(root.add(block));
}

BOOST_FIXTURE_TEST_SUITE(merged_instances, SavedProject)

BOOST_AUTO_TEST_CASE(a_key_that_the_other_branch_has_added_needs_no_answer) {
  const Document inside = with(Resource("t_db", "db").count(2));
  save(tenants({"a"}, inside));
  take(*this, tenants({"a", "b"}, inside), "prod/main.tf.json");
  BOOST_TEST(tenants({"a", "b"}, inside).save(top.path()).moves.empty());
}

BOOST_AUTO_TEST_CASE(a_default_that_the_other_branch_has_changed_counts_by_its_keys) {
  const auto version = [](const Texts& keys) {
    return Project().add(Root("prod").add(Variable("v").default_(keys),
                                          Resource("t_db", "db").for_each(fn::toset(var("v")))));
  };
  save(version({"a"}));
  take(*this, version({"a", "b"}), "prod/main.tf.json");
  save(version({"a", "b"}));
  take(*this, version({"b"}), "prod/main.tf.json");
  settle(version({"b"}), {"prod:t_db.db: "});
}

BOOST_AUTO_TEST_CASE(an_instance_that_the_other_branch_has_dropped_is_asked_about) {
  const Project merged = tenants({"a", "b"}, with(Resource("t_db", "db").count(1)));
  save(tenants({"a", "b"}, with(Resource("t_db", "db").count(2))));
  take(*this, merged, "m/main.tf.json");
  settle(merged, {"prod:module.m.t_db.db: "});
}

BOOST_AUTO_TEST_CASE(the_instances_of_the_other_branch_count_after_its_manifest_is_discarded) {
  const std::string manifest = ".tfpp-manifest.json";
  const SavedProject theirs;
  theirs.save(tenants({"a", "b"}, with(Resource("t_db", "db"))));
  save(tenants({"a"}, with(Resource("t_db", "db"))));
  save(tenants({"a"}, {}), tfpp_test::accepting_all());
  const std::string ours = tfpp_test::read_file(top.path() / manifest);
  const auto meet_conflict = [&] {
    top.write(
        {{manifest, "<<<<<<< ours\n" + ours + "=======\n" +
                        tfpp_test::read_file(theirs.top.path() / manifest) + ">>>>>>> theirs\n"}});
    BOOST_TEST(tfpp_test::rejects([&] { tenants({"a", "b"}, {}).save(top.path()); },
                                  {"git checkout --ours"}));
    top.write({{manifest, ours}});
  };
  // The first merge is aborted.
  meet_conflict();
  save(tenants({"a"}, {}));
  meet_conflict();
  take(*this, tenants({"a", "b"}, {}), "prod/main.tf.json");
  settle(tenants({"a", "b"}, {}), {"prod:module.m.t_db.db: a merged branch"});
  BOOST_TEST(!std::filesystem::exists(top.path() / ".tfpp-merge"));
}

BOOST_AUTO_TEST_CASE(an_entry_that_the_other_branch_has_appended_under_count_is_asked_about) {
  const Resource keyed =
      Resource("t_user", "u").for_each(fn::toset(local("names"))).set("name", each::key);
  save(users(Resource("t_user", "u")
                 .count(fn::length(local("names")))
                 .set("name", expr("local.names[count.index]")),
             {"a", "b"}));
  save(users(keyed, {"a", "b"}), tfpp_test::accepting_moves());
  take(*this, users(keyed, {"a", "b", "c"}), "prod/names.tf.json");
  settle(users(keyed, {"a", "b", "c"}), {"prod:t_user.u: a merged branch"});
}

BOOST_AUTO_TEST_CASE(a_deleted_generated_file_hides_no_dropped_key) {
  const auto keyed = [](const Texts& keys) {
    return Project().add(Root("prod").add(Resource("t_user", "u").for_each(keys)));
  };
  save(keyed({"a", "b"}));
  std::filesystem::remove(top.path() / "prod/main.tf.json");
  BOOST_TEST(says(asked(keyed({"a", "c"}), {.accepted_losses = {"prod:main.tf.json"}}),
                  {"prod:t_user.u: "}));
}

BOOST_AUTO_TEST_CASE(a_deleted_generated_file_hides_no_dropped_move) {
  const Root root = Root("prod").add(Resource("t_db", "db"));
  const Project with_move = Project().add(Root(root).add(Moved("t_db.old", "t_db.db")));
  save(with_move);
  std::filesystem::remove(top.path() / "prod/main.tf.json");
  BOOST_TEST(with_move.save(top.path(), {.dry_run = true}).unaccepted.empty());
  settle(Project().add(root), {"prod:main.tf.json: the file is missing"});
}

BOOST_AUTO_TEST_CASE(a_file_of_removed_blocks_is_not_taken_for_the_recorded_moves) {
  const auto version = [](const char* forgotten) {
    return Project().add(
        Root("prod")
            .add(Resource("t_db", "db"))
            .file("removed.tf.json", Document().add(Removed(forgotten).destroy(false))));
  };
  save(version("t_db.old"));
  std::filesystem::remove(top.path() / "prod/removed.tf.json");
  settle(version("t_db.other"), {"prod:removed.tf.json: the file is missing"});
}

BOOST_AUTO_TEST_CASE(both_objects_count_if_git_keeps_one_name_twice) {
  const auto numbered = [](const Texts& owners) {
    Root root("prod");
    for (std::size_t i = 0; i < owners.size(); ++i)
      root.add(Resource("t_db", "db_" + std::to_string(i)).set("owner", owners[i]));
    return Project().add(root);
  };
  save(numbered({"ours"}));
  top.write({{"prod/main.tf.json", R"({"resource": [{"t_db": {"db_0": {"owner": "ours"}}},
                                                    {"t_db": {"db_0": {"owner": "theirs"}}}]})"}});
  BOOST_TEST(tfpp_test::rejects(
      [&] { return numbered({"ours", "theirs"}).save(top.path(), {.overwrite_edits = true}); },
      {"prod:t_db.db_0: a merged branch has it, but its address now belongs to another object"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace merged_instances_tests
