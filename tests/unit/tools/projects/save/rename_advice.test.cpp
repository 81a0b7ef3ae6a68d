// SPDX-License-Identifier: BSL-1.0
#include "support/folder_contents.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

namespace rename_advice_tests {

using namespace tfpp;
using tfpp_test::says;
using Folder = tfpp_test::ScratchDirectory;

/// Returns why the save is refused, or nothing.
std::string refusal(const Project& project, const Folder& out, const ProjectOptions& options = {}) {
  try {
    project.save(out.path(), options);
    return {};
  } catch (const Error& error) {
    return error.what();
  }
}

template <class... Blocks>
Project with(const Blocks&... blocks) {
  return Project().add(Root("r").add(blocks...));
}

std::string advice(const Project& before, const Project& after,
                   const ProjectOptions& options = {}) {
  const Folder out;
  before.save(out.path());
  return refusal(after, out, options);
}

bool lacks(const std::string& text, const char* part) { return !text.contains(part); }

Resource certificate(const std::string& label, const std::string& name, int days) {
  return Resource("t_a", label).set("triggers", {{"name", name}, {"days", days}});
}

/// A component whose name is in all its arguments.
Project scoped(const std::string& name, const char* first = "a", const char* second = "b") {
  const auto net = Resource("t_net", "main").set("name", name);
  const auto part = [&](const char* label, int zone) {
    return Resource("t_subnet", label)
        .set("net", net.attr("id"))
        .set("name", name + label)
        .set("zone", zone);
  };
  LocalModule queue("modules/queue");
  Scope(queue, name)
      .add(Resource("t_queue", "in").set("name", name + "-in"),
           Resource("t_queue", "out").set("name", name + "-out"));
  Project project;
  for (const char* env : {"dev", "prod"}) {
    Root root(env);
    Scope(root, name)
        .add(net, part(first, 1), part(second, 2), root.call("jobs", queue),
             Resource("t_host", "web").count(2).set("name", name));
    project.add(root);
  }
  return project.add(queue);
}

BOOST_AUTO_TEST_SUITE(rename_advice)

BOOST_AUTO_TEST_CASE(blocks_are_paired_by_the_arguments_that_they_share) {
  BOOST_TEST(says(advice(with(certificate("api", "x", 30), certificate("web", "y", 30)),
                         with(certificate("front", "y", 60), certificate("orders", "x", 60))),
                  {R"(Moved("t_a.api", "t_a.orders"))", R"(Moved("t_a.web", "t_a.front"))"}));
}

BOOST_AUTO_TEST_CASE(many_blocks_are_paired_in_any_order) {
  std::vector<Resource> before;
  std::vector<Resource> after;
  for (int i = 0; i < 80; ++i) {
    before.push_back(certificate("a" + std::to_string(i), std::to_string(i), 30).set("same", 1));
    after.push_back(
        certificate("b" + std::to_string(100 + i), std::to_string(79 - i), 60).set("same", 1));
  }
  const Folder out;
  with(before).save(out.path());
  std::string text;
  for (const std::string& line : with(after).save(out.path(), {.dry_run = true}).unaccepted)
    text += line;
  for (int i = 0; i < 80; ++i)
    BOOST_TEST(says(text, {"Moved(\"t_a.a" + std::to_string(i) + "\", \"t_a.b" +
                           std::to_string(179 - i) + '"'}));
}

BOOST_AUTO_TEST_CASE(without_a_clearly_best_pair_the_candidates_are_named) {
  const Project before = with(certificate("api", "x", 30), certificate("web", "y", 30));
  const std::string text =
      advice(before, with(certificate("front", "v", 30), certificate("orders", "w", 30)));
  BOOST_TEST((says(text, {"t_a.front or t_a.orders"}) && lacks(text, "Moved(")), text);
  const Project one = with(certificate("orders", "w", 30));
  BOOST_TEST(lacks(advice(before, one), "Moved("));
  const ProjectOptions without_web{.accepted_losses = {"t_a.web"}};
  BOOST_TEST(says(advice(before, one, without_web), {R"(Moved("t_a.api", "t_a.orders"))"}));
}

BOOST_AUTO_TEST_CASE(the_line_compiles_for_any_key) {
  const auto keyed = [](const char* key) { return with(Resource("t_a", "a").for_each(List{key})); };
  BOOST_TEST(says(advice(keyed("team (eu)"), keyed("team (us)")),
                  {R"x(Moved(R"tf1(t_a.a["team (eu)"])tf1", R"tf1(t_a.a["team (us)"])tf1"))x"}));
}

BOOST_AUTO_TEST_CASE(a_renamed_scope_takes_one_line_for_all_roots) {
  const Folder out;
  scoped("blue").save(out.path());
  const std::string text = refusal(scoped("green"), out);
  const std::string line = R"(project.move_scope("blue", "green"))";
  BOOST_TEST((says(text, {line}) && text.find(line) == text.rfind(line) && lacks(text, "Moved(")),
             text);
  BOOST_TEST(refusal(scoped("green").move_scope("blue", "green"), out) == "");
  const Project again = scoped("red").move_scope("blue", "green").move_scope("green", "red");
  BOOST_TEST(refusal(again, out) == "");
  BOOST_TEST(again.is_current(out.path()));
  BOOST_TEST(testing::checks_clean(again));
  // A state may have skipped the second name.
  const Folder skipped;
  scoped("blue").save(skipped.path());
  BOOST_TEST(refusal(again, skipped) == "");
}

BOOST_AUTO_TEST_CASE(the_blocks_of_a_renamed_scope_that_have_swapped_names_are_said_to_change) {
  const std::string text = advice(scoped("blue"), scoped("green", "b", "a"));
  BOOST_TEST(says(text, {"name, zone also change"}));
}

BOOST_AUTO_TEST_CASE(a_moved_scope_gives_only_moves_that_terraform_accepts) {
  Project project =
      with(Resource("t_a", "green_a"), Resource("t_a", "blue_a"), Resource("t_a", "greenhouse"),
           Resource("t_a", "green_b"), Moved("t_a.green_old", "t_a.green_b"));
  project.move_scope("blue", "green").move_scope("green", "blue");
  BOOST_TEST(testing::checks_clean(project));
  BOOST_TEST(testing::keeps_addresses(with(Resource("t_a", "blue_b")), project));
  BOOST_TEST(testing::keeps_addresses(with(Resource("t_a", "blue_old")), project));
  BOOST_TEST(tfpp_test::rejects([&] { project.move_scope("a b", "c"); }, {"two different names"}));
}

BOOST_AUTO_TEST_CASE(a_move_may_lead_to_the_start_of_the_moves_of_a_scope) {
  const auto version = [](const Resource& block, const std::vector<Moved>& moves = {}) {
    const auto inner = LocalModule("modules/inner").add(block, moves);
    LocalModule outer("modules/outer");
    outer.add(outer.call("in", inner));
    Root root("r");
    root.add(root.call("out", outer).count(2));
    return Project().add(root, outer, inner).move_scope("blue", "green");
  };
  const Project before = version(certificate("green_old", "web", 1));
  const Resource renamed = certificate("green_new", "web", 2);
  const char* const line = "in.t_a.green_old -> module.out.module.in.t_a.blue_new";
  const Folder out;
  before.save(out.path());
  BOOST_TEST(says(refusal(version(renamed), out), {line}));

  // In the root, this move would conflict with those of the scope.
  const Project advised = version(renamed, {Moved("t_a.green_old", "t_a.green_new")});
  BOOST_TEST(refusal(advised, out) == "");
  BOOST_TEST(testing::checks_clean(advised));
  BOOST_TEST(testing::keeps_addresses(before, advised));
}

BOOST_AUTO_TEST_CASE(other_moves_are_advised_for_the_root_because_callers_may_need_other_ones) {
  const auto version = [](const LocalModule& first, const LocalModule& second,
                          const std::vector<Moved>& moves = {}) {
    Root root("r");
    root.add(root.call("x", first), root.call("y", second), moves);
    Project project = Project().add(root, first).move_scope("blue", "green");
    if (second.path() != first.path()) project.add(second);
    return project;
  };
  const Project before = version(LocalModule("a").add(certificate("small", "web", 1)),
                                 LocalModule("b").add(certificate("big", "web", 2)));
  const auto merged =
      LocalModule("c").add(certificate("one", "web", 3), Resource("t_b", "green_other"));
  BOOST_TEST(says(advice(before, version(merged, merged)),
                  {"add Moved(\"module.x.t_a.small\", \"module.x.t_a.one\")\n",
                   "add Moved(\"module.y.t_a.big\", \"module.y.t_a.one\")\n"}));
  const Project advised = version(merged, merged,
                                  {Moved("module.x.t_a.small", "module.x.t_a.one"),
                                   Moved("module.y.t_a.big", "module.y.t_a.one")});
  BOOST_TEST(advice(before, advised, {.accepted_losses = {"a", "b"}}) == "");
  BOOST_TEST(testing::checks_clean(advised));
}

BOOST_AUTO_TEST_CASE(vendoring_or_publishing_a_module_is_a_doubt_but_no_certain_loss) {
  const auto copy = LocalModule("modules/net").add(Resource("t_vpc", "v"));
  Root root("r");
  const Project vendored = Project().add(root.add(root.call("net", copy)), copy);
  const Project remote = with(Module("net").source("acme/net/aws").version("1.0.0"));
  const Folder out;
  remote.save(out.path());
  for (const Project* next : {&vendored, &remote}) {
    const std::string report =
        next->save(out.path(), {.accepted_losses = {"module.net", "modules/net"}}).text();
    BOOST_TEST((says(report, {"cannot be compared"}) && lacks(report, "no longer declared")),
               report);
    BOOST_TEST(next->is_current(out.path()));
  }
  BOOST_TEST(says(advice(vendored, with(Module("net").source("./missing"))), {"would destroy"}));
  BOOST_TEST(says(advice(remote, with(Module("other").source("acme/dns/aws"))), {"would destroy"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace rename_advice_tests
