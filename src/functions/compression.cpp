// SPDX-License-Identifier: BSL-1.0
// The gzip format, with zlib.
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/evaluate/linked/linked.hpp>
#include <tfpp/impl/features/functions/linked/compression.hpp>

#include <array>
#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#define ZLIB_CONST
#include <zlib.h>

namespace tfpp_compression {

using tfpp::detail::CompressionLibrary;
using Stream = std::unique_ptr<z_stream, int (*)(z_streamp)>;

class Zlib final : public CompressionLibrary {
 public:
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
