// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/linked/linked.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Conversion between character sets, from iconv.
class CharsetLibrary {
 public:
  struct Recoded {
    /// `invalid` means that a character is missing from one of the two sets.
    enum class Status : std::uint8_t { done, invalid, unsupported };
    Status status = Status::unsupported;
    std::string bytes{};
  };

  /// Converts between two sets that have no shift states, given by iconv's names.
  [[nodiscard]] virtual Recoded recode(std::string_view bytes, const char* from,
                                       const char* to) const = 0;

 protected:
  ~CharsetLibrary() = default;
};

}  // namespace tfpp::detail
