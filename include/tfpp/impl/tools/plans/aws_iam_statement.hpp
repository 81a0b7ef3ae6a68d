// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/evaluate/text_parts.hpp>
#include <tfpp/impl/tools/plans/mock_values.hpp>

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Builds the statements of an `aws_iam_policy_document`. Any part may be unknown.
namespace tfpp::detail::aws_iam {

using Values = std::vector<EvaluatedValue>;
using Members = std::vector<EvaluatedValue::Member>;

/// Returns a member, which is null if it is not set and unknown if the object is.
inline EvaluatedValue member(const EvaluatedValue& object, std::string_view name) {
  if (!object.is_known()) return {};
  const EvaluatedValue* const found = evaluated_member(object, name);
  return found == nullptr ? EvaluatedValue::null() : *found;
}

/// Returns the elements of a list. A single value is a list of one, as is a block without a schema.
/// An unknown list gives one unknown element.
inline Values one_or_many(const EvaluatedValue& value) {
  if (!value.is_known() && !value.type().is_primitive()) return {EvaluatedValue()};
  Values out = value.has_content() && value.type().is_sequence() ? value.elements() : Values{value};
  std::erase_if(out, [](const EvaluatedValue& one) { return one.is_null(); });
  return out;
}

/// Converts a value to a string. Null becomes `fallback`.
inline EvaluatedValue string_or(const EvaluatedValue& value, std::string_view fallback = {}) {
  if (value.is_null()) return EvaluatedValue::string(fallback);
  const Converted text = convert(value, EvaluatedType::string());
  if (!text.ok()) throw Error("Expected a string in the policy, but found a list or an object.");
  return text.value;
}

inline bool is_text(const EvaluatedValue& value, std::string_view text) {
  return value.has_content() && value.kind() == EvaluatedKind::string && value.as_string() == text;
}

/// Returns an unknown value that may also be empty, so that the policy omits it.
inline EvaluatedValue unknown_or_absent() { return Access::with_open_kind(EvaluatedValue()); }

/// Returns an object without the members that are null or empty.
inline EvaluatedValue object_of(Members members) {
  std::erase_if(members, [](const EvaluatedValue::Member& one) {
    const EvaluatedValue& value = one.value;
    return value.is_null() || is_text(value, "") ||
           (value.is_known() && !value.type().is_primitive() && value.size() == 0);
  });
  return EvaluatedValue::object(std::move(members));
}

/// The strings of one member of a statement, which several blocks may add to.
class Strings {
 public:
  /// Adds a list in its own order.
  Strings& add_list(const EvaluatedValue& list) {
    has_size_ = has_size_ && list.is_known();
    for (const EvaluatedValue& one : one_or_many(list)) all_.push_back(string_or(one));
    return *this;
  }

  /// Adds a set, in descending order.
  Strings& add_set(const EvaluatedValue& set) {
    const EvaluatedValue sorted =
        EvaluatedValue::set(EvaluatedType::string(), Strings().add_list(set).all_);
    has_size_ = has_size_ && set.is_known();
    has_order_ = has_order_ && sorted.is_wholly_known();
    all_.insert(all_.end(), sorted.elements().rbegin(), sorted.elements().rend());
    return *this;
  }

  /// Turns `&{`, with which a block writes a policy variable, into `${`.
  Strings& with_variables() {
    const auto replaced = [](const EvaluatedValue& piece) {
      if (!piece.is_known()) return piece;
      std::string text = piece.as_string();
      for (std::size_t at = 0; (at = text.find("&{", at)) != std::string::npos;) text[at] = '$';
      return EvaluatedValue::string(text);
    };
    for (EvaluatedValue& one : all_) {
      const EvaluatedValue* const pieces = Access::text_parts(one);
      if (pieces == nullptr) {
        one = replaced(one);
        continue;
      }
      TextParts parts;
      for (const EvaluatedValue& piece : pieces->elements())
        parts.add(with_marks(replaced(piece), marks_of(*pieces)));
      one = parts.kept_in(one);
    }
    return *this;
  }

  /// Returns a single string as it is, and others as a list.
  [[nodiscard]] EvaluatedValue value() const {
    if (!has_size_) return unknown_or_absent();
    if (all_.size() == 1) return all_.front();
    return has_order_ ? EvaluatedValue::tuple(all_)
                      : EvaluatedValue::set(EvaluatedType::string(), all_);
  }

 private:
  Values all_{};
  bool has_size_ = true;
  bool has_order_ = true;
};

using NamedStrings = std::map<std::string, Strings>;

inline EvaluatedValue grouped(const NamedStrings& groups) {
  Members members;
  for (const auto& [name, strings] : groups)
    members.push_back({name, Strings(strings).with_variables().value()});
  return EvaluatedValue::object(std::move(members));
}

inline EvaluatedValue principals_of(const EvaluatedValue& blocks) {
  NamedStrings by_type;
  for (const EvaluatedValue& block : one_or_many(blocks)) {
    const EvaluatedValue type = string_or(member(block, "type"));
    if (!type.is_known()) return unknown_or_absent();
    by_type[type.as_string()].add_set(member(block, "identifiers"));
  }
  const EvaluatedValue all = grouped(by_type);
  const EvaluatedValue anyone = member(all, "*");
  if (all.size() == 1 && !anyone.is_known()) return {};
  return all.size() == 1 && is_text(anyone, "*") ? anyone : all;
}

inline EvaluatedValue conditions_of(const EvaluatedValue& blocks) {
  std::map<std::string, NamedStrings> by_test;
  for (const EvaluatedValue& block : one_or_many(blocks)) {
    const EvaluatedValue test = string_or(member(block, "test"));
    const EvaluatedValue variable = string_or(member(block, "variable"));
    if (!test.is_known() || !variable.is_known()) return unknown_or_absent();
    by_test[test.as_string()][variable.as_string()].add_list(member(block, "values"));
  }
  Members members;
  for (const auto& [test, variables] : by_test) members.push_back({test, grouped(variables)});
  return EvaluatedValue::object(std::move(members));
}

/// Returns the statement for a `statement` block.
inline EvaluatedValue statement_of(const EvaluatedValue& block) {
  const auto set = [&](std::string_view name) { return Strings().add_set(member(block, name)); };
  return object_of({{"Sid", string_or(member(block, "sid"))},
                    {"Effect", string_or(member(block, "effect"), "Allow")},
                    {"Action", set("actions").value()},
                    {"NotAction", set("not_actions").value()},
                    {"Resource", set("resources").with_variables().value()},
                    {"NotResource", set("not_resources").with_variables().value()},
                    {"Principal", principals_of(member(block, "principals"))},
                    {"NotPrincipal", principals_of(member(block, "not_principals"))},
                    {"Condition", conditions_of(member(block, "condition"))}});
}

}  // namespace tfpp::detail::aws_iam
