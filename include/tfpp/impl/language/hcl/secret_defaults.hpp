// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/impl/language/diagnostic/json_secrets.hpp>
#include <tfpp/impl/language/hcl/body_parser.hpp>

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

/// Decides which parts of a file an excerpt must not show.
namespace tfpp {
inline namespace v1 {
namespace detail {

/// Where a file in either syntax has the defaults of sensitive and ephemeral variables.
///
/// After a syntax error, it is uncertain where a value or a variable ends. If such a file may have
/// a secret variable, everything from the first default on counts as secret.
class SecretDefaults {
 public:
  /// Takes linear time, and parses only a text that may have secrets.
  SecretDefaults(std::string_view source, bool is_native);

  /// Returns whether the bytes [`begin`, `end`) contain part of a secret. Logarithmic.
  [[nodiscard]] bool overlap(std::size_t begin, std::size_t end) const noexcept;

 private:
  static constexpr std::size_t none = std::string_view::npos;

  class NativeSecrets {
   public:
    static std::optional<std::vector<SecretSpan>> in(std::string_view source);

    void open_block(const HclBlockHead& head);
    void close_block(std::size_t /*end*/);
    void argument(const HclArgument& item);

   private:
    explicit NativeSecrets(std::string_view source) : text_(source) {}

    std::string_view text_;
    std::size_t depth_ = 0;
    bool in_variable_ = false;
    SecretCollector found_{};
  };

  /// Returns whether `flag` occurs anywhere without the value `false`.
  static bool may_set(std::string_view source, std::string_view flag) noexcept;

  std::vector<SecretSpan> spans_{};
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/hcl/secret_defaults.ipp>
#endif
