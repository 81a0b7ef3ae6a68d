// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/mapped_file.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/document/view/document_editor.hpp>
#include <tfpp/impl/features/schemas/bound_schemas.hpp>
#include <tfpp/impl/features/schemas/conformer.hpp>
#include <tfpp/impl/features/schemas/packed.hpp>
#include <tfpp/impl/features/schemas/reader.hpp>
#include <tfpp/impl/load/json/handler.hpp>
#include <tfpp/impl/load/json/saved_output.hpp>
#include <tfpp/impl/load/json/source_text.hpp>
#include <tfpp/save.hpp>
#include <tfpp/schema.hpp>

#include <cerrno>
#include <cstdint>
#include <memory>
#include <set>

namespace tfpp {
namespace detail {

inline LoadedSchemas schema_failure(Diagnostic diagnostic) {
  Diagnostics diagnostics;
  diagnostics.add(std::move(diagnostic));
  return {{}, std::move(diagnostics)};
}

inline LoadedSchemas schema_failure(const Rule& rule, std::string detail, const std::string& path) {
  return schema_failure(diagnostic_for_path({rule, std::move(detail)}, path));
}

inline LoadedSchemas load_schema_file(const std::string& path, bool must_be_packed) {
  const auto file = std::make_shared<const MappedFile>(path);
  if (file->error() != 0) {
    return schema_failure(
        rules::unreadable_file,
        joined({"The file ", path, " cannot be read: ", read_error_text(file->error()), "."}),
        path);
  }
  if (!must_be_packed && !file->contents().starts_with(PackedHeader::own_magic))
    return parse_schemas(file->contents(), path);
  try {
    return {unpack(file, file->contents()), {}};
  } catch (const Error& error) {
    return schema_failure(rules::invalid_schemas, error.what(), path);
  }
}

inline bool is_schema_file_name(std::string_view name) {
  const bool is_terraform_file = name.ends_with(".tf.json") || name.ends_with(".tofu.json") ||
                                 file_kind(name) != FileKind::configuration;
  return name.ends_with(packed_schemas_suffix) || (name.ends_with(".json") && !is_terraform_file);
}

inline LoadedSchemas load_schema_directory(const std::string& directory) {
  std::set<std::string> paths;
  const std::string_view slash = system::name_offset(directory) == directory.size() ? "" : "/";
  const bool is_listed = system::for_each_entry(directory, [&](std::string_view name) {
    if (is_schema_file_name(name)) paths.insert(joined({directory, slash, name}));
  });
  if (paths.empty()) {
    return schema_failure(
        rules::invalid_schemas,
        !is_listed
            ? joined({"The directory cannot be read: ", detail::system::error_text(errno), "."})
            : joined({"The directory contains no schemas. Expected files named *.json or *",
                      packed_schemas_suffix, "."}),
        directory);
  }
  Schemas schemas;
  Diagnostics diagnostics;
  for (const std::string& path : paths) {
    if (system::type_of(path) == system::FileType::other)
      return schema_failure(rules::unreadable_file,
                            "This is not a regular file. Move it out of the directory.", path);
    const LoadedSchemas loaded = load_schema_file(path, path.ends_with(packed_schemas_suffix));
    schemas.add(loaded.partial());
    diagnostics.add(loaded.diagnostics());
  }
  return {std::move(schemas), std::move(diagnostics)};
}

}  // namespace detail

TFPP_INLINE LoadedSchemas parse_schemas(std::string_view json, const std::string& name) {
  using namespace detail;
  SchemaReader reader;
  const SavedOutput saved(json);
  const JsonOutcome outcome = parse_json(saved.json(), reader);
  if (!outcome.error) return {reader.finish(), {}};
  std::string reason = saved.explanation();
  if (reason.empty() && reader.must_stop()) reason = reader.error();
  if (reason.empty()) reason = joined({"The JSON cannot be read: ", outcome.error.message(), "."});
  Diagnostic diagnostic = to_diagnostic({rules::invalid_schemas, std::move(reason)});
  // Positions cost time for each byte, and the excerpt needs little after the error.
  const std::size_t at = saved.start() + outcome.offset;
  SourceText(name, saved.text().substr(0, at + 4096)).locate(diagnostic, at, at);
  return schema_failure(std::move(diagnostic));
}

TFPP_INLINE LoadedSchemas load_packed(const PathText& path) {
  return detail::load_schema_file(path, /*must_be_packed=*/true);
}

TFPP_INLINE LoadedSchemas load_schemas(const PathText& path) {
  if (detail::system::type_of(path) == detail::system::FileType::directory)
    return detail::load_schema_directory(path);
  return detail::load_schema_file(path, path.ends_with(packed_schemas_suffix));
}

TFPP_INLINE bool Schemas::save_packed(const PathText& path) const {
  alive_.check();
  const std::string bytes = detail::pack(*this);
  detail::ReplacementFile file(path);
  file.write(bytes.data(), bytes.size());
  return file.commit();
}

TFPP_INLINE Document conform(const Document& document, const Schemas& schemas) {
  using namespace detail;
  Document out = document;
  Source& source = DocumentAccess::source(out);
  const auto module = std::make_shared<const ModuleSchemas>(document, &schemas, source.target);
  DocumentEditor(out).rebuild([&](BlockRef block, std::uint32_t /*entry*/, Tape& tape) {
    Conformer(*module, tape).append(block);
    return DocumentEditor::Fate::rewritten;
  });
  set_schemas(source, module);
  return out;
}

TFPP_INLINE Document detail::correct_edits(const Document& document, const Schemas& schemas) {
  return corrected(document,
                   ModuleSchemas(document, &schemas, DocumentAccess::source(document).target));
}

TFPP_INLINE bool detail::attach_schemas(Document& document, const Schemas& schemas) {
  return bind_schemas(document, &schemas);
}

}  // namespace tfpp
