// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/linked.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// The gzip format, from zlib.
class CompressionLibrary {
 public:
  struct Unpacked {
    enum class Status : std::uint8_t { done, invalid, unsure };
    Status status = Status::unsure;
    std::string bytes{};
  };

  /// Decompresses one or more members. A result longer than `max_size` is `unsure`.
  [[nodiscard]] virtual Unpacked gunzip(std::string_view packed, std::size_t max_size) const = 0;

 protected:
  ~CompressionLibrary() = default;
};

}  // namespace tfpp::detail
