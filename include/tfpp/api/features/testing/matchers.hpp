// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/value_reader.hpp>
#include <tfpp/api/features/testing/matcher.hpp>

#include <concepts>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

/// Matchers for values. Plain values are matchers too; see `Matcher`. An invalid argument, such as
/// a malformed pattern, does not throw: any predicate that uses the matcher fails and explains why.
namespace tfpp {

namespace detail {

/// Wraps `matcher` to allow or forbid extra object members at any depth.
testing::Matcher scoped(const testing::Matcher& matcher, bool allows_more);
testing::Matcher exact_elements(std::initializer_list<testing::Matcher> elements);
testing::Matcher contained_elements(std::initializer_list<testing::Matcher> elements);
testing::Matcher contained_elements_in_order(std::initializer_list<testing::Matcher> elements);

/// Reads a value for `capture`. Returns the assignment to make if the whole match succeeds, or
/// nothing if the value does not convert.
using CaptureReader = std::function<std::function<void()>(const ValueReader&)>;

testing::Matcher capturing(CaptureReader read);

testing::Matcher any_alternative(std::initializer_list<testing::Matcher> alternatives);
testing::Matcher every_part(std::initializer_list<testing::Matcher> parts);

/// What the callable of `satisfies` says about a value.
enum class Answer : std::uint8_t { yes, no, open, does_not_convert };

/// @param kind the kind of the parameter if that is a bool, a number or a string, or else null
testing::Matcher asking(std::function<Answer(const ValueReader&)> ask, ValueKind kind,
                        std::string_view description);

template <class Result, class Parameter>
std::remove_cvref_t<Parameter> parameter_of(const std::function<Result(Parameter)>& function);

/// The integer and floating-point types, and `Number`.
template <class T>
concept NumberLike = (std::is_arithmetic_v<T> && !std::same_as<T, bool>) || std::same_as<T, Number>;

/// Matches a number that compares to `bound` as `relation` says: `<`, `<=`, `>` or `>=`.
testing::Matcher compared(std::string_view relation, const ValueView& bound);

}  // namespace detail

namespace testing {

/// Matches whatever is set. An argument of a resource, data source or provider is not set if it is
/// null. In a document, an expression cannot tell if the configuration itself can make it null.
///
///     with("ports", elements(80, anything()))
[[nodiscard]] Matcher anything();

/// Matches what is not set, whether a plan shows null, an empty list of blocks or nothing for it.
///
///     with("tags", superset({{"Owner", absent()}}))
[[nodiscard]] Matcher absent();

/// Matches exactly this string, never an expression. A plain string does the same; `literal` makes
/// the intent explicit.
///
///     with("user_data", literal("echo ${HOME}"))
[[nodiscard]] Matcher literal(std::string_view text);

/// Matches an expression given in native syntax, ignoring formatting.
///
///     with("count", expr_equal("var.n + 1"))
[[nodiscard]] Matcher expr_equal(std::string_view native);

/// Matches an object or block that has at least these members. Nested objects may also have extra
/// members.
///
///     with("tags", superset({{"Name", regex("^web-")}, {"Owner", absent()}}))
[[nodiscard]] inline Matcher superset(std::initializer_list<MemberMatcher> members) {
  return detail::scoped(Matcher(members), true);
}
template <std::convertible_to<Matcher> T>
[[nodiscard]] Matcher superset(const T& object) {
  return detail::scoped(Matcher(object), true);
}

/// Forbids extra members again inside a `superset`.
///
///     with("metadata", superset({{"labels", exactly({{"app", "web"}})}}))
[[nodiscard]] inline Matcher exactly(std::initializer_list<MemberMatcher> members) {
  return detail::scoped(Matcher(members), false);
}
template <std::convertible_to<Matcher> T>
[[nodiscard]] Matcher exactly(const T& value) {
  return detail::scoped(Matcher(value), false);
}

/// Matches a list, or nested blocks, with exactly the elements `first` and `more`, in this order.
/// For plain values, `List{...}` works too.
///
///     with("ebs_block_device", elements(superset({{"volume_size", 10}}), anything()))
template <std::convertible_to<Matcher>... More>
[[nodiscard]] Matcher elements(const Matcher& first, const More&... more) {
  return detail::exact_elements({first, Matcher(more)...});
}

/// Matches a list, or nested blocks, that includes the element `first` and each of `more`.
///
///     with("security_groups", contains("sg-1"))
template <std::convertible_to<Matcher>... More>
[[nodiscard]] Matcher contains(const Matcher& first, const More&... more) {
  return detail::contained_elements({first, Matcher(more)...});
}

/// Like `contains`, but `first` and `more` must appear in this order.
///
///     with("zones", contains_in_order("a", "c"))    // matches ["a", "b", "c"]
template <std::convertible_to<Matcher>... More>
[[nodiscard]] Matcher contains_in_order(const Matcher& first, const More&... more) {
  return detail::contained_elements_in_order({first, Matcher(more)...});
}

/// Matches a value that matches `element`, or a list that contains such a value. IAM policies allow
/// both spellings.
///
///     with("policy", json_text(superset({{"Statement", is_or_contains(allows_all)}})))
[[nodiscard]] Matcher is_or_contains(const Matcher& element);

/// Matches if `first` or any of `more` does. It is invalid if that holds for every value, as for
/// `one_of(not_("a"), not_("b"))`.
///
///     with("acl", one_of("public-read", "public-read-write"))
template <std::convertible_to<Matcher>... More>
[[nodiscard]] Matcher one_of(const Matcher& first, const More&... more) {
  return detail::any_alternative({first, Matcher(more)...});
}

/// Matches if `first` and each of `more` do. It is invalid if no value can, as for
/// `all_of("a", "b")`.
///
///     with("port", all_of(at_least(1024), not_(8080)))
template <std::convertible_to<Matcher>... More>
[[nodiscard]] Matcher all_of(const Matcher& first, const More&... more) {
  return detail::every_part({first, Matcher(more)...});
}

/// Matches if `matcher` certainly does not, which includes an argument that is not set.
///
///     with("acl", not_("public-read"))
[[nodiscard]] Matcher not_(const Matcher& matcher);

/// Matches a string that contains `part`.
///
///     with("user_data", substring("PASSWORD="))
[[nodiscard]] Matcher substring(std::string_view part);

/// Matches the source of a string or an expression in a document, in its template form.
///
///     with("name", source_text(substring("var.env")))    // matches "web-${var.env}"
[[nodiscard]] Matcher source_text(const Matcher& text);

/// @name Comparisons
/// They match a number, or a string that Terraform converts to one.
///
///     with("volume_size", at_most(100))
///
/// @{

/// Matches a number below `bound`.
template <detail::NumberLike N>
[[nodiscard]] Matcher less_than(const N& bound) {
  return detail::compared("<", bound);
}
/// Matches a number up to `bound`.
template <detail::NumberLike N>
[[nodiscard]] Matcher at_most(const N& bound) {
  return detail::compared("<=", bound);
}
/// Matches a number above `bound`.
template <detail::NumberLike N>
[[nodiscard]] Matcher greater_than(const N& bound) {
  return detail::compared(">", bound);
}
/// Matches `bound` or a greater number.
template <detail::NumberLike N>
[[nodiscard]] Matcher at_least(const N& bound) {
  return detail::compared(">=", bound);
}
/// @}

/// Matches a number within `tolerance` of `number`. Both must be finite, and `tolerance` must not
/// be negative.
///
///     with("threshold", close_to(0.8, 0.01))
[[nodiscard]] Matcher close_to(double number, double tolerance);

/// Matches a known value for which `test` returns true. `test` takes one parameter, of a type that
/// `ValueReader::as` can return. It returns `bool`, or `std::optional<bool>` if it may be unable to
/// tell. It is not called for null or for what is not set, which do not match. It must keep no
/// state, because a verdict may call it several times for one value.
///
///     with("port", satisfies([](int port) { return port % 2 == 0; }, "an even number"))
template <class F>
[[nodiscard]] Matcher satisfies(
    F test, std::string_view description = "a value that satisfies the callable") {
  static_assert(
      requires { detail::parameter_of(std::function(test)); },
      "satisfies takes a callable with one parameter of a definite type, such as [](int n) {...}");
  using Parameter = decltype(detail::parameter_of(std::function(test)));
  const auto ask = [test = std::move(test)](const ValueReader& reader) {
    const std::optional<Parameter> value = reader.try_as<Parameter>();
    if (!value) return detail::Answer::does_not_convert;
    const std::optional<bool> answer = test(*value);
    return !answer ? detail::Answer::open : *answer ? detail::Answer::yes : detail::Answer::no;
  };
  constexpr ValueKind kind = std::is_same_v<Parameter, bool>          ? ValueKind::boolean
                             : std::is_arithmetic_v<Parameter>        ? ValueKind::number
                             : std::is_same_v<Parameter, std::string> ? ValueKind::text
                                                                      : ValueKind::null;
  return detail::asking(ask, kind, description);
}

/// Matches any value that `ValueReader::as<T>` accepts, and assigns it to `into` if the whole block
/// matches. `T` can be `bool`, a number, `std::string`, `Expr`, `Value`, or a vector of these.
///
///     std::string ami;
///     BOOST_TEST(has_resource(doc, "aws_instance.web", with("ami", capture(ami))));
///
/// If several blocks match, `all` captures from the last block and other predicates from the first.
template <class T>
[[nodiscard]] Matcher capture(T& into) {
  return detail::capturing([&into](const ValueReader& reader) -> std::function<void()> {
    auto found = reader.try_as<T>();
    if (!found) return nullptr;
    return [&into, value = std::move(*found)] { into = value; };
  });
}

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/matchers.ipp>
#endif
