// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/features/check/instances/addresses.hpp>
#include <tfpp/impl/tools/projects/save/history.hpp>

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// What the steps of a save find. The question and the report are both printed from these lists.
namespace tfpp::detail {

/// Stands for the state of a root in `ProjectOptions::accepted_losses`.
inline constexpr std::string_view state_address = "state";

/// Returns the entry that names an object exactly. Keys that only a deployment knows are left out.
inline std::string exact_entry_for(const std::string& address) {
  std::string out;
  bool is_quoted = false;
  for (std::size_t i = 0; i < address.size(); ++i) {
    if (!is_quoted && address.compare(i, unknown_key.size(), unknown_key) == 0) {
      i += unknown_key.size() - 1;
      continue;
    }
    const char c = address[i];
    out += c;
    if (c == '\\' && i + 1 < address.size()) out += address[++i];
    if (c == '"') is_quoted = !is_quoted;
  }
  return out;
}

/// An object or a state that a save may lose.
struct Loss {
  /// That of an object, or `state_address`. It is empty for a whole root.
  std::string address{};
  std::string reason{};
  /// What the report names instead of `address`, such as a file.
  std::string subject{};
  /// The module instance that is lost with it. The answer names that instance, and so also covers
  /// what another branch adds to the module.
  std::string module{};
  /// The address that the object seems to have now, and the root that has it if that is another.
  std::string heir{};
  std::string heir_root{};
  /// The C++ that would keep it. All objects of a renamed scope share their `scope_advice`.
  std::string move_advice{};
  std::string scope_advice{};
  /// If set, no pattern accepts the loss, but only this entry.
  std::string exact_address{};
  /// Whether `*` accepts it all the same.
  bool is_covered_by_star = false;
  /// Whether the object exists with the values that the files give, and is lost.
  bool is_certain = false;
  /// Whether only a state that has skipped the previous version loses it.
  bool is_in_older_state = false;
  /// False only if a `removed` block accepts the loss, if this save does not cause it, or if it is
  /// outside what a save compares, as the inside of a remote module is.
  bool needs_answer = true;

  /// Returns a finding that needs no answer.
  static Loss note(std::string subject, std::string reason) {
    return {.reason = std::move(reason), .subject = std::move(subject), .needs_answer = false};
  }

  /// Lets only the exact address or `*` accept the loss. Any other pattern may have been written
  /// for an earlier change.
  void require_exact_or_star() {
    is_covered_by_star = is_covered_by_star || exact_address.empty();
    exact_address = exact_entry_for(address);
  }

  [[nodiscard]] MoveWarning warning() const {
    return {subject.empty() ? address : subject, reason + move_advice + scope_advice};
  }
};

/// A move that a save records only if the user accepts it.
struct ProposedMove : SuggestedMove {
  /// The exact addresses of the objects that it takes.
  std::vector<std::string> objects{};
  /// The names of their arguments that change too.
  std::set<std::string> changes{};
  /// Says how to write the move in the program.
  std::string advice{};
  /// Whether it only follows a `count` that is added or removed, as Terraform often does by itself.
  bool only_follows_count = false;
};

/// What the steps of a save have to say.
struct SaveFindings {
  /// The part of each `MoveSuggestions` that is not about losses.
  ByRoot<MoveSuggestions> moves{};
  /// Advice that concerns no deployed object. Anything that does belongs in `losses`.
  std::vector<std::string> warnings{};
  /// The changes by hand that keep the folder from being current until a save records them.
  std::set<std::string> unrecorded{};
  /// These two have all findings, whether or not the options answer them.
  ByRoot<std::vector<Loss>> losses{};
  ByRoot<std::vector<ProposedMove>> proposals{};

  /// Returns `SaveReport::moves`.
  [[nodiscard]] ByRoot<MoveSuggestions> by_root() const {
    ByRoot<MoveSuggestions> out = moves;
    std::set<std::pair<std::string, std::string>> refused;
    for (const auto& [root, own] : moves)
      for (const RefusedMove& move : own.refused) refused.emplace(root, move.from);
    for (const auto& [root, own] : losses) {
      for (const Loss& loss : own) {
        if (loss.is_in_older_state && refused.contains({root, loss.address})) continue;
        MoveWarning line = loss.warning();
        if (line.address.empty()) line.address = "the root " + root;
        (loss.is_certain ? out[root].lost : out[root].unknown).push_back(std::move(line));
      }
    }
    std::erase_if(out, [](const auto& root) { return root.second.text().empty(); });
    return out;
  }
};

}  // namespace tfpp::detail
