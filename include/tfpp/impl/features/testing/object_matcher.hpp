// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/compare/value_comparison.hpp>
#include <tfpp/impl/features/testing/match_record.hpp>

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Returns whether two values are equal as `==` of documents sees them.
inline bool are_written_alike(ValueRef a, ValueRef b, grammar::Reading reading,
                              bool is_ordered = false) {
  NoListener silent;
  return ValueComparison<NoListener>(silent).values(a, b, reading, is_ordered);
}

/// Matches an object or nested block member by member.
class ObjectRule final : public MatcherRule {
 public:
  struct Member {
    std::string name;
    testing::Matcher matcher;
    /// The key, if it is an expression.
    ValueRef computed_key{};
  };

  explicit ObjectRule(std::vector<Member> members) : members_(std::move(members)) {}
  explicit ObjectRule(std::initializer_list<testing::MemberMatcher> members) {
    for (const testing::MemberMatcher& member : members)
      members_.push_back({member.name, member.matcher});
  }

  [[nodiscard]] Wanted wanted() const override { return Wanted::object; }

  void match(const TestedValue& place, MatchRecord& record) const override {
    if (place.form() == Found::unset) return match_unset(place, record);
    // Looking up each member of a large map would take quadratic time.
    constexpr std::size_t few = 16;
    std::multimap<std::string_view, TestedValue> known;
    if (members_.size() > few) {
      for (TestedValue::Member& member : place.members())
        if (!member.computed_key) known.emplace(member.name, std::move(member.place));
      if (known.contains(grammar::dynamic_block.name)) known.clear();
    }
    Names named;
    for (const Member& member : members_) {
      const TestedValue::Member found =
          member.computed_key
              ? TestedValue::Member{member.name, with_key(member.computed_key, place)}
              : record.reading().member(place, member.name,
                                        known.count(member.name) == 1
                                            ? known.find(member.name)->second
                                            : place.member(member.name));
      named.emplace(found.name, static_cast<bool>(member.computed_key));
      record.in(member.name, [&] { Access::match(member.matcher, found.place, record); });
    }
    if (!record.allows_more) report_extra_members(place, named, record);
  }

  [[nodiscard]] std::string description() const override {
    std::string out("{");
    for (const Member& member : members_) {
      if (out.size() > 1) out += ", ";
      text::append_quoted(out, member.name);
      out.append(": ").append(member.matcher.description());
    }
    return shortened(out += '}');
  }

  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    for (const Member& member : members_) {
      if (member.computed_key) return {};
      if (Unfit problem = Access::misfit(member.matcher, shape.member(member.name))) return problem;
    }
    if (shape.allows_more) return {};
    for (const SchemaItem item : Shape::body_of(shape.type).attributes()) {
      const auto is_it = [&](const Member& member) { return member.name == item.name(); };
      if (shape.has_flags && item.is_required() && std::ranges::none_of(members_, is_it))
        return {joined({shape.name(), " always has ", item.name(), "; add it, or use superset"})};
    }
    return {};
  }

 private:
  /// Keys, and whether they are expressions.
  using Names = std::set<std::pair<std::string_view, bool>>;

  /// A path to a member of nothing leads to nothing. Braces that ask only for that may mean the
  /// same.
  void match_unset(const TestedValue& place, MatchRecord& record) const {
    const auto accepts_nothing = [&](const Member& member) {
      return attempted(member.matcher, TestedValue(), record).matches();
    };
    for (const Member& member : members_) {
      const TestedValue usual = place.at({.name = member.name}).by_default();
      if (usual.form() != Found::unset && attempted(member.matcher, usual, record).matches())
        return record.doubt(description(), place,
                            "that is Terraform's default; use not_ with the opposite");
    }
    if (members_.empty() || place.item().is_block() ||
        !std::ranges::all_of(members_, accepts_nothing))
      return record.reject(description(), place);
    record.doubt(description(), place,
                 "name the member in the path, or require the object with anything()");
  }

  static TestedValue with_key(ValueRef key, const TestedValue& place) {
    for (TestedValue::Member& member : place.members()) {
      if (member.computed_key && are_written_alike(key, member.computed_key, place.reading()))
        return std::move(member.place);
    }
    return {};
  }

  void report_extra_members(const TestedValue& place, const Names& named,
                            MatchRecord& record) const {
    for (const TestedValue::Member& member : place.members()) {
      const TestedValue& found = member.place;
      const std::optional<bool> is_set = found.is_set();
      if (named.contains({member.name, static_cast<bool>(member.computed_key)}) ||
          is_set == false || (found.is_in_plan() && found.item().is_read_only()))
        continue;
      const bool may_vanish = !is_set || member.computed_key ||
                              (member.name == grammar::dynamic_block.name && !place.is_in_plan());
      record.in(member.name, [&] {
        if (may_vanish) return record.doubt(Wording::nothing(), found.wording());
        // The braces may be meant for any one of several blocks, and for only some members.
        if (place.is_repeatable())
          return record.doubt(Wording::nothing(), found, "use contains and superset");
        if (!record.is_exact && (!members_.empty() || place.is_provider_block()))
          return record.doubt(Wording::nothing(), found, "use superset, or exactly");
        record.fail(Wording::nothing(), found.wording());
      });
    }
  }

  std::vector<Member> members_{};
};

/// Implements `superset` and `exactly`: allows or forbids extra members at any depth.
class ScopeRule final : public MatcherRule {
 public:
  ScopeRule(testing::Matcher matcher, bool allows_more)
      : matcher_(std::move(matcher)), allows_more_(allows_more) {}

  [[nodiscard]] Wanted wanted() const override {
    return Access::wanted(matcher_) == Wanted::object ? Wanted::object : Wanted::anything;
  }
  void match(const TestedValue& place, MatchRecord& record) const override {
    MatchRecord inner = record.attempt();
    inner.allows_more = allows_more_;
    inner.is_exact = !allows_more_;
    Access::match(matcher_, place, inner);
    // This description also says whether there may be more members.
    if (place.form() == Found::unset && wanted() == Wanted::object && inner.differs())
      return record.reject(description(), place);
    record.take(std::move(inner));
  }
  [[nodiscard]] std::string description() const override {
    std::string out = matcher_.description();
    if (allows_more_ && out.ends_with('}'))
      out.replace(out.size() - 1, 1, out == "{}" ? "...}" : ", ...}");
    return out;
  }
  [[nodiscard]] Unfit misfit(const Shape& shape) const override {
    Shape inner = shape;
    inner.allows_more = allows_more_;
    return Access::misfit(matcher_, inner);
  }

 private:
  testing::Matcher matcher_;
  bool allows_more_;
};

}  // namespace tfpp::detail
