// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/plain_array.hpp>
#include <tfpp/impl/base/utf8.hpp>
#include <tfpp/impl/language/diagnostic/secrets.hpp>

#include <cstddef>
#include <string_view>

/// Finds the secrets in JSON text.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The bytes [`begin`, `end`) of a file, which no message may quote.
struct SecretSpan {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Goes through the arguments and members of a file, and keeps those that are secret.
class SecretCollector {
 public:
  /// @param block The type of the top-level block.
  /// @param is_own Whether it is directly in that block.
  /// @param value The source of the value, unless that has members of its own.
  void add(std::string_view block, bool is_own, std::string_view name, std::string_view value,
           SecretSpan span);
  void add(SecretSpan span) { spans_.push_back(span); }
  void end_block();
  /// Returns the secrets in order. Each ends no earlier than the one before.
  [[nodiscard]] PlainArray<SecretSpan> spans() &&;

 private:
  PlainArray<SecretSpan> spans_{};
  /// The values of this variable or output, whose flags may follow them.
  PlainArray<SecretSpan> values_{};
  bool is_secret_ = false;
};

/// Follows the structure of JSON text without decoding it. Arrays can surround any level of a
/// block, so only objects count as levels.
class JsonSecrets {
 public:
  /// Returns false if the structure is broken. Linear.
  static bool find(std::string_view source, SecretCollector& found);

 private:
  JsonSecrets(std::string_view source, SecretCollector& found)
      : text_(source), at_(text::byte_order_mark_length(source)), found_(found) {}

  char peek() noexcept;
  bool take(char expected) noexcept;

  bool string() noexcept;

  bool value(std::size_t level, std::string_view block, std::size_t depth);

  bool member(std::size_t level, std::string_view block, std::size_t depth);

  /// Bounds the recursion. Deeper text counts as broken.
  static constexpr std::size_t deepest = 256;
  std::string_view text_;
  std::size_t at_;
  SecretCollector& found_;
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/diagnostic/json_secrets.ipp>
#endif
