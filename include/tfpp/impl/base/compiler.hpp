// SPDX-License-Identifier: BSL-1.0
#pragma once

// Every builtin, attribute and extension of g++ and clang that tfpp uses stands here.

#if __cplusplus < 202302L || (!defined(__clang__) && __GNUC__ < 16)
#error "tfpp needs C++23: compile with -std=c++23, and with g++ 16, clang 22 or newer"
// A missing file stops the compiler, which would otherwise print hundreds of errors.
#include <tfpp cannot be compiled; see the error above>
#endif

#include <cstdint>

// Warnings.

#define TFPP_PRAGMA(text) _Pragma(#text)
#define TFPP_SAVE_WARNINGS TFPP_PRAGMA(GCC diagnostic push)
#define TFPP_RESTORE_WARNINGS TFPP_PRAGMA(GCC diagnostic pop)
#define TFPP_IGNORE_WARNING(name) TFPP_PRAGMA(GCC diagnostic ignored name)
#ifndef __clang__
#define TFPP_IGNORE_DANGLING_REFERENCES TFPP_IGNORE_WARNING("-Wdangling-reference")
#else
#define TFPP_IGNORE_DANGLING_REFERENCES
#endif

// Attributes.

#define TFPP_NOINLINE [[gnu::noinline]]
#define TFPP_COLD [[gnu::cold]]
#define TFPP_FLATTEN [[gnu::flatten]]
#define TFPP_USED [[gnu::used]]
/// Lets a program link a definition twice.
#define TFPP_WEAK [[gnu::weak]]
#define TFPP_INLINE_EVEN_UNOPTIMIZED [[gnu::always_inline]]
/// Starts the declaration of a function whose call is an error with this message.
#define TFPP_UNAVAILABLE(message) __attribute__((unavailable(message)))
/// Starts the definition of a function that runs before `main` and the constructors of global
/// variables.
#define TFPP_AT_START(name) [[gnu::constructor(101)]] static void name()
/// The signature of the enclosing function, with its template arguments.
#define TFPP_SIGNATURE __PRETTY_FUNCTION__
/// Names a function of `<cmath>`, which is slow to compile.
#define TFPP_MATH(name) __builtin_##name
/// Tests a type without instantiating `std::is_same_v` or its like.
#define TFPP_IS(trait, ...) __is_##trait(__VA_ARGS__)
/// Keeps the optimizer from knowing the value of a variable.
#define TFPP_HIDE_VALUE(variable) __asm__("" : "+r"(variable))
/// Keeps the last store into a variable, which clang drops at the end of its life even if it is
/// volatile.
#define TFPP_KEEP_STORE(variable) __asm__ volatile("" : : "m"(variable))

/// Marks a function of a hot path that the optimizer must inline. Without optimization, inlining
/// would only slow down the compiler.
#ifdef __OPTIMIZE__
#define TFPP_ALWAYS_INLINE TFPP_INLINE_EVEN_UNOPTIMIZED
#else
#define TFPP_ALWAYS_INLINE
#endif

/// Mark small members of a template. Without optimization, their code is less work for the compiler
/// than a function for each type. With it, the second kind stays out of its hot callers.
#ifdef __OPTIMIZE__
#define TFPP_ACCESSOR
#define TFPP_RARE_STEP TFPP_NOINLINE
#else
#define TFPP_ACCESSOR TFPP_INLINE_EVEN_UNOPTIMIZED
#define TFPP_RARE_STEP TFPP_INLINE_EVEN_UNOPTIMIZED
#endif

#ifndef _WIN32
/// Marks what the shared libraries of a program should have once, whatever their visibility.
#define TFPP_VISIBLE [[gnu::visibility("default")]]
/// Marks a function that initializes a static variable at run time. A version script for `tfpp::*`
/// hides such a variable but not its guard, and a second library would then never initialize it.
#define TFPP_HIDDEN [[gnu::visibility("hidden")]]
#else
#define TFPP_VISIBLE
#define TFPP_HIDDEN
#endif

#ifdef __clang__
/// Marks a parameter, or `*this`, that the return value refers to. Clang warns if the result
/// outlives it. Do not mark a result that can outlive the object, because the object is a handle
/// or shares its data with its copies.
#define TFPP_LIFETIMEBOUND [[clang::lifetimebound]]
/// Declares a member that cannot be called, not even for a type trait, and puts `remedy` on the
/// first line of the error. Clang prints nothing about a deleted function there, and the traits of
/// g++ take an unavailable function for a valid one.
#define TFPP_MISTAKE(remedy, ...) \
  template <class = void>         \
  TFPP_UNAVAILABLE(remedy)        \
  __VA_ARGS__
/// Like `TFPP_MISTAKE`, for a declaration that deduces a type `T` with this `constraint`.
#define TFPP_MISTAKE_FOR(constraint, remedy, ...) \
  template <constraint T>                         \
  TFPP_UNAVAILABLE(remedy)                        \
  __VA_ARGS__
/// These enclose a declaration as `TFPP_MISTAKE` does, without g++'s notes about the macro.
#define TFPP_REMEDY(text) TFPP_UNAVAILABLE(text)
#define TFPP_REFUSED
/// Replaces `TFPP_REMEDY` on the overload that takes every wrong call of a setter. Unlike
/// `unavailable`, this attribute stops clang before it complains about the ellipsis.
#define TFPP_USAGE(text)              \
  TFPP_SAVE_WARNINGS                  \
  TFPP_IGNORE_WARNING("-Wgcc-compat") \
  __attribute__((diagnose_if(true, text, "error"))) TFPP_RESTORE_WARNINGS
/// Whether the error for a deleted function shows its template arguments.
#define TFPP_SHOWS_DELETED false
#else
#define TFPP_SHOWS_DELETED true
#define TFPP_LIFETIMEBOUND
#define TFPP_MISTAKE(remedy, ...)                                    \
  template <::tfpp::detail::Remedy = ::tfpp::detail::Remedy{remedy}> \
  __VA_ARGS__ = delete
#define TFPP_MISTAKE_FOR(constraint, remedy, ...)                                  \
  template <constraint T, ::tfpp::detail::Remedy = ::tfpp::detail::Remedy{remedy}> \
  __VA_ARGS__ = delete
#define TFPP_REMEDY(text) template <::tfpp::detail::Remedy = ::tfpp::detail::Remedy{text}>
#define TFPP_REFUSED = delete
#define TFPP_USAGE TFPP_REMEDY
#endif

/// Whether a `consteval` call in a member's default initializer is evaluated again at each use.
#ifdef __clang__
#define TFPP_REEVALUATES_INITIALIZERS true
#else
#define TFPP_REEVALUATES_INITIALIZERS false
#endif

/// Like `TFPP_USED`, but `--gc-sections` keeps the variable too. Old linkers make g++ warn of it.
#ifdef __ELF__
#define TFPP_RETAINED [[gnu::used, gnu::retain]]
#else
#define TFPP_RETAINED TFPP_USED
#endif

/// Declares a function of Windows. Every compiler for that system has these words.
#define TFPP_WIN32(...) __declspec(dllimport) __VA_ARGS__ __stdcall

// Code that uses vectors also has a loop over single bytes.
#ifdef __SSE2__
#define TFPP_HAS_VECTORS
#define TFPP_VECTOR16 [[gnu::vector_size(16)]]
#define TFPP_TOP_BITS(chars) __builtin_ia32_pmovmskb128(chars)
#endif

namespace tfpp::detail {

/// A sentence as a template argument, which g++ prints with the name of a function.
struct Remedy {
  char text[208];
};

// These spare the header <atomic>. In order, they:
// - count a new owner; count one less, and return the count before; set bits; read; write;
// - store a sum or a product unless it overflows, and return whether it does;
// - return how far the stack has grown, even if a sanitizer keeps variables elsewhere.

#define TFPP_ATOMIC_ADD(count, more) __atomic_add_fetch(&(count), more, __ATOMIC_RELAXED)
#define TFPP_ATOMIC_TAKE(count, less) __atomic_fetch_sub(&(count), less, __ATOMIC_ACQ_REL)
#define TFPP_ATOMIC_OR(flags, bits) __atomic_or_fetch(&(flags), bits, __ATOMIC_RELAXED)
#define TFPP_ATOMIC_SWAP(variable, value) __atomic_exchange_n(&(variable), value, __ATOMIC_RELAXED)
#define TFPP_ATOMIC_LOAD(variable) __atomic_load_n(&(variable), __ATOMIC_ACQUIRE)
#define TFPP_ATOMIC_STORE(variable, value) __atomic_store_n(&(variable), value, __ATOMIC_RELEASE)
#define TFPP_ADD_OVERFLOWS(a, b, result) __builtin_add_overflow(a, b, &(result))
#define TFPP_MULTIPLY_OVERFLOWS(a, b, result) __builtin_mul_overflow(a, b, &(result))

inline std::uintptr_t stack_position() noexcept {
  return reinterpret_cast<std::uintptr_t>(__builtin_frame_address(0));
}

/// Asks the processor to load `Lines` cache lines, starting `offset` bytes from `base`. The memory
/// need not exist. A large document does not fit the cache, so waiting for memory is a major cost.
///
/// g++ drops calls to a function that does nothing but prefetch, so force its inlining.
template <unsigned Lines = 1>
TFPP_ALWAYS_INLINE inline void prefetch(const void* base, std::intptr_t offset = 0) noexcept {
  const std::uintptr_t first =
      reinterpret_cast<std::uintptr_t>(base) + static_cast<std::uintptr_t>(offset);
#pragma GCC unroll 32
  for (std::uintptr_t line = 0; line < Lines; ++line)
    __builtin_prefetch(reinterpret_cast<const void*>(first + 64 * line));  // NOLINT(performance-*)
}

}  // namespace tfpp::detail
