// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>
#include <tfpp/impl/document/model/load_record.hpp>
#include <tfpp/impl/language/diagnostic/cause.hpp>
#include <tfpp/impl/load/file_loader.hpp>
#include <tfpp/impl/load/parse_value.hpp>
#include <tfpp/impl/load/reload.hpp>
#include <tfpp/load.hpp>

#include <cerrno>

namespace tfpp {

namespace detail {

TFPP_INLINE Reloaded reload(const Source& like, FileKind kind, std::string text) {
  Source source{.name = like.name,
                .text = std::move(text),
                .target = like.target,
                .schemas = like.schemas,
                .syntax = like.syntax};
  Document document = DocumentAccess::make(kind);
  return FileLoader(source, document, true).reload();
}

TFPP_INLINE ParsedValue parse_value(std::string text, grammar::Reading reading) {
  Diagnostics found;
  Source source{.text = std::move(text)};
  Document document = DocumentAccess::make(FileKind::variables);
  Tape tape = FileLoader(source, document, false).load_value(reading, found);
  if (!found.has_errors()) return {.tape = std::move(tape)};
  // The first messages for malformed JSON may be about the brackets around the mistake.
  for (const Diagnostic& one : found) {
    if (one.severity == Severity::error && one.cause != Cause::unclosed_bracket)
      return {.error = one};
  }
  return {.error = found[0]};
}

/// Loads a document where it will stay, because moving one costs as much as a small file.
struct LoadedAccess {
  using Load = void (FileLoader::*)(Diagnostics&) &&;

  static Loaded load(Source& text, FileKind kind, bool is_override, Load load) {
    Loaded out(kind);
    (FileLoader(text, out.value_, is_override).*load)(out.diagnostics_);
    Source& source = DocumentAccess::source(out.value_);
    const LoadRecord::Conditions conditions{
        .is_override = is_override,
        .has_schemas = !source.schemas.empty(),
        .has_diagnostics = !out.diagnostics_.empty() || !out.diagnostics_.notes().empty()};
    source.record = Opaque::of(LoadRecord(out.value_, conditions));
    if (out.diagnostics_.has_errors()) source.has_errors = true;
    return out;
  }
};

TFPP_INLINE Loaded load_source(Source&& source, FileKind kind, bool is_override) {
  return LoadedAccess::load(source, kind, is_override, &FileLoader::load);
}

inline Loaded load_json_source(Source&& source, FileKind kind, bool is_override) {
  return LoadedAccess::load(source, kind, is_override, &FileLoader::load_json);
}

inline bool is_override_file(const LoadOptions& options) noexcept {
  return options.override_file ? *options.override_file : is_override_name(options.name);
}

/// `load_source`, or `load_json_source` if the caller knows the syntax.
using SourceLoader = Loaded (*)(Source&&, FileKind, bool);

inline Loaded load_without_schemas(std::string&& text, const LoadOptions& options,
                                   SourceLoader load) {
  const FileName name = FileName::in_any_case(options.name);
  return load({.name = options.name,
               .text = std::move(text),
               .target = options.target,
               .is_loaded = true,
               .syntax = options.syntax.value_or(name.syntax)},
              options.kind.value_or(name.kind), is_override_file(options));
}

/// Loads JSON again, after it has been given schemas that describe some of its blocks.
inline Loaded with_blocks_of_schemas(Loaded first, const LoadOptions& options) {
  Source& source = DocumentAccess::source(first.partial());
  if (source.syntax == Syntax::native) {
    AttributeLists::mark(first.partial(), schemas_of(source));
    return first;
  }
  return load_json_source(std::move(source), first.partial().kind(), is_override_file(options));
}

/// @pre The document has been given schemas.
inline Loaded without_sensitive_excerpts(Loaded loaded) {
  if (loaded.diagnostics().empty()) return loaded;
  const Source& source = DocumentAccess::source(loaded.partial());
  Diagnostics screened = SensitiveArguments::of(source)->screened(
      loaded.diagnostics(), [&](const std::string&) { return std::string_view(source.text); });
  return {std::move(loaded).partial(), std::move(screened)};
}

TFPP_INLINE Loaded apply_schemas(Loaded first, bool is_described, const LoadOptions& options) {
  if (is_described) first = with_blocks_of_schemas(std::move(first), options);
  return without_sensitive_excerpts(std::move(first));
}

inline Loaded load_by(SourceLoader load, std::string&& text, const LoadOptions& options) {
  if (options.schemas.get() == nullptr) return load_without_schemas(std::move(text), options, load);
  Loaded first = load_without_schemas(std::move(text), options, load);
  const bool is_described = Access::attach_to(options.schemas, first.partial());
  return apply_schemas(std::move(first), is_described, options);
}

TFPP_INLINE Loaded load_json(std::string text, const LoadOptions& options) {
  return load_by(load_json_source, std::move(text), options);
}

}  // namespace detail

TFPP_INLINE Loaded load(std::string text, const LoadOptions& options) {
  return detail::load_by(detail::load_source, std::move(text), options);
}

TFPP_INLINE Loaded load_file(const PathText& path, LoadOptions options) {
  if (options.name.empty()) options.name = path;
  if (!options.syntax && detail::FileName::in_any_case(options.name).suffixes == nullptr)
    options.syntax = file_syntax(path);
  int error = 0;
  std::string text = detail::read_file(path, error);
  if (error == 0) return load(std::move(text), options);
  const Finding finding(rules::unreadable_file,
                        detail::joined({"The file ", path,
                                        " cannot be read: ", detail::read_error_text(error), "."}));
  Diagnostics diagnostics;
  diagnostics.add(detail::diagnostic_for_path(finding, path));
  Document empty;
  detail::DocumentAccess::source(empty).lacks_file = true;
  // Programs load a file that may be missing, and then create it.
  if (error != ENOENT) detail::DocumentAccess::source(empty).loss = detail::loss_text(diagnostics);
  return {std::move(empty), std::move(diagnostics)};
}

TFPP_INLINE Loaded::Loaded(Document document, Diagnostics diagnostics)
    : LoadResult(std::move(document), std::move(diagnostics)) {
  if (!*this) detail::DocumentAccess::source(partial()).has_errors = true;
}

}  // namespace tfpp
