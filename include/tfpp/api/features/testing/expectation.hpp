// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/matchers.hpp>
#include <tfpp/impl/base/access.hpp>
#include <tfpp/impl/document/view/path.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {

namespace detail {

/// How many of the selected objects must meet the expectations.
enum class Quantifier : std::uint8_t { some, none, all, exactly };

struct GuardCheck;

}  // namespace detail

namespace testing {

/// A path into a block and a matcher for the value at that path. Created by `with` and `without`.
///
///     const Expectation owned = with("tags.Owner");
///     BOOST_TEST(all(doc, resources(), owned));
class Expectation {
 public:
  /// Expects the value at `path` to satisfy `matcher`. An invalid path does not throw; see `error`.
  Expectation(std::string_view path, Matcher matcher);
  Expectation(const Expectation& other);
  Expectation(Expectation&& other) noexcept;
  Expectation& operator=(const Expectation& other);
  Expectation& operator=(Expectation&& other) noexcept;
  ~Expectation();

  /// Returns why the path or the matcher is invalid, or an empty string if both are valid.
  [[nodiscard]] const std::string& error() const noexcept TFPP_LIFETIMEBOUND { return error_; }

 private:
  friend struct detail::Access;
  friend struct detail::GuardCheck;

  /// Adds the mismatches in `block` to `record`.
  void match(const detail::TestedValue& block, detail::MatchRecord& record) const;
  /// Returns why it cannot apply to a block of this shape.
  [[nodiscard]] detail::Unfit misfit(detail::Shape block) const;

  void follow(const detail::TestedValue& from, std::size_t step, detail::MatchRecord& record) const;
  /// Returns whether it has recorded the outcome, because the steps spell a key with dots.
  bool follow_dotted_key(const detail::TestedValue& object, std::size_t step,
                         detail::MatchRecord& record) const;
  void follow_any_element(const detail::TestedValue& set, std::size_t step,
                          detail::MatchRecord& record) const;

  std::string path_;
  std::vector<detail::PathStep> steps_;
  Matcher matcher_;
  std::string error_;
};

/// Expects the value or the nested blocks at `path` to satisfy `matcher`.
///
///     with("instance_type", "t3.micro")
///     with("tags.Name", regex("^web-"))
///     with("ebs_block_device[0].volume_size", 100)
///     with("provisioner[\"local-exec\"].command", "make")
///
/// A path descends through objects, lists and nested blocks, and each block label is a step. Write
/// `["key"]` for a key that is not an identifier, and `[0]` for the first element. A single block
/// needs no index. A document does not expand dynamic blocks: use
/// `dynamic.ingress.content.from_port`. An invalid path fails the predicate.
[[nodiscard]] inline Expectation with(std::string_view path, const Matcher& matcher) {
  return {path, matcher};
}
/// Expects that something is set at `path`: `with("tags.Owner")`. See `anything`.
[[nodiscard]] inline Expectation with(std::string_view path) { return {path, anything()}; }
/// Expects that nothing is set at `path`. See `absent`.
///
///     without("user_data")
[[nodiscard]] inline Expectation without(std::string_view path) { return {path, absent()}; }

}  // namespace testing
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/features/testing/expectation.ipp>
#endif
