// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/document/model/block_node.hpp>
#include <tfpp/impl/document/tape/item_encoder.hpp>
#include <tfpp/impl/document/tape/sorted_members.hpp>
#include <tfpp/impl/document/tape/value_comments.hpp>
#include <tfpp/impl/language/hcl/text.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace tfpp::detail {

/// Appends the name of an argument, or a key that is a string, to the path of a comment.
inline void append_to_path(std::string& path, std::string_view key, bool is_expression = false) {
  if (!is_expression && text::is_identifier(key)) {
    path.append(path.empty() ? "" : ".").append(key);
    return;
  }
  text::ShortText quoted;
  if (!is_expression) text::append_quoted(quoted, key);
  path += '[';
  for (const char c : is_expression ? key : quoted.view()) {
    const bool is_space = c == ' ' || c == '\n' || c == '\r';
    path.append(!is_space ? std::string_view(&c, 1) : path.back() == ':' ? "\\u0020" : " ");
  }
  path += ']';
}
inline void append_to_path(std::string& path, ValueRef key) {
  const std::string_view name = marked_name(key);
  name.empty() ? append_to_path(path, key.text(), key.is_expression()) : append_to_path(path, name);
}

/// Appends the value of a `"//"` member as a comment of its block, for `JsonComments`.
inline void append_json_comment(Tape& out, ValueRef value) {
  if (!value.is_text()) return append_comment(out, value, CommentOrigin::json);
  append_comment(out, value.text(), Attachment::block, {CommentOrigin::json});
}

/// Returns what would be the path in a line `path: text`. It is empty for any other line.
inline std::string_view path_in(std::string_view line) noexcept {
  const std::size_t end = line.find(": ");
  return line.substr(0, end == std::string_view::npos ? 0 : end);
}

/// Returns the name that a path starts with. It is empty if that name is quoted.
inline std::string_view first_name_of(std::string_view path) noexcept {
  return path.substr(0, path.find_first_of(".["));
}

/// Counts the elements, members and closing brackets in `value`, at any depth.
inline std::size_t positions_in(ValueRef value) noexcept {
  if (!value.is_compound()) return 0;
  std::size_t count = 1;
  for (const ValueRef element : value.elements()) count += 1 + positions_in(element);
  for (const MemberRef member : value.members()) count += 1 + positions_in(member.value);
  return count;
}

/// A place for comments in an argument.
struct CommentSlot {
  ValueRef item;
  CommentPlace place;
  /// See `CommentRef::elements_before`.
  std::size_t position;
  /// Such as `readers[1]`. It has no line break, and no space after a colon.
  std::string_view path;
  /// Whether the slot is above or after the whole argument.
  bool is_outside = false;

  [[nodiscard]] bool ends_line() const noexcept {
    return place == CommentPlace::after || place == CommentPlace::opening;
  }
  [[nodiscard]] Attachment attachment() const noexcept {
    if (is_outside) return ends_line() ? Attachment::previous_argument : Attachment::next_argument;
    return ends_line() ? Attachment::after_element : Attachment::above_element;
  }
  /// Returns whether a comment that is stored after the argument is in this slot or an earlier one.
  [[nodiscard]] bool reaches(Attachment other, std::size_t elements_before) const noexcept {
    if (is_outside) return ends_line();
    if (other == Attachment::previous_argument) return false;
    return elements_before < position ||
           (elements_before == position && (!ends_line() || other == Attachment::after_element));
  }
};

/// Lists the slots of an argument in the order of its text.
class CommentSlots {
 public:
  using Visitor = FunctionRef<void(const CommentSlot&)>;

  /// @param sorts whether the members of objects are written in the order of their keys
  static void for_each(ArgumentRef argument, Visitor visit, bool sorts = false) {
    CommentSlots walk(visit, sorts);
    append_to_path(walk.path_, argument.name());
    walk.pass(argument.value(), /*is_part=*/false);
  }

 private:
  CommentSlots(Visitor visit, bool sorts) : visit_(visit), sorts_(sorts) {}

  void pass(ValueRef item, bool is_part) {
    visit_({item, CommentPlace::above, position_, path_, !is_part});
    if (is_part) ++position_;
    if (item.is_compound()) {
      visit_({item, CommentPlace::opening, position_, path_});
      pass_parts(item);
      visit_({item, CommentPlace::closing, position_, path_});
      ++position_;
    }
    visit_({item, CommentPlace::after, position_, path_, !is_part});
  }

  void pass_parts(ValueRef compound) {
    const std::size_t size = path_.size();
    std::size_t index = 0;
    for (const ValueRef element : compound.elements()) {
      path_.append("[").append(std::to_string(index++)) += ']';
      pass(element, /*is_part=*/true);
      path_.resize(size);
    }
    for (const MemberRef member : members_in_order(compound, sorts_)) {
      append_to_path(path_, member.key);
      pass(member.value, /*is_part=*/true);
      path_.resize(size);
    }
  }

  Visitor visit_;
  bool sorts_;
  std::size_t position_ = 0;
  std::string path_{};
};

}  // namespace tfpp::detail
