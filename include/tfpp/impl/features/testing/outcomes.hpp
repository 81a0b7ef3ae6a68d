// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

/// The table that decides what a kind of matcher says about a kind of value.
namespace tfpp::detail {

/// What a tested value is, in any subject.
enum class Found : std::uint8_t { unset, null, unknown, boolean, number, text, list, object };

/// What a matcher asks about.
enum class Wanted : std::uint8_t {
  anything,  ///< Presence, the source, or whatever other matchers ask about.
  null,
  boolean,
  number,
  string,  ///< A string as a whole, which Terraform may convert.
  text,    ///< What is in a string.
  list,
  object,
};

enum class Outcome : std::uint8_t {
  ask,      ///< The matcher compares.
  differs,  ///< Certainly, unless a provider may supply a value.
  open,     ///< Cannot tell, because the value is unknown.
  misfit,   ///< Cannot tell, because the matcher is for another kind of value.
};

constexpr Outcome outcome_of(Wanted wanted, Found form) noexcept {
  using enum Outcome;
  // clang-format off
  constexpr Outcome table[][8] = {
      // unset  null     unknown boolean  number   text     list     object
      {ask,     ask,     ask,    ask,     ask,     ask,     ask,     ask},      // anything
      {ask,     ask,     open,   differs, differs, differs, differs, differs},  // null
      {differs, differs, ask,    ask,     misfit,  ask,     misfit,  misfit},   // boolean
      {differs, differs, ask,    misfit,  ask,     ask,     misfit,  misfit},   // number
      {differs, differs, ask,    ask,     ask,     ask,     misfit,  misfit},   // string
      {differs, differs, ask,    misfit,  misfit,  ask,     misfit,  misfit},   // text
      {ask,     differs, open,   misfit,  misfit,  misfit,  ask,     misfit},   // list
      {ask,     differs, open,   misfit,  misfit,  misfit,  misfit,  ask},      // object
  };
  // clang-format on
  return table[static_cast<std::size_t>(wanted)][static_cast<std::size_t>(form)];
}

/// Says what a value is that a matcher does not fit, and what to write instead.
constexpr std::string_view remedy_for(Wanted wanted, Found form) noexcept {
  switch (form) {
    case Found::list:
      return "a list; use contains or is_or_contains to test its elements";
    case Found::object:
      return "an object; name a member in the path, or use superset";
    case Found::text:
      if (wanted == Wanted::list)
        return "a string; use substring for a part of it, is_or_contains for the whole, or "
               "one_of(a, b) for a choice";
      return wanted == Wanted::object ? "a string; use json_text to test JSON in it"
                                      : "a string; compare it with a string";
    case Found::number:
      return "a number; compare it with a number";
    default:
      return "a bool; compare it with true or false";
  }
}

}  // namespace tfpp::detail
