// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/error.hpp>
#include <tfpp/api/tools/terraform/options.hpp>
#include <tfpp/api/tools/terraform/results.hpp>
#include <tfpp/impl/base/access.hpp>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

/// A command's exit status and captured output.
struct CommandOutput {
  int status = 0;
  std::string out{};
  std::string err{};
};

namespace detail {

struct ProgramOutcome;

bool is_executable(const std::filesystem::path& file);

/// Searches PATH for a program. Returns an empty path if it is not found.
std::filesystem::path find_on_path(std::string_view name);

/// Quotes the first non-empty line, truncated to 200 bytes. JSON is cut after its first member,
/// and before any `value`, because outputs, plans and states hold secrets.
std::string beginning_of(std::string_view output);

/// Returns the errors and warnings that a failed command printed as text.
Diagnostics reasons_in(const CommandOutput& output);

/// Throws an error for output that is not in Terraform's format.
[[noreturn]] void fail_unreadable(const std::string& command, CommandOutput output);

/// Throws the errors that the command wrote to standard error.
[[noreturn]] void fail_rejected(const std::string& command, CommandOutput output);

}  // namespace detail

/// An installed Terraform or OpenTofu executable.
///
///     const TerraformProgram program;            // see find_terraform
///     const TerraformProgram tofu("tofu");       // searches PATH
///     std::cout << program.version().version;    // 1.11.4
///
/// @see https://developer.hashicorp.com/terraform/cli/commands
class TerraformProgram {
 public:
  /// Uses the program that `find_terraform` finds.
  /// @throws TerraformError (`not_found`) if no program is installed.
  TerraformProgram();

  /// @param program a path, or a name to search for on PATH
  /// @param arguments inserted before every command; useful if `program` is a wrapper
  /// @throws TerraformError (`not_found`, `cannot_start`) if the file is missing or not executable.
  explicit TerraformProgram(const std::filesystem::path& program,
                            std::vector<std::string> arguments = {});

  /// Returns the absolute path of the executable.
  [[nodiscard]] const std::filesystem::path& path() const noexcept TFPP_LIFETIMEBOUND {
    return path_;
  }

  /// Runs `terraform version` and returns the product and its version.
  /// @throws TerraformError if the program cannot be run, or is not Terraform or OpenTofu.
  [[nodiscard]] TerraformVersion version(const RunOptions& options = {}) const;

  /// Runs any command and returns its output, whatever the exit status. No shell interprets the
  /// arguments. The program has no standard input and no terminal, so it cannot prompt. As in a
  /// shell, it inherits all `TF_` variables.
  ///
  ///     program.run({"state", "list"}, "out").out    // "aws_instance.web\n"
  ///
  /// @throws TerraformError if the program cannot start, times out, is canceled or is killed.
  CommandOutput run(const std::vector<std::string>& arguments,
                    const std::filesystem::path& directory = ".",
                    const RunOptions& options = {}) const {
    return run_with_scratch(arguments, directory, options, {});
  }

  /// Returns a name such as `terraform plan`, for messages.
  [[nodiscard]] std::string name_of(std::string_view command) const;

 private:
  friend struct detail::Access;

  /// Like `run`. If this process dies first, the `scratch` directories are removed.
  CommandOutput run_with_scratch(const std::vector<std::string>& arguments,
                                 const std::filesystem::path& directory, const RunOptions& options,
                                 std::vector<std::filesystem::path> scratch) const;

  static void report(const RunOptions& options, std::string_view line, bool is_error_stream);

  [[noreturn]] static void fail_stopped(const std::string& command, const RunOptions& options,
                                        detail::ProgramOutcome outcome);

  std::filesystem::path path_{};
  std::vector<std::string> arguments_{};
};

/// Returns the program named by the environment variable `TFPP_TERRAFORM`, or else `terraform` or
/// `tofu` from PATH, in that order. Returns `std::nullopt` if neither is installed.
///
///     if (const auto program = find_terraform()) std::cout << program->version();
///
/// @throws TerraformError if `TFPP_TERRAFORM` does not name an executable.
[[nodiscard]] std::optional<TerraformProgram> find_terraform();

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/terraform/program.ipp>
#endif
