// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/load/schema/schemas.hpp>
#include <tfpp/error.hpp>
#include <tfpp/grammar.hpp>
#include <tfpp/impl/base/compiler.hpp>
#include <tfpp/impl/base/printable.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/document/typed/placement.hpp>

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

/// The rule that turns schema names into C++ names; see docs/typed-classes.md.
namespace tfpp::detail::cpp {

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
    "as attr known_type ref splat untyped view tfpp_advice tfpp_as tfpp_braces tfpp_nulls "
    "tfpp_required tfpp_source tfpp_splats tfpp_type tfpp_usage tfpp_where Base Lazy Reference "
    "Required";

using NameSet = std::set<std::string, std::less<>>;

inline NameSet words_of(std::string_view words) {
  NameSet out;
  while (!words.empty()) out.emplace(grammar::take_word(words));
  return out;
}

/// Returns whether `name` cannot be declared in any scope.
TFPP_HIDDEN inline bool is_reserved(std::string_view name) {
  static const NameSet reserved = words_of(joined({keywords, " ", macros, " ", own_namespaces}));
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
        is_also_reserved || is_reserved(name) || grammar::has_word(reserved_, name);
    std::string out = needs_underscore ? name + '_' : name;
    if (used_.insert(out).second) return out;
    std::size_t& number = numbers_.try_emplace(name, 2).first->second;
    do {
      out = name + '_' + std::to_string(number++);
    } while (!used_.insert(out).second);
    return out;
  }

  [[nodiscard]] bool has(std::string_view name) const { return used_.contains(name); }

 private:
  std::string_view reserved_;
  NameSet used_{};
  /// The next number to try for each name that was claimed more than once.
  std::map<std::string, std::size_t> numbers_{};
};

/// @throws Error unless `scope` can be the name of a namespace, such as `infra` or `acme::infra`.
inline void check_namespace(std::string_view scope) {
  for (std::string_view rest = scope;; rest.remove_prefix(rest.find("::") + 2)) {
    const std::string_view name = rest.substr(0, rest.find("::"));
    if (!text::is_identifier(name) || name.find('-') != std::string_view::npos || name == "std" ||
        grammar::has_word(keywords, name))
      fail({"\"", text::printable(scope),
            "\" cannot be the name of a C++ namespace; use a name such as ",
            NameScope().claim(snake_case(scope))});
    if (name.size() == rest.size()) return;
  }
}

/// Returns the namespace and folder of a provider's classes.
inline std::string provider_package(const ProviderSchema& provider) {
  return NameScope("common providers").claim(snake_case(provider.name()));
}

/// Returns `s3_bucket` for `aws_s3_bucket`, and `http` for `http`.
inline std::string_view without_prefix(std::string_view type) {
  return type.substr(type.find('_') + 1);
}

/// The names of one class or function of a provider.
struct ClassName {
  SchemaItem item{};
  std::string stem{};  ///< `s3_bucket`
  std::string name{};  ///< `S3Bucket`
};

/// Names everything of one kind that a provider offers.
inline std::vector<ClassName> class_names(const ProviderSchema& provider, SchemaKind kind) {
  const bool is_function = kind == SchemaKind::function;
  NameScope scope(kind == SchemaKind::resource ? "functions provider Provider" : "generated");
  std::vector<ClassName> out;
  for (const SchemaItem item : provider.all(kind)) {
    const std::string_view words = is_function ? item.name() : without_prefix(item.name());
    const std::string stem = scope.claim(snake_case(words));
    out.push_back({item, stem, is_function ? stem : scope.claim(pascal_case(words))});
  }
  return out;
}

/// Returns the member name for each attribute of an object.
/// @param row the grammar row of a top-level block, or null
inline std::vector<std::string> member_names(SchemaType object, const grammar::BlockType* row) {
  std::vector<std::string> out(object.attributes().size());
  NameScope scope(own_members);
  // If `a-b` and `a_b` both exist, the one that is already a C++ name keeps it.
  for (const bool is_unchanged : {true, false}) {
    auto member = out.begin();
    for (const SchemaItem item : object.attributes()) {
      std::string& own = *member++;
      if (!own.empty()) continue;
      const std::string name = snake_case(item.name());
      if ((name == item.name()) == is_unchanged)
        own = scope.claim(name, row != nullptr && is_meta_name(*row, name));
    }
  }
  return out;
}

/// Returns the names of a member's functions. Unlike a designator or a constant, a function may
/// share its name with the struct `names`.
inline std::vector<std::string> function_names(const std::string& member) {
  if (member == "names_") return {"names", member};
  return {member};
}

/// Returns whether a reference to a resource cannot name the attribute of this member.
inline bool needs_lookup(std::string_view attribute, std::string_view member) {
  return !text::is_identifier(attribute) || member == "count_";
}

/// Returns the type inside all levels of lists, sets and maps.
inline SchemaType innermost(SchemaType type) {
  return type.is_collection() ? innermost(type.element()) : type;
}

/// Returns the name of the getter for an attribute, such as `id`. Returns an empty string if the
/// object has no such attribute, or if its getter would write a call of `lookup`.
inline std::string getter_name(SchemaType object, const grammar::BlockType* row,
                               std::string_view attribute) {
  const std::vector<std::string> names = member_names(object, row);
  auto name = names.begin();
  for (const SchemaItem item : object.attributes()) {
    if (item.name() == attribute)
      return needs_lookup(attribute, *name) ? "" : function_names(*name).front();
    ++name;
  }
  return {};
}

/// Returns whether `text` starts with a bidirectional control, which compilers warn about.
inline bool starts_with_direction_mark(std::string_view text) {
  const std::string_view point = text.substr(0, 3);
  return (point > "\xE2\x80\xA9" && point < "\xE2\x80\xAF") ||
         (point > "\xE2\x81\xA5" && point < "\xE2\x81\xAA");
}

inline std::string string_literal(std::string_view text, bool keeps_unicode = false) {
  std::string out = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '\n' || c == '\t') {
      out += c == '\n' ? "\\n" : "\\t";
    } else if (byte < ' ' || (byte > '~' && !keeps_unicode)) {
      out += '\\';
      for (const int shift : {6, 3, 0}) out += static_cast<char>('0' + (byte >> shift & 7));
    } else {
      if (c == '"' || c == '\\' || (c == '?' && out.back() == '?')) out += '\\';
      out += c;
    }
  }
  return out + '"';
}

}  // namespace tfpp::detail::cpp
