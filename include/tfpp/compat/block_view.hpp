// SPDX-License-Identifier: BSL-1.0
#pragma once

// In release 0.2, a `BlockView` could be made from the address of a stored block.

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/view/block_view.hpp>

// Up to release 0.3 views were trivially copyable, and the guides wrote
// `for (const BlockView block : doc.resources())`. -Wall now objects to that copy, which is still
// cheap, and no attribute exempts a type in g++. To have the warning, enable it after the includes.
TFPP_IGNORE_WARNING("-Wrange-loop-construct")

namespace tfpp {
inline namespace v1 {

inline BlockView::BlockView(const char* block) noexcept
    : BlockView(detail::BlockRef(detail::NodeBytes{block})) {}

}  // namespace v1
}  // namespace tfpp
