// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/evaluate/value.hpp>

#include <optional>
#include <string>

/// Prints types and values as `terraform console` does, except for white space and commas.
namespace tfpp_test {

/// Removes the characters that only lay out the console's output.
[[nodiscard]] std::string without_layout(std::string text);

/// Returns what `type(value)` prints.
[[nodiscard]] std::string console_text(const tfpp::EvaluatedType& type);

/// Returns what a value prints, or nothing if a string in it would need an escape.
[[nodiscard]] std::optional<std::string> console_text(const tfpp::EvaluatedValue& value);

/// Returns the result of `jsonencode` for a wholly known value. It shares no code with the library.
[[nodiscard]] std::string json_text(const tfpp::EvaluatedValue& value);

}  // namespace tfpp_test
