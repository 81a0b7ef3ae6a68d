// SPDX-License-Identifier: BSL-1.0
// The files that `tfpp init --env` and `--from` write besides `common_files`.
#pragma once

#include "project_template.hpp"

namespace tfpp_command {

inline constexpr TemplateFile environment_files[] = {
    {"settings.json", R"file(+{
+@settings@
+}
)file"},

    {"service.hpp", R"file(+#pragma once
+
+#include <tfpp/all.hpp>
+
+#include <string>
+
+/// A component that all environments share: the blocks of one service.
+tfpp::Document service(const std::string& name, int port);
)file"},

    {"service.cpp", R"file(+#include "service.hpp"
+
+tfpp::Document service(const std::string& name, int port) {
+  using namespace tfpp;
+  return Document().add(
+      Resource("terraform_data", name).set("input", {{"prefix", local("prefix")}, {"port", port}}));
+}
)file"},

    {"configuration.hpp", R"file(#pragma once

#include <tfpp/all.hpp>

%#include <filesystem>
%
+#include <map>
+#include <string>
+
+struct Environment {
+  /// The port of each service.
+  std::map<std::string, int> services;
+};
+
+/// The environments by name. To add one, add it to settings.json.
+using Settings = std::map<std::string, Environment>;
+
+/// Reads settings.json.
+Settings settings();
+
inline constexpr const char* output_folder = PROJECT_DIRECTORY "/terraform";

?/// The schemas of the providers, as the target refresh_schemas has saved them.
?const tfpp::Schemas& schemas();
?
/// The options with which the generator and the tests check the project.
tfpp::CheckOptions check_options();

/// The options with which the generator saves the project.
tfpp::ProjectOptions save_options();

%/// Returns whether the generator has run.
%inline bool was_generated() {
%  return std::filesystem::exists(std::filesystem::path(output_folder) / ".tfpp-manifest.json");
%}
%
%/// Returns what the checks find, except what known_findings.txt lists.
%tfpp::Diagnostics new_findings(const tfpp::Project& project);
%
%/// Builds all roots and modules.
%tfpp::Project configuration();
+/// Builds a root for each environment.
+tfpp::Project configuration(const Settings& environments);
)file"},

    {"configuration.cpp", R"file(#include "configuration.hpp"

+#include "service.hpp"
+?
+?@includes@#include <infra/providers.hpp>
+
+Settings settings() { return tfpp::load_value(PROJECT_DIRECTORY "/settings.json").as<Settings>(); }
+
?const tfpp::Schemas& schemas() {
?  static const auto loaded = tfpp::load_schemas(PROJECT_DIRECTORY "/@schemas@");
?  if (!loaded) throw tfpp::Error(loaded.diagnostics().text());
?  return *loaded;
?}
?
// Lint finds mistakes that Terraform accepts, such as "${var.env}" in a C++ string.
tfpp::CheckOptions check_options() {
+  return {.lint = true,
+          .disabled = {"unused-data", "unused-local", "unused-variable"},
+          .errors = {"undeclared-move-target"}};
%  return {@target@@with_schemas@.lint = true@disabled@, .errors = {"undeclared-move-target"}};
}

// A renamed resource gets a moved block. Any other address that disappears stops the save, until
// you add a move or accept the loss, as in {"ROOT:terraform_data.web"}. A changed argument can
// still replace a resource, so read the plan.
tfpp::ProjectOptions save_options() {
  return {.write = {@target@.line_width = 100},
          .moves = tfpp::MoveHistory{.version = 1},
          .refuse_losses = true,
          .accepted_losses = {}};
}

+// Builds the root of one environment. For a shared state, add root.backend("s3", {...}).
+static tfpp::Root root_of(const std::string& env, const Environment& given) {
+  using namespace tfpp;
+  Root root(env);
+  root.document().comment("Generated from configuration.cpp; edit that instead.");
+  root.add(Locals({{"prefix", "acme-" + env}}));
+  for (const auto& [name, port] : given.services) root.add(service(name, port));
+?  // Required arguments go in braces, and optional ones to setters. To find a class, run
+?  // tfpp gen --name infra --schemas @schemas@ --list
+@examples@  return root;
+}
+
+tfpp::Project configuration(const Settings& environments) {
%using tfpp::Document, tfpp::LocalModule, tfpp::Root;
%
%@declarations@tfpp::Project configuration() {
  tfpp::Project project;
  // Checks, tests and saves also see the hand-written files and the installed modules there.
  project.laid_over(output_folder);
+  for (const auto& [env, given] : environments) project.add(root_of(env, given));
+?  infra::require_used_providers(project);
+?  project = conform(project, schemas());
%@copy@@folders@  return project;
+  return project;
}
)file"},

    {"findings.cpp", R"file(%#include "configuration.hpp"
%
%#include <fstream>
%#include <set>
%#include <string>
%
%tfpp::Diagnostics new_findings(const tfpp::Project& project) {
%  std::set<std::string> known;
%  std::ifstream file(PROJECT_DIRECTORY "/known_findings.txt");
%  for (std::string line; std::getline(file, line);) known.insert(line.substr(0, line.find('\r')));
%  tfpp::Diagnostics found;
%  for (tfpp::Diagnostic each : check(project, check_options()).with_notes()) {
%    const std::string line = each.range.file + ':' + each.address + ':' + each.path + ':' + each.rule;
%    if (each.severity != tfpp::Severity::note)
%      each.detail += "\nTo accept this, add a line to known_findings.txt: " + line;
%    if (!known.contains(line)) found.add(each);
%  }
%  return found;
%}
)file"},

    {"main.cpp", R"file(#include "configuration.hpp"

#include <exception>
#include <iostream>
#include <string_view>

int main(int argc, char** argv) try {
  const tfpp::Project project = configuration(@given@);
+  const tfpp::Diagnostics found = check(project, check_options());
%  const tfpp::Diagnostics found = new_findings(project);
  std::cerr << found;
  return found.has_errors() ? 1 : save_as_command(project, save_options(), argc, argv);
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
)file"},

    {"configuration.test.cpp", R"file(#include "configuration.hpp"

// This defines main, so leave it out of any further file of tests.
#define BOOST_TEST_MODULE infra
#include <boost/test/unit_test.hpp>

using namespace tfpp::testing;

+static auto plan(const Settings& given) { return plan_offline(configuration(given)); }
+
BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
+  tfpp::CheckOptions options = check_options();
+  // A note says what was not checked, such as a module that the target install_modules has
+  // not installed.
+  options.fail_on_notes = true;
+  BOOST_TEST(checks_clean(configuration(settings()), options));
%  // A note says what was not checked, such as a module that the target install_modules has
%  // not installed. To fail on notes too, set fail_on_notes in check_options().
%  const tfpp::Diagnostics found = new_findings(configuration());
%  BOOST_TEST(found.empty(), found);
}

%static bool can_compare(boost::unit_test::test_unit_id) { return was_generated(); }
%
// If this fails, run build/generate, and commit what it writes.
+BOOST_AUTO_TEST_CASE(the_generated_files_are_current) {
%BOOST_AUTO_TEST_CASE(the_generated_files_are_current,
%                     *boost::unit_test::precondition(can_compare)) {
  BOOST_TEST(configuration(@given@).is_current(output_folder, save_options()));
}
+
+BOOST_AUTO_TEST_CASE(a_service_gets_the_prefix_of_its_environment) {
+  BOOST_TEST(creates(plan({{"@first@", {.services = {{"api", 8080}}}}}), "terraform_data.api",
+                     with("input.prefix", "acme-@first@"), with("input.port", 8080)));
+}
+
+BOOST_AUTO_TEST_CASE(no_service_uses_a_privileged_port) {
+  const auto privileged = with("input.port", less_than(1024));
+  BOOST_TEST(none(plan(settings()), creates("terraform_data"), privileged));
+  // Try each guard on something that it must find. Only a saved root has installed modules.
+  BOOST_TEST(has(plan({{"@first@", {.services = {{"ssh", 22}}}}}), creates("terraform_data"), privileged));
+}
)file"},
};

}  // namespace tfpp_command
