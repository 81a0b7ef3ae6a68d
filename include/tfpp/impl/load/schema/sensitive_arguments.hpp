// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/access.hpp>
#include <tfpp/impl/base/function_ref.hpp>
#include <tfpp/impl/language/credentials/excerpt_screen.hpp>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace tfpp::detail {

/// Knows which arguments their providers keep secret. Schemas are in a higher layer than the
/// comparisons that need this.
class SensitiveArguments {
 public:
  using Found = FunctionRef<void(const ValueReader&)>;

  SensitiveArguments() = default;
  SensitiveArguments(const SensitiveArguments&) = delete;
  SensitiveArguments& operator=(const SensitiveArguments&) = delete;
  virtual ~SensitiveArguments() = default;

  /// Returns the sensitive arguments of the schemas that a text was loaded or conformed with, or
  /// null.
  static const SensitiveArguments* of(const Source& source) noexcept {
    const auto* stored = source.schemas.get<std::shared_ptr<const SensitiveArguments>>();
    return stored == nullptr ? nullptr : stored->get();
  }

  /// Calls `found` with the value of each such argument of a top-level block, at any depth.
  virtual void for_each_in(const BlockView& block, Found found) const = 0;

  /// Returns whether a top-level block has a schema, so that `for_each_in` misses nothing.
  [[nodiscard]] virtual bool has_schema(const BlockView& block) const = 0;

  /// Returns whether `text`, which need not parse, has the name of such an argument.
  [[nodiscard]] virtual bool are_named_in(std::string_view text) const = 0;

  /// Returns what a loader has found, without the excerpts of the files that have such a name.
  /// @param text_of Returns the text of the file with this name.
  [[nodiscard]] Diagnostics screened(
      const Diagnostics& found, FunctionRef<std::string_view(const std::string&)> text_of) const {
    Diagnostics out;
    std::optional<std::string> file;
    bool is_secret = false;
    for (Diagnostic& one : found.with_notes()) {
      if (file != one.range.file) is_secret = are_named_in(text_of(file.emplace(one.range.file)));
      screen_excerpt(one, is_secret);
      out.add(std::move(one));
    }
    return out;
  }
};

}  // namespace tfpp::detail
