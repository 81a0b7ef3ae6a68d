// SPDX-License-Identifier: BSL-1.0
#include "support/call_cases.hpp"
#include "support/linked_libraries.hpp"
#include <tfpp/impl/base/text/byte_encodings.hpp>
#include <tfpp/impl/features/functions/linked/charsets.hpp>
#include <tfpp/impl/features/functions/linked/compression.hpp>

#include <boost/test/unit_test.hpp>

#include <string>

namespace encoding_function_tests {

using namespace tfpp_test;

BOOST_AUTO_TEST_SUITE(encoding_functions)

BOOST_AUTO_TEST_CASE(base64_needs_padding_and_skips_line_breaks) {
  test_texts("base64encode(x)", {{"", R"("")"}, {"a", R"("YQ==")"}, {"é?>~", R"("w6k/Pn4=")"}});
  test_texts("base64decode(x)", {{"w6k/\r\nPn4=\n", R"("é?>~")"}, {"YR==", R"("a")"}});
  for (const char* text : {"YQ", "YQ=", "YQ===", "Y===", "YQ==YQ==", "YQ ==", "/w=="})
    BOOST_TEST(result_with("base64decode(x)", text) == call_error, text);
  test_texts("filebase64(x)", {{"a.txt", R"("YWJj")"}, {"b", argument_error}});
}

BOOST_AUTO_TEST_CASE(url_functions_use_the_encoding_of_queries) {
  test_texts("urlencode(x)", {{"a1 -_.~/é+", R"("a1+-_.~%2F%C3%A9%2B")"}});
  test_texts("urldecode(x)", {{"a+%2f%C3%A9", R"("a /é")"},
                              {"%", call_error},
                              {"%2", call_error},
                              {"%2g", call_error},
                              {"%ff", "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(unicode_and_ascii_need_no_library) {
  const Unlinked<tfpp::detail::CharsetLibrary> charsets;
  const Unlinked<tfpp::detail::CompressionLibrary> compression;
  test_cases({{R"(textencodebase64("a😀", " UTF-16le "))", R"("YQA92ADe")"},
              {R"(textencodebase64("a", "UTF-16"))", R"("/v8AYQ==")"},
              {R"(textencodebase64("é", "latin1"))", R"("6Q==")"},
              {R"(textencodebase64("a", "GBK"))", R"("YQ==")"},
              {R"(textdecodebase64("//5hAD3YAN4=", "UTF-16"))", R"("a😀")"},
              {R"(textdecodebase64("/v8AYQ==", "UTF-16BE"))", "\"\ufeffa\""},
              {R"(textdecodebase64("6Q==", "latin1"))", R"("é")"},
              {R"(textencodebase64("€", "latin1"))", argument_error},
              {R"(textencodebase64("é", "us-ascii"))", argument_error},
              {R"(textencodebase64("a", "utf8"))", argument_error},
              {R"(textdecodebase64("6Q==", "UTF-8"))", argument_error},
              {R"(textdecodebase64("6Q==", "UTF-16"))", argument_error},
              {R"(textdecodebase64("6", "UTF-8"))", argument_error},
              {R"(textencodebase64("a", "ISO-2022-JP"))", "unknown(string)"},
              {R"(textencodebase64("日", "Big5"))", "unknown(string)"},
              {R"(textencodebase64("a", "latİn1"))", "unknown(string)"}});
  test_lacking({{R"(textencodebase64("é", "windows-1252"))", "textencodebase64"},
                {R"(base64gunzip(""))", "base64gunzip"}});
}

BOOST_AUTO_TEST_CASE(other_character_sets_use_iconv, *needs_linked_libraries()) {
  test_cases({{R"(textencodebase64("€", "windows-1252"))", R"("gA==")"},
              {R"(textdecodebase64("k/qWew==", "Shift_JIS"))", R"("日本")"},
              {R"(textencodebase64("日", "windows-1252"))", argument_error},
              {R"(textdecodebase64("gA==", "ISO-8859-2"))", argument_error},
              {R"(textencodebase64("丨", "EUC-JP"))", "unknown(string)"},
              {R"(textencodebase64("€", "GBK"))", "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(base64gzip_is_always_unknown) {
  test_texts("base64gzip(x)", {{"test", "unknown(string)"},
                               {"", "unknown(string)"},
                               {repeated("a", 100), "unknown(string)"}});
}

BOOST_AUTO_TEST_CASE(base64gunzip_reads_all_members_up_to_a_limit, *needs_linked_libraries()) {
  using tfpp::detail::text::from_base64;
  const std::string test = from_base64("H4sIAAAAAAAA/ypJLS4BAAAA//8BAAD//wx+f9gEAAAA").value();
  const auto unpacked = [](const std::string& bytes) {
    return result_with("base64gunzip(x)", tfpp::detail::text::to_base64(bytes));
  };
  const auto with_flags = [&](char flags, const std::string& fields) {
    return unpacked(test.substr(0, 3) + flags + test.substr(4, 6) + fields + test.substr(10));
  };
  BOOST_TEST(unpacked(test + test) == R"("testtest")");
  for (const std::string& bytes : {std::string(), test + "x", test.substr(0, 30)})
    BOOST_TEST(unpacked(bytes) == call_error);
  BOOST_TEST(result_with("base64gunzip(x)", "!") == call_error);
  BOOST_TEST(with_flags('\x08', repeated("a", 511) + '\0') == R"("test")");
  BOOST_TEST(with_flags('\x08', repeated("a", 512) + '\0') == call_error);
  BOOST_TEST(with_flags('\x20', "") == "unknown(string)");
  const std::string letters =
      from_base64("H4sIAAAAAAACA+3BMQEAAADCoKzrX8IaHkABAAAAAAAAAAAAAAAAAAAAAAAA8GAxh73KIE4AAA==")
          .value();
  BOOST_TEST(result_with("length(base64gunzip(x))", tfpp::detail::text::to_base64(letters)) ==
             "20000");
  CallScope scope;
  scope.text = tfpp::detail::text::to_base64(repeated(letters, 100));
  BOOST_TEST(exhausts(scope, "base64gunzip(x)", 10'000));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace encoding_function_tests
