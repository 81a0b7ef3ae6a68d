// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/loaded_value.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/read_file.hpp>

namespace tfpp {
namespace detail {

TFPP_INLINE const Source& loaded_source(const Document& document, const Diagnostics& diagnostics) {
  const Source& source = DocumentAccess::source(document);
  if (source.is_loaded) return source;
  if (diagnostics.empty()) fail({"as() needs a text from load, load_file or load_value"});
  fail({diagnostics[0].range.file, ": ", diagnostics[0].detail});
}

}  // namespace detail

TFPP_INLINE LoadedValue::LoadedValue(const PathText* first, const PathText* end) {
  if (first == end) throw Error("load_layers needs at least one path");
  for (const PathText* path = first; path != end; ++path) {
    int error = 0;
    std::string text = detail::read_file(*path, error);
    if (error != 0)
      detail::fail({*path, ": the file cannot be read: ", detail::read_error_text(error)});
    layers_.push_back({.name = *path, .text = std::move(text), .syntax = file_syntax(*path)});
  }
}

TFPP_INLINE LoadedValue load_value(const PathText& path) {
  return detail::Access::make<LoadedValue>(&path, &path + 1);
}

}  // namespace tfpp
