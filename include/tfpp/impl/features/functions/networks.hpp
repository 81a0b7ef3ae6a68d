// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/features/functions/call.hpp>
#include <tfpp/impl/features/functions/coding.hpp>
#include <tfpp/impl/features/functions/ip_address.hpp>
#include <tfpp/impl/features/functions/number_format.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The functions on IP addresses.
namespace tfpp::detail::functions {

namespace ip {

/// The number of a host or subnet.
struct Position {
  /// For a negative number `n`, this is `-n - 1`, the distance from the end.
  Bits distance{};
  bool is_negative = false;
};

/// Returns nothing for a fraction, and for a number that no address can hold.
inline std::optional<Position> position_of(const EvaluatedNumber& number) {
  if (!number.is_integer()) return std::nullopt;
  // Only a number that was parsed can lack its exact digits, and then its text has them all.
  std::string digits = magnitude_text(number, 'd', -1).value_or(Numbers::magnitude(number).text());
  Position position{{}, number.is_negative()};
  if (position.is_negative) {
    std::size_t last = digits.size() - 1;
    for (; digits[last] == '0'; --last) digits[last] = '9';
    --digits[last];
  }
  constexpr std::string_view largest = "340282366920938463463374607431768211455";
  if (digits.size() > largest.size() || (digits.size() == largest.size() && digits > largest))
    return std::nullopt;
  Bits& value = position.distance;
  for (const char c : digits)
    value = (value << 3) + (value << 1) + Bits{0, static_cast<std::uint64_t>(c - '0')};
  return position;
}

inline std::optional<Prefix> prefix_argument(const FunctionCall& call) {
  call.budget().spend(call[0].weight());
  return parse_prefix(call[0].as_string());
}

inline CallResult fail_prefix(const FunctionCall& call,
                              std::size_t argument = CallProblem::no_argument) {
  return fail(joined({"expected a prefix in CIDR notation, such as 10.0.0.0/16, but found ",
                      call.shown(call[0].as_string())}),
              argument);
}

inline std::string quoted_number(const FunctionCall& call, const EvaluatedValue& value) {
  return call.shown(value.as_number().text());
}

inline std::optional<Bits> host_address(const Prefix& network, const Position& position) {
  const unsigned room = network.width - network.length;
  // Terraform checks only the lowest 64 bits of a positive number, and reads them as signed.
  Bits checked = position.distance;
  if (!position.is_negative) checked = {0, checked.low >> 63U == 0 ? checked.low : 0};
  if (!checked.fits(room)) return std::nullopt;
  const Bits host =
      position.is_negative ? network.host_mask() & ~position.distance : position.distance;
  // In a mapped address, Terraform puts the host where an IPv4 address would end.
  const unsigned width = network.is_v4() ? v4_width : v6_width;
  if (!host.fits(width)) return std::nullopt;
  return network.address | host << (network.width - width);
}

inline CallResult host(const FunctionCall& call) {
  const std::optional<Prefix> network = prefix_argument(call);
  if (!network) return fail_prefix(call);
  const std::optional<Position> position = position_of(call[1].as_number());
  const std::optional<Bits> address = position ? host_address(*network, *position) : std::nullopt;
  if (address) return known_string(address_text(network->host(*address)));
  return fail(joined({"the prefix ", call.shown(call[0].as_string()),
                      " has no host with the number ", quoted_number(call, call[1])}));
}

inline CallResult netmask(const FunctionCall& call) {
  const std::optional<Prefix> network = prefix_argument(call);
  if (!network) return fail_prefix(call);
  if (!network->is_v4()) {
    return fail(joined({call.shown(call[0].as_string()),
                        " is an IPv6 prefix; only IPv4 prefixes have a netmask"}));
  }
  return known_string(
      address_text(network->host(Bits::ones(network->width) & ~network->host_mask())));
}

/// @param length that of the subnet; Terraform allows it to be shorter than the network's
inline std::optional<Bits> subnet_address(const Prefix& network, unsigned length,
                                          const Position& position) {
  // Terraform checks only the lowest 64 bits of the magnitude.
  const Bits checked{0, position.distance.low + (position.is_negative ? 1U : 0U)};
  if (length >= network.length && !checked.fits(length - network.length)) return std::nullopt;
  if (!position.distance.fits(length)) return std::nullopt;
  const unsigned shift = network.width - length;
  if (!position.is_negative) return network.address | position.distance << shift;
  // Terraform merges a negative number in two's complement, and then drops the sign.
  const Bits below = (position.distance << shift | Bits::ones(shift)) & ~network.address;
  if (below == Bits::ones(network.width)) return std::nullopt;
  return below + one_bit;
}

inline CallResult subnet(const FunctionCall& call) {
  const std::optional<Prefix> network = prefix_argument(call);
  if (!network) return fail_prefix(call);
  const std::optional<std::int64_t> added = call[1].as_number().integer();
  const auto length =
      static_cast<std::int64_t>(static_cast<std::uint64_t>(added.value_or(0)) + network->length);
  // Terraform prints a prefix of negative length as Go's null.
  if (length < 0 && call[2].as_number().is_zero()) return known_string("<nil>");
  if (!added || length < 0 || length > std::int64_t{network->width}) {
    return fail(joined({"the prefix ", call.shown(call[0].as_string()), " cannot be extended by ",
                        quoted_number(call, call[1]), " bits"}));
  }
  const auto new_length = static_cast<unsigned>(length);
  const std::optional<Position> position = position_of(call[2].as_number());
  const std::optional<Bits> address =
      position ? subnet_address(*network, new_length, *position) : std::nullopt;
  if (address) return known_string(prefix_text({*address, network->width, new_length}));
  return fail(joined({"extending a prefix by ", quoted_number(call, call[1]),
                      " bits gives no subnet with the number ", quoted_number(call, call[2])}));
}

inline CallResult subnets(const FunctionCall& call) {
  const std::optional<Prefix> network = prefix_argument(call);
  if (!network) return fail_prefix(call, 0);
  if (!call.budget().spend(call.size())) return {};
  const Bits all = Bits::ones(network->width);
  Bits last_taken = (network->address + all) & all;
  const int most = coding::is_target_from(call, wide_subnets_since) ? 128 : 32;
  std::vector<EvaluatedValue> taken;
  for (std::size_t i = 1; i < call.size(); ++i) {
    const std::int64_t added = call[i].as_number().integer().value_or(0);
    if (added < 1 || added > most)
      return fail(joined({"expected a whole number from 1 to ", std::to_string(most),
                          ", but found ", quoted_number(call, call[i])}),
                  i);
    Prefix next{{}, network->width, network->length + static_cast<unsigned>(added)};
    if (next.length > next.width) return fail("the subnet would be longer than an address", i);
    const Prefix before = network->host(last_taken | next.host_mask());
    next.address = (before.address + one_bit) & all;
    // Terraform takes the address zero for an overflow, and cannot count in mapped addresses.
    if (next.address == Bits() || before.is_mapped() || next.is_mapped() ||
        !network->contains(next)) {
      return fail(joined({"the prefix ", call.shown(call[0].as_string()),
                          " has no room left for a subnet of this size"}),
                  i);
    }
    last_taken = next.address | next.host_mask();
    taken.push_back(EvaluatedValue::string(prefix_text(next)));
  }
  return known(EvaluatedValue::list(EvaluatedType::string(), std::move(taken)));
}

inline CallResult contains(const FunctionCall& call) {
  const std::optional<Prefix> network = prefix_argument(call);
  if (!network) return fail_prefix(call);
  call.budget().spend(call[1].weight());
  const std::string& given = call[1].as_string();
  const std::optional<Prefix> inner =
      given.contains('/') ? parse_prefix(given) : parse_address(given);
  if (!inner) return fail("expected an IP address or prefix, but found " + call.shown(given));
  if (inner->is_v4() != network->is_v4()) {
    return fail(joined({call.shown(call[0].as_string()), " and ", call.shown(given),
                        " must both be IPv4 or both be IPv6"}));
  }
  return known_bool(network->contains(*inner) &&
                    network->contains(inner->host(inner->address | inner->host_mask())));
}

}  // namespace ip

inline constexpr NamedBehavior networks_family[] = {
    {"cidrcontains", {.compute = ip::contains}}, {"cidrhost", {.compute = ip::host}},
    {"cidrnetmask", {.compute = ip::netmask}},   {"cidrsubnet", {.compute = ip::subnet}},
    {"cidrsubnets", {.compute = ip::subnets}},
};

}  // namespace tfpp::detail::functions
