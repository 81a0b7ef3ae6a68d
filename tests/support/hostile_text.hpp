// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "sanitized.hpp"

#include <boost/test/tree/decorator.hpp>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <random>
#include <string>
#include <string_view>

/// Random strings built from fragments that are hard to escape.
namespace tfpp_test {

/// The default seed is fixed so that runs are reproducible. `./dev hunt` draws new seeds.
inline constexpr std::uint32_t default_seed = 1;

/// Returns the seed and prints it once. The environment variable `TFPP_TEST_SEED` overrides it.
inline std::uint32_t test_seed() {
  static const std::uint32_t seed = [] {
    const char* given = std::getenv("TFPP_TEST_SEED");
    const auto chosen = given != nullptr
                            ? static_cast<std::uint32_t>(std::strtoul(given, nullptr, 10))
                            : default_seed;
    std::cout << "TFPP_TEST_SEED=" << chosen << std::endl;
    return chosen;
  }();
  return seed;
}

/// Marks a test that uses `Random`, so that `./dev hunt` finds it: `BOOST_AUTO_TEST_CASE(name,
/// *random_test())`. CMake must list the program as RANDOM.
inline boost::unit_test::label random_test() { return boost::unit_test::label("random"); }

/// Returns the multiplier for the number of random inputs, from `TFPP_TEST_ROUNDS`.
inline std::size_t test_rounds() {
  const char* given = std::getenv("TFPP_TEST_ROUNDS");
  return given == nullptr ? 1 : std::strtoul(given, nullptr, 10);
}

/// A seeded random number generator. Each `stream` is an independent sequence, so that tests do not
/// affect each other.
class Random {
 public:
  explicit Random(std::uint32_t stream) {
    std::seed_seq seeds{test_seed(), stream};
    engine_.seed(seeds);
  }
  /// Returns a number from `low` to `high`, inclusive.
  template <class T>
  T between(T low, T high) {
    return std::uniform_int_distribution<T>(low, high)(engine_);
  }
  bool flip() { return between(0, 1) == 1; }
  template <class Range>
  const auto& pick(const Range& range) {
    return range[between<std::size_t>(0, std::size(range) - 1)];
  }

 private:
  std::mt19937 engine_;
};

/// Fragments whose concatenation in any order is in NFC, the form that Terraform normalizes all
/// strings to.
inline constexpr std::string_view hostile_pieces[] = {
    // complete and partial template markers
    "$", "$", "$$", "%", "%%", "{", "{", "}", "${", "%{", "$${", "%%{", "${a}", "${\"$\"}",
    "%{ if true }", "%{~", "~", "~}", "${~",
    // quotes, backslashes and escape lookalikes
    "\"", "\"", "\\", "\\", "\\n", "\\\"", "\\u0041", "\\${", "'", "`",
    // white space and control characters
    " ", "\n", "\r", "\r\n", "\t", std::string_view("\0", 1), "\x01", "\x08", "\x0c", "\x1f",
    "\x7f", "\u0085", "\u00a0",
    // delimiters of the native syntax
    "#", "//", "/*", "*/", "<<EOT\n", "\nEOT\n", "(", ")", "[", "]", ",", "=", ":", "?", "&", "<",
    ">", "...", "=>",
    // text, in scripts of one to four bytes; the combining mark has no composed form with q
    "a", "Zz", "0", "-", "true", "null", "é", "q\u0301", "각", "\u2028", "\u2029", "\ufeff",
    "\ufffd", "😀", "👩‍💻", "\U0010FFFF",
    // letters that Terraform's JSON reader joins with what follows
    "\u06dd", "\U000110bd"};

/// Concatenates zero to `most` fragments.
inline std::string hostile_text(Random& random, std::size_t most) {
  std::string text;
  for (auto pieces = random.between<std::size_t>(0, most); pieces > 0; --pieces)
    text += random.pick(hostile_pieces);
  return text;
}

/// Formats a string as a C++ literal for a failure message.
inline std::string visible(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    constexpr char digits[] = "0123456789abcdef";
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') {
      (out += '\\') += c;
    } else if (byte < 0x20 || byte >= 0x7F) {
      ((out += "\\x") += digits[byte >> 4]) += digits[byte & 15];
    } else {
      out += c;
    }
  }
  return out += '"';
}

}  // namespace tfpp_test
