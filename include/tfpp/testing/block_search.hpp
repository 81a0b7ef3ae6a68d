// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/base/similar_names.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/testing/expectation.hpp>
#include <tfpp/testing/selector.hpp>
#include <tfpp/testing/subject.hpp>

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Compares the selected blocks with a list of expectations and builds the verdict.
class BlockSearch {
 public:
  BlockSearch(const testing::Subject& subject, const testing::Selector& selector,
              std::vector<testing::Expectation> expected)
      : BlockSearch(selector.description(), subject.problem(), std::move(expected)) {
    if (problem_.empty()) candidates_ = selector.find(subject.document());
    if (problem_.empty() && candidates_.empty()) nothing_found_ = suggest(subject, selector);
  }
  /// Searches objects other than blocks.
  /// @param problem Why every verdict fails, or an empty string.
  /// @param nothing_found The message if there are no candidates.
  BlockSearch(std::string description, std::string problem,
              std::vector<testing::Expectation> expected, std::vector<Candidate> candidates = {},
              std::string nothing_found = {})
      : description_(std::move(description)),
        expected_(std::move(expected)),
        problem_(std::move(problem)),
        candidates_(std::move(candidates)),
        nothing_found_(std::move(nothing_found)) {
    for (const testing::Expectation& expectation : expected_) {
      if (problem_.empty()) problem_ = expectation.error();
    }
  }

  [[nodiscard]] testing::Verdict some() const {
    if (!problem_.empty()) return {false, problem_};
    if (candidates_.empty()) return {false, nothing_found_};
    const Candidate* nearest = nullptr;
    std::vector<Mismatch> differences;
    for (const Candidate& candidate : candidates_) {
      const MatchRecord record = compare(candidate);
      if (record.matches()) {
        record.commit();
        return {true, joined({candidate.address, " matches"})};
      }
      if (nearest != nullptr && differences.size() <= record.mismatches().size()) continue;
      nearest = &candidate;
      differences = record.mismatches();
    }
    const bool is_only = candidates_.size() == 1;
    std::string message = is_only ? joined({nearest->address, nearest->origin, " does not match:"})
                                  : joined({"no ", description_, " matches; the closest of ",
                                            std::to_string(candidates_.size()), " is ",
                                            nearest->address, nearest->origin, ":"});
    append(message, differences, "\n  ");
    return {false, std::move(message)};
  }

  [[nodiscard]] testing::Verdict all() const {
    if (!problem_.empty()) return {false, problem_};
    if (candidates_.empty()) return {false, nothing_found_};
    std::string wrong;
    std::size_t count = 0;
    for (const Candidate& candidate : candidates_) {
      const MatchRecord record = compare(candidate);
      if (record.matches()) {
        record.commit();
        continue;
      }
      if (++count > max_shown) continue;
      wrong.append("\n  ").append(candidate.address).append(candidate.origin);
      append(wrong, record.mismatches(), "\n    ");
    }
    const std::string total = std::to_string(candidates_.size());
    if (count == 0) return {true, joined({description_, ": all ", total, " match"})};
    if (count > max_shown)
      wrong += joined({"\n  and ", std::to_string(count - max_shown), " more"});
    return {false, joined({description_, ": ", std::to_string(count), " of ", total,
                           " do not match:", wrong})};
  }

  [[nodiscard]] testing::Verdict none() const {
    if (!problem_.empty()) return {false, problem_};
    const std::vector<const Candidate*> found = matching();
    if (found.empty()) return {true, joined({"there is no matching ", description_})};
    return {false, joined({"expected no matching ", description_, ", found ", list(found)})};
  }

  [[nodiscard]] testing::Verdict count(std::size_t expected) const {
    if (!problem_.empty()) return {false, problem_};
    const std::vector<const Candidate*> found = matching();
    std::string message = joined({description_, ": expected ", std::to_string(expected), ", found ",
                                  std::to_string(found.size())});
    if (!found.empty()) message.append(": ").append(list(found));
    if (candidates_.empty() && expected != 0) message.append("; ").append(nothing_found_);
    return {found.size() == expected, std::move(message)};
  }

 private:
  static constexpr std::size_t max_shown = 10;

  [[nodiscard]] MatchRecord compare(const Candidate& candidate) const {
    MatchRecord record;
    for (const testing::Expectation& expectation : expected_)
      expectation.match(candidate.place, record);
    return record;
  }

  [[nodiscard]] std::vector<const Candidate*> matching() const {
    std::vector<const Candidate*> out;
    for (const Candidate& candidate : candidates_) {
      const MatchRecord record = compare(candidate);
      if (!record.matches()) continue;
      if (out.empty()) record.commit();
      out.push_back(&candidate);
    }
    return out;
  }

  static void append(std::string& out, const std::vector<Mismatch>& mismatches,
                     std::string_view separator) {
    for (std::size_t i = 0; i < mismatches.size() && i < max_shown; ++i)
      out.append(separator).append(mismatches[i].text());
    if (mismatches.size() > max_shown)
      out += joined({separator, "and ", std::to_string(mismatches.size() - max_shown), " more"});
  }

  static std::string list(const std::vector<const Candidate*>& blocks) {
    std::string out;
    for (std::size_t i = 0; i < blocks.size() && i < max_shown; ++i)
      out.append(i == 0 ? "" : ", ").append(blocks[i]->address).append(blocks[i]->origin);
    if (blocks.size() > max_shown)
      out += joined({" and ", std::to_string(blocks.size() - max_shown), " more"});
    return out;
  }

  /// Returns the message for a selector that selects nothing, with suggestions.
  static std::string suggest(const testing::Subject& subject, const testing::Selector& selector) {
    std::string message = joined({"there is no ", selector.description()});
    const std::vector<Candidate> others = selector.find_others(subject.document());
    const std::string wanted = selector.wanted();
    const Candidate* nearest = nullptr;
    SimilarNames similar(wanted);
    for (const Candidate& other : others) {
      for (const std::string_view name : names_of(other.address))
        if (similar.consider(name)) nearest = &other;
    }
    if (nearest != nullptr) return message += joined({"; did you mean ", nearest->address, "?"});
    if (others.empty()) return message += " in the configuration";
    std::vector<const Candidate*> shown;
    shown.reserve(others.size());
    for (const Candidate& other : others) shown.push_back(&other);
    return message += joined({"; found ", list(shown)});
  }

  /// Returns the ways a selector can spell `address`: in full, or without its first or last part.
  static std::vector<std::string_view> names_of(std::string_view address) {
    const std::string_view type = address.substr(0, address.rfind('.'));
    const std::size_t first = address.find('.');
    if (first == std::string_view::npos) return {address};
    const std::string_view rest = address.substr(first + 1);
    return {address, type, rest, rest.substr(0, rest.rfind('.'))};
  }

  std::string description_;
  std::vector<testing::Expectation> expected_;
  std::string problem_;
  std::vector<Candidate> candidates_;
  std::string nothing_found_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
