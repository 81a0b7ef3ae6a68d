// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/language/diagnostic/json_secrets.hpp>

#include <cstddef>
#include <string_view>

/// Decides which parts of a file an excerpt must not show.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where a file in either syntax has secrets: the values of sensitive and ephemeral variables and
/// outputs, credentials, and literals that are passed to `sensitive`.
///
/// After a syntax error, it is uncertain where a value or a block ends. If such a file may have a
/// secret variable or output, everything from the first such value on counts as secret.
class SecretDefaults {
 public:
  /// Takes linear time.
  SecretDefaults(std::string_view source, bool is_native);

  /// Returns whether the bytes [`begin`, `end`) contain part of a secret. Logarithmic.
  [[nodiscard]] bool overlap(std::size_t begin, std::size_t end) const noexcept;
  /// Returns whether `offset` may be in a block that gives values to the variables of another file.
  [[nodiscard]] bool may_be_input(std::size_t offset) const noexcept;
  /// Returns whether `offset` may be among local values.
  [[nodiscard]] bool may_be_local(std::size_t offset) const noexcept;

 private:
  static constexpr std::size_t none = std::string_view::npos;

  static PlainArray<SecretSpan> find_blocks(std::string_view source, bool is_native,
                                            std::string_view types);
  static void add_guesses(std::string_view source, SecretCollector& found);
  /// Returns whether `flag` occurs anywhere without the value `false`.
  static bool may_set(std::string_view source, std::string_view flag) noexcept;

  PlainArray<SecretSpan> spans_{};
  PlainArray<SecretSpan> inputs_{};
  PlainArray<SecretSpan> locals_{};
};

/// What the caller of `screen_excerpt` knows beyond the diagnostic.
struct KnownSecrets {
  /// Those of the quoted file.
  const SecretDefaults* in_file = nullptr;
  /// Tests the name of a variable of the module.
  const NameTest* variables = nullptr;
  /// Whether the diagnostic is about a secret value, or about text that may be one.
  bool is_about_secret = false;
  /// Whether it is about a value that has no mark, but that becomes a secret.
  bool is_in_secret = false;
};

/// Removes what a diagnostic quotes from the source if that may show a secret. No other code does.
/// A file of values is never quoted, because it does not say which of them are secret.
void screen_excerpt(Diagnostic& diagnostic, const KnownSecrets& known);

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/hcl/secret_defaults.ipp>
#endif
