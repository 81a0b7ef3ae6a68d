// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/output.hpp>

#include <concepts>
#include <string>
#include <utility>

namespace tfpp {
inline namespace v1 {

namespace detail {

/// Detects GoogleTest's `::testing::AssertionResult` without including its header.
template <class T>
concept AssertionResult = std::constructible_from<T, bool> &&
    requires(T result, const std::string& text) {
  { result << text } -> std::same_as<T&>;
  result.failure_message();
};

}  // namespace detail

namespace testing {

/// The result of a test predicate: pass or fail, with an explanation.
///
///     BOOST_TEST(has_resource(doc, "aws_vpc"));       Boost.Test
///     EXPECT_TRUE(has_resource(doc, "aws_vpc"));      GoogleTest
///     CHECK(has_resource(doc, "aws_vpc"));            Catch2
///     if (const auto found = has_resource(doc, "aws_vpc"); !found) std::cerr << found;
///
/// Each framework prints the message on failure. To assert that a block is absent, use `none(...)`
/// instead of `!`, which drops the message and is also true for a subject that fails to load.
class [[nodiscard]] Verdict {
 public:
  /// Creates a verdict that has `passed` or not, with `message` as its explanation.
  Verdict(bool passed, std::string message) : passed_(passed), message_(std::move(message)) {}

  /// Returns true if the predicate passed.
  [[nodiscard]] explicit operator bool() const noexcept { return passed_; }
  /// Returns the explanation. It can span several lines and has no trailing newline.
  [[nodiscard]] const std::string& message() const noexcept { return message_; }

  /// Converts to the result type of a test framework, such as GoogleTest's, and keeps the message.
  template <detail::AssertionResult T>
  operator T() const {  // NOLINT(google-explicit-constructor): required by EXPECT_TRUE
    T result(passed_);
    result << message_;
    return result;
  }

  /// Prints `message()`.
  template <detail::TextStream Stream>
  friend Stream& operator<<(Stream& stream, const Verdict& verdict) {
    return detail::write_text(stream, verdict.message_);
  }

 private:
  bool passed_;
  std::string message_;
};

}  // namespace testing
}  // namespace v1
}  // namespace tfpp

#ifdef TFPP_API_0_1
#include <tfpp/compat/testing_namespace.hpp>
#endif
