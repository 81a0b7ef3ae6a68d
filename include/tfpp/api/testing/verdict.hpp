// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text_stream.hpp>

#include <concepts>
#include <string>

namespace tfpp {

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
/// Each framework prints the message on failure. A predicate that cannot tell fails, and is
/// `undecided`. So `!` means "did not pass": to assert that a block is absent, use `none(...)`.
class [[nodiscard]] Verdict {
 public:
  /// Creates a verdict that has `passed` or not, with `message` as its explanation.
  Verdict(bool passed, std::string message);  // NOLINT(performance-unnecessary-value-param)
  /// Creates the verdict of a predicate that cannot tell, with `message` as the reason.
  static Verdict cannot_tell(std::string message);

  /// Returns true if the predicate passed.
  [[nodiscard]] explicit operator bool() const noexcept { return passed_; }
  /// Returns true if the predicate failed because it cannot tell: a value is unknown, something was
  /// left out or did not load, or an expectation is invalid.
  [[nodiscard]] bool undecided() const noexcept { return undecided_; }
  /// Returns the explanation. It can span several lines and has no trailing newline.
  [[nodiscard]] const std::string& message() const noexcept TFPP_LIFETIMEBOUND { return message_; }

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
  bool undecided_ = false;
};

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/check/testing/verdict.ipp>
#endif
