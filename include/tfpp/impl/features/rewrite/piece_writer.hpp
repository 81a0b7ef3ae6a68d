// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/write/json_writer.hpp>
#include <tfpp/impl/document/write/key_of_block.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Formats individual parts of a loaded document as compact JSON.
class PieceWriter {
 public:
  /// Returns an argument as `"name":value`.
  static std::string argument(ArgumentRef item) {
    return written([&](JsonWriter& out) { out.values().write_argument(item, true); });
  }

  static std::string value(ValueRef value, TextForm form) {
    return written([&](JsonWriter& out) { out.values().write_value(value, form); });
  }

  /// Returns an object member as `"key":value`.
  static std::string member(MemberRef member, TextForm form) {
    return written([&](JsonWriter& out) { out.values().write_member(member, true, form); });
  }

  static std::string quoted(std::string_view text) {
    return written([&](JsonWriter& out) { out.values().quote(text); });
  }

  static std::string comment_line(const CommentLines::Line& line) {
    return written([&](JsonWriter& out) { out.values().write_comment_line(line); });
  }

  /// Returns the value of a `"//"` with these lines.
  static std::string comment(const PlainArray<CommentLines::Line>& lines) {
    if (lines.size() == 1 && !(lines[0].value && lines[0].value.is_list()))
      return comment_line(lines[0]);
    return written([&](JsonWriter& out) {
      out.values().write_array(
          lines, [&](const CommentLines::Line& line) { out.values().write_comment_line(line); });
    });
  }

  /// Returns the body of a block.
  static std::string body(BlockRef block) {
    return written([&](JsonWriter& out) { out.write_one(block); });
  }

  /// Returns the body of a block for use as a list element.
  static std::string element(BlockRef block) {
    return written([&](JsonWriter& out) { out.write_element(block); });
  }

  /// Returns `"key":...` for blocks that share their type and first `level` labels. The key is
  /// `key_of_block(*first, level)`.
  static std::string blocks(const BlockRef* first, const BlockRef* end, std::size_t level) {
    return written([&](JsonWriter& out) { write_group(out, first, end, level); });
  }

 private:
  template <class F>
  static std::string written(const F& write) {
    StringOutput out(64);
    JsonWriter writer(out, {.layout = Layout::compact, .override_file = true});
    write(writer);
    return out.take();
  }

  static void write_group(JsonWriter& out, const BlockRef* first, const BlockRef* end,
                          std::size_t level) {
    JsonValueWriter& json = out.values();
    json.key(key_of_block(*first, level));
    if (level == first->label_count()) {
      if (end - first == 1) return out.write_one(*first);
      json.open('[');
      for (const BlockRef* block = first; block != end; ++block) {
        json.next(block == first);
        out.write_element(*block);
      }
      return json.close(']', true);
    }
    // A list preserves the order of blocks across different labels.
    const bool is_list = first->row().ordered && end - first > 1;
    json.open(is_list ? '[' : '{');
    for (const BlockRef* block = first; block != end;) {
      const BlockRef* const group = block;
      while (block != end && block->label(level) == group->label(level)) ++block;
      json.next(group == first);
      if (is_list) json.open('{');
      write_group(out, group, block, level + 1);
      if (is_list) json.close('}', true);
    }
    json.close(is_list ? ']' : '}', true);
  }
};

}  // namespace tfpp::detail
