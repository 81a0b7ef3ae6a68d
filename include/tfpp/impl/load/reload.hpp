// SPDX-License-Identifier: BSL-1.0
#pragma once

// Declares loading without diagnostics, for code that only needs a document to compare with.

#include <tfpp/document.hpp>
#include <tfpp/file_kind.hpp>
#include <tfpp/impl/load/hcl_places.hpp>

#include <string>

namespace tfpp::detail {

struct Reloaded {
  Document document{};
  /// Whether the entire text was read.
  bool is_whole = false;
  /// Empty for JSON.
  HclPlaces places{};
  /// Whether it takes `JsonReading` to make `document` what `load` returns.
  bool needs_reading = false;
};

/// Loads `text` with the same target and syntax as `like`. Defined in load.ipp.
Reloaded reload(const Source& like, FileKind kind, std::string text);

}  // namespace tfpp::detail
