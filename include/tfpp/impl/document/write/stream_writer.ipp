// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/write/block_stream.hpp>
#include <tfpp/stream_writer.hpp>

namespace tfpp::detail {

TFPP_INLINE BlockStreamHandle::BlockStreamHandle(ChunkWriter write, const WriteOptions& options)
    : stream_(new BlockStream(write, options)) {}

TFPP_INLINE BlockStreamHandle::~BlockStreamHandle() { delete stream_; }

TFPP_INLINE void BlockStreamHandle::add(const BodyStore& block) { stream_->add(block); }

TFPP_INLINE void BlockStreamHandle::finish() { stream_->finish(); }

}  // namespace tfpp::detail
