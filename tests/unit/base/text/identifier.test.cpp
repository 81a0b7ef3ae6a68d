// SPDX-License-Identifier: BSL-1.0
#include "support/hostile_text.hpp"
#include <tfpp/impl/base/text/identifier.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>

namespace text_identifier_tests {

using namespace tfpp::detail::text;

void check_all(bool (*holds)(std::string_view), bool expected,
               std::initializer_list<std::string_view> texts) {
  for (const std::string_view text : texts)
    BOOST_TEST(holds(text) == expected,
               '"' << text << "\" is " << (expected ? "rejected" : "taken"));
}

bool identifier(std::string_view text) { return is_identifier(text); }
/// Calls `is_short_dotted_name` with the padding that it requires.
bool dotted_name(std::string_view text) {
  std::string padded(text);
  padded.append(16, 'a');
  return is_short_dotted_name(std::string_view(padded).substr(0, text.size()));
}

/// A reference implementation of `is_short_dotted_name` that checks one name at a time.
bool is_dotted_name(std::string_view text) {
  while (true) {
    const std::size_t length = identifier_length(text);
    if (length == 0) return false;
    if (length == text.size()) return true;
    if (text[length] != '.') return false;
    text.remove_prefix(length + 1);
  }
}

bool local_name(std::string_view text) { return is_provider_local_name(text); }

BOOST_AUTO_TEST_SUITE(text_identifier)

BOOST_AUTO_TEST_SUITE(identifiers)

BOOST_AUTO_TEST_CASE(recognizes_ascii_identifiers) {
  check_all(identifier, true,
            {"a", "Z", "_", "_1", "a-b", "a-", "a--b", "for", "null", "true", "x9"});
  check_all(identifier, false,
            {"", "1", "9a", "-", "-a", "a b", " a", "a ", "a.b", "a\n", "a$", "a{", "\"a\"", "a/b",
             "a:b", "@"});
  BOOST_TEST(!is_identifier(std::string_view("a\0", 2)));
}

BOOST_AUTO_TEST_CASE(recognizes_identifiers_in_other_scripts) {
  check_all(identifier, true,
            {"é", "ñandú", "日本語", "имя", "a٣", "e\u0301", "ⅷ", "℘", "\U00010400"});
  check_all(identifier, false,
            {"٣a",              // starts with a digit
             "\u0301a",         // starts with a combining mark
             "a\u200d", "a😀",  // a joiner, an emoji
             "a\u00a0", "\ufeffa", "a\u2028", "a·b€"});
}

BOOST_AUTO_TEST_CASE(rejects_invalid_utf8) {
  check_all(identifier, false, {"\xFF", "a\xFF", "a\xC3", "\xED\xA0\x80"});
}

BOOST_AUTO_TEST_CASE(classifies_every_ascii_character) {
  for (int c = 0; c < 0x80; ++c) {
    const bool letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
    const bool later = letter || (c >= '0' && c <= '9') || c == '-';
    const auto code = static_cast<std::uint32_t>(c);
    BOOST_TEST(starts_identifier(code) == letter);
    BOOST_TEST(continues_identifier(code) == later);
    const std::string text = {'a', static_cast<char>(c)};
    BOOST_TEST(is_identifier(text) == later);
  }
}

BOOST_AUTO_TEST_CASE(every_start_character_can_also_continue) {
  for (std::uint32_t code = 0; code <= 0x10FFFF; ++code) {
    if (starts_identifier(code) && !continues_identifier(code))
      BOOST_ERROR("U+" << std::hex << code);
  }
}

BOOST_AUTO_TEST_CASE(measures_the_leading_identifier) {
  BOOST_TEST(identifier_length("") == 0U);
  BOOST_TEST(identifier_length("1a") == 0U);
  BOOST_TEST(identifier_length("a.b") == 1U);
  BOOST_TEST(identifier_length("a-b c") == 3U);
  BOOST_TEST(identifier_length("日本[0]") == 6U);
  BOOST_TEST(identifier_length("ab\xFF") == 2U);
}

BOOST_AUTO_TEST_CASE(the_fast_paths_look_at_every_byte) {
  int differences = 0;
  for (std::size_t size = 1; size <= 9; ++size) {
    for (std::size_t i = 0; i < size * 256; ++i) {
      std::string name(size, 'a');
      name[i / 256] = static_cast<char>(i % 256);
      differences += tfpp::detail::text::is_identifier(name) !=
                             (tfpp::detail::text::identifier_length(name) == size)
                         ? 1
                         : 0;
    }
  }
  BOOST_TEST(differences == 0);
}

BOOST_AUTO_TEST_SUITE_END()

#ifdef TFPP_HAS_VECTORS
BOOST_AUTO_TEST_CASE(recognizes_short_dotted_names) {
  check_all(dotted_name, true,
            {"a", "a.b", "_.x-1", "aws_vpc.main.id", "a234567890123456", "a234567890123456.b",
             "a23456789012345.b", "a2345678901234567890123456789012"});
  check_all(
      dotted_name, false,
      {"", ".", "a.", ".a", "a..b", "1", "a.1", "a.-b", "a b", "a[0]", "a.b ", "a23456789012345.",
       "a234567890123456.", "a23456789012345.1", "a234567890123456789012345678901.", "\u00e9"});
  // Longer names are left to the slow path.
  check_all(dotted_name, false, {"a23456789012345678901234567890123"});
}

BOOST_AUTO_TEST_CASE(dotted_names_agree_with_checking_each_name, *tfpp_test::random_test()) {
  tfpp_test::Random random(10);
  BOOST_TEST_INFO_SCOPE("TFPP_TEST_SEED=" << tfpp_test::test_seed());
  const auto below = [&](std::size_t end) { return random.between<std::size_t>(0, end - 1); };
  constexpr std::string_view usual = "abz_AZ";
  constexpr std::string_view any = "ab_Z09-. [{}$%@`/:\x7f\xc3";
  std::size_t names = 0;
  for (int round = 0; round < 20000; ++round) {
    std::string text;
    for (std::size_t size = below(33); text.size() < size;) {
      const bool is_first = text.empty() || text.back() == '.';
      text += is_first || below(3) != 0 ? usual[below(usual.size())] : below(4) == 0 ? '.' : '-';
    }
    if (!text.empty() && below(2) == 0) text[below(text.size())] = any[below(any.size())];
    names += is_dotted_name(text) ? 1U : 0U;
    BOOST_REQUIRE_MESSAGE(dotted_name(text) == is_dotted_name(text), text);
  }
  BOOST_TEST(names > 1000U);
}
#endif

BOOST_AUTO_TEST_CASE(recognizes_provider_local_names) {
  check_all(local_name, true, {"aws", "a", "9", "azure-rm", "null2", "a-1-b", "é"});
  check_all(local_name, false,
            {"", "AWS", "aWs", "-a", "a-", "a--b", "a_b", "a.b", "a b", "-", "\xFF", "a\xFF", "a/b",
             "\u00a0"});
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace text_identifier_tests
