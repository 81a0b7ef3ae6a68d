// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/string_arena.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/body_object.hpp>
#include <tfpp/impl/document/tape/content_key.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <string_view>

/// Without schemas, JSON loads a nested block as an object, and its comments as the member `"//"`.
/// This file carries those members over to the data that replaces the object.
namespace tfpp::detail {

/// Returns whether `value` has a member `"//"` at any depth.
inline bool has_comment_member(ValueRef value) noexcept {
  if (value.member(comment_property)) return true;
  for (const ValueRef part : value.parts())
    if (has_comment_member(part)) return true;
  return false;
}

/// Emits `now`, an object or a list of objects, with the members `"//"` of the value `old`.
struct WithCommentMembers {
  ValueRef old;
  ValueRef now;

  friend void emit_value(ValueSink& sink, const WithCommentMembers& both) { both.send(sink); }

 private:
  void send(ValueSink& sink) const {
    if (!old || !may_be_blocks(old, 1) || !may_be_blocks(now, 1) || !has_comment_member(old))
      return emit_node(sink, now);
    StringArena strings;
    PlainArray<ValueRef> old_objects;
    PlainArray<std::string_view> old_keys;
    PlainArray<std::string_view> new_keys;
    for (const ValueRef object : old.elements_or_self()) {
      old_objects.push_back(object);
      old_keys.push_back(strings.keep(content_key(object)));
    }
    for (const ValueRef object : now.elements_or_self())
      new_keys.push_back(strings.keep(content_key(object)));
    const PlainArray<std::size_t> pairs = predecessors(old_keys, new_keys, /*pairs_by_index=*/true);
    if (now.is_list()) sink.begin_list();
    const std::size_t* partner = pairs.begin();
    for (const ValueRef object : now.elements_or_self()) {
      if (*partner == no_predecessor) {
        emit_node(sink, object);
      } else {
        WithCommentMembers{old_objects[*partner], object}.send_object(sink);
      }
      ++partner;
    }
    if (now.is_list()) sink.end_list();
  }

  void send_object(ValueSink& sink) const {
    sink.begin_object();
    if (const ValueRef comments = old.member(comment_property)) send_comments(sink, comments);
    for (const auto [key, member] : now.members()) {
      emit_key(sink, key);
      const ValueRef older = member.is_compound() ? old.member(key.text()) : ValueRef();
      WithCommentMembers{older, member}.send(sink);
    }
    sink.end_object();
  }

  /// Leaves out the lines about the members that the new object lacks.
  void send_comments(ValueSink& sink, ValueRef comments) const {
    PlainArray<ValueRef> kept;
    for (const ValueRef line : comments.elements_or_self()) {
      const std::string_view name = line.is_text() ? first_name_of(path_in(line.text())) : "";
      if (name.empty() || !old.member(name) || now.member(name)) kept.push_back(line);
    }
    if (kept.empty()) return;
    sink.key(comment_property, false);
    if (comments.is_list()) sink.begin_list();
    for (const ValueRef line : kept) emit_node(sink, line);
    if (comments.is_list()) sink.end_list();
  }
};

/// Appends the argument `now` with its comments, and with the members `"//"` of the value `old`.
inline void append_with_comment_members(Tape& out, const CommentedItem& now, ValueRef old) {
  const ArgumentRef argument = now.item.as_argument();
  const Value merged(WithCommentMembers{old, argument.value()});
  const std::size_t at = TapeBuilder(out).argument_like(argument);
  out.append(node_of(merged));
  attach_comments(out, at,
                  comments_of(now).moved_to(argument.value(), argument.value(), node_of(merged)));
}

}  // namespace tfpp::detail
