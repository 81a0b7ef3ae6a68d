// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/replacement_file.hpp>
#include <tfpp/write.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Saves documents to files.
namespace tfpp {
inline namespace v1 {

namespace detail {

struct SaveHeader {};  // See base/included.hpp.

/// Returns whether Terraform treats `path` as an override file.
inline bool is_override_name(std::string_view path) noexcept {
  const FileName name(path.substr(system::name_offset(path)));
  return name.is_configuration() && (name.stem == "override" || name.stem.ends_with("_override"));
}

/// Throws if Terraform would ignore a file with this name or read it as a different kind of file.
inline void check_kind_of_name(const std::string& path, FileKind kind) {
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

}  // namespace detail

/// Writes the document to `path` and returns whether the file changed. The name selects the syntax.
///
///     doc.save("main.tf.json");  // Returns true.
///     doc.save("main.tf.json");  // Returns false: the contents are the same.
///     doc.save("main.tf");       // Native syntax; requires <tfpp/write_hcl.hpp>.
///     doc.save("override.tf.json", {.override_file = true});
///
/// The file is replaced atomically, by renaming a temporary file in the same directory. A file that
/// already has the same contents is not touched, so build tools see no change.
///
/// An existing file keeps its mode, owner and group, and a symbolic link is followed. Other hard
/// links to the file keep the old contents. A file that this user may write but not own is
/// overwritten in place, which is not atomic.
///
/// @throws Error if Terraform would not recognize the name for this kind of file or would treat it
///   as an override file (see `SaveOptions`), if `to_json` or `to_hcl` would throw, if the user
///   may not write the file, or if a system call fails. The existing file is then unchanged.
/// @see https://developer.hashicorp.com/terraform/language/files
template <detail::Included, class Hcl, bool HasHcl>
bool Document::save(const PathText& path, const SaveOptions& options) const {
  detail::check_file_name(path, kind(), options);
  WriteOptions write = options.write;
  write.override_file = write.override_file || options.override_file;
  detail::ReplacementFile file(path);
  const auto write_chunk = [&file](const char* data, std::size_t size) { file.write(data, size); };
  detail::ChunkOutput out(write_chunk);
  if (file_syntax(path) == Syntax::json) {
    detail::write_json(out, *this, write);
  } else if constexpr (HasHcl) {
    Hcl::write(out, *this, write);
  } else {
    detail::fail({"cannot save ", path, ": include <tfpp/write_hcl.hpp> to write native syntax"});
  }
  out.flush();
  const bool has_changed = file.commit();
  options.source_map.save(*this, path);
  return has_changed;
}

}  // namespace v1
}  // namespace tfpp
