// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/compare/change.hpp>
#include <tfpp/impl/base/lean_vector.hpp>
#include <tfpp/impl/compare/report/report_text.hpp>
#include <tfpp/impl/compare/report/reported_expression.hpp>
#include <tfpp/impl/compare/report/reported_file.hpp>
#include <tfpp/impl/compare/report/value_changes.hpp>

#include <cstddef>
#include <string_view>
#include <utility>

namespace tfpp::detail {

constexpr std::string_view sign_of(ChangeKind kind) noexcept {
  constexpr std::string_view signs[] = {"+", "-", "~"};
  return signs[static_cast<std::size_t>(kind)];
}

/// Groups changes by their addresses.
class ReportSections {
 public:
  /// The indentation of the changes in a block.
  static constexpr std::size_t indentation = 4;

  /// A section that is being written. Its items are still in `text`.
  struct Draft {
    ReportSection section{};
    ReportText text{};
    /// If only one document has the block, its index in `BlockRenames`.
    std::size_t block = static_cast<std::size_t>(-1);
  };

  [[nodiscard]] LeanVector<Draft>& all() noexcept { return drafts_; }

  /// Starts a section that has no lines yet.
  Draft& start(const std::string& address, ChangeKind kind) {
    Draft& draft = drafts_.push_back(Draft{{address}});
    if (kind == ChangeKind::added) draft.section.kind = ReportSection::Kind::added;
    if (kind == ChangeKind::removed) draft.section.kind = ReportSection::Kind::removed;
    return draft;
  }

  /// Returns the text below the line `~ address`, and starts that section if it is missing.
  ReportText& below(const std::string& address) {
    if (drafts_.empty() || !continues(drafts_.back().section, address))
      start(address, ChangeKind::changed);
    return drafts_.back().text;
  }

  /// Prints a change of a value. Its kind says which of the two versions count.
  void add_value(const Change& change, const ReportedValue& before, const ReportedValue& after,
                 bool is_set = false) {
    const bool is_changed = change.kind == ChangeKind::changed;
    const bool is_below =
        !change.path.empty() || (is_changed && ValueChanges::compares_parts(before, after));
    if (!is_below) start(change.address, change.kind).section.has_address_line = false;
    ValueChanges changes(is_below ? below(change.address) : drafts_.back().text);
    const ValueChanges::Place place{is_below ? indentation : 0,
                                    is_below ? change.path : change.address,
                                    /*is_inside=*/false, is_set};
    if (is_changed) return changes.print(place, before, after);
    changes.print_whole(sign_of(change.kind), place,
                        change.kind == ChangeKind::added ? after : before);
  }

  /// Prints a change whose documents are not at hand. Of a whole block it prints only the address,
  /// because the guesses about its secrets are missing.
  void add(const Change& change) {
    const bool is_local =
        change.address.starts_with("local.") || change.address.starts_with("local[");
    if (change.path.empty() && !is_local && change.kind != ChangeKind::changed) {
      start(change.address, change.kind).section.type =
          change.address.substr(0, change.address.rfind('.'));
      return;
    }
    add_value(change, ReportedExpression::of_json(change.before),
              ReportedExpression::of_json(change.after));
  }

  /// Returns the sections that have something to say.
  [[nodiscard]] LeanVector<ReportSection> take() {
    LeanVector<ReportSection> sections;
    for (Draft& draft : drafts_) {
      draft.section.items = draft.text.take();
      if (draft.section.kind != ReportSection::Kind::changed || !draft.section.items.empty())
        sections.push_back(std::move(draft.section));
    }
    return sections;
  }

 private:
  static bool continues(const ReportSection& last, const std::string& address) noexcept {
    return last.kind == ReportSection::Kind::changed && last.has_address_line &&
           last.address == address;
  }

  LeanVector<Draft> drafts_{};
};

}  // namespace tfpp::detail
