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

namespace tfpp::testing {

TFPP_INLINE Verdict has_diagnostic(const Diagnostics& found, std::string_view rule,
                                   std::string_view address) {
  using detail::joined;
  const std::string wanted =
      joined({"[", rule, "]", address == "*" ? "" : " in ", address == "*" ? "" : address});
  for (const Diagnostic& one : found.with_notes()) {
    if (detail::matches_glob(rule, one.rule) && detail::matches_glob(address, one.address))
      return {true, "found " + wanted};
  }
  detail::SimilarNames similar(rule);
  for (const Rule& known : all_rules) similar.consider(known.id);
  const std::string hint = similar.best().empty() || similar.best() == rule
                               ? ""
                               : joined({" (did you mean ", similar.best(), "?)"});
  std::string text = found.text();
  if (text.empty()) return {false, joined({"expected ", wanted, hint, ", found no diagnostics"})};
  text.pop_back();
  text = joined({"expected ", wanted, hint, ", found:\n", text});
  for (const Diagnostic& one : found) {
    if (one.violates(rules::too_many_problems, rules::unreadable_file, rules::unreadable_folder,
                     rules::json_syntax, rules::native_syntax))
      return Verdict::cannot_tell(std::move(text));
  }
  return {false, std::move(text)};
}

}  // namespace tfpp::testing
