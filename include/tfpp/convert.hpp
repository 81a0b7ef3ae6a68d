// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load_directory.hpp>

#include <string>
#include <vector>

/// Converts existing configurations to C++, and reports what a change of syntax assumes.
///
/// The change of syntax itself is just `to_hcl` or `to_json`.
///
/// @see docs/editing.md
/// @see docs/converting.md
namespace tfpp {

/// Returns a warning for each guess that writing a loaded `document` in the other syntax involves.
/// There are none for the blocks that `schemas` describes. Takes linear time.
///
///     assumptions(*load(R"({"resource": {"a": {"b": {"disk": [{}]}}}})"), Syntax::native)[0].summary
///     // "Assumed to be a block"
///
/// @param syntax the syntax to write
[[nodiscard]] Diagnostics assumptions(const Document& document, Syntax syntax,
                                      const Schemas* schemas = nullptr);

/// Options for `to_cpp`.
struct CppOptions {
  /// A namespace for the functions. Without one, the program also gets a `main` that saves the
  /// files.
  std::string scope{};
  /// Provider schemas, which tell nested blocks from arguments in JSON.
  const Schemas* schemas = nullptr;
  /// The name of a `tfpp_generate` target with classes for `schemas`. Resources, data sources and
  /// ephemeral resources then use these classes, unless they do not match their schemas.
  std::string classes{};
};

/// Returns a C++ program that builds an equal document with the fluent API. A block that later ones
/// refer to becomes a C++ object. A file in tfpp's JSON layout is reproduced byte for byte, unless
/// `options.schemas` is set.
///
///     to_cpp(*load(R"(variable "env" {})", {.name = "main.tf"}))
///     // ... Document main_tf() { Document doc; doc.add(Variable("env")); return doc; } ...
///
/// @pre The document was loaded without errors.
/// @throws Error if `options.classes` is set without `options.schemas`, or if it or `options.scope`
///   cannot be the name of a C++ namespace.
[[nodiscard]] std::string to_cpp(const Document& document, const CppOptions& options = {});

/// Converts a module to one program, with a function for each file.
[[nodiscard]] std::string to_cpp(const LoadedDirectory& directory, const CppOptions& options = {});

namespace detail {

/// @param files their paths are those under which the program saves them
std::string cpp_program(std::vector<LoadedFile> files, const CppOptions& options);

/// A translation unit that defines `tfpp::TYPE FUNCTION()`, which builds the file at `path`.
struct CppFile {
  std::string path;
  std::string type;
  std::string function;
  std::string code;
};

/// Like `cpp_program`, but with a translation unit for each file, and without `main`.
std::vector<CppFile> cpp_files(std::vector<LoadedFile> files, const CppOptions& options);

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/convert/convert.ipp>
#endif
