// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/compiler.hpp>

#include <cstddef>
#include <cstdint>

#if defined(__linux__) || defined(__APPLE__)
#include <pthread.h>
#endif

namespace tfpp::detail {

inline std::size_t stack_used_since(std::uintptr_t start) noexcept {
  const std::uintptr_t now = stack_position();
  return now < start ? start - now : now - start;
}

/// Returns the lowest address of this thread's stack, or 0 if it is not known.
inline std::uintptr_t find_stack_end() noexcept {
#if defined(__linux__)
  ::pthread_attr_t attributes;
  void* end = nullptr;
  std::size_t size = 0;
  if (::pthread_getattr_np(::pthread_self(), &attributes) != 0) return 0;
  ::pthread_attr_getstack(&attributes, &end, &size);
  ::pthread_attr_destroy(&attributes);
  return reinterpret_cast<std::uintptr_t>(end);
#elif defined(__APPLE__)
  return reinterpret_cast<std::uintptr_t>(::pthread_get_stackaddr_np(::pthread_self())) -
         ::pthread_get_stacksize_np(::pthread_self());
#else
  return 0;
#endif
}

TFPP_HIDDEN inline std::uintptr_t stack_end() noexcept {
  thread_local const std::uintptr_t end = find_stack_end();
  return end;
}

/// Returns whether this thread's stack is known to have a megabyte left.
inline bool has_ample_stack() noexcept {
  return stack_end() != 0 && stack_position() > stack_end() + (std::size_t{1} << 20U);
}

/// The kilobytes that may be needed below a level of recursion, to convert the deepest value or to
/// parse the deepest expression.
enum class StackRoom : std::uint16_t { for_value = 96, for_parser = 288 };

/// Returns whether a recursion must stop at this depth. Ordinary depths never ask the system.
inline bool lacks_stack(std::size_t depth, StackRoom room) noexcept {
  constexpr std::size_t ordinary_depth = 16;
  if (depth < ordinary_depth) return false;
  return stack_position() - stack_end() < std::size_t{1024} * static_cast<std::size_t>(room);
}

}  // namespace tfpp::detail
