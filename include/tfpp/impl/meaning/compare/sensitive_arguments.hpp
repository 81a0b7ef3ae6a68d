// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/language/hcl/secret_defaults.hpp>

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp {
inline namespace v1 {
namespace detail {

/// Knows which arguments their providers keep secret. Schemas are in a higher layer than the
/// comparisons that need this.
class SensitiveArguments {
 public:
  /// Takes the member of the top-level block that is the argument or has it, and the argument.
  using Found =
      FunctionRef<void(std::string_view member, std::string_view name, const ValueReader& value)>;

  SensitiveArguments() = default;
  SensitiveArguments(const SensitiveArguments&) = delete;
  SensitiveArguments& operator=(const SensitiveArguments&) = delete;
  virtual ~SensitiveArguments() = default;

  /// Returns those of the schemas that a text was loaded or conformed with, or null.
  static const SensitiveArguments* of(const Source& source) noexcept {
    const auto* stored = source.schemas.get<std::shared_ptr<const SensitiveArguments>>();
    return stored == nullptr ? nullptr : stored->get();
  }

  /// Calls `found` for each such argument of a top-level block, at any depth.
  virtual void for_each_in(const BlockView& block, Found found) const = 0;

  /// Returns the end of the first name in `text` that may be one, or 0. The text need not parse.
  [[nodiscard]] virtual std::size_t first_in(std::string_view text) const = 0;

  /// Returns what a loader has found, without the excerpts from the first such name of a file on.
  /// @param text_of Returns the text of the file with this name.
  [[nodiscard]] Diagnostics screened(
      const Diagnostics& found, FunctionRef<std::string_view(const std::string&)> text_of) const {
    Diagnostics out;
    std::optional<std::string> file;
    std::size_t first = 0;
    for (Diagnostic& one : found.with_notes()) {
      if (file != one.range.file) first = first_in(text_of(file.emplace(one.range.file)));
      if (first != 0 && first <= one.snippet_offset + one.snippet.size())
        screen_excerpt(one, {.is_about_secret = true});
      out.add(std::move(one));
    }
    return out;
  }
};

}  // namespace detail
}  // namespace v1
}  // namespace tfpp
