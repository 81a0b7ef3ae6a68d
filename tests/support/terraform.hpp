// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "preconditions.hpp"
#include "scratch_directory.hpp"
#include <tfpp/api/language/grammar/types.hpp>

#include <boost/json/value.hpp>
#include <boost/test/tree/decorator.hpp>

#include <cstddef>
#include <filesystem>
#include <iosfwd>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Runs a real Terraform as a test oracle. Each call gets its own directory and environment, so
/// neither the developer's settings nor an earlier call can change a verdict.
namespace tfpp_test {

/// A diagnostic from Terraform.
struct Complaint {
  std::string severity{};  ///< "error" or "warning"
  std::string summary{};
  std::string detail{};
  std::string filename{};  ///< empty if there is no location; line and column are then 0
  unsigned line = 0;
  unsigned column = 0;
  std::size_t offset = 0;  ///< the byte offset in the file

  friend bool operator==(const Complaint&, const Complaint&) = default;
};

/// Terraform's result. `BOOST_TEST(verdict.valid, verdict)` prints it on failure.
struct Verdict {
  bool valid = false;
  std::vector<Complaint> diagnostics{};

  friend std::ostream& operator<<(std::ostream& out, const Verdict& verdict);
};

/// The result of `terraform test`. `BOOST_TEST(report.passed, report)` prints it on failure.
struct TestReport {
  bool passed = false;
  /// `pass`, `fail`, `error` or `skip` of each run, by `file: run`.
  std::map<std::string, std::string> runs{};
  std::vector<Complaint> diagnostics{};

  friend std::ostream& operator<<(std::ostream& out, const TestReport& report);
};

/// Runs Terraform or OpenTofu, for configurations that need only the built-in provider.
class TerraformJudge {
 public:
  [[nodiscard]] static bool available();
  [[nodiscard]] static std::string skip_message();

  /// The program that TFPP_TERRAFORM names, or else `terraform`.
  [[nodiscard]] static std::string program() {
    const std::string named = environment_variable("TFPP_TERRAFORM");
    return named.empty() ? "terraform" : named;
  }

  /// The product and the major and minor version that the program prints.
  [[nodiscard]] static tfpp::grammar::Target target();

  /// Whether `known_behaviors` in known_differences.hpp lists `name` for the program. Compare it
  /// with the outcome, so that an obsolete entry fails: `BOOST_TEST(ok != differs_in("name"))`.
  [[nodiscard]] static bool differs_in(std::string_view name);

  /// `terraform validate`.
  [[nodiscard]] static Verdict validate(const Files& files);

  /// Runs `terraform init -backend=false` first, for modules. Its errors count as the verdict.
  [[nodiscard]] static Verdict init_and_validate(const Files& files);

  /// Runs `terraform get` first, which installs local modules but no providers. Its errors are
  /// ignored because `validate` repeats them.
  [[nodiscard]] static Verdict get_and_validate(const Files& files);

  /// `terraform plan`, which finds more than `validate`. Needs values for all variables.
  [[nodiscard]] static Verdict plan(const Files& files);

  /// Like `plan`, but runs `terraform get` first.
  [[nodiscard]] static Verdict get_and_plan(const Files& files);

  /// `terraform test`, after `terraform init`.
  /// @throws std::runtime_error with Terraform's message when `init` fails.
  [[nodiscard]] static TestReport test(const Files& files);

  /// Returns the outputs after `terraform apply`. Each call starts several processes, so batch many
  /// outputs into one call.
  /// @throws std::runtime_error with Terraform's message if the apply fails.
  [[nodiscard]] static std::map<std::string, boost::json::value> outputs(const Files& files);

  /// Like `outputs`, but runs `terraform init` first, for modules.
  [[nodiscard]] static std::map<std::string, boost::json::value> init_and_outputs(
      const Files& files);
};

/// Runs Terraform with recorded provider schemas, to test real resource types offline.
/// Environment: TFPP_SCHEMAS names the folder of schema files. TFPP_TERRAFORM_OFFLINE replaces
/// tests/terraform/replay/terraform-offline.
class ReplayJudge {
 public:
  /// @param schemas a file name in the schema directory, or an absolute path. Small files load
  /// faster.
  explicit ReplayJudge(std::string schemas) : schemas_(std::move(schemas)) {}

  [[nodiscard]] static bool available();
  [[nodiscard]] static std::string skip_message();

  [[nodiscard]] Verdict validate(const Files& files) const;

  struct Plan {
    Verdict verdict{};
    boost::json::value planned{};  ///< as `terraform show -json` gives it; null unless valid
  };
  [[nodiscard]] Plan plan(const Files& files) const;

 private:
  std::string schemas_;
};

/// Test decorators: `BOOST_AUTO_TEST_CASE(name, *needs_terraform())`. If Terraform is missing, the
/// test is skipped with a message, or fails if TFPP_REQUIRE_TERRAFORM=1 or TFPP_TERRAFORM is
/// set. Recorded schemas are required if TFPP_SCHEMAS is set.
[[nodiscard]] boost::unit_test::precondition needs_terraform();
[[nodiscard]] boost::unit_test::precondition needs_recorded_schemas();

/// Like `needs_terraform`, and also needs the mirror of real providers that TFPP_PROVIDERS names.
[[nodiscard]] boost::unit_test::precondition needs_providers();
/// For a `ReplayJudge` with the schemas that TFPP_REAL_SCHEMAS names.
[[nodiscard]] boost::unit_test::precondition needs_real_schemas();

}  // namespace tfpp_test
