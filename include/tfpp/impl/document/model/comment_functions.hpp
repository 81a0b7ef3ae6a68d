// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/body_storage.hpp>
#include <tfpp/impl/document/model/comment_printer.hpp>
#include <tfpp/value.hpp>

#include <cstddef>
#include <string_view>

/// The functions of `CommentCode`, which documents them.
namespace tfpp::detail {

TFPP_HIDDEN inline const CommentCode& comment_code() noexcept;

TFPP_HIDDEN inline const ValueComments& comments_in(const Opaque& holder) {
  static const ValueComments none;
  return holder.empty() ? none : *holder.get<ValueComments>();
}

/// Appends the comments in one place of `part` as comments of a body.
inline void append_comments(Tape& out, ValueRef root, const ValueComments& comments, ValueRef part,
                            CommentPlace place, Attachment attachment) {
  comments.for_each(root, part, place, [&](std::string_view text, CommentOrigin origin) {
    append_comment(out, text, attachment, {origin.kind});
  });
}

/// Returns an argument of `body` with its comments.
inline CommentedItem with_its_comments(const BodyStorage& body, ArgumentRef argument) {
  const std::size_t start =
      body.index().offset_before(body.tape(), body.items_offset(), argument.name());
  for (Items rest = body.tape().items(start);;)
    if (const CommentedItem next = take_item(rest); next.item == argument) return next;
}

/// Replaces `old` in `body` with `argument` and its `comments`.
inline void rewrite_argument(BodyStorage& body, const CommentedItem& old, ArgumentRef argument,
                             const ValueComments& comments) {
  Tape items;
  append_commented(items, argument, comments);
  std::size_t size = 0;
  for (const ItemRef item : old.items) size += item.byte_size();
  const std::size_t at = body.tape().offset_of(old.items.front());
  body.splice_argument(at, size, items, at + items.offset_of(items.items().arguments().front()));
  body.note_comments(&comment_code());
}

/// Emits `item`, a part of `root`, with its comments.
inline void emit_with_comments(ValueSink& sink, ValueRef root, ValueRef item,
                               const ValueComments& comments) {
  const auto send = [&](CommentPlace place) {
    comments.for_each(root, item, place, [&](std::string_view text, CommentOrigin /*origin*/) {
      send_comment(sink, {text, place == CommentPlace::opening ? CommentPlace::above : place,
                          &comment_code()});
    });
  };
  send(CommentPlace::above);
  send(CommentPlace::opening);
  send(CommentPlace::after);
  if (!comments.are_inside(root, item)) return emit_value(sink, Stored{item});
  item.is_list() ? sink.begin_list() : sink.begin_object();
  for (const ValueRef element : item.elements()) emit_with_comments(sink, root, element, comments);
  for (const auto [key, value] : item.members()) {
    emit_key(sink, key);
    emit_with_comments(sink, root, value, comments);
  }
  send(CommentPlace::closing);
  item.is_list() ? sink.end_list() : sink.end_object();
}

namespace comment_functions {

inline void record(Opaque& holder, const ItemComment& comment, std::size_t node, std::size_t at) {
  auto& comments = holder.ensure<ValueComments>();
  comments.code = comment.code;
  comments.add_at(node, at, comment.place, comment.text);
}

inline void take_part(Opaque& holder, ValueRef before, ValueRef value, const Opaque& added,
                      std::size_t at, std::size_t offset_of_value) {
  auto& comments = holder.ensure<ValueComments>();
  if (before) {
    ValueComments both;
    both.append_part(comments_in(added), at, offset_of_value);
    both.add_missing(comments.moved_to(before, before, value));
    comments = both;
  } else {
    comments.append_part(comments_in(added), at, offset_of_value);
  }
  comments.code = &comment_code();
}

inline void send(ValueSink& sink, const StoredValue& value) {
  emit_with_comments(sink, node_of(value), node_of(value), comments_in(comments_of(value)));
}

inline void send_argument(ValueSink& sink, Items items) {
  const CommentedItem commented = take_item(items);
  const ValueRef value = commented.item.as_argument().value();
  emit_with_comments(sink, value, value, comments_of(commented));
}

inline void send_own(ValueSink& sink, Items items, CommentPlace place, bool is_on_block) {
  for (const CommentRef comment : items.comments()) {
    if (!comment.value() && comment.attachment() < Attachment::next_argument &&
        (comment.attachment() == Attachment::block) == is_on_block)
      send_comment(sink, {comment.text(), place, &comment_code()});
  }
}

inline void print(text::ShortText& out, const ValueView& view) {
  const Value value(view);
  CommentPrinter(out, node_of(value), comments_in(comments_of(value))).print(node_of(value), 0);
}

inline void print_argument(text::ShortText& out, const ValueView& view, std::string_view end) {
  const Value value(view);
  CommentPrinter(out, node_of(value), comments_in(comments_of(value)))
      .print_line({}, node_of(value), 2, end);
}

inline void place(BodyStorage& body, std::string_view name, const StoredValue& value,
                  ValueRef part) {
  const ArgumentRef argument = body.argument(text::KeyText::from_text(name));
  ValueComments comments =
      comments_in(comments_of(value)).moved_to(node_of(value), part, argument.value());
  if (comments.empty()) return;
  const CommentedItem old = with_its_comments(body, argument);
  ValueComments older = comments_of(old);
  if (part.is_compound() && argument.value().is_expression()) {
    // They were on members, so they do not replace those on the argument.
    older.append_part(comments, 0, 0);
    return rewrite_argument(body, old, argument, older);
  }
  comments.add_missing(older);
  rewrite_argument(body, old, argument, comments);
}

inline std::size_t place_on_new(BodyStorage& body, std::size_t at, const StoredValue& value) {
  Tape& tape = body.open_tape();
  attach_comments(
      tape, at,
      comments_in(comments_of(value))
          .moved_to(node_of(value), node_of(value), tape.cursor<ArgumentRef>(at).value()));
  body.note_comments(&comment_code());
  return tape.offset_of(tape.items(at).arguments().front());
}

inline void place_on_body(BodyStorage& body, const StoredValue& value, ValueRef object) {
  for (const auto [key, member] : object.members()) place(body, key.text(), value, member);
  const auto items_for = [&](CommentPlace place, Attachment attachment) {
    Tape items;
    append_comments(items, node_of(value), comments_in(comments_of(value)), object, place,
                    attachment);
    return items;
  };
  body.splice(0, 0, items_for(CommentPlace::above, Attachment::block));
  body.append(items_for(CommentPlace::closing, Attachment::none).items());
  body.append(items_for(CommentPlace::after, Attachment::closing_brace).items());
}

inline void replace(BodyStorage& body, std::size_t existing, std::size_t last) {
  const CommentedItem old = with_its_comments(body, body.tape().cursor<ArgumentRef>(existing));
  if (old.items.comments().empty()) return body.move_last_to(existing, last);
  Tape added;
  added.append(body.tape().items(last));
  body.truncate(last);
  const auto argument = added.cursor<ArgumentRef>();
  const ValueRef before = old.item.as_argument().value();
  rewrite_argument(body, old, argument,
                   comments_of(old).moved_to(before, before, argument.value()));
}

}  // namespace comment_functions

TFPP_HIDDEN inline const CommentCode& comment_code() noexcept {
  using namespace comment_functions;
  static constexpr CommentCode code{record,       take_part,     send,           send_argument,
                                    send_own,     print,         print_argument, place,
                                    place_on_new, place_on_body, replace};
  return code;
}

}  // namespace tfpp::detail
