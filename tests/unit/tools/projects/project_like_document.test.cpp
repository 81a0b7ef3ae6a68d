// SPDX-License-Identifier: BSL-1.0
#include "support/answers.hpp"
#include "support/folder_contents.hpp"
#include "support/offline_plans.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace project_like_document_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::says;

Root environment(const std::string& name, int size) {
  return Root(name)
      .add(Variable("pin").sensitive(), Variable("zone"), Resource("a_vm", "v").set("size", size))
      .values({{"pin", "hunter-" + name}, {"zone", name}});
}

BOOST_AUTO_TEST_SUITE(project_like_document)

BOOST_AUTO_TEST_CASE(one_call_gives_a_project_its_schemas) {
  for (const Root& root : {Root("r").add(Resource("a_vm", "v").set("sise", 1)),
                           Root("r").file("main.tf", "resource a_vm v { sise = 1 }")}) {
    BOOST_TEST(none(Project().add(root), resources("a_vm"), with("force_delete", true)));
    const Project typed = conform(Project().add(root), *tfpp_test::plan_schemas());
    BOOST_TEST(none(typed, resources("a_vm"), with("force_delete", true)).undecided());
    BOOST_TEST(has_diagnostic(typed, "unsupported-argument"));
    BOOST_TEST(!plan_offline(typed.root("r")).ok);
  }
}

BOOST_AUTO_TEST_CASE(two_roots_are_compared_with_all_their_files) {
  const Project project = Project().add(environment("dev", 1).file("a.sh", "1"),
                                        environment("prod", 2).file("a.sh", "2").file("b.sh", ""));
  BOOST_TEST(diff(project.root("dev"), project.root("dev")) == no_changes);
  BOOST_TEST(diff(project.root("dev"), project.root("prod")).text() == R"(~ a_vm.v
    ~ size: 1 -> 2
~ file a.sh: (contents) -> (other contents)
~ file terraform.tfvars.json
    ~ pin: (sensitive value) -> (sensitive value)
    ~ zone: "dev" -> "prod"
+ file b.sh
)");
  BOOST_TEST(
      tfpp_test::rejects([&] { return project.root("test"); }, {"no root test", "dev", "prod"}));
}

BOOST_AUTO_TEST_CASE(a_call_gets_the_source_for_the_depth_of_its_root) {
  const LocalModule queue = LocalModule("modules/queue").add(Variable("n"));
  Project project = Project().add(queue);
  for (const char* path : {"dev", "prod/eu"}) {
    Root root(path);
    project.add(root.add(root.call(Module("q").source("./vendor/queue").set("n", 1), queue)));
  }
  BOOST_TEST(checks_clean(project));
  BOOST_TEST(has_module(project.root("prod/eu"), "q", with("source", "../../modules/queue")));
}

BOOST_AUTO_TEST_CASE(roots_may_differ_only_in_the_prefix_of_their_workspaces) {
  const auto root = [](const char* name, const char* prefix) {
    return Root(name)
        .add(Resource("terraform_data", name))
        .backend("s3", {{"bucket", "b"},
                        {"key", "k"},
                        {"region", "eu-west-1"},
                        {"workspace_key_prefix", prefix}});
  };
  const tfpp_test::ScratchDirectory out;
  Project project = Project().add(root("net", "net"));
  project.save(out.path(), tfpp_test::accepting_all());
  for (const char* name : {"app", "db"}) {
    const SaveReport report =
        project.add(root(name, name)).save(out.path(), tfpp_test::accepting_all());
    BOOST_TEST(report.moves.empty(), report);
    BOOST_TEST(says(report.warnings.at(0), {"in the workspace default"}));
    BOOST_TEST(!check(project).has_errors());
  }
  BOOST_TEST(has_diagnostic(project.add(root("other", "db")), "shared-state"));
}

BOOST_AUTO_TEST_CASE(roots_with_partial_backends_may_have_equal_settings) {
  const auto project = [](const char* resource, bool is_partial) {
    Project out;
    for (const char* name : {"dev", "prod"}) {
      Root root = Root(name).backend("gcs", {{"bucket", "b"}}).add(Variable(name));
      if (resource != nullptr) root.add(Resource("terraform_data", resource).set("input", name));
      out.add(is_partial ? root.partial_backend() : root);
    }
    return out;
  };
  const tfpp_test::ScratchDirectory out;
  const ProjectOptions options = tfpp_test::accepting_moves();
  BOOST_CHECK_THROW(project("a", false).save(out.path(), options), Error);
  BOOST_TEST(!check(project("a", true)).has_errors());
  BOOST_TEST(
      says(project("a", true).save(out.path(), options).warnings.at(0), {"-backend-config"}));
  const SaveReport renamed = project("b", true).save(out.path(), options);
  BOOST_TEST(renamed.moves.size() == 2U);
  for (const auto& [root, moves] : renamed.moves) BOOST_TEST(moves.unknown.empty(), renamed);
  BOOST_CHECK_THROW(project(nullptr, true).save(out.path(), options), Error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace project_like_document_tests
