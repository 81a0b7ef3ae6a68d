// SPDX-License-Identifier: BSL-1.0
#include "support/call_judge.hpp"
#include "support/encodable_values.hpp"
#include "support/linked_libraries.hpp"
#include "support/terraform.hpp"
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/language/grammar/charset_table.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace encodings_conformance_tests {

using namespace tfpp_test;
using tfpp::detail::text::to_base64;

std::string damaged_base64(Random& random, std::string_view bytes) {
  static constexpr std::string_view pieces[] = {"=", "\n", "\r\n", " ", "A", "-", "_", "===="};
  return damaged(random, to_base64(bytes), pieces);
}

std::string random_base64(Random& random) { return damaged_base64(random, encodable_text(random)); }

std::string short_text(Random& random) { return hostile_text(random, 6); }

std::string random_query(Random& random) {
  static constexpr std::string_view pieces[] = {
      "z", "+", "%20", "%2b", "%C3%A9", "é", "/?&=", "%00", "%25", "e%CC%81", "%2g", "~", "z%"};
  return random_pieces(random, pieces, 4);
}

std::string random_gzip(Random& random) {
  // An empty text, "test", and 40 times "ab" with a file name.
  static constexpr std::string_view members[] = {
      "1f8b08000000000000ff000000ffff010000ffff0000000000000000",
      "1f8b08000000000000ff2a492d2e01000000ffff010000ffff0c7e7fd804000000",
      "1f8b08080000000002ff66004b4c4aa42a0400600c015050000000"};
  std::string bytes = tfpp::detail::text::from_hex(random_pieces(random, members, 3)).value();
  static constexpr std::string_view pieces[] = {"\x01", "\x02", "\x1f\x08"};
  return damaged_base64(random, damaged(random, bytes, pieces));
}

std::string charset_name(Random& random) {
  static constexpr std::string_view usual[] = {"UTF-8",     "UTF-16",   "UTF-16LE",     "utf-16BE",
                                               " Latin1\n", "US-ASCII", "windows-1252", "utf8",
                                               "UTF-32",    ""};
  if (random.flip()) return native_string(random.pick(usual));
  const std::string_view names = random.pick(tfpp::detail::charset_table).names;
  return native_string(random.flip() ? names.substr(0, names.find(' '))
                                     : names.substr(names.rfind(' ') + 1));
}

std::string text_to_encode(Random& random) {
  static constexpr std::string_view pieces[] = {"a",  "Hello ", "\\~", "\n",     "é",
                                                "ß",  "€",      "Ж",   "α",      "日本",
                                                "あ", "한",     "😀",  "\u0085", "\ufeff"};
  return disturbed(random, {native_string(random_pieces(random, pieces, 2)), charset_name(random)});
}

std::string text_to_decode(Random& random) {
  static constexpr std::string_view pieces[] = {
      "ab", {"a\0", 2}, {"\0b", 2}, "\xFF\xFE", "\xFE\xFF", "\xD8\x3D\xDE\x01",
      "é",  "\xB0\xA1", "\x81",     "\xE9"};
  return disturbed(random, {native_string(damaged_base64(random, random_pieces(random, pieces, 3))),
                            charset_name(random)});
}

BOOST_AUTO_TEST_SUITE(encodings_conformance, *needs_terraform() * needs_linked_libraries())

BOOST_AUTO_TEST_CASE(encoding_functions_agree_with_terraform, *random_test()) {
  static constexpr std::string_view paths[] = {"text", "binary", "empty", "missing", "."};
  std::vector<CallMaker> makers = {
      string_calls("base64encode", encodable_text),
      string_calls("base64decode", random_base64),
      string_calls("urlencode", encodable_text),
      string_calls("filebase64", [](Random& random) { return random.pick(paths); }),
      // The result is always unknown, so this compares only types, marks and errors.
      string_calls("base64gzip", short_text, 100),
      // iconv and Go have different tables for some character sets.
      {"textencodebase64", text_to_encode, 8},
      {"textdecodebase64", text_to_decode, 8}};
  if (TerraformJudge::target().product == tfpp::grammar::Product::opentofu) {
    makers.push_back(string_calls("urldecode", random_query));
    // A damaged header may have reserved flags, which zlib does not read.
    makers.push_back(string_calls("base64gunzip", random_gzip, 1));
  }
  test_random_calls(makers, {{"text", "e\u0301\r\n"}, {"binary", "\xFF\xFE\x01"}, {"empty", ""}});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace encodings_conformance_tests
