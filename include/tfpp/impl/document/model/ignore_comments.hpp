// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>

#include <cstddef>
#include <string_view>

namespace tfpp::detail {

/// Calls `found` with each rule that a comment `tfpp:ignore RULE...` on `block` names.
inline void for_each_ignored_rule(BlockRef block, FunctionRef<void(std::string_view)> found) {
  constexpr std::string_view mark = "tfpp:ignore";
  for (const CommentRef comment : block.items().comments()) {
    const std::string_view text = comment.value() ? std::string_view() : comment.text();
    for (std::size_t at = 0; (at = text.find(mark, at)) != std::string_view::npos;) {
      for (at += mark.size(); at < text.size() && text[at] != '\n';) {
        const std::string_view rule = text.substr(at, text.find_first_of(" \t,\n", at) - at);
        if (!rule.empty()) found(rule);
        at += rule.empty() ? 1 : rule.size();
      }
    }
  }
}

}  // namespace tfpp::detail
