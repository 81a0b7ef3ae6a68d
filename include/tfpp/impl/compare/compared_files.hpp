// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>
#include <tfpp/impl/base/lean_vector.hpp>

#include <string>

namespace tfpp::detail {

/// Two versions of a file. It refers to the documents.
struct ComparedFile {
  const Document* before = nullptr;
  const Document* after = nullptr;
  /// What a report calls the file if a block has moved to or from it.
  std::string name{};
  /// The report lists the blocks of such a file only if it has exchanged some with another file.
  bool is_created_or_removed = false;
};

/// The files of one module that a report is about.
struct ComparedFiles {
  LeanVector<ComparedFile> files{};
  /// Further files of the new version, which may have `moved` blocks.
  LeanVector<const Document*> others{};
};

struct ReportOptions {
  bool with_comments = true;
  /// Whether to name the C++ line that built each block of the new version.
  bool with_locations = false;
};

}  // namespace tfpp::detail
