// SPDX-License-Identifier: BSL-1.0
// Law S8 for the files that a save deletes. laws/kept_work.test.cpp has the configuration files.
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/variable_values.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

namespace deleted_files_tests {

using namespace tfpp;
using tfpp_test::rejects;
using tfpp_test::says;

struct Folder {
  static Root root() { return Root("p").add(Variable("size").default_(1)); }
  [[nodiscard]] Project project(const Root& own) const {
    return Project().laid_over(top.path()).add(own);
  }
  void save(const Project& saved) const { static_cast<void>(saved.save(top.path(), options)); }
  [[nodiscard]] bool has(const std::string& path) const {
    return std::filesystem::exists(top.path() / path);
  }

  tfpp_test::ScratchDirectory top{};
  ProjectOptions options{};
};

BOOST_FIXTURE_TEST_SUITE(deleted_files, Folder)

BOOST_AUTO_TEST_CASE(an_outdated_program_cannot_delete_a_variable_file) {
  save(project(root().values({{"size", 3}})));
  BOOST_TEST(rejects([&] { save(project(root())); }, {"would delete", "p/terraform.tfvars.json"}));
  BOOST_TEST(has("p/terraform.tfvars.json"));
}

BOOST_AUTO_TEST_CASE(values_may_move_only_to_a_file_that_terraform_reads_alike) {
  const auto in_file = [&](const char* name) {
    return project(root().file(name, VariableValues().set("size", 3)));
  };
  save(in_file("terraform.tfvars"));
  save(in_file("size.auto.tfvars.json"));
  BOOST_TEST(!has("p/terraform.tfvars"));
  BOOST_TEST(rejects([&] { save(in_file("prod.tfvars")); }, {"p/size.auto.tfvars.json"}));
}

BOOST_AUTO_TEST_CASE(a_wrong_path_to_hand_back_deletes_nothing) {
  options.accepted_losses = {"*"};
  save(project(root().file("out.tf", Document().add(Output("o").value(1)))));
  BOOST_TEST(rejects([&] { save(project(root()).hand_back("out.tf")); },
                     {"cannot hand back out.tf", "p/out.tf"}));
  BOOST_TEST(has("p/out.tf"));

  const SaveReport report = project(root()).hand_back("p/out.tf").save(top.path(), options);
  BOOST_TEST(report.handed_back == std::vector<std::string>{"p/out.tf"},
             boost::test_tools::per_element());
  std::filesystem::remove(top.path() / "p/out.tf");
  BOOST_CHECK_NO_THROW(save(project(root()).hand_back("p/out.tf")));
}

BOOST_AUTO_TEST_CASE(a_resource_that_was_added_by_hand_is_an_edit_and_no_loss) {
  const Project own = project(Root("p").file("main.tf", Document().add(Locals().set("a", 1))));
  save(own);
  top.write({{"p/main.tf", "resource \"terraform_data\" \"theirs\" {}\n"}});
  const testing::Verdict verdict = own.is_current(top.path(), options);
  BOOST_TEST(!verdict);
  BOOST_TEST(says(verdict.message(), {"wrote or changed p/main.tf"}));
  BOOST_TEST(!says(verdict.message(), {"accepted_losses"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace deleted_files_tests
