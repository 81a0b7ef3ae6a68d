// SPDX-License-Identifier: BSL-1.0
// The gzip format, with zlib.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/meaning/evaluate/linked/compression.hpp>
#include <tfpp/impl/meaning/evaluate/linked/linked.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#define ZLIB_CONST
#include <zlib.h>

namespace tfpp_compression {

using tfpp::detail::CompressionLibrary;
using Stream = std::unique_ptr<z_stream, int (*)(z_streamp)>;

/// Returns a lower bound for the bits of a block of literals with its own Huffman code.
static double least_dynamic_bits(std::string_view bytes) {
  std::array<double, 257> counts{};
  counts.back() = 1;  // the end of the block
  for (const char c : bytes) ++counts[static_cast<unsigned char>(c)];
  // Go declares one distance code of one bit, so the header lists at least 18 code lengths.
  double bits = 17 + 18 * 3 + 1;
  for (std::size_t first = 0, end = 0; first < counts.size(); first = end) {
    const bool is_used = counts[first] != 0;
    for (; end < counts.size() && (counts[end] != 0) == is_used; ++end)
      if (is_used)
        bits += counts[end] * std::log2(static_cast<double>(bytes.size() + 1) / counts[end]);
    // A code length takes at least one bit, and so does a repetition, which adds a count.
    const std::size_t run = end - first;
    bits += static_cast<double>(!is_used && run > 10 ? 8 : std::min<std::size_t>(run, 4));
  }
  return bits;
}

/// Returns whether Go certainly writes one block of literals with the fixed Huffman code. Such a
/// block is the same in every compressor; matches and dynamic codes are not.
static bool takes_fixed_literals(std::string_view bytes) {
  if (bytes.size() > 64) return false;
  // Go counts the header, the end of the block and one unused distance.
  std::size_t bits = 3 + 7 + 5;
  for (std::size_t i = 0; i < bytes.size(); ++i) {
    // Go's shortest match has four bytes.
    if (i + 4 <= bytes.size() && bytes.find(bytes.substr(i, 4)) != i) return false;
    bits += static_cast<unsigned char>(bytes[i]) < 144 ? 8U : 9U;
  }
  const std::size_t stored_bits = (bytes.size() + 5) * 8;
  return bits < stored_bits && static_cast<double>(bits) < least_dynamic_bits(bytes);
}

static void append_little_endian(std::string& out, uLong number) {
  for (unsigned shift = 0; shift < 32; shift += 8) out += static_cast<char>(number >> shift);
}

class Zlib final : public CompressionLibrary {
 public:
  [[nodiscard]] std::optional<std::string> gzip(std::string_view bytes) const override {
    z_stream stream{};
    if (!takes_fixed_literals(bytes) ||
        deflateInit2(&stream, 6, Z_DEFLATED, -MAX_WBITS, 1, Z_HUFFMAN_ONLY) != Z_OK)
      return std::nullopt;
    const Stream owner(&stream, deflateEnd);
    std::array<Bytef, 128> block{};
    const auto* const input = reinterpret_cast<const Bytef*>(bytes.data());
    stream.next_in = input;
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = block.data();
    stream.avail_out = static_cast<uInt>(block.size());
    const bool is_written = deflate(&stream, Z_SYNC_FLUSH) == Z_OK;
    const bool is_fixed = (block[0] & 7U) == 2;
    if (!is_written || (!is_fixed && !bytes.empty())) return std::nullopt;
    // Terraform writes a header without time or system, flushes, and closes with an empty block.
    std::string out("\x1f\x8b\x08\0\0\0\0\0\0\xff", 10);
    out.append(reinterpret_cast<const char*>(block.data()), stream.total_out);
    out.append("\x01\0\0\xff\xff", 5);
    append_little_endian(out, crc32(0, input, static_cast<uInt>(bytes.size())));
    append_little_endian(out, stream.total_in);
    return out;
  }

  [[nodiscard]] Unpacked gunzip(std::string_view packed, std::size_t max_size) const override {
    Unpacked out;
    do {
      out.status = read_member(packed, out.bytes, max_size);
    } while (out.status == Status::done && !packed.empty());
    return out;
  }

 private:
  using Status = Unpacked::Status;

  /// Removes one member from the front of `packed`.
  static Status read_member(std::string_view& packed, std::string& out, std::size_t max_size) {
    // Go ignores the reserved flags, and zlib rejects them.
    const bool has_reserved_flags =
        packed.starts_with("\x1f\x8b") && packed.size() > 3 && (packed[3] & 0xE0) != 0;
    z_stream stream{};
    if (has_reserved_flags || inflateInit2(&stream, 16 + MAX_WBITS) != Z_OK) return Status::unsure;
    const Stream owner(&stream, inflateEnd);
    // Go rejects a name or comment that does not fit into 512 bytes with its terminator.
    std::array<Bytef, 512> name{};
    std::array<Bytef, 512> comment{};
    gz_header header{};
    header.name = name.data();
    header.comment = comment.data();
    header.name_max = header.comm_max = 512;
    inflateGetHeader(&stream, &header);
    stream.next_in = reinterpret_cast<const Bytef*>(packed.data());
    stream.avail_in = static_cast<uInt>(packed.size());
    int status = Z_OK;
    for (std::array<char, 4096> chunk{}; status == Z_OK;) {
      stream.next_out = reinterpret_cast<Bytef*>(chunk.data());
      stream.avail_out = static_cast<uInt>(chunk.size());
      status = inflate(&stream, Z_NO_FLUSH);
      out.append(chunk.data(), chunk.size() - stream.avail_out);
      if (out.size() > max_size || status == Z_MEM_ERROR) return Status::unsure;
    }
    packed.remove_prefix(packed.size() - stream.avail_in);
    return status == Z_STREAM_END && name.back() == 0 && comment.back() == 0 ? Status::done
                                                                             : Status::invalid;
  }
};

constexpr Zlib library;

TFPP_AT_START(link_compression) {
  static const tfpp::detail::Link<CompressionLibrary> link(library);
}

}  // namespace tfpp_compression
