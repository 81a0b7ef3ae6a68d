// SPDX-License-Identifier: BSL-1.0
// When a pattern in `accepted_losses` covers an object that looks renamed.
#include "support/saved_project.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace standing_answers_tests {

using namespace tfpp;
using tfpp_test::SavedProject;
using tfpp_test::says;
using Texts = std::vector<std::string>;

Project tenants(const Texts& names, const std::string& database = "db",
                const char* argument = "input") {
  const LocalModule module = LocalModule("tenant").add(
      Variable("name"), Resource("terraform_data", database).set(argument, var("name")),
      Resource("random_password", "admin").set("length", 16));
  Root root("prod");
  root.add(root.call("tenant", module).for_each(names).set("name", each::key));
  return Project().add(root, module);
}

Project quotas(const Texts& names) {
  Root root("prod");
  for (const std::string& name : names)
    for (const char* type : {"t_quota", "t_alarm"})
      root.add(Resource(type, name).set("name", name));
  return Project().add(root);
}

ProjectOptions losing(const char* pattern) { return {.accepted_losses = {pattern}}; }

BOOST_FIXTURE_TEST_SUITE(standing_answers, SavedProject)

BOOST_AUTO_TEST_CASE(one_tenant_may_leave_while_another_joins) {
  for (const char* argument : {"input", "triggers_replace"}) {
    const SavedProject own;
    own.save(tenants({"acme", "bolt"}, "db", argument));
    own.save(tenants({"acme", "corn"}, "db", argument), losing("module.tenant"));
    BOOST_TEST(own.moves() + own.moves("tenant") == "");
  }
}

BOOST_AUTO_TEST_CASE(the_part_of_a_name_under_a_star_may_change) {
  save(quotas({"quota_acme", "quota_bolt"}));
  BOOST_TEST(says(asked(quotas({"quota_acme", "limit_bolt"}), losing("*.quota_*")), {"renamed"}));
  save(quotas({"quota_acme", "quota_corn"}), losing("*.quota_*"));
  BOOST_TEST(moves() == "");
}

BOOST_AUTO_TEST_CASE(a_rename_inside_the_tenants_needs_an_exact_answer) {
  for (const Texts& names : {Texts{"acme"}, Texts{"acme", "bolt"}}) {
    const SavedProject own;
    own.save(tenants(names));
    for (const char* pattern : {"module.tenant", "module.*", "module.tenant.*", "*.*", "prod", "*"})
      BOOST_TEST(says(own.asked(tenants(names, "orders"), losing(pattern)), {"renamed"}), pattern);
  }
}

BOOST_AUTO_TEST_CASE(a_rename_inside_the_tenants_that_can_get_no_move_needs_an_exact_answer) {
  const auto version = [](const Texts& inputs) {
    LocalModule module("tenant");
    module.add(Variable("name"));
    for (const std::string& input : inputs)
      module.add(Resource("t_db", input == inputs.back() ? "db" : "old").set(input, var("name")));
    return Project().add(
        module,
        Root("prod").add(
            Module("tenant").source("../tenant").for_each(List{"a", "b"}).set("name", each::key)));
  };
  save(version({"first"}));
  BOOST_TEST(says(asked(version({"first", "second"}), losing("module.tenant")),
                  {"t_db.db: its address now"}));
}

BOOST_AUTO_TEST_CASE(new_keys_for_several_tenants_or_for_the_only_one_need_an_exact_answer) {
  save(tenants({"acme", "bolt", "corn"}));
  BOOST_TEST(
      says(asked(tenants({"acme", "t-bolt", "t-corn"}), losing("module.tenant")), {"renamed"}));
  save(tenants({"acme"}), losing("module.tenant"));
  BOOST_TEST(says(asked(tenants({"t-acme"}), losing("module.tenant")), {"renamed"}));
}

BOOST_AUTO_TEST_CASE(no_pattern_accepts_a_possible_rename_for_which_no_move_is_proposed) {
  const auto version = [](const std::string& keys, const Texts& blocks) {
    LocalModule module("tenant");
    for (const std::string& name : blocks) module.add(Resource("t_db", name));
    return Project().add(
        module,
        Root("prod").add(Variable("n").default_(List{}),
                         Module("tenant").source("../tenant").for_each(fn::toset(expr(keys)))));
  };
  for (const char* keys : {"var.n", R"(["a", "b"])"}) {
    const SavedProject own;
    own.save(version(keys, {"db"}));
    BOOST_TEST(says(own.asked(version(keys, {"primary", "replica"}), losing("module.tenant")),
                    {"t_db.db"}),
               keys);
    own.save(version(keys, {}), {.accepted_losses = {"module.tenant", "tenant"}});
  }
  save(version(R"(["a", "b"])", {"db"}));
  BOOST_TEST(says(asked(version(R"(["A", "B"])", {"db"}), losing("module.tenant")), {"t_db.db"}));
  save(version("[]", {"db"}), losing("module.tenant"));
}

BOOST_AUTO_TEST_CASE(between_two_patterns_the_move_wins) {
  save(tenants({"acme", "bolt"}));
  save(tenants({"acme", "corn"}),
       {.accepted_moves = {"module.tenant"}, .accepted_losses = {"module.tenant"}});
  BOOST_TEST(says(moves(), {"bolt", "corn"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace standing_answers_tests
