// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compat/macros.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/testing/matchers.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {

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

  /// Internal: the name in release 0.1.
  TFPP_DEPRECATED("error") const std::string& fault() const noexcept TFPP_LIFETIMEBOUND {
    return error();
  }
  /// Returns why the path or the matcher is invalid, or an empty string if both are valid.
  [[nodiscard]] const std::string& error() const noexcept TFPP_LIFETIMEBOUND { return error_; }

  /// Internal: adds the mismatches in `block` to `record`.
  void match(const detail::Place& block, detail::MatchRecord& record) const;

 private:
  std::string path_;
  std::vector<detail::PathStep> steps_{};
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
/// `["key"]` for a key that is not an identifier, and `[0]` for the first element. Dynamic blocks
/// are not expanded: use `dynamic.ingress.content.from_port`. An invalid path fails the predicate.
[[nodiscard]] inline Expectation with(std::string_view path, const Matcher& matcher) {
  return {path, matcher};
}
/// Expects any value at `path`, including null: `with("tags.Owner")`.
[[nodiscard]] inline Expectation with(std::string_view path) { return {path, anything()}; }
/// Expects no value and no block at `path`.
///
///     without("user_data")
[[nodiscard]] inline Expectation without(std::string_view path) { return {path, absent()}; }

}  // namespace testing
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/check/testing/expectation.ipp>
#endif
