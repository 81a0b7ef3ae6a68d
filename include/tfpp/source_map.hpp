// SPDX-License-Identifier: BSL-1.0
#pragma once

/// Source maps lead from Terraform's errors back to C++ lines, on a machine that runs only
/// Terraform.
///
///     doc.save("main.tf.json", {.source_map = true});   // also writes main.tf.json.map
///
///     terraform validate -json | tfpp explain
///
/// A map is a JSON file that lists the byte ranges of blocks and arguments with their C++ lines. It
/// names C++ files relative to the directory that they have in common, so it is the same on every
/// machine.

#include <tfpp/api/base/path_text.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/save.hpp>

#include <string>
#include <string_view>

namespace tfpp {

/// The source map of a file has the file's name, followed by this suffix.
inline constexpr std::string_view source_map_suffix = ".map";

namespace detail {

/// Adds the C++ line and the block's address to each of the `diagnostics` whose file has a source
/// map. A map that is unreadable, or whose file has changed, is ignored.
/// @param directory the directory that Terraform ran in
[[nodiscard]] Diagnostics with_source_lines(const Diagnostics& diagnostics,
                                            const PathText& directory);

/// Returns the source map of `document`, which was saved as `text` under the name `path`.
std::string source_map_text(const Document& document, const std::string& path, std::string text);

struct SourceMapHeader {  // See base/included.hpp.
  static void save(const Document& document, const std::string& path);
};

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/load/places/source_map.ipp>
#endif
