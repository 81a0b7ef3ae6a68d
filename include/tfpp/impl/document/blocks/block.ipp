// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/blocks/block.hpp>
#include <tfpp/impl/base/inline.hpp>

namespace tfpp {

TFPP_INLINE const grammar::BlockType& Block::row_of(std::string_view type) {
  for (const grammar::BlockType* file :
       {&grammar::module_file, &grammar::test_file, &grammar::mock_file, &grammar::query_file}) {
    if (const grammar::BlockType* row = grammar::find_block(*file, type)) return *row;
  }
  if (!detail::text::is_identifier(type))
    detail::fail({"\"", type, "\" is not a valid block type; expected an identifier"});
  return grammar::provider_nested_block;
}

}  // namespace tfpp
