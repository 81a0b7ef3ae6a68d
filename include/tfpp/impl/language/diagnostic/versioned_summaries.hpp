// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/language/diagnostic/finding.hpp>
#include <tfpp/grammar.hpp>

#include <string_view>

/// The summaries of Terraform 1.11 that other versions word differently.
namespace tfpp::detail {

inline constexpr std::string_view backend_with_cloud_summary =
    "Both a backend and cloud configuration are present";
inline constexpr std::string_view second_backend_summary = "Duplicate backend configuration";
inline constexpr std::string_view second_cloud_summary = "Duplicate HCP Terraform configurations";
inline constexpr std::string_view ephemeral_lifecycle_summary =
    "Invalid ephemeral resource lifecycle argument";

struct OtherSummary {
  std::string_view original{};
  grammar::Since since{};
  std::string_view summary{};
};

inline constexpr grammar::Since only_opentofu{grammar::never, {}};

inline constexpr OtherSummary other_summaries[] = {
    {backend_with_cloud_summary,
     {{1, 15}, grammar::never},
     "Conflicting 'cloud' and 'backend' configuration blocks are present"},
    {backend_with_cloud_summary, only_opentofu,
     "Both a backend and a cloud configuration are present"},
    {second_backend_summary, {{1, 15}, grammar::never}, "Duplicate 'backend' configuration block"},
    {second_cloud_summary, only_opentofu, "Duplicate cloud configurations"},
    {rules::ephemeral_root_output.summary, only_opentofu, "Invalid output configuration"},
    {ephemeral_lifecycle_summary, only_opentofu,
     "Invalid lifecycle configuration for ephemeral resource"},
    {rules::invalid_for_each_set.summary, only_opentofu, rules::invalid_for_each_argument.summary},
    {rules::invalid_reference_expression.summary, only_opentofu, "Expected string expression"},
    {rules::stored_ephemeral_value.summary, only_opentofu,
     "Ephemeral value used in non-ephemeral context"},
};

}  // namespace tfpp::detail
