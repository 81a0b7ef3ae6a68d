// SPDX-License-Identifier: BSL-1.0
// The files that `tfpp init` writes. `@name@` stands for a part that depends on its options. A line
// that starts with these marks is only for the projects that all of them fit:
//
//     ?  with providers     ^  with one document     !  with providers or roots
//     +  from --env         %  from --from           ~  not from --from
#pragma once

#include <string_view>

namespace tfpp_command {

struct TemplateFile {
  const char* name;
  std::string_view text;
  /// Whether a file that exists is left alone. Any other that exists is an error.
  bool is_optional = false;
};

inline constexpr const char* project_schemas_file = "providers.tfpp-schemas";

/// How to get tfpp. CMake's error repeats the README, because `init` keeps a README that exists.
inline constexpr const char* installation_steps =
    R"text(Install the packages that tfpp and this project need. On Debian 12:

    sudo apt-get install g++ cmake make ninja-build libboost1.81-dev libboost-json1.81-dev
    sudo apt-get install libboost-test1.81-dev libcli11-dev libre2-dev libyaml-dev
    sudo apt-get install libssl-dev zlib1g-dev libutf8proc-dev

Then run these commands in a copy of tfpp's source:

    cmake -S . -B build -G Ninja -DCMAKE_BUILD_TYPE=Release
    cmake --build build
    sudo cmake --install build

The build uses all cores, and needs up to 2 GB of memory for each job. To limit the jobs, run:

    cmake --build build --parallel 2

If tfpp is installed under another prefix than /usr/local or /usr, configure this project with:

    cmake -S . -B build -DCMAKE_PREFIX_PATH=/path/to/prefix)text";

/// The files that all kinds of project have.
inline constexpr TemplateFile common_files[] = {
    {"CMakeLists.txt", R"file(cmake_minimum_required(VERSION 3.24)
project(infra LANGUAGES CXX)

find_package(tfpp @version@ CONFIG)
if(NOT TARGET tfpp::compiled AND tfpp_DIR)
  message(FATAL_ERROR [[
tfpp is installed, but cannot be used for the reason above.
This project needs all of tfpp, and Boost 1.81 or newer with Boost.JSON. On Debian 12:
    sudo apt-get install libboost1.81-dev libboost-json1.81-dev libboost-test1.81-dev
If Boost is installed under another prefix, add that to CMAKE_PREFIX_PATH.]])
elseif(NOT TARGET tfpp::compiled)
  message(FATAL_ERROR [[
This project needs tfpp @version@ or later, and CMake found no such version.
@cmake_installation@]])
endif()
find_package(Threads REQUIRED)
# Editors and clangd read build/compile_commands.json.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
# With this option, a library and a program cannot share a precompiled header.
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)

# All programs link this library. Add the .cpp file of each new component here.
add_library(configuration STATIC configuration.cpp@sources@)
target_link_libraries(configuration PUBLIC tfpp::compiled)
target_compile_options(configuration PUBLIC $<$<CXX_COMPILER_ID:MSVC>:/utf-8>)
# CMake drops a definition that has a number sign, so that is written as an escape.
string(REPLACE "#" "\\043" project_directory "${PROJECT_SOURCE_DIR}")
target_compile_definitions(configuration PUBLIC "PROJECT_DIRECTORY=\"${project_directory}\"")
# Lets settings be YAML, and lets checks and plans run functions such as regex and sha256.
if(TARGET tfpp::functions)
  target_link_libraries(configuration PUBLIC tfpp::functions)
endif()

# The programs reuse this precompiled header, so they need the library's flags. Give any compile
# option to the library, as PUBLIC.
target_precompile_headers(configuration PRIVATE <tfpp/all.hpp>)
target_link_libraries(configuration PUBLIC Threads::Threads)

# Downloads the registry and Git modules of the generated files, for checks and tests.
tfpp_install_modules(install_modules DIRECTORY @cmake_output@@cmake_program@)
?
?# To add a provider, change this list, build the target refresh_schemas, and commit the schemas.
?# That target keeps the versions that Terraform has locked; README.md says how to upgrade.
?set(providers@providers@)
?list(TRANSFORM providers PREPEND --provider= OUTPUT_VARIABLE provider_options)
?find_program(TFPP_COMMAND tfpp HINTS ${tfpp_DIR}/../../../bin)
?add_custom_target(refresh_schemas
?  COMMAND ${TFPP_COMMAND} schema pack --output @schemas@ ${provider_options}@program@@roots@
?  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} VERBATIM)
?
?# A typed class for each resource type: <infra/PROVIDER/TYPE.hpp>.
?tfpp_generate(infra SCHEMA @schemas@ REQUIRE ${providers})
?target_link_libraries(configuration PUBLIC infra)

add_executable(generate main.cpp)
target_link_libraries(generate PRIVATE configuration)
target_precompile_headers(generate REUSE_FROM configuration)

find_package(Boost CONFIG COMPONENTS unit_test_framework)
if(NOT TARGET Boost::unit_test_framework)
  message(FATAL_ERROR "The tests need Boost.Test, in the version of the other Boost libraries. On Debian:
    sudo apt-get install libboost-test${Boost_VERSION_MAJOR}.${Boost_VERSION_MINOR}-dev
If it is installed under another prefix, add that to CMAKE_PREFIX_PATH.")
endif()
add_executable(tests configuration.test.cpp)
target_link_libraries(tests PRIVATE configuration Boost::unit_test_framework)
target_precompile_headers(tests REUSE_FROM configuration)
enable_testing()
add_test(NAME tests COMMAND tests)
!
!if(TARGET tfpp::terraform AND NOT WIN32)
!  add_executable(validate validate.cpp)
!  target_link_libraries(validate PRIVATE configuration tfpp::terraform)
!  target_precompile_headers(validate REUSE_FROM configuration)
!  add_test(NAME validate COMMAND validate)
!  set_tests_properties(validate PROPERTIES SKIP_RETURN_CODE 77)
!endif()
)file"},

    {"validate.cpp",
     R"file(!// Runs the real `terraform validate`. Only the providers know which values they allow.
!#include "configuration.hpp"
!
!#include <tfpp/terraform.hpp>
!
!#include <exception>
!#include <iostream>
%#include <set>
%#include <string>
!
%// The roots that were invalid before they were converted. Remove a root once it is fixed.
%static const std::set<std::string> known_invalid_roots = {@invalid_roots@};
%
!int main() try {
!  // The lock files of the project decide the versions of the providers.
!  const auto verdict = tfpp::testing::accepted_by_terraform(
!^      folder_with(configuration(settings())),
!+      configuration(settings()),
!%      configuration(),
!      {.program = tfpp::TerraformProgram(@program_literal@)});
!  std::cout << verdict << '\n';
!~  return verdict ? 0 : 1;
%  for (const std::string& root : verdict.invalid_roots())
%    if (!known_invalid_roots.contains(root)) return 1;
%  // The test is skipped if `init` fails, as it does without a network.
%  return verdict ? 0 : 77;
!} catch (const tfpp::TerraformError& error) {
!  std::cout << error.what() << '\n';
!  return error.failure() == tfpp::TerraformFailure::not_found ? 77 : 1;
!} catch (const std::exception& error) {
!  std::cerr << error.what() << '\n';
!  return 1;
!}
)file"},

    {".gitignore", R"file(/build/
.terraform/
# States and plans hold secrets. Do commit .terraform.lock.hcl.
*.tfstate*
*tfplan*
.tfpp-journal
@ignored@)file",
     true},

    {"README.md", R"file(# Infrastructure

^`configuration.cpp` generates `main.tf.json` with tfpp. Commit both.
+`configuration.cpp` generates a root in `terraform/` for each environment in `settings.json`, with tfpp.
%The files in `src/` generate the roots and modules in `terraform/`, with tfpp, and `configuration.cpp` lists them.
%Templates, scripts and variable files are copied there from `files/`, so edit them in `files/`.
%Commit `terraform/` too: it has the lock files, and records the moves of renamed resources.
+Commit that folder too: it records the moves of renamed resources.

    cmake -S . -B build && cmake --build build
    build/generate
    cmake --build build --target install_modules    # after you add or upgrade a remote module
    ctest --test-dir build --output-on-failure
^    @command@ init && @command@ apply
+    cd terraform/@first@ && @command@ init && @command@ apply
%    cd terraform/@first@ && @command@ init && @command@ plan

~The state is a local file until you add a backend.
%`known_findings.txt` lists the findings that fail no test.
%After a merge conflict in `terraform/`, run `build/generate`, which prints the steps.
+After a merge conflict in `terraform/`, run `build/generate`, which prints the steps.
?To upgrade a provider, run `@command@ init -upgrade`@in_each_root@, and then
?`cmake --build build --target refresh_schemas`. Commit the lock files and the schemas.

## Installing tfpp

This project needs tfpp @version@ or later.
@installation@
)file",
     true},
};

/// The other files of a project with one document.
inline constexpr TemplateFile document_files[] = {
    {"configuration.hpp", R"file(#pragma once

#include <tfpp/all.hpp>

#include <map>
#include <string>

/// The port of each service.
using Settings = std::map<std::string, int>;

Settings settings();

?/// The schemas of the providers, as the target refresh_schemas has saved them.
?const tfpp::Schemas& schemas();
?
/// The options with which the generator and the tests check the configuration.
tfpp::CheckOptions check_options();

/// Builds one resource for each service.
tfpp::Document configuration(const Settings& ports);

/// The name selects the syntax: main.tf.json is JSON, and main.tf is native syntax.
inline constexpr const char* output_file = "main.tf.json";

/// Returns what Terraform will read: `doc`, and the hand-written files next to it.
tfpp::Project folder_with(const tfpp::Document& doc);
)file"},

    {"configuration.cpp", R"file(#include "configuration.hpp"
?
?@includes@#include <infra/providers.hpp>

Settings settings() { return {{"api", 8080}, {"web", 8000}}; }

?const tfpp::Schemas& schemas() {
?  static const auto loaded = tfpp::load_schemas(PROJECT_DIRECTORY "/@schemas@");
?  if (!loaded) throw tfpp::Error(loaded.diagnostics().text());
?  return *loaded;
?}
?
// Lint finds mistakes that Terraform accepts, such as "${var.env}" in a C++ string.
tfpp::CheckOptions check_options() {
  return {@with_schemas@.lint = true,
          .disabled = {"unused-data", "unused-local", "unused-variable"},
          .errors = {"undeclared-move-target"}};
}

tfpp::Project folder_with(const tfpp::Document& doc) {
  return tfpp::Project().laid_over(PROJECT_DIRECTORY).add(tfpp::Root(".").file(output_file, doc));
}

tfpp::Document configuration(const Settings& ports) {
  using namespace tfpp;
  const auto env = Variable("env").type(types::string).default_("dev");
  Document doc;
  doc.comment("Generated from configuration.cpp; edit that instead.");
  doc.add(env, Locals({{"prefix", tmpl("acme-{}", env)}}));
  for (const auto& [name, port] : ports) {
    doc.add(Resource("terraform_data", name)
                .set("input", {{"name", tmpl("{}-{}", local("prefix"), name)}, {"port", port}}));
  }
?  // Required arguments go in braces, and optional ones to setters. To find a class, run
?  // tfpp gen --name infra --schemas @schemas@ --list
?@examples@  infra::require_used_providers(doc);
  return doc;
}
)file"},

    {"main.cpp", R"file(#include "configuration.hpp"

#include <exception>
#include <iostream>

int main(int argc, char** argv) {
  const std::string file = argc > 1 ? argv[1] : PROJECT_DIRECTORY "/" + std::string(output_file);
  try {
    const tfpp::Document doc = configuration(settings());
    const tfpp::Diagnostics found = check(folder_with(doc), check_options());
    std::cerr << found;
    if (found.has_errors()) return 1;
    doc.save(file, {.write = {.line_width = 100}});
  } catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
)file"},

    {"configuration.test.cpp", R"file(#include "configuration.hpp"

// This defines main, so leave it out of any further file of tests.
#define BOOST_TEST_MODULE infra
#include <boost/test/unit_test.hpp>

using namespace tfpp::testing;

static tfpp::Plan plan(const Settings& given) {
  return plan_offline(folder_with(configuration(given))@plan_options@).at(".");
}

BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
  tfpp::CheckOptions options = check_options();
  // A note says what was not checked, such as a module that the target install_modules has
  // not installed.
  options.fail_on_notes = true;
  BOOST_TEST(checks_clean(folder_with(configuration(settings())), options));
}

BOOST_AUTO_TEST_CASE(a_service_gets_its_name_and_port) {
  BOOST_TEST(creates(plan({{"api", 8080}}), "terraform_data.api",
                     with("input.name", "acme-dev-api"), with("input.port", 8080)));
}

BOOST_AUTO_TEST_CASE(no_service_uses_a_privileged_port) {
  const auto privileged = with("input.port", less_than(1024));
  BOOST_TEST(none(plan(settings()), creates("terraform_data"), privileged));
  // Try each guard on something that it must find.
  BOOST_TEST(has(plan({{"ssh", 22}}), creates("terraform_data"), privileged));
}
)file"},
};

}  // namespace tfpp_command
