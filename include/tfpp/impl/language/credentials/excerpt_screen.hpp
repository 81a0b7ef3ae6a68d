// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/base/plain_array.hpp>

#include <cstddef>
#include <string_view>

/// Keeps secrets out of the source lines that diagnostics quote.
namespace tfpp::detail {

/// Removes what a diagnostic quotes from the source if `is_secret`. No other code does. A file of
/// values is never quoted, and neither is a password in a URL.
void screen_excerpt(Diagnostic& diagnostic, bool is_secret = false);

/// Decides from a file's text alone which lines the loader's diagnostics may quote. For a file that
/// has loaded, `SecretIndex` knows more.
///
/// An error quotes no line of a file that `mentions_secret`. It does not quote a value that goes to
/// another file or to a provider either, because tfpp cannot follow that value.
class ExcerptScreen {
 public:
  /// Takes linear time.
  ExcerptScreen(std::string_view source, bool is_native);

  /// Returns whether the snippet of `diagnostic` may show a secret. Logarithmic.
  [[nodiscard]] bool hides(const Diagnostic& diagnostic) const;

 private:
  /// The text from one top-level block type, such as `locals`, to the next.
  struct Section {
    std::size_t begin = 0;
    std::string_view type{};
    bool mentions_secret = false;
  };

  PlainArray<Section> sections_{};
  bool is_native_;
  bool mentions_secret_ = false;
};

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/language/credentials/excerpt_screen.ipp>
#endif
