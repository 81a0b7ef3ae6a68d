// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/expr/references.hpp>
#include <tfpp/impl/features/check/module/open_text.hpp>
#include <tfpp/impl/features/testing/text_matchers.hpp>

#include <boost/regex.hpp>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Matches a string against a regular expression. Uses Boost.Regex because `std::regex` overflows
/// the stack on long strings.
class RegexRule final : public MatcherRule {
 public:
  /// @throws std::runtime_error if `pattern` is invalid.
  explicit RegexRule(std::string pattern)
      : pattern_(std::move(pattern)), regex_(pattern_, boost::regex::no_mod_m) {}

  [[nodiscard]] Wanted wanted() const override { return Wanted::text; }
  void match(const TestedValue& place, MatchRecord& record) const override {
    try {
      if (!place.spellings().empty() && asks_about_source())
        return match_unknown(place.as_written(), record);
      if (place.form() == Found::text) return match_text(place, record);
      match_unknown(place, record);
    } catch (const std::runtime_error& error) {
      record.doubt(description(),
                   joined({"a string that exceeds the regex engine's limits: ", error.what()}));
    }
  }
  [[nodiscard]] std::string description() const override {
    return joined({"a string matching /", pattern_, "/"});
  }

 private:
  [[nodiscard]] bool is_in(const std::string& text) const {
    return boost::regex_search(text, regex_);
  }
  [[nodiscard]] bool has(std::string_view part) const noexcept { return pattern_.contains(part); }

  void match_text(const TestedValue& place, MatchRecord& record) const {
    const std::string& text = place.primitive().as_string();
    if (is_in(text)) return;
    // Perl and Terraform disagree about that.
    if (text.ends_with('\n') && has("$") && is_in(text.substr(0, text.size() - 1)))
      return record.doubt(description(), place, R"(it ends in a newline; write \n?$ or \z)");
    record.fail(description(), place.wording());
  }

  void match_unknown(const TestedValue& place, MatchRecord& record) const {
    const std::optional<OpenText> known = place.open_text();
    if (known && matches_any_result(*known)) return;
    const bool has_source = place.is_expression() && !place.is_in_plan();
    if (has_source && (asks_about_source() || spells_out(place)) && is_in(source_of(place))) return;
    if (has_source && asks_about_source() &&
        may_stand_for_source(place, [this](const std::string& text) { return is_in(text); }))
      return record.doubt(description(), place, other_source_matches);
    if ((has_source && asks_about_source()) || (known && rules_out_start(known->pieces.front())))
      return record.fail(description(), place.text_with_pieces());
    if (!has_source) return record.doubt(description(), place.wording());
    record.doubt(description(), place, "its value is unknown; test a plan, or use source_text");
  }

  /// Returns whether the pattern is about how a value is written, as `^[^$]` and `var\.env` are.
  [[nodiscard]] bool asks_about_source() const {
    const boost::regex sign(R"(\\\$|\$\]|\b(var|local|module|data|each|count)\\?\.)");
    return boost::regex_search(pattern_, sign);
  }

  /// Returns whether the pattern quotes a reference of the expression, which no value has.
  [[nodiscard]] bool spells_out(const TestedValue& place) const {
    std::string plain = pattern_;
    std::erase(plain, '\\');
    const std::vector<Reference> all = references(place.reader().as_expr());
    return std::ranges::any_of(
        all, [&](const Reference& reference) { return plain.contains(reference.address.text()); });
  }

  [[nodiscard]] bool rules_out_start(const std::string& prefix) const {
    return pattern_.starts_with('^') && !has("|") && !has("(?") && !has("\\b") && !has("\\B") &&
           !prefix.empty() &&
           !boost::regex_search(prefix, regex_, boost::match_partial | boost::match_continuous);
  }

  /// Splits the pattern at each `.*` that is in no group or class. Those may span an unknown part.
  [[nodiscard]] std::vector<std::string> sections() const {
    std::vector<std::string> out(1);
    int depth = 0;
    bool is_in_class = false;
    for (std::size_t i = 0; i < pattern_.size(); ++i) {
      const char c = pattern_[i];
      if (depth == 0 && !is_in_class && c == '|') return {pattern_};
      if (depth == 0 && !is_in_class && pattern_.compare(i, 2, ".*") == 0) {
        if (pattern_.compare(i + 2, 1, "+") == 0) return {pattern_};
        i += pattern_.compare(i + 2, 1, "?") == 0 ? 2U : 1U;
        out.emplace_back();
        continue;
      }
      out.back() += c;
      if (c == '\\' && i + 1 < pattern_.size()) {
        out.back() += pattern_[++i];
      } else if (c == '[' || c == ']') {
        is_in_class = c == '[';
      } else if (!is_in_class) {
        depth += c == '(' ? 1 : c == ')' ? -1 : 0;
      }
    }
    return out;
  }

  /// Returns whether the known pieces hold a match, whatever is between them.
  [[nodiscard]] bool matches_any_result(const OpenText& known) const {
    // These look at text beyond what they match.
    if (has("(?=") || has("(?!") || has("(?<") || has("\\B") || has("\\G")) return false;
    // A flag that is turned off would not reach the later sections.
    if (has("(?-")) return false;
    std::size_t piece = 0;
    std::size_t start = 0;
    for (const std::string& section : sections()) {
      const boost::regex part(section, boost::regex::no_except | boost::regex::no_mod_m);
      if (part.status() != 0) return false;
      for (boost::smatch found;; ++piece, start = 0) {
        if (piece == known.pieces.size()) return false;
        const std::string& text = known.pieces[piece];
        boost::match_flag_type flags = boost::match_default;
        if (piece != 0 || start != 0)
          flags |= boost::match_not_bob | boost::match_not_bol | boost::match_not_bow;
        if (start != 0) flags |= boost::match_prev_avail;
        if (piece + 1 != known.pieces.size())
          flags |= boost::match_not_eob | boost::match_not_eol | boost::match_not_eow;
        const auto from = text.begin() + static_cast<std::ptrdiff_t>(start);
        if (!boost::regex_search(from, text.end(), found, part, flags)) continue;
        start = static_cast<std::size_t>(found[0].second - text.begin());
        break;
      }
    }
    return true;
  }

  std::string pattern_;
  boost::regex regex_;
};

}  // namespace tfpp::detail
