// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/inline.hpp>
#include <tfpp/base/read_file.hpp>
#include <tfpp/load.hpp>
#include <tfpp/load/file_loader.hpp>
#include <tfpp/load/reload.hpp>

#include <cstring>
#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {

namespace detail {

TFPP_INLINE Reloaded reload(const Source& like, FileKind kind, std::string text) {
  return FileLoader({.text = std::move(text), .target = like.target}, kind, true).reload();
}

}  // namespace detail

TFPP_INLINE Loaded load(std::string text, const LoadOptions& options) {
  const bool is_override =
      options.override_file ? *options.override_file : detail::is_override_name(options.name);
  const FileKind kind = options.kind ? *options.kind : file_kind(options.name);
  detail::Source source{
      .name = options.name, .text = std::move(text), .target = options.target, .is_loaded = true};
  Diagnostics diagnostics;
  Document document = detail::FileLoader(std::move(source), kind, is_override).load(diagnostics);
  return {std::move(document), std::move(diagnostics)};
}

TFPP_INLINE Loaded load_file(const std::string& path, LoadOptions options) {
  if (options.name.empty()) options.name = path;
  int error = 0;
  std::string text = detail::read_file(path, error);
  if (error == 0) return load(std::move(text), options);
  const Finding finding(
      rules::unreadable_file,
      detail::joined({"The file ", path, " cannot be read: ", std::strerror(error), "."}));
  Diagnostics diagnostics;
  diagnostics.add(detail::diagnostic_for_path(finding, path));
  return {Document(), std::move(diagnostics)};
}

}  // namespace v1
}  // namespace tfpp
