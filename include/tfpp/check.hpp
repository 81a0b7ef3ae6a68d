// SPDX-License-Identifier: BSL-1.0
#pragma once

// Validates configurations without running Terraform.
//
// `check` takes a document, the files of a module, or a loaded directory. It returns `Diagnostics`
// with Terraform's summaries, located in the file and in the C++ source. It reads no state, and
// downloads nothing.
//
// See docs/architecture/features.md and
// https://developer.hashicorp.com/terraform/cli/commands/validate

#include <tfpp/api/features/check/module_files.hpp>
#include <tfpp/api/features/check/options.hpp>
#include <tfpp/format.hpp>
#include <tfpp/load_directory.hpp>

/// Finds mistakes in a document, a loaded file or a module without running Terraform.
namespace tfpp {

/// Checks a document against the rules that Terraform applies without consulting a provider: that
/// references are declared, that `each`, `count` and `self` are in scope, and the rest of
/// docs/rules. With `CheckOptions::schemas`, it also checks resources against their providers'
/// schemas. The document is treated as a complete module.
///
///     if (const Diagnostics found = check(doc); found.has_errors()) std::cerr << found;
///
///     main.cpp:12: error: Reference to undeclared input variable [undeclared-variable]
///       in aws_instance.web, ami
///         |         "ami": "${var.imagee}",
///         |                   ^^^^^^^^^^
///       There is no variable "imagee" in the module. Did you mean "image"?
///
/// The document is serialized and loaded again first. Load errors are listed first, and blocks
/// without load errors are still checked. Diagnostics are in source order, except that within a
/// block those that Terraform would report come first. Each has a location in the JSON text and,
/// for a block built by this program, the C++ line. Problems in parts that Terraform does not
/// evaluate, such as an unused provider configuration, are warnings. Linear, apart from sorting and
/// locating the diagnostics.
/// @throws Error if `disabled` or `errors` names an unknown rule. Exceptions from custom rules
/// propagate.
[[nodiscard]] Diagnostics check(const Document& document, const CheckOptions& options = {});

/// Checks a loaded file. If the text is not valid JSON, returns only the load errors.
///
///     check(load(R"({"output": {"o": {"value": "${var.x}"}}})"))[0].rule  // "undeclared-variable"
///
/// @throws Error under the same conditions as `check(const Document&)`.
[[nodiscard]] Diagnostics check(const Loaded& loaded, const CheckOptions& options = {});

/// Checks all files in a directory as one module. Each module that it calls is checked once, if it
/// is local or `init` has installed it, and each call is checked against the called module. A call
/// whose module is not installed gets a note; see `Diagnostics::notes`. If the target reads other
/// files than were loaded, such as `.tofu` files, the directory is read again.
///
///     std::cerr << check(load_directory("infra"), {.lint = true});
///
/// @throws Error under the same conditions as `check(const Document&)`.
[[nodiscard]] Diagnostics check(const LoadedDirectory& directory, const CheckOptions& options = {});

/// Checks several documents as the files of one module, so each may refer to declarations in the
/// others. Diagnostics name the file and, for a block built by this program, the C++ line.
///
///     check({&network, &services})
///     check({{"network.tf.json", &network}, {"services.tf.json", &services}})
///     check(files)        // a std::map<std::string, Document>
///
/// @throws Error if two files have the same name, a document is null, or the options name an
/// unknown rule.
[[nodiscard]] Diagnostics check(const ModuleFiles& files, const CheckOptions& options = {});

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/check/check.ipp>
#endif
