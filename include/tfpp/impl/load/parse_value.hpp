// SPDX-License-Identifier: BSL-1.0
#pragma once

// Declares the parser for JSON that is plain data and not a Terraform file.

#include <tfpp/api/language/grammar/types.hpp>
#include <tfpp/diagnostic.hpp>
#include <tfpp/impl/document/tape/tape.hpp>

#include <string>

namespace tfpp::detail {

struct ParsedValue {
  /// Holds the value. It is empty after an error.
  Tape tape{};
  /// The first mistake in the text, if the tape is empty.
  Diagnostic error{};

  explicit operator bool() const noexcept { return !tape.empty(); }
  [[nodiscard]] ValueRef value() const noexcept { return tape.cursor<ValueRef>(); }
};

/// Parses a text that is one JSON value of any type. `//` is an ordinary key, and a duplicate key
/// is an error. Defined in load.ipp.
/// @param reading `expression` if strings are templates, and `literal_data` if they are not.
ParsedValue parse_value(std::string text, grammar::Reading reading);

}  // namespace tfpp::detail
