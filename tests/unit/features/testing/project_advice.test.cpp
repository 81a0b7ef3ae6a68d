// SPDX-License-Identifier: BSL-1.0
#include "support/advice.hpp"
#include "support/answers.hpp"
#include <tfpp/project.hpp>
#include <tfpp/refactor.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>
#include <utility>

namespace project_advice_tests {

using namespace tfpp;
using namespace tfpp::testing;
using tfpp_test::expect_safe;
using tfpp_test::result_of;
using tfpp_test::says;
using tfpp_test::ScratchDirectory;

Resource server() { return Resource("a_vm", "v"); }

BOOST_AUTO_TEST_SUITE(project_advice)

BOOST_AUTO_TEST_CASE(advice_on_a_part_of_a_project_finds_the_violation_in_the_whole) {
  const LocalModule shared = LocalModule("m").add(server());
  const Root network = Root("network").add(Output("id").value("wrong"));
  Root app("app");
  app.add(Module("m").source("../m"), Output("id").value("right"));
  Root reader("reader");
  reader.add(Output("read").value(reader.read(network).attr("id")));
  const Project project = Project().add(shared, network, app);
  const Selector states = data_sources("terraform_remote_state");
  const auto plans = plan_offline(project);
  expect_safe(
      {{none(app, resources("a_vm")), "add both to a Project", none(project, resources("a_vm"))},
       {none(reader, states), "add both roots", none(Project().add(reader, network), states)},
       {output_is(plans, "id", "right"), "choose one",
        output_is(plans.at("network"), "id", "right")}});
}

BOOST_AUTO_TEST_CASE(advice_on_an_unread_file_finds_the_violation_in_it) {
  const ScratchDirectory folder;
  folder.write({{"main.tf", R"(module "m" { source = "./m" })"},
                {"m/main.tf", ""},
                {"m/more.tofu", R"(resource "a_vm" "v" {})"}});
  const LoadedDirectory usual = load_directory(folder.path());
  const Target product = target(opentofu, "1.11");
  const LoadedDirectory tofu = load_directory(folder.path(), {.target = product});
  expect_safe({{none(usual, resources()), "as the target", none(tofu, resources())},
               {none(plan_offline(usual), creates()), "LoadOptions and OfflineOptions",
                none(plan_offline(tofu, {.target = product}), creates())}});
}

BOOST_AUTO_TEST_CASE(advice_on_a_remote_module_still_tests_the_callers_blocks) {
  Root app = Root("app").add(Module("m").source("acme/db/aws"), server());
  const ScratchDirectory folder;
  Project().add(app).save(folder.path());
  const LoadedDirectory saved = load_directory(folder.path() / "app");
  const auto guard = [](const auto& subject) { return count_is(subject, resources(), 2); };
  const auto advised = [](const auto& subject) {
    return count_is(subject, resources().without_modules(), 2);
  };
  expect_safe({{guard(saved), ".without_modules()", advised(saved)},
               {guard(*saved), ".without_modules()", advised(*saved)},
               {guard(app), ".without_modules()", advised(app)}});
}

BOOST_AUTO_TEST_CASE(advice_on_an_offline_plan_finds_the_lost_resource) {
  const Document before = Document().add(server());
  const Document after = Document().add(Resource("a_vm", "renamed"));
  BOOST_TEST(says(none(plan_offline(after), destroys()).message(), {"use keeps_addresses"}));
  BOOST_TEST(result_of(keeps_addresses(before, after)) == "fails");
}

BOOST_AUTO_TEST_CASE(a_pin_does_not_hide_a_loss) {
  const auto calling = [](const char* name, const char* version) {
    return Document().add(server(), Module(name).source("acme/db/aws").version(version));
  };
  const Verdict unpinned = keeps_addresses(calling("db", "~> 1.0"), calling("db", "~> 1.0"));
  const Document pinned = calling("db", "1.0.0");
  BOOST_TEST(says(unpinned.message(), {"pin a remote module", "modules(\"db\")"}));
  BOOST_TEST(keeps_addresses(calling("db", "~> 1.0"), pinned).undecided());
  BOOST_TEST(keeps_addresses(pinned, calling("db", "2.0.0")).undecided());
  BOOST_TEST(keeps_addresses(pinned, calling("store", "1.0.0")).undecided());
  BOOST_TEST(result_of(keeps_addresses(pinned, calling("store", "1.0.0"), modules("db"))) ==
             "fails");
}

BOOST_AUTO_TEST_CASE(advice_on_a_local_module_finds_the_loss_inside_it) {
  const Document caller = Document().add(server(), Module("db").source("./db"));
  const ScratchDirectory before;
  const ScratchDirectory after;
  for (const ScratchDirectory* version : {&before, &after}) {
    std::filesystem::create_directory(version->path() / "db");
    caller.save(version->path() / "main.tf.json");
  }
  Document().add(server()).save(before.path() / "db/main.tf.json");
  Document().add(Variable("unused")).save(after.path() / "db/main.tf.json");
  const Verdict unread = keeps_addresses(caller, caller);
  expect_safe({{unread, "compare two directories",
                keeps_addresses(load_directory(before.path()), load_directory(after.path()))}});
  BOOST_TEST(unread.message().find("modules(") == std::string::npos);
}

BOOST_AUTO_TEST_CASE(advice_on_a_saved_project_does_not_hide_a_loss) {
  const ScratchDirectory before;
  const ScratchDirectory after;
  const Project first = Project().add(Root("app").add(server()));
  first.save(before.path(), tfpp_test::accepting_all());
  first.save(after.path(), tfpp_test::accepting_all());
  const LoadedDirectory earlier = load_directory(before.path() / "app");
  const Root emptied = Root("app").add(Variable("unused"));
  BOOST_TEST(says(keeps_addresses(earlier, emptied).message(), {"pass that directory"}));
  Project().add(emptied).save(after.path(), tfpp_test::accepting_all());
  BOOST_TEST(result_of(keeps_addresses(earlier, load_directory(after.path() / "app"))) == "fails");
}

BOOST_AUTO_TEST_CASE(a_moved_block_does_not_hide_a_loss) {
  const Document before = Document().add(Variable("n").default_(0), server().count(var("n")));
  Document after = Document().add(Variable("n"), Resource("a_vm", "w").count(0));
  BOOST_TEST(says(keeps_addresses(before, after).message(), {"add a moved block"}));
  after.add(Moved("a_vm.v", "a_vm.w"));
  BOOST_TEST(keeps_addresses(before, after).undecided());
}

BOOST_AUTO_TEST_CASE(advice_to_save_with_moves_reports_the_loss) {
  const ScratchDirectory folder;
  Project().add(Root("app").add(server())).save(folder.path(), tfpp_test::accepting_all());
  folder.write({{"web/own.tf", "locals {}"}});
  const Root renamed = Root("web").add(server());
  const Verdict verdict = keeps_addresses(load_directory(folder.path() / "app"), renamed);
  BOOST_TEST(says(verdict.message(), {"save the project with moves"}));
  const SaveReport report = Project().add(renamed).save(folder.path(), tfpp_test::accepting_all());
  BOOST_TEST(says(report.text(), {"the state of app", "left behind"}));
}

BOOST_AUTO_TEST_CASE(advice_on_a_golden_file_finds_the_change) {
  const ScratchDirectory folder;
  Root app = Root("app").add(server());
  app.file("motd", "old");
  Project().add(std::as_const(app)).save(folder.path());
  app.add(Variable("added"));
  BOOST_TEST(
      says(matches_golden(app, folder.path() / "app/main.tf.json").message(), {"is_current"}));
  BOOST_TEST(!Project().add(std::as_const(app)).is_current(folder.path()));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace project_advice_tests
