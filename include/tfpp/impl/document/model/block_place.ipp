// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/block_place.hpp>
#include <tfpp/impl/document/model/settings_note.hpp>
#include <tfpp/impl/document/tape/loaded_file.hpp>

namespace tfpp::detail {

TFPP_INLINE std::string from_settings(BlockRef block) {
  std::string out;
  for (const MemberRef note : block.notes())
    if (note.key.text() == settings_note)
      out.append(out.empty() ? ", from " : " and ").append(note.value.text());
  return out;
}

TFPP_INLINE std::string block_place(BlockRef block) {
  const char* const file = loaded_file_of(block);
  return (file != nullptr ? file : to_text(block.where())) + from_settings(block);
}

TFPP_INLINE std::string describe_with_place(BlockRef block) {
  return joined({describe_block(block), " (", block_place(block), ")"});
}

}  // namespace tfpp::detail
