// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>

#include <string_view>

namespace tfpp {

/// @name Reading plans and states
/// These functions read the output of `terraform show -json`, in version 0.x or 1.x of its format,
/// from a file or a string. Other input gives a result that converts to `false` and has
/// diagnostics.
///
///     load_plan("tfplan.json").find("aws_instance.web")->after["ami"].as_string()
///     parse_state(text).outputs.at("ip").value.as_string()
///
/// @{

/// Reads a plan from a JSON file.
[[nodiscard]] Plan load_plan(const PathText& path);
/// Reads a plan from JSON text.
[[nodiscard]] Plan parse_plan(std::string_view text);
/// Reads a state from a JSON file.
[[nodiscard]] State load_state(const PathText& path);
/// Reads a state from JSON text.
[[nodiscard]] State parse_state(std::string_view text);
/// @}

/// Reads the output of `terraform output -json`. The result has only outputs, or diagnostics.
///
///     parse_outputs(text).outputs.at("services").value.as<std::vector<Service>>()
[[nodiscard]] State parse_outputs(std::string_view text);

}  // namespace tfpp

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/plans/loading.ipp>
#endif
