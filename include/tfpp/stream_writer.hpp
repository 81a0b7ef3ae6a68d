// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/document.hpp>
#include <tfpp/impl/base/alive.hpp>
#include <tfpp/impl/base/text_stream.hpp>
#include <tfpp/impl/language/grammar/built_ins.hpp>

#include <concepts>
#include <cstddef>
#include <utility>

/// Writes very large configurations without building a `Document` first.
namespace tfpp {

namespace detail {

class BlockStream;

/// Owns a `BlockStream`, whose definition only the library needs.
class BlockStreamHandle {
 public:
  BlockStreamHandle(ChunkWriter write, const WriteOptions& options);
  BlockStreamHandle(const BlockStreamHandle&) = delete;
  BlockStreamHandle& operator=(const BlockStreamHandle&) = delete;
  ~BlockStreamHandle();

  void add(const BodyStore& block);
  void finish();

 private:
  BlockStream* stream_;
};

}  // namespace detail

/// Writes a configuration block by block, for output that is too large to hold in memory. It keeps
/// only a few bytes per block name in the current group.
///
///     std::ofstream file("main.tf.json");
///     file.exceptions(std::ios::failbit | std::ios::badbit);  // A missing directory, a full disk.
///     StreamWriter out([&](const char* data, std::size_t size) { file.write(data, size); });
///     for (const std::string& name : names) out.add(Resource("aws_instance", name));
///     out.finish();
///
/// Blocks of the same type, and resources of the same resource type, form a group and must be added
/// consecutively. Duplicate block names are rejected, but unlike `Document`, the writer does not
/// detect duplicate aliases, local values or `moved` blocks. After an exception, the output is
/// incomplete and all further calls throw.
///
/// @see https://developer.hashicorp.com/terraform/language/syntax/json#json-file-structure
template <std::invocable<const char*, std::size_t> Write>
class StreamWriter {
 public:
  /// @param write Receives the text in chunks, as `write(const char* data, std::size_t size)`.
  /// @throws Error for `Form::general`.
  explicit StreamWriter(Write write, const WriteOptions& options = {})
      : write_(std::move(write)), stream_(write_, options) {}

  StreamWriter(const StreamWriter&) = delete;
  StreamWriter& operator=(const StreamWriter&) = delete;
  ~StreamWriter() = default;

  /// Writes a block. The text may stay buffered until `finish`. The writer must be a variable.
  /// @throws Error if the block's group is already closed, if a block with the same name was
  ///   already written, or if `to_json` would reject the block.
  template <detail::GivenBlock B>
  StreamWriter& add(B&& added) & TFPP_LIFETIMEBOUND {
    alive_.check();
    stream_.add(added);
    detail::mark_added(added, {});
    return *this;
  }

  /// Closes all open brackets and flushes the buffer. The destructor does not do this for you.
  /// @throws Error if an earlier call failed, or if the last block cannot be written.
  void finish() {
    alive_.check();
    stream_.finish();
  }

 private:
  detail::Alive alive_{};
  Write write_;
  detail::BlockStreamHandle stream_;
};

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/write/stream_writer.ipp>
#endif
