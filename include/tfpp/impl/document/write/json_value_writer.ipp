// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/document/model/generated_order.hpp>
#include <tfpp/impl/document/write/block_check.hpp>
#include <tfpp/impl/document/write/block_likeness.hpp>
#include <tfpp/impl/document/write/json_value_writer.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE JsonValueWriter::JsonValueWriter(Output& out, const WriteOptions& options)
    : out_(out),
      pretty_(options.layout != Layout::compact),
      line_(pretty_ ? 1 : 0),
      order_(options.order),
      form_(options.form),
      target_(options.target),
      checks_required_(!options.override_file) {
  std::uint8_t reading = 0;
  for (TextForm& form : forms_) form = form_of(static_cast<grammar::Reading>(reading++));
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

[[gnu::noinline]] TFPP_INLINE void JsonValueWriter::key(const char* key) {
  const Node node = read_node(key);
  const std::string_view text = text_of(key, node);
  if ((node.flags & text::json_escape) != 0) return write_escaped_key(text);
  char* const out = out_.reserve(text.size() + 5);
  *out = '"';
  text::copy_text(out + 1, text.data(), text.size());
  std::memcpy(out + 1 + text.size(), "\": ", 4);
  out_.advance(out + text.size() + (pretty_ ? 4 : 3));
}

TFPP_INLINE void JsonValueWriter::finish() {
  if (pretty_) out_.append('\n');
}

TFPP_INLINE bool JsonValueWriter::write_plain_body(const char* item, const char* end) {
  return write_plain(end - item,
                     [&](char* out) { return plain().put_body(out, item, end, line_); });
}

[[gnu::noinline]] TFPP_INLINE const char* JsonValueWriter::write_argument(const char* item,
                                                                          bool first) {
  next(first);
  key(item);
  argument_ = text_of(item);
  if (is_from_native_) marked_ = node_to_mark(block_, item);
  const char* const value = value_of_argument(item);
  write_value(value, read_node(value), form_at(item));
  return after_value(value);
}

TFPP_INLINE const char* JsonValueWriter::write_arguments(const char* item, const char* end,
                                                         bool& first) {
  bool is_first = first;
  for (; item != end && read_node(item).tag == Tag::argument; is_first = false)
    item = write_argument(item, is_first);
  first = is_first;
  return item;
}

TFPP_INLINE void JsonValueWriter::write_value(const char* value, Node node, TextForm form) {
  const bool is_plain = (order_ != Order::sorted && marked_ == nullptr) || node.tag < Tag::list;
  if (is_plain && write_plain(after_value(value, node) - value, [&](char* out) {
        return plain().put_value(out, value, form, line_);
      }))
    return;
  // The fast path never gives up on a bool or null.
  if (node.tag == Tag::list) return write_list(value, form);
  if (node.tag == Tag::object) return write_object(value, form);
  if (node.tag == Tag::number) return out_.append(text_of(value, node));
  if (node.tag == Tag::text) return write_text(text_of(value, node), node.flags, form);
  write_expression(text_of(value, node), node.flags, form);
}

TFPP_INLINE void JsonValueWriter::write_list(const char* list, TextForm form) {
  const char* end = after_value(list);
  const char* first = list + sizeof(Node);
  open('[');
  for (const char* p = first; p != end; p = after_value(p)) {
    next(p == first);
    write_value(p, read_node(p), form);
  }
  close(']', first != end);
}

TFPP_INLINE void JsonValueWriter::write_object(const char* object, TextForm form) {
  if (object == marked_) return write_marked();
  const char* end = after_value(object);
  const char* first = object + sizeof(Node);
  if (order_ == Order::sorted && !may_order_blocks(first, end))
    return write_sorted_object(first, end, form);
  open('{');
  for (const char* p = first; p != end;) p = write_object_member(p, p == first, form);
  close('}', first != end);
}

TFPP_INLINE void JsonValueWriter::write_sorted_object(const char* first, const char* end,
                                                      TextForm form) {
  PlainArray<const char*> keys;
  for (const char* p = first; p != end; p = after_value(after_value(p))) keys.push_back(p);
  sort_by_text(keys);
  open('{');
  for (const char* const& p : keys) write_object_member(p, &p == keys.begin(), form);
  close('}', !keys.empty());
}

TFPP_INLINE const char* JsonValueWriter::write_object_member(const char* name, bool first,
                                                             TextForm form) {
  const Node node = read_node(name);
  next(first);
  if (name == marked_) {
    write_marked();
  } else if (node.tag == Tag::expression) {
    write_expression(text_of(name, node), node.flags, form);
  } else {
    write_text(text_of(name, node), node.flags, form);
  }
  out_.append(pretty_ ? ": " : ":");
  const char* const value = after_value(name, node);
  write_value(value, read_node(value), form);
  return after_value(value);
}

TFPP_INLINE void JsonValueWriter::write_text(std::string_view text, std::uint8_t flags,
                                             TextForm form) {
  const bool markers = (flags & text::template_escape) != 0;
  if (markers && form == TextForm::undecided) fail_without_target(block_, argument_, text);
  if (markers && form == TextForm::live) {
    write_template_text(text);
  } else {
    quote(text);
  }
}

TFPP_INLINE void JsonValueWriter::write_expression(std::string_view text, std::uint8_t flags,
                                                   TextForm form) {
  const bool template_text = (flags & is_template) != 0;
  if (form == TextForm::undecided) fail_without_target(block_, argument_, text);
  if (form == TextForm::literal) {
    fail_for_target(block_, argument_, text);
  }
  const bool wrap = form == TextForm::live && !template_text;
  out_.append(wrap ? "\"${" : "\"");
  if ((flags & text::json_escape) != 0) {
    append_escaped(text);
  } else {
    out_.append(text);
  }
  out_.append(wrap ? "}\"" : "\"");
}

TFPP_INLINE void JsonValueWriter::write_template_text(std::string_view text) {
  std::string escaped;
  text::append_template_escaped(escaped, text);
  quote(escaped);
}

TFPP_INLINE void JsonValueWriter::quote(std::string_view text) {
  out_.append('"');
  append_escaped(text);
  out_.append('"');
}

[[gnu::noinline]] TFPP_INLINE void JsonValueWriter::append_escaped(std::string_view text) {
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

TFPP_INLINE void JsonValueWriter::write_escaped_key(std::string_view name) {
  quote(name);
  out_.append(pretty_ ? ": " : ":");
}

TFPP_INLINE void JsonValueWriter::read_undecided_as(TextForm decision) noexcept {
  for (TextForm& form : forms_) form = form == TextForm::undecided ? decision : form;
}

TFPP_INLINE void JsonValueWriter::write_marked() {
  const char* const node = marked_;
  marked_ = nullptr;
  if (read_node(node).tag == Tag::object) return out_.append(R"("${{}}")");
  out_.append(R"("${\")");
  out_.append(text_of(node));
  out_.append(R"(\"}")");
}

TFPP_INLINE TextForm JsonValueWriter::form_of(grammar::Reading reading) const {
  using grammar::Reading;
  if (reading == Reading::expression) return TextForm::live;
  // Native syntax allows constant expressions here, and the loader cannot compute all of them.
  if (reading == Reading::literal_data || reading == Reading::literal_string ||
      reading == Reading::literal_bool)
    return TextForm::literal;
  if (!is_gated(reading)) return TextForm::bare;
  if (!target_) return TextForm::undecided;
  return grammar::reading_for(reading, *target_) == Reading::expression ? TextForm::live
                                                                        : TextForm::literal;
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
