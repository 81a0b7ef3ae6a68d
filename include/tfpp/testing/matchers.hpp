// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/testing/matcher.hpp>
#include <tfpp/view/value_reader.hpp>

#include <concepts>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Matchers for values. Plain values are matchers too; see `Matcher`. An invalid argument, such as
/// a malformed pattern, does not throw: any predicate that uses the matcher fails and explains why.
namespace tfpp {
inline namespace v1 {

namespace detail {

/// Wraps `matcher` to allow or forbid extra object members at any depth.
testing::Matcher scoped(const testing::Matcher& matcher, bool allows_more);
testing::Matcher exact_elements(const std::vector<testing::Matcher>& elements);
testing::Matcher contained_elements(const std::vector<testing::Matcher>& elements);
testing::Matcher contained_elements_in_order(const std::vector<testing::Matcher>& elements);

/// Reads a value for `capture`. Returns the assignment to make if the whole match succeeds, or
/// nothing if the value does not convert.
using CaptureReader = std::function<std::function<void()>(const ValueReader&)>;

testing::Matcher capturing(CaptureReader read);

}  // namespace detail

namespace testing {

/// Matches any value, including null.
///
///     with("ports", elements(80, anything()))
[[nodiscard]] Matcher anything();

/// Matches a missing value.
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

/// Matches a string that contains a match for `pattern` (Perl syntax; `^` and `$` anchor to the
/// whole string). An expression is searched in its template form, such as `web-${var.env}`.
/// If that has no match, the result is undecided, unless the pattern asks about the source (with
/// `\$` or `var\.`, for example) or its `^` rules out the start of the template.
///
///     with("tags.Name", regex("^web-"))
[[nodiscard]] Matcher regex(const std::string& pattern);

/// Matches a number within `tolerance` of `number`. Both must be finite, and `tolerance` must not
/// be negative.
///
///     with("threshold", close_to(0.8, 0.01))
[[nodiscard]] Matcher close_to(double number, double tolerance);

/// Matches the content of a JSON string or a `jsonencode` call, such as an IAM policy.
///
///     with("policy", json_text(superset({{"Version", "2012-10-17"}})))
[[nodiscard]] Matcher json_text(const Matcher& content);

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
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/check/testing/matchers.ipp>
#endif
