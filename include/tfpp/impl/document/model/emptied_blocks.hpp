// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/document/model/attribute_positions.hpp>
#include <tfpp/impl/document/model/body_storage.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>

#include <cstddef>
#include <string>
#include <string_view>

/// Records the names that a call has left without any block.
///
/// If an attribute such as `ingress` is not set, its provider keeps what is deployed, so the writer
/// asks what the program means. A standalone body does not know which of its names are such
/// attributes. It therefore records them all, and passes its notes to the body that receives it.
///
/// The value of a note is a path of names such as `site_config.ip_restriction`. A space and the
/// C++ line may follow.
namespace tfpp::detail {

/// A call has added no block, or has removed the last one.
inline constexpr std::string_view emptied_note = "blocks emptied";
/// A schema says that the path leads to an attribute that looks like a block.
inline constexpr std::string_view attribute_note = "blocks of attribute";
/// The path may stay unset, because the program has called `erase` or a schema has a real block.
inline constexpr std::string_view may_be_unset_note = "blocks optional";

inline bool is_about_blocks(MemberRef note) noexcept {
  return note.key.text().starts_with("blocks ");
}

inline std::string_view path_in(MemberRef note) noexcept {
  return note.value.text().substr(0, note.value.text().find(' '));
}

inline bool has_note_on(NodeRange<MemberRef> notes, std::string_view key,
                        std::string_view path) noexcept {
  for (const MemberRef note : notes)
    if (note.key.text() == key && path_in(note) == path) return true;
  return false;
}

inline void lift_notes(BodyStorage& parent, std::string_view type, const BodyStorage& body,
                       bool is_new);

/// Calls `lift_notes` if `body` has any.
inline void pass_notes(BodyStorage& parent, std::string_view type, const BodyStorage& body,
                       bool is_new) {
  if (const auto* const notes = body.outside_notes().get<OutsideNotes>()) [[unlikely]]
    notes->lift(parent, type, body, is_new);
}

/// Adds a note to `body`, unless it has one for that path, or no provider defines its blocks.
TFPP_NOINLINE inline void note_blocks(BodyStorage& body, std::string_view key,
                                      std::string_view value) {
  const bool has_provider_blocks = body.row().content == grammar::Content::provider_schema ||
                                   body.row() == grammar::dynamic_block;
  if (has_provider_blocks && !has_note_on(body.notes(), key, value.substr(0, value.find(' '))))
    body.add_note(key, value, lift_notes);
}

/// Removes the first name from `path`, and returns it.
inline std::string_view take_name_of(std::string_view& path) noexcept {
  const std::string_view name = path.substr(0, path.find('.'));
  path.remove_prefix(name.size() == path.size() ? name.size() : name.size() + 1);
  return name;
}

inline ValueRef member_named(ValueRef object, std::string_view name) noexcept {
  for (const auto [key, value] : object.members())
    if (key.text() == name || marked_name(key) == name) return value;
  return {};
}

/// Like the overload below, for a value that stands for blocks.
inline std::size_t count_unset(ValueRef blocks, std::string_view path) noexcept {
  const std::string_view name = take_name_of(path);
  std::size_t count = 0;
  for (const ValueRef object : blocks.elements_or_self()) {
    if (!object.is_object()) continue;
    const ValueRef value = member_named(object, name);
    if (value && !path.empty()) count += count_unset(value, path);
    if (value || !path.empty()) continue;
    const ValueRef generators = member_named(object, grammar::dynamic_block.name);
    if (!generators || count_unset(generators, name) == generators.elements_or_self().size())
      ++count;
  }
  return count;
}

/// Returns whether the `for_each` of a `dynamic` block is an empty list or object.
inline bool generates_nothing(BlockRef generator) noexcept {
  const ValueRef collection = generator.items().value("for_each");
  return collection && collection.is_compound() && collection.empty();
}

/// Returns how many of the bodies that `path` leads through lack its last name.
inline std::size_t count_unset(Items items, std::string_view path) noexcept {
  const std::string_view name = take_name_of(path);
  std::size_t count = 0;
  bool is_empty_list = false;
  bool has_idle_generator = false;
  for (const ItemRef item : items) {
    const bool generates = is_generator_of(item, name);
    if (!generates && item.name() != name) continue;
    const ValueRef value = item.as_argument() ? item.as_argument().value() : ValueRef();
    if (generates ? generates_nothing(item.as_block())
                  : value && value.is_list() && value.empty()) {
      (generates ? has_idle_generator : is_empty_list) = true;
      continue;
    }
    if (path.empty()) return 0;
    const BlockRef block = generates
                               ? item.as_block().items().block(grammar::dynamic_content_block.name)
                               : item.as_block();
    if (block) count += count_unset(block.items(), path);
    if (value) count += count_unset(value, path);
  }
  // A `dynamic` block is written in place of an empty list.
  return path.empty() && (!is_empty_list || has_idle_generator) ? 1 : count;
}

/// Gives `parent` the notes of `body`, which is its nested block `type`.
/// @param type empty if the items of `body` have become items of `parent`
/// @param is_new whether `body` is a further block, whose `erase` says nothing about the others
inline void lift_notes(BodyStorage& parent, std::string_view type, const BodyStorage& body,
                       bool is_new) {
  const bool is_generator = body.row() == grammar::dynamic_block;
  if (is_generator) type = body.block().label(0);
  if (parent.row() == grammar::dynamic_block) type = {};
  for (const MemberRef note : body.notes()) {
    const std::string_view key = note.key.text();
    if (!is_about_blocks(note) || (is_new && key == may_be_unset_note)) continue;
    if (key == emptied_note && !is_generator &&
        (has_note_on(body.notes(), may_be_unset_note, path_in(note)) ||
         count_unset(body.items(), path_in(note)) == 0))
      continue;
    note_blocks(parent, key, joined({type, type.empty() ? "" : ".", note.value.text()}));
  }
}

/// Returns whether the `note` of a resource names an attribute that looks like a block, is not set,
/// and of which the program has not said that it may stay so.
inline bool is_undecided(BlockRef resource, MemberRef note) {
  if (note.key.text() != emptied_note) return false;
  const std::string_view path = path_in(note);
  AttributeBlocks at = attributes_of(resource);
  for (std::string_view rest = path; !rest.empty();) at = at.block(take_name_of(rest));
  return ((at.is_attribute_today() && !at.is_implied()) ||
          has_note_on(resource.notes(), attribute_note, path)) &&
         !has_note_on(resource.notes(), may_be_unset_note, path) &&
         count_unset(resource.items(), path) != 0;
}

/// Explains a note that `is_undecided`.
inline std::string emptied_detail(MemberRef note) {
  const std::string_view path = path_in(note);
  const std::string_view line = note.value.text().substr(path.size());
  const std::size_t dot = path.rfind('.');
  const bool is_nested = dot != std::string_view::npos;
  const std::string_view name = is_nested ? path.substr(dot + 1) : path;
  return joined({line.empty() ? "An edit" : "The call at", line, " left no ", name,
                 " block, so the provider would keep those that are deployed. To delete them all, "
                 "call set(\"",
                 name, "\", List{})", is_nested ? " on the body of " : "",
                 is_nested ? path.substr(0, dot) : "", "; to stop managing them, call erase(\"",
                 name, "\").",
                 line.empty() ? "" : " Put that call before the one that adds the blocks."});
}

/// Calls `found` with the explanation of each note of a top-level block that `is_undecided`.
inline void find_emptied(BlockRef block, FunctionRef<void(std::string_view)> found) {
  for (const MemberRef note : block.notes())
    if (is_undecided(block, note)) found(emptied_detail(note));
}

/// Is `find_emptied` from the first `emptied_note` on, so that other programs neither compile nor
/// run the search. Use `TFPP_ATOMIC_LOAD` and `TFPP_ATOMIC_STORE`.
TFPP_VISIBLE inline constinit decltype(&find_emptied) emptied_finder = nullptr;

}  // namespace tfpp::detail
