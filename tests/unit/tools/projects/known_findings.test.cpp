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

/// Returns findings of many kinds. Those of the module call and the variable file show no source.
Diagnostics varied_findings() {
  const Loaded app = load(R"(
    variable limits { type = object({ cpu = optional(number) }) }
    variable retired {}
    locals { idle = 1 }
    output a { value = [var.limits, var.none, local.gone] }
    output b { value = uper("a") }
    module db {
      source   = "../db"
      password = "hunter2${var.salt}"
      szie     = 1
    })",
                          {.name = "main.tf"});
  const Variable password = Variable("password").sensitive(true);
  return check(
      Project()
          .add(Root("app").file("main.tf", *app), LocalModule("db").add(password, Variable("size")))
          .file("app/terraform.tfvars", "limits = { ram = 2 }\nregion = 1"),
      {.lint = true});
}

Diagnostics reworded(const Diagnostics& found) {
  Diagnostics out;
  for (Diagnostic each : found) {
    each.summary = each.detail = "Now in \"other\" words.";
    out.add(each);
  }
  return out;
}

BOOST_AUTO_TEST_SUITE(known_findings)

BOOST_AUTO_TEST_CASE(a_line_survives_a_rewording_of_its_message) {
  const Diagnostics found = varied_findings();
  BOOST_TEST(tfpp_test::says(advised(found), {":idle\n", ":var.none\n", ":local.gone\n", ":uper\n",
                                              ":size\n", ":salt\n", ":ram\n", ":region\n"}));
  BOOST_TEST(advised(reworded(found)) == advised(found));
  BOOST_TEST(without(reworded(found), advised(found)).text() == "");
}

BOOST_AUTO_TEST_CASE(the_lines_of_release_0_7_survive_a_rewording) {
  const std::string lines = R"(
app/main.tf:var.retired::unused-variable:
app/main.tf:locals::unused-local:idle
app/main.tf:output.a:value[1]:undeclared-variable:var.none
app/main.tf:output.a:value[2]:undeclared-local:local.gone
app/main.tf:output.b:value:unknown-function:uper
app/main.tf:module.db::missing-module-argument:size
app/main.tf:module.db:password:undeclared-variable:salt
app/main.tf:module.db::unknown-module-argument:db
app/terraform.tfvars:::ignored-attribute:ram
app/terraform.tfvars:::undeclared-variable-value:region
db/main.tf.json:var.password::unused-variable:
db/main.tf.json:var.size::unused-variable:
)";
  BOOST_TEST(without(varied_findings(), lines).text() == "");
  BOOST_TEST(without(reworded(varied_findings()), lines).text() == "");
}

BOOST_AUTO_TEST_CASE(a_line_holds_no_literal_value) {
  const Diagnostics found = findings("idle = 1 + \"hunter.two\"", "");
  BOOST_TEST(tfpp_test::says(advised(found), {":invalid-operand:\n"}));
}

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

BOOST_AUTO_TEST_CASE(no_line_accepts_the_problems_that_are_not_shown) {
  std::string locals;
  for (int i = 0; i < 1100; ++i) locals += "idle" + std::to_string(i) + " = 1\n";
  const Diagnostics left = without(findings(locals + "last = var.none", ""),
                                   "app/:::unused-local\n:::too-many-problems:\n");
  BOOST_TEST(left.has_errors());
  BOOST_TEST(tfpp_test::says(left.text(), {"[too-many-problems]", "CheckOptions::disabled"}));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace known_findings_tests
