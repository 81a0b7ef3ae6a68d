// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/output.hpp>
#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/document/model/block_node.hpp>

#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace tfpp::detail {

/// How strings and expressions are written at a position, given the target.
enum class TextForm : std::uint8_t {
  /// A template: markers in strings are escaped, and expressions are wrapped in `${ }`.
  live,
  /// Strings are written unchanged, and expressions without `${ }`.
  bare,
  /// The target reads a literal: strings are written unchanged, and expressions are rejected.
  literal,
  /// The reading depends on the target, which is not set: markers and expressions are rejected.
  undecided,
};

/// The form for each `grammar::Reading`.
using TextForms = TextForm[32];

/// For an attribute that looks like a block, JSON has a `dynamic` block with one element in place
/// of each block. Unlike a list, that needs no nulls, and Terraform rejects a misspelled member:
///
///     "dynamic": {"ingress": {"for_each": [0], "iterator": "tfpp_once", "content": {...}}}
///
/// This iterator hides no other name, and tells the loader that a plain block was meant.
inline constexpr std::string_view once_iterator = "tfpp_once";

/// The types of the nested blocks that get that form.
using GeneratedTypes = PlainArray<std::string_view>;

inline bool is_one_of(const GeneratedTypes& types, std::string_view type) noexcept {
  for (const std::string_view own : types)
    if (text::same_name(own, type)) return true;
  return false;
}

/// The fast path of the JSON writer. It writes small bodies and values whose JSON has the same
/// order as the tape, which is true of nearly all.
///
/// It decodes the tape itself. The `write` functions reserve the worst case once, and write nothing
/// if they return false. The `put` functions neither check bounds nor throw, and return the end of
/// their output, or null to give up. The `line` parameters are the length of a line break plus the
/// indentation, or 0 in compact output.
///
/// Forced inlining saves 5 % of the benchmark's instructions.
class PlainJsonWriter {
 public:
  /// The largest body or value to try, in bytes of tape.
  static constexpr std::size_t largest = 4096;

  /// @param ahead The distance on the tape to the block that will be written next.
  PlainJsonWriter(bool is_pretty, const TextForms& forms, std::ptrdiff_t ahead) noexcept
      : forms_(forms), ahead_(ahead), indent_(is_pretty ? 2 : 0), colon_(is_pretty ? 3 : 2) {}

  /// Writes `items` as an object.
  /// @param generated may be null
  bool write_body(Output& out, Items items, std::size_t line,
                  const GeneratedTypes* generated) const {
    const std::string_view bytes = items.bytes();
    return bytes.size() <= largest &&
           commit(out, put_body(out.reserve(room(bytes.size())), bytes.data(),
                                bytes.data() + bytes.size(), line, generated));
  }

  bool write_value(Output& out, ValueRef value, TextForm form, std::size_t line) const {
    const std::size_t size = value.byte_size();
    return size <= largest &&
           commit(out, put_value(out.reserve(room(size)), value.first_byte(), form, line));
  }

  /// Writes `"name": ` for an argument, a block type or a label.
  bool write_key(Output& out, NodeRef name) const {
    const Node node = read_node(name.first_byte());
    if ((node.flags & text::json_escape) != 0) return false;
    const std::string_view text = text_of(name.first_byte(), node);
    out.advance(put_key(out.reserve(text.size() + 5), text));
    return true;
  }

 private:
  /// These limits let one or two wide stores write a line break or a key.
  static constexpr std::size_t longest_line = 32;
  static constexpr std::size_t longest_key = 64;

  /// Lies beyond the room that most bodies reserve, which a string fills with zeros.
  static constexpr std::ptrdiff_t output_ahead = 16384;

  static constexpr std::size_t location_size = sizeof(std::source_location);

  /// Returns the most output that `bytes` of tape can produce. The worst case is a nested list,
  /// whose eight bytes become two lines.
  static constexpr std::size_t room(std::size_t bytes) noexcept { return 10 * bytes + 128; }

  static bool commit(Output& out, char* end) noexcept {
    if (end != nullptr) out.advance(end);
    return end != nullptr;
  }

  /// Writes the items in [first, end) as an object.
  char* put_body(char* out, const char* first, const char* end, std::size_t line,
                 const GeneratedTypes* generated = nullptr) const noexcept {
    const std::size_t inner = line + indent_;
    if (inner > longest_line) return nullptr;
    *out++ = '{';
    std::uint64_t seen_types = 0;
    bool has_generators = false;
    for (const char* item = first; item != end; *out++ = ',') {
      // An item is about one cache line, so this loads memory as fast as it is used.
      prefetch(item, ahead_);
      prefetch(out, output_ahead);
      out = put_line(out, inner);
      const Node node = read_node(item);
      if (is_usual_argument(item)) {
        out = put_key(out, static_text_of(item, node));
        item +=
            static_node_size + ((node.flags & ArgumentFlag::has_location) != 0 ? location_size : 0);
        out = put_next_value(out, item, TextForm::live, inner);
      } else if (node.tag == Tag::block && is_generated(item, generated)) {
        if (exchange_value(has_generators, true)) {
          // The block is written already, so this takes back the line and its comma.
          out -= inner + 1;
        } else {
          out = put_generators(out, item, *generated, inner);
        }
        item = after_block(item);
      } else if (node.tag == Tag::block) {
        if (is_repeated(first, item, seen_types)) return nullptr;
        const char* const run = item;
        item = end_of_run(run, end);
        out = put_run(out, run, item, inner);
      } else {
        out = put_other_item(out, item, item == first, inner);
        item = after_item(item);
      }
      if (out == nullptr) return nullptr;
    }
    return close(out, '}', first == end, line);
  }

  TFPP_NOINLINE char* put_value(char* out, const char* value, TextForm form,
                                std::size_t line) const noexcept {
    return put_next_value(out, value, form, line);
  }

  /// Returns whether `item` is an argument that is read as an expression and whose name is a short
  /// string literal.
  static bool is_usual_argument(const char* item) noexcept {
    static_assert(grammar::Reading::expression == grammar::Reading{0});
    constexpr unsigned literal = NameFlag::is_static | NameFlag::is_ascii;
    return (read_node_head(item) & head_of(Tag{0xFF}, literal, 0xFF)) ==
               head_of(Tag::argument, literal) &&
           read_node(item).size <= longest_key;
  }

  static std::string_view static_text_of(const char* at, Node node) noexcept {
    const char* characters = nullptr;
    std::memcpy(&characters, at + sizeof node, sizeof characters);
    return {characters, std::size_t{node.size}};
  }

  TFPP_NOINLINE char* put_other_item(char* out, const char* item, bool is_first,
                                     std::size_t line) const noexcept {
    const Node node = read_node(item);
    if (node.tag == Tag::argument) {
      if (!is_plain_key(node, text::json_escape)) return nullptr;
      return put_value(put_key(out, text_of(item, node)), value_of_argument(item, node),
                       forms_[node.aux & 0xFFU], line);
    }
    // Several comments or lines would have to be collected in an array.
    if (!is_first || (node.flags & (CommentFlag::holds_value | CommentFlag::has_numbers |
                                    text::json_escape)) != 0)
      return nullptr;
    return put_quoted(put_key(out, "//"), item, node);
  }

  /// Writes the value at `value` and advances past it.
  TFPP_ALWAYS_INLINE char* put_next_value(char* out, const char*& value, TextForm form,
                                          std::size_t line) const noexcept {
    const char* const at = value;
    const Node node = read_node(at);
    const std::uint32_t head = read_node_head(at);
    value = at + sizeof node + node.size;
    if (head == head_of(Tag::text, 0)) return put_quoted(out, at, node);
    if (head == head_of(Tag::number, 0)) return put_characters(out, at, node);
    if (node.tag == Tag::boolean) return put_boolean(out, node);
    if (node.tag == Tag::null) return put_word(out, "null");
    if (node.tag == Tag::list) return put_list(out, at + sizeof node, value, form, line);
    if (node.tag == Tag::object) return put_object(out, at + sizeof node, value, form, line);
    return put_other(out, at, form);
  }

  TFPP_NOINLINE char* put_list(char* out, const char* first, const char* end, TextForm form,
                               std::size_t line) const noexcept {
    const std::size_t inner = line + indent_;
    if (inner > longest_line) return nullptr;
    *out++ = '[';
    for (const char* value = first; value != end; *out++ = ',') {
      out = put_next_value(put_line(out, inner), value, form, inner);
      if (out == nullptr) return nullptr;
    }
    return close(out, ']', first == end, line);
  }

  TFPP_NOINLINE char* put_object(char* out, const char* first, const char* end, TextForm form,
                                 std::size_t line) const noexcept {
    const std::size_t inner = line + indent_;
    if (inner > longest_line) return nullptr;
    *out++ = '{';
    for (const char* at = first; at != end; *out++ = ',') {
      const Node key = read_node(at);
      if (key.size > longest_key) return nullptr;
      std::string_view name;
      if (read_node_head(at) == head_of(Tag::text, NameFlag::is_static | NameFlag::is_ascii)) {
        name = static_text_of(at, key);
        at += static_node_size;
      } else {
        if (key.tag != Tag::text || !is_plain_key(key, text::json_escape | text::template_escape))
          return nullptr;
        name = text_of(at, key);
        at = after_value(at, key);
      }
      out = put_key(put_line(out, inner), name);
      out = put_next_value(out, at, form, inner);
      if (out == nullptr) return nullptr;
    }
    return close(out, '}', first == end, line);
  }

  static char* put_boolean(char* out, Node node) noexcept {
    return (node.flags & BooleanFlag::is_true) != 0 ? put_word(out, "true")
                                                    : put_word(out, "false");
  }

  /// Writes a value that is not a list, an object, a bool or null.
  TFPP_NOINLINE static char* put_other(char* out, const char* value, TextForm form) noexcept {
    const Node node = read_node(value);
    if (node.tag == Tag::expression) {
      if (form == TextForm::literal || form == TextForm::undecided) return nullptr;
      const bool wraps = form == TextForm::live && (node.flags & ExpressionFlag::is_template) == 0;
      if ((node.flags & text::json_escape) != 0) return put_escaped(out, value, wraps, false);
      if (!wraps) return put_quoted(out, value, node);
      return put_word(put_characters(put_word(out, "\"${"), value, node), "}\"");
    }

    if (node.tag == Tag::number)
      return put_characters(out, value, {.size = node.size - place_bytes(node)});
    const bool has_markers = (node.flags & text::template_escape) != 0;
    if (has_markers && form == TextForm::undecided) return nullptr;
    return put_escaped(out, value, false, has_markers && form == TextForm::live);
  }

  /// @param wraps Whether to enclose the text in `${ }`.
  /// @param doubles_markers Whether `${` becomes `$${` and `%{` becomes `%%{`.
  TFPP_NOINLINE static char* put_escaped(char* out, const char* value, bool wraps,
                                         bool doubles_markers) noexcept {
    constexpr std::size_t step = text::scan_padding;
    const std::string_view text = text_of(value);
    // A text with a marker is not empty, and comparing its first byte saves a call.
    if (doubles_markers && text[0] == text::byte_order_mark[0] &&
        text.starts_with(text::byte_order_mark))
      return nullptr;
    out = wraps ? put_word(out, "\"${") : put_word(out, "\"");
    std::size_t done = 0;
    const auto copy_up_to = [&](std::size_t at) {
      std::memcpy(out, text.data() + done, step);
      out += at - done;
      done = at;
    };
    // One search finds all special bytes of a chunk, so no step waits for the one before it.
    // Compared with the two passes of escape.hpp, this saves 2.5 % of the benchmark's instructions.
    while (done != text.size()) {
      const std::size_t begin = done;
      const std::size_t size = text.size() - begin < step ? text.size() - begin : step;
      for (unsigned found = text::find_special(text.data() + begin, size); found != 0;
           found &= found - 1) {
        const std::size_t at = begin + static_cast<unsigned>(std::countr_zero(found));
        if (at < done) continue;  // This byte belongs to the previous code point.
        copy_up_to(at);
        // A quote or a brace itself is copied with the text that follows it.
        if (text[at] == '"') {
          *out++ = '\\';
        } else if (text[at] == '{') {
          const char before = at == 0 ? '{' : text[at - 1];
          if (doubles_markers && (before == '$' || before == '%')) *out++ = before;
        } else if (text[at] == '\r' && doubles_markers) {
          return nullptr;
        } else {
          std::size_t next = at;
          out = text::write_json_code_point(out, text, next);
          done = next;
        }
      }
      if (done < begin + size) copy_up_to(begin + size);
    }
    return wraps ? put_word(out, "}\"") : put_word(out, "\"");
  }

  // Nested blocks. Consecutive blocks of one type form a run, which is written under one key.

  static bool same_type(const char* a, const char* b) noexcept {
    return text::same_name(text_of(type_of_block(a)), text_of(type_of_block(b)));
  }

  /// Returns whether an earlier block has the type of `block`. `seen` is a filter of such types,
  /// which saves 2 % of the benchmark's instructions.
  static bool is_repeated(const char* first, const char* block, std::uint64_t& seen) noexcept {
    const std::string_view type = text_of(type_of_block(block));
    const std::uint64_t bit = std::uint64_t{1} << (type.size() % 64);
    if ((seen & bit) != 0) {
      for (const char* item = first; item != block; item = after_item(item))
        if (read_node(item).tag == Tag::block && same_type(item, block)) return true;
    }
    seen |= bit;
    return false;
  }

  static const char* after_block(const char* block) noexcept {
    return block + sizeof(Node) + read_node(block).size;
  }

  static const char* end_of_run(const char* first, const char* end) noexcept {
    const char* item = after_block(first);
    while (item != end && read_node(item).tag == Tag::block && same_type(first, item))
      item = after_block(item);
    return item;
  }

  char* put_run(char* out, const char* first, const char* end, std::size_t line) const noexcept {
    const char* const type = type_of_block(first);
    if (!is_plain_key(read_node(type), text::json_escape)) return nullptr;
    out = put_key(out, text_of(type));
    if (after_block(first) == end) return put_block(out, first, line);
    *out++ = '[';
    for (const char* block = first; block != end; block = after_block(block), *out++ = ',') {
      out = put_block(put_line(out, line + indent_), block, line + indent_);
      if (out == nullptr) return nullptr;
    }
    return close(out, ']', false, line);
  }

  char* put_block(char* out, const char* block, std::size_t line) const noexcept {
    const Node node = read_node(block);
    const BlockHead head = read_head(block);
    const bool has_labels = node.aux != 0;
    if (has_labels || (node.flags & (BlockFlag::in_array | BlockFlag::generates_blocks)) != 0 ||
        head.row->has_required_items)
      return nullptr;
    return put_body(out, block + head.items, after_block(block), line);
  }

  // The form of `once_iterator`. All its blocks share the key `dynamic`.

  static bool is_generated(const char* block, const GeneratedTypes* types) noexcept {
    return types != nullptr && is_one_of(*types, text_of(type_of_block(block)));
  }

  /// Returns the next block of the body, or null.
  static const char* next_block(const char* block) noexcept {
    return BlockRef(NodeBytes{block}).next_block().first_byte();
  }

  static const char* next_of_type(const char* block) noexcept {
    const char* next = next_block(block);
    while (next != nullptr && !same_type(block, next)) next = next_block(next);
    return next;
  }

  /// Writes `first`, and all later blocks that are of `types`.
  TFPP_NOINLINE char* put_generators(char* out, const char* first, const GeneratedTypes& types,
                                     std::size_t line) const noexcept {
    const std::size_t inner = line + indent_;
    if (inner + 3 * indent_ > longest_line) return nullptr;
    out = put_word(put_key(out, "dynamic"), "{");
    std::uint64_t seen_types = 0;
    for (const char* block = first; block != nullptr; block = next_block(block)) {
      if (!is_generated(block, &types) || is_repeated(first, block, seen_types)) continue;
      out = put_key(put_line(out, inner), text_of(type_of_block(block)));
      out = put_generators_of_type(out, block, inner);
      if (out == nullptr) return nullptr;
      *out++ = ',';
    }
    return close(out, '}', false, line);
  }

  char* put_generators_of_type(char* out, const char* first, std::size_t line) const noexcept {
    if (next_of_type(first) == nullptr) return put_generator(out, first, line);
    *out++ = '[';
    for (const char* block = first; block != nullptr; block = next_of_type(block), *out++ = ',') {
      out = put_generator(put_line(out, line + indent_), block, line + indent_);
      if (out == nullptr) return nullptr;
    }
    return close(out, ']', false, line);
  }

  char* put_generator(char* out, const char* block, std::size_t line) const noexcept {
    static_assert(once_iterator == "tfpp_once");
    const std::size_t inner = line + indent_;
    out = put_key(put_line(put_word(out, "{"), inner), "for_each");
    out = put_word(put_line(put_word(out, "["), inner + indent_), "0");
    out = put_key(put_line(put_word(put_line(out, inner), "],"), inner), "iterator");
    out = put_key(put_line(put_word(out, "\"tfpp_once\","), inner), "content");
    out = put_body(out, block + read_head(block).items, after_block(block), inner);
    return out == nullptr ? nullptr : put_word(put_line(out, line), "}");
  }

  // Tokens.

  static bool is_plain_key(Node key, unsigned needs) noexcept {
    return (key.flags & needs) == 0 && key.size <= longest_key;
  }

  TFPP_ALWAYS_INLINE char* put_key(char* out, std::string_view name) const noexcept {
    *out++ = '"';
    text::copy_text(out, name.data(), name.size());
    out += name.size();
    std::memcpy(out, "\": ", 4);
    return out + colon_;
  }

  TFPP_ALWAYS_INLINE static char* put_line(char* out, std::size_t line) noexcept {
    std::memcpy(out, "\n                               ", longest_line);
    return out + line;
  }

  /// Writes a closing bracket in place of the last comma.
  static char* close(char* out, char bracket, bool is_empty, std::size_t line) noexcept {
    if (!is_empty) out = put_line(out - 1, line);
    *out = bracket;
    return out + 1;
  }

  /// Copies 16 bytes at a time, which is safe because tapes are padded.
  TFPP_ALWAYS_INLINE static char* put_characters(char* out, const char* value, Node node) noexcept {
    const char* characters = value + sizeof node;
    std::memcpy(out, characters, text::scan_padding);
    for (std::size_t at = text::scan_padding; at < node.size; at += text::scan_padding)
      std::memcpy(out + at, characters + at, text::scan_padding);
    return out + node.size;
  }

  TFPP_ALWAYS_INLINE static char* put_quoted(char* out, const char* value, Node node) noexcept {
    *out++ = '"';
    out = put_characters(out, value, node);
    *out = '"';
    return out + 1;
  }

  template <std::size_t N>
  static char* put_word(char* out, const char (&word)[N]) noexcept {
    std::memcpy(out, word, N - 1);
    return out + N - 1;
  }

  const TextForms& forms_;
  std::ptrdiff_t ahead_;
  std::size_t indent_;
  /// The length of the closing quote and the colon of a key.
  std::size_t colon_;
};

}  // namespace tfpp::detail
