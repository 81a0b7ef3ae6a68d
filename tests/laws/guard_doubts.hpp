// SPDX-License-Identifier: BSL-1.0
// What a subject must know to decide a guard, and which subjects know it.
#pragma once

#include "guard.hpp"
#include "guard_judge.hpp"
#include "random_configuration.hpp"

#include <algorithm>
#include <bitset>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <vector>

namespace laws_guards_tests {

inline constexpr std::string_view subject_names[] = {
    "document",         "document with schemas",        "offline plan", "offline plan with schemas",
    "Terraform's plan", "Terraform's plan with schemas"};
inline constexpr std::size_t subject_count = std::size(subject_names);
inline bool has_schemas(std::size_t subject) { return subject % 2 == 1; }
inline bool is_document(std::size_t subject) { return subject < 2; }

enum class Doubt : std::uint8_t {
  presence,
  json_text,
  expression,
  converted_argument,
  converted_expectation,
  unset_value,
  missing_in_type,
  missing_block_or_key,
  missing_block_in_expression,
  unset_equals_empty,
  computed_value,
  computed_presence,
  computed_in_expression,
  order_of_scalars,
  order_of_objects,
  list_for_set,
  object_for_block,
  unspecified,
};

struct DoubtRow {
  std::string_view name;
  /// One letter for each subject. It must decide (`d`), may be unable to tell (`?`), or may be
  /// wrong because G2 makes an exception (`x`).
  std::string_view subjects;
};

inline constexpr DoubtRow doubt_rows[] = {
    {"presence", "dddddd"},
    {"JSON text", "dddddd"},
    {"expression", "??dddd"},
    {"converted argument", "?d?ddd"},
    {"converted expectation", "?d?d?d"},
    {"value of an unset argument", "dd??dd"},
    {"path that only other types have", "dd?ddd"},
    {"block or key that is not there", "dd?ddd"},
    // Terraform's plan omits the source of a dynamic block, where `[]` may be an argument's value.
    {"block that is not there in a dynamic block", "dd?d?d"},
    {"unset against null or no blocks", "???ddd"},
    {"computed value", "??????"},
    {"presence of a computed argument", "dddd?d"},
    // Terraform's plan does not show whether an expression or a dynamic block left it unset.
    {"presence of a computed argument in an expression", "??dd??"},
    {"order of a set of scalars", "xxxddd"},
    {"order of a set of objects", "xxx?dd"},
    {"plain list for a set", "xdxdxd"},
    {"object matcher for a single block", "dd?d?d"},
    // The judge has no say here, but the subjects must still agree with each other.
    {"unspecified", "??????"},
};

/// The doubts that a guard raises on the resources that it selects. It looks at every value that
/// the guard touches, even if another one settles the result.
class Doubts {
 public:
  Doubts(const Guard& guard, const std::vector<WrittenResource>& resources) {
    for (const WrittenResource& resource : resources) {
      if (!guard.selects(resource.type->name, resource.name)) continue;
      for (const Test& test : guard.expectations) visit(test, resource.type, &resource.body);
    }
  }

  bool has(Doubt doubt) const { return found_[static_cast<std::size_t>(doubt)]; }
  bool must_decide(std::size_t subject) const { return !any(subject, '?') && !may_err(subject); }
  bool may_err(std::size_t subject) const { return any(subject, 'x'); }

  /// Names the last doubt in the table, which is the most specific one.
  std::string category() const {
    for (std::size_t i = found_.size(); i-- > 0;)
      if (found_[i]) return std::string(doubt_rows[i].name);
    return "plain values";
  }

 private:
  using Kind = Test::Kind;

  void add(Doubt doubt) { found_[static_cast<std::size_t>(doubt)] = true; }
  bool any(std::size_t subject, char letter) const {
    for (std::size_t i = 0; i < found_.size(); ++i)
      if (found_[i] && doubt_rows[i].subjects[subject] == letter) return true;
    return false;
  }

  static bool expects_emptiness(const Test& test) {
    return test.kind == Kind::equal &&
           (test.value.is_null() || (test.value.is_array() && test.value.get_array().empty()));
  }

  static bool accepts_nothing(const Test& test) {
    if (test.kind == Kind::absent || test.kind == Kind::not_) return true;
    return (test.is_step() || test.is_combination()) &&
           std::ranges::any_of(test.parts, accepts_nothing);
  }

  void visit(const Test& test, const Shape* shape, const Written* written) {
    if (test.is_about_presence()) add(Doubt::presence);
    if (test.kind == Kind::json_text) add(Doubt::json_text);
    if (written != nullptr && written->is_expression &&
        (!written->is_encoded_literal || test.kind != Kind::json_text))
      add(Doubt::expression);
    if (written == nullptr || !written->is_set) return unset(test, shape);
    if (test.is_about_presence()) {
      // Without a schema, a plan shows `[]` both for an empty list and for no blocks.
      if (shape->is_sequence() && written->parts.empty()) add(Doubt::unspecified);
    } else if (test.is_combination() || (test.kind == Kind::is_or_contains && shape->is_scalar())) {
      for (const Test& part : test.parts) visit(part, shape, written);
    } else if (test.kind == Kind::equal) {
      equal(test.value, *shape, *written);
    } else if (shape->is_scalar()) {
      if (written->is_converted) add(Doubt::converted_argument);
    } else if (test.kind == Kind::superset) {
      if (shape->is_single_block()) add(Doubt::object_for_block);
      for (const Test& part : test.parts) visit(part, shape, written);
    } else if (test.kind == Kind::member) {
      member(test, *shape, shape->is_single_block() ? written->parts.front() : *written);
    } else {
      sequence(test, *shape, *written);
    }
  }

  void member(const Test& test, const Shape& shape, const Written& parent) {
    const Written* written = parent.member(test.name);
    if (written == nullptr && shape.kind == Shape::Kind::map) {
      add(Doubt::missing_block_or_key);
      return missing(test.part());
    }
    const Shape* inner = shape.member(test.name);
    const bool was_in_expression = is_in_expression_;
    if (written != nullptr)
      is_in_expression_ |= inner->is_block ? written->is_expression : written->has_expression();
    visit(test.part(), inner, written);
    is_in_expression_ = was_in_expression;
  }

  void sequence(const Test& test, const Shape& shape, const Written& written) {
    const bool is_positional = test.kind == Kind::index || test.kind == Kind::elements;
    const bool is_reordered = shape.kind == Shape::Kind::set && written.parts.size() > 1;
    if (is_positional && is_reordered)
      add(shape.element().is_scalar() ? Doubt::order_of_scalars : Doubt::order_of_objects);
    if (test.kind == Kind::index && (is_reordered || test.position() >= written.parts.size()))
      missing(test.part());
    for (std::size_t i = 0; i < written.parts.size(); ++i) {
      if (test.kind == Kind::index && !is_reordered && i != test.position()) continue;
      for (const Test& part : test.parts) visit(part, &shape.element(), &written.parts[i]);
    }
  }

  void equal(const json::value& expected, const Shape& shape, const Written& written) {
    if (written.is_expression) add(Doubt::expression);
    if (expected.is_null()) return;
    if (shape.is_scalar()) {
      // Different numbers differ without a schema, even if one is written as a string.
      const Shape number{.kind = Shape::Kind::number};
      const json::value wanted = converted(expected, number);
      const json::value found = converted(written.scalar, number);
      if (wanted.is_number() && found.is_number() && wanted != found) return;
      if (written.is_converted) add(Doubt::converted_argument);
      if (expected.kind() != written.scalar.kind()) add(Doubt::converted_expectation);
      return;
    }
    if (shape.kind == Shape::Kind::set &&
        (written.parts.size() > 1 || expected.as_array().size() > 1))
      add(Doubt::list_for_set);
    if (expected.is_object()) {
      for (const auto& member : expected.get_object())
        if (written.member(std::string(member.key())) == nullptr) add(Doubt::missing_block_or_key);
    }
    for (const Written& part : written.parts) {
      if (expected.is_object()) {
        equal(member_of(expected, part.name), shape.element(), part);
        continue;
      }
      for (const json::value& each : expected.as_array()) equal(each, shape.element(), part);
    }
  }

  /// Visits a test of a key or an element that does not exist, or of something inside an argument
  /// that is not set.
  void missing(const Test& test) {
    if (test.kind == Kind::not_ || expects_emptiness(test)) add(Doubt::unspecified);
    // Braces that ask only for absence may or may not be meant to require the object.
    if (test.kind == Kind::superset && std::ranges::all_of(test.parts, accepts_nothing))
      add(Doubt::unspecified);
    if (!test.is_step() && !test.is_combination() && test.kind != Kind::is_or_contains) return;
    for (const Test& part : test.parts) missing(part);
  }

  void unset(const Test& test, const Shape* shape) {
    if (shape == nullptr) {
      if (!test.is_about_presence()) add(Doubt::missing_in_type);
      return missing(test);
    }
    if (shape->is_block) add(Doubt::missing_block_or_key);
    if (shape->is_block && is_in_expression_) add(Doubt::missing_block_in_expression);
    // A real plan does not show whether a dynamic block fills such an attribute.
    if (shape->is_computed && shape->is_sequence() && !shape->element().is_scalar())
      add(Doubt::computed_value);
    if (test.is_about_presence()) {
      if (shape->is_computed)
        add(is_in_expression_ ? Doubt::computed_in_expression : Doubt::computed_presence);
      return;
    }
    if (shape->is_computed) add(Doubt::computed_value);
    if (expects_emptiness(test)) {
      if (test.value.is_null() == (shape->is_block && shape->is_sequence()))
        add(Doubt::unspecified);
      return add(Doubt::unset_equals_empty);
    }
    add(Doubt::unset_value);
    missing(test);
  }

  std::bitset<std::size(doubt_rows)> found_{};
  bool is_in_expression_ = false;
};

}  // namespace laws_guards_tests
