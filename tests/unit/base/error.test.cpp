// SPDX-License-Identifier: BSL-1.0
#include <tfpp/error.hpp>

#include <boost/test/unit_test.hpp>

#include <source_location>
#include <stdexcept>
#include <string>
#include <type_traits>

namespace error_tests {

BOOST_AUTO_TEST_SUITE(error)

BOOST_AUTO_TEST_CASE(is_a_runtime_error_with_the_message) {
  static_assert(std::is_base_of_v<std::runtime_error, tfpp::Error>);
  BOOST_TEST(std::string(tfpp::Error("what").what()) == "what");
}

BOOST_AUTO_TEST_CASE(formats_locations_without_directories) {
  const auto where = std::source_location::current();
  BOOST_TEST(tfpp::detail::to_text(where) == "error.test.cpp:" + std::to_string(where.line()));
  BOOST_TEST(tfpp::detail::to_text(std::source_location()) == "<loaded file>");
}

BOOST_AUTO_TEST_CASE(escapes_control_characters_but_keeps_its_layout) {
  const auto what = [](const std::string& text) { return std::string(tfpp::Error(text).what()); };
  BOOST_TEST(what("a\x1b[2J\r\xff\n\tb") == "a\\u001b[2J\\r\\xff\n\tb");
  BOOST_TEST(what(std::string("a\0b", 3)) == "a\\u0000b");
  BOOST_TEST(what("a\n  ::error::b") == "a\n  \\u003a:error::b");
  BOOST_TEST(what(what("\x1b\n::b")) == what("\x1b\n::b"));
}

BOOST_AUTO_TEST_SUITE_END()

}  // namespace error_tests
