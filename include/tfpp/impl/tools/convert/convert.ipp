// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/convert.hpp>
#include <tfpp/impl/base/filesystem_path.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/system.hpp>
#include <tfpp/impl/tools/convert/assumptions.hpp>
#include <tfpp/impl/tools/convert/cpp_program.hpp>
#include <tfpp/schema.hpp>

#include <filesystem>
#include <utility>

namespace tfpp {

TFPP_INLINE Diagnostics assumptions(const Document& document, Syntax syntax,
                                    const Schemas* schemas) {
  const detail::Source& source = detail::DocumentAccess::source(document);
  if (source.is_loaded && source.syntax == syntax) return {};
  return detail::Access::with(SchemasOption(schemas), document, [&](const Document& written) {
    return detail::Assumptions(written, schemas).find(syntax);
  });
}

namespace detail {

/// Checks the options, and gives each file a name and nested blocks that Terraform would read.
inline void prepare_for_cpp(std::vector<LoadedFile>& files, const CppOptions& options) {
  if (!options.classes.empty() && options.schemas == nullptr)
    throw Error("typed classes need the schemas from which they were generated");
  if (!options.scope.empty()) cpp::check_namespace(options.scope);
  if (!options.classes.empty()) cpp::check_namespace(options.classes);
  for (LoadedFile& file : files) {
    const Syntax syntax = DocumentAccess::source(file.document).syntax;
    const FileName name(file.path);
    if (name.suffixes == nullptr || name.kind != file.document.kind())
      file.path = joined({"main", file_suffix(file.document.kind(), syntax)});
    if (options.schemas != nullptr && syntax == Syntax::json)
      file.document = conform(file.document, *options.schemas);
  }
}

TFPP_INLINE std::string cpp_program(std::vector<LoadedFile> files, const CppOptions& options) {
  prepare_for_cpp(files, options);
  return cpp::Program(files, options.schemas, options.classes).write(options.scope);
}

TFPP_INLINE std::vector<CppFile> cpp_files(std::vector<LoadedFile> files,
                                           const CppOptions& options) {
  prepare_for_cpp(files, options);
  return cpp::Program(files, options.schemas, options.classes).write_each(options.scope);
}

}  // namespace detail

TFPP_INLINE std::string to_cpp(const Document& document, const CppOptions& options) {
  const std::string_view path = detail::DocumentAccess::source(document).name;
  const std::string name(path.substr(detail::system::name_offset(path)));
  return detail::cpp_program({{.path = name, .document = document}}, options);
}

TFPP_INLINE std::string to_cpp(const LoadedDirectory& directory, const CppOptions& options) {
  std::vector<LoadedFile> files = directory.files();
  const std::filesystem::path folder = detail::filesystem_path(directory.path());
  for (LoadedFile& file : files)
    file.path = PathText(detail::filesystem_path(file.path).lexically_relative(folder));
  return detail::cpp_program(std::move(files), options);
}

}  // namespace tfpp
