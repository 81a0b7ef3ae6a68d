// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/compare/canonical_form.hpp>
#include <tfpp/impl/document/tape/tape_builder.hpp>
#include <tfpp/impl/document/write/hcl_value_writer.hpp>
#include <tfpp/impl/features/rewrite/changed_names.hpp>
#include <tfpp/impl/features/rewrite/expression_rewriter.hpp>
#include <tfpp/impl/features/rewrite/hcl_comment_rewriter.hpp>
#include <tfpp/impl/features/rewrite/hcl_editor.hpp>
#include <tfpp/impl/features/rewrite/item_matching.hpp>
#include <tfpp/impl/load/reload.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace tfpp::detail {

/// Turns the differences between two versions of a value into small edits of its native text.
class HclValueRewriter {
 public:
  /// @param before the loaded form of the text that `editor` edits
  /// @param width the limit for a line, or 0
  HclValueRewriter(const Reloaded& before, HclEditor& editor, HclValueWriter& writer,
                   HclCommentRewriter& comments, std::size_t width)
      : before_(before), editor_(editor), writer_(writer), comments_(comments), width_(width) {}

  [[nodiscard]] HclPlace place(NodeRef node) const {
    return before_.places.of(before_.document, node);
  }

  /// Updates the value and the comments of an argument.
  /// @param block the changed block that contains it, or null in a file of values
  void rewrite_argument(BlockRef block, const CommentedItem& before, const CommentedItem& after) {
    old_ = read_comments(before, &HclCommentRewriter::add_old);
    now_ = read_comments(after, &HclCommentRewriter::add_new);
    rewrite_item(block, old_.root, now_.root, after.item.as_argument().reading(),
                 place(before.item).whole);
  }

 private:
  using Room = HclValueWriter::Room;

  /// The comments of one version of the current argument.
  struct Comments {
    ValueRef root{};
    ValueComments all{};
    std::unordered_map<NodeRef, HclCommentLines, NodeHash> lines{};

    [[nodiscard]] bool are_inside(ValueRef item) const { return all.are_inside(root, item); }

    /// Appends the lines on `item`, or those inside it if it has none of its own.
    void append_text(std::string& out, ValueRef item) const {
      const auto own = lines.find(item);
      if (own != lines.end() && !own->second.empty()) {
        for (const HclCommentLine& line : own->second) out += line.text;
      } else if (are_inside(item)) {
        for (const ValueRef part : item.parts()) append_text(out, part);
      }
    }
  };

  Comments read_comments(const CommentedItem& argument,
                         decltype(&HclCommentRewriter::add_old) add) {
    Comments out{argument.item.as_argument().value(), comments_of(argument)};
    if (out.all.empty()) return out;
    for_each_comment(argument, [&](CommentRef comment, const CommentSlot& slot) {
      (comments_.*add)(out.lines[slot.item], comment, slot.place);
    });
    return out;
  }

  /// Updates an argument, a member or an element, which is at `span`.
  /// @param is_element whether a comma may follow the value, as in a list
  void rewrite_item(BlockRef block, ValueRef before, ValueRef after, grammar::Reading reading,
                    TextSpan span, bool is_element = false) {
    HclCommentLines& old = old_.lines[before];
    HclCommentLines& now = now_.lines[after];
    // No comment can follow a heredoc.
    const bool lacks_room =
        has_comment_after(after) && !is_self_contained(place(before).whole.in(editor_.text()));
    if (lacks_room || !edit_value(block, before, after, reading)) {
      const auto is_inside = [](const HclCommentLine& line) {
        return line.place >= CommentPlace::opening;
      };
      std::erase_if(old, is_inside);
      std::erase_if(now, is_inside);
      replace_value(block, before, after, reading, is_element || has_comment_after(after));
    }
    if (HclCommentRewriter::are_same(old, now)) return;
    const TextSpan brackets = place(before).core;
    const Matches matches = comments_.update(old, now, {span, brackets});
    for (std::size_t j = 0; j < now.size(); ++j) {
      if (matches[j] != unmatched || now[j].place != CommentPlace::closing) continue;
      editor_.insert_lines(editor_.line_begin(brackets.end - 1), now[j].text + '\n',
                           editor_.inner_indentation(brackets.end - 1));
    }
  }

  [[nodiscard]] bool has_comment_after(ValueRef changed) {
    const HclCommentLines& lines = now_.lines[changed];
    return !lines.empty() && lines.back().place == CommentPlace::after;
  }

  /// Makes small edits inside a value. Returns false if it has to be replaced.
  bool edit_value(BlockRef block, ValueRef before, ValueRef after, grammar::Reading reading) {
    if (before.is_compound() && before.tag() == after.tag()) {
      const bool has_comments = old_.are_inside(before) || now_.are_inside(after);
      if (!has_comments && spells_same(before, after)) return true;
      // Equal values can have other elements where Terraform reads a set.
      if (!has_comments && reading != grammar::Reading::expression &&
          is_same(before, after, reading))
        return true;
      if (!has_comments && outgrows(block, before, after, reading))
        return is_same(before, after, reading);
      return rewrite_elements(block, before, after, reading) ||
             (!has_comments && is_same(before, after, reading));
    }
    if (spells_same(before, after)) return true;
    if (old_.are_inside(before) || now_.are_inside(after)) return false;
    return edit_expression(block, before, after, reading);
  }

  bool edit_expression(BlockRef block, ValueRef before, ValueRef after, grammar::Reading reading) {
    const TextSpan span = place(before).whole;
    const std::string_view source = span.in(editor_.text());
    const auto edit_names = [&] {
      return is_same(before, after, reading) || replace_names(before, after);
    };
    // A type or a template need not have kept the comments of its text.
    const bool has_comments = has_comments_in_source(before) || has_comments_in_source(after);
    if (!has_comments && edit_names()) return true;
    if (!has_layout(source)) return false;
    ExpressionRewriter rewriter(editor_, span, on_one_line(block, after, reading), width_);
    if (has_comments && rewriter.has_same_comments() && edit_names()) return true;
    return has_line_break(source) && rewriter.rewrite();
  }

  static bool has_comments_in_source(ValueRef value) {
    return value.is_expression() && !value.is_template() && has_layout(value.text()) &&
           has_comment(value.text());
  }

  /// An expression keeps its own line breaks. The result is valid until the writer is used again.
  std::string_view on_one_line(BlockRef block, ValueRef value, grammar::Reading reading) {
    writer_.enter(block, 0);
    writer_.write_value(value, reading, Room::one_line);
    return writer_.take();
  }

  /// Returns whether a list or object on one line has fitted the width, and no longer does.
  bool outgrows(BlockRef block, ValueRef before, ValueRef after, grammar::Reading reading) {
    const TextSpan span = place(before).whole;
    return width_ != 0 && !has_line_break(span.in(editor_.text())) &&
           editor_.outgrows(span, on_one_line(block, after, reading), width_);
  }

  /// Calls `write`, which writes `changed`, so that the writer adds the comments inside it.
  void with_inner_comments(ValueRef changed, FunctionRef<void()> write) {
    if (!now_.are_inside(changed)) return write();
    Tape argument;
    TapeBuilder(argument).argument("value", grammar::Reading::expression);
    argument.append(changed);
    attach_comments(argument, 0, now_.all.moved_to(now_.root, changed, changed));
    Items items = argument.items();
    writer_.with_inner_comments(take_item(items), write);
  }

  /// @param is_followed whether a comma or a comment may follow the value
  void replace_value(BlockRef block, ValueRef before, ValueRef after, grammar::Reading reading,
                     bool is_followed) {
    const TextSpan span = place(before).whole;
    const std::string_view old = span.in(editor_.text());
    const bool stays_flat =
        !has_line_break(old) && !now_.are_inside(after) &&
        ((before.is_compound() && !before.empty()) || !editor_.ends_line(after_comma(span.end))) &&
        !(after.is_compound() && outgrows(block, before, after, reading));
    const std::string_view next = editor_.text().substr(span.end, 2);
    const bool allows_heredoc = !is_followed && (next.starts_with('\n') || next == "\r\n");
    writer_.enter(block, stays_flat ? 0 : editor_.indentation(span.begin).size());
    writer_.start_at(span.begin - editor_.line_begin(span.begin));
    const Room room = stays_flat       ? Room::one_line
                      : allows_heredoc ? Room::rest_of_line
                                       : Room::lines;
    with_inner_comments(after, [&] { writer_.write_value(after, reading, room); });
    const std::string_view piece = writer_.take();
    editor_.replace(span, piece, has_line_break(old) != has_line_break(piece));
  }

  static bool is_same(ValueRef a, ValueRef b, grammar::Reading reading) {
    return spells_same(a, b) || CanonicalForm<>::same(a, b, reading);
  }

  /// An element of a list, or a member of an object.
  struct Element {
    /// The key, or else the value.
    ValueRef first{};
    ValueRef value{};

    [[nodiscard]] bool is_member() const noexcept { return first != value; }
    [[nodiscard]] MemberRef member() const noexcept {
      MemberRef out;
      out.key = first;
      out.value = value;
      return out;
    }
    [[nodiscard]] grammar::Reading reading(grammar::Reading outer) const noexcept {
      return is_member() ? member_reading(outer, first.text()) : element_reading(outer);
    }
  };
  using Elements = std::vector<Element>;

  /// Both versions of a list or object.
  struct ElementEdit {
    BlockRef block;
    grammar::Reading reading;
    const Elements& old;
    const Elements& now;
    /// See `Pairs`.
    const Matches& matches;
    const Matches& moved;
    TextSpan brackets;
  };

  static Elements elements_in(ValueRef container) {
    Elements out;
    for (const ValueRef element : container.elements()) out.push_back({element, element});
    for (const auto [key, value] : container.members()) out.push_back({key, value});
    return out;
  }

  [[nodiscard]] std::size_t after_comma(std::size_t at) const noexcept {
    const std::size_t next = editor_.next_on_line(at);
    return editor_.text().substr(next, 1) == "," ? next + 1 : at;
  }
  /// Returns the text of an element, with its comma.
  [[nodiscard]] TextSpan span_of(const Element& element) const {
    TextSpan span{place(element.first).whole.begin, place(element.value).whole.end};
    if (!ends_in_heredoc(element)) return {span.begin, after_comma(span.end)};
    // That comma is on the next line.
    const std::size_t next = editor_.text().find_first_not_of(" \t\r\n", span.end);
    if (editor_.text()[next] == ',') span.end = next + 1;
    return span;
  }

  [[nodiscard]] bool ends_in_heredoc(const Element& element) const {
    const std::string_view source = place(element.value).whole.in(editor_.text());
    return !element.value.is_compound() && has_line_break(source) && !is_self_contained(source);
  }

  /// Gives an element of a list a comma, unless it has one.
  void add_comma(const Element& element) {
    const TextSpan span = span_of(element);
    if (editor_.text()[span.end - 1] == ',') return;
    if (!ends_in_heredoc(element)) return editor_.insert_comma(span.end);
    editor_.insert_lines(editor_.next_line(span.end), ",\n", editor_.indentation(span.begin));
  }

  /// Comments distinguish elements with equal values. If a comment occurs on only one old element,
  /// that element is paired with the new element that has the comment, even if its value differs.
  Pairs pair_elements(const Elements& old, const Elements& now, grammar::Reading reading) const {
    std::vector<std::string> old_texts;
    std::vector<std::string> new_texts;
    for (const Element& each : old) old_.append_text(old_texts.emplace_back(), each.value);
    for (const Element& each : now) now_.append_text(new_texts.emplace_back(), each.value);
    std::unordered_map<std::string_view, std::size_t> uses;
    for (const std::string& text : old_texts) ++uses[text];
    const auto are_same = [&](std::size_t i, std::size_t j) {
      if (old_texts[i] != new_texts[j]) return false;
      const auto is_value_of = [&](std::size_t index) {
        return index < now.size() &&
               is_same(old[i].value, now[index].value, element_reading(reading));
      };
      // If the old value is still in its place, it is the comment that has moved.
      const bool is_identified = !old_texts[i].empty() && uses[old_texts[i]] == 1;
      return is_value_of(j) || (is_identified && !is_value_of(i));
    };
    return pair_by_likeness(
        {old.size(), now.size(), are_same,
         [&](std::size_t i, WordHashes& traits) { describe(traits, {}, old[i].value); },
         [&](std::size_t j, WordHashes& traits) { describe(traits, {}, now[j].value); }});
  }

  /// The text owns the order of members, so none moves.
  static Pairs pair_members(const Elements& old, const Elements& now, grammar::Reading reading) {
    const auto name = [reading](const Element& member) {
      std::string form;
      CanonicalForm<>::append(form, member.first,
                              reading == grammar::Reading::provider_requirement
                                  ? grammar::Reading::literal_data
                                  : reading);
      return form;
    };
    KeyMatching matching;
    for (std::uint32_t i = 0; i < old.size(); ++i) matching.add_before(name(old[i]), i);
    for (std::uint32_t j = 0; j < now.size(); ++j) matching.add_after(name(now[j]), j);
    return {matching.run_by_keys(old.size(), now.size()), Matches(now.size(), unmatched)};
  }

  /// Replaces only the names that differ. Returns false if anything else differs.
  /// @param realigns see `HclEditor::replace`
  bool replace_names(ValueRef before, ValueRef after, bool realigns = false) {
    if (!before.is_expression()) return false;
    const auto names = changed_names(editor_.text(), place(before).whole, after);
    if (!names) return false;
    for (const ChangedName& each : *names) editor_.replace(each.span, each.name, realigns);
    return true;
  }

  /// Matches the members whose computed keys differ only in names.
  void match_renamed_keys(const Elements& old, const Elements& now, Matches& matches) const {
    if (!old[0].is_member() || old.size() != now.size()) return;
    const std::vector<bool> stays = Alignment::taken(old.size(), matches);
    for (std::uint32_t i = 0; i < old.size(); ++i) {
      if (matches[i] == unmatched && !stays[i] && old[i].first.is_expression() &&
          changed_names(editor_.text(), place(old[i].first).whole, now[i].first))
        matches[i] = i;
    }
  }

  /// Returns whether each comma is on the line of its element.
  [[nodiscard]] bool has_attached_commas(const Elements& elements, TextSpan brackets) const {
    for (std::size_t i = 0; i < elements.size(); ++i) {
      const std::size_t next =
          i + 1 == elements.size() ? brackets.end - 1 : span_of(elements[i + 1]).begin;
      Lexer gap(TextSpan{span_of(elements[i]).end, next}.in(editor_.text()),
                Lexer::Start::expression);
      while (gap.next().type != TokenType::end)
        if (gap.token().type == TokenType::comma) return false;
    }
    return true;
  }

  /// Returns whether each element has its lines to itself.
  [[nodiscard]] bool has_own_lines(const Elements& elements, TextSpan brackets) const {
    std::size_t end = brackets.begin + 1;
    for (std::size_t i = 0; i <= elements.size(); ++i) {
      const TextSpan span =
          i == elements.size() ? TextSpan{brackets.end - 1, 0} : span_of(elements[i]);
      if (!editor_.ends_line(end) || !editor_.starts_line(span.begin)) return false;
      end = span.end;
    }
    return true;
  }

  /// Edits a list or object element by element. Returns false if it has to be replaced.
  bool rewrite_elements(BlockRef block, ValueRef before, ValueRef after, grammar::Reading reading) {
    const Elements old = elements_in(before);
    const Elements now = elements_in(after);
    const HclPlace own = place(before);
    if (old.empty() && now.empty()) return has_room_for_own_comments(before, after);
    if (old.empty() || now.empty() || place(old[0].first).at == own.at) return false;
    Pairs pairs =
        before.is_list() ? pair_elements(old, now, reading) : pair_members(old, now, reading);
    Matches& matches = pairs.in_order;
    match_renamed_keys(old, now, matches);
    if (starts_loop(now[0], reading)) return false;
    const bool has_same_shape =
        old.size() == now.size() && std::ranges::count(matches, unmatched) == 0;
    if (!has_same_shape && !has_attached_commas(old, own.core)) return false;
    const bool is_by_line = has_same_shape || has_own_lines(old, own.core);
    // Elements that share lines are written anew, unless that would lose a comment.
    if (!is_by_line && (!has_comment(own.core.in(editor_.text())) || has_heredoc(old)))
      return false;

    if (!is_by_line) pairs.moved.assign(now.size(), unmatched);
    const ElementEdit edit{block, reading, old, now, matches, pairs.moved, own.core};
    if (!has_room_for_own_comments(before, after) || !has_room_for_comments(edit, is_by_line))
      return false;
    if (is_by_line) {
      update_lines(edit);
    } else {
      update_within_lines(edit);
    }
    const std::vector<bool> stays = Alignment::taken(old.size(), matches);
    const std::vector<bool> has_moved = Alignment::taken(old.size(), pairs.moved);
    for (std::size_t i = 0; i < old.size(); ++i) {
      if (stays[i] || has_moved[i]) continue;
      editor_.remove_element(span_of(old[i]));
      comments_.update(old_.lines[old[i].value], {}, {});
    }
    const auto first = std::ranges::find(stays, true);
    if (first != stays.end()) quote_loop_word(old[static_cast<std::size_t>(first - stays.begin())]);
    return true;
  }

  /// A new comment before a closing bracket needs a line of its own.
  bool has_room_for_own_comments(ValueRef before, ValueRef after) {
    const HclCommentLines& now = now_.lines[after];
    return std::ranges::count(now, CommentPlace::closing, &HclCommentLine::place) == 0 ||
           HclCommentRewriter::are_same(old_.lines[before], now) ||
           editor_.starts_line(place(before).core.end - 1);
  }

  /// Returns whether each element whose comments change has a line for them.
  bool has_room_for_comments(const ElementEdit& edit, bool is_by_line) {
    for (std::size_t j = 0; j < edit.now.size(); ++j) {
      const HclCommentLines& now = now_.lines[edit.now[j].value];
      if (edit.matches[j] == unmatched) {
        if (!is_by_line && (!now.empty() || now_.are_inside(edit.now[j].value))) return false;
        continue;
      }
      const Element& kept = edit.old[edit.matches[j]];
      const bool follows_new = !is_by_line && j != 0 && edit.matches[j - 1] == unmatched;
      if (follows_new && !now.empty() && now[0].place == CommentPlace::above) return false;
      if (now.empty() || HclCommentRewriter::are_same(old_.lines[kept.value], now)) continue;
      const bool is_one_after = now.size() == 1 && now[0].place == CommentPlace::after;
      if (!editor_.ends_line(span_of(kept).end) ||
          !(is_one_after || editor_.starts_line(span_of(kept).begin)))
        return false;
    }
    return true;
  }

  [[nodiscard]] bool has_heredoc(const Elements& elements) const {
    return std::ranges::any_of(elements,
                               [this](const Element& each) { return ends_in_heredoc(each); });
  }

  /// Returns whether a list would be read as a `for` expression if it started with this element.
  static bool starts_loop(const Element& element, grammar::Reading reading) {
    const ValueRef value = element.value;
    const bool is_bare = value.is_expression()
                             ? !value.is_template()
                             : value.is_text() && element_reading(reading) != reading;
    return !element.is_member() && is_bare && starts_with_for(value.text());
  }

  /// An object would be read as a `for` expression if its first key were that word.
  void quote_loop_word(const Element& first) {
    const TextSpan key = place(first.first).whole;
    if (const std::string_view name = key.in(editor_.text());
        first.is_member() && starts_with_for(name))
      editor_.replace(key, joined({"\"", name, "\""}), /*realigns=*/true);
  }

  void rewrite_element(const ElementEdit& edit, const Element& kept, std::size_t j,
                       bool may_precede_comma) {
    const Element& changed = edit.now[j];
    if (kept.is_member() && !spells_same(kept.first, changed.first))
      replace_names(kept.first, changed.first, /*realigns=*/true);
    rewrite_item(edit.block, kept.value, changed.value, kept.reading(edit.reading), span_of(kept),
                 may_precede_comma);
  }

  /// Rewrites the kept elements, and gives each new element a line.
  void update_lines(const ElementEdit& edit) {
    // Otherwise the elements may share one long line.
    const bool adds_lines = std::ranges::count(edit.matches, unmatched) != 0;
    std::size_t at = adds_lines ? editor_.next_line(edit.brackets.begin + 1) : 0;
    const Element* previous = nullptr;
    for (std::size_t j = 0; j < edit.now.size(); ++j) {
      if (edit.matches[j] == unmatched) {
        if (previous != nullptr && !previous->is_member()) add_comma(*previous);
        previous = nullptr;
        if (edit.moved[j] != unmatched) {
          move_element(edit, j, at);
        } else {
          at = insert_element(edit, j, at);
        }
        continue;
      }
      const Element& kept = edit.old[edit.matches[j]];
      rewrite_element(edit, kept, j, !kept.is_member());
      if (adds_lines) at = (std::max)(at, editor_.next_line(span_of(kept).end));
      previous = &kept;
    }
  }

  /// Moves the lines of an element, with its comments, to the line start `at`.
  void move_element(const ElementEdit& edit, std::size_t j, std::size_t at) {
    const Element& moved = edit.old[edit.moved[j]];
    TextSpan span = span_of(moved);
    for (const HclCommentLine& comment : old_.lines[moved.value])
      span.begin = (std::min)(span.begin, comment.span.begin);
    std::string lines = editor_.cut_lines(span, [&] {
      rewrite_element(edit, moved, j, /*may_precede_comma=*/true);
      add_comma(moved);
    });
    editor_.insert_verbatim(at, std::move(lines));
  }

  /// Rewrites the kept elements, and puts each new one before the next of them or before the
  /// closing bracket.
  void update_within_lines(const ElementEdit& edit) {
    std::string added;
    std::size_t end = 0;
    for (std::size_t j = 0; j < edit.now.size(); ++j) {
      if (edit.matches[j] == unmatched) {
        writer_.enter(edit.block, 0);
        write_element(edit.now[j], edit.reading, Room::one_line);
        added.append(added.empty() ? "" : ", ").append(writer_.take());
        continue;
      }
      const TextSpan kept = span_of(edit.old[edit.matches[j]]);
      if (!added.empty())
        editor_.replace({kept.begin, kept.begin}, std::exchange(added, {}) + ", ", true);
      rewrite_element(edit, edit.old[edit.matches[j]], j, /*may_precede_comma=*/true);
      end = (std::max)(end, kept.end);
    }
    if (added.empty()) return;
    if (end != 0 && editor_.text()[end - 1] != ',') editor_.insert_comma(end);
    editor_.replace({edit.brackets.end - 1, edit.brackets.end - 1}, added, true);
  }

  void write_element(const Element& element, grammar::Reading reading, Room room) {
    if (element.is_member()) {
      writer_.write_member(element.member(), reading, room);
    } else {
      writer_.write_value(element.value, element.reading(reading), room);
    }
  }

  /// Inserts the new element `j` near the line start `at`, in the style of the old ones. Returns
  /// where.
  std::size_t insert_element(const ElementEdit& edit, std::size_t j, std::size_t at) {
    const Element& element = edit.now[j];
    const auto ends_in_comma = [this](const Element& old) {
      return editor_.text()[span_of(old).end - 1] == ',';
    };
    const std::string_view margin = editor_.indentation(span_of(edit.old[0]).begin);
    bool has_comma = !element.is_member() || ends_in_comma(edit.old[0]);
    writer_.enter(edit.block, margin.size());
    const Room room =
        has_comma || has_comment_after(element.value) ? Room::lines : Room::rest_of_line;
    with_inner_comments(element.value, [&] { write_element(element, edit.reading, room); });
    std::string above;
    std::string line(writer_.take());
    // If the new last line equals the old one, Git shows fewer changed lines.
    if (j + 1 == edit.now.size() && has_line_break(line))
      has_comma = has_comma && ends_in_comma(edit.old.back());
    if (has_comma) line += ',';
    if (element.is_member()) at = editor_.quietest_place(at, element.first.text().size());
    const HclCommentLines& comments = now_.lines[element.value];
    for (const HclCommentLine& comment : comments) {
      if (comment.place == CommentPlace::after && &comment == &comments.back()) {
        line += ' ' + comment.text;
      } else if (comment.place < CommentPlace::opening) {
        above += comment.text + '\n';
      }
    }
    editor_.insert_lines(at, joined({above, line, "\n"}), margin);
    return at;
  }

  const Reloaded& before_;
  HclEditor& editor_;
  HclValueWriter& writer_;
  HclCommentRewriter& comments_;
  std::size_t width_;
  Comments old_{};
  Comments now_{};
};

}  // namespace tfpp::detail
