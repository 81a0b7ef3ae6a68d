// SPDX-License-Identifier: BSL-1.0
// Makes Boost.Test's cases and assertions cheaper to compile. It is part of the precompiled header;
// the tests have the same results and messages without it.
#pragma once

#include <boost/test/unit_test.hpp>

#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>
#include <type_traits>

namespace tfpp_test {

template <class T>
concept StringClass = std::same_as<std::remove_cvref_t<T>, std::string> ||
                      std::same_as<std::remove_cvref_t<T>, std::string_view>;

/// Notes the line that Boost.Test names if the test throws or crashes.
inline void pass_line(const char* file, std::size_t line) {
  boost::unit_test::unit_test_log.set_checkpoint(file, line);
}

/// Evaluates and reports the assertion whose source is `text`.
template <class Assertion>
void report_assertion(const Assertion& assertion, const char* text, const char* file,
                      std::size_t line, boost::test_tools::tt_detail::tool_level level) {
  namespace tools = boost::test_tools::tt_detail;
  tools::report_assertion(assertion.evaluate(), BOOST_TEST_LAZY_MSG(text), file, line, level,
                          tools::CHECK_BUILT_ASSERTION, 0);
}

}  // namespace tfpp_test

namespace boost::test_tools::assertion {

/// Passes the literal in `BOOST_TEST(text == "abc")` as a pointer. As an array, each new length
/// instantiates about twenty functions.
template <tfpp_test::StringClass Text>
auto operator==(value_expr<Text>&& text, const char* literal) {
  return text.operator==(+literal);
}

template <tfpp_test::StringClass Text>
auto operator!=(value_expr<Text>&& text, const char* literal) {
  return text.operator!=(+literal);
}

}  // namespace boost::test_tools::assertion

// Each case has five checkpoints, and each would build a string stream for its message.
#undef BOOST_TEST_CHECKPOINT
#define BOOST_TEST_CHECKPOINT(message) ::tfpp_test::pass_line(__FILE__, __LINE__)

// `BOOST_TEST(condition)` becomes two calls, without the temporaries of the report.
#undef BOOST_TEST_TOOL_ET_IMPL
#define BOOST_TEST_TOOL_ET_IMPL(condition, level)                                             \
  (::tfpp_test::pass_line(__FILE__, __LINE__),                                                \
   ::tfpp_test::report_assertion(BOOST_TEST_BUILD_ASSERTION(condition), #condition, __FILE__, \
                                 __LINE__, ::boost::test_tools::tt_detail::level))
