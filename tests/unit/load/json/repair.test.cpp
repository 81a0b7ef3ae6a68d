// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/load/json/repair.hpp>

#include <boost/json/parse.hpp>
#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace json_repair_tests {

using namespace std::string_view_literals;
using tfpp::detail::repair_json_text;

BOOST_AUTO_TEST_SUITE(json_repair)

BOOST_AUTO_TEST_CASE(leaves_valid_text_unchanged) {
  for (const std::string_view text :
       {""sv, "{}"sv, R"({"é漢😀":"\ud83d\ude00\u00e9\\ud800\"","b":[1,null]})"sv, "\"a"sv,
        R"("\u12)"sv, R"("\ud8)"sv, R"("\)"sv, "\xff outside \xc3"sv, R"("a" \ud800)"sv}) {
    BOOST_TEST(repair_json_text(text) == text);
  }
}

BOOST_AUTO_TEST_CASE(replaces_bytes_that_are_not_utf8) {
  BOOST_TEST(repair_json_text("{\"\xe9t\xe9\":\"\xe2\x82\"} \xff") ==
             "{\"\ufffdt\ufffd\":\"\ufffd\ufffd\"} \xff");
  // Like Go, replace each byte of a surrogate, an overlong form or an out-of-range code point.
  BOOST_TEST(repair_json_text("\"\xed\xa0\x80|\xc0\xaf|\xf5\x80\x80\x80\"") ==
             "\"\ufffd\ufffd\ufffd|\ufffd\ufffd|\ufffd\ufffd\ufffd\ufffd\"");
  BOOST_TEST(repair_json_text("\"\\\xe9\"") == "\"\\\xe9\"");
}

BOOST_AUTO_TEST_CASE(replaces_unpaired_surrogates) {
  BOOST_TEST(repair_json_text(R"("a\ud800b")") == R"("a\ufffdb")");
  BOOST_TEST(repair_json_text(R"("\uDC00\uD800")") == R"("\ufffd\ufffd")");
  BOOST_TEST(repair_json_text(R"("\ud800\ud83d\ude00")") == R"("\ufffd\ud83d\ude00")");
  BOOST_TEST(repair_json_text(R"("\ud800\u0041\udbff\n")") == R"("\ufffd\u0041\ufffd\n")");
  BOOST_TEST(repair_json_text(R"("\\ud800\ud800")") == R"("\\ud800\ufffd")");
  BOOST_TEST(repair_json_text(R"("\ud800)") == R"("\ufffd)");
}

BOOST_AUTO_TEST_CASE(produces_text_that_boost_json_accepts) {
  boost::system::error_code error;
  boost::json::parse("[\"\xe9\\ud800\"]", error);
  BOOST_TEST(error.failed());
  BOOST_TEST(boost::json::parse(repair_json_text("[\"\xe9\\ud800\"]")).at(0).as_string() ==
             "\ufffd\ufffd");
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace json_repair_tests
