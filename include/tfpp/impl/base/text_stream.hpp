// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Matches output streams without requiring <iosfwd>.
template <class Stream>
concept TextStream = requires(Stream& stream, const char* data) { stream.write(data, 1); };

template <TextStream Stream>
Stream& write_text(Stream& stream, std::string_view text) {
  stream.write(text.data(), static_cast<std::ptrdiff_t>(text.size()));
  return stream;
}

/// Receives text in chunks.
using ChunkWriter = FunctionRef<void(const char*, std::size_t)>;

}  // namespace tfpp::detail
