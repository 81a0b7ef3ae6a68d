// Runs the real `terraform validate`. Only the providers know which values they allow.
#include "configuration.hpp"

#include <tfpp/terraform.hpp>

#include <exception>
#include <iostream>
#include <set>
#include <string>

// The roots that were invalid before they were converted. Remove a root once it is fixed.
static const std::set<std::string> known_invalid_roots = {
    "envs/prod"};

int main() try {
  // The lock files of the project decide the versions of the providers.
  const auto verdict = tfpp::testing::accepted_by_terraform(
      configuration(),
      {.program = tfpp::TerraformProgram()});
  std::cout << verdict << '\n';
  for (const std::string& root : verdict.rejected_roots())
    if (!known_invalid_roots.contains(root)) return 1;
  // The test is skipped if a source cannot be reached, as without a network.
  return verdict.has_failed_download() ? 77 : 0;
} catch (const tfpp::TerraformError& error) {
  std::cout << error.what() << '\n';
  return error.failure() == tfpp::TerraformFailure::not_found ? 77 : 1;
} catch (const std::exception& error) {
  std::cerr << error.what() << '\n';
  return 1;
}
