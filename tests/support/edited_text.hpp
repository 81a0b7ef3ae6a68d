// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/load/json/scanner.hpp>
#include <tfpp/load.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Builds a loaded-and-edited document from its text before and after the edit.
namespace tfpp_test {

/// Strips whitespace from JSON.
[[nodiscard]] inline std::string without_space(std::string_view text) {
  using tfpp::detail::JsonTokenType;
  std::string out;
  bool needs_comma = false;
  for (const auto& [type, begin, end] : tfpp::detail::scan_json(text).tokens) {
    const bool closes = type == JsonTokenType::object_end || type == JsonTokenType::array_end;
    if (needs_comma && !closes) out += ',';
    out += text.substr(begin, end - begin);
    if (type == JsonTokenType::name) out += ':';
    needs_comma = type != JsonTokenType::name && type != JsonTokenType::object_begin &&
                  type != JsonTokenType::array_begin;
  }
  return out;
}

/// Returns as much of `text` as loads, as a document that may be written.
[[nodiscard]] inline tfpp::Document what_loads(const std::string& text,
                                               const tfpp::LoadOptions& options = {}) {
  tfpp::Document document = tfpp::load(text, options).partial();
  tfpp::detail::DocumentAccess::source(document).loss.clear();
  return document;
}

/// Loads `before` and edits its blocks until it equals `after`. The layout of `after` is discarded.
/// @param at the offset where the edit starts; defaults to the first differing byte
[[nodiscard]] inline tfpp::Document edited_document(const std::string& before,
                                                    const std::string& after,
                                                    const tfpp::LoadOptions& options = {},
                                                    std::size_t at = std::string::npos) {
  using tfpp::detail::BlockTree;
  using tfpp::detail::DocumentAccess;
  const std::string text = without_space(after);
  const tfpp::Document original = what_loads(before, options);
  tfpp::Document document = what_loads(text, options);
  const auto words = [](std::string_view json) {
    std::vector<std::string_view> out;
    for (const auto& token : tfpp::detail::scan_json(json).tokens)
      out.push_back(json.substr(token.begin, token.end - token.begin));
    return out;
  };
  const std::vector<std::string_view> old = words(before);
  const std::vector<std::string_view> now = words(text);
  std::size_t same = 0;
  while (same < old.size() && same < now.size() && old[same] == now[same] &&
         static_cast<std::size_t>(old[same].data() - before.data()) < at)
    ++same;
  std::size_t end = 0;
  while (same + end < old.size() && same + end < now.size() &&
         old[old.size() - end - 1] == now[now.size() - end - 1])
    ++end;
  BlockTree tree;
  std::size_t entry = 0;
  for (const tfpp::detail::ItemRef item : tfpp::detail::tape_of(document).items()) {
    if (item.as_comment()) {
      tree.add_comment(tfpp::detail::tape_of(document), item.as_comment());
      continue;
    }
    std::size_t origin =
        tfpp::detail::tree_of(document).entry(static_cast<std::uint32_t>(entry++)).origin;
    if (origin >= same)
      origin = origin < now.size() - end ? BlockTree::none : origin + old.size() - now.size();
    tree.add(tfpp::detail::tape_of(document), item.as_block(), false,
             static_cast<std::uint32_t>(origin));
  }
  DocumentAccess::tree(document) = tree;
  DocumentAccess::source(document) = DocumentAccess::source(original);
  return document;
}

}  // namespace tfpp_test
