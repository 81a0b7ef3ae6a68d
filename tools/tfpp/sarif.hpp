// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/diagnostic.hpp>

#include <string>

namespace tfpp_command {

/// Formats diagnostics as SARIF 2.1.0, for code scanning services and editors.
/// @pre The columns count code points; see `with_code_point_columns`.
[[nodiscard]] std::string sarif(const tfpp::Diagnostics& diagnostics);

}  // namespace tfpp_command
