// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/model/argument_comments.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/hcl_value_writer.hpp>
#include <tfpp/impl/language/hcl/line_breaker.hpp>
#include <tfpp/impl/language/syntax/native_text.hpp>

namespace tfpp::detail {

TFPP_INLINE std::string_view HclValueWriter::take() {
  const std::string_view text = out_.view();
  out_.truncate(0);
  first_column_ = 0;
  if (!exchange_value(needs_spacing_, false)) return text;
  scratch_.clear();
  spacing_.format(text, scratch_);
  return scratch_;
}

TFPP_NOINLINE TFPP_INLINE void HclValueWriter::write_member(MemberRef member,
                                                            grammar::Reading reading, Room room,
                                                            std::size_t width, bool may_be_first) {
  const std::size_t start = out_.view().size();
  const std::string_view name = member.key.text();
  if (is_bare(member.key)) {
    put(name);
  } else {
    write_other_key(member.key, reading, may_be_first);
  }
  put_equals(width, out_.view().size() - start);
  write_value(member.value, member_reading(reading, name), room);
}

TFPP_INLINE void HclValueWriter::write_comment_line(const CommentLines::Line& line) {
  if (line.value) {
    out_.append(value_comment_marker);
    return write_value(line.value, grammar::Reading::literal_data, Room::one_line);
  }
  append_comment_line(out_, line.text);
}

TFPP_INLINE void HclValueWriter::put_equals(std::size_t width, std::size_t used) {
  out_.advance(put_spaces(out_.reserve(width + 33), width > used ? width - used + 1 : 1));
  put("= ");
}

TFPP_NOINLINE TFPP_INLINE void HclValueWriter::write_quoted(std::string_view text,
                                                            bool needs_escapes) {
  if (needs_escapes) {
    // Reserving for the worst case would waste too much memory on a long string.
    if (text.size() > 4096) return text::append_quoted(out_, text);
    ReservedText reserved{out_.reserve(text::json_growth * text.size() + 2)};
    text::append_quoted(reserved, text);
    return out_.advance(reserved.end);
  }
  char* out = out_.reserve(text.size() + 2);
  out[0] = out[text.size() + 1] = '"';
  text::copy_text(out + 1, text.data(), text.size());
  out_.advance(out + text.size() + 2);
}

TFPP_INLINE void HclValueWriter::write_comment(CommentRef comment) {
  CommentLines lines;
  lines.add_item(comment);
  for (const CommentLines::Line& line : lines.lines()) {
    if (&line != lines.lines().begin()) new_line();
    write_comment_line(line);
  }
}

TFPP_INLINE void HclValueWriter::write_trailing_comment(CommentRef comment, bool is_first) {
  needs_spacing_ = true;
  if (!is_first) new_line();
  out_.append(' ');
  write_comment(comment);
}

TFPP_INLINE void HclValueWriter::write_comment_above(CommentRef comment) {
  needs_spacing_ = true;
  write_comment(comment);
  new_line();
}

TFPP_INLINE void HclValueWriter::write_argument(const CommentedItem& commented, std::size_t width) {
  const ArgumentRef argument = commented.item.as_argument();
  const Items comments = commented.items.empty() ? Items() : commented.items.after(argument);
  if (options_.order != Order::sorted || comments.empty())
    return write_in_order({comments}, argument, width);
  Tape sorted;
  append_commented(sorted, argument, comments_of(commented), /*sorts=*/true);
  const Items all = sorted.items();
  write_in_order({all.after(all.arguments().front())}, argument, width);
}

TFPP_INLINE void HclValueWriter::write_in_order(const PendingComments& pending,
                                                ArgumentRef argument, std::size_t width) {
  const Items comments = pending.rest;
  write_name(argument.name(), has_ascii_name(argument));
  put_equals(width, argument_.size());
  comments_ = pending;
  needs_spacing_ = needs_spacing_ || !comments.empty();
  write_value(argument.value(), argument.reading(),
              comments.empty() ? Room::rest_of_line : room_for(argument.value(), Room::lines));
  bool is_first = true;
  for (; !comments_.rest.empty(); comments_.rest = comments_.rest.after(comments_.rest.front()))
    write_trailing_comment(comments_.rest.front().as_comment(), exchange_value(is_first, false));
}

TFPP_NOINLINE TFPP_FLATTEN TFPP_INLINE void HclValueWriter::write_plain_run(Items arguments,
                                                                            std::size_t width) {
  // Advancing before writing lets the compiler decode each argument only once.
  for (auto each = arguments.begin(); each != arguments.end();) {
    const ArgumentRef argument = (*each++).as_argument();
    const ValueRef value = argument.value();
    const grammar::Reading reading = argument.reading();
    write_line(argument_ = argument.name(), width, value, reading);
  }
}

TFPP_INLINE void HclValueWriter::write_type_and_labels(BlockRef written) {
  write_name(written.type(), has_ascii_name(written.type_node()));
  for (const ValueRef label : written.labels()) {
    const std::string_view text = label.text();
    out_.append(' ');
    write_quoted(text, !text::is_identifier(text));
  }
}

TFPP_INLINE void HclValueWriter::check_unusual_name() {
  if (!text::is_identifier(argument_))
    fail_to_write(block_, argument_,
                  {"native syntax requires an identifier as the name; rename it, or write JSON"});
  needs_spacing_ = true;
}

TFPP_INLINE void HclValueWriter::with_inner_comments(const CommentedItem& commented,
                                                     FunctionRef<void()> write) {
  comments_ = {commented.items.after(commented.item)};
  write();
  comments_ = {};
}

TFPP_INLINE HclValueWriter::Room HclValueWriter::room_for(ValueRef value,
                                                          Room room) const noexcept {
  const CommentRef next = comments_.rest.front().as_comment();
  if (!next || next.origin().kind != CommentOrigin::native_line) return room;
  const bool follows = next.attachment() == Attachment::previous_argument
                           ? comments_.position == 0
                           : next.elements_before() == comments_.position + positions_in(value);
  return follows ? Room::one_line : room;
}

TFPP_INLINE bool HclValueWriter::has_comment_within(std::size_t count) const noexcept {
  const CommentRef next = comments_.rest.front().as_comment();
  return next && next.attachment() != Attachment::previous_argument &&
         next.elements_before() < comments_.position + count;
}

TFPP_NOINLINE TFPP_INLINE void HclValueWriter::write_inner_comments(bool has_room) {
  for (bool is_first = true; has_room && has_comment_within(1); is_first = false) {
    const CommentRef comment = comments_.rest.front().as_comment();
    comments_.rest = comments_.rest.after(comment);
    write_trailing_comment(comment, is_first && comment.attachment() == Attachment::after_element);
  }
  ++comments_.position;
}

TFPP_INLINE void HclValueWriter::open(char bracket, bool tall) {
  out_.append(bracket);
  if (tall) margin_ += 2;
  if (++depth_ > deepest)
    fail_to_write(
        block_, argument_,
        {"lists and objects are nested more than 200 deep, which tfpp supports only in JSON"});
}

TFPP_NOINLINE TFPP_FLATTEN TFPP_INLINE void HclValueWriter::write_list(ValueRef list,
                                                                       grammar::Reading reading,
                                                                       Room room) {
  const bool tall = room != Room::one_line &&
                    (is_tall(list) ||
                     (!comments_.rest.empty() && has_comment_within(list.elements().size() + 1)) ||
                     (options_.line_width != 0 && is_too_wide(list, reading, room)));
  open('[', tall);
  bool is_first = true;
  for (const ValueRef element : list.elements()) {
    pass_element(tall);
    if (tall) new_line();
    if (!tall && !is_first) put(", ");
    const std::size_t start = out_.view().size();
    write_value(element, reading, tall ? room_for(element, Room::lines) : Room::one_line);
    // `[for` would start a for expression.
    if (is_first && starts_with_for(out_.view().substr(start))) enclose_from(start, reading);
    if (tall) out_.append(',');
    is_first = false;
  }
  close(']', tall);
}

TFPP_NOINLINE TFPP_INLINE bool HclValueWriter::is_too_wide(ValueRef list, grammar::Reading reading,
                                                           Room room) {
  if (list.empty()) return false;
  // The padding depends on the sizes of the neighbors, which grow when their lines are broken. If
  // it counted, the list could come out differently when it is loaded and written again.
  const std::size_t around = current_column(false) + (room == Room::lines ? 1 : 0);
  const std::size_t start = out_.view().size();
  const PendingComments comments = comments_;
  write_list(list, reading, Room::one_line);
  const std::string_view flat = out_.view().substr(start);
  const std::size_t width = column_count(flat);
  const bool is_wide = has_line_break(flat) || (around + width > options_.line_width &&
                                                !is_short_part(width, options_.line_width));
  out_.truncate(start);
  comments_ = comments;
  needs_spacing_ = needs_spacing_ || is_wide;
  return is_wide;
}

TFPP_NOINLINE TFPP_FLATTEN TFPP_INLINE void HclValueWriter::write_object(ValueRef object,
                                                                         grammar::Reading reading,
                                                                         Room room) {
  const bool tall = room != Room::one_line && (is_tall(object) || has_comment_within(1));
  const std::size_t first = members_.size();
  push_members(object);
  const std::size_t last = members_.size();
  open('{', tall);
  std::size_t width = 0;
  for (std::size_t i = first, aligned = first; i != last; ++i) {
    pass_element(tall);
    if (!tall) {
      out_.append(i == first ? " " : ", ");
      write_member(members_[i], reading, Room::one_line, 0, i == first);
      continue;
    }
    if (i >= aligned) {
      for (width = 0, aligned = i; aligned != last && !is_tall(members_[aligned].value); ++aligned)
        if (const std::size_t own = members_[aligned].key.text().size(); width < own) width = own;
    }
    if (const auto [key, value] = members_[i]; comments_.rest.empty() && is_bare(key)) {
      const std::string_view name = key.text();
      write_line(name, width, value, member_reading(reading, name));
      continue;
    }
    new_line();
    write_member(
        members_[i], reading,
        room_for(members_[i].value, has_comment_within(1) ? Room::lines : Room::rest_of_line),
        width, i == first);
  }
  members_.truncate(first);
  if (!tall && first != last) out_.append(' ');
  close('}', tall);
}

TFPP_INLINE void HclValueWriter::push_members(ValueRef object) {
  if (options_.order == Order::sorted) {
    const PlainArray<MemberRef> sorted = sorted_members(object.members());
    return members_.append(sorted.data(), sorted.size());
  }
  for (const MemberRef member : object.members()) members_.push_back(member);
}

TFPP_INLINE void HclValueWriter::write_other_key(ValueRef key, grammar::Reading reading,
                                                 bool may_be_first) {
  needs_spacing_ = true;
  const std::size_t start = out_.view().size();
  if (const std::string_view name = marked_name(key); text::is_bare_key(name)) return put(name);
  write_value(key, reading, Room::one_line);
  if (reading != grammar::Reading::provider_references) {
    if (out_.view()[start] != '"') parenthesize_from(start);
  } else if (may_be_first && starts_with_for(out_.view().substr(start))) {
    // `{ for` would start a for expression, and a provider cannot be in parentheses.
    quote_from(start);
  }
}

TFPP_NOINLINE TFPP_INLINE void HclValueWriter::enclose_from(std::size_t start,
                                                            grammar::Reading reading) {
  if (reading != grammar::Reading::traversal) return parenthesize_from(start);
  // Terraform accepts neither around an element of `configuration_aliases`.
  if (block_ && block_.row().rest == grammar::Reading::provider_requirement)
    fail_to_write(block_, argument_,
                  {"configuration_aliases cannot be written in native syntax for a provider "
                   "named `for`; give the provider another local name, or write JSON"});
  quote_from(start);
}

TFPP_INLINE void HclValueWriter::quote_from(std::size_t start) {
  const std::string reference(out_.view().substr(start));
  out_.truncate(start);
  text::append_quoted(out_, reference);
}

TFPP_INLINE void HclValueWriter::parenthesize_from(std::size_t start) {
  const std::string text = joined({"(", out_.view().substr(start), ")"});
  out_.truncate(start);
  out_.append(text);
}

TFPP_NOINLINE TFPP_INLINE void HclValueWriter::write_string(ValueRef value,
                                                            grammar::Reading reading, Room room) {
  using grammar::Reading;
  const std::string_view text = value.text();
  const bool is_raw = value.is_verbatim();
  if (reading != Reading::expression) {
    if (block_ && is_unquoted(block_.row(), reading))
      return reading == Reading::type_expression ? write_type(text) : write_expression(text);
    reading = resolve(reading, value);
  }
  if (value.is_expression() && !value.is_template()) return write_expression(text);
  if (value.is_expression() || (is_raw && reading == Reading::expression) ||
      reading == Reading::provider_requirement)
    return write_template(value, room);
  if (room == Room::rest_of_line && text.ends_with('\n')) {
    scratch_.clear();
    text::append_template_escaped(scratch_, text);
    if (append_heredoc(out_, scratch_, margin_)) return;
  }
  write_quoted(text, is_raw || value.needs_json_escape() || value.needs_template_escape());
}

TFPP_NOINLINE TFPP_INLINE void HclValueWriter::write_within_width(ValueRef value,
                                                                  grammar::Reading reading,
                                                                  Room room) {
  const LinePlace place{options_.line_width, margin_, current_column(true),
                        room == Room::lines ? 1U : 0U};
  const std::size_t start = out_.view().size();
  write_string(value, reading, room);
  const std::string_view flat = out_.view().substr(start);
  if (place.before + flat.size() + place.after <= place.limit || keeps_layout(flat)) return;
  const std::string broken = LineBreaker(flat, place).take();
  if (!has_line_break(broken)) return;
  out_.truncate(start);
  out_.append(broken);
  needs_spacing_ = true;
}

TFPP_INLINE std::size_t HclValueWriter::current_column(bool counts_padding) const noexcept {
  const std::size_t begin = out_.view().rfind('\n') + 1;
  const std::string_view line = out_.view().substr(begin);
  std::size_t column = column_count(line);
  if (begin == 0) column += first_column_ == 0 ? margin_ : first_column_;
  if (counts_padding || !line.ends_with(" = ")) return column;
  const std::string_view name = line.substr(0, line.size() - 3);
  return column - (name.size() - (name.find_last_not_of(' ') + 1));
}

TFPP_INLINE bool HclValueWriter::keeps_layout(std::string_view expression) const {
  return has_layout(expression) && (has_line_break(expression) || has_comment(expression));
}

TFPP_INLINE void HclValueWriter::write_parsed(std::string_view source) {
  if (keeps_layout(without_outer_space(source)))
    return write_spaced(standalone_expression(source, tree_));
  const Expr printed = to_expr(tree_, false);
  if (keeps_parentheses_ && has_more_parentheses(source, printed.view().text) &&
      !has_comment(source))
    return write_spaced(without_outer_space(source));
  write_spaced(printed.view().text);
}

TFPP_INLINE grammar::Reading HclValueWriter::resolve(grammar::Reading reading,
                                                     ValueRef value) const {
  const std::string_view text = value.text();
  // A literal source or version of a provider never contains markers.
  if (block_ && block_.row().rest == grammar::Reading::provider_requirement)
    return is_computed(text) ? grammar::Reading::provider_requirement
                             : grammar::Reading::literal_string;
  if (!is_gated(reading)) return reading;
  if (!options_.target) {
    if (value.is_verbatim() && text::has_template_markers(text))
      fail_without_target(block_, argument_, text);
    return reading;
  }
  reading = grammar::reading_for(reading, *options_.target);
  if (value.is_expression() && reading != grammar::Reading::expression)
    fail_for_target(block_, argument_, text);
  return reading;
}

TFPP_INLINE bool HclValueWriter::is_computed(std::string_view text) {
  if (!text::has_template_markers(text)) return false;
  const ParsedSyntax parsed = parse_template(text);
  return parsed.ok() && parsed.tree().root().kind() != SyntaxKind::text;
}

TFPP_INLINE void HclValueWriter::write_expression(std::string_view text) {
  if (!text.empty() && dotted_name_end(text, 0) == text.size()) return put(text);
  parser_.read_expression(text);
  check_syntax(text);
  write_parsed(text);
}

TFPP_INLINE void HclValueWriter::write_type(std::string_view text) {
  text = modern_type(without_outer_space(text));
  if (text.contains('{') && !keeps_layout(text)) {
    if (const ParsedType parsed = parse_type(text); parsed.ok())
      return write_spaced(parsed.type().text());
  }
  write_expression(text);
}

TFPP_INLINE void HclValueWriter::write_template(ValueRef value, Room room) {
  const std::string_view text = value.text();
  // Any other string may be a key, whose characters need not be on the tape.
  const bool is_padded = value.is_expression() || value.is_verbatim();
  if (is_padded && !value.needs_json_escape() && is_plain_template(text))
    return write_quoted(text, false);
  parser_.read_template(text);
  check_syntax(text);
  if (is_interpolation(text)) {
    const std::size_t open = text[2] == '~' ? 3 : 2;
    return write_parsed(text.substr(open, text.size() - open - (text.ends_with("~}") ? 2 : 1)));
  }
  if (has_comment_inside(text)) {
    text::ShortText quoted;
    append_quoted_template(quoted, text);
    return write_spaced(quoted.view());
  }
  if (room == Room::rest_of_line && text.ends_with('\n') &&
      write_heredoc(to_expr(tree_, true).view().text))
    return;
  write_spaced(to_expr(tree_, false).view().text);
}

TFPP_INLINE bool HclValueWriter::is_interpolation(std::string_view text) const noexcept {
  // Adjacent literals are merged into the first, which may have been enclosed.
  return text.starts_with("${") && Access::has(tree_.root(), enclosed) &&
         tree_.root().kind() != SyntaxKind::text;
}

TFPP_INLINE bool HclValueWriter::write_heredoc(std::string_view source) {
  const std::size_t start = out_.view().size();
  if (!append_heredoc(out_, source, margin_)) return false;
  scratch_.clear();
  spacing_.format(out_.view().substr(start), scratch_);
  out_.truncate(start);
  out_.append(scratch_);
  return true;
}

TFPP_INLINE void HclValueWriter::write_spaced(std::string_view expression) {
  // Even a `=` inside an expression is aligned if it is the first on its line.
  needs_spacing_ = needs_spacing_ || has_line_break(expression) || expression.contains(" = ") ||
                   expression.contains("/*");
  scratch_.clear();
  spacing_.format(expression, scratch_);
  out_.append(scratch_);
}

TFPP_INLINE void HclValueWriter::check_syntax(std::string_view text) {
  if (parser_.problems().empty()) return;
  const SyntaxProblem& problem = parser_.problems().front();
  fail_to_write(
      block_, argument_,
      {excerpt(text, problem.offset), " cannot be written in native syntax: ", problem.detail});
}

}  // namespace tfpp::detail
