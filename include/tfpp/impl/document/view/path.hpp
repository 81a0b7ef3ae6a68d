// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/expr/native.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Spells and parses paths such as `tags.Name`, `ebs_block_device[0].size` and `tags["a.b"]`.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Appends `.name` to a path, or `["name"]` if the name is not an identifier.
void append_step(std::string& path, std::string_view name);

/// Removes `c` from the front of `rest` and returns whether it was there.
bool take_char(std::string_view& rest, char c) noexcept;

/// Removes an unquoted name from the front of `rest` and returns it. The name may be empty.
std::string_view take_name(std::string_view& rest);

/// Removes a quoted string from the front of `rest` and returns its value, if there is one.
std::optional<std::string> take_quoted(std::string_view& rest);

/// One step of a path: a name or an index.
struct PathStep {
  std::string name{};
  std::size_t index = 0;
  bool is_index = false;
};

/// Splits a path into steps.
class PathReader {
 public:
  explicit PathReader(std::string_view path) : path_(path), rest_(path) {}

  /// Returns the steps. An empty path has no steps.
  /// @throws Error if the path is malformed.
  [[nodiscard]] std::vector<PathStep> read();

 private:
  PathStep read_name();

  PathStep read_key();

  PathStep read_index();

  [[noreturn]] void fail_path(std::string_view reason) const;

  std::string_view path_;
  std::string_view rest_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/path.ipp>
#endif
