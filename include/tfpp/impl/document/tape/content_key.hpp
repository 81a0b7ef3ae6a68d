// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/document/tape/cursor.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Finds the old elements in a list that a call has replaced as a whole, so that they can keep
/// their comments. A call that names one element, as `set_in` does, needs none of this.
namespace tfpp::detail {

/// Returns `a` for the key `${"a"}`, which `node_to_mark` explains. Otherwise returns nothing.
inline std::string_view marked_name(ValueRef key) noexcept {
  const std::string_view source = key.text();
  if (!key.is_expression() || source.size() <= 5 || !source.starts_with("${\"") ||
      !source.ends_with("\"}"))
    return {};
  const std::string_view name = source.substr(3, source.size() - 5);
  return text::is_identifier(name) || name == comment_property ? name : std::string_view();
}

/// Returns the string that a key stands for, if that key is the expression `${"a"}` or a whole
/// number such as `${80}`. Otherwise returns nothing.
inline std::string_view constant_key(ValueRef key) noexcept {
  if (const std::string_view name = marked_name(key); !name.empty() || !key.is_expression())
    return name;
  std::string_view digits = key.text();
  if (key.is_template()) {
    if (!digits.starts_with("${") || !digits.ends_with('}')) return {};
    digits = digits.substr(2, digits.size() - 3);
  }
  const bool is_whole = digits.find_first_not_of("0123456789") == std::string_view::npos;
  return is_whole && (digits.size() == 1 || !digits.starts_with('0')) ? digits : std::string_view();
}

/// Returns the text of a key, or its `constant_key` if it has one.
inline std::string_view unmarked_text(ValueRef key) noexcept {
  const std::string_view name = constant_key(key);
  return name.empty() ? key.text() : name;
}

/// A member of an object, or an item of a body.
struct NamedContent {
  std::string_view name;
  std::string_view key;
};

/// Returns the content key of an object or a body. The keys of a repeated name are joined, so that
/// several nested blocks have the key of a list of objects.
inline std::string joined_content(const PlainArray<NamedContent>& parts) {
  std::string out = "{";
  std::string_view previous;
  const auto by_name = [&](std::size_t a, std::size_t b) { return parts[a].name < parts[b].name; };
  for (const NamedContent& part : sorted_copy(parts, by_name)) {
    if (part.name != previous) ((out += '\xfe') += part.name) += '\xff';
    out += part.key;
    previous = part.name;
  }
  return out += '}';
}

/// Returns the text of a number without the zeros that end its fraction.
inline std::string_view without_final_zeros(std::string_view number) noexcept {
  if (!number.contains('.') || number.find_first_of("eE") != std::string_view::npos) return number;
  number = number.substr(0, number.find_last_not_of('0') + 1);
  return number.substr(0, number.find_last_not_of('.') + 1);
}

/// Returns a text that is equal for two values with the same content. The order of members, null
/// members, `"//"` and the spacing of an expression do not count, and neither does a list around a
/// single object.
inline std::string content_key(ValueRef value) {
  if (value.is_object()) {
    StringArena keys;
    PlainArray<NamedContent> members;
    for (const auto [key, member] : value.members()) {
      if (member.is_null() || key.text() == comment_property) continue;
      members.push_back({unmarked_text(key), keys.keep(content_key(member))});
    }
    return joined_content(members);
  }
  std::string out;
  if (!value.elements().empty() && value.elements().front().is_object()) {
    for (const ValueRef element : value.elements()) out += content_key(element);
    return out;
  }
  out += static_cast<char>(value.tag());
  if (value.is_list()) {
    for (const ValueRef element : value.elements()) out += content_key(element);
  } else if (value.is_expression()) {
    // JSON loads an expression as a template.
    if (!value.is_template()) out += "${";
    for (const char c : value.text())
      if (c != ' ' && c != '\n') out += c;
    if (!value.is_template()) out += '}';
  } else if (value.tag() == Tag::number) {
    out += without_final_zeros(value.text());
  } else {
    out += value.is_true() ? "true" : value.text();
  }
  return out += '\xff';
}

inline constexpr std::size_t no_predecessor = SIZE_MAX;

/// Returns, for each of `now`, the index of the key in `old` that it replaces. Equal keys are
/// paired in their order.
/// @param pairs_by_index whether two other keys with one index are a pair too, provided that the
///   number of keys has not changed
inline PlainArray<std::size_t> predecessors(const PlainArray<std::string_view>& old,
                                            const PlainArray<std::string_view>& now,
                                            bool pairs_by_index) {
  const auto sorted_indexes = [](const PlainArray<std::string_view>& keys) {
    PlainArray<std::size_t> indexes;
    while (indexes.size() < keys.size()) indexes.push_back(indexes.size());
    return sorted_copy(indexes, [&](std::size_t a, std::size_t b) { return keys[a] < keys[b]; });
  };
  PlainArray<std::size_t> out(now.size(), no_predecessor);
  PlainArray<std::size_t> successors(old.size(), no_predecessor);
  const bool keeps_indexes = pairs_by_index && old.size() == now.size();
  // If `[a, a]` becomes `[b, a]`, the first key has changed, and the second has not.
  for (std::size_t i = old.size(); keeps_indexes && i != 0 && old[i - 1] == now[i - 1]; --i)
    out[i - 1] = successors[i - 1] = i - 1;
  const PlainArray<std::size_t> candidates = sorted_indexes(old);
  const std::size_t* next = candidates.begin();
  for (const std::size_t j : sorted_indexes(now)) {
    if (out[j] != no_predecessor) continue;
    while (next != candidates.end() && (old[*next] < now[j] || successors[*next] != no_predecessor))
      ++next;
    if (next == candidates.end() || old[*next] != now[j]) continue;
    out[j] = *next;
    successors[*next] = j;
  }
  for (std::size_t i = 0; keeps_indexes && i < old.size(); ++i)
    if (out[i] == no_predecessor && successors[i] == no_predecessor) out[i] = i;
  return out;
}

}  // namespace tfpp::detail
