// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/misspelling.hpp>
#include <tfpp/impl/features/testing/tested_value.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Reads a guard that has passed once more, as its author may have meant it. This finds the slips
/// that no schema can show, such as a misspelled key, but only where they decide the verdict.
class Rereading {
 public:
  /// Returns whether the first reading met a possible slip, so that a second could end differently.
  [[nodiscard]] bool is_worthwhile() const noexcept { return is_worthwhile_; }
  /// Starts to read the guard for one object.
  void start(bool corrects_slips) {
    corrects_slips_ = corrects_slips;
    advice_.clear();
    has_taken_key_ = false;
  }
  /// Returns whether this reading has taken a key for another.
  [[nodiscard]] bool has_taken_key() const noexcept { return has_taken_key_; }
  /// Says what to write instead of the slips that were assumed.
  [[nodiscard]] std::string advice() const {
    std::string out;
    for (const std::string& line : advice_) out.append("\n  ").append(text::printable(line));
    return out;
  }

  /// Notes that there may be a slip here, and returns whether this reading assumes one.
  bool assumes(std::string advice) {
    is_worthwhile_ = true;
    if (corrects_slips_) advice_.insert(std::move(advice));
    return corrects_slips_;
  }

  /// Notes that a selected object has a bool, or its text, in the argument `name`.
  void note_switch(std::string_view name) { switches_.emplace(name); }
  [[nodiscard]] bool is_switch(std::string_view name) const { return switches_.contains(name); }

  /// Returns the member of `parent` that this reading takes `name` for.
  /// @param found what has exactly that name
  TestedValue::Member member(const TestedValue& parent, std::string_view name, TestedValue found) {
    const bool is_missing = found.form() == Found::unset && !found.value();
    if (is_missing && !parent.is_in_plan() && (!found.item() || found.item().is_computed())) {
      const std::string_view stem = derived_from(name);
      if (TestedValue base = stem.empty() ? TestedValue() : parent.member(stem);
          base.value() && assumes(joined({"only a plan has ", name, "; did you mean ", stem, "?"})))
        return taken({stem, std::move(base)});
    }
    if (!is_missing || found.item()) spelled_.emplace(name);
    if (spelled_.contains(name)) return {name, std::move(found)};
    const auto is_covered = [&](const TestedValue::Member& one) {
      return matches_glob(name, one.name);
    };
    if (name.contains('*') && std::ranges::any_of(parent.members(), is_covered) &&
        assumes("a key has no wildcards; name each key, or use satisfies"))
      return taken({name, parent.unknown("any key")});
    for (TestedValue::Member& other : parent.members()) {
      if (other.computed_key || other.place.item()) continue;
      std::string advice = respell(name, other);
      if (advice.empty()) continue;
      if (parent.is_sensitive()) advice = "check its spelling";
      if (assumes(joined({"there is no \"", name, "\"; ", advice}))) return taken(std::move(other));
    }
    return {name, std::move(found)};
  }

 private:
  [[nodiscard]] TestedValue::Member taken(TestedValue::Member other) {
    has_taken_key_ = true;
    // A right guard may forbid one spelling of a key.
    other.place.count_as_unset();
    return other;
  }

  /// Returns advice if `name` may mean `other` or a part of it, which `other` then becomes.
  static std::string respell(std::string_view name, TestedValue::Member& other) {
    if (misspells_key(name, other.name)) return joined({"did you mean ", other.name, "?"});
    const bool has_index = name.starts_with(joined({other.name, "["}));
    if (!has_index && !name.starts_with(joined({other.name, "."}))) return {};
    if (has_index) other.place = other.place.unknown("an element");
    for (name.remove_prefix(other.name.size()); !has_index && !name.empty();) {
      const std::string_view step = name.substr(1, name.find('.', 1) - 1);
      other.place = other.place.member(step);
      name.remove_prefix(step.size() + 1);
    }
    return "a key in braces is not a path, so nest the braces";
  }

  bool corrects_slips_ = false;
  bool is_worthwhile_ = false;
  bool has_taken_key_ = false;
  std::set<std::string> advice_{};
  /// The names that some selected object has. They are no slips in the others.
  std::set<std::string, std::less<>> spelled_{};
  std::set<std::string, std::less<>> switches_{};
};

}  // namespace tfpp::detail
