// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/glob.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/similar_names.hpp>
#include <tfpp/impl/check/testing/place.hpp>
#include <tfpp/impl/check/testing/slips.hpp>
#include <tfpp/impl/language/grammar/provider_habits.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Reads a guard that has passed once more, as its author may have meant it. This finds the slips
/// that no schema can show, such as a misspelled key, but only where they decide the verdict.
class Rereading {
 public:
  /// A reading assumes the slips up to one of these.
  enum class Slip : std::uint8_t {
    none,
    likely,    ///< The guard cannot tell.
    possible,  ///< Right guards look like this too, so the verdict only mentions it.
  };

  /// Returns whether another reading could end differently.
  [[nodiscard]] bool is_worthwhile() const noexcept { return is_worthwhile_; }
  /// Starts to read the guard for one object.
  void start(Slip assumed) {
    assumed_ = assumed;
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
  bool assumes(Slip slip, std::string advice) {
    is_worthwhile_ = true;
    if (slip <= assumed_) advice_.insert(std::move(advice));
    return slip <= assumed_;
  }

  /// Notes that a selected object has a bool, or its text, in the argument `name`.
  void note_switch(std::string_view name) { switches_.emplace(name); }
  [[nodiscard]] bool is_switch(std::string_view name) const { return switches_.contains(name); }

  /// Returns the member of `parent` that this reading takes `name` for.
  /// @param found what has exactly that name
  Place::Member member(const Place& parent, std::string_view name, Place found) {
    const bool is_missing = found.form() == Found::unset && !found.value();
    if (is_missing && !parent.is_in_plan() && (!found.item() || found.item().is_computed())) {
      const std::string_view stem = derived_from(name);
      if (Place base = stem.empty() ? Place() : parent.member(stem);
          base.value() &&
          assumes(Slip::likely, joined({"only a plan has ", name, "; did you mean ", stem, "?"})))
        return taken({stem, std::move(base)});
    }
    if (!is_missing || found.item()) spelled_.emplace(name);
    if (spelled_.contains(name)) return {name, std::move(found)};
    const auto is_covered = [&](const Place::Member& one) { return matches_glob(name, one.name); };
    if (name.find('*') != std::string_view::npos &&
        std::ranges::any_of(parent.members(), is_covered) &&
        assumes(Slip::likely, "a key has no wildcards; name each key, or use satisfies"))
      return taken({name, parent.unknown("any key")});
    for (const Slip slip : {Slip::likely, Slip::possible}) {
      for (Place::Member& other : parent.members()) {
        if (other.computed_key || other.place.item()) continue;
        const std::string advice =
            slip == Slip::likely ? respell(name, other) : relocate(name, other);
        if (advice.empty()) continue;
        if (!assumes(slip, joined({"there is no \"", name, "\"; ",
                                   parent.is_sensitive() ? "check its spelling"
                                                         : std::string_view(advice)})))
          return {name, std::move(found)};
        return taken(std::move(other));
      }
    }
    return {name, std::move(found)};
  }

  /// Returns whether this reading lets `given` match `text`, or with `is_part` a part of it.
  bool takes_for(std::string_view given, std::string_view text, bool is_part) {
    // In a policy, `*` and `s3:*` are plain values.
    if (given == "*" || (given.ends_with('*') && given.find(':') != std::string_view::npos))
      return false;
    if (given.find('|') != std::string_view::npos) {
      for (std::size_t at = 0, end = 0; at < given.size(); at = end + 1) {
        end = (std::min)(given.find('|', at), given.size());
        if (end != at && takes_for(given.substr(at, end - at), text, is_part)) return true;
      }
      return false;
    }
    std::string glob = letters_of(given);
    const bool is_regex = std::erase_if(glob, [](char c) {
                            return std::string_view("^$()").find(c) != std::string_view::npos;
                          }) != 0;
    is_part = is_part || text.ends_with(joined({"/", given}));
    for (std::size_t at = 0; (at = glob.find(".*")) != std::string::npos;) glob.erase(at, 1);
    return matches_glob(is_part || is_regex ? '*' + glob + '*' : glob, letters_of(text)) &&
           assumes(Slip::possible,
                   "case and spacing count, and * is no wildcard; did you mean substring, or (?i) "
                   "or .* in a regex?");
  }

 private:
  [[nodiscard]] Place::Member taken(Place::Member other) {
    has_taken_key_ = true;
    // A right guard may forbid one spelling of a key.
    if (assumed_ == Slip::likely) other.place.count_as_unset();
    return other;
  }

  // These two return advice if `name` may mean `other` or a part of it, which `other` then becomes.

  static std::string respell(std::string_view name, Place::Member& other) {
    if (is_slip_of_key(name, other.name)) return joined({"did you mean ", other.name, "?"});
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

  static std::string relocate(std::string_view name, Place::Member& other) {
    const bool is_short_form = (std::min)(name.size(), other.name.size()) >= 3 &&
                               (other.name.starts_with(name) || name.starts_with(other.name));
    if (SimilarNames(name).consider(other.name) || is_short_form)
      return joined({"did you mean [\"", other.name, "\"]?"});
    for (const Place& element : other.place.elements()) {
      const Place inner = element.member(name);
      if (!inner.value() && inner.form() != Found::object && inner.form() != Found::list) continue;
      // Any of the nested blocks may be meant.
      other.place = inner.unknown("a nested argument");
      return joined({"did you mean the one in ", other.name, "?"});
    }
    return {};
  }

  Slip assumed_ = Slip::none;
  bool is_worthwhile_ = false;
  bool has_taken_key_ = false;
  std::set<std::string> advice_{};
  /// The names that some selected object has. They are no slips in the others.
  std::set<std::string, std::less<>> spelled_{};
  std::set<std::string, std::less<>> switches_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
