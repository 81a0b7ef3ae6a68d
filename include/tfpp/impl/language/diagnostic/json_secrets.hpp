// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/base/utf8.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

/// Finds the defaults of sensitive and ephemeral variables in JSON text.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// The bytes [`begin`, `end`) of a file, which no message may quote.
struct SecretSpan {
  std::size_t begin = 0;
  std::size_t end = 0;
};

/// Collects the defaults of one variable after another, and keeps those that are secret.
class SecretCollector {
 public:
  void add_default(SecretSpan span) { spans_.push_back(span); }
  /// Notes the source text of the value of `sensitive` or `ephemeral`.
  void add_flag(std::string_view value) noexcept {
    is_secret_ = is_secret_ || (value != "false" && value != "\"false\"" && value != "null");
  }
  void end_variable();
  [[nodiscard]] const std::vector<SecretSpan>& spans() const noexcept { return spans_; }

 private:
  std::vector<SecretSpan> spans_{};
  std::size_t kept_ = 0;
  bool is_secret_ = false;
};

/// Follows the structure of JSON text without decoding it. Arrays can surround any level of a
/// block, so only objects count as levels.
class JsonSecrets {
 public:
  /// Returns the secret defaults in order, or nothing if the structure is broken. Linear.
  static std::optional<std::vector<SecretSpan>> in(std::string_view source);

 private:
  explicit JsonSecrets(std::string_view source)
      : text_(source), at_(text::byte_order_mark_length(source)) {}

  char peek() noexcept;
  bool take(char expected) noexcept;

  bool string() noexcept;

  bool value(std::size_t level, bool in_variables, std::size_t depth);

  bool member(std::size_t level, bool in_variables, std::size_t depth);

  /// Bounds the recursion. Deeper text counts as broken.
  static constexpr std::size_t deepest = 256;
  std::string_view text_;
  std::size_t at_;
  SecretCollector found_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/diagnostic/json_secrets.ipp>
#endif
