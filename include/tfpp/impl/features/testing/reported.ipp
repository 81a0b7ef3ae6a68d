// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/reported.hpp>
#include <tfpp/error.hpp>
#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/rules.hpp>

#include <string>
#include <utility>

namespace tfpp::detail {

inline void require_built_in_rule(std::string_view rule, bool may_be_custom) {
  SimilarNames similar(rule);
  for (const Rule& known : all_rules) {
    if (matches_glob(rule, known.id)) return;
    similar.consider(known.id);
  }
  if (!similar.best().empty())
    fail({"there is no rule \"", rule, "\"; did you mean ", similar.best(), "?"});
  if (!may_be_custom)
    fail({"there is no rule \"", rule, "\"; docs/rules/README.md lists the built-in rules"});
}

TFPP_INLINE testing::Verdict judge_diagnostics(const Diagnostics& found, std::string_view rule,
                                               std::string_view address, UserRule custom) {
  const std::string wanted =
      joined({"[", rule, "]", address == "*" ? "" : " in ", address == "*" ? "" : address});
  bool is_known = custom == UserRule::named;
  for (const Diagnostic& one : found.with_notes()) {
    if (!matches_glob(rule, one.rule)) continue;
    if (matches_glob(address, one.address)) return {true, "found " + wanted};
    is_known = true;
  }
  if (!is_known) require_built_in_rule(rule, custom == UserRule::possible);
  std::string text = found.text();
  if (text.empty()) return {false, joined({"expected ", wanted, ", found no diagnostics"})};
  text.pop_back();
  text = joined({"expected ", wanted, ", found:\n", text});
  for (const Diagnostic& one : found) {
    if (one.violates(rules::too_many_problems, rules::unreadable_file, rules::unreadable_folder,
                     rules::json_syntax, rules::native_syntax))
      return testing::Verdict::cannot_tell(std::move(text));
  }
  return {false, std::move(text)};
}

}  // namespace tfpp::detail
