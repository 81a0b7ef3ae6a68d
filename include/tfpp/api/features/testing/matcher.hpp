// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/access.hpp>
#include <tfpp/type.hpp>
#include <tfpp/value.hpp>

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {

namespace testing {

class Expectation;
struct MemberMatcher;

}  // namespace testing

namespace detail {

class MatchRecord;
class MatcherRule;
class TestedValue;
struct Shape;
struct Unfit;
enum class Wanted : std::uint8_t;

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
    requires(!std::derived_from<T, Matcher> && !std::derived_from<T, Expr> &&
             !std::same_as<T, Type> && !std::same_as<T, KnownType> &&
             !requires(const T& t) { t.use_count(); })
  Matcher(const T& value) : Matcher(of_value(value)) {}
  Matcher(const Expr& expression) : Matcher(of_value(expression)) {}
  /// Matches a type constraint: `with("type", types::string)`.
  template <class T>
    requires(std::same_as<T, Type> || std::same_as<T, KnownType>)
  Matcher(const T& type) : Matcher(of_value(Type(type).text())) {}
  Matcher(std::initializer_list<MemberMatcher> members);
  /// Rejects, at compile time, braces that do not form an object.
  template <class T = detail::NotAMember>
  Matcher(std::initializer_list<detail::NotAMember> /*parts*/) {
    detail::reject_braces<T>();
  }
  // NOLINTEND(google-explicit-constructor)
  /// @cond
  // Explicit, so that `{.name = x}` is an error; see designators.hpp.
  explicit Matcher(std::nullptr_t value) : Matcher(of_value(value)) {}
  explicit Matcher(const char* value) : Matcher(of_value(value)) {}
  explicit Matcher(bool value) : Matcher(of_value(value)) {}
  explicit Matcher(int value) : Matcher(of_value(value)) {}
  explicit Matcher(unsigned value) : Matcher(of_value(value)) {}
  explicit Matcher(long value) : Matcher(of_value(value)) {}
  explicit Matcher(unsigned long value) : Matcher(of_value(value)) {}
  explicit Matcher(double value) : Matcher(of_value(value)) {}
  explicit Matcher(const std::string& value) : Matcher(of_value(value)) {}
  explicit Matcher(std::string_view value) : Matcher(of_value(value)) {}
  explicit Matcher(const Expr&& value) : Matcher(of_value(value)) {}
  explicit Matcher(const Object& value) : Matcher(of_value(value)) {}
  explicit Matcher(const List<0>& value) : Matcher(of_value(value)) {}
  /// @endcond
  Matcher(const Matcher& other);
  Matcher(Matcher&& other) noexcept;
  Matcher& operator=(const Matcher& other);
  Matcher& operator=(Matcher&& other) noexcept;
  ~Matcher();

  /// @private Wraps an implementation.
  explicit Matcher(std::shared_ptr<const detail::MatcherRule> rule) : rule_(std::move(rule)) {}

  /// Returns why the matcher is invalid (a malformed pattern, for example), or an empty string.
  [[nodiscard]] const std::string& error() const noexcept TFPP_LIFETIMEBOUND { return error_; }
  /// Describes the expected value for failure messages.
  [[nodiscard]] std::string description() const;

 private:
  friend struct detail::Access;

  /// Adds the mismatches at `place` to `record`.
  void match(const detail::TestedValue& place, detail::MatchRecord& record) const;
  /// Returns the implementation. It is null in a matcher that is invalid.
  [[nodiscard]] const detail::MatcherRule* rule() const noexcept;
  /// Returns the kind of value that it asks about.
  [[nodiscard]] detail::Wanted wanted() const;
  /// Returns why no value of this shape can be tested with it.
  [[nodiscard]] detail::Unfit misfit(const detail::Shape& shape) const;
  /// Marks this matcher as invalid if `part` is invalid.
  Matcher& inherit_error(const Matcher& part) TFPP_LIFETIMEBOUND;
  /// Creates a matcher that always fails with `error`.
  Matcher(std::nullptr_t /*rule*/, std::string error) : error_(std::move(error)) {}

  static Matcher of_value(const ValueView& value);
  template <std::same_as<Expectation> T>
  static Matcher of_value(const T& /*expectation*/) {
    static_assert(detail::is_value<T>,
                  "with(...) and without(...) apply to a whole block; inside a matcher, write "
                  "superset({{\"name\", value}})");
    return of_value(nullptr);
  }

  std::shared_ptr<const detail::MatcherRule> rule_;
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

namespace detail {

/// Returns a matcher that always fails with `error`.
inline testing::Matcher invalid_matcher(std::string error) {
  return Access::make<testing::Matcher>(nullptr, std::move(error));
}

}  // namespace detail
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/matcher.ipp>
#endif
