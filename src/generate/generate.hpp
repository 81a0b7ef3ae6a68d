// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

/// The code generator behind `tfpp gen` and `tfpp_generate()`.
///
/// In: provider schemas, or a module. Out: a directory of headers that build on <tfpp/typed.hpp>.
/// The same input always gives the same bytes.
///
/// @see docs/architecture/document.md
namespace tfpp_generate {

/// Returns `terraform`, or `tofu` if only that is on PATH.
[[nodiscard]] std::string default_program();

struct Options {
  /// The namespace of the classes, and the subdirectory of `output` that holds their headers.
  std::string name{};
  /// The include directory to write to.
  std::string output = ".";
  /// Schema files, or directories of them.
  std::vector<std::string> schemas{};
  /// A source address. It selects one provider from `schemas`; without them, Terraform installs it.
  std::string provider{};
  /// The version constraint of the provider or module.
  std::string version{};
  /// `SOURCE` or `SOURCE=CONSTRAINT`, for providers that the schemas must have.
  std::vector<std::string> require{};
  /// Patterns such as `aws_s3_*` and `data.aws_ami`. Without `include`, everything is included.
  std::vector<std::string> include{};
  std::vector<std::string> exclude{};
  /// The directory or source address of a module, to generate its class instead of a provider's.
  std::string module{};
  /// The `source` that the module's class writes. By default, it is `module`.
  std::string source{};
  /// A file to receive a Make rule that lists the inputs.
  std::string depfile{};
  /// The program that installs providers and modules.
  std::string program = default_program();
  /// Whether to generate tfpp's own include/tfpp/api/document/built_in, with the backends from
  /// `schemas`.
  bool is_built_in = false;
  /// Called before each class is generated, with its address and the number of classes.
  std::function<void(std::string_view, std::size_t)> on_progress{};
};

/// Writes the headers that have changed, and removes those that an earlier run wrote and this run
/// does not. Returns a one-line summary.
/// @throws std::exception for invalid options or input, before any file has been touched, or if a
///   file cannot be written.
std::string generate(const Options& options);

/// Returns the address, the C++ name and the header of everything that `generate` would write.
[[nodiscard]] std::string list(const Options& options);

}  // namespace tfpp_generate
