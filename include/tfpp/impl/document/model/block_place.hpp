// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/block_node.hpp>

#include <string>

namespace tfpp::detail {

/// Returns words such as `, from prod.yaml:3 and base.yaml:12`, if `build_from` has added the
/// block.
std::string from_settings(BlockRef block);

/// Returns where a block came from: the name of its file, or a C++ line such as `main.cpp:12`.
/// `from_settings` follows.
std::string block_place(BlockRef block);

/// Returns a description such as `resource "aws_instance" "web" (main.cpp:12)`.
std::string describe_with_place(BlockRef block);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/model/block_place.ipp>
#endif
