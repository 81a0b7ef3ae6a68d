// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/text_stream.hpp>

#include <concepts>
#include <string>
#include <type_traits>
#include <utility>

namespace tfpp {

namespace detail {

/// Detects GoogleTest's `::testing::AssertionResult` without including its header.
template <class T>
concept AssertionResult =
    std::constructible_from<T, bool> && requires(T result, const std::string& text) {
      { result << text } -> std::same_as<T&>;
      result.failure_message();
    };

class NegatedVerdict;

}  // namespace detail

namespace testing {

/// The result of a test predicate: pass or fail, with an explanation.
///
///     BOOST_TEST(has_resource(doc, "aws_vpc"));       Boost.Test
///     EXPECT_TRUE(has_resource(doc, "aws_vpc"));      GoogleTest
///     CHECK(has_resource(doc, "aws_vpc"));            Catch2
///     if (const auto found = has_resource(doc, "aws_vpc"); !found) std::cerr << found;
///
/// Each framework prints the message on failure. A predicate that cannot tell is `undecided`, and
/// is neither true nor false: an assertion of it or of `!verdict` fails, and a condition throws.
class [[nodiscard]] Verdict {
 public:
  /// Creates a verdict that has `passed` or not, with `message` as its explanation.
  Verdict(bool passed, std::string message);  // NOLINT(performance-unnecessary-value-param)
  /// Creates the verdict of a predicate that cannot tell, with `message` as the reason.
  static Verdict cannot_tell(std::string message);

  /// Returns true if the predicate passed, and false if it failed or cannot tell.
  [[nodiscard]] bool passed() const noexcept { return passed_; }
  /// Returns `passed()`.
  /// @throws Error with the message if the verdict is `undecided`.
  [[nodiscard]] explicit operator bool() const {
    if (undecided_) throw Error(message_);
    return passed_;
  }
  /// Returns the opposite, for `if (!verdict)` and `BOOST_TEST(!verdict)`. If the verdict is
  /// `undecided`, the condition throws and the assertion fails.
  [[nodiscard]] detail::NegatedVerdict operator!() const;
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

namespace detail {

/// The result of `!verdict`. Boost.Test applies `!!` to the value of each assertion, so the number
/// of negations tells `BOOST_TEST(!verdict)`, which has three, from `if (!verdict)`.
class NegatedVerdict {
 public:
  explicit NegatedVerdict(testing::Verdict verdict, unsigned negations = 1) noexcept
      : verdict_(std::move(verdict)), negations_(negations) {}

  template <class Self>
  [[nodiscard]] NegatedVerdict operator!(this Self&& me) {
    NegatedVerdict next(me.verdict_, me.negations_ + 1);
    // The two negations of `BOOST_TEST(verdict)` have no variable between them.
    next.is_condition_ = me.negations_ == 1 && std::is_reference_v<Self>;
    return next;
  }

  operator bool() const {  // NOLINT(google-explicit-constructor): `!` must give a bool
    if (is_condition_) return static_cast<bool>(verdict_) == (negations_ == 2);
    return !verdict_.undecided() && verdict_.passed() == (negations_ % 2 == 0);
  }

  template <AssertionResult T>
  operator T() const {  // NOLINT(google-explicit-constructor): required by EXPECT_FALSE
    T result(static_cast<bool>(!!*this));
    result << verdict_.message();
    return result;
  }

  template <TextStream Stream>
  friend Stream& operator<<(Stream& stream, const NegatedVerdict& negated) {
    return write_text(stream, negated.verdict_.message());
  }

 private:
  testing::Verdict verdict_;
  unsigned negations_;
  bool is_condition_ = negations_ == 1;
};

}  // namespace detail

inline detail::NegatedVerdict testing::Verdict::operator!() const {
  return detail::NegatedVerdict(*this);
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/verdict.ipp>
#endif
