// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/project/refactor/likely_renames.hpp>
#include <tfpp/impl/project/save/history.hpp>
#include <tfpp/impl/project/save/move_advice.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Words the likely renames of one root, with one line for those that a renamed scope explains.
class RenameAdvice {
 public:
  /// Returns the advice to add the move from one address to another.
  using MoveAdvice = std::function<std::string(const std::string&, const std::string&)>;

  explicit RenameAdvice(std::map<std::string, LikelyRename> renames,
                        MoveAdvice advice = advice_to_move)
      : renames_(std::move(renames)), advice_(std::move(advice)) {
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
        const std::string name = name_in(step);
        for (std::size_t end = 0; (end = name.find('_', end + 1)) != std::string::npos;) {
          const auto scope = scopes_.find(name.substr(0, end));
          if (scope != scopes_.end() && own != Scopes(*scope)) scopes_.erase(scope);
        }
      }
    }
  }

  /// Returns the rename of the old item at `address`, or null.
  [[nodiscard]] const LikelyRename* find(const std::string& address) const {
    const auto found = renames_.find(address);
    return found == renames_.end() ? nullptr : &found->second;
  }

  [[nodiscard]] std::string for_move(const std::string& from, const std::string& to) const {
    return advice_(from, to);
  }

  /// Returns the loss of `object`, with advice if it seems to have been renamed.
  [[nodiscard]] Loss loss_of(const MoveWarning& object) const {
    Loss out{object.address, object.reason};
    const LikelyRename* const rename = find(object.address);
    if (rename == nullptr) return out;
    if (!rename->to.empty()) out.exact_address = rename->from;
    if (const auto own = scopes_of(*rename); own && scopes_.contains(own->first)) {
      out.scope_advice = joined({"; if its scope was renamed, add project.move_scope(\"",
                                 own->first, "\", \"", own->second, "\")"});
    } else if (!rename->to.empty()) {
      out.reason += for_move(rename->from, rename->to);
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
      const std::optional<Scopes> own = prefixes_of(name_in(from->steps[i]), name_in(to->steps[i]));
      if (!own || (out && out != own)) return std::nullopt;
      out = own;
    }
    return out;
  }

  /// Returns what precedes the longest common end that starts with an underscore.
  static std::optional<Scopes> prefixes_of(const std::string& from, const std::string& to) {
    for (std::size_t end = 0; (end = from.find('_', end + 1)) != std::string::npos;) {
      const std::size_t rest = from.size() - end;
      if (to.size() > rest && to.ends_with(std::string_view(from).substr(end)))
        return Scopes(from.substr(0, end), to.substr(0, to.size() - rest));
    }
    return std::nullopt;
  }

  static std::string name_in(const InstanceAddress::Step& step) {
    return step.name.substr(step.name.rfind('.') + 1);
  }

  std::map<std::string, LikelyRename> renames_;
  MoveAdvice advice_;
  /// The new name of each scope that explains several renames, and contradicts none.
  std::map<std::string, std::string> scopes_{};
};

}  // namespace tfpp::detail
