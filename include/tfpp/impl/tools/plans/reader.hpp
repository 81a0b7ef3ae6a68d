// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/api/tools/plans/values.hpp>

#include <string>

/// Reads plans and states in versions 0.x and 1.x of their format. For compatibility with later
/// minor versions, a member that is missing or has an unexpected type counts as empty.
namespace tfpp::detail {

/// @param outputs The output of `terraform output -json`, or the same part of a state.
OutputValues outputs_from(const JsonValue& outputs);

/// @param name The file name for diagnostics.
State state_from(const JsonValue& json, const std::string& name = {});

/// @param name The file name for diagnostics.
Plan plan_from(const JsonValue& json, const std::string& name = {});

Plan checked_plan(const JsonValue& json, const std::string& name, Diagnostics diagnostics);

State checked_state(const JsonValue& json, const std::string& name, Diagnostics diagnostics);

State checked_outputs(const JsonValue& json, Diagnostics diagnostics);

}  // namespace tfpp::detail

#ifndef TFPP_SEPARATE_COMPILATION
#include <tfpp/impl/tools/plans/reader.ipp>
#endif
