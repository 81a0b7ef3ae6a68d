// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/view/block_view.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/language/grammar/address_words.hpp>
#include <tfpp/impl/language/syntax/address/address_pattern.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

/// Reads the patterns that select top-level blocks, for selectors, lookups and `for_each`.
namespace tfpp::detail {

/// Returns a pattern for each label: `aws_ami` and `*` for `data.aws_ami.*`.
/// @param root the word that an address may start with, such as `data`
inline std::vector<std::string> label_patterns(std::string_view root, std::string_view pattern) {
  std::vector<std::string> parts;
  for (const AddressPattern::Part& part : AddressPattern::split(pattern))
    parts.push_back(part.name + part.key);
  if (parts.size() > 1 && parts.front() == root) parts.erase(parts.begin());
  return parts;
}

/// Returns the labels of `block`, and then the alias of a provider configuration.
inline std::vector<std::string_view> names_of(const BlockView& block) {
  std::vector<std::string_view> names = block.labels();
  if (block.row().name == grammar::provider_block.name) names.push_back(alias_of(node_of(block)));
  return names;
}

inline bool labels_match(const std::vector<std::string>& parts,
                         const std::vector<std::string_view>& labels) {
  if (parts.size() == 1 && parts.front() == "*") return true;
  return std::ranges::mismatch(parts, labels, matches_glob).in1 == parts.end();
}

/// Returns why `parts` can select no block of `row`, or an empty string.
/// @param row null for local values
inline std::string pattern_problem(const grammar::BlockType* row,
                                   const std::vector<std::string>& parts, std::string_view noun) {
  const std::size_t labels = row == nullptr ? 1 : row->labels.size();
  const bool is_provider = row == grammar::provider_block;
  const AddressRoot* const root =
      labels == 2 && parts.size() > 1 ? find_address_root(parts.front()) : nullptr;
  if (root != nullptr && root->kind == AddressKind::module)
    return "has a module path; omit it, or test a plan";
  if (is_provider && std::ranges::any_of(parts, [](const auto& one) { return one.contains('/'); }))
    return "is a source address; write the local name";
  if (parts.back().ends_with(']')) return "has an instance key; omit it, or test a plan";
  const bool is_too_long =
      parts.size() > labels + (is_provider ? 1 : 0) && parts != std::vector<std::string>{"*"};
  if (parts.back().empty() || is_too_long || (root != nullptr && root->names == 2))
    return joined({"cannot be that of any ", noun});
  return {};
}

/// Like `label_patterns`, for the blocks of `row`.
/// @throws Error if `pattern` can select none of them.
inline std::vector<std::string> checked_patterns(const grammar::BlockType& row,
                                                 std::string_view pattern) {
  const AddressRoot* const root = find_address_root(row);
  std::vector<std::string> parts = label_patterns(root != nullptr ? root->word : row.name, pattern);
  if (const std::string problem = pattern_problem(&row, parts, joined({row.name, " block"}));
      !problem.empty())
    fail({"the pattern \"", pattern, "\" ", problem});
  return parts;
}

}  // namespace tfpp::detail
