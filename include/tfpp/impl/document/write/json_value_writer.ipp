// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/short_text.hpp>
#include <tfpp/impl/document/model/block_likeness.hpp>
#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/json_value_writer.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstdint>
#include <cstring>

namespace tfpp::detail {

TFPP_INLINE JsonValueWriter::JsonValueWriter(Output& out, const WriteOptions& options)
    : out_(out),
      pretty_(options.layout != Layout::compact),
      line_(pretty_ ? 1 : 0),
      sorts_(options.order == Order::sorted) {
  std::uint8_t reading = 0;
  for (TextForm& form : forms_)
    form = form_of(static_cast<grammar::Reading>(reading++), options.target);
}

TFPP_INLINE void JsonValueWriter::open(char bracket) {
  out_.append(bracket);
  line_ += pretty_ ? 2 : 0;
}

TFPP_INLINE void JsonValueWriter::close(char bracket, bool has_content) {
  line_ -= pretty_ ? 2 : 0;
  if (has_content) next(true);
  out_.append(bracket);
}

TFPP_INLINE void JsonValueWriter::next(bool first) {
  constexpr std::size_t step = 16;
  char* out = out_.reserve(2 + line_ + step);
  *out = ',';
  out += first ? 0 : 1;
  std::memcpy(out, "\n               ", step);
  for (std::size_t at = step; at < line_; at += step) std::memset(out + at, ' ', step);
  out_.advance(out + line_);
}

TFPP_NOINLINE TFPP_INLINE void JsonValueWriter::write_key(NodeRef node, std::string_view name) {
  if (plain().write_key(out_, node)) return;
  quote(name);
  out_.append(pretty_ ? ": " : ":");
}

TFPP_INLINE void JsonValueWriter::finish() {
  if (pretty_) out_.append('\n');
}

TFPP_NOINLINE TFPP_INLINE void JsonValueWriter::write_argument(ArgumentRef argument, bool first) {
  next(first);
  argument_ = argument.name();
  write_key(argument, argument_);
  if (is_from_native_) marked_ = node_to_mark(block_, argument);
  write_value(argument.value(), forms_[static_cast<std::size_t>(argument.reading())]);
}

TFPP_INLINE void JsonValueWriter::write_value(ValueRef value, TextForm form) {
  const bool is_plain = (!sorts_ && !marked_) || !value.is_compound();
  if (is_plain && plain().write_value(out_, value, form, line_)) return;
  // The fast path never gives up on a bool or null.
  if (value.is_list())
    return write_array(value.elements(), [&](ValueRef element) { write_value(element, form); });
  if (value.is_object()) return write_object(value, form);
  if (value.tag() == Tag::number) return out_.append(value.text());
  if (value.is_text()) return write_text(value, form);
  write_expression(value, form);
}

TFPP_INLINE void JsonValueWriter::write_object(ValueRef object, TextForm form) {
  if (object == marked_) return write_marked();
  open('{');
  bool first = true;
  if (sorts_ && !may_order_blocks(object.members())) {
    for (const MemberRef member : sorted_members(object.members()))
      write_member(member, exchange_value(first, false), form);
  } else {
    for (const MemberRef member : object.members())
      write_member(member, exchange_value(first, false), form);
  }
  close('}', !first);
}

TFPP_INLINE void JsonValueWriter::write_member(MemberRef member, bool first, TextForm form) {
  next(first);
  if (member.key == marked_) {
    write_marked();
  } else if (member.key.is_expression()) {
    write_expression(member.key, form);
  } else {
    write_text(member.key, form);
  }
  out_.append(pretty_ ? ": " : ":");
  write_value(member.value, form);
}

TFPP_INLINE void JsonValueWriter::write_text(ValueRef value, TextForm form) {
  const bool markers = value.needs_template_escape();
  if (markers && form == TextForm::undecided) fail_without_target(block_, argument_, value.text());
  if (!markers || form != TextForm::live) return quote(value.text());
  text::ShortText escaped;
  text::append_template_escaped(escaped, value.text());
  quote(escaped.view());
}

TFPP_INLINE void JsonValueWriter::write_expression(ValueRef value, TextForm form) {
  const std::string_view text = value.text();
  if (form == TextForm::undecided) fail_without_target(block_, argument_, text);
  if (form == TextForm::literal && !is_for_display_) fail_for_target(block_, argument_, text);
  const bool wrap = (form == TextForm::live || form == TextForm::literal) && !value.is_template();
  out_.append(wrap ? "\"${" : "\"");
  if (value.needs_json_escape()) {
    append_escaped(text);
  } else {
    out_.append(text);
  }
  out_.append(wrap ? "}\"" : "\"");
}

TFPP_INLINE void JsonValueWriter::write_comment_line(const CommentLines::Line& line) {
  if (!line.value) return quote(line.with_path());
  write_value(line.value, TextForm::bare);
}

TFPP_INLINE void JsonValueWriter::quote(std::string_view text) {
  out_.append('"');
  append_escaped(text);
  out_.append('"');
}

TFPP_NOINLINE TFPP_INLINE void JsonValueWriter::append_escaped(std::string_view text) {
  while (!text.empty()) {
    std::size_t length = text.size() < chunk_size ? text.size() : chunk_size;
    // Do not split a code point.
    while (length < text.size() && (static_cast<unsigned char>(text[length]) & 0xC0U) == 0x80U)
      --length;
    const std::string_view piece = text.substr(0, length == 0 ? chunk_size : length);
    out_.advance(text::write_json_escaped(out_.reserve(piece.size() * text::json_growth), piece));
    text.remove_prefix(piece.size());
  }
}

TFPP_INLINE void JsonValueWriter::write_for_display() noexcept {
  is_for_display_ = true;
  for (TextForm& form : forms_) form = form == TextForm::undecided ? TextForm::live : form;
}

TFPP_INLINE void JsonValueWriter::write_marked() {
  const ValueRef node = exchange_value(marked_, {});
  if (node.is_object()) return out_.append(R"("${{}}")");
  out_.append(R"("${\")");
  out_.append(node.text());
  out_.append(R"(\"}")");
}

TFPP_INLINE TextForm JsonValueWriter::form_of(grammar::Reading reading,
                                              const std::optional<Target>& target) {
  using grammar::Reading;
  if (reading == Reading::expression) return TextForm::live;
  // Native syntax allows constant expressions here, and the loader cannot compute all of them.
  if (reading == Reading::literal_data || reading == Reading::literal_string ||
      reading == Reading::literal_bool)
    return TextForm::literal;
  if (!is_gated(reading)) return TextForm::bare;
  if (!target) return TextForm::undecided;
  return grammar::reading_for(reading, *target) == Reading::expression ? TextForm::live
                                                                       : TextForm::literal;
}

}  // namespace tfpp::detail
