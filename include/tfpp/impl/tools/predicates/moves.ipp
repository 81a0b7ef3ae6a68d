// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/predicates/moves.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/features/testing/narrowing.hpp>
#include <tfpp/impl/features/testing/subject_search.hpp>
#include <tfpp/impl/language/credentials/secret_text.hpp>
#include <tfpp/impl/tools/predicates/state_comparison.hpp>
#include <tfpp/impl/tools/predicates/subject_versions.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace tfpp::testing {

TFPP_INLINE Verdict keeps_addresses(const Subject& before, const Subject& after,
                                    const Selector& selector) {
  for (const Subject* version : {&before, &after})
    if (!version->problem().empty()) return Verdict::cannot_tell(version->problem());
  if (detail::Access::skips_modules(selector))
    return Verdict::cannot_tell(
        "keeps_addresses follows moves into modules; remove without_modules()");
  const std::optional<Target> target = detail::loaded_target_of(before, after);
  detail::ComparedVersion earlier = detail::version_of(before, target);
  detail::ComparedVersion later = detail::version_of(after, target);
  if (!earlier.root || !later.root) {
    return Verdict::cannot_tell(
        detail::joined({"the ", earlier.root ? "later" : "earlier", " version does not load:\n",
                        (earlier.root ? later : earlier).root.diagnostics().text()}));
  }
  detail::choose_lent_files(earlier, later, after);
  detail::choose_lent_files(later, earlier, before);
  const detail::SubjectSearch::Selection narrowed =
      detail::Access::conditions(selector).empty()
          ? detail::SubjectSearch::Selection()
          : detail::SubjectSearch(before, selector).selection();
  if (!narrowed.problem.empty()) return testing::Verdict::cannot_tell(narrowed.problem);
  const bool selects_calls = detail::Access::block_type(selector) == grammar::module_block.name;
  const auto find_losses = [&](bool is_certainly_selected) {
    const auto selects = [&](std::string_view type, std::string_view kind, std::string_view name) {
      if (!detail::Access::selects(selector, type, kind, name)) return false;
      const std::string address = detail::joined({selects_calls ? type : kind, ".", name});
      return is_certainly_selected ? narrowed.certain.contains(address)
                                   : !narrowed.excluded.contains(address);
    };
    return detail::find_losses(earlier, later, target, {selects, selects_calls});
  };
  const std::string what = selector.description();
  detail::Losses losses = find_losses(false);
  if (losses.is_certain && !detail::Access::conditions(selector).empty() &&
      !find_losses(true).is_certain) {
    losses.is_certain = false;
    losses.lines.emplace_back(
        "cannot tell whether these meet the conditions of where in the earlier version");
  }
  if (const std::string source = detail::source_of_other_state(earlier, later, target);
      !source.empty()) {
    losses.lines.push_back(detail::joined(
        {"cannot tell whether the state is kept: ", source, " may name another one"}));
  }
  if (const std::string file = detail::file_in_new_folder(earlier, later); !file.empty()) {
    losses.lines.push_back(
        detail::joined({"cannot tell what ", file,
                        " does to the root in its new directory; save the project with moves"}));
  }
  std::string message;
  for (const std::string& line : losses.lines)
    message.append(message.empty() ? "" : "\n")
        .append(detail::text::printable(detail::without_passwords(line)));
  if (losses.is_certain && earlier.is_saved() && detail::Access::held(after) != nullptr)
    message +=
        "\nThe moves that a save records are only in its directory; to count them, pass that "
        "directory as the later version.";
  if (!message.empty())
    return losses.is_certain ? Verdict(false, message) : testing::Verdict::cannot_tell(message);
  if (losses.selected == 0 && !narrowed.excluded.empty())
    return {false, detail::nothing_meets_conditions(what + " in the earlier version")};
  if (losses.selected == 0)
    return {false, detail::joined({"there is no ", what, " in the earlier version"})};
  return {true, detail::joined({what, ": all ", std::to_string(losses.selected), " are kept",
                                losses.assumptions})};
}

}  // namespace tfpp::testing
