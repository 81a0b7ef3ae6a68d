// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/terraform.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace conformance_network_functions_tests {

using namespace tfpp_test;

std::string number(Random& random, int low, int high) {
  return std::to_string(random.between(low, high));
}

std::string address(Random& random, bool is_v4) {
  static constexpr std::string_view v4[] = {"0", "0", "10", "255", "128", "172", "007", "1"};
  static constexpr std::string_view v6[] = {"0", "0", "0", "fd00", "FFFF", "1", "00a", "2001"};
  static constexpr std::string_view odd[] = {"::",
                                             "::1",
                                             "::ffff:10.1.2.3",
                                             "::ffff:a01:0",
                                             "::fffe:0:0",
                                             "::1:0:0:0",
                                             "64:ff9b::1.2.3.4",
                                             "1:2:3:4:5:6:1.2.3.4",
                                             "1:2:3:4:5:6:7::",
                                             "00000001::"};
  if (!is_v4 && random.between(0, 3) == 0) return std::string(random.pick(odd));
  const int count = is_v4 ? 4 : random.between(2, 8);
  const int gap = is_v4 || count == 8 ? 0 : random.between(1, count - 1);
  std::string text;
  for (int i = 0; i < count; ++i) {
    if (i != 0) text += is_v4 ? "." : i == gap ? "::" : ":";
    text += is_v4 ? random.pick(v4) : random.pick(v6);
  }
  return text;
}

/// Now and then inserts or removes a character.
std::string damaged(Random& random, std::string text) {
  const int choice = random.between(0, 15);
  const auto at = random.between<std::size_t>(0, text.size() - 1);
  if (choice == 0) text.erase(at, 1);
  if (choice == 1) text.insert(at, 1, random.pick(std::string_view(".:/09fg %-")));
  return native_string(text);
}

std::string prefix(Random& random, bool is_v4) {
  const std::string start = address(random, is_v4) + "/";
  const bool is_long = random.between(0, 3) == 0;
  return damaged(random, start + (is_v4 ? number(random, 0, is_long ? 33 : 20)
                                        : number(random, is_long ? 94 : 0, is_long ? 129 : 96)));
}

std::string position(Random& random) {
  static constexpr std::string_view edges[] = {
      "0",           "255",  "256",   "-256", "-257", "4294967295", "4294967296",
      "-4294967296", "0.5",  "\"3\"", "1e18", "1e19", "-1e19",      "1e30",
      "-1e30",       "3e38", "-3e38", "4e38", "1e60"};
  return random.between(0, 3) == 0 ? std::string(random.pick(edges)) : number(random, -3, 20);
}

std::string new_bits(Random& random) {
  static constexpr std::string_view edges[] = {"0",  "-1", "-20", "32",  "33",  "63",
                                               "64", "65", "100", "1.5", "1e30"};
  return random.between(0, 7) == 0 ? std::string(random.pick(edges)) : number(random, 1, 10);
}

std::string host(Random& random) {
  return disturbed(random, {prefix(random, random.flip()), position(random)});
}
std::string netmask(Random& random) {
  return disturbed(random, {prefix(random, random.between(0, 3) != 0)});
}
std::string subnet(Random& random) {
  return disturbed(random, {prefix(random, random.flip()), new_bits(random), position(random)});
}
std::string subnets(Random& random) {
  std::vector<std::string> arguments = {prefix(random, random.flip())};
  for (int i = random.between(0, 5); i > 0; --i) arguments.push_back(new_bits(random));
  return disturbed(random, arguments);
}
std::string contains(Random& random) {
  const bool is_v4 = random.flip();
  const bool is_other_v4 = is_v4 != (random.between(0, 9) == 0);
  const std::string shared = address(random, is_v4) + "/";
  if (random.flip()) {
    return disturbed(random, {native_string(shared + number(random, 0, 32)),
                              native_string(shared + number(random, 0, 32))});
  }
  return disturbed(random, {prefix(random, is_v4),
                            random.flip() ? prefix(random, is_other_v4)
                                          : damaged(random, address(random, is_other_v4))});
}

BOOST_AUTO_TEST_SUITE(conformance_network_functions, *needs_terraform())

BOOST_AUTO_TEST_CASE(random_calls_agree_with_terraform, *random_test()) {
  std::vector<CallMaker> makers = {{"cidrhost", host},
                                   {"cidrnetmask", netmask},
                                   {"cidrsubnet", subnet},
                                   {"cidrsubnets", subnets}};
  if (TerraformJudge::target().product == tfpp::grammar::Product::opentofu)
    makers.push_back({"cidrcontains", contains});
  test_random_calls(makers);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace conformance_network_functions_tests
