// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>

#include <string>

/// Diagnostics for programs that show them next to the source.
namespace tfpp_command {

/// Counts the columns again, with one for each code point. Terraform counts grapheme clusters, and
/// in JSON a tab twice. Reads each file once.
/// @param standard_input the text of the file `<stdin>`
[[nodiscard]] tfpp::Diagnostics with_code_point_columns(const tfpp::Diagnostics& diagnostics,
                                                        const std::string& standard_input);

/// Formats diagnostics as GitHub Actions workflow commands, one per line.
[[nodiscard]] std::string github_commands(const tfpp::Diagnostics& diagnostics);

}  // namespace tfpp_command
