// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/evaluate/value.hpp>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Why a value is not wholly known. It may name more causes than the value has.
struct Causes {
  /// A sentence without its full stop, and what kind of cause it describes.
  struct Note {
    std::string text{};
    bool is_about_library = false;

    friend bool operator<(const Note& a, const Note& b) noexcept { return a.text < b.text; }
  };

  /// The `id` of a new resource, which Terraform cannot know either.
  static constexpr unsigned new_id = 1U;
  /// A data source or a function that waits for the apply.
  static constexpr unsigned late = 2U;
  /// Any other cause, or an operation for which Terraform may know more.
  static constexpr unsigned other = 4U;
  /// Something that Terraform knows when it plans.
  static constexpr unsigned offline = 8U;
  /// An error that has been reported.
  static constexpr unsigned error = 16U;
  /// A whole object with arguments that are not set; see `PlanContext::unset_names`.
  static constexpr unsigned unset = 32U;
  /// A whole new object; see `PlanContext::computed_names`.
  static constexpr unsigned whole = 64U;
  /// It holds a mocked module that cannot be read, and so lacks its other outputs.
  static constexpr unsigned partial = 128U;
  /// It comes from an output that is sensitive as a whole.
  static constexpr unsigned secret = 256U;

  unsigned flags = 0;
  /// The first few notes. They belong to a `CauseNotes`.
  std::vector<const Note*> notes{};

  [[nodiscard]] bool has(unsigned flag) const noexcept { return (flags & flag) != 0; }
  /// Returns whether the unknown parts are certain to be unknown in a real plan too.
  [[nodiscard]] bool bind_terraform() const noexcept {
    return has(new_id | late) && !has(other | offline | error);
  }

  /// @pre `bind_terraform()`
  [[nodiscard]] const char* late_source() const {
    return has(new_id) ? "the id of a resource that does not exist yet"
                       : "a value that is known only after apply, such as the result of a data "
                         "source that waits for a new resource, or of timestamp";
  }

  void add(const Causes& more) {
    constexpr std::size_t most = 4;
    flags |= more.flags;
    for (const Note* note : more.notes) {
      if (std::find(notes.begin(), notes.end(), note) != notes.end()) continue;
      notes.insert(note->is_about_library ? notes.begin() : notes.end(), note);
      if (notes.size() > most) notes.pop_back();
    }
  }

  /// Returns the notes as one sentence, without its full stop.
  [[nodiscard]] std::string text() const {
    std::string out;
    for (const Note* note : notes) out.append(out.empty() ? "" : "; ").append(note->text);
    return out;
  }
};

/// Stores each note once.
class CauseNotes {
 public:
  Causes cause(unsigned flags, std::string text, bool is_about_library = false) {
    return {flags, {&*notes_.insert({std::move(text), is_about_library}).first}};
  }
  /// Returns a cause that Terraform does not have.
  Causes offline(std::string text, bool is_about_library = false) {
    return cause(Causes::other | Causes::offline, std::move(text), is_about_library);
  }

 private:
  std::set<Causes::Note> notes_{};
};

/// A value, and why parts of it are unknown.
struct Traced {
  EvaluatedValue value{};
  Causes causes{};
  /// The members of an object that are not wholly known, if their own causes are on record.
  using Members = std::map<std::string, Traced, std::less<>>;
  std::shared_ptr<const Members> members{};

  /// Returns a member with only its own causes, if they are on record.
  [[nodiscard]] std::optional<Traced> member(std::string_view name) const;

  /// Returns the result of an evaluation whose error has been reported.
  static Traced failed() { return {{}, {Causes::error}}; }
};

inline std::optional<Traced> Traced::member(std::string_view name) const {
  if (members == nullptr || !members->contains(name)) return std::nullopt;
  Traced out = members->find(name)->second;
  out.causes.flags |= causes.flags & (Causes::partial | Causes::secret);
  return out;
}

/// Collects the members of an object, and the causes of each.
class TracedObject {
 public:
  void add(std::string name, Traced member) {
    causes_.add(member.causes);
    members_.push_back({name, member.value});
    if (!member.value.is_wholly_known())
      unknown_.insert_or_assign(std::move(name), std::move(member));
  }

  [[nodiscard]] std::size_t size() const noexcept { return members_.size(); }

  [[nodiscard]] Traced finish() {
    Traced out{EvaluatedValue::object(std::move(members_)), std::move(causes_)};
    if (out.value.is_known() && !unknown_.empty())
      out.members = std::make_shared<const Traced::Members>(std::move(unknown_));
    return out;
  }

 private:
  std::vector<EvaluatedValue::Member> members_{};
  Causes causes_{};
  Traced::Members unknown_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
