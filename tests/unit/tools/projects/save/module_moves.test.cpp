// SPDX-License-Identifier: BSL-1.0
// A rename inside a generated module is recorded in that module.
#include "support/saved_project.hpp"
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace module_moves_tests {

using namespace tfpp;
using tfpp_test::SavedProject;
using tfpp_test::says;
using Texts = std::vector<std::string>;

Resource database(const std::string& name) { return Resource("t_db", name).set("size", 1); }

Project calling(const LocalModule& module, const Module& call = Module("m")) {
  Project project;
  for (const char* path : {"dev", "prod"})
    project.add(Root(path).add(Module(call).source("../" + module.path())));
  return project.add(module);
}

Project named(const char* name, const char* folder = "m") {
  return calling(LocalModule(folder).add(database(name)));
}

constexpr const char* from_a = R"("from": "t_db.a")";

BOOST_FIXTURE_TEST_SUITE(module_moves, SavedProject)

BOOST_AUTO_TEST_CASE(a_move_is_recorded_once_when_every_caller_has_accepted_it) {
  save(named("a"));
  BOOST_TEST(says(asked(named("b"), {.accepted_moves = {"dev"}}),
                  {"prod:module.m.t_db.a -> module.m.t_db.b"}));
  settle(named("b"),
         {"dev:module.m.t_db.a", R"(Moved("t_db.a", "t_db.b") to m)", "prod:module.m.t_db.a"});
  BOOST_TEST(moves("dev") + moves("prod") == "");
  settle(named("c"), {"t_db.b -> module.m.t_db.c"});
  BOOST_TEST(says(moves("m"), {from_a, R"("from": "t_db.b")"}));
  BOOST_TEST(named("c").is_current(top.path()));
}

BOOST_AUTO_TEST_CASE(a_move_that_one_caller_gives_up_is_recorded_for_the_others) {
  save(named("a"));
  save(named("b"), {.accepted_moves = {"*"}, .accepted_losses = {"prod:module.m.t_db.a"}});
  BOOST_TEST(says(moves("dev"), {"module.m.t_db.a"}));
  BOOST_TEST(moves("m") + moves("prod") == "");
}

BOOST_AUTO_TEST_CASE(the_move_serves_the_keys_that_only_a_variable_file_gives) {
  for (const Texts& usual : {Texts{"x"}, Texts{}}) {
    const auto version = [&](const char* name) {
      return Project().add(LocalModule("m").add(database(name)),
                           Root("prod")
                               .add(Variable("keys").default_(usual),
                                    Module("m").source("../m").for_each(fn::toset(var("keys"))))
                               .file("prod.tfvars", R"(keys = ["x", "y"])"));
    };
    const SavedProject own;
    own.save(version("a"));
    const std::string question = own.asked(version("b"));
    BOOST_TEST(!says(question, {"would destroy"}), question);
    ProjectOptions different = tfpp_test::answer_for_different_objects(question);
    different.dry_run = true;
    const SaveReport lost = version("b").save(own.top.path(), different);
    BOOST_TEST((lost.unaccepted.empty() && !lost.moves.contains("m")), lost);
    own.save(version("b"), tfpp_test::answer_to(question));
    BOOST_TEST(says(own.moves("m"), {from_a}));
  }
}

BOOST_AUTO_TEST_CASE(a_hand_written_root_accepts_the_move_like_any_other) {
  top.write({{"old/main.tf", R"(module x { source = "../m" })"}});
  save(named("a"));
  BOOST_TEST(
      says(asked(named("b"), {.accepted_moves = {"module.m"}}), {"old:module.x.t_db.a -> "}));
  settle(named("b"), {"old:module.x.t_db.a -> module.x.t_db.b"});
  BOOST_TEST(moves("old") == "");
}

BOOST_AUTO_TEST_CASE(a_copied_module_and_a_hand_written_one_get_no_file) {
  const tfpp_test::ScratchDirectory source;
  for (const char* text : {"resource t_db a {}", "resource t_db b {}"}) {
    source.write({{"main.tf", text}});
    save(calling(LocalModule("m").copy(".", source.path())), tfpp_test::accepting_moves());
  }
  BOOST_TEST((moves("m").empty() && says(moves("prod"), {"module.m.t_db.a"})));
  const SavedProject own;
  own.top.write({{"m/main.tf", "variable k {}\nresource t_db a { for_each = toset([var.k]) }"}});
  for (const char* key : {"x", "y"})
    own.save(calling(LocalModule("m").file("README.md", key), Module("m").set("k", key)),
             tfpp_test::accepting_moves());
  BOOST_TEST((own.moves("m").empty() && says(own.moves("prod"), {"module.m.t_db.a"})));
}

BOOST_AUTO_TEST_CASE(keys_that_the_callers_decide_are_moved_in_the_roots) {
  const auto version = [](const Resource& block) {
    return calling(LocalModule("m").add(Variable("names"), block),
                   Module("m").set("names", List{"x"}));
  };
  save(version(database("a").count(fn::length(var("names")))));
  settle(version(database("a").for_each(fn::toset(var("names")))), {R"(module.m.t_db.a[0] -> )"});
  BOOST_TEST((moves("m").empty() && says(moves("prod"), {"module.m.t_db.a[0]"})));
}

BOOST_AUTO_TEST_CASE(the_moves_follow_a_module_to_another_directory) {
  save(named("a"));
  save(named("b"), tfpp_test::accepting_moves());
  save(named("b", "modules/m"));
  BOOST_TEST((moves("m").empty() && says(moves("modules/m"), {from_a})));
}

BOOST_AUTO_TEST_CASE(the_innermost_module_gets_the_move_while_its_call_is_renamed) {
  const auto version = [](const char* call, const char* name) {
    return calling(LocalModule("m").add(Module(call).source("../n")))
        .add(LocalModule("n").add(database(name)));
  };
  save(version("x", "a"));
  settle(version("y", "b"), {"t_db.a"});
  BOOST_TEST(says(moves("n"), {from_a}));
  BOOST_TEST(says(moves("m"), {R"("from": "module.x")", R"("to": "module.y")"}));
  BOOST_TEST(moves("prod") == "");
}

BOOST_AUTO_TEST_CASE(a_rename_that_comes_with_a_shift_of_the_instances_is_recorded_in_the_root) {
  const auto version = [](const char* name, const Texts& owners) {
    return Project().add(
        LocalModule("m").add(Variable("owner"), Resource("t_db", name).set("owner", var("owner"))),
        Root("prod").add(Locals({{"owners", owners}}),
                         Module("m")
                             .source("../m")
                             .count(fn::length(local("owners")))
                             .set("owner", expr("local.owners[count.index]"))));
  };
  save(version("a", {"x", "y"}));
  settle(version("b", {"new", "x", "y"}), {"prod:module.m[0].t_db.a -> module.m[1].t_db.b"});
  BOOST_TEST(moves("m") == "");
}

BOOST_AUTO_TEST_CASE(the_answer_for_different_objects_covers_the_keys_of_every_deployment) {
  const auto version = [](const char* name) {
    return Project().add(
        LocalModule("m").add(database(name).count(2)),
        Root("prod").add(Variable("keys").default_(Texts{"x"}),
                         Module("m").source("../m").for_each(fn::toset(var("keys")))));
  };
  save(version("a"));
  save(version("b"), tfpp_test::answer_for_different_objects(asked(version("b"))));
  BOOST_TEST(moves("m") + moves("prod") == "");
}

BOOST_AUTO_TEST_CASE(no_entry_in_the_answer_for_a_rename_cancels_its_move) {
  const auto version = [](const char* name, const Value& tenants) {
    return Project().add(
        LocalModule("m").add(Variable("owner"), Resource("t_db", name).set("owner", var("owner"))),
        Root("prod").add(Module("m").source("../m").for_each(tenants).set("owner", each::value)));
  };
  save(version("a", Object{{"x", "ann"}}));
  settle(version("a", Object{{"y", "ann"}}), {R"(module.m["x"] -> module.m["y"])"});
  // An older state still has ann's database under the key that bob now gets.
  const Project reused = version("b", Object{{"y", "ann"}, {"x", "bob"}});
  const std::string question = asked(reused);
  ProjectOptions different = tfpp_test::answer_for_different_objects(question);
  different.dry_run = true;
  BOOST_TEST(reused.save(top.path(), different).unaccepted.empty(), question);
  settle(reused, {"module.m.t_db.a -> module.m.t_db.b"});
  BOOST_TEST(says(moves("m"), {from_a}), question);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace module_moves_tests
