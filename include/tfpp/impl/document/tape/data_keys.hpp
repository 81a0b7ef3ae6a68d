// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/tape/cursor.hpp>

#include <cstdint>
#include <string>
#include <string_view>

/// Decides about the YAML keys that may not be data: those that hold anchors, and those without a
/// value. Structs, maps, templates and `set_arguments` all ask here.
///
/// A *holder* is a key such as `x-base: &base {...}`, whose name and anchor suggest that it exists
/// only so that other entries can copy from it.
namespace tfpp::detail {

/// Returns the note for a key whose value has an anchor, or has only parts with anchors. It is
/// `none` unless the name marks the key as a holder.
inline DataNote note_for_anchored(std::string_view key, bool is_top_level) noexcept {
  if (key == "default") return is_top_level ? DataNote::holder : DataNote::default_holder;
  return key == "defaults" || key.starts_with("x-") || key.starts_with('.') || key.starts_with('_')
             ? DataNote::holder
             : DataNote::none;
}

inline bool is_holder(ValueRef key) noexcept { return key.data_note() >= DataNote::holder; }

/// What receives a key.
enum class KeyTarget : std::uint8_t {
  /// A struct or a template that has no member, variable or attribute of that name.
  unknown_name,
  /// A map, an `Object` or a `Value` that stands for a whole file.
  whole_map,
  /// Any other map or value.
  map,
};

enum class KeyFate : std::uint8_t { ordinary, left_out, rejected };

inline KeyFate fate_of(ValueRef key, KeyTarget target) noexcept {
  if (!is_holder(key)) return KeyFate::ordinary;
  if (key.data_note() == DataNote::changed_holder) return KeyFate::rejected;
  if (target == KeyTarget::unknown_name) return KeyFate::left_out;
  if (key.data_note() == DataNote::default_holder) return KeyFate::ordinary;
  const bool is_marked = key.text().starts_with("x-") || key.text().starts_with('.');
  return target == KeyTarget::whole_map && is_marked ? KeyFate::left_out : KeyFate::rejected;
}

/// Explains why a map rejects the holder `key`.
inline std::string holder_in_map(std::string_view key) {
  return joined(
      {"the key ", key,
       " has an anchor, so it may not be meant as an entry; to drop it, move its value to a "
       "top-level key, as in `x-shared: &name VALUE`; to keep it, also write `",
       key, ": *name` in its place"});
}

/// Explains why a later layer must not set the holder `key`.
inline std::string holder_in_layers(std::string_view key) {
  return joined(
      {"the key ", key,
       " only holds an anchor in an earlier file, and an anchor works only within its "
       "file, so this change would be lost; set the entries that use the anchor instead"});
}

inline bool is_blank_key(ValueRef value) noexcept {
  return value && value.data_note() == DataNote::blank;
}

/// What a key without a value would lead to.
enum class BlankEffect : std::uint8_t {
  /// The result is null, or a default that is null, `""`, `[]` or `{}`.
  empty,
  takes_default,
  overrides_default,
  sets_argument,
  fills_struct,
  leaves_out_struct,
  erases_merged,
  erases_value,
  erases_object,
};

/// Returns why a key must have a value, or an empty string if it need not. Commenting out the last
/// element or member leaves such a key, so it is accepted only if the result is empty.
/// @param earlier the layer whose value would be erased
inline std::string problem_of_blank(BlankEffect effect, std::string_view earlier = {}) {
  constexpr std::string_view start = "the key has no value; ";
  switch (effect) {
    case BlankEffect::takes_default:
      return joined({start, "delete it to use the default, or write a value, such as [] or {}"});
    case BlankEffect::overrides_default:
      return joined({start, "delete it to use the default, or write null"});
    case BlankEffect::sets_argument:
      return joined({start, "delete it to leave the argument unset, or write null"});
    case BlankEffect::fills_struct:
      return joined({start, "write {} to use the defaults"});
    case BlankEffect::leaves_out_struct:
      return joined({start, "write {} to use the defaults, or null to leave it out"});
    case BlankEffect::erases_merged:
      return "a key without a value would drop the one from <<; delete the key, or write null";
    case BlankEffect::erases_value:
      return joined(
          {start, "delete it to keep the value from ", earlier, ", or write null to erase that"});
    case BlankEffect::erases_object:
      return joined({start, "write {} to keep the object from ", earlier, ", or null to erase it"});
    case BlankEffect::empty:
      break;
  }
  return {};
}

}  // namespace tfpp::detail
