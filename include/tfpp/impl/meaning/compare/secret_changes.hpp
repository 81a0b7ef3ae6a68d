// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/meaning/compare/difference_recorder.hpp>

#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Keeps the defaults of sensitive and ephemeral variables out of a list of changes.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Returns whether a flag of a variable is set to anything but false.
inline bool may_be_true(const ValueReader& flag) {
  if (flag.is_null()) return false;
  const std::string json = flag.json();
  return json != "false" && json != "\"false\"";
}

/// Hides the default of each variable that is secret in either document. The changes within one
/// default become a single change, because its keys are secret too.
inline std::vector<Change> without_secrets(std::vector<Change> changes, const Document& before,
                                           const Document& after) {
  if (changes.empty()) return changes;
  std::set<std::string> secret;
  std::set<std::string> with_default;
  for (const Document* document : {&before, &after}) {
    for (const BlockView& variable : document->blocks(grammar::variable_block.name)) {
      if (may_be_true(variable.get("sensitive")) || may_be_true(variable.get("ephemeral")))
        secret.insert(variable.address());
      if (variable.get("default")) with_default.insert(variable.address());
    }
  }
  constexpr std::string_view hidden = "(sensitive value)";
  std::vector<Change> out;
  out.reserve(changes.size());
  for (Change& change : changes) {
    const bool is_part = change.path.starts_with("default.") || change.path.starts_with("default[");
    if ((is_part || change.path == "default" || change.path.empty()) &&
        secret.contains(change.address) && with_default.contains(change.address)) {
      if (is_part) {
        change.kind = ChangeKind::changed;
        change.path = "default";
      }
      if (change.kind != ChangeKind::added) change.before = hidden;
      if (change.kind != ChangeKind::removed) change.after = hidden;
      if (is_part && !out.empty() && out.back() == change) continue;
    }
    out.push_back(std::move(change));
  }
  return out;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
