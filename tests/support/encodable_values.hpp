// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "call_judge.hpp"
#include "hostile_text.hpp"
#include <tfpp/api/evaluate/number.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Random arguments for the functions that encode and decode.
namespace tfpp_test {

/// Concatenates up to `most` of the pieces.
template <class Pieces>
std::string random_pieces(Random& random, const Pieces& pieces, int most) {
  std::string text;
  for (int count = random.between(0, most); count > 0; --count) text += random.pick(pieces);
  return text;
}

/// Returns hostile text, or lines of words that are long enough to fold. It does not start with a
/// byte order mark.
inline std::string encodable_text(Random& random) {
  static constexpr std::string_view words[] = {"lorem ",       "ipsum ", "a ", " ",
                                               "consectetur ", "größe ", "x",  "adipiscing-elit ",
                                               "dolor",        "\n"};
  std::string text = random.flip() ? hostile_text(random, 5) : random_pieces(random, words, 30);
  if (random.between(0, 5) == 0) text += random.flip() ? "\n" : "\n\n";
  return text.starts_with("\ufeff") ? "a" + text : text;
}

/// Returns a long JSON number, or a short one if the build cannot hold it.
inline std::string long_number(Random& random) {
  static constexpr std::string_view numbers[] = {"1e100", "-1.5e-90", "18446744073709551617",
                                                 "0.12345678901234567890123456789", "-0"};
  const std::string_view number = random.pick(numbers);
  return std::string(tfpp::EvaluatedNumber::parse(number) ? number : "1");
}

/// Returns an expression whose value has any type.
inline std::string encodable_value(Random& random, int depth = 3) {
  static constexpr std::string_view leaves[] = {"null",
                                                "true",
                                                "false",
                                                "0",
                                                "-12",
                                                "1.5",
                                                "1e21",
                                                "1e-7",
                                                "tostring(null)",
                                                "[]",
                                                "{}",
                                                "tolist([])",
                                                R"(toset(["b", "a"]))",
                                                "toset([10, 9])",
                                                "tomap({ b = 1, a = 2 })",
                                                "tolist([null, 1])",
                                                R"("\n\u0303")",
                                                "tolist([{ a = null }])"};
  static constexpr std::string_view keys[] = {"a",   "name", "for", "null", "a-b",
                                              "a b", "1",    "é",   ""};
  const int choice = random.between(0, depth == 0 ? 3 : 8);
  if (choice == 0 && random.between(0, 3) == 0) return long_number(random);
  if (choice < 2) return std::string(random.pick(leaves));
  if (choice < 4) return native_string(encodable_text(random));
  const bool is_object = choice > 5;
  std::string items;
  for (int count = random.between(1, 3); count > 0; --count) {
    const bool is_odd = random.between(0, 4) == 0;
    if (is_object)
      items += native_string(is_odd ? encodable_text(random) : random.pick(keys)) + " = ";
    items += encodable_value(random, depth - 1) + ", ";
  }
  return is_object ? "{ " + items + "}" : "[" + items + "]";
}

/// Now and then inserts one of the pieces into `text` or removes an ASCII character.
template <class Pieces>
std::string damaged(Random& random, std::string text, const Pieces& pieces) {
  const auto at = random.between<std::size_t>(0, text.size());
  const int choice = random.between(0, 7);
  if (choice > 1 || static_cast<unsigned char>(text[at]) >= 0x80) return text;
  return choice == 0 ? text.erase(at, 1) : text.insert(at, random.pick(pieces));
}

/// Makes calls with one string that `text` returns.
template <class Text>
CallMaker string_calls(const std::string& function, Text text, std::size_t less_known_percent = 0) {
  return {function,
          [text](Random& random) { return disturbed(random, {native_string(text(random))}); },
          less_known_percent};
}

inline CallMaker value_calls(const std::string& function, std::size_t less_known_percent = 0) {
  return {function, [](Random& random) { return disturbed(random, {encodable_value(random)}); },
          less_known_percent};
}

}  // namespace tfpp_test
