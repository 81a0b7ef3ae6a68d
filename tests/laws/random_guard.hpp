// SPDX-License-Identifier: BSL-1.0
// Generates well-formed guards that are about as likely to match an instance as to miss it.
#pragma once

#include "guard.hpp"
#include "guard_judge.hpp"
#include "random_configuration.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace laws_guards_tests {

class RandomGuard {
 public:
  explicit RandomGuard(Random& random) : random_(random) {}

  /// Returns a guard that selects `instance`, and perhaps others.
  Guard about(const Instance& instance, bool is_in_module) {
    Guard out{.quantifier = static_cast<Guard::Quantifier>(random_.between(0, 2)),
              .type = instance.type->name};
    if (chance(6)) {
      // `aws_s3_bucket` becomes `aws_s3*`, or `aws*`.
      const std::size_t provider = out.type.find('_');
      out.type = out.type.substr(0, chance(12) ? provider : out.type.find('_', provider + 1)) + '*';
    } else if (!chance(4)) {
      out.name = instance.name;
      if (is_in_module) out.module = chance(4) ? "*" : "module.inner.";
    }
    for (int left = chance(8) ? 2 : 1; left > 0; --left)
      out.expectations.push_back(member(*instance.type, instance.values, Place::path));
    return out;
  }

 private:
  using Kind = Test::Kind;
  /// A path can go on only at the end of a path. Only a path or a member can be absent.
  enum class Place : std::uint8_t { path, member, element };

  bool chance(std::size_t n) { return one_in(random_, n); }
  static bool is_set(const json::value& value) {
    return !value.is_null() && !is_unknown(value) &&
           !(value.is_array() && value.get_array().empty());
  }

  Test test(const Shape& shape, const json::value& value, Place place) {
    Test out = any_test(shape, value, place);
    out.shape = &shape;
    return out;
  }

  Test any_test(const Shape& shape, const json::value& value, Place place) {
    if (place != Place::element) {
      if (chance(is_set(value) ? 12 : 3))
        return leaf(random_.flip() ? Kind::anything : Kind::absent);
      if (chance(is_set(value) ? 40 : 4))
        return shape.is_block && shape.is_sequence() ? leaf(Kind::equal, json::array())
                                                     : leaf(Kind::equal);
    }
    if (chance(12)) {
      constexpr Kind kinds[] = {Kind::one_of, Kind::all_of, Kind::not_};
      const Kind kind = random_.pick(kinds);
      Test out = around(kind, test(shape, value, Place::element));
      if (kind != Kind::not_) out.parts.push_back(test(shape, value, Place::element));
      // Asking for two plain values at once is a slip.
      if (kind == Kind::all_of && std::ranges::count(out.parts, Kind::equal, &Test::kind) == 2)
        out.kind = Kind::one_of;
      return out;
    }
    if (shape.holds_json()) return around(Kind::json_text, policy());
    if (shape.is_scalar()) return scalar(shape, value);
    if (shape.is_sequence()) return sequence(shape, value, place);
    if (shape.parts.empty()) return leaf(Kind::anything);
    if (shape.kind == Shape::Kind::map && shape.element().is_scalar() && chance(4))
      return plain_map(shape, value);
    return members(shape, value, place);
  }

  // Scalars.

  json::value near(const Shape& shape, const json::value& value) {
    return is_set(value) && !chance(3) ? value : random_scalar(random_, shape);
  }
  json::value expected(const Shape& shape, const json::value& value) {
    const json::value out = near(shape, value);
    // A bool for an argument that holds a word is a slip.
    return chance(5) && (out != "true" || out == value) ? other_spelling(random_, out) : out;
  }

  Test scalar(const Shape& shape, const json::value& value) {
    if (shape.kind == Shape::Kind::boolean || !chance(3))
      return leaf(Kind::equal, expected(shape, value));
    if (shape.kind == Shape::Kind::number) {
      const auto kind = static_cast<Kind>(
          random_.between(static_cast<int>(Kind::close_to), static_cast<int>(Kind::satisfies)));
      return leaf(kind, kind == Kind::satisfies ? json::value() : near(shape, value));
    }
    const std::string word(near(shape, value).as_string());
    const std::string ending = word.substr(word.find('-') + 1);
    if (chance(3)) return leaf(Kind::substring, json::string(ending));
    return leaf(Kind::regex, json::string(random_.flip() ? ending : '^' + word.substr(0, 5)));
  }

  // Objects and maps.

  Test member(const Shape& shape, const json::value& value, Place place) {
    if (shape.kind == Shape::Kind::map) {
      const char* key = random_.pick(map_keys);
      return at_member(key, test(shape.element(), member_of(value, key), place));
    }
    // Most arguments are unset scalars, which would crowd out the rest.
    const Shape* part = &random_.pick(shape.parts);
    const bool wants_structure = random_.flip();
    for (int tries = chance(5) ? 0 : 24; tries > 0; --tries) {
      const bool is_plain = part->is_scalar() && !part->holds_json();
      if (is_set(member_of(value, part->name)) && (!wants_structure || !is_plain || tries <= 8))
        break;
      part = &random_.pick(shape.parts);
    }
    Test out = at_member(part->name, test(*part, member_of(value, part->name), place));
    out.shape = &shape;
    return out;
  }

  Test members(const Shape& shape, const json::value& value, Place place) {
    if (place == Place::path && !chance(4)) return member(shape, value, place);
    Test out = around(Kind::superset, member(shape, value, Place::member));
    if (chance(3)) {
      Test second = member(shape, value, Place::member);
      if (second.name != out.part().name) out.parts.push_back(std::move(second));
    }
    return out;
  }

  Test plain_map(const Shape& shape, const json::value& value) {
    json::object out;
    for (const char* key : map_keys) {
      const json::value& found = member_of(value, key);
      if (found.is_null() == chance(8)) out[key] = expected(shape.element(), found);
    }
    return leaf(Kind::equal, std::move(out));
  }

  // Lists, sets and nested blocks.

  Test sequence(const Shape& shape, const json::value& value, Place place) {
    const json::array nothing(1);
    const json::array& values = is_set(value) ? value.as_array() : nothing;
    const Shape& each = shape.element();
    const auto position = random_.between<std::size_t>(0, values.size() - 1);
    if (shape.is_single_block() && !each.parts.empty() && chance(3))
      return members(each, values[0], place);
    if (place == Place::path && chance(each.is_scalar() ? 4 : 2)) {
      const bool is_past_end = !shape.is_single_block() && chance(10);
      Test out = around(Kind::index, test(each, values[position], place));
      out.value = is_past_end ? values.size() : position;
      return out;
    }
    if (each.is_scalar() && chance(3)) return plain_list(each, values);
    if (values.size() <= 3 && chance(4)) {
      Test out{.kind = Kind::elements};
      for (const json::value& element : values)
        out.parts.push_back(chance(3) ? leaf(Kind::anything) : test(each, element, Place::element));
      return out;
    }
    const Kind kind = chance(4) ? Kind::is_or_contains : Kind::contains;
    return around(kind, test(each, values[position], Place::element));
  }

  Test plain_list(const Shape& each, const json::array& values) {
    json::array out;
    for (const json::value& value : values)
      out.push_back(value.is_null() || chance(3) ? expected(each, value) : value);
    if (chance(3)) std::ranges::reverse(out);
    return leaf(Kind::equal, std::move(out));
  }

  // JSON text.

  /// Expects one value, a list, or either. The first two fit only some policies.
  Test one_or_list(Test one) {
    if (!chance(3)) return around(Kind::is_or_contains, std::move(one));
    return random_.flip() ? around(Kind::contains, std::move(one)) : one;
  }

  Test policy() {
    Test action = chance(3) ? leaf(Kind::regex, "^s3") : leaf(Kind::equal, random_.pick(actions));
    Test statement = around(Kind::superset, at_member("Action", one_or_list(std::move(action))));
    if (random_.flip()) statement.parts.push_back(at_member("Effect", leaf(Kind::equal, "Allow")));
    if (chance(4)) statement.parts.front() = at_member("Resource", leaf(Kind::absent));
    return around(Kind::superset, at_member("Statement", one_or_list(std::move(statement))));
  }

  Random& random_;
};

}  // namespace laws_guards_tests
