// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/write.hpp>

#include <string>
#include <string_view>

/// Saves documents to files.
namespace tfpp {

namespace detail {

struct SaveHeader {};  // See base/included.hpp.

/// Returns whether Terraform treats `path` as an override file.
bool is_override_name(std::string_view path) noexcept;

/// Throws if Terraform would ignore a file with this name or read it as a different kind of file.
void check_kind_of_name(const std::string& path, FileKind kind);

/// @param write_native Null if the caller has not included write_hcl.hpp.
bool save_document(const Document& document, const std::string& path, const SaveOptions& options,
                   DocumentWriter write_native);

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
///   as an override file (see `SaveOptions`), if `to_json` or `to_hcl` would throw, if the
///   document is incomplete (see `Loaded`), if the user may not write the file, or if a system call
///   fails. The existing file is then unchanged, unless it had to be overwritten in place
///   (docs/reference/documents.md).
/// @see https://developer.hashicorp.com/terraform/language/files
template <detail::Included, class Hcl, bool HasHcl>
bool Document::save(const PathText& path, const SaveOptions& options) const {
  if constexpr (HasHcl) {
    return detail::save_document(*this, path, options, Hcl::write);
  } else {
    return detail::save_document(*this, path, options, nullptr);
  }
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/save.ipp>
#endif
