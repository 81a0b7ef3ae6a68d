// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/document/tape/data_keys.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// The parts of data that must not be written until a type has said what they mean. The two
/// pointers are null until a program has such data, so that other programs neither compile nor run
/// the code behind them. Use `TFPP_ATOMIC_LOAD` and `TFPP_ATOMIC_STORE`.
namespace tfpp::detail {

class Tape;

/// Explains a result of `doubtful_yaml_in`.
TFPP_VISIBLE inline constinit std::string (*yaml_explainer)(ValueRef part) = nullptr;

/// See `append_typed_default`.
TFPP_VISIBLE inline constinit bool (*default_typer)(Tape& out, ValueRef value,
                                                    std::string_view type) = nullptr;

inline bool is_doubtful_key(ValueRef key) noexcept {
  return fate_of(key, KeyTarget::map) == KeyFate::rejected;
}

/// Returns the first number or key in `value` that `yaml_doubt` can explain, or a null cursor.
inline ValueRef doubtful_yaml_in(ValueRef value) noexcept {
  if (!value.yaml_place().empty()) return value;
  bool is_key = false;
  for (const ValueRef part : value.parts()) {
    is_key = value.is_object() && !is_key;
    if (is_key && is_doubtful_key(part)) return part;
    if (const ValueRef found = doubtful_yaml_in(part)) return found;
  }
  return {};
}

/// Explains a result of `doubtful_yaml_in`.
inline std::string yaml_doubt(ValueRef part) {
  const auto message = TFPP_ATOMIC_LOAD(yaml_explainer);
  return message != nullptr ? message(part) : "YAML data would be written with another meaning";
}

/// Call this before a copy of `key` loses its note.
inline void reject_doubtful_key(ValueRef key) {
  if (is_doubtful_key(key)) fail({yaml_doubt(key)});
}

/// Throws unless a member of data can become an argument, whose null would override a default.
inline void check_as_argument(MemberRef member) {
  reject_doubtful_key(member.key);
  if (is_blank_key(member.value))
    fail({member.key.text(), ": ", problem_of_blank(BlankEffect::sets_argument)});
}

[[noreturn]] inline void fail_emptied(std::string_view member) {
  fail({"the optional member ", member,
        " is empty, but inside an object Terraform would give it its default; give it a value, or "
        "remove its initial value from the struct"});
}

/// Throws if an object in `value` has a member with the note `emptied`.
/// @param spared the number of outer levels whose members are variables, for which null is a value
inline void reject_emptied_members(ValueRef value, std::size_t spared) {
  ValueRef before;
  for (const ValueRef part : value.parts()) {
    if (spared == 0 && value.is_object() && part.data_note() == DataNote::emptied)
      fail_emptied(before.text());
    reject_emptied_members(part, spared == 0 ? 0 : spared - 1);
    before = part;
  }
}

}  // namespace tfpp::detail
