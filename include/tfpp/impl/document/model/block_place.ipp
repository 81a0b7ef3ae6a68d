// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>

#include <string>

namespace tfpp::detail {

TFPP_INLINE std::string block_place(BlockRef block) {
  if (const char* const file = loaded_file_of(block)) return file;
  return to_text(block.where());
}

TFPP_INLINE std::string describe_with_place(BlockRef block) {
  return joined({describe_block(block), " (", block_place(block), ")"});
}

}  // namespace tfpp::detail
