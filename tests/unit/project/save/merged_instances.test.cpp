// SPDX-License-Identifier: BSL-1.0
// What a save finds in generated files that a merge or an edit has changed.
#include "support/saved_project.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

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

BOOST_AUTO_TEST_CASE(an_instance_that_the_other_branch_has_dropped_is_asked_about) {
  const Project merged = tenants({"a", "b"}, with(Resource("t_db", "db").count(1)));
  save(tenants({"a", "b"}, with(Resource("t_db", "db").count(2))));
  take(*this, merged, "m/main.tf.json");
  settle(merged, {"prod:module.m.t_db.db: "});
}

BOOST_AUTO_TEST_CASE(a_new_instance_of_a_module_is_asked_about_what_the_others_have_lost) {
  save(tenants({"a"}, with(Resource("t_db", "db"))));
  save(tenants({"a"}, {}), tfpp_test::accepting_all());
  take(*this, tenants({"a", "b"}, {}), "prod/main.tf.json");
  settle(tenants({"a", "b"}, {}), {R"(prod:module.m["b"].t_db.db: a merged branch)"});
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
  save(keyed({"a", "b", "c"}));
  std::filesystem::remove(top.path() / "prod/main.tf.json");
  settle(keyed({"a", "c"}), {"prod:t_user.u: "});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace merged_instances_tests
