// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include <tfpp/api/tools/plans/offline.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/refactor.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace plan_installed_modules_tests {

tfpp_test::Files installed_files() {
  return {
      {"main.tf", "module \"m\" { source = \"a/b/c\" }"},
      {".terraform/modules/modules.json",
       R"({"Modules":[{"Key":"m","Source":"a/b/c","Dir":".terraform/modules/m"}]})"},
      {".terraform/modules/m/main.tf", R"(resource "terraform_data" "a" { input = path.module })"}};
}

BOOST_AUTO_TEST_SUITE(plan_installed_modules)

BOOST_AUTO_TEST_CASE(an_installed_module_is_planned_at_its_own_path) {
  const tfpp_test::ScratchDirectory folder;
  folder.write(installed_files());
  const tfpp::Plan plan = tfpp::plan_offline(tfpp::load_directory(folder.path().string()));
  const tfpp::ResourceChange* change = plan.find("module.m.terraform_data.a");
  BOOST_TEST_REQUIRE((change != nullptr));
  BOOST_TEST(change->after["input"].as_string() == ".terraform/modules/m");
}

BOOST_AUTO_TEST_CASE(the_search_for_moves_does_not_depend_on_what_is_installed) {
  const tfpp_test::ScratchDirectory installed;
  const tfpp_test::ScratchDirectory fresh;
  installed.write(installed_files());
  fresh.write({{"main.tf", installed_files().at("main.tf")}});
  const tfpp::LoadedDirectory with = tfpp::load_directory(installed.path());
  const tfpp::LoadedDirectory without = tfpp::load_directory(fresh.path());
  const std::string expected = tfpp::suggest_moves(without, without).text();
  BOOST_TEST(tfpp::suggest_moves(with, without).text() == expected);
  BOOST_TEST(tfpp::suggest_moves(without, with).text() == expected);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace plan_installed_modules_tests
