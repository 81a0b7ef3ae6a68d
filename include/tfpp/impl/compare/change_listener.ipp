// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/inline.hpp>
#include <tfpp/impl/compare/change_listener.hpp>
#include <tfpp/impl/document/view/block_address.hpp>
#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/impl/language/grammar/readings.hpp>

namespace tfpp::detail {

TFPP_INLINE std::string CompactText::of(const Fragment& fragment) {
  StringOutput out(64);
  JsonWriter writer(out, {.layout = Layout::compact, .override_file = true});
  JsonValueWriter& json = writer.values();
  json.write_for_display();
  const NodeRef node = fragment.at;
  switch (fragment.kind) {
    case Fragment::Kind::value: {
      const bool live =
          fragment.reading == grammar::Reading::expression || is_gated(fragment.reading);
      json.write_value(node.as_value(), live ? TextForm::live : TextForm::bare);
      break;
    }
    case Fragment::Kind::block:
      writer.write_one(node.as_block());
      break;
    case Fragment::Kind::labeled_block:
      writer.write_labeled(node.as_block());
      break;
    case Fragment::Kind::comments:
      if (const auto& lines = fragment.comments->lines(); lines.size() == 1) {
        json.write_comment_line(lines[0]);
      } else {
        json.write_array(lines,
                         [&](const CommentLines::Line& line) { json.write_comment_line(line); });
      }
      break;
  }
  return out.take();
}

TFPP_INLINE std::string CompactText::of(const PlainArray<std::string_view>& strings) {
  StringOutput out(64);
  JsonValueWriter json(out, {.layout = Layout::compact});
  json.write_array(strings, [&](std::string_view text) { json.quote(text); });
  return out.take();
}

TFPP_INLINE std::string CompactText::quoted(std::string_view text) {
  StringOutput out(64);
  JsonValueWriter(out, {.layout = Layout::compact}).quote(text);
  return out.take();
}

TFPP_INLINE void ChangeListener::begin(std::string_view address) {
  address_ = address;
  path_.clear();
  first_step_ = 0;
}

TFPP_INLINE std::size_t ChangeListener::enter(std::string_view name) {
  const std::size_t mark = path_.size();
  if (name == comment_property && !is_in_data_) {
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

TFPP_INLINE std::size_t ChangeListener::enter_key(ValueRef key) {
  if (key.is_text()) return enter(key.text());
  const std::size_t mark = path_.size();
  const bool is_whole = !key.is_template();
  path_ += is_whole ? "[${" : "[\"";
  path_ += key.text();
  path_ += is_whole ? "}]" : "\"]";
  return mark;
}

TFPP_INLINE std::size_t ChangeListener::enter_index(std::size_t index) {
  const std::size_t mark = path_.size();
  path_ += '[';
  path_ += std::to_string(index);
  path_ += ']';
  return mark;
}

TFPP_INLINE void ChangeListener::changed_kind(std::string_view before, std::string_view after) {
  path_ = "kind";
  changed_text(before, after);
  path_.clear();
}

TFPP_INLINE void ChangeListener::changed_text(std::string_view before, std::string_view after) {
  Change change = here(ChangeKind::changed);
  change.before = before;
  change.after = after;
  found_complete(std::move(change));
}

TFPP_INLINE Change ChangeListener::here(ChangeKind kind) const {
  Change change{kind, address_, path_};
  if (address_ == grammar::locals_block.name && !path_.starts_with("//")) {
    change.address = BlockAddress::of_local(first_name_).text();
    const bool has_rest = first_step_ != path_.size();
    const std::size_t rest = first_step_ + (has_rest && path_[first_step_] == '.' ? 1 : 0);
    change.path = path_.substr(rest);
  }
  return change;
}

}  // namespace tfpp::detail
