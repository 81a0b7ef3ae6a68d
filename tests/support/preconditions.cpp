// SPDX-License-Identifier: BSL-1.0
#include "preconditions.hpp"

#include <boost/test/tree/test_unit.hpp>

#include <cstdlib>
#include <utility>

namespace tfpp_test {

std::string environment_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

boost::unit_test::precondition run_if(bool available, bool required, std::string message) {
  return boost::unit_test::precondition(
      [available, required, message = std::move(message)](boost::unit_test::test_unit_id) {
        boost::test_tools::assertion_result result(available || required);
        if (!result) result.message() << message;
        return result;
      });
}

boost::unit_test::precondition needs_posix(const std::string& what) {
  return run_if(std::filesystem::path::preferred_separator == '/', false, "Windows lacks " + what);
}

std::filesystem::path collected_configurations(const char* folder) {
  return std::filesystem::path(environment_variable("TFPP_SHARED")) / folder;
}

boost::unit_test::precondition needs_collected_configurations() {
  return run_if(std::filesystem::is_directory(collected_configurations("corpus/tfjson")) &&
                    std::filesystem::is_directory(collected_configurations("spec/cases")),
                !environment_variable("TFPP_SHARED").empty(),
                "set TFPP_SHARED to third-party configurations (docs/contributing/test-data.md)");
}

}  // namespace tfpp_test
