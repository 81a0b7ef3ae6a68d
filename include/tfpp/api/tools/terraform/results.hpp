// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/api/language/grammar/version_text.hpp>
#include <tfpp/api/tools/plans/values.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/printable.hpp>

#include <boost/json/value.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// The results of Terraform commands. All can be printed with `<<`. A `json` member holds
/// Terraform's original output. For `Plan` and `State`, see <tfpp/plan.hpp>.
///
///     if (const ValidateResult result = directory.validate(); !result) std::cerr << result;
///
/// @see https://developer.hashicorp.com/terraform/internals/json-format
namespace tfpp {

/// The result of `terraform version`.
struct TerraformVersion {
  grammar::Product product = grammar::Product::terraform;
  /// `1.11.4`
  std::string version{};
  /// `linux_amd64`
  std::string platform{};
  /// `terraform version -json`
  boost::json::value json{};
};

/// Prints, for example, `Terraform 1.11.4 on linux_amd64`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TerraformVersion& program) {
  return detail::write_text(
      stream, detail::text::printable(
                  detail::joined({grammar::product_name(program.product), " ", program.version,
                                  program.platform.empty() ? "" : " on ", program.platform})));
}

/// The result of `terraform init`.
struct InitResult {
  bool ok = false;
  Diagnostics diagnostics{};

  /// Returns true if the directory was initialized.
  explicit operator bool() const noexcept { return ok; }
};

/// Prints `init succeeded` or `init failed`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const InitResult& result) {
  return detail::write_text(
      stream,
      detail::result_text(result.ok ? "init succeeded" : "init failed", result.diagnostics));
}

/// The result of `terraform validate`.
struct ValidateResult {
  bool valid = false;
  Diagnostics diagnostics{};
  /// `terraform validate -json`
  boost::json::value json{};

  /// Returns true if the configuration is valid. There may still be warnings.
  explicit operator bool() const noexcept { return valid; }
};

/// Prints `valid` or `not valid`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ValidateResult& result) {
  return detail::write_text(
      stream, detail::result_text(result.valid ? "valid" : "not valid", result.diagnostics));
}

/// The result of `terraform apply` or `terraform destroy`. After a failure, it counts the changes
/// that were completed, except imports, which Terraform then does not report.
struct ApplyResult {
  bool ok = false;
  std::size_t added = 0;
  std::size_t changed = 0;
  std::size_t destroyed = 0;
  std::size_t imported = 0;
  Diagnostics diagnostics{};

  /// Returns true if the command succeeded.
  explicit operator bool() const noexcept { return ok; }
};

/// Prints, for example, `1 added, 0 changed, 2 destroyed`, followed by the diagnostics. If there
/// were imports, the line starts like `3 imported, `.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const ApplyResult& result) {
  const std::string imports =
      result.imported == 0 ? "" : detail::joined({std::to_string(result.imported), " imported, "});
  const std::string counts = detail::joined({imports, std::to_string(result.added), " added, ",
                                             std::to_string(result.changed), " changed, ",
                                             std::to_string(result.destroyed), " destroyed",
                                             result.ok ? "" : ", then failed"});
  return detail::write_text(stream, detail::result_text(counts, result.diagnostics));
}

/// The outcome of a test file or of one `run` block.
enum class TestStatus : std::uint8_t { pending, skipped, passed, failed, errored };

/// Prints the name of the status: `passed`.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, TestStatus status) {
  constexpr std::string_view words[] = {"pending", "skipped", "passed", "failed", "errored"};
  return detail::write_text(stream, words[static_cast<std::size_t>(status)]);
}

/// The result of one `run` block.
struct TestRunResult {
  std::string name{};
  TestStatus status = TestStatus::pending;
  Diagnostics diagnostics{};
};

/// Prints, for example, `setup: failed`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestRunResult& run) {
  detail::write_text(stream, detail::text::printable(run.name));
  detail::write_text(detail::write_text(stream, ": ") << run.status,
                     run.diagnostics.empty() ? "" : "\n");
  return stream << run.diagnostics;
}

/// The result of one test file.
struct TestFileResult {
  std::string path{};
  TestStatus status = TestStatus::pending;
  std::vector<TestRunResult> runs{};
};

/// Prints, for example, `main.tftest.json: passed`, followed by one line per run.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestFileResult& file) {
  detail::write_text(stream, detail::text::printable(file.path));
  detail::write_text(stream, ": ") << file.status;
  for (const TestRunResult& run : file.runs) detail::write_text(stream, "\n  ") << run;
  return stream;
}

/// The result of `terraform test`.
struct TestResult {
  bool ok = false;
  std::size_t passed = 0;
  std::size_t failed = 0;
  std::size_t errored = 0;
  std::size_t skipped = 0;
  std::vector<TestFileResult> files{};
  /// All diagnostics, including those of individual runs.
  Diagnostics diagnostics{};

  /// Returns true if the command succeeded, which requires that no test failed and that
  /// everything the tests created was destroyed.
  explicit operator bool() const noexcept { return ok; }
};

/// Prints, for example, `2 passed, 1 failed, 0 errored, 0 skipped`, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const TestResult& result) {
  const std::string counts = detail::joined(
      {std::to_string(result.passed), " passed, ", std::to_string(result.failed), " failed, ",
       std::to_string(result.errored), " errored, ", std::to_string(result.skipped), " skipped"});
  return detail::write_text(stream, detail::result_text(counts, result.diagnostics));
}

/// The result of `terraform fmt`.
struct FormatResult {
  bool ok = false;
  /// The files that were, or would be, changed.
  std::vector<std::string> files{};
  /// Errors for files that could not be parsed.
  Diagnostics diagnostics{};

  /// Returns true if the command succeeded, whether or not any file needed formatting.
  explicit operator bool() const noexcept { return ok; }
};

/// Prints one file name per line, followed by the diagnostics.
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, const FormatResult& result) {
  for (const std::string& file : result.files)
    detail::write_text(detail::write_text(stream, detail::text::printable(file)), "\n");
  return stream << result.diagnostics;
}

}  // namespace tfpp
