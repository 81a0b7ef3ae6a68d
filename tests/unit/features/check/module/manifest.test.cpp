// SPDX-License-Identifier: BSL-1.0
#include "support/check_folder.hpp"
#include "support/process.hpp"
#include "support/scoped_variable.hpp"
#include <tfpp/check.hpp>
#include <tfpp/impl/features/check/module/installed_source.hpp>
#include <tfpp/impl/features/check/rules/missing_library.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace check_manifest_tests {

using namespace tfpp_test;

std::string call(const std::string& name, const std::string& source, const std::string& body = "") {
  return "module \"" + name + "\" {\nsource = \"" + source + "\"\n" + body + "\n}\n";
}
std::string entry(const std::string& key, const std::string& version = "1.2.0") {
  return R"({"Key":")" + key + R"(","Source":"registry.opentofu.org/a/b/c","Version":")" + version +
         R"(","Dir":".terraform/modules/)" + key + "\"}";
}
std::string listing(const std::string& entries) { return R"({"Modules":[)" + entries + "]}"; }
tfpp::Diagnostics found_in(const std::string& root, const std::string& manifest, Files files = {}) {
  files.insert({{"main.tf", root},
                {".terraform/modules/modules.json", manifest},
                {".terraform/modules/m/main.tf", "variable \"cidr\" {}\nlocals { unused = 1 }"}});
  return check_folder_fully(files, {.lint = true});
}
bool has(const std::string& text, std::string_view part) { return text.contains(part); }

BOOST_AUTO_TEST_SUITE(check_manifest)

BOOST_AUTO_TEST_CASE(a_call_is_checked_against_its_installed_module_without_lint) {
  const std::string manifest = listing(entry("m"));
  BOOST_TEST(found_in(call("m", "a/b/c", "cidr = 1\nversion = \"~> 1\""), manifest).text() == "");
  BOOST_TEST(found_in(call("m", "a/b/c", "cidrr = 1"), manifest).error_count() == 2U);
}

BOOST_AUTO_TEST_CASE(a_call_that_is_not_installed_gets_only_a_note) {
  const std::string plain = call("m", "a/b/c");
  const std::vector<std::vector<std::string>> cases = {
      {call("n", "a/b/c"), listing(entry("m")), "is not installed"},
      {call("m", "a/b/d"), listing(entry("m")), "source has changed"},
      {call("m", "a/b/c", "version = \"2\""), listing(entry("m")), "1.2.0 does not satisfy"},
      {call("m", "a/b/c", "version = \"2\""), listing(entry("m", "")), "has no version"},
      {call("n", "a/b/c"), listing(entry("n")), "is missing"},
      {plain, "{", "is damaged"},
      {plain, "{}", "no list"},
      {plain, listing("1"), "no valid"},
      {plain, listing(entry("m", "x")), "invalid"},
      {plain, listing(entry("m") + "," + entry("m")), "the same"}};
  for (const std::vector<std::string>& one : cases) {
    const tfpp::Diagnostics found = found_in(one[0], one[1]);
    BOOST_TEST((found.empty() && found.notes().size() == 1U && has(found.text(), one[2])), found);
    BOOST_TEST((has(found.text(), "note: ") && has(found.json(), "\"notes\"")));
  }
  BOOST_TEST(
      check_folder_fully({{"main.tf", plain}}, {.errors = {"uninstalled-module"}}).has_errors());
  BOOST_TEST(
      check_folder_fully({{"main.tf", plain}}, {.disabled = {"uninstalled-module"}}).text() == "");
}

BOOST_AUTO_TEST_CASE(each_call_of_a_local_module_has_its_own_installed_modules) {
  const tfpp::Diagnostics found =
      found_in(call("a", "./l") + call("b", "./l") + call("c", "./l"),
               listing(entry("a.m") + "," + entry("b.m")),
               {{"l/main.tf", call("m", "a/b/c") + "output \"o\" { value = var.none }"},
                {".terraform/modules/a.m/main.tf", "locals {}"},
                {".terraform/modules/b.m/main.tf", "variable \"x\" {}"}});
  BOOST_TEST((found.error_count() == 2U && found.notes().size() == 1U), found);
}

BOOST_AUTO_TEST_CASE(shorthands_equal_what_init_records) {
  using tfpp::detail::InstalledSource;
  const std::pair<const char*, const char*> same[] = {
      {"a/b/c//x/./y/..", "registry.terraform.io/a/b/c//x"},
      {"Example.com/a/b/c", "example.com/a/b/c"},
      {"github.com/a/b/x?ref=v1", "git::https://github.com/a/b.git//x?ref=v1"},
      {"git@example.com:a/b.git?ref=f/x&depth=1",
       "git::ssh://git@example.com/a/b.git?depth=1&ref=f%2Fx"},
      {"b.s3-eu.amazonaws.com/m.zip", "s3::https://s3-eu.amazonaws.com/b/m.zip"},
      {"www.googleapis.com/storage/v1/b/m.zip",
       "gcs::https://www.googleapis.com/storage/v1/b/m.zip"},
      {"example.com:443/a/b/c", "example.com/a/b/c"},
      {"bitbucket.org/a/b/x", "git::https://bitbucket.org/a/b/x.git"},
      {"git::git@h.example:v3/My%20P/b", "git::ssh://git@h.example/v3/My%2520P/b"},
      {"/a/b", "file:///a/b"}};
  for (const auto& [written, recorded] : same) {
    BOOST_TEST((InstalledSource(written) == InstalledSource(recorded)), written);
    BOOST_TEST((InstalledSource(written) != InstalledSource("github.com/a/b/x?ref=v2")), written);
  }
  using tfpp::detail::allows_module_version;
  BOOST_TEST(
      (allows_module_version("~> 1", "2.0.0") && allows_module_version("1.0.0-a", "1.0.0-a")));
  BOOST_TEST(
      (!allows_module_version("1.0.0-a", "1.0.0-b") && !allows_module_version(">= 1", "2.0.0-a")));
}

BOOST_AUTO_TEST_CASE(follows_what_init_installs_from_git,
                     *needs_terraform() * run_if(is_program("git"), false, "git is missing")) {
  const ScratchDirectory folder;
  const std::string base = folder.path().generic_string();
  folder.write(
      {{"repo/modules/x/main.tf", "variable \"n\" {}\n" + call("y", "../y", "n = var.n")},
       {"repo/modules/y/main.tf", "variable \"n\" {}\noutput \"o\" { value = var.n + 1 }"},
       {"root/main.tf", call("m", "git::file://" + base + "/repo//modules/x", "n = \"a\"")}});
  const auto found = [&] { return tfpp::check(tfpp::load_directory(base + "/root")); };
  BOOST_TEST((found().empty() && found().notes().size() == 1U));
  const std::string repo = base + "/repo";
  const std::vector<std::vector<std::string>> commands = {
      {"git", "-C", repo, "init", "-q"},
      {"git", "-C", repo, "add", "."},
      {"git", "-C", repo, "-c", "user.name=a", "-c", "user.email=a@example.com", "-c",
       "commit.gpgsign=false", "commit", "-qm", "a"},
      {TerraformJudge::program(), "-chdir=" + base + "/root", "init", "-backend=false"}};
  std::vector<std::string> environment = environment_without("TF_");
  std::erase_if(environment, [](const std::string& one) { return one.starts_with("GIT_"); });
  environment.emplace_back("CHECKPOINT_DISABLE=1");
  for (const std::vector<std::string>& command : commands) {
    const ProcessResult result = run_process(command, environment);
    BOOST_TEST_REQUIRE(result.status == 0, result.err);
  }
  BOOST_TEST_REQUIRE((found().size() == 1U && found().notes().empty()), found());
  BOOST_TEST(has(found().text(), "/m/modules/y/main.tf:2:22: error: Invalid operand"), found());
}

BOOST_AUTO_TEST_CASE(a_condition_that_lacks_only_a_library_gets_a_note) {
  using namespace tfpp::detail;
  const tfpp::Loaded loaded =
      tfpp::load(R"({"locals": {"k": 1, "a": "${local.k}", "b": "${var.v}"}})");
  const CheckedModule module(*loaded, {{&*loaded}}, {});
  const Overrides overrides(module);
  ModuleScope scope(module, overrides);
  CheckProblems problems;
  for (const char* name : {"a", "b"}) {
    evaluate_condition(loaded->local(name), scope, scope, {}, problems, [&] {
      scope.lacks_library("regex");
      scope.lacks_library("regex");
      return EvaluatedArgument();
    });
    BOOST_TEST_REQUIRE(problems.list().size() == 1U);
  }
  BOOST_TEST((has(problems.list()[0].detail, "regex") &&
              has(problems.list()[0].detail, "tfpp::functions")));
}

BOOST_AUTO_TEST_CASE(prereleases_and_long_numbers_are_compared_as_terraform_does) {
  using tfpp::detail::allows_module_version;
  BOOST_TEST(!allows_module_version(">= 2.0.0-rc2", "2.0.0-rc1"));
  BOOST_TEST(!allows_module_version("~> 2.0.0-beta", "2.0.1"));
  BOOST_TEST(!allows_module_version(">= 1.0.0-a", "1.1.0-a"));
  BOOST_TEST(!allows_module_version("0.0.20240101120000", "0.0.20240101120001"));
  BOOST_TEST(allows_module_version("> 2.0.0-rc1", "2.0.0"));
  BOOST_TEST(allows_module_version("!= 1.0.0", "1.1.0-a"));
  BOOST_TEST(allows_module_version("> 1.0.0-rc.9", "1.0.0-rc.10"));
}

BOOST_AUTO_TEST_CASE(tf_data_dir_selects_the_manifest) {
  const ScopedVariable data("TF_DATA_DIR", "dd");
  BOOST_TEST(found_in(call("m", "a/b/c"), listing(entry("m"))).notes().size() == 1U);
  BOOST_TEST(found_in(call("m", "a/b/c"), "{", {{"dd/modules/modules.json", listing(entry("m"))}})
                 .error_count() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace check_manifest_tests
