// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/document.hpp>

#include <string>

namespace tfpp_test {

/// Formats the differences between two documents for a failure message.
[[nodiscard]] std::string difference(const tfpp::Document& before, const tfpp::Document& after);

}  // namespace tfpp_test
