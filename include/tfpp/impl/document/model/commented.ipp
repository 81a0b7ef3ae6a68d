// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/document/model/commented.hpp>
#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/body_blocks.hpp>
#include <tfpp/impl/document/model/body_errors.hpp>
#include <tfpp/impl/document/model/body_store.hpp>
#include <tfpp/impl/document/model/comment_functions.hpp>
#include <tfpp/impl/document/model/item_paths.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>

namespace tfpp::detail {

/// A comment at the end of a line cannot have several lines.
inline CommentPlace fitting_place(CommentPlace place, std::string_view text) {
  text::scan(text);
  return has_line_break(text) ? CommentPlace::above : place;
}

TFPP_INLINE OwnComment::OwnComment(CommentPlace place, std::string_view text)
    : place_(fitting_place(place, text)), text_(text) {}

TFPP_INLINE void OwnComment::send(ValueSink& sink) const {
  send_comment(sink, {text_, place_, &comment_code()});
}

TFPP_INLINE void StoredValue::comment_at_end(std::string_view text) {
  check_not_moved_from(static_cast<const char*>(node().id()));
  text::scan(text);
  comment_code().record(comments_, {text, CommentPlace::closing, &comment_code()}, 0, tape_.size());
}

/// Inserts a comment on the block itself before `next`, which is null for the end.
inline void insert_placed(BodyStorage& body, ItemRef next, Attachment attachment,
                          std::string_view text) {
  if (body.is_moved_from()) throw Error("cannot add a comment to a moved-from block");
  Tape comment;
  append_comment(comment, text, attachment);
  next ? body.splice(body.tape().offset_of(next), 0, comment) : body.append(comment.items());
  body.note_comments(&comment_code());
}

inline void comment_on_brace(BodyStorage& body, bool is_opening, std::string_view text) {
  Items rest = is_opening ? body.items() : Items();
  while (is_comment_on(rest.front(), Attachment::block) ||
         is_comment_on(rest.front(), Attachment::opening_brace))
    rest = rest.after(rest.front());
  insert_placed(body, rest.front(),
                is_opening ? Attachment::opening_brace : Attachment::closing_brace, text);
}

/// Adds a comment to an argument of `body`, or to a part of one. Returns whether `path` names one.
inline bool comment_on_argument(BodyStorage& body, std::string_view path, CommentPlace place,
                                std::string_view text) {
  StepScanner steps(path);
  const ArgumentRef argument = body.argument(text::KeyText::from_text(steps.next().text));
  if (!argument) return false;
  SlotFinder finder(body.row(), body.items(), argument);
  const CommentSlot slot = finder.find(steps, place);
  if (!slot.item) return false;
  Tape added;
  append_comment(added, slot, text);
  body.note_comments(&comment_code());
  const std::size_t start = body.tape().offset_of(argument);
  if (slot.attachment() == Attachment::next_argument) {
    const std::size_t moved = start + added.size();
    added.append(argument);
    body.splice_argument(start, argument.byte_size(), added, moved);
    return true;
  }
  ItemRef last = argument;
  for (const ItemRef item : body.items().after(argument)) {
    const CommentRef comment = item.as_comment();
    if (!comment || comment.attachment() < Attachment::previous_argument ||
        !slot.reaches(comment.attachment(), comment.elements_before()))
      break;
    last = item;
  }
  body.splice_argument(body.tape().offset_of(last) + last.byte_size(), 0, added, start);
  return true;
}

TFPP_INLINE void BodyStore::comment_on(std::string_view path, CommentPlace place,
                                       std::string_view text) {
  StepScanner steps(path);
  if (const BlockRef nested = take_block(items(), steps).selected) {
    // It may be a part of this body.
    const std::string type(nested.type());
    return change_or_undo(storage(), type, [&] {
      BodyStore inner = copy_of(nested.row(), {}, nested.items());
      if (!steps.at_end()) {
        inner.comment_on(steps.rest(), place, text);
      } else if (fitting_place(place, text) == CommentPlace::above) {
        inner.comment(text);
      } else {
        inner.comment_on("}", place, text);
      }
      Tape changed;
      TapeBuilder(changed).open_like(nested);
      changed.append(inner.items());
      TapeBuilder(changed).close_block(0);
      storage().splice(tape().offset_of(nested), nested.byte_size(), changed);
      storage().note_comments(&comment_code());
    });
  }
  change_or_undo(storage(), {}, [&] {
    if (place == CommentPlace::after && (path == "{" || path == "}"))
      return comment_on_brace(storage(), path == "{", text);
    if (comment_on_argument(storage(), path, fitting_place(place, text), text)) return;
    std::string_view advice =
        "there is no such item; set it first, and write comment_after(\"name\", text)";
    if (storage().first_block(first_name(path))) {
      advice = "to comment on a nested block, call comment on its Body, or give its index";
    } else if (place == CommentPlace::above) {
      advice = "there is no such item; set it first, and write comment_above(text, \"name\")";
    }
    fail({"cannot comment on \"", excerpt(path, 0), "\": ", advice});
  });
}

TFPP_INLINE void BodyStore::comment_at_end(std::string_view text) {
  change_or_undo(storage(), {}, [&] { insert_placed(storage(), {}, Attachment::none, text); });
}

TFPP_INLINE void BodyStore::add_block_to_list(const Name& type, const BodyStore& body) {
  if (&body == this) return add_block_to_list(type, BodyStore(body));
  storage().note_comments(&comment_code());
  if (!storage().argument(Access::key(type)))
    return set(type, ExtendedBlocks{
                         {}, true, {}, {body.items(), &comment_code(), BodyObject::Meaning::data}});
  change_or_undo(storage(), type.view(),
                 [&] { extend_argument(storage(), type, {}, body.storage(), true); });
}

TFPP_INLINE void BodyStore::add_block_to_list(const Name& type,
                                              std::initializer_list<MemberView> members) {
  storage().note_comments(&comment_code());
  // Plain names need no check, so a first object needs no body of its own.
  bool is_plain = members.size() != 0 && !storage().argument(Access::key(type));
  for (const MemberView& member : members) is_plain = is_plain && member.key.text().is_unlisted();
  if (is_plain) return set(type, Elements{{ValueView(members)}});
  BodyStore body;
  body.set_once(members);
  add_block_to_list(type, body);
}

TFPP_INLINE BodyStore&& BodyStore::with_moving_comments() && noexcept {
  storage().note_comments(&comment_code());
  return static_cast<BodyStore&&>(*this);
}

}  // namespace tfpp::detail
