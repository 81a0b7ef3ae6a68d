// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/view/path.hpp>

#include <charconv>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE void append_step(std::string& path, std::string_view name) {
  if (text::is_identifier(name)) {
    if (!path.empty()) path += '.';
    path += name;
    return;
  }
  text::ShortText quoted;
  text::append_quoted(quoted, name);
  path.append("[").append(quoted.view()).append("]");
}

TFPP_INLINE bool take_char(std::string_view& rest, char c) noexcept {
  if (!rest.starts_with(c)) return false;
  rest.remove_prefix(1);
  return true;
}

TFPP_INLINE std::string_view take_name(std::string_view& rest) {
  const std::string_view name = rest.substr(0, rest.find_first_of(".[]\""));
  rest.remove_prefix(name.size());
  return name;
}

TFPP_INLINE std::optional<std::string> take_quoted(std::string_view& rest) {
  if (!rest.starts_with('"')) return std::nullopt;
  std::size_t end = 1;
  while (end < rest.size() && rest[end] != '"') end += rest[end] == '\\' ? 2 : 1;
  const std::string_view quoted = rest.substr(0, end + 1);
  const ParsedSyntax parsed = parse_expression(quoted);
  if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::text) return std::nullopt;
  rest.remove_prefix(quoted.size());
  return std::string(parsed.tree().root().text());
}

TFPP_INLINE std::vector<PathStep> PathReader::read() {
  std::vector<PathStep> steps;
  while (!rest_.empty()) {
    if (take_char(rest_, '[')) {
      steps.push_back(rest_.starts_with('"') ? read_key() : read_index());
      if (!take_char(rest_, ']')) fail_path("a bracket is not closed");
    } else {
      if (!steps.empty() && !take_char(rest_, '.')) fail_path("expected a dot between names");
      steps.push_back(read_name());
    }
  }
  return steps;
}

TFPP_INLINE PathStep PathReader::read_name() {
  const std::string_view name = take_name(rest_);
  if (name.empty()) fail_path("a name is missing");
  return {.name = std::string(name)};
}

TFPP_INLINE PathStep PathReader::read_key() {
  std::optional<std::string> key = take_quoted(rest_);
  if (!key) fail_path("expected a quoted key in the brackets");
  return {.name = std::move(*key)};
}

TFPP_INLINE PathStep PathReader::read_index() {
  PathStep step{.is_index = true};
  const auto [end, error] = std::from_chars(rest_.data(), rest_.data() + rest_.size(), step.index);
  if (error != std::errc()) fail_path("expected an index or a quoted key in the brackets");
  rest_.remove_prefix(static_cast<std::size_t>(end - rest_.data()));
  return step;
}

TFPP_INLINE void PathReader::fail_path(std::string_view reason) const {
  fail({"\"", path_, "\" is not a valid path: ", reason, "; paths are written as tags.Name, ",
        "ebs_block_device[0].volume_size or tags[\"a.b\"]"});
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
