// SPDX-License-Identifier: BSL-1.0
// Follows docs/refactoring.md to take an object from one root module to another.
#include "support/process.hpp"
#include "support/scratch_directory.hpp"
#include "support/terraform.hpp"
#include "support/without_settings.hpp"
#include <tfpp/project.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <sstream>
#include <string>

namespace terraform_transfers_tests {

using namespace tfpp;

Document with_database() {
  const Resource db = Resource("terraform_data", "db").set("input", "orders");
  return Document().add(db, Output("id").value(db.attr("id")));
}

/// Both root modules are applied, and `app` has the database.
struct TwoRoots {
  TwoRoots() {
    save(with_database(), {});
    for (const char* path : {"app", "data"}) BOOST_TEST_REQUIRE(root(path).apply({.run = run}));
    id = id_in("app");
  }

  void save(const Document& app, const Document& data, const ProjectOptions& options = {}) const {
    const Resource other("terraform_data", "other");
    Project()
        .add(Root("app").add(other, app), Root("data").add(other, data))
        .save(top.path() / "out", options);
  }
  [[nodiscard]] WorkingDirectory root(const char* path) const {
    return {TerraformProgram(tfpp_test::TerraformJudge::program()), top.path() / "out" / path};
  }
  [[nodiscard]] std::string id_in(const char* path) const {
    return run_script(std::string("terraform -chdir=out/") + path + " output -raw id");
  }
  [[nodiscard]] std::string run_script(const std::string& script) const {
    const tfpp_test::ProcessResult result = tfpp_test::run_process(
        {"sh", "-ec",
         R"(cd "$0"; export TF_CLI_CONFIG_FILE=/dev/null CHECKPOINT_DISABLE=1; program=$1; terraform() { command "$program" "$@"; }; )" +
             script,
         top.path().string(), tfpp_test::TerraformJudge::program()},
        tfpp_test::environment_without("TF_"));
    BOOST_TEST_REQUIRE(result.status == 0, script << '\n' << result.err);
    return result.out;
  }

  void expect_kept() const {
    for (const char* path : {"data", "app"}) {
      BOOST_TEST(testing::count_is(root(path).plan({.run = run}), testing::destroys("*"), 0));
      BOOST_TEST_REQUIRE(root(path).apply({.run = run}));
      BOOST_TEST(testing::is_no_op(root(path).plan({.run = run})));
    }
    BOOST_TEST(id_in("data") == id);
    BOOST_TEST(run_script("terraform -chdir=out/app state list") == "terraform_data.other\n");
  }

  tfpp_test::ScratchDirectory top{};
  RunOptions run = tfpp_test::without_settings();
  std::string id{};
};

BOOST_FIXTURE_TEST_SUITE(terraform_transfers, TwoRoots, *tfpp_test::needs_terraform())

BOOST_AUTO_TEST_CASE(a_removed_block_and_an_import_keep_the_object) {
  save(Document().add(Removed("terraform_data.db").destroy(false)),
       with_database().add(Import("terraform_data.db").id(id)));
  expect_kept();
}

BOOST_AUTO_TEST_CASE(the_commands_of_the_guide_move_the_object_between_the_states) {
  save({}, with_database(), {.accepted_losses = {"app:terraform_data.db"}});
  const std::string page =
      tfpp_test::read_file(std::filesystem::path(TFPP_TESTS) / "../docs/refactoring.md");
  std::istringstream lines(page.substr(page.find("    terraform -chdir=out/app state pull")));
  std::string script;
  for (std::string line; std::getline(lines, line) && !line.empty();) script += line + '\n';
  BOOST_TEST(run_script(script).contains("Successfully moved 1 object"));
  expect_kept();
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace terraform_transfers_tests
