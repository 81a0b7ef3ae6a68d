// SPDX-License-Identifier: BSL-1.0
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/tfpp.hpp>

#include <boost/test/unit_test.hpp>

#include <string>
#include <string_view>

namespace text_printable_tests {

using namespace std::string_view_literals;
using tfpp::detail::text::printable;

BOOST_AUTO_TEST_SUITE(text_printable)

BOOST_AUTO_TEST_CASE(keeps_ordinary_text) { BOOST_TEST(printable("a \\ \"ë\"") == "a \\ \"ë\""); }

BOOST_AUTO_TEST_CASE(escapes_control_characters_and_invalid_bytes) {
  BOOST_TEST(printable("\x1B[2J\n\r\t\0\x7F"sv) == R"(\u001b[2J\n\r\t\u0000\u007f)");
  BOOST_TEST(printable("\xC2\x9B\xE2\x80\xA8\xE9") == R"(\u009b\u2028\xe9)");
}

BOOST_AUTO_TEST_CASE(errors_escape_the_input_that_they_quote) {
  const std::string name = "a\x1B[2J\n::error::x";
  const auto is_escaped = [](const tfpp::Error& error) {
    const std::string message = error.what();
    return message.contains(R"(a\u001b[2J\n)") && printable(message) == message;
  };
  BOOST_CHECK_EXCEPTION(tfpp::Resource("a", name), tfpp::Error, is_escaped);
  BOOST_CHECK_EXCEPTION(static_cast<void>(tfpp::Lifecycle().set(name, 1)), tfpp::Error, is_escaped);
  BOOST_CHECK_EXCEPTION(static_cast<void>(tfpp::var(name)), tfpp::Error, is_escaped);
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace text_printable_tests
