// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>
#include <tfpp/impl/meaning/compare/difference_recorder.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

TFPP_INLINE std::string CompactText::of(const Fragment& fragment) {
  StringOutput out(64);
  Writer writer(out);
  switch (fragment.kind) {
    case Fragment::Kind::value:
      writer.write_read(fragment.at, fragment.reading);
      break;
    case Fragment::Kind::block:
      writer.write_one(fragment.at);
      break;
    case Fragment::Kind::labeled_block:
      writer.write_labeled(fragment.at);
      break;
    case Fragment::Kind::comments:
      writer.write_lines(*fragment.comments);
      break;
  }
  return out.take();
}

TFPP_INLINE std::string CompactText::of(const PlainArray<std::string_view>& strings) {
  StringOutput out(64);
  Writer(out).write_texts(strings);
  return out.take();
}

TFPP_INLINE CompactText::Writer::Writer(Output& out)
    : JsonWriter(out, {.layout = Layout::compact, .override_file = true}) {
  // The text is only displayed, so version-dependent strings need not be rejected.
  read_undecided_as(TextForm::live);
}

TFPP_INLINE void CompactText::Writer::write_read(const char* value, grammar::Reading reading) {
  const bool live = reading == grammar::Reading::expression || is_gated(reading);
  write_value(value, read_node(value), live ? TextForm::live : TextForm::bare);
}

TFPP_INLINE void CompactText::Writer::write_lines(const CommentLines& comments) {
  const PlainArray<CommentLines::Line>& lines = comments.lines();
  if (lines.size() == 1) return write_line(lines[0]);
  open('[');
  for (std::size_t i = 0; i < lines.size(); ++i) {
    next(i == 0);
    write_line(lines[i]);
  }
  close(']', !lines.empty());
}

TFPP_INLINE void CompactText::Writer::write_texts(const PlainArray<std::string_view>& strings) {
  open('[');
  for (std::size_t i = 0; i < strings.size(); ++i) {
    next(i == 0);
    quote(strings[i]);
  }
  close(']', !strings.empty());
}

TFPP_INLINE void CompactText::Writer::write_line(const CommentLines::Line& line) {
  if (line.value == nullptr) return quote(line.text);
  write_value(line.value, read_node(line.value), TextForm::bare);
}

TFPP_INLINE void DifferenceRecorder::begin(std::string_view address) {
  address_ = address;
  path_.clear();
  first_step_ = 0;
}

TFPP_INLINE std::size_t DifferenceRecorder::enter(std::string_view name) {
  const std::size_t mark = path_.size();
  if (name == comment_property) {
    if (mark != 0) path_ += '.';
    path_ += name;
  } else {
    append_step(path_, name);
  }
  if (mark == 0) {
    first_name_ = name;
    first_step_ = path_.size();
  }
  return mark;
}

TFPP_INLINE std::size_t DifferenceRecorder::enter_key(const char* key) {
  const Node node = read_node(key);
  if (node.tag == Tag::text) return enter(text_of(key, node));
  const std::size_t mark = path_.size();
  const bool is_whole = (node.flags & is_template) == 0;
  path_ += is_whole ? "[${" : "[\"";
  path_ += text_of(key, node);
  path_ += is_whole ? "}]" : "\"]";
  return mark;
}

TFPP_INLINE std::size_t DifferenceRecorder::enter_index(std::size_t index) {
  const std::size_t mark = path_.size();
  path_ += '[';
  path_ += std::to_string(index);
  path_ += ']';
  return mark;
}

TFPP_INLINE void DifferenceRecorder::changed_kind(std::string_view before, std::string_view after) {
  path_ = "kind";
  record(ChangeKind::changed, std::string(before), std::string(after));
  path_.clear();
}

TFPP_INLINE void DifferenceRecorder::record(ChangeKind kind, std::string before,
                                            std::string after) {
  Change change{kind, address_, path_, std::move(before), std::move(after)};
  if (address_ == grammar::locals_block.name && !path_.starts_with("//")) {
    change.address = BlockAddress::of_local(first_name_).text();
    const bool has_rest = first_step_ != path_.size();
    const std::size_t rest = first_step_ + (has_rest && path_[first_step_] == '.' ? 1 : 0);
    change.path = path_.substr(rest);
  }
  changes_.push_back(std::move(change));
}

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
