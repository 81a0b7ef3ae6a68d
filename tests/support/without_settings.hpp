// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/terraform/options.hpp>

namespace tfpp_test {

/// Returns options that run Terraform without `TF_` variables or a CLI configuration file.
[[nodiscard]] tfpp::RunOptions without_settings();

}  // namespace tfpp_test
