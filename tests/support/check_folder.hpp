// SPDX-License-Identifier: BSL-1.0
#pragma once

#include "scratch_directory.hpp"
#include "terraform.hpp"
#include <tfpp/api/features/check/options.hpp>
#include <tfpp/diagnostic.hpp>

#include <string>
#include <vector>

namespace tfpp_test {

/// Diagnostics in source order, formatted as `main.tf.json:3 Summary`. Warnings start with `warning
/// `.
using Findings = std::vector<std::string>;

/// Runs `check` on a directory that contains `files`.
[[nodiscard]] Findings check_folder(const Files& files, const tfpp::CheckOptions& options = {});

/// Like `check_folder`, but returns the full diagnostics.
[[nodiscard]] tfpp::Diagnostics check_folder_fully(const Files& files,
                                                   const tfpp::CheckOptions& options = {});

/// Formats Terraform's diagnostics. A missing location becomes line 0.
[[nodiscard]] Findings findings_of(const Verdict& verdict);

}  // namespace tfpp_test
