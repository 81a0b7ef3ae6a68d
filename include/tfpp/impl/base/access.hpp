// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

// NOLINTBEGIN(bugprone-macro-parentheses): a name takes none.
#define TFPP_FORWARD(member)                                                         \
  template <class T, class... A>                                                     \
  TFPP_ACCESSOR static constexpr auto member(T&& object, A&&... arguments)           \
      -> decltype(static_cast<T&&>(object).member(static_cast<A&&>(arguments)...)) { \
    return static_cast<T&&>(object).member(static_cast<A&&>(arguments)...);          \
  }
// NOLINTEND(bugprone-macro-parentheses)

namespace tfpp::detail {

/// Calls the private members of public classes, which name this struct as their friend.
/// `Access::origin(value)` is `value.origin()`, and the class documents that member.
struct Access {
  /// Calls a private constructor.
  template <class T, class... A>
  TFPP_ACCESSOR static constexpr T make(A&&... arguments) {
    return T(static_cast<A&&>(arguments)...);
  }

  /// Returns the function that emits a stored value of the class `T`; see `StoresNode`.
  template <class T>
  TFPP_ACCESSOR static constexpr auto emitter() noexcept -> decltype(&T::emit_stored) {
    return &T::emit_stored;
  }

  TFPP_FORWARD(add_mock)
  TFPP_FORWARD(all)
  TFPP_FORWARD(attach_to)
  TFPP_FORWARD(attribute)
  TFPP_FORWARD(block_type)
  TFPP_FORWARD(builds_expression)
  TFPP_FORWARD(combined)
  TFPP_FORWARD(conditions)
  TFPP_FORWARD(content)
  TFPP_FORWARD(deep_marks)
  TFPP_FORWARD(deeply_unmarked)
  TFPP_FORWARD(directory)
  TFPP_FORWARD(document)
  TFPP_FORWARD(edit)
  TFPP_FORWARD(edit_modules)
  TFPP_FORWARD(expect_variables)
  TFPP_FORWARD(for_each_argument)
  TFPP_FORWARD(has)
  TFPP_FORWARD(has_known_kind)
  TFPP_FORWARD(has_stopped_for_stack)
  TFPP_FORWARD(hash)
  TFPP_FORWARD(held)
  TFPP_FORWARD(inherit_error)
  TFPP_FORWARD(is_left_to_provider)
  TFPP_FORWARD(items)
  TFPP_FORWARD(json_content)
  TFPP_FORWARD(key)
  TFPP_FORWARD(known_content)
  TFPP_FORWARD(leave_to_provider)
  TFPP_FORWARD(left)
  TFPP_FORWARD(marks)
  TFPP_FORWARD(match)
  TFPP_FORWARD(misfit)
  TFPP_FORWARD(node)
  TFPP_FORWARD(opposite)
  TFPP_FORWARD(origin)
  TFPP_FORWARD(own_files)
  TFPP_FORWARD(owner)
  TFPP_FORWARD(parts)
  TFPP_FORWARD(pattern)
  TFPP_FORWARD(place)
  TFPP_FORWARD(present)
  TFPP_FORWARD(problem)
  TFPP_FORWARD(record)
  TFPP_FORWARD(rule)
  TFPP_FORWARD(run_with_scratch)
  TFPP_FORWARD(save)
  TFPP_FORWARD(selects)
  TFPP_FORWARD(send)
  TFPP_FORWARD(set_origin)
  TFPP_FORWARD(settings)
  TFPP_FORWARD(skips_modules)
  TFPP_FORWARD(stamp)
  TFPP_FORWARD(stop_for_stack)
  TFPP_FORWARD(store)
  TFPP_FORWARD(text_parts)
  TFPP_FORWARD(unmarked)
  TFPP_FORWARD(wanted)
  TFPP_FORWARD(with)
  TFPP_FORWARD(with_json_content)
  TFPP_FORWARD(with_marks)
  TFPP_FORWARD(with_open_kind)
  TFPP_FORWARD(with_text_parts)
};

}  // namespace tfpp::detail

#undef TFPP_FORWARD
