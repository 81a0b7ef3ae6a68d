// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/check/testing/block_index.hpp>
#include <tfpp/impl/check/testing/held_subject.hpp>
#include <tfpp/testing/references.hpp>

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {

namespace testing {

TFPP_INLINE Verdict references(const Subject& subject, std::string_view from, std::string_view to) {
  using detail::joined;
  if (!subject.problem().empty()) return Verdict::cannot_tell(subject.problem());
  bool has_source = false;
  std::set<std::string> others;
  std::vector<std::pair<const Document*, std::string>> modules;
  if (subject.held() == nullptr) {
    modules.emplace_back(&subject.document(), "");
  } else {
    for (const auto* folder : subject.held()->reached())
      modules.emplace_back(&*folder->directory, detail::HeldSubject::in_folder(folder->directory));
  }
  for (const auto& [module, folder] : modules) {
    const bool has_wildcards = from.find_first_of("*?") != std::string_view::npos;
    const auto index = detail::BlockIndex::of(*module);
    for (const BlockView& block : has_wildcards ? module->blocks() : index->at(from)) {
      if (!detail::matches_glob(from, block.address())) continue;
      has_source = true;
      std::vector<BlockReference> found;
      detail::append_references(found, block);
      for (const BlockReference& reference : found) {
        if (detail::matches_glob(to, reference.to)) {
          return {true, joined({reference.from, folder, " refers to ", reference.to, " in ",
                                reference.path})};
        }
        others.insert(reference.to + folder);
      }
    }
  }
  if (!has_source) return {false, joined({"there is no ", from, " that could refer to ", to})};
  std::string message = joined({from, " does not refer to ", to});
  if (others.empty()) return {false, message += "; it refers to nothing"};
  message += "; it refers to ";
  for (const std::string& other : others)
    message.append(&other == &*others.begin() ? "" : ", ").append(other);
  return {false, std::move(message)};
}

}  // namespace testing
}  // namespace v1
}  // namespace tfpp
