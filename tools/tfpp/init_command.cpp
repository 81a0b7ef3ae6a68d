// SPDX-License-Identifier: BSL-1.0
// `tfpp init`: creates a project that generates and tests a configuration.
#include "commands.hpp"
#include <tfpp/version.hpp>

#include <filesystem>
#include <iostream>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

namespace tfpp_command {
namespace {

constexpr std::string_view project_start = R"(cmake_minimum_required(VERSION 3.24)
project(infra LANGUAGES CXX)

find_package(tfpp )";

constexpr std::string_view project_end = R"( REQUIRED)
add_executable(generate main.cpp)
target_link_libraries(generate PRIVATE tfpp::compiled_core)
target_precompile_headers(generate PRIVATE <tfpp/tfpp.hpp> <tfpp/write_hcl.hpp>)

find_package(Boost REQUIRED CONFIG COMPONENTS unit_test_framework)
add_executable(tests configuration.test.cpp)
target_link_libraries(tests PRIVATE tfpp::compiled Boost::unit_test_framework)
# Lets checks and plans run functions such as regex and sha256.
if(TARGET tfpp::functions)
  target_link_libraries(tests PRIVATE tfpp::functions)
endif()
target_precompile_headers(tests PRIVATE <tfpp/testing.hpp> <tfpp/tfpp.hpp>)
enable_testing()
add_test(NAME tests COMMAND tests)
)";

constexpr std::string_view project_configuration = R"(#pragma once

#include <tfpp/tfpp.hpp>

#include <map>
#include <string>

/// Builds one resource for each service.
inline tfpp::Document configuration(const std::map<std::string, int>& ports) {
  using namespace tfpp;
  const auto env = Variable("env").type(types::string).default_("dev");
  Document doc;
  doc.comment("Generated from configuration.hpp; edit that instead.");
  doc.add(env, Locals({{"prefix", tmpl("acme-{}", env)}}));
  for (const auto& [name, port] : ports) {
    doc.add(Resource("terraform_data", name)
                .set("input", {{"name", tmpl("{}-{}", local("prefix"), name)}, {"port", port}}));
  }
  return doc;
}
)";

constexpr std::string_view project_main = R"(#include "configuration.hpp"

#include <tfpp/write_hcl.hpp>

#include <iostream>

int main(int argc, char** argv) {
  // The name selects the syntax: main.tf.json is JSON, and main.tf is native syntax.
  const char* const file = argc > 1 ? argv[1] : "main.tf.json";
  try {
    configuration({{"api", 8080}, {"web", 8000}}).save(file, {.write = {.line_width = 100}});
  } catch (const tfpp::Error& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
)";

constexpr std::string_view project_tests = R"(#define BOOST_TEST_MODULE infra
#include "configuration.hpp"

#include <tfpp/testing.hpp>

#include <boost/test/unit_test.hpp>

using namespace tfpp::testing;

BOOST_AUTO_TEST_CASE(the_configuration_is_valid) {
  // Lint finds mistakes that Terraform accepts, such as "${var.env}" in a C++ string.
  const tfpp::CheckOptions options{.lint = true,
                                   .disabled = {"unused-data", "unused-local", "unused-variable"}};
  BOOST_TEST(checks_clean(configuration({{"api", 8080}}), options));
}

BOOST_AUTO_TEST_CASE(a_service_gets_its_port) {
  BOOST_TEST(has_resource(configuration({{"api", 8080}}), "terraform_data.api",
                          with("input.port", 8080)));
}
)";

}  // namespace

Exit init(const std::string& directory) {
  const std::filesystem::path folder(directory);
  const std::string_view minor_version = tfpp::version.substr(0, tfpp::version.rfind('.'));
  const std::string cmake = tfpp::detail::joined({project_start, minor_version, project_end});
  const std::pair<const char*, std::string_view> contents[] = {
      {"CMakeLists.txt", cmake},
      {"configuration.hpp", project_configuration},
      {"configuration.test.cpp", project_tests},
      {"main.cpp", project_main}};
  for (const auto& [name, text] : contents) {
    if (exists(symlink_status(folder / name)))
      throw CommandError((folder / name).string() + " already exists; choose another directory");
  }
  std::error_code error;
  create_directories(folder, error);
  if (error) throw CommandError("cannot create " + directory + ": " + error.message());
  for (const auto& [name, text] : contents) write_text((folder / name).string(), text);
  std::cout << "Created a project in " << tfpp::detail::text::printable(directory)
            << ". In that directory, run:\n\n"
            << "  cmake -S . -B build && cmake --build build\n"
            << "  build/generate    # writes main.tf.json\n"
            << "  build/tests\n";
  return Exit::clean;
}

}  // namespace tfpp_command
