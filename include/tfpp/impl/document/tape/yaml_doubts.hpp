// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// The parts of a YAML file that must not be written until a type has said what they mean.
namespace tfpp::detail {

/// Returns the message for a `ValueRef::yaml_place`. It is null until a YAML file has had a
/// doubtful part, so that other programs run no search. Use `TFPP_ATOMIC_LOAD` and
/// `TFPP_ATOMIC_STORE`.
TFPP_VISIBLE inline constinit std::string (*yaml_place)(std::size_t) = nullptr;

/// Returns whether `key` may be an entry, or may only hold the defaults of the other entries.
inline bool is_shared_default(ValueRef key) noexcept {
  return key.yaml_note() == YamlNote::holds_anchors &&
         (key.text() == "default" || key.text() == "defaults");
}

/// Returns the first number or key in `value` that `yaml_doubt` can explain, or a null cursor.
inline ValueRef doubtful_yaml_in(ValueRef value) noexcept {
  if (value.yaml_place() != 0 || is_shared_default(value)) return value;
  for (const ValueRef part : value.parts())
    if (const ValueRef found = doubtful_yaml_in(part)) return found;
  return {};
}

/// Explains a result of `doubtful_yaml_in`.
inline std::string yaml_doubt(ValueRef part) {
  const std::string_view key = part.text();
  if (part.is_text())
    return joined({"the key ", key,
                   " has an anchor, so it may not be meant as an entry; call it x-", key,
                   ", and if it is an entry too, add the line ", key, ": *NAME"});
  const auto message = TFPP_ATOMIC_LOAD(yaml_place);
  return message != nullptr ? message(part.yaml_place()) : "a YAML number would lose characters";
}

}  // namespace tfpp::detail
