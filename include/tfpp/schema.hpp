// SPDX-License-Identifier: BSL-1.0
// Describes what providers define, and which schema applies to which block.
//
// `Schemas` come from the output of `terraform providers schema -json`, or from a packed file. The
// loader, the writer, comparisons and `check` accept them as an option, and you can query them for
// rules and documentation of your own. Nothing in this header runs Terraform or a provider.
//
// See docs/checking.md and
// https://developer.hashicorp.com/terraform/cli/commands/providers/schema
#pragma once

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/api/language/diagnostic/load_result.hpp>
#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/format.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>
#include <tfpp/impl/load/schema/built_in.hpp>

#include <string>
#include <string_view>
#include <utility>

/// Loads provider schemas, which describe the arguments and blocks of each resource type, and
/// applies them to documents.
namespace tfpp {

/// The result of loading schemas.
///
///     const LoadedSchemas schemas = load_schemas("schemas.json");
///     if (!schemas) { std::cerr << schemas.diagnostics(); return 1; }
///     std::cerr << check(doc, {.schemas = &*schemas});
///
/// Each file that is unreadable or invalid has one error, and `partial()` has the other files.
class LoadedSchemas : public LoadResult<const Schemas> {
 public:
  /// Combines `schemas` with the `diagnostics` from loading them.
  LoadedSchemas(Schemas schemas, Diagnostics diagnostics)
      : LoadResult(std::move(schemas), std::move(diagnostics)) {}
};

/// The suffix of packed files. On its own, it names the file that `WorkingDirectory::schemas` keeps
/// next to `.terraform` and that `tfpp check` uses by default.
inline constexpr std::string_view packed_schemas_suffix = ".tfpp-schemas";

/// Reads the output of `terraform providers schema -json` or of its OpenTofu equivalent, in one
/// pass. A single entry of `provider_schemas` is accepted too. Invalid input produces a diagnostic.
///
///     parse_schemas("[]").diagnostics()[0].detail;  // "Expected an object."
///
/// @param name the file name to show in diagnostics
/// @throws Error if the schemas would need more than 256 MiB of memory.
[[nodiscard]] LoadedSchemas parse_schemas(std::string_view json, const std::string& name = {});

/// Opens a file that `Schemas::save_packed` wrote. The file is mapped into memory and verified, but
/// nothing is decoded until it is used. A damaged file produces a diagnostic.
///
///     load_packed("aws.tfpp-schemas")->resource("aws_instance").version();  // 2
///
/// While the schemas are in use, the file may be deleted or replaced, but not modified in place.
[[nodiscard]] LoadedSchemas load_packed(const PathText& path);

/// Loads a JSON file, a packed file or a directory. For a directory, it combines all `*.json` and
/// `*.tfpp-schemas` files in name order with `Schemas::add`, and skips Terraform's own kinds of
/// files, such as `*.tf.json`. Fails like `parse_schemas`.
///
///     const Schemas schemas = load_schemas("schemas/aws.json").value();
[[nodiscard]] LoadedSchemas load_schemas(const PathText& path);

/// Returns a copy of `document` in which arguments and nested blocks have the form that their
/// schemas call for, no matter whether `set`, `block` or the loader created them.
///
/// - A nested block is stored as a block. It is written as an object if at most one is allowed, and
///   as an array otherwise.
/// - An attribute is stored as an argument. A list or set of objects is written as an array, and
///   attributes that JSON syntax does not let you omit from those objects are set to null.
///
///       .block("ingress", {{"to_port", 80}})  // "ingress": [{"to_port": 80, "self": null, ...}]
///
///   Next to a `dynamic` block of the same type, the block stays a block.
///
/// Anything that does not fit its schema is left unchanged; `check` reports it. The `schemas`
/// options of the writer and of comparisons call this function. Takes O(n log n) time.
/// @see https://developer.hashicorp.com/terraform/language/attr-as-blocks#in-json-syntax
[[nodiscard]] Document conform(const Document& document, const Schemas& schemas);

namespace detail {

bool attach_schemas(Document& document, const Schemas& schemas);
Document correct_edits(const Document& document, const Schemas& schemas);

/// See base/included.hpp.
struct SchemaHeader {
  // The type is spelled out, because projects overload this function.
  static constexpr Document (*conform)(const Document&, const Schemas&) = &tfpp::conform;
  static constexpr auto attach = &attach_schemas;
  static constexpr auto correct = &correct_edits;
};

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/schemas/schema.ipp>
#endif
