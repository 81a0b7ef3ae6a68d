// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/syntax/address/step_scanner.hpp>

#include <charconv>
#include <system_error>
#include <utility>

namespace tfpp::detail {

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

TFPP_INLINE std::optional<std::string> unquoted_key(const TextStep& step) {
  if (step.kind != TextStep::Kind::quoted_key) return std::nullopt;
  const ParsedSyntax parsed = parse_expression(step.text);
  if (!parsed.ok() || parsed.tree().root().kind() != SyntaxKind::text) return std::nullopt;
  return std::string(parsed.tree().root().text());
}

[[noreturn]] inline void fail_path(std::string_view path, std::string_view reason) {
  fail({"\"", path, "\" is not a valid path: ", reason, "; paths are written as tags.Name, ",
        "ebs_block_device[0].volume_size or tags[\"a.b\"]"});
}

inline PathStep read_path_step(std::string_view path, const TextStep& step) {
  if (step.kind == TextStep::Kind::name) {
    if (!step.is_delimited) fail_path(path, "expected a dot between names");
    if (step.text.empty()) fail_path(path, "a name is missing");
    const bool is_digit = step.text.size() == 1 && step.text[0] >= '0' && step.text[0] <= '9';
    return {.name = std::string(step.text),
            .may_be_index = is_digit || step.text == "*",
            .is_bare = true};
  }
  PathStep key{.is_index = !step.text.starts_with('"')};
  if (key.is_index) {
    const char* const digits = step.text.data();
    if (std::from_chars(digits, digits + step.text.size(), key.index).ec != std::errc())
      fail_path(path, "expected an index or a quoted key in the brackets");
  } else {
    std::optional<std::string> name = unquoted_key(step);
    if (!name) fail_path(path, "expected a quoted key in the brackets");
    key.name = std::move(*name);
  }
  if (!step.is_delimited) fail_path(path, "a bracket is not closed");
  return key;
}

TFPP_INLINE std::vector<PathStep> read_path(std::string_view path) {
  std::vector<PathStep> steps;
  for (StepScanner scanner(path); !scanner.at_end();)
    steps.push_back(read_path_step(path, scanner.next()));
  return steps;
}

TFPP_INLINE std::string with_dotted_key(const std::vector<PathStep>& steps, std::size_t first,
                                        FunctionRef<bool(std::string_view)> has_key) {
  if (!steps[first].is_bare) return {};
  std::string key = steps[first].name;
  std::string longest;
  std::size_t last = first;
  for (std::size_t i = first + 1; i < steps.size() && steps[i].is_bare; ++i) {
    (key += '.') += steps[i].name;
    if (!has_key(key)) continue;
    longest = key;
    last = i;
  }
  if (last == first) return {};
  std::string path;
  for (std::size_t i = 0; i < steps.size(); ++i) {
    if (steps[i].is_index) {
      path += joined({"[", std::to_string(steps[i].index), "]"});
    } else if (i <= first || i > last) {
      append_step(path, i == first ? longest : steps[i].name);
    }
  }
  return path;
}

}  // namespace tfpp::detail
