// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/tools/predicates/change_search.hpp>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Implements `each_has`: finds the owners that no partner names.
class LinkSearch {
 public:
  LinkSearch(const TestedPlans& plans, const testing::ChangeSelector& owners,
             const testing::ChangeSelector& partners, const testing::ChangeLink& link)
      : owners_(plans, owners), partners_(plans, partners), link_(link) {}

  Judgment judge(const std::vector<testing::Expectation>& expected) {
    const std::vector<Candidate> all_owners = owners_.selected();
    const std::vector<Candidate> partners = partners_.selected();
    std::string problem = problem_of(owners_, all_owners, link_.attribute, {});
    if (problem.empty()) problem = problem_of(partners_, partners, link_.argument, expected);
    if (!problem.empty()) return Judgment::cannot_tell(std::move(problem));
    // With no owner, it remains to rule out a mistake in their pattern.
    if (all_owners.empty()) return owners_.judge(Quantifier::none, 0, {});

    any_owner_ = partners_.left_out(expected);
    // A partner may also name an object that the conditions leave out.
    for (const Candidate& owner : all_owners)
      if (const std::optional<std::string> key = key_of(at(owner, link_.attribute)))
        ++by_key_[*key].owners[owner.origin];
    for (const Candidate& partner : Narrowing(partners_.selector_.conditions).kept(partners))
      note_partner(partner, expected);
    const std::vector<Candidate> owners = Narrowing(owners_.selector_.conditions).kept(all_owners);
    std::string missing;
    std::string open;
    std::size_t count = 0;
    for (const Candidate& owner : owners) {
      const Answer answer = answer_for(owner);
      if (answer.strength == Strength::certain) continue;
      const bool is_missing = answer.strength == Strength::none && owner.doubt.empty();
      const bool is_in_doubt = answer.strength == Strength::none && !owner.doubt.empty();
      const std::string& reason =
          is_in_doubt || answer.reason.empty() ? owner.doubt : answer.reason;
      // Finding a place takes a search of its file.
      const bool is_located = is_missing && ++count <= BlockSearch::most_located;
      (is_missing ? missing : open) +=
          "\n  " +
          text::printable(joined({owner.address, owner.origin, is_located ? owner.locate() : "",
                                  reason.empty() ? "" : ": ", reason}));
    }
    const std::string gap = open.empty() ? owners_.left_out({}) : any_owner_;
    if (!gap.empty()) open += "\n  " + gap;
    const std::string claim =
        joined({"each ", owners_.description(), " has a matching ", partners_.description(),
                " whose ", link_.argument, " is its ", link_.attribute});
    if (!missing.empty())
      return {{false, joined({"expected that ", claim, ", but these have none:", missing})}};
    if (!open.empty())
      return Judgment::cannot_tell(
          joined({"cannot tell whether ", claim, ":", open, causes(expected)}));
    return {{true, claim}, {}, remark_on_mocks(owners_.tested_)};
  }

 private:
  /// Starts the key of an unknown string. No UTF-8 text has this byte.
  static constexpr char unknown_mark = '\xFF';

  enum class Strength : std::uint8_t { none, possible, certain };
  /// Whether an owner has a partner, and if not certainly, why.
  struct Answer {
    Strength strength = Strength::none;
    std::string reason{};
  };
  /// The objects that have one value in the link, by root.
  struct Linked {
    std::map<std::string, std::size_t> owners{};
    std::map<std::string, Answer> best_partner{};
  };

  static std::string problem_of(const ChangeSearch& search, const std::vector<Candidate>& found,
                                std::string_view path, std::vector<testing::Expectation> expected) {
    if (std::string failure = search.failure(); !failure.empty()) return failure;
    expected.push_back(testing::with(path));
    for (const testing::Expectation& one : expected)
      if (!one.error().empty()) return one.error();
    const GuardCheck check = search.guard_check();
    std::string problem = Narrowing(search.selector_.conditions).problem(check, found);
    return problem.empty() ? check.misfit(expected, found) : problem;
  }

  /// Says why the links, and the values that the selectors and `expected` test, are unknown.
  [[nodiscard]] std::string causes(const std::vector<testing::Expectation>& expected) const {
    UnknownCauses out;
    for (const ChangedObject& partner : partners_.objects_) out.add(partner, link_.argument);
    return out.add(owners_.objects_, owners_.selector_.conditions)
        .add(partners_.objects_, partners_.selector_.conditions)
        .add(partners_.objects_, expected)
        .text();
  }

  static TestedValue at(const Candidate& object, std::string_view path) {
    TestedValue value = object.place;
    for (const PathStep& step : read_path(path)) value = value.at(step);
    return value;
  }

  static std::optional<std::string> key_of(const TestedValue& value) {
    if (value.form() == Found::number) return value.primitive().as_number().text();
    if (value.form() == Found::text) return value.primitive().as_string();
    // All copies of an unknown string share its parts.
    const EvaluatedValue text = value.value() ? value.partial_text() : EvaluatedValue();
    if (Access::text_parts(text) == nullptr) return std::nullopt;
    return unknown_mark + std::to_string(std::bit_cast<std::uintptr_t>(
                              Access::text_parts(text)->elements().data()));
  }

  static Answer compared(const Candidate& partner,
                         const std::vector<testing::Expectation>& expected) {
    Rereading reading;
    MatchRecord record(reading);
    for (const testing::Expectation& one : expected) Access::match(one, partner.place, record);
    if (record.matches() && partner.doubt.empty()) return {Strength::certain};
    for (const Mismatch& one : record.mismatches())
      if (one.is_certain)
        return {Strength::none, joined({partner.address, " differs in ", one.path})};
    std::string doubt = partner.doubt;
    if (!record.matches()) {
      const Mismatch& first = record.mismatches().front();
      doubt = first.found.kind == Wording::Kind::advice
                  ? joined({first.path, " spells ", first.found.text})
                  : first.path + " is not set, unknown or of another kind";
    }
    return {Strength::possible, joined({"in ", partner.address, ", ", doubt})};
  }

  void note_partner(const Candidate& partner, const std::vector<testing::Expectation>& expected) {
    const Answer answer = compared(partner, expected);
    const TestedValue link = at(partner, link_.argument);
    if (link.form() == Found::unset) return;
    has_partner_ = has_partner_ || answer.strength != Strength::none;
    for (const TestedValue& one :
         link.form() == Found::list ? link.elements() : std::vector{link}) {
      const std::optional<std::string> key = key_of(one);
      const bool names_owner = key && by_key_.contains(*key) && !by_key_[*key].owners.empty();
      if (key && (names_owner || !key->starts_with(unknown_mark))) {
        has_stray_partner_ =
            has_stray_partner_ || (!names_owner && answer.strength != Strength::none);
        Answer& best = by_key_[*key].best_partner[partner.origin];
        if (answer.strength >= best.strength) best = answer;
      } else if (answer.strength != Strength::none) {
        any_owner_ =
            joined({"the ", link_.argument, " of ", partner.address, " is not a known string"});
      }
    }
  }

  [[nodiscard]] Answer answer_for(const Candidate& owner) const {
    const auto unidentified = [&](std::string_view state) {
      return Answer{Strength::possible,
                    joined({"its ", link_.attribute, " is ", state,
                            "; give each object its own with a function in Mocks::resource"})};
    };
    const std::optional<std::string> key = key_of(at(owner, link_.attribute));
    if (!key) return has_partner_ || !any_owner_.empty() ? unidentified("unknown") : Answer();
    const Linked& linked = by_key_.at(*key);
    Answer best;
    // Environments often repeat a value, and a partner then counts only in its own root.
    for (const auto& [root, answer] : linked.best_partner)
      if ((root == owner.origin || linked.owners.size() == 1) && answer.strength >= best.strength)
        best = answer;
    // No literal names what the provider has yet to choose.
    if (best.strength == Strength::none && has_stray_partner_ && key->starts_with(unknown_mark) &&
        !Access::is_left_to_provider(
            Access::text_parts(at(owner, link_.attribute).partial_text())->elements()[1]))
      return {Strength::possible,
              joined({"its ", link_.attribute, " is unknown, and a partner may name it"})};
    if (best.strength == Strength::none)
      return any_owner_.empty() ? best : Answer{Strength::possible, "no known partner matches"};
    return linked.owners.at(owner.origin) == 1 ? best : unidentified("that of another object too");
  }

  ChangeSearch owners_;
  ChangeSearch partners_;
  const testing::ChangeLink& link_;
  std::map<std::string, Linked> by_key_{};
  /// Whether any partner may meet the expectations.
  bool has_partner_ = false;
  /// Whether such a partner has a known link that no owner is known to have.
  bool has_stray_partner_ = false;
  /// Why any owner may have a partner, or an empty string.
  std::string any_owner_{};
};

}  // namespace tfpp::detail
