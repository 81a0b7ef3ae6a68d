// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/tape_encoder.hpp>
#include <tfpp/impl/load/loaded_form.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Appends loaded values and comments to a tape. `StringEncoder` appends names and JSON strings.
class NodeEncoder {
 public:
  explicit NodeEncoder(Tape& tape) noexcept : tape_(tape) {}

  void null(LoadedForm form) { tape_.append(Node{Tag::null, flags_of(form)}); }
  void boolean(bool value, LoadedForm form) {
    const std::uint8_t truth = value ? BooleanFlag::is_true : 0;
    tape_.append(Node{Tag::boolean, static_cast<std::uint8_t>(flags_of(form) | truth)});
  }
  void number(std::string_view digits, LoadedForm form) {
    tape_.append(Node{Tag::number, flags_of(form), 0, node_size(digits.size())}, digits);
  }
  /// @throws Error if `value` is not UTF-8.
  void string(std::string_view value) {
    tape_.append_scanned(Node{Tag::text, 0, 0, node_size(value.size())}, value);
  }

  /// Appends a number of YAML.
  /// @param place see `ValueRef::yaml_place`; it must be shorter than 4096 bytes
  void yaml_number(std::string_view digits, std::string_view place = {}) {
    const auto aux = static_cast<std::uint16_t>(static_cast<std::size_t>(DataNote::may_be_string) |
                                                place.size() << data_note_bits);
    tape_.append(Node{Tag::number, flags_of(LoadedForm::literal), aux,
                      node_size(digits.size() + place.size())},
                 joined({digits, place}));
  }

  /// Replaces the note of the null, bool, string or key at the offset `at`.
  void note(std::size_t at, DataNote note) {
    Node node = read_node(tape_.bytes_at(at));
    node.aux =
        static_cast<std::uint16_t>((node.aux & ~data_note_mask) | static_cast<unsigned>(note));
    write_node(tape_.bytes_at(at), node);
  }

  /// Starts a list or an object, and returns its offset.
  std::size_t open_value(Tag tag, LoadedForm form) {
    const std::size_t at = tape_.size();
    tape_.append(Node{tag, flags_of(form)});
    return at;
  }
  void close_value(std::size_t at, std::uint16_t depth) { finish_compound(tape_, at, depth); }

  // These take native syntax.

  void source_as_string(std::string_view source) {
    append_source<text::json_escape | text::template_escape>(Node{Tag::text}, source);
  }
  void expression(std::string_view source, Precedence precedence = Precedence::primary) {
    append_source(Node{Tag::expression, 0, static_cast<std::uint16_t>(precedence)}, source);
  }
  void template_text(std::string_view source) {
    append_source(Node{Tag::expression, ExpressionFlag::is_template,
                       static_cast<std::uint16_t>(Precedence::primary)},
                  source);
  }

  // Comments. For `position`, see `CommentRef::elements_before`.

  void comment(std::string_view lines, Attachment attachment, CommentOrigin::Kind origin,
               std::size_t position = 0) {
    try {
      append_comment(tape_, lines, attachment, {origin}, position);
    } catch (const Error&) {
      append_comment(tape_, as_utf8(lines), attachment, {origin}, position);
    }
  }
  /// Starts a comment that holds data, and returns its offset. Append the value next.
  std::size_t open_comment(Attachment attachment, CommentOrigin::Kind origin) {
    const std::size_t at = tape_.size();
    tape_.append(Node{
        Tag::comment,
        static_cast<std::uint8_t>(static_cast<std::uint8_t>(attachment) | CommentFlag::holds_value),
        origin});
    return at;
  }
  void close_comment(std::size_t at) {
    write_node_size(tape_.bytes_at(at), node_size(tape_.size() - at - sizeof(Node)));
  }

  /// Replaces the `dynamic` block at `at`, which ends the tape, with a plain block. Its label
  /// becomes the type, and the items are those of `content`.
  void replace_with_content(std::size_t at, BlockRef content) {
    const std::string_view label = tape_.cursor<BlockRef>(at).labels().bytes();
    const std::string_view items = content.items().bytes();
    const std::uint8_t generates = content.generates_blocks() ? BlockFlag::generates_blocks : 0;
    constexpr std::size_t type_at = sizeof(Node) + sizeof(BlockHead);
    const std::size_t items_at = type_at + label.size();
    char* const out = tape_.bytes_at(at);
    std::memmove(out + type_at, label.data(), label.size());
    std::memmove(out + items_at, items.data(), items.size());
    tape_.truncate(at + items_at + items.size());
    write_node(out, Node{Tag::block, static_cast<std::uint8_t>(BlockFlag::is_loaded | generates)});
    write_head(out,
               {0, node_size(items_at), &grammar::provider_nested_block, read_head(out).where});
    finish_block(tape_, at);
  }

 private:
  static std::uint8_t flags_of(LoadedForm form) noexcept {
    return form == LoadedForm::raw ? ValueFlag::verbatim : std::uint8_t{0};
  }

  static std::string as_utf8(std::string_view source) {
    std::string valid(source);
    for (std::size_t at = 0; at < valid.size(); at += text::decode_utf8(valid, at).length)
      if (text::decode_utf8(valid, at).length == 0) valid[at] = '?';
    return valid;
  }

  /// Appends a node whose text may contain comments, where Terraform tolerates invalid UTF-8.
  template <std::uint8_t Sought = text::json_escape>
  void append_source(Node node, std::string_view source) {
    node.size = node_size(source.size());
    try {
      tape_.append_scanned<Sought>(node, source);
    } catch (const Error&) {
      tape_.append_scanned<Sought>(node, as_utf8(source));
    }
  }

  Tape& tape_;
};

}  // namespace tfpp::detail
