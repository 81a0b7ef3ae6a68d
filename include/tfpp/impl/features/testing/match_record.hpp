// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/features/testing/matcher.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/features/testing/rereading.hpp>
#include <tfpp/impl/features/testing/shape.hpp>
#include <tfpp/impl/features/testing/tested_value.hpp>
#include <tfpp/impl/language/credentials/credential_names.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// A path at which the actual value differs from the expected value.
struct Mismatch {
  std::string path{};
  Wording expected;
  Wording found;
  /// False if the values may turn out equal.
  bool is_certain = true;
  /// Whether it is about a member of JSON text whose secrets are already hidden.
  bool is_screened = false;
  /// What is at the path, if that is why the mismatch is not certain.
  enum class Doubt : std::uint8_t { other, expression, computed, unset } doubt = Doubt::other;

  /// `tags.Name: expected "web", found "app"`
  [[nodiscard]] std::string text() const {
    return text::printable(joined(
        {path, path.empty() ? "" : ": ", "expected ", expected.text, ", found ", found.text}));
  }
};

/// Collects the mismatches and pending captures of one match. There are three outcomes: `matches`,
/// `differs`, and neither, which means that it cannot tell. Adding to a record is a logical "and".
class MatchRecord {
 public:
  /// A path at which a matcher has matched, and the value there.
  struct Part {
    std::string path{};
    std::string value{};
    /// See `Mismatch`.
    bool is_screened = false;
  };

  /// `reading` must outlive the record.
  explicit MatchRecord(Rereading& reading, std::string path = {})
      : reading_(&reading), path_(std::move(path)) {}

  [[nodiscard]] Rereading& reading() const noexcept { return *reading_; }

  /// Returns a scratch record for a tentative match. Pass it to `take` to keep its results.
  [[nodiscard]] MatchRecord attempt() const {
    MatchRecord out(*reading_, path_);
    out.allows_more = allows_more;
    out.is_exact = is_exact;
    out.is_forbidden = is_forbidden;
    out.keeps_parts = keeps_parts;
    return out;
  }
  void take(MatchRecord attempt) {
    for (Mismatch& mismatch : attempt.mismatches_) mismatches_.push_back(std::move(mismatch));
    for (Part& part : attempt.parts_) parts_.push_back(std::move(part));
    for (auto& capture : attempt.captures_) captures_.push_back(std::move(capture));
  }

  /// Returns the outcome that all of the possible `values` of an expression share. Returns nothing
  /// if there are none, or if the expression itself says more about why the match cannot tell.
  [[nodiscard]] std::optional<MatchRecord> agreed(
      const std::vector<TestedValue>& values,
      FunctionRef<void(const TestedValue&, MatchRecord&)> match) const {
    std::optional<MatchRecord> first;
    for (const TestedValue& value : values) {
      MatchRecord own = attempt();
      match(value, own);
      const bool is_decided = own.matches() || own.differs();
      if (values.size() == 1 && (is_decided || !value.is_open_merge())) return own;
      if (!is_decided || (own.matches() && own.has_captures()) ||
          (first && first->matches() != own.matches()))
        return std::nullopt;
      if (!first) first = std::move(own);
    }
    return first;
  }

  /// Appends a name or an index to the current path while `f()` runs.
  template <class F>
  void in(std::string_view name, const F& f) {
    const std::size_t length = path_.size();
    append_step(path_, name);
    f();
    path_.resize(length);
  }
  template <class F>
  void in(std::size_t index, const F& f) {
    const std::size_t length = path_.size();
    path_.append("[").append(std::to_string(index)) += ']';
    f();
    path_.resize(length);
  }

  void fail(Wording expected, Wording found) {
    mismatches_.push_back({path_, std::move(expected), std::move(found)});
  }
  /// Records a difference that may disappear when Terraform evaluates the configuration.
  void doubt(Wording expected, Wording found) {
    mismatches_.push_back({path_, std::move(expected), std::move(found), false});
  }
  /// Records that `place` is not as expected, which is certain only if it is known.
  void reject(Wording expected, const TestedValue& place) {
    if (!place.doubt().empty()) {
      doubt(std::move(expected), place, place.doubt());
      if (place.form() == Found::unset) mismatches_.back().found.text += advice_for_unset();
      return;
    }
    mismatches_.push_back(
        {path_, std::move(expected), place.wording(), place.form() != Found::unknown});
  }
  void doubt(Wording expected, const TestedValue& place, std::string_view reason) {
    doubt(std::move(expected), joined({place.text(), " (", reason, ")"}));
  }
  /// Records that a matcher for `wanted` says nothing about `place`.
  void misfit(Wording expected, const TestedValue& place, Wanted wanted) {
    doubt(std::move(expected), place, joined({"it is ", remedy_for(wanted, place.form())}));
  }
  /// Merges the mismatches into one that shows nothing of the sensitive `place`.
  void conceal(Wording expected, const TestedValue& place) {
    if (std::ranges::all_of(mismatches_, &Mismatch::is_screened)) return;
    mismatches_ = {{path_, std::move(expected), place.wording(), differs()}};
  }
  /// Notes in the mismatches at `place` what is there.
  void note_doubt(const TestedValue& place) {
    using Doubt = Mismatch::Doubt;
    Doubt doubt = place.form() == Found::unset ? Doubt::unset : Doubt::other;
    if (place.form() == Found::unknown || place.is_expression())
      doubt = place.is_in_plan() ? Doubt::computed : Doubt::expression;
    for (Mismatch& mismatch : mismatches_)
      if (mismatch.path == path_) mismatch.doubt = doubt;
  }
  /// Hides the strings and numbers that a test expects at a secret place, or under the name of a
  /// credential.
  void hide_expected(const TestedValue& place) {
    const std::string_view name = std::string_view(path_).substr(path_.rfind('.') + 1);
    if (!keeps_parts || (!place.is_sensitive() && !names_credential(name))) return;
    for (Mismatch& mismatch : mismatches_) {
      if (!mismatch.is_screened && mismatch.expected.kind == Wording::Kind::value &&
          mismatch.expected.text.find_first_of("\"0123456789") != std::string::npos)
        mismatch.expected.text = sensitive_text;
    }
  }
  /// Hides the texts that `is_secret` accepts. `conceal` and `note_match` then keep the others.
  void screen(FunctionRef<bool(std::string_view)> is_secret) {
    for (Mismatch& mismatch : mismatches_) {
      for (Wording* side : {&mismatch.expected, &mismatch.found})
        if (side->kind == Wording::Kind::value && is_secret(side->text))
          side->text = sensitive_text;
      mismatch.is_screened = true;
    }
    for (Part& part : parts_) {
      if (is_secret(part.value)) part.value = sensitive_text;
      part.is_screened = true;
    }
  }
  /// Appends `hint` to every mismatch about a missing value.
  void add_hint(std::string_view hint) {
    for (Mismatch& mismatch : mismatches_)
      if (mismatch.found.kind == Wording::Kind::nothing && !hint.empty())
        mismatch.found = mismatch.found.text + std::string(hint);
  }
  /// Notes that `place` has matched, unless a part of it has. For a part of a secret, only the path
  /// is shown, as in `policy.Statement[0].Action: (sensitive)`. Its names come from the matcher.
  void note_match(const TestedValue& place) {
    if (!keeps_parts) return;
    std::erase_if(parts_, [&](const Part& part) { return part.path == path_; });
    for (Part& part : parts_)
      if (place.is_sensitive() && !part.is_screened) part.value = sensitive_text;
    // A plan calls an argument unknown if nobody has set it and the provider may.
    const bool is_left_out = place.form() == Found::unset;
    if (parts_.empty())
      parts_.push_back({path_, is_left_out ? "nothing" : place.text_with_pieces()});
  }
  [[nodiscard]] const std::vector<Part>& parts() const noexcept { return parts_; }

  /// Defers `action` until `commit`, which is called only if the whole match succeeds.
  void capture(std::function<void()> action) { captures_.push_back(std::move(action)); }

  [[nodiscard]] bool has_captures() const noexcept { return !captures_.empty(); }
  [[nodiscard]] bool matches() const noexcept { return mismatches_.empty(); }
  [[nodiscard]] bool differs() const noexcept {
    return std::ranges::any_of(mismatches_, &Mismatch::is_certain);
  }
  [[nodiscard]] const std::vector<Mismatch>& mismatches() const noexcept { return mismatches_; }
  [[nodiscard]] const std::string& path() const noexcept { return path_; }
  void commit() const {
    for (const auto& capture : captures_) capture();
  }

  /// Whether objects may have extra members.
  bool allows_more = false;  // NOLINT(misc-non-private-member-variables-in-classes)
  /// Whether the matcher is inside `exactly`, where an extra member is a certain mismatch.
  bool is_exact = false;  // NOLINT(misc-non-private-member-variables-in-classes)
  /// Whether a match here counts against the guard, as in `none`.
  bool is_forbidden = false;  // NOLINT(misc-non-private-member-variables-in-classes)
  /// Whether a message will show what has matched.
  bool keeps_parts = false;  // NOLINT(misc-non-private-member-variables-in-classes)

 private:
  /// Advises only the form that fails, because the provider's value may violate the guard.
  [[nodiscard]] std::string advice_for_unset() const {
    return joined({"; set it explicitly, or reject it while it is unset: put its matcher into ",
                   is_forbidden ? "one_of(absent(), ...)" : "all_of(anything(), ...)"});
  }

  Rereading* reading_;
  std::string path_;
  std::vector<Mismatch> mismatches_{};
  std::vector<Part> parts_{};
  std::vector<std::function<void()>> captures_{};
};

/// The immutable implementation of a `Matcher`, shared between its copies.
class MatcherRule {
 public:
  MatcherRule() = default;
  MatcherRule(const MatcherRule&) = delete;
  MatcherRule& operator=(const MatcherRule&) = delete;
  virtual ~MatcherRule() = default;

  /// Returns its row in the table of outcomes.
  [[nodiscard]] virtual Wanted wanted() const = 0;
  /// Adds the mismatches at `place` to `record`. Called only where the table says `ask`.
  virtual void match(const TestedValue& place, MatchRecord& record) const = 0;
  /// Describes the expected value for failure messages.
  [[nodiscard]] virtual std::string description() const = 0;
  /// Returns why it cannot apply to a shape whose kind fits.
  [[nodiscard]] virtual Unfit misfit(const Shape& /*shape*/) const { return {}; }
  /// Adds the strings, numbers and bools at which its answer changes. Returns false if it depends
  /// on more than those.
  virtual bool name_values(std::vector<EvaluatedValue>& /*out*/) const { return false; }
  /// Returns whether it would certainly not match a list that holds only `element`.
  [[nodiscard]] virtual bool differs_from_list_of(const TestedValue& /*element*/,
                                                  const MatchRecord& /*record*/) const {
    return false;
  }
  /// Returns whether a document spells out the expected value, which then matches without more ado.
  [[nodiscard]] virtual bool is_written_at(const TestedValue& /*place*/) const { return false; }
};

template <class Rule, class... Arguments>
testing::Matcher make_matcher(Arguments&&... arguments) {
  return testing::Matcher(std::make_shared<const Rule>(std::forward<Arguments>(arguments)...));
}

/// Returns the outcome of a tentative match.
inline MatchRecord attempted(const testing::Matcher& matcher, const TestedValue& place,
                             const MatchRecord& record) {
  MatchRecord attempt = record.attempt();
  Access::match(matcher, place, attempt);
  return attempt;
}

/// Calls `name_values` for each of `matchers`.
inline bool name_values_of(const std::vector<testing::Matcher>& matchers,
                           std::vector<EvaluatedValue>& out) {
  return std::ranges::all_of(matchers, [&](const testing::Matcher& one) {
    return Access::rule(one) != nullptr && Access::rule(one)->name_values(out);
  });
}

/// Joins the descriptions of matchers.
inline std::string descriptions_of(const std::vector<testing::Matcher>& matchers,
                                   std::string_view separator) {
  std::string out;
  for (const testing::Matcher& one : matchers)
    out.append(&one == &matchers.front() ? "" : separator).append(one.description());
  return out;
}

}  // namespace tfpp::detail
