// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/api/features/testing/references.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/features/testing/attribute_references.hpp>
#include <tfpp/impl/features/testing/block_index.hpp>
#include <tfpp/impl/features/testing/held_subject.hpp>

#include <set>
#include <string>
#include <utility>
#include <vector>

namespace tfpp::testing {

TFPP_INLINE Verdict references(const Subject& subject, std::string_view from, std::string_view to) {
  using detail::joined;
  if (!subject.problem().empty()) return testing::Verdict::cannot_tell(subject.problem());
  // As in a selector, a type stands for all its blocks.
  const auto completed = [](std::string_view pattern) {
    const std::string_view rest = pattern.substr(pattern.starts_with("data.") ? 5 : 0);
    const bool is_type = rest.contains('_') && rest.find_first_of(".*?") == std::string_view::npos;
    return joined({pattern, is_type ? ".*" : ""});
  };
  const std::string sources = completed(from);
  const std::string targets = completed(to);
  bool has_source = false;
  std::set<std::string> others;
  std::string doubt;
  const detail::AttributeReferences attributes(to);
  std::vector<std::pair<const Document*, std::string>> modules;
  if (detail::Access::held(subject) == nullptr) {
    modules.emplace_back(&subject.document(), "");
  } else {
    for (const auto* folder : detail::Access::held(subject)->reached())
      modules.emplace_back(&folder->directory.partial(),
                           detail::HeldSubject::in_folder(folder->directory));
  }
  for (const auto& [module, folder] : modules) {
    const bool has_wildcards = sources.find_first_of("*?") != std::string_view::npos;
    const auto index = detail::BlockIndex::of(*module);
    for (const BlockView& block : has_wildcards ? module->blocks() : index->at(from)) {
      if (!detail::matches_glob(sources, block.address())) continue;
      has_source = true;
      const detail::AttributeReferences::Result parts = attributes.in(block);
      const auto located = [&, &in = folder](const detail::AttributeReferences::Use& use) {
        return joined({block.address(), in, " refers to ", use.text, " in ", use.path});
      };
      if (parts.certain) return {true, located(*parts.certain)};
      if (parts.possible && doubt.empty()) doubt = located(*parts.possible);
      for (const std::string& text : parts.texts) others.insert(text + folder);
      std::vector<BlockReference> found;
      detail::append_references(found, block);
      for (const BlockReference& reference : found) {
        if (detail::matches_glob(targets, reference.to)) {
          return {true, joined({reference.from, folder, " refers to ", reference.to, " in ",
                                reference.path})};
        }
        if (!parts.objects.contains(reference.to)) others.insert(reference.to + folder);
      }
    }
  }
  if (!has_source)
    return Verdict::cannot_tell(joined({"there is no ", from, " that could refer to ", to}));
  if (!doubt.empty())
    return testing::Verdict::cannot_tell(
        joined({"cannot tell whether ", from, " reads ", to, ", because ", doubt}));
  std::string message = joined({from, " does not refer to ", to});
  if (others.empty()) return {false, message += "; it refers to nothing"};
  message += "; it refers to ";
  for (const std::string& other : others)
    message.append(&other == &*others.begin() ? "" : ", ").append(other);
  return {false, std::move(message)};
}

}  // namespace tfpp::testing
