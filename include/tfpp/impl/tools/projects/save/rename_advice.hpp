// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/moves/likely_renames.hpp>
#include <tfpp/impl/tools/projects/save/findings.hpp>
#include <tfpp/impl/tools/projects/save/move_advice.hpp>

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Pairs the blocks that are `gone` with `added` ones of their type. Only their names are known.
inline std::map<std::string, LikelyRename> renames_by_name(std::vector<std::string> gone,
                                                           const std::vector<std::string>& added) {
  const std::size_t count = gone.size();
  const std::vector<std::string> blocks = concatenated(std::move(gone), added);
  std::vector<RenameCandidate> all;
  for (const std::string& block : blocks) {
    const std::size_t name = block.rfind('.') + 1;
    all.push_back({all.size() >= count, block.substr(0, name), block.substr(name)});
  }
  std::map<std::string, LikelyRename> out;
  for (const auto& [from, to] : clear_renames(std::move(all), [](std::size_t, WordHashes&) {}))
    out[blocks[from]] = {blocks[from], blocks[to]};
  return out;
}

/// Words the likely renames of one root, with one line for those that a renamed scope explains.
class RenameAdvice {
 public:
  explicit RenameAdvice(std::map<std::string, LikelyRename> renames)
      : renames_(std::move(renames)) {
    std::map<Scopes, std::set<std::string>> blocks;
    for (const auto& [address, rename] : renames_)
      if (const auto scopes = scopes_of(rename)) blocks[*scopes].insert(block_address_of(address));
    for (const auto& [scopes, all] : blocks)
      if (all.size() > 1) scopes_.insert(scopes);
    // The line would be wrong for a block of the scope that has gone elsewhere.
    for (const auto& [address, rename] : renames_) {
      const std::optional<Scopes> own = scopes_of(rename);
      const auto from = InstanceAddress::parse(rename.to.empty() ? "" : rename.from);
      for (const InstanceAddress::Step& step : from.value_or(InstanceAddress()).steps) {
        const std::string name(last_name(step.name));
        for (std::size_t end = 0; (end = name.find('_', end + 1)) != std::string::npos;) {
          const auto scope = scopes_.find(name.substr(0, end));
          if (scope != scopes_.end() && own != Scopes(*scope)) scopes_.erase(scope);
        }
      }
    }
  }

  /// Returns `out` with advice, if its object seems to have been renamed.
  [[nodiscard]] Loss advised(Loss out) const {
    const auto found = renames_.find(out.address);
    if (found == renames_.end()) return out;
    const LikelyRename* const rename = &found->second;
    out.heir = rename->to;
    if (!rename->to.empty()) out.exact_address = rename->from;
    if (const auto own = scopes_of(*rename); own && scopes_.contains(own->first)) {
      out.scope_advice = joined({"; if its scope was renamed, add project.move_scope(\"",
                                 own->first, "\", \"", own->second, "\")"});
    } else if (!rename->to.empty()) {
      out.move_advice = advice_to_move(rename->from, rename->to);
    } else {
      out.reason += "; it may have become";
      for (const std::string& one : rename->candidates)
        out.reason.append(&one == &rename->candidates.front() ? " " : " or ").append(one);
      out.reason += ", but nothing shows that";
    }
    return out;
  }

 private:
  using Scopes = std::pair<std::string, std::string>;

  /// Returns the two prefixes if the addresses differ in nothing else.
  static std::optional<Scopes> scopes_of(const LikelyRename& rename) {
    const auto from = InstanceAddress::parse(rename.from);
    const auto to = InstanceAddress::parse(rename.to);
    if (!from || !to || from->steps.size() != to->steps.size()) return std::nullopt;
    std::optional<Scopes> out;
    for (std::size_t i = 0; i < from->steps.size(); ++i) {
      if (from->steps[i].key != to->steps[i].key) return std::nullopt;
      if (from->steps[i].name == to->steps[i].name) continue;
      const std::optional<Scopes> own =
          prefixes_of(last_name(from->steps[i].name), last_name(to->steps[i].name));
      if (!own || (out && out != own)) return std::nullopt;
      out = own;
    }
    return out;
  }

  /// Returns what precedes the longest common end that starts with an underscore.
  static std::optional<Scopes> prefixes_of(std::string_view from, std::string_view to) {
    for (std::size_t end = 0; (end = from.find('_', end + 1)) != std::string::npos;) {
      const std::size_t rest = from.size() - end;
      if (to.size() > rest && to.ends_with(from.substr(end)))
        return Scopes(from.substr(0, end), to.substr(0, to.size() - rest));
    }
    return std::nullopt;
  }

  std::map<std::string, LikelyRename> renames_;
  /// The new name of each scope that explains several renames, and contradicts none.
  std::map<std::string, std::string> scopes_{};
};

}  // namespace tfpp::detail
