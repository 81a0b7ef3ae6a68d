// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/body.hpp>
#include <tfpp/edit/marked_keys.hpp>
#include <tfpp/view/block_view.hpp>
#include <tfpp/view/path.hpp>

#include <cstddef>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

/// Defines `set_in`, which changes a value nested inside an argument.
namespace tfpp {
inline namespace v1 {

namespace detail {

/// Copies a value and replaces the part that a path selects.
class MemberSetter {
 public:
  MemberSetter(std::string_view path, const std::vector<PathStep>& steps, const ValueView& value)
      : path_(path), steps_(steps), value_(value) {}

  /// Returns the updated copy of `before`, the value selected by the first `depth` steps.
  /// @throws Error if the remaining steps cannot be followed.
  [[nodiscard]] Value apply(const ValueReader& before, std::size_t depth) const {
    const PathStep& step = steps_[depth];
    return step.is_index ? Value(with_element(before, depth)) : with_member(before, depth);
  }

 private:
  [[nodiscard]] Value with_member(const ValueReader& before, std::size_t depth) const {
    const bool was_marked_empty = is_marked_empty(before);
    if (!before.is_null() && !before.is_object() && !was_marked_empty)
      fail_kind("an object", before);
    Object object = before.is_object() ? Object(before) : Object();
    const std::string& name = steps_[depth].name;
    const ObjectMember member = find_member(before, name);
    if (is_last(depth)) {
      set_named(object, name, value_);
    } else if (member.value || !value_.is_absent()) {
      set_named(object, name, apply(member.value, depth + 1));
    }
    const bool loses_mark = member.key.is_expr() && is_last(depth) && value_.is_absent();
    return was_marked_empty || loses_mark ? with_mark(object) : Value(object);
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

  [[nodiscard]] bool is_last(std::size_t depth) const noexcept {
    return depth + 1 == steps_.size();
  }

  [[noreturn]] void fail_kind(std::string_view expected, const ValueReader& found) const {
    fail({"cannot set ", path_, ": expected ", expected, " along the path, but found ",
          found ? name_of(found.kind()) : "nothing"});
  }

  std::string_view path_;
  const std::vector<PathStep>& steps_;
  const ValueView& value_;
};

/// Returns the new value of the argument that `path` starts with.
inline Value with_value_at(const BodyStore& body, std::string_view path,
                           const std::vector<PathStep>& steps, const ValueView& value) {
  const std::string& name = steps.front().name;
  const ValueReader before = body.get(name);
  if (!before && !body.blocks(name).empty()) {
    fail({"cannot set ", path, ": ", name, " is a nested block; change it with edit_blocks(\"",
          name, "\", [](Body& body) { ... })"});
  }
  return MemberSetter(path, steps, value).apply(before, 1);
}

}  // namespace detail

/// Sets one object member or list element inside an argument and keeps the rest. Missing objects
/// along the path are created. An empty optional removes the member or element. Takes time linear
/// in the size of the argument.
///
///     r.set_in("tags.Name", "web");      // "tags": {"Name": "web"}
///     r.set_in("tags[\"a.b\"]", 1);      // "tags": {"Name": "web", "a.b": 1}
///     r.set_in("rule[0].ports", List{80});
///
/// @throws Error if the path is malformed, or leads through an expression, a nested block or a
///   missing list element.
template <class Derived>
template <detail::Included>
Derived& FluentBody<Derived>::set_in(std::string_view path, const ValueView& value) {
  const std::vector<detail::PathStep> steps = detail::PathReader(path).read();
  if (steps.empty() || steps.front().is_index) {
    detail::fail({"\"", path,
                  "\" does not begin with the name of an argument; write a path such as "
                  "tags.Name"});
  }
  const Name name(steps.front().name);
  if (steps.size() == 1) return static_cast<Derived&>(self().set(name, value, detail::no_location));
  if (value.is_absent() && !BodyStore::get(steps.front().name)) return self();
  BodyStore::set(name, detail::with_value_at(*this, path, steps, value));
  return self();
}

}  // namespace v1
}  // namespace tfpp
