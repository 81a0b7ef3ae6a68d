// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text_stream.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {

/// The reason why a Terraform command produced no result.
enum class TerraformFailure : std::uint8_t {
  not_found,     ///< The program does not exist.
  cannot_start,  ///< The program is not executable, or the directory does not exist.
  timed_out,     ///< The command exceeded `RunOptions::timeout` and was stopped.
  canceled,      ///< The command was stopped through `RunOptions::stop`.
  killed,        ///< An external signal terminated the command.
  rejected,      ///< Terraform reported an error instead of a result.
  unreadable,    ///< The output is not in Terraform's format.
};

/// Prints the failure in words: `timed out`.
///
///     std::cerr << TerraformFailure::timed_out;  // timed out
template <detail::TextStream Stream>
Stream& operator<<(Stream& stream, TerraformFailure failure) {
  constexpr std::string_view words[] = {"not found", "cannot start", "timed out", "canceled",
                                        "killed",    "rejected",     "unreadable"};
  return detail::write_text(stream, words[static_cast<std::size_t>(failure)]);
}

/// Thrown when a command cannot run or produces no result. Errors in the configuration are not
/// thrown; they are returned as diagnostics.
///
///     try {
///       directory.apply();
///     } catch (const TerraformError& error) {
///       std::cerr << error.failure() << ": " << error.err();
///     }
class TerraformError : public Error {
 public:
  /// Creates an error of the kind `failure`, whose `what()` is `message`.
  TerraformError(TerraformFailure failure, const std::string& message, std::string out = {},
                 std::string err = {})
      : Error(message), failure_(failure), out_(std::move(out)), err_(std::move(err)) {}

  /// Returns why the command produced no result.
  [[nodiscard]] TerraformFailure failure() const noexcept { return failure_; }
  /// Returns the standard output captured before the failure.
  [[nodiscard]] const std::string& out() const noexcept TFPP_LIFETIMEBOUND { return out_; }
  /// Returns the standard error captured before the failure.
  [[nodiscard]] const std::string& err() const noexcept TFPP_LIFETIMEBOUND { return err_; }

 private:
  TerraformFailure failure_;
  std::string out_;
  std::string err_;
};

}  // namespace tfpp
