// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>

#include <cstddef>
#include <functional>
#include <set>
#include <string>
#include <string_view>

/// The rule that turns schema names into C++ names. docs/typed-classes.md states it for users.
namespace tfpp_generate {

inline constexpr std::string_view keywords =
    "alignas alignof and and_eq asm auto bitand bitor bool break case catch char char8_t char16_t "
    "char32_t class co_await co_return co_yield compl concept const const_cast consteval constexpr "
    "constinit continue contract_assert decltype default delete do double dynamic_cast else enum "
    "explicit export extern false float for friend goto if inline int long mutable namespace new "
    "noexcept not not_eq nullptr operator or or_eq private protected public register "
    "reinterpret_cast requires return short signed sizeof static static_assert static_cast struct "
    "switch template this thread_local throw true try typedef typeid typename typeof union "
    "unsigned "
    "using virtual void volatile wchar_t while xor xor_eq";

/// Macros of compilers, of the C library, of <windows.h> and of Qt.
inline constexpr std::string_view macros =
    "I alloca assert cdecl emit errno far foreach forever i386 interface linux major makedev max "
    "min "
    "minor mips near offsetof pascal setjmp signals slots small sparc stderr stdin stdout sun unix "
    "va_arg va_copy va_end va_start";

/// Namespaces that generated code names.
inline constexpr std::string_view own_namespaces = "names std tf tfpp";

/// Members that every generated class needs for itself.
inline constexpr std::string_view own_members =
    "as attr known_type ref splat untyped view tfpp_nulls tfpp_required tfpp_splats tfpp_type "
    "Base Lazy Reference Required";

using NameSet = std::set<std::string, std::less<>>;

inline NameSet words_of(std::string_view words) {
  NameSet out;
  while (!words.empty()) out.emplace(tfpp::grammar::take_word(words));
  return out;
}

/// Returns whether `name` cannot be declared in any scope.
inline bool is_reserved(std::string_view name) {
  static const NameSet reserved =
      words_of(tfpp::detail::joined({keywords, " ", macros, " ", own_namespaces}));
  return reserved.contains(name);
}

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_lower(char c) { return c >= 'a' && c <= 'z'; }
constexpr bool is_upper(char c) { return c >= 'A' && c <= 'Z'; }

/// Returns `instance_type` for `instance-type` and `instanceType`. The result starts with a letter,
/// and underscores appear only between words.
inline std::string snake_case(std::string_view name) {
  std::string out;
  bool starts_word = false;
  for (std::size_t i = 0; i < name.size(); ++i) {
    const char c = name[i];
    const bool is_separator = !is_lower(c) && !is_upper(c) && !is_digit(c);
    starts_word = starts_word || is_separator || (is_upper(c) && i != 0 && is_lower(name[i - 1]));
    if (is_separator) continue;
    if (starts_word && !out.empty()) out += '_';
    out += is_upper(c) ? static_cast<char>(c - 'A' + 'a') : c;
    starts_word = false;
  }
  return out.empty() || is_digit(out[0]) ? 'n' + out : out;
}

/// Returns `RootBlockDevice` for `root_block_device`.
inline std::string pascal_case(std::string_view name) {
  std::string out;
  bool starts_word = true;
  for (const char c : snake_case(name)) {
    if (c != '_') out += starts_word && is_lower(c) ? static_cast<char>(c - 'a' + 'A') : c;
    starts_word = c == '_';
  }
  return out;
}

/// Hands out the distinct names of one C++ scope.
class NameScope {
 public:
  /// @param reserved space-separated names that are reserved in this scope; must outlive it
  explicit NameScope(std::string_view reserved = {}) : reserved_(reserved) {}

  /// Returns `name`, with an underscore if it is reserved and a number if it is in use.
  std::string claim(const std::string& name, bool is_also_reserved = false) {
    const bool needs_underscore =
        is_also_reserved || is_reserved(name) || tfpp::grammar::has_word(reserved_, name);
    std::string out = needs_underscore ? name + '_' : name;
    for (int number = 2; !used_.insert(out).second; ++number)
      out = name + '_' + std::to_string(number);
    return out;
  }

 private:
  std::string_view reserved_;
  NameSet used_{};
};

}  // namespace tfpp_generate
