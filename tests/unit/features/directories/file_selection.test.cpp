// SPDX-License-Identifier: BSL-1.0
#include "support/preconditions.hpp"
#include "support/scratch_directory.hpp"
#include <tfpp/impl/features/directories/file_selection.hpp>
#include <tfpp/load_directory.hpp>
#include <tfpp/schema.hpp>

#include <boost/test/unit_test.hpp>

#include <filesystem>
#include <string>

namespace load_file_selection_tests {

using namespace tfpp;

/// Returns `file rule` for each diagnostic.
std::string reported(const tfpp_test::ScratchDirectory& folder, const LoadOptions& options) {
  std::string out;
  for (const Diagnostic& each : load_directory(folder.path().string(), options).diagnostics())
    out += std::filesystem::path(each.range.file).filename().string() + ' ' + each.rule + ';';
  return out;
}

BOOST_AUTO_TEST_SUITE(file_selection)

BOOST_AUTO_TEST_CASE(warns_about_each_file_that_only_opentofu_reads) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"a.tf", ""},
                {"a.tofu", ""},
                {"b.tofu.json", "{}"},
                {".hidden.tofu", ""},
                {"tests/c.tofutest.hcl", ""},
                {"tests/not_of_this_module.tofu", ""}});
  const std::string all =
      "a.tofu ignored-file;b.tofu.json ignored-file;c.tofutest.hcl ignored-file;";
  const Schemas schemas;
  BOOST_TEST(reported(folder, {}) == all);
  BOOST_TEST(reported(folder, {.schemas = &schemas}) == all);
  BOOST_TEST(reported(folder, {.target = Target{Product::terraform}}) == "");
  BOOST_TEST(reported(folder, {.target = Target{Product::opentofu, {1, 7}}}) == all);
  BOOST_TEST(reported(folder, {.target = Target{Product::opentofu, {1, 8}}}) == "");
  BOOST_TEST(!load_directory(folder.path().string()).diagnostics().has_errors());
}

BOOST_AUTO_TEST_CASE(refuses_a_device_without_reading_it,
                     *tfpp_test::needs_posix("links to devices")) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"main.tf", ""}, {"directory.tf/x", ""}, {"tests/x", ""}});
  for (const char* name : {"a.tf", "b.auto.tfvars", "tests/c.tftest.hcl", "unrelated"})
    std::filesystem::create_symlink("/dev/zero", folder.path() / name);
  BOOST_TEST(reported(folder, {}) ==
             "a.tf unreadable-file;b.auto.tfvars unreadable-file;c.tftest.hcl unreadable-file;");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace load_file_selection_tests
