// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/native.hpp>
#include <tfpp/impl/base/function_ref.hpp>

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Spells and parses paths such as `tags.Name`, `ebs_block_device[0].size` and `tags["a.b"]`.
namespace tfpp::detail {

/// Appends `.name` to a path, or `["name"]` if the name is not an identifier.
void append_step(std::string& path, std::string_view name);

struct TextStep;

/// Returns the value of a quoted key, or nothing for an invalid string or any other step.
std::optional<std::string> unquoted_key(const TextStep& step);

/// One step of a path: a name or an index.
struct PathStep {
  std::string name{};
  std::size_t index = 0;
  bool is_index = false;
  /// Whether it is a digit or `*` after a dot, as in Terraform's older spelling of an index.
  /// Longer numbers are usually keys, such as ports.
  bool may_be_index = false;
  /// Whether `index` is the position of a member whose key is computed or repeated.
  bool is_position = false;
  /// Whether it is a name that is written without brackets.
  bool is_bare = false;
};

/// Splits a path into steps. An empty path has no steps.
/// @throws Error if the path is malformed.
std::vector<PathStep> read_path(std::string_view path);

/// Finds a key with dots that a path spells without brackets, as `config.a.b` spells the key `a.b`.
/// Returns the corrected path, here `config["a.b"]`, or an empty string if no key matches. If
/// several keys match, it takes the longest.
/// @param first the index of the step that names a member of the object
/// @param has_key returns whether the object has a key
std::string with_dotted_key(const std::vector<PathStep>& steps, std::size_t first,
                            FunctionRef<bool(std::string_view)> has_key);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/document/view/path.ipp>
#endif
