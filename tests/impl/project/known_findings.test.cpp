// SPDX-License-Identifier: BSL-1.0
#include "support/scratch_directory.hpp"
#include "support/written.hpp"
#include <tfpp/project.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace known_findings_tests {

using namespace tfpp;

Diagnostics findings(const std::string& locals, const std::string& limits) {
  const std::string text =
      "variable limits { type = object({ cpu = optional(number) }) }\n"
      "output a { value = var.limits }\nlocals {\n" +
      locals + "\n}";
  return check(Project()
                   .add(Root("app").file("main.tf", *load(text, {.name = "main.tf"})))
                   .file("app/terraform.tfvars", "limits = { " + limits + " }"),
               {.lint = true});
}

Diagnostics without(const Diagnostics& found, const std::string& lines) {
  const tfpp_test::ScratchDirectory folder;
  folder.write({{"known.txt", lines}});
  return without_known_findings(found, folder.path() / "known.txt");
}

/// Returns the lines that the diagnostics advise.
std::string advised(const Diagnostics& found) {
  std::string lines;
  for (const Diagnostic& each : without(found, ""))
    lines += each.detail.substr(each.detail.rfind("known.txt: ") + 11) + '\n';
  return lines;
}

BOOST_AUTO_TEST_SUITE(known_findings)

BOOST_AUTO_TEST_CASE(a_line_excuses_only_its_own_finding) {
  const Diagnostics before = findings("idle = 1", "ram = 2");
  BOOST_TEST_REQUIRE(before.size() == 2U, before);
  BOOST_TEST(without(before, advised(before)).empty());
  const Diagnostics left =
      without(findings("spare = 2\nidle = 1", "dsik = 1, ram = 2"), advised(before));
  BOOST_TEST(left.size() == 2U, left << advised(before));
  BOOST_TEST(tfpp_test::says(advised(left), {":spare\n", ":dsik\n"}));
}

BOOST_AUTO_TEST_CASE(a_line_of_release_0_6_keeps_its_effect) {
  BOOST_TEST(without(findings("spare = 2\nidle = 1", "dsik = 1, ram = 2"),
                     "# A comment.\r\napp/terraform.tfvars:::ignored-attribute \r"
                     "app/main.tf:locals::unused-local")
                 .empty());
}

BOOST_AUTO_TEST_CASE(a_line_for_a_folder_excuses_one_rule_there) {
  const Diagnostics found = findings("idle = 1", "ram = 2");
  BOOST_TEST(without(found, "app/:::unused-local\n").size() == 1U);
  BOOST_TEST(without(found, "other/:::unused-local\n").size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_missing_file_is_an_error) {
  BOOST_CHECK_THROW(static_cast<void>(without_known_findings({}, "none/known.txt")), Error);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace known_findings_tests
