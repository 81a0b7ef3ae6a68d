// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/text/encoding.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace text_encoding_tests {

using namespace std::string_view_literals;

std::string decoded(std::string_view bytes) {
  std::string storage;
  return std::string(tfpp::detail::text::as_utf8(bytes, storage));
}

BOOST_AUTO_TEST_SUITE(text_encoding)

BOOST_AUTO_TEST_CASE(leaves_utf8_alone_but_for_its_mark) {
  BOOST_TEST(decoded("").empty());
  BOOST_TEST(decoded("{\"ë\"}") == "{\"ë\"}");
  BOOST_TEST(decoded("\xEF\xBB\xBF{}") == "{}");
  BOOST_TEST(decoded("\0\0\0\0"sv) == "\0\0\0\0"sv);
}

BOOST_AUTO_TEST_CASE(decodes_utf16_in_both_orders_after_a_mark) {
  for (const std::string_view bytes :
       {"\xFF\xFE{\0\xEB\0\x3D\xD8\0\xDE"sv, "\xFE\xFF\0{\0\xEB\xD8\x3D\xDE\0"sv})
    BOOST_TEST(decoded(bytes) == "{ë\U0001F600");
}

BOOST_AUTO_TEST_CASE(does_not_guess_utf16_without_a_mark) {
  for (const std::string_view bytes : {"{\0}\0"sv, "\0{\0}"sv}) BOOST_TEST(decoded(bytes) == bytes);
}

BOOST_AUTO_TEST_CASE(keeps_broken_utf16_visible) {
  BOOST_TEST(decoded("\xFF\xFE\x3D\xD8{\0"sv) == "\xFF{");
  BOOST_TEST(decoded("\xFF\xFE{\0}"sv) == "{\xFF");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace text_encoding_tests
