// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/moves/suggestions.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>

namespace tfpp {

TFPP_INLINE std::vector<Moved> MoveSuggestions::blocks(const std::source_location& where) const {
  std::vector<Moved> out;
  for (const SuggestedMove& move : moves)
    out.emplace_back(move.from, move.to, where).comment(move.reason);
  return out;
}

TFPP_INLINE std::string MoveSuggestions::text() const {
  std::string out = diagnostics.text();
  const auto add = [&](const std::string& line) {
    (out += detail::text::printable(detail::without_passwords(line))) += '\n';
  };
  for (const SuggestedMove& move : moves)
    add(detail::joined({move.from, " -> ", move.to, " (", move.reason, ")"}));
  for (const RefusedMove& move : refused) {
    std::string to;
    for (const std::string& candidate : move.candidates)
      to += detail::joined({to.empty() ? " to " : " or ", candidate});
    add(move.remedy.empty() ? detail::joined({move.from, " is not moved, because ", move.reason,
                                              "; write a moved block", to})
                            : detail::joined({move.from, " is not moved", to, ", because ",
                                              move.reason, "; ", move.remedy}));
  }
  for (const MoveWarning& object : lost)
    add(detail::joined({object.address, " would be destroyed: ", object.reason}));
  for (const MoveWarning& part : unknown)
    add(detail::joined({part.address, " cannot be compared: ", part.reason}));
  return out;
}

}  // namespace tfpp
