// SPDX-License-Identifier: BSL-1.0
#pragma once

// Loads a file in JSON or native syntax into a `Document`.

#include <tfpp/api/language/diagnostic/load_result.hpp>
#include <tfpp/api/load/loaded_value.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/document.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/format.hpp>
#include <tfpp/save.hpp>
#include <tfpp/write_options.hpp>

#include <optional>
#include <string>
#include <utility>

/// Reads a file or a string, in JSON or native syntax, into a document. Mistakes in the text are
/// returned as diagnostics.
namespace tfpp {

/// Options for `load`, `load_file` and `load_directory`.
///
///     load(text, {.name = "main.tftest.json", .target = target(terraform, "1.8")})
struct LoadOptions {
  /// The file name to show in diagnostics. For `load_file`, it defaults to the path.
  std::string name{};
  /// The kind of file. By default, it is inferred from the name.
  std::optional<FileKind> kind{};
  /// The product and version that must be able to read the file. By default, the features of all
  /// versions are accepted.
  std::optional<Target> target{};
  /// Whether this is an override file, which may omit required arguments. By default, it is
  /// inferred from the name.
  std::optional<bool> override_file{};
  /// Provider schemas that decide which properties are nested blocks, and so where `"//"` is a
  /// comment. The document keeps a copy for `check` and `Layout::as_loaded`. The text is read
  /// twice, because a block's provider may be declared after it.
  SchemasOption schemas{};
  /// The syntax of the text. By default, it is inferred from the name, and is JSON without one.
  std::optional<Syntax> syntax{};
};

/// The result of loading: a document and its diagnostics.
///
///     auto loaded = load_file("main.tf.json");
///     if (!loaded) { std::cerr << loaded.diagnostics(); return 1; }
///     loaded->save("main.tf.json");
///
/// After an error, only `partial()` returns what was read. For a missing file, that is an empty
/// document, which you can fill and save. If the loader had to drop text, as after a syntax error,
/// the document is incomplete. So is any document that it is copied, added or merged into. `save`
/// then throws, and `verify`, `check` and the predicates fail.
class Loaded : public LoadResult<Document> {
 public:
  /// Combines a `document` with the `diagnostics` from loading it.
  Loaded(Document document, Diagnostics diagnostics);

  /// Converts the loaded text with `options`, as `LoadedValue::as` does. The text is read as data,
  /// so neither `diagnostics()` nor edits of the document affect the result.
  ///
  ///     load_file("teams.json").as<Settings>()
  ///
  /// @throws Error if the file could not be read or does not fit `T`.
  template <class T, detail::Included = detail::StructsHeader>
  [[nodiscard]] T as(const StructOptions& options = {}) const {
    return detail::read_data_as<T>(&detail::loaded_source(partial(), diagnostics()), 1, options);
  }

 private:
  friend struct detail::LoadedAccess;
  explicit Loaded(FileKind kind) : LoadResult(detail::DocumentAccess::make(kind), {}) {}
};

namespace detail {

/// Loads a text with the target and schemas that `source` records.
Loaded load_source(Source&& source, FileKind kind, bool is_override);

/// Finishes a load whose document has just been given schemas.
/// @param is_described whether they describe any of its blocks
Loaded apply_schemas(Loaded first, bool is_described, const LoadOptions& options);

/// Like `load`, for a text in JSON. A header-only caller does not compile the native loader.
Loaded load_json(std::string text, const LoadOptions& options);

}  // namespace detail

/// Reads a text in JSON or native syntax into a document, in linear time.
///
/// Block order, comments and the spelling of numbers are preserved. A JSON property that only a
/// provider's schema could identify as a nested block is stored as an argument unless
/// `options.schemas` describes it; views and comparisons treat both forms alike.
///
///     const Loaded loaded = load(R"({"output": {"id": {}}})");
///     loaded.diagnostics()[0].summary   // "Missing required argument"
///     load("locals { a = 1 }", {.name = "main.tf"}).value().local("a")   // 1
///
/// Invalid input does not throw. All problems are reported together, with Terraform's summaries.
///
/// @throws std::bad_alloc
/// @see https://developer.hashicorp.com/terraform/language/syntax/json
[[nodiscard]] Loaded load(std::string text, const LoadOptions& options = {});

/// Reads a file and loads it as `load` does. An unreadable file produces a diagnostic.
///
///     load_file("missing.tf.json").diagnostics()[0].rule   // "unreadable-file"
[[nodiscard]] Loaded load_file(const PathText& path, LoadOptions options = {});

namespace detail {

/// See base/included.hpp.
struct LoadHeader {
  static Document load_json(const std::string& text) { return load(text).value(); }
};

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/load.ipp>
#endif
