// SPDX-License-Identifier: BSL-1.0
#include "preconditions.hpp"

#include <boost/test/tree/test_unit.hpp>

#include <cstdlib>
#include <iostream>
#include <utility>

namespace tfpp_test {

std::string environment_variable(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

boost::unit_test::precondition run_if(bool available, bool required, std::string message) {
  return boost::unit_test::precondition(
      [available, required, message = std::move(message)](boost::unit_test::test_unit_id id) {
        boost::test_tools::assertion_result result(available || required);
        if (!result) {
          result.message() << message;
          // Boost.Test does not report skipped tests at its default log level.
          std::cerr << "skipped "
                    << boost::unit_test::framework::get(id, boost::unit_test::TUT_ANY).full_name()
                    << ": " << message << '\n';
        }
        return result;
      });
}

std::filesystem::path collected_configurations(const char* folder) {
  return std::filesystem::path(environment_variable("TFPP_SHARED")) / folder;
}

boost::unit_test::precondition needs_collected_configurations() {
  return run_if(std::filesystem::is_directory(collected_configurations("corpus/tfjson")) &&
                    std::filesystem::is_directory(collected_configurations("spec/cases")),
                !environment_variable("TFPP_SHARED").empty(),
                "TFPP_SHARED does not point to a directory with corpus/tfjson and spec/cases");
}

}  // namespace tfpp_test
