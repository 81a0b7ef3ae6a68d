// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "hostile_text.hpp"
#include "random_parts.hpp"
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <cstddef>
#include <string>

namespace tfpp_test {

/// A document with its write and load options.
struct RandomDocument {
  tfpp::Document document{};
  tfpp::LoadOptions load{};
  tfpp::WriteOptions write{};
  /// Whether it has block types outside the grammar, which the loader reports.
  bool has_unknown_blocks = false;
  /// Whether the target decides if one of its strings is literal or a template. Such strings load
  /// as raw, because they might later be written for another target.
  bool is_decided_by_target = false;
  /// The number of blocks rejected because they conflict with earlier blocks.
  std::size_t rejected = 0;
};

/// Returns a document of any file kind with anything the API can build, in any order. The same seed
/// gives the same document.
RandomDocument any_document(Random& random, Parts& parts);

/// Returns the document in native syntax, or an empty string if it is nested too deeply for that.
inline std::string native_text_of(const RandomDocument& built) {
  try {
    return tfpp::to_hcl(built.document, built.write);
  } catch (const tfpp::Error& error) {
    if (std::string_view(error.what()).ends_with("only in JSON")) return {};
    throw;
  }
}

}  // namespace tfpp_test
