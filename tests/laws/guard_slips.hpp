// SPDX-License-Identifier: BSL-1.0
// Puts one slip into a guard, and says whether a guard fits a schema.
#pragma once

#include "guard.hpp"
#include "guard_judge.hpp"
#include "random_configuration.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace laws_guards_tests {

/// A test has the last of these that any of its parts has. `unclear` is for a member that exists,
/// but whose type was not read.
enum class Fit : std::uint8_t { fits, lacks_member, wrong_kind, unclear };

inline bool is_of_shape(const json::value& value, const Shape& shape) {
  if (value.is_null()) return true;
  if (value.is_primitive()) return shape.is_scalar() && !converted(value, shape).is_null();
  const auto fits = [&](const json::value& part) { return is_of_shape(part, shape.element()); };
  if (value.is_array()) return shape.is_sequence() && std::ranges::all_of(value.get_array(), fits);
  return shape.kind == Shape::Kind::map &&
         std::ranges::all_of(value.get_object(), [&](const auto& at) { return fits(at.value()); });
}

inline Fit fit_of(const Test& test, const Shape& shape) {
  using Kind = Test::Kind;
  const auto when = [](bool fits) { return fits ? Fit::fits : Fit::wrong_kind; };
  const auto parts_on = [&](const Shape& inner) {
    Fit out = Fit::fits;
    for (const Test& part : test.parts) out = std::max(out, fit_of(part, inner));
    return out;
  };
  if (test.is_about_presence()) return Fit::fits;
  if (test.is_about_text()) return when(shape.kind == Shape::Kind::string);
  if (test.is_about_number()) return when(shape.kind == Shape::Kind::number);
  if (test.kind == Kind::equal) return when(is_of_shape(test.value, shape));
  if (test.kind == Kind::json_text) return when(shape.holds_json());
  if (test.is_combination() || test.kind == Kind::superset) return parts_on(shape);
  if (test.kind == Kind::is_or_contains && shape.is_sequence())
    return std::min(parts_on(shape), parts_on(shape.element()));
  if (test.kind == Kind::is_or_contains && shape.is_scalar()) return parts_on(shape);
  if (test.kind != Kind::member)
    return shape.is_sequence() ? parts_on(shape.element()) : when(false);
  if (const Shape* member = shape.member(test.name)) return parts_on(*member);
  const Shape& object = shape.is_single_block() ? shape.element() : shape;
  if (object.kind != Shape::Kind::object) return Fit::wrong_kind;
  return std::ranges::count(object.other_members, test.name) > 0 ? Fit::unclear : Fit::lacks_member;
}

inline void add_named_values(const Test& test, json::array& out) {
  if (test.value.is_primitive() && !test.value.is_null()) out.push_back(test.value);
  for (const Test& part : test.parts) add_named_values(part, out);
}

/// Returns whether a combination in `test` has one answer for all whole numbers, or for all values
/// of its shape. That is a slip too.
inline bool has_constant_part(const Test& test) {
  if (std::ranges::any_of(test.parts, [](const Test& part) { return has_constant_part(part); }))
    return true;
  const bool is_and = test.kind == Test::Kind::all_of;
  if ((!is_and && test.kind != Test::Kind::one_of) || test.shape == nullptr ||
      !test.shape->is_scalar() || test.shape->holds_json())
    return false;
  json::array named{"another", true, false, 0};
  add_named_values(test, named);
  for (const json::value& each : named) {
    const json::value value = converted(each, *test.shape);
    for (const int step : {-1, 0, 1}) {
      const json::value tried = value.is_number() ? value.to_number<int>() + step : value;
      if (!tried.is_null() && Judge::of(test, tried, test.shape) == truth(is_and)) return false;
    }
  }
  return true;
}

/// Returns whether a guard has such a combination, or two expectations that make one.
inline bool has_constant_part(const Guard& guard) {
  const std::vector<Test>& all = guard.expectations;
  if (std::ranges::any_of(all, [](const Test& one) { return has_constant_part(one); })) return true;
  if (all.size() < 2 || split_path(all[0]).first != split_path(all[1]).first) return false;
  const Test& first = *split_path(all[0]).second;
  const Test& second = *split_path(all[1]).second;
  return first.is_about_presence() || second.is_about_presence() ||
         has_constant_part(
             Test{.kind = Test::Kind::all_of, .parts = {first, second}, .shape = first.shape});
}

enum class Slip : std::uint8_t {
  type,
  type_as_name,
  missing_module,
  path,
  skipped_step,
  member,
  scalar_for_list,
  contains_for_string,
  contains_for_map,
  regex_for_number,
  path_into_json,
  dot_for_index,
  and_for_or,
  or_for_and,
  bool_for_word,
};

inline constexpr std::string_view slip_names[] = {"misspelled type",
                                                  "type in place of the name",
                                                  "address without its module",
                                                  "misspelled path",
                                                  "skipped step",
                                                  "misspelled member of superset",
                                                  "scalar for a list",
                                                  "contains for a string",
                                                  "contains for a map",
                                                  "regex for a number",
                                                  "path into JSON text",
                                                  ".0 for [0]",
                                                  "and for or",
                                                  "or for and",
                                                  "bool for a word"};

/// Misspells a key of a map or of JSON text whose value `test` compares. Returns false if there is
/// no such key. No schema shows this slip.
inline bool misspell_key(Test& test, Random& random) {
  if (test.is_combination()) return false;
  for (Test& part : test.parts)
    if (misspell_key(part, random)) return true;
  // Only those keys have capitals.
  if (test.kind != Test::Kind::member || test.name[0] < 'A' || test.name[0] > 'Z' ||
      test.part().is_about_presence() || test.part().is_combination() ||
      (test.part().kind == Test::Kind::equal && test.part().value.is_null()))
    return false;
  if (one_in(random, 4)) {
    test.name.back() = '*';
  } else if (one_in(random, 3)) {
    test.name += 's';
  } else if (random.flip()) {
    std::swap(test.name[1], test.name[2]);
  } else {
    test.name[0] = static_cast<char>(test.name[0] - 'A' + 'a');
  }
  return true;
}

struct Slipped {
  Slip slip = Slip::type;
  Guard guard{};
};

class RandomSlip {
 public:
  RandomSlip(Random& random, const std::vector<Shape>& types,
             const std::vector<WrittenResource>& resources)
      : random_(random), types_(types), resources_(resources) {}

  /// Returns `guard` with a slip that does not make it another valid guard.
  Slipped in(const Guard& guard) {
    for (;;) {
      const auto slip =
          static_cast<Slip>(random_.between<std::size_t>(0, std::size(slip_names) - 1));
      // These two fit every guard, and would crowd out the others.
      if ((slip == Slip::type || slip == Slip::path) && !one_in(random_, 3)) continue;
      if (std::optional<Guard> made = make(slip, guard)) return {slip, *std::move(made)};
    }
  }

 private:
  using Kind = Test::Kind;

  std::optional<Guard> make(Slip slip, Guard guard) {
    if (slip == Slip::type) {
      const std::size_t kept = guard.type.find('_') + 1;
      if (kept == 0) return std::nullopt;
      // A `*` before the type turns off the check of its spelling.
      if (guard.module == "*") guard.module = "module.inner.";
      const bool is_pattern = guard.type.ends_with('*');
      if (is_pattern) guard.type.pop_back();
      guard.type = guard.type.substr(0, kept) + misspelled(guard.type.substr(kept));
      if (is_pattern) guard.type += '*';
      for (const Shape& type : types_)
        if (guard.can_select(type.name)) return std::nullopt;
      return guard;
    }
    if (slip == Slip::type_as_name) {
      if (guard.type.ends_with('*') || !one_in(random_, 6)) return std::nullopt;
      guard.name = std::exchange(guard.type, "*");
      guard.module.clear();
      return guard;
    }
    if (slip == Slip::missing_module) {
      for (const WrittenResource& resource : resources_)
        if (!resource.is_in_module && guard.can_select(resource.type->name)) return std::nullopt;
      guard.module.clear();
      if (guard.name.empty()) guard.name = "*";
      return guard;
    }
    // If another selected object has "true" there, a bool is right.
    if (slip == Slip::bool_for_word &&
        (guard.name.empty() || guard.name.ends_with('*') || guard.type.ends_with('*')))
      return std::nullopt;
    Test& expectation = guard.expectations.back();
    if (!change(slip, expectation, true)) return std::nullopt;
    if (slip >= Slip::and_for_or) return guard;
    for (const Shape& type : types_) {
      if (!guard.can_select(type.name)) continue;
      const Fit fit = fit_of(expectation, type);
      if (fit == Fit::fits || fit == Fit::unclear) return std::nullopt;
    }
    return guard;
  }

  std::string misspelled(std::string name) {
    const auto at = random_.between<std::size_t>(0, name.size() - 1);
    const std::size_t underscore = name.find('_');
    if (underscore != std::string::npos && one_in(random_, 4))
      return random_.flip() ? name.substr(underscore + 1) : name.erase(underscore, 1);
    if (name.size() < 3 || one_in(random_, 4)) return name + 's';
    if (at == 0 || random_.flip()) return name.erase(at, 1);
    std::swap(name[at - 1], name[at]);
    return name;
  }

  /// Makes the slip in `test` or in one of its parts. Returns false if there is no room for it.
  bool change(Slip slip, Test& test, bool is_in_path) {
    const bool inner_first = random_.flip();
    if (!inner_first && change_here(slip, test, is_in_path)) return true;
    for (Test& part : test.parts)
      if (change(slip, part, is_in_path && test.is_step())) return true;
    return inner_first && change_here(slip, test, is_in_path);
  }

  bool change_here(Slip slip, Test& test, bool is_in_path) {
    if (test.shape == nullptr) return false;
    if (slip == Slip::path || slip == Slip::member) {
      if (test.kind != Kind::member || is_in_path != (slip == Slip::path)) return false;
      test.name = misspelled(test.name);
      return true;
    }
    std::optional<Test> other = replacement(slip, test, is_in_path);
    if (!other) return false;
    test = *std::move(other);
    return true;
  }

  static std::optional<Test> replacement(Slip slip, const Test& test, bool is_in_path) {
    const Shape& shape = *test.shape;
    if (slip == Slip::skipped_step && is_in_path && test.kind == Kind::member) {
      const Test& next = test.part().kind == Kind::index ? test.part().part() : test.part();
      if (next.kind == Kind::member) return next;
    }
    if (slip == Slip::dot_for_index && test.kind == Kind::index)
      return at_member(std::to_string(test.position()), test.part());
    if (slip == Slip::scalar_for_list && test.kind == Kind::contains && shape.element().is_scalar())
      return test.part();
    if (slip == Slip::contains_for_string && shape.kind == Shape::Kind::string &&
        test.value.is_string())
      return around(Kind::contains, leaf(Kind::equal, test.value));
    if (slip == Slip::contains_for_map && shape.kind == Shape::Kind::map &&
        test.kind == Kind::member && is_in_path)
      return around(Kind::contains, leaf(Kind::equal, json::string(test.name)));
    if (slip == Slip::regex_for_number && shape.kind == Shape::Kind::number &&
        test.value.is_number())
      return leaf(Kind::regex, json::string('^' + json::serialize(test.value)));
    if (slip == Slip::bool_for_word) return with_bool(test, is_in_path);
    if (slip >= Slip::and_for_or && test.kind == Kind::equal && shape.is_scalar() &&
        (test.value.is_number() || test.value.is_string()))
      return mixed_up(test.value, slip == Slip::and_for_or);
    if (slip == Slip::path_into_json && test.kind == Kind::json_text)
      return is_in_path ? test.part().part() : test.part();
    return std::nullopt;
  }

  /// Compares an argument with `false` instead of with a word.
  static std::optional<Test> with_bool(const Test& test, bool is_in_path) {
    if (!is_in_path || test.kind != Kind::member || test.shape->kind != Shape::Kind::object ||
        test.part().kind != Kind::equal || !test.part().value.is_string() ||
        test.part().shape->kind != Shape::Kind::string)
      return std::nullopt;
    const json::string& word = test.part().value.get_string();
    if (word.size() < 2 || word == "true" || word == "false") return std::nullopt;
    return at_member(test.name, leaf(Kind::equal, false));
  }

  /// Returns a test for "this value or another" that joins with "and", or the negation of that.
  static Test mixed_up(const json::value& value, bool is_and) {
    Test out{.kind = is_and ? Kind::all_of : Kind::one_of};
    if (value.is_number())
      out.parts = {leaf(Kind::at_most, value),
                   leaf(Kind::greater_than, value.to_number<int>() + 9)};
    else
      out.parts = {leaf(Kind::equal, value), leaf(Kind::equal, "another")};
    for (Test& part : out.parts)
      if (!is_and) part = around(Kind::not_, part);
    return out;
  }

  Random& random_;
  const std::vector<Shape>& types_;
  const std::vector<WrittenResource>& resources_;
};

}  // namespace laws_guards_tests
