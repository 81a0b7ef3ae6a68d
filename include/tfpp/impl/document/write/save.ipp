// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/base/replacement_file.hpp>
#include <tfpp/impl/document/write/mistakes.hpp>
#include <tfpp/save.hpp>

#include <cstddef>

namespace tfpp::detail {

TFPP_INLINE bool is_override_name(std::string_view path) noexcept {
  return FileName(path).is_override();
}

TFPP_INLINE void check_kind_of_name(const std::string& path, FileKind kind) {
  const FileRow& row = file_row(kind);
  const FileName name(path);
  const FileKind named = name.kind;
  const bool is_recognized = name.suffixes != nullptr;
  if (named == kind && is_recognized) {
    // A file of values can be passed explicitly with -var-file, so it may be hidden.
    if (holds_values(kind) || path[system::name_offset(path)] != '.') return;
    fail({"cannot save as \"", path,
          "\": Terraform ignores files whose names start with a dot; choose another name, or set "
          "SaveOptions::any_name"});
  }
  if (is_recognized) {
    fail({path, " is the name of ", file_row(named).name, "; ", row.name,
          " belongs in a file named *", file_suffix(kind, name.syntax)});
  }
  // Files passed with -var-file or -backend-config only have to end in .json.
  if (holds_values(kind) && path.ends_with(".json")) return;
  fail({"cannot save as \"", path, "\": Terraform recognizes ", row.name,
        " only if its name ends with ", row.ending, " or ", file_suffix(kind, Syntax::native),
        "; change the name, or set SaveOptions::any_name"});
}

/// Throws if the name would make Terraform misread the file, unless `options` allows the name.
inline void check_file_name(const std::string& path, FileKind kind, const SaveOptions& options) {
  if (options.any_name) return;
  check_kind_of_name(path, kind);
  if (is_override_name(path) && !options.override_file) {
    fail({path,
          " is the name of an override file, which Terraform merges over the other files; "
          "choose another "
          "name, or set SaveOptions::override_file"});
  }
}

TFPP_INLINE bool save_document(const Document& document, const std::string& path,
                               const SaveOptions& options, DocumentWriter write_native) {
  check_file_name(path, document.kind(), options);
  check_writable(document);
  reject_emptied(document, options.write.schemas);
  WriteOptions write = options.write;
  write.override_file = write.override_file || options.override_file;
  ReplacementFile file(path);
  const auto write_chunk = [&file](const char* data, std::size_t size) { file.write(data, size); };
  ChunkOutput out(write_chunk);
  if (file_syntax(path) == Syntax::json) {
    write_json(out, document, write);
  } else if (write_native != nullptr) {
    write_native(out, document, write);
  } else {
    fail({"cannot save ", path, ": include <tfpp/write_hcl.hpp> to write native syntax"});
  }
  out.flush();
  const bool has_changed = file.commit();
  Access::save(options.source_map, document, path);
  return has_changed;
}

}  // namespace tfpp::detail
