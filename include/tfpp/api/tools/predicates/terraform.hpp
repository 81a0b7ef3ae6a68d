// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/testing/verdict.hpp>
#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/api/tools/terraform/program.hpp>
#include <tfpp/api/tools/terraform/project.hpp>
#include <tfpp/document.hpp>

#include <optional>
#include <string>
#include <utility>
#include <vector>

/// Test predicates that run Terraform on a document.
namespace tfpp {

namespace testing {

/// A verdict from Terraform. If Terraform is not installed, the verdict is `skipped`. It is then
/// `undecided`, as it is if only a download has failed.
///
///     const TerraformVerdict verdict = accepted_by_terraform(doc);
///     if (!verdict.skipped()) BOOST_TEST(verdict);
class [[nodiscard]] TerraformVerdict : public Verdict {
 public:
  /// Creates a verdict that has `passed` or not, with `message` as its explanation.
  TerraformVerdict(bool passed, std::string message, bool is_skipped = false,
                   std::vector<std::string> rejected_roots = {}, bool has_failed_download = false)
      : Verdict(is_skipped || (has_failed_download && rejected_roots.empty())
                    ? cannot_tell(std::move(message))
                    : Verdict(passed, std::move(message))),
        skipped_(is_skipped),
        has_failed_download_(has_failed_download),
        rejected_roots_(std::move(rejected_roots)) {}
  /// Creates a verdict for which Terraform has not run.
  explicit TerraformVerdict(Verdict verdict) : Verdict(std::move(verdict)) {}

  /// Returns true if no program was found: `if (verdict.skipped()) GTEST_SKIP() << verdict;`
  [[nodiscard]] bool skipped() const noexcept { return skipped_; }

  /// Returns the roots of a project that `validate` has rejected, and those that `init` has
  /// rejected for another reason than a source that it could not reach, such as a version, a
  /// checksum or a Git tag that does not fit.
  [[nodiscard]] const std::vector<std::string>& rejected_roots() const noexcept TFPP_LIFETIMEBOUND {
    return rejected_roots_;
  }

  /// Returns whether `init` got no connection to the source of a provider or a module.
  [[nodiscard]] bool has_failed_download() const noexcept { return has_failed_download_; }

 private:
  bool skipped_ = false;
  bool has_failed_download_ = false;
  std::vector<std::string> rejected_roots_{};
};

}  // namespace testing

namespace detail {

/// Ignores its arguments so that it also works as a Boost.Test precondition.
struct TerraformIsAvailable {
  template <class... Ignored>
  bool operator()(const Ignored&...) const {
    return find_terraform().has_value();
  }
};

}  // namespace detail

namespace testing {

/// Returns true if `find_terraform` finds a program.
///
///     BOOST_AUTO_TEST_CASE(network, *boost::unit_test::precondition(terraform_is_available)) ...
///
/// @throws TerraformError if `TFPP_TERRAFORM` does not name an executable.
inline constexpr detail::TerraformIsAvailable terraform_is_available{};

/// Options for `accepted_by_terraform` and `plans_in_terraform`.
struct AcceptOptions {
  /// Defaults to the result of `find_terraform`.
  std::optional<TerraformProgram> program{};
  /// The file name. Terraform infers the kind of file from it. The verdict fails if Terraform
  /// does not read such a file.
  std::string file = "main.tf.json";
  SaveOptions save{};
  /// Input variables for `plans_in_terraform`.
  Object variables{};
  /// Of this process's `TF_` variables, only those for downloads and logs are inherited.
  RunOptions run{};
  /// The directory with the local modules and files that the document uses. Terraform sees links to
  /// them, but not its configuration, variable files and states, nor anything above it. Its lock
  /// file decides the versions of the providers, and those that `init` has installed there are
  /// used. For a project, this is the folder that it is saved in.
  std::string directory{};
};

}  // namespace testing

namespace detail {
testing::TerraformVerdict validate_roots(const Project& project,
                                         const testing::AcceptOptions& options);
}  // namespace detail

namespace testing {

/// Passes if `terraform validate` accepts the document as a complete module. Runs in a temporary
/// directory, with `init -backend=false` if modules or providers are missing.
///
///     BOOST_TEST(accepted_by_terraform(doc));
///
/// The failure message shows Terraform's diagnostics and the C++ lines that built the blocks.
/// @throws TerraformError if Terraform cannot be run.
/// @throws Error if the document cannot be written, or `options.directory` cannot be read.
TerraformVerdict accepted_by_terraform(const Document& document, const AcceptOptions& options = {});

/// Passes if `terraform validate` accepts each root of a project, in a temporary copy. The message
/// names the roots. It ignores `options.file`, and throws like the overload above.
///
///     BOOST_TEST(accepted_by_terraform(project, {.directory = "out"}));
template <std::derived_from<Project> P>
TerraformVerdict accepted_by_terraform(const P& project, const AcceptOptions& options = {}) {
  return detail::validate_roots(project, options);
}

/// Passes if `terraform plan` succeeds from an empty local state. The document's backend is
/// ignored. Reports failures and throws like `accepted_by_terraform`.
///
///     BOOST_TEST(plans_in_terraform(doc, {.variables = {{"env", "prod"}}}));
TerraformVerdict plans_in_terraform(const Document& document, const AcceptOptions& options = {});

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/predicates/terraform.ipp>
#endif
