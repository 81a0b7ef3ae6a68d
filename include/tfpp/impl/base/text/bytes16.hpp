// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#ifdef TFPP_HAS_VECTORS

#include <cstring>

/// SSE2 operations on sixteen bytes at a time. They use the compiler's vector types because
/// <emmintrin.h>, which wraps the same instructions, takes 16 ms to compile.
namespace tfpp::detail::text {

/// A vector of sixteen bytes. In the result of a comparison, 0xFF means true and 0 means false.
using Bytes16 TFPP_VECTOR16 = unsigned char;

inline Bytes16 load16(const char* from) noexcept {
  Bytes16 bytes;
  std::memcpy(&bytes, from, sizeof bytes);
  return bytes;
}
inline void store16(char* to, Bytes16 bytes) noexcept { std::memcpy(to, &bytes, sizeof bytes); }
/// Loads eight bytes from each address. `store_halves16` is the inverse.
inline Bytes16 load_halves16(const char* low, const char* high) noexcept {
  using Halves TFPP_VECTOR16 = unsigned long long;
  unsigned long long halves[2];
  std::memcpy(&halves[0], low, 8);
  std::memcpy(&halves[1], high, 8);
  return reinterpret_cast<Bytes16>(Halves{halves[0], halves[1]});
}
/// Loads four bytes from each address, twice.
inline Bytes16 load_quarters16(const char* low, const char* high) noexcept {
  using Quarters TFPP_VECTOR16 = unsigned;
  unsigned first = 0;
  unsigned second = 0;
  std::memcpy(&first, low, sizeof first);
  std::memcpy(&second, high, sizeof second);
  return reinterpret_cast<Bytes16>(Quarters{first, second, first, second});
}
/// Fills a vector with copies of three bytes.
inline Bytes16 load_three16(char a, char b, char c) noexcept {
  using Quarters TFPP_VECTOR16 = unsigned;
  const auto byte = [](char x) -> unsigned { return static_cast<unsigned char>(x); };
  const unsigned word = byte(a) * 0x0101U | byte(b) << 16U | byte(c) << 24U;
  return reinterpret_cast<Bytes16>(Quarters{word, word, word, word});
}
inline void store_halves16(char* low, char* high, Bytes16 bytes) noexcept {
  using Halves TFPP_VECTOR16 = unsigned long long;
  const auto halves = reinterpret_cast<Halves>(bytes);
  const unsigned long long first = halves[0];
  const unsigned long long second = halves[1];
  std::memcpy(low, &first, 8);
  std::memcpy(high, &second, 8);
}
/// Marks the bytes that equal `byte`.
inline Bytes16 equal16(Bytes16 bytes, unsigned char byte) noexcept {
  return reinterpret_cast<Bytes16>(bytes == byte);
}
/// Marks the bytes that are at most `byte`, compared as unsigned.
inline Bytes16 at_most16(Bytes16 bytes, unsigned char byte) noexcept {
  return reinterpret_cast<Bytes16>(bytes <= byte);
}
/// Marks the bytes that are greater than `byte`, compared as signed.
inline Bytes16 above16(Bytes16 bytes, signed char byte) noexcept {
  using Signed16 TFPP_VECTOR16 = signed char;
  return reinterpret_cast<Bytes16>(reinterpret_cast<Signed16>(bytes) > byte);
}
/// Returns the top bit of each byte, with the first byte in the lowest bit.
inline unsigned mask16(Bytes16 bytes) noexcept {
  using Chars16 TFPP_VECTOR16 = char;
  return static_cast<unsigned>(TFPP_TOP_BITS(reinterpret_cast<Chars16>(bytes)));
}

}  // namespace tfpp::detail::text

#endif
