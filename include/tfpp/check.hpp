// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/check/module_files.hpp>
#include <tfpp/check/options.hpp>
#include <tfpp/load_directory.hpp>

namespace tfpp {
inline namespace v1 {

/// Holds a document to the rules that Terraform applies before it asks any provider: whether names
/// that are referred to are declared, where `each`, `count` and `self` may stand, and the others in
/// the table of rules. The document is taken for a whole module.
///
///     if (const Diagnostics found = check(doc); found.has_errors()) std::cerr << found;
///
///     main.cpp:12: error: Reference to undeclared input variable [undeclared-variable]
///       in aws_instance.web, ami
///         7 |         "ami": "${var.imagee}",
///           |                   ^^^^^^^^^^
///       There is no variable "imagee" in the module. Did you mean "image"?
///
/// The document is written and loaded again first. What is wrong with the text comes first; blocks
/// without such errors are checked all the same. Diagnostics are in the order of the text, but
/// within a block those come first that Terraform reports. They name the place in the text, and of
/// blocks that this program built the C++ line. What Terraform does not evaluate, such as a
/// configuration of a provider that nothing uses, has warnings only. Linear, but for the number of
/// diagnostics.
/// @throws Error for a name in `disabled` or `errors` that no rule has; what rules of your own
/// throw
[[nodiscard]] Diagnostics check(const Document& document, const CheckOptions& options = {});

/// As for a document; of a text that is not JSON, what is wrong with it.
[[nodiscard]] Diagnostics check(const Loaded& loaded, const CheckOptions& options = {});

/// The same for a module: all files of a folder together. The modules that it calls from folders
/// are checked with it, each once, and its calls are held to them.
[[nodiscard]] Diagnostics check(const LoadedDirectory& directory, const CheckOptions& options = {});

/// The same for documents that are the files of one module together, as a folder's files are: each
/// may refer to what the others declare. Diagnostics name the file, and the C++ line of blocks that
/// this program built.
///
///     check({&network, &services})
///     check({{"network.tf.json", &network}, {"services.tf.json", &services}})
///     check(files)        // a std::map<std::string, Document>
///
/// @throws Error also for two files of one name and for a document that is null
[[nodiscard]] Diagnostics check(const ModuleFiles& files, const CheckOptions& options = {});

}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/check.ipp>
#endif
