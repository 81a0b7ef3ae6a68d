// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>

#include <cstdint>

namespace tfpp::detail {

enum class Cause : std::uint8_t {
  none,
  // Malformed JSON.
  invalid_keyword,
  invalid_number,
  missing_colon,
  missing_comma,
  unclosed_bracket,
  // Terraform words these differently for native syntax.
  unexpected_argument,
  null_key,
  // Why a plan leaves a block out.
  unknown_instances,
  unread_module,
  /// A remote module is left out, because `init` has not installed it.
  uninstalled_module,
  late_instances,  ///< Terraform may not know them either.
  late_reads,      ///< Likewise for a data source, which a plan does not list.
  /// A function reads a file that does not exist, and that a build may write.
  missing_file,
};

}  // namespace tfpp::detail
