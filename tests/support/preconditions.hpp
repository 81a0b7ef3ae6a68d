// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <boost/test/tree/decorator.hpp>

#include <filesystem>
#include <string>

namespace tfpp_test {

/// Returns an environment variable, or an empty string.
[[nodiscard]] std::string environment_variable(const char* name);

/// Returns a decorator that skips a test with `message`, unless what it needs is available or
/// required.
[[nodiscard]] boost::unit_test::precondition run_if(bool available, bool required,
                                                    std::string message);

/// Skips a test on Windows, which lacks `what`.
[[nodiscard]] boost::unit_test::precondition needs_posix(const std::string& what);

/// Skips a test unless TFPP_SHARED points to a directory with third-party configurations in
/// `corpus/tfjson` and `spec/cases`.
[[nodiscard]] boost::unit_test::precondition needs_collected_configurations();

/// Returns a subdirectory of TFPP_SHARED.
[[nodiscard]] std::filesystem::path collected_configurations(const char* folder);

}  // namespace tfpp_test
