// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/document/view/path.hpp>
#include <tfpp/impl/features/edit/marked_keys.hpp>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace tfpp::detail {

/// Copies a value and replaces the part that a path selects.
class MemberSetter {
 public:
  /// @param steps the end of `path`, from the name of the argument on
  MemberSetter(std::string_view path, const std::vector<PathStep>& steps, const ValueView& value)
      : path_(path), steps_(steps), value_(value) {}

  /// Returns the updated copy of `before`, the value selected by the first `depth` steps.
  /// @throws Error if the remaining steps cannot be followed.
  [[nodiscard]] Value apply(const ValueReader& before, std::size_t depth) const {
    const PathStep& step = steps_[depth];
    if (step.is_position) return with_member_at(before, depth);
    return step.is_index ? Value(with_element(before, depth)) : with_member(before, depth);
  }

  /// Returns the part of the argument's `value` that the path selects. It is absent if it is new.
  [[nodiscard]] ValueReader selected_in(ValueReader value) const {
    for (std::size_t depth = 1; depth < steps_.size() && value.exists(); ++depth) {
      const PathStep& step = steps_[depth];
      if (step.is_position) {
        value = value.members()[step.index].value;
      } else {
        value = step.is_index ? if_literal(value)[step.index] : find_member(value, step.name).value;
      }
    }
    return value;
  }

 private:
  [[nodiscard]] Value with_member(const ValueReader& before, std::size_t depth) const {
    const bool was_marked_empty = is_marked_empty(before);
    const std::string& name = steps_[depth].name;
    reject_dotted_key(before, depth);
    if (steps_[depth].may_be_index && !takes_number_as_key(before, depth)) {
      fail({"cannot set ", path_, ": .", name,
            " could be an index or a key; write an index into a "
            "list as [0], and a key as [\"",
            name, "\"]"});
    }
    if (!before.is_null() && !before.is_object() && !was_marked_empty)
      fail_kind("an object", before);
    Object object = before.is_object() ? Object(before) : Object();
    const ObjectMember member = find_member(before, name);
    if (is_last(depth)) {
      set_named(object, name, value_);
    } else if (member.value.exists() || !value_.is_absent()) {
      set_named(object, name, apply(member.value, depth + 1));
    }
    const bool loses_mark = member.key.is_expr() && is_last(depth) && value_.is_absent();
    return was_marked_empty || loses_mark ? with_mark(object) : Value(object);
  }

  /// Throws if the path would create nested objects, although it spells a key that `object` has.
  void reject_dotted_key(const ValueReader& object, std::size_t depth) const {
    const auto has_key = [&](std::string_view key) {
      return find_member(object, key).key.exists();
    };
    if (with_dotted_key(steps_, depth, has_key).empty() || has_key(steps_[depth].name)) return;
    // The whole path may lead through nested blocks first.
    const std::vector<PathStep> all = read_path(path_);
    fail({"cannot set ", path_, ": the object has no member ", steps_[depth].name,
          ", but it has a key with dots; write that key in brackets, as in ",
          with_dotted_key(all, all.size() - (steps_.size() - depth), has_key)});
  }

  /// Edits the tape, because `Object::set` would simplify a computed key.
  [[nodiscard]] Value with_member_at(const ValueReader& before, std::size_t depth) const {
    Tape tape;
    TapeBuilder builder(tape);
    const std::size_t at = builder.open_like(node_of(before));
    std::size_t position = 0;
    for (const ObjectMember& member : before.members()) {
      const bool is_selected = position++ == steps_[depth].index;
      if (is_selected && is_last(depth) && value_.is_absent()) continue;
      const Value value = !is_selected     ? member.value.to_value()
                          : is_last(depth) ? Value(value_)
                                           : apply(member.value, depth + 1);
      tape.append(node_of(member.key));
      tape.append(node_of(value));
    }
    return Stored{builder.close_value(at)};
  }

  [[nodiscard]] List<> with_element(const ValueReader& before, std::size_t depth) const {
    if (!before.is_list()) fail_kind("a list", before);
    const std::size_t index = steps_[depth].index;
    if (index >= before.size()) {
      fail({"cannot set ", path_, ": the list has no element [", std::to_string(index), "]"});
    }
    List<> list;
    std::size_t at = 0;
    for (const ValueReader element : before) {
      if (at++ != index) {
        list.add(element);
      } else if (!is_last(depth)) {
        list.add(apply(element, depth + 1));
      } else if (!value_.is_absent()) {
        list.add(value_);
      }
    }
    return list;
  }

  /// An object with only names as keys may be a single block, which `disk.0.size` means to enter.
  [[nodiscard]] bool takes_number_as_key(const ValueReader& before, std::size_t depth) const {
    if (is_marked_empty(before)) return true;
    for (const ObjectMember& member : if_literal(before).members())
      if (!text::is_identifier(member.name) && member.name != comment_property) return true;
    return before.is_object() && (before.empty() || is_last(depth));
  }

  [[nodiscard]] bool is_last(std::size_t depth) const noexcept {
    return depth + 1 == steps_.size();
  }

  [[noreturn]] void fail_kind(std::string_view expected, const ValueReader& found) const {
    fail({"cannot set ", path_, ": expected ", expected, " along the path, but found ",
          found.exists() ? name_of(found.kind()) : "nothing"});
  }

  std::string_view path_;
  const std::vector<PathStep>& steps_;
  const ValueView& value_;
};

}  // namespace tfpp::detail
