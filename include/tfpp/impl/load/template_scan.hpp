// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/text/escape.hpp>
#include <tfpp/impl/base/text/identifier.hpp>
#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace tfpp::detail {

/// Classifies a template without the parser, which most templates do not need.
class TemplateScan {
 public:
  enum class Kind : std::uint8_t {
    /// There are no markers.
    plain_text,
    /// All markers are escaped.
    escaped_text,
    /// One interpolation of a plain reference: `${aws_vpc.main.id}`.
    reference,
    /// Text and plain references, which may have indexes such as `[0]`.
    references,
    /// Anything else. It must be parsed.
    complex,
  };

  /// Returns the kind of `text`. Linear.
  /// @param is_one_line Whether `text` is known to have no carriage return.
  static Kind classify(std::string_view text, bool is_one_line) noexcept {
    if (text::byte_order_mark_length(text) != 0) return Kind::complex;
    const char* const end = text.data() + text.size();
    bool has_markers = false;
    bool is_live = false;
    // The start of the literal text after the last marker.
    const char* literal = text.data();
    for (const char* at = literal; (at = find_brace(at, end)) != nullptr; ++at) {
      const char sign = at == literal ? '\0' : at[-1];
      if (sign != '$' && sign != '%') continue;
      has_markers = true;
      if (at - literal >= 2 && at[-2] == sign) {
        literal = at + 1;
        continue;
      }
      if (sign == '%') return Kind::complex;
      const bool is_first = at == text.data() + 1;
      bool has_index = false;
      at = reference_end(at + 1, end, has_index);
      if (at == nullptr) return Kind::complex;
      if (is_first && at + 1 == end && !has_index) return Kind::reference;
      is_live = true;
      literal = at + 1;
    }
    if (!has_markers) return Kind::plain_text;
    if (!is_one_line && text.find('\r') != std::string_view::npos) return Kind::complex;
    return is_live ? Kind::references : Kind::escaped_text;
  }

  /// Quickly recognizes most templates of kind `reference`, with no false positives. The 16 bytes
  /// after `text` must be readable.
  static bool is_short_reference(std::string_view text) noexcept {
    if (text.size() < 4 || text[0] != '$' || text[1] != '{' || text.back() != '}') return false;
    const std::string_view name = text.substr(2, text.size() - 3);
    return text::is_short_dotted_name(name) && !is_keyword(name);
  }

  /// Returns whether the template consists of literal text and plain references that satisfy
  /// `test`. False is inconclusive.
  template <class Test>
  static bool all_references(std::string_view text, const Test& test) {
    if (text::byte_order_mark_length(text) != 0 || text.find('\r') != std::string_view::npos)
      return false;
    const char* const end = text.data() + text.size();
    for (const char* at = text.data(); (at = find_brace(at, end)) != nullptr;) {
      const std::string_view before(text.data(), static_cast<std::size_t>(at - text.data()));
      if (!before.ends_with('$') || before.ends_with("$$")) return false;
      const char* const name = at + 1;
      bool has_index = false;
      at = reference_end(name, end, has_index);
      if (at == nullptr || has_index ||
          !test(std::string_view(name, static_cast<std::size_t>(at - name))))
        return false;
    }
    return true;
  }

 private:
  static const char* find_brace(const char* at, const char* end) noexcept {
    return static_cast<const char*>(std::memchr(at, '{', static_cast<std::size_t>(end - at)));
  }

  /// For each byte: 2 if it can start a name, 1 if it can only continue one, otherwise 0.
  static constexpr auto name_bytes = [] {
    struct Table {
      std::uint8_t role[256];
    } table{};
    for (int c = 'a'; c <= 'z'; ++c) table.role[c] = table.role[c - 'a' + 'A'] = 2;
    for (int c = '0'; c <= '9'; ++c) table.role[c] = 1;
    table.role[int{'_'}] = 2;
    table.role[int{'-'}] = 1;
    return table;
  }();
  static std::uint8_t role(char c) noexcept {
    return name_bytes.role[static_cast<unsigned char>(c)];
  }

  /// Returns the closing brace after a reference of ASCII names that starts at `at`, or null. Each
  /// name may have an index of one digit.
  static const char* reference_end(const char* at, const char* end, bool& has_index) noexcept {
    for (const char* name = at; at != end && role(*at) == 2; name = ++at) {
      do {
        ++at;
      } while (at != end && role(*at) != 0);
      if (end - at > 2 && at[0] == '[' && at[1] >= '0' && at[1] <= '9' && at[2] == ']') {
        has_index = true;
        at += 3;
      }
      if (at == end) return nullptr;
      if (*at == '}') {
        const bool is_first = name[-1] == '{';
        return is_first && is_keyword({name, static_cast<std::size_t>(at - name)}) ? nullptr : at;
      }
      if (*at != '.') return nullptr;
    }
    return nullptr;
  }
  /// Returns whether the name is a literal rather than a reference.
  static bool is_keyword(std::string_view name) noexcept {
    return name == "true" || name == "false" || name == "null";
  }
};

}  // namespace tfpp::detail
