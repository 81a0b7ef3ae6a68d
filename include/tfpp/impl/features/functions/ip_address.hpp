// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <charconv>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

/// Reads and prints IP addresses and prefixes as Terraform does.
/// @see https://www.rfc-editor.org/rfc/rfc4291#section-2.2
namespace tfpp::detail::functions::ip {

/// The 128 bits of an address. An IPv4 address uses the lowest 32.
struct Bits {
  std::uint64_t high = 0;
  std::uint64_t low = 0;

  friend constexpr bool operator==(Bits, Bits) = default;
  friend constexpr Bits operator|(Bits a, Bits b) { return {a.high | b.high, a.low | b.low}; }
  friend constexpr Bits operator&(Bits a, Bits b) { return {a.high & b.high, a.low & b.low}; }
  constexpr Bits operator~() const { return {~high, ~low}; }
  /// Wraps around.
  friend constexpr Bits operator+(Bits a, Bits b) {
    const std::uint64_t sum = a.low + b.low;
    return {a.high + b.high + (sum < a.low ? 1U : 0U), sum};
  }
  constexpr Bits operator<<(unsigned count) const {
    if (count == 0) return *this;
    if (count >= 64) return {count >= 128 ? 0 : low << (count - 64), 0};
    return {high << count | low >> (64 - count), low << count};
  }

  /// Returns the value that has only the lowest `count` bits set.
  static constexpr Bits ones(unsigned count) { return ~(~Bits() << count); }
  /// Returns whether `count` bits can hold the value.
  [[nodiscard]] constexpr bool fits(unsigned count) const { return (*this & ones(count)) == *this; }
};

inline constexpr Bits one_bit{0, 1};
inline constexpr unsigned v4_width = 32;
inline constexpr unsigned v6_width = 128;

/// An address with the length of its network part.
struct Prefix {
  Bits address{};
  unsigned width = v4_width;
  unsigned length = v4_width;

  [[nodiscard]] constexpr Bits host_mask() const { return Bits::ones(width - length); }
  /// Returns the prefix that holds only `other`, an address of the same width.
  [[nodiscard]] constexpr Prefix host(Bits other) const { return {other, width, width}; }
  /// Returns whether this is an IPv4 address in IPv6 form: `::ffff:10.0.0.1`.
  [[nodiscard]] constexpr bool is_mapped() const {
    return address.high == 0 && address.low >> 32U == 0xFFFF;
  }
  /// Converts a mapped address to IPv4, as Terraform does to print or compare it.
  [[nodiscard]] constexpr Prefix unmapped() const {
    constexpr unsigned lead = v6_width - v4_width;
    if (!is_mapped()) return *this;
    return {address & Bits::ones(v4_width), v4_width, length > lead ? length - lead : 0};
  }
  [[nodiscard]] constexpr bool is_v4() const { return unmapped().width == v4_width; }
  /// Returns whether the address of `other` is in this network.
  [[nodiscard]] constexpr bool contains(const Prefix& other) const {
    const Prefix network = unmapped();
    return is_v4() == other.is_v4() &&
           (other.unmapped().address & ~network.host_mask()) == network.address;
  }
};

/// Reads all of `digits`. Leading zeros are allowed, and do not mean octal.
inline std::optional<unsigned> parse_field(std::string_view digits, int base, unsigned most) {
  unsigned value = 0;
  const char* const end = digits.data() + digits.size();
  const auto [stop, error] = std::from_chars(digits.data(), end, value, base);
  if (error != std::errc() || stop != end || value > most) return std::nullopt;
  return value;
}

/// Consecutive fields of an address.
struct Fields {
  Bits value{};
  unsigned width = 0;
};

/// Reads `10.0.0.1` or `fd00:1:10.0.0.1`, up to any width.
/// @param field_width 8 for decimal fields between dots, 16 for hexadecimal ones between colons
inline std::optional<Fields> parse_fields(std::string_view text, unsigned field_width) {
  const bool is_dotted = field_width == 8;
  Fields all;
  while (all.width < v6_width) {
    const std::size_t end = text.find(is_dotted ? '.' : ':');
    const bool is_last = end == std::string_view::npos;
    if (is_last && !is_dotted && text.contains('.')) {
      const std::optional<Fields> tail = parse_fields(text, 8);
      if (!tail || tail->width != v4_width) break;
      return Fields{all.value << v4_width | tail->value, all.width + v4_width};
    }
    const std::optional<unsigned> field =
        parse_field(text.substr(0, end), is_dotted ? 10 : 16, (1U << field_width) - 1);
    if (!field) break;
    all = {all.value << field_width | Bits{0, *field}, all.width + field_width};
    if (is_last) return all;
    text.remove_prefix(end + 1);
  }
  return std::nullopt;
}

/// Reads an address without a length.
inline std::optional<Prefix> parse_address(std::string_view text) {
  const std::size_t gap = text.find("::");
  if (gap == std::string_view::npos) {
    const unsigned width = text.contains(':') ? v6_width : v4_width;
    const std::optional<Fields> all = parse_fields(text, width == v4_width ? 8 : 16);
    if (!all || all->width != width) return std::nullopt;
    return Prefix{all->value, width, width};
  }
  const std::string_view before = text.substr(0, gap);
  const std::string_view after = text.substr(gap + 2);
  if (before.contains('.')) return std::nullopt;
  const std::optional<Fields> head = before.empty() ? Fields() : parse_fields(before, 16);
  const std::optional<Fields> tail = after.empty() ? Fields() : parse_fields(after, 16);
  if (!head || !tail || head->width + tail->width >= v6_width) return std::nullopt;
  return Prefix{head->value << (v6_width - head->width) | tail->value, v6_width, v6_width};
}

/// Reads CIDR notation, and clears the host part.
inline std::optional<Prefix> parse_prefix(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos) return std::nullopt;
  std::optional<Prefix> prefix = parse_address(text.substr(0, slash));
  if (!prefix) return std::nullopt;
  const std::optional<unsigned> length = parse_field(text.substr(slash + 1), 10, prefix->width);
  if (!length) return std::nullopt;
  prefix->length = *length;
  prefix->address = prefix->address & ~prefix->host_mask();
  return prefix;
}

/// Prints the shortest form: `::` replaces the first of the longest runs of zero fields.
inline std::string v6_text(Bits address) {
  const auto field = [&](unsigned i) { return (address << (16 * i)).high >> 48U; };
  unsigned gap = 8;
  unsigned gap_size = 1;
  for (unsigned i = 0, run = 0; i < 8; ++i) {
    run = field(i) == 0 ? run + 1 : 0;
    if (run <= gap_size) continue;
    gap = i + 1 - run;
    gap_size = run;
  }
  std::string out;
  for (unsigned i = 0; i < 8; ++i) {
    if (i == gap) out += "::";
    if (i >= gap && i < gap + gap_size) continue;
    if (i != 0 && out.back() != ':') out += ':';
    for (const unsigned shift : {12U, 8U, 4U, 0U})
      if (shift == 0 || field(i) >> shift != 0) out += "0123456789abcdef"[field(i) >> shift & 15U];
  }
  return out;
}

/// Prints the address without the length.
inline std::string address_text(const Prefix& prefix) {
  if (!prefix.is_v4()) return v6_text(prefix.address);
  std::string out;
  for (const unsigned shift : {24U, 16U, 8U, 0U}) {
    out += std::to_string(prefix.address.low >> shift & 0xFFU);
    if (shift != 0) out += '.';
  }
  return out;
}

inline std::string prefix_text(const Prefix& prefix) {
  return address_text(prefix) + '/' + std::to_string(prefix.unmapped().length);
}

}  // namespace tfpp::detail::functions::ip
