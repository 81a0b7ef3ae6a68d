// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compat/macros.hpp>
#include <tfpp/impl/base/shared.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>

#include <concepts>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {

namespace testing {

struct MemberMatcher;

}  // namespace testing

namespace detail {

class MatchRecord;
class Place;

/// The immutable implementation of a `Matcher`, shared between its copies.
class MatcherRule {
 public:
  MatcherRule() = default;
  MatcherRule(const MatcherRule&) = delete;
  MatcherRule& operator=(const MatcherRule&) = delete;
  virtual ~MatcherRule() = default;

  /// Adds the mismatches at `place` to `record`. Called only if `place` exists.
  virtual void match(const Place& place, MatchRecord& record) const = 0;
  /// Describes the expected value for failure messages.
  [[nodiscard]] virtual std::string description() const = 0;
  /// Returns true if the rule expects the value to be absent.
  [[nodiscard]] virtual bool expects_nothing() const noexcept { return false; }
  /// Returns true if the rule asks only whether there is a value.
  [[nodiscard]] virtual bool ignores_value() const noexcept { return expects_nothing(); }
};

}  // namespace detail

namespace testing {

/// Describes an expected value. Any value converts to a matcher that matches equivalent values, as
/// defined by `==`. The members of a braced object can be matchers themselves:
///
///     with("ami", "ami-1")                                     // this string
///     with("ami", web.attr("ami"))                             // this expression
///     with("tags", {{"Name", regex("^web-")}, {"Size", 1}})    // exactly these members
///
/// See matchers.hpp for the other matchers.
class Matcher {
 public:
  // NOLINTBEGIN(google-explicit-constructor): implicit conversion is this type's purpose.
  template <class T>
  requires(!std::derived_from<T, Matcher> && !std::same_as<T, Type> &&
           !std::same_as<T, KnownType> && !requires(const T& t) { t.use_count(); })
      Matcher(const T& value)
      : Matcher(of_value(value)) {}
  /// Matches a type constraint: `with("type", types::string)`.
  template <class T>
  requires(std::same_as<T, Type> || std::same_as<T, KnownType>) Matcher(const T& type)
      : Matcher(of_value(Type(type).text())) {}
  Matcher(std::initializer_list<MemberMatcher> members);
  /// Rejects, at compile time, braces that do not form an object.
  template <class T = detail::NotAMember>
  Matcher(std::initializer_list<detail::NotAMember> /*parts*/) {
    detail::reject_braces<T>();
  }
  // NOLINTEND(google-explicit-constructor)

  /// Internal: wraps an implementation.
  explicit Matcher(detail::Shared<detail::MatcherRule> rule) : rule_(std::move(rule)) {}
  /// Internal: returns a matcher that always fails with `error`.
  static Matcher invalid(std::string error);

  /// Internal: the name in release 0.1.
  TFPP_DEPRECATED("error") const std::string& fault() const noexcept TFPP_LIFETIMEBOUND {
    return error();
  }
  /// Returns why the matcher is invalid (a malformed pattern, for example), or an empty string.
  [[nodiscard]] const std::string& error() const noexcept TFPP_LIFETIMEBOUND { return error_; }
  /// Describes the expected value for failure messages.
  [[nodiscard]] std::string description() const {
    return rule_ == nullptr ? error_ : rule_->description();
  }

  /// Internal: adds the mismatches at `place` to `record`.
  void match(const detail::Place& place, detail::MatchRecord& record) const;
  /// Internal: marks this matcher as invalid if `part` is invalid.
  Matcher& inherit_error(const Matcher& part) TFPP_LIFETIMEBOUND;

 private:
  static Matcher of_value(const ValueView& value);

  detail::Shared<detail::MatcherRule> rule_;
  std::string error_{};
};

/// A member of an object in braces.
///
///     with("tags", superset({{"Name", regex("^web-")}}))
struct MemberMatcher {
  /// Expects the value with the key `member` to satisfy `expected`.
  MemberMatcher(std::string_view member, Matcher expected)
      : name(member), matcher(std::move(expected)) {}

  std::string name;
  Matcher matcher;
};

}  // namespace testing
}  // namespace v1
}  // namespace tfpp

#ifdef TFPP_API_0_1
#include <tfpp/compat/testing_namespace.hpp>
#endif

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/check/testing/matcher.ipp>
#endif
