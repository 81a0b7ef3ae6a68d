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
  /// @throws Error that starts with the message if the verdict is `undecided`.
  [[nodiscard]] explicit operator bool() const {
    if (undecided_) reject_condition();
    return passed_;
  }
  /// Returns the opposite, for `if (!verdict)` and `BOOST_TEST(!verdict)`. If the verdict is
  /// `undecided`, the condition throws and the assertion fails.
  template <class Self>
  [[nodiscard]] detail::NegatedVerdict operator!(this Self&& me);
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
  [[noreturn]] void reject_condition() const;

  bool passed_;
  std::string message_;
  bool undecided_ = false;
};

}  // namespace testing

namespace detail {

/// The result of `!verdict`. If the verdict cannot tell, it throws in a conversion to `bool`.
///
/// The exception is Boost.Test, which must report a failed assertion instead. It applies `!!` to a
/// const lvalue and converts the result implicitly, so only that sequence yields false.
class NegatedVerdict {
 public:
  /// How much of Boost.Test's sequence has happened.
  enum class Negations : unsigned char { other, first, both };

  template <class Operand>
  static constexpr bool is_const_lvalue =
      std::is_lvalue_reference_v<Operand> && std::is_const_v<std::remove_reference_t<Operand>>;

  /// @param wants_pass whether it is true for a verdict that has passed
  NegatedVerdict(testing::Verdict verdict, bool wants_pass, Negations negations) noexcept
      : verdict_(std::move(verdict)), wants_pass_(wants_pass), negations_(negations) {}

  template <class Self>
  [[nodiscard]] NegatedVerdict operator!(this Self&& me) {
    Negations next = is_const_lvalue<Self> ? Negations::first : Negations::other;
    if (!std::is_reference_v<Self> && me.negations_ == Negations::first) next = Negations::both;
    return {me.verdict_, !me.wants_pass_, next};
  }

  // NOLINTBEGIN(google-explicit-constructor): `!` must give a bool, and EXPECT_FALSE a result.
  operator bool() const& { return in_condition(); }
  operator bool() const&& { return negations_ == Negations::both ? holds() : in_condition(); }
  explicit operator bool() && { return in_condition(); }

  template <AssertionResult T>
  operator T() const {
    T result(holds());
    result << verdict_.message();
    return result;
  }
  // NOLINTEND(google-explicit-constructor)

  template <TextStream Stream>
  friend Stream& operator<<(Stream& stream, const NegatedVerdict& negated) {
    return write_text(stream, negated.verdict_.message());
  }

 private:
  [[nodiscard]] bool in_condition() const { return static_cast<bool>(verdict_) == wants_pass_; }
  [[nodiscard]] bool holds() const { return !verdict_.undecided() && in_condition(); }

  testing::Verdict verdict_;
  bool wants_pass_;
  Negations negations_;
};

}  // namespace detail

template <class Self>
detail::NegatedVerdict testing::Verdict::operator!(this Self&& me) {
  using Negated = detail::NegatedVerdict;
  return {me, false,
          Negated::is_const_lvalue<Self> ? Negated::Negations::first : Negated::Negations::other};
}

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/verdict.ipp>
#endif
