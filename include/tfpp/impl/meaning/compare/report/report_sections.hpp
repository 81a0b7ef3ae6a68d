// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/compare/change.hpp>
#include <tfpp/impl/meaning/compare/report/report_text.hpp>
#include <tfpp/impl/meaning/compare/report/reported_expression.hpp>
#include <tfpp/impl/meaning/compare/report/value_changes.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// The part of a report about one block or local value.
struct ReportSection {
  std::string address{};
  ReportText text{};
  /// Whether the first line is `~ address`, and further changes can follow below it.
  bool is_open = false;
  /// If only one document has the block, its index in `BlockRenames`.
  std::size_t block = static_cast<std::size_t>(-1);
};

constexpr std::string_view sign_of(ChangeKind kind) noexcept {
  constexpr std::string_view signs[] = {"+", "-", "~"};
  return signs[static_cast<std::size_t>(kind)];
}

/// Groups changes by their addresses.
class ReportSections {
 public:
  /// The indentation of the changes in a block.
  static constexpr std::size_t indentation = 4;

  [[nodiscard]] std::vector<ReportSection>& all() noexcept { return sections_; }

  /// Starts a section that has no lines yet.
  ReportSection& start(const std::string& address) {
    return sections_.emplace_back(ReportSection{address});
  }

  /// Returns the text below the line `~ address`, and adds that line if it is missing.
  ReportText& below(const std::string& address) {
    if (sections_.empty() || !sections_.back().is_open || sections_.back().address != address) {
      start(address).is_open = true;
      sections_.back().text.add({0, address.empty() ? "~ file" : "~ " + address});
    }
    return sections_.back().text;
  }

  /// Prints a change of a value. Its kind says which of the two versions count.
  void add_value(const Change& change, const ReportedValue& before, const ReportedValue& after,
                 bool is_set = false) {
    const bool is_changed = change.kind == ChangeKind::changed;
    const bool is_below =
        !change.path.empty() || (is_changed && ValueChanges::compares_parts(before, after));
    ValueChanges changes(is_below ? below(change.address) : start(change.address).text);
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
    if (change.path.empty() && !is_local && change.kind != ChangeKind::changed)
      return start(change.address)
          .text.add({0, joined({sign_of(change.kind), " ", change.address})});
    add_value(change, ReportedExpression::of_json(change.before),
              ReportedExpression::of_json(change.after));
  }

  [[nodiscard]] std::string text() const {
    std::string out;
    for (const ReportSection& section : sections_) out += section.text.str();
    return out;
  }

 private:
  std::vector<ReportSection> sections_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
