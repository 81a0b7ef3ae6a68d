// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/text/json_string.hpp>

#include <boost/test/unit_test.hpp>

#include <cstddef>
#include <string_view>

namespace json_string_tests {

using tfpp::detail::decode_json_string;
using tfpp::detail::offset_in_json_string;
using tfpp::detail::StringError;

BOOST_AUTO_TEST_SUITE(json_string)

BOOST_AUTO_TEST_CASE(decodes_escapes_and_surrogate_pairs) {
  const std::string_view escapes = R"("\"\\\/\b\f\n\r\t")";
  BOOST_TEST(decode_json_string(escapes) == "\"\\/\b\f\n\r\t");
  BOOST_TEST(decode_json_string("\"a\\u00e9\\u20AC\\ud83d\\uDE00é\"") == "aé€\U0001F600é");
}

BOOST_AUTO_TEST_CASE(decodes_invalid_unicode_as_replacement_characters) {
  BOOST_TEST(decode_json_string("\"\xff\\ud800\\n\\udc00\\ud800\"") ==
             "\ufffd\ufffd\n\ufffd\ufffd");
}

BOOST_AUTO_TEST_CASE(locates_each_kind_of_error) {
  const auto finds = [](std::string_view lexeme, StringError error, std::size_t at) {
    const tfpp::detail::StringSpelling found = tfpp::detail::check_json_string(lexeme);
    return found.error == error && found.at == at;
  };
  BOOST_TEST(finds("\"a\" ", StringError::none, 3));
  BOOST_TEST(finds("\"a\" b", StringError::text_after_quote, 4));
  BOOST_TEST(finds("\"a\t\"", StringError::control_character, 2));
  BOOST_TEST(finds("\"\\q\"", StringError::unknown_escape, 2));
  BOOST_TEST(finds("\"\\u12g\"", StringError::short_unicode_escape, 5));
  for (const std::string_view cut : {"\"a", "\"\\", "\"\\u12"})
    BOOST_TEST(finds(cut, StringError::unclosed, cut.size()));
}

BOOST_AUTO_TEST_CASE(maps_decoded_offsets_to_source_offsets) {
  const std::string_view quoted = "\"\\n\\u00e9\\ud83d\\ude00\xffz\"";
  BOOST_TEST(offset_in_json_string(quoted, 0) == 1U);
  BOOST_TEST(offset_in_json_string(quoted, 1) == 3U);
  BOOST_TEST(offset_in_json_string(quoted, 3) == 9U);
  BOOST_TEST(offset_in_json_string(quoted, 7) == 21U);
  BOOST_TEST(offset_in_json_string(quoted, 10) == 22U);
  BOOST_TEST(offset_in_json_string(quoted, 99) == 23U);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace json_string_tests
