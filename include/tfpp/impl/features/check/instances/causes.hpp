// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Why a value is not wholly known. It may name more causes than the value has.
struct Causes {
  /// A sentence without its full stop, and what kind of cause it describes.
  struct Note {
    std::string text{};
    bool is_about_library = false;
    bool is_unmocked_data = false;
    /// `text` ends with the note that caused this one. This is the length of the part before that.
    std::size_t own_size = 0;

    [[nodiscard]] std::string_view first_cause() const {
      return std::string_view(text).substr(own_size);
    }

    friend bool operator<(const Note& a, const Note& b) noexcept { return a.text < b.text; }
  };

  /// The `id` of a new resource, which Terraform cannot know either.
  static constexpr unsigned new_id = 1U;
  /// A data source or a function that waits for the apply.
  static constexpr unsigned late = 2U;
  /// Any other cause, or an operation for which Terraform may know more.
  static constexpr unsigned other = 4U;
  /// Terraform knows the value when it plans, as it knows a data source that has no mock.
  static constexpr unsigned offline = 8U;
  /// An error that has been reported.
  static constexpr unsigned error = 16U;
  /// A whole object with arguments that are not set; see `PlanContext::unset_names`.
  static constexpr unsigned unset = 32U;
  /// A whole new object; see `PlanContext::computed_names`.
  static constexpr unsigned whole = 64U;
  /// The value holds a mocked module that cannot be read, and so lacks its other outputs.
  static constexpr unsigned partial = 128U;
  /// The value comes from an output that is sensitive as a whole.
  static constexpr unsigned secret = 256U;
  /// The value comes from a root that is applied earlier, so Terraform will know even a new `id`.
  static constexpr unsigned applied = 512U;
  /// A data source that Terraform reads when it plans, if the provider plans its arguments.
  static constexpr unsigned may_be_read = 1024U;

  static constexpr std::size_t most_notes = 4;

  unsigned flags = 0;
  /// The first few notes. They belong to a `CauseNotes`.
  std::vector<const Note*> notes{};

  [[nodiscard]] bool has(unsigned flag) const noexcept { return (flags & flag) != 0; }
  /// Returns whether the unknown parts are certain to be unknown in a real plan too.
  [[nodiscard]] bool is_unknown_in_real_plan() const noexcept {
    return has(new_id | late) && !has(other | offline | error);
  }

  /// Returns whether the unknown parts are certain to be known in a real plan.
  [[nodiscard]] bool are_only_unmocked_data() const noexcept {
    return flags == (other | offline) && !notes.empty() && notes.size() < most_notes &&
           std::ranges::all_of(notes, [](const Note* note) { return note->is_unmocked_data; });
  }

  /// @pre `is_unknown_in_real_plan()`
  [[nodiscard]] const char* late_source() const {
    return has(new_id) ? "the id of a resource that does not exist yet"
                       : "a value that is known only after apply";
  }

  void add(const Causes& more) {
    flags |= more.flags;
    for (const Note* note : more.notes) {
      if (std::ranges::find(notes, note) != notes.end()) continue;
      notes.insert(note->is_about_library ? notes.begin() : notes.end(), note);
      if (notes.size() > most_notes) notes.pop_back();
    }
  }

  /// Returns the notes as one sentence, without its full stop.
  [[nodiscard]] std::string text() const {
    std::string out;
    for (const Note* note : notes) out.append(out.empty() ? "" : "; ").append(note->text);
    return out;
  }
};

/// A value, and why parts of it are unknown.
struct Traced {
  EvaluatedValue value{};
  Causes causes{};

  /// Returns the result of an evaluation whose error has been reported.
  static Traced failed() { return {{}, {Causes::error}}; }
};

/// Stores each note once, and the causes of the unknown values that have an origin. A value keeps
/// its origin in collections, so it does not take on the causes of its neighbors.
class CauseNotes {
 public:
  Causes cause(unsigned flags, std::string text, bool is_about_library = false) {
    return {flags, {&*notes_.insert({std::move(text), is_about_library}).first}};
  }
  /// Returns a cause that follows from another. Only the first of a chain is repeated.
  Causes consequence(unsigned flags, const std::string& text, std::string_view first_cause) {
    return {flags,
            {&*notes_.insert({text + std::string(first_cause), false, false, text.size()}).first}};
  }
  /// Returns a cause that Terraform does not have.
  Causes offline(std::string text, bool is_about_library = false) {
    return cause(Causes::other | Causes::offline, std::move(text), is_about_library);
  }

  /// Returns the cause for a data source that Terraform reads when it plans.
  Causes unmocked_data(std::string text) {
    return {Causes::other | Causes::offline,
            {&*notes_.insert({std::move(text), false, true}).first}};
  }

  /// Gives an unknown value its causes as its origin.
  void record(Traced& traced) {
    if (traced.value.is_known()) return;
    const auto [at, is_new] = numbers_.try_emplace({traced.causes.flags, traced.causes.notes},
                                                   static_cast<std::uint32_t>(origins_.size() + 1));
    if (is_new) origins_.push_back(traced.causes);
    Access::set_origin(traced.value, at->second);
  }

  /// Narrows `all` to the causes of `value`. Returns `all` if the value is large, or if one of its
  /// parts has no origin.
  [[nodiscard]] Causes narrowed(const Causes& all, const EvaluatedValue& value) const {
    Causes own{all.flags & (Causes::partial | Causes::secret | Causes::error)};
    std::size_t steps = 256;
    return !all.has(Causes::applied) && add_origins(own, value, steps) ? own : all;
  }

 private:
  bool add_origins(Causes& own, const EvaluatedValue& value, std::size_t& steps) const {
    if (value.is_wholly_known()) return true;
    if (!value.is_known()) {
      const bool is_recorded =
          Access::origin(value) != 0 && Access::origin(value) <= origins_.size();
      if (is_recorded) own.add(origins_[Access::origin(value) - 1]);
      return is_recorded;
    }
    if (value.size() > steps) return false;
    steps -= value.size();
    for (const EvaluatedValue& part : value.elements())
      if (!add_origins(own, part, steps)) return false;
    return true;
  }

  std::set<Causes::Note> notes_{};
  std::vector<Causes> origins_{};
  std::map<std::pair<unsigned, std::vector<const Causes::Note*>>, std::uint32_t> numbers_{};
};

}  // namespace tfpp::detail
