// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/model/comment_lines.hpp>
#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace tfpp::detail {

/// Gives each line `path: text` of a `"//"` to the item that it names, as the builder would have.
///
/// The writer lists the lines in the order of native syntax, so that order tells their places:
///
///     "//": ["on the block", "a: above a", "a[0]: above a[0]", "a: after a", "alone, below a"]
class JsonComments {
 public:
  /// Does so for the items that start at the offset `at` and end the tape.
  static void attach(Tape& tape, std::size_t at) {
    JsonComments comments(tape.items(at));
    if (!comments.find_items()) return;
    const Tape items = comments.attached();
    tape.truncate(at);
    tape.append(items.items());
  }

 private:
  /// What a path names.
  struct Target {
    ArgumentRef argument{};
    ValueRef item{};
    /// The numbers of the slots above and after the item, counted through the body.
    std::size_t above = 0;
    std::size_t after = 0;
  };
  struct Line {
    CommentLines::Line content{};
    std::uint32_t number = 0;
    /// The argument that the line is about, or stands alone below. It is null above the block.
    ArgumentRef argument{};
    ValueRef item{};
    CommentPlace place = CommentPlace::above;
  };

  explicit JsonComments(Items items) : items_(items) {
    for (const CommentRef comment : items.comments())
      if (is_property(comment)) texts_.add_item(comment);
  }

  static bool is_property(CommentRef comment) noexcept {
    return comment && comment.origin().kind == CommentOrigin::json;
  }

  /// Returns whether any line names an item.
  bool find_items() {
    NameNumbers names;
    for (const CommentLines::Line& line : texts_.lines()) {
      const std::string_view path = path_in(line.text);
      if (paths_.add(path) == targets_.size()) targets_.push_back({});
      if (!path.empty()) names.add(first_name_of(path));
    }
    std::size_t count = 0;
    for (const ArgumentRef argument : (names.empty() ? Items() : items_).arguments()) {
      if (!names.contains(argument.name()) && !names.contains("")) continue;
      CommentSlots::for_each(argument, [&](const CommentSlot& slot) {
        if (!paths_.contains(slot.path)) return;
        Target& target = targets_[paths_.add(slot.path)];
        if (!target.item) target = {argument, slot.item, ++count};
        if (target.item == slot.item) target.after = ++count;
      });
    }
    return count != 0;
  }

  /// Finds the places of the lines. Returns false if the writer would not keep their order.
  bool place(PlainArray<Line>& lines) {
    bool is_in_order = true;
    std::size_t slot = 0;
    Line last;
    for (const CommentLines::Line& content : texts_.lines()) {
      const Target target = targets_[paths_.add(path_in(content.text))];
      Line line{content, last.number + 1, target.item ? target.argument : last.argument,
                target.item};
      if (line.item) {
        is_in_order =
            is_in_order && slot <= target.after && (last.item || last.argument != line.argument);
        if (slot > target.above) line.place = CommentPlace::after;
        // Only one comment can end a line.
        if (slot == target.after) lines.back().place = CommentPlace::closing;
        slot = slot > target.above ? target.after : target.above;
      }
      if (content.value && line.argument) is_in_order = false;
      lines.push_back(last = line);
    }
    return is_in_order;
  }

  Tape attached() {
    PlainArray<Line> lines;
    const bool is_in_order = place(lines);
    for (Line& line : lines) {
      if (is_in_order) line.number = 0;
      if (!is_in_order) line.place = CommentPlace::above;
      if (!is_in_order && !line.item) line.argument = {};
    }
    lines = sorted_copy(
        lines, [&](std::size_t a, std::size_t b) { return lines[a].argument < lines[b].argument; });
    Tape out;
    const Line* line = lines.begin();
    for (; !line->argument; ++line) append_alone(out, *line, Attachment::block);
    for (Items rest = items_; !rest.empty();) {
      const CommentedItem next = take_item(rest);
      const auto is_here = [&] { return line != lines.end() && line->argument == next.item; };
      if (!is_here()) {
        if (!is_property(next.item.as_comment())) out.append(next.items);
        continue;
      }
      ValueComments comments = comments_of(next);
      for (; is_here() && line->item; ++line) {
        const std::string_view text = line->content.text;
        comments.add(line->argument.value(), line->item, line->place,
                     text.substr(path_in(text).size() + 2),
                     {CommentOrigin::json_line, line->number});
      }
      comments.finish();
      append_commented(out, next.item.as_argument(), comments);
      for (; is_here(); ++line) append_alone(out, *line, Attachment::none);
    }
    return out;
  }

  static void append_alone(Tape& out, const Line& line, Attachment attachment) {
    if (!line.content.value)
      return append_comment(out, line.content.text, attachment,
                            {CommentOrigin::json_line, line.number});
    // The elements of a comment's list are its lines.
    Tape list;
    TapeBuilder(list).open_list();
    list.append(line.content.value);
    append_comment(out, TapeBuilder(list).close_value(0), CommentOrigin::json_line);
  }

  Items items_;
  CommentLines texts_{};
  /// The paths that the lines start with, and by their numbers, what they name.
  NameNumbers paths_{};
  PlainArray<Target> targets_{};
};

}  // namespace tfpp::detail
