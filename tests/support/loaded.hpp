// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/load.hpp>

#include <string>
#include <string_view>
#include <utility>

namespace tfpp_test {

/// Loads JSON and ignores its diagnostics. Required arguments may be missing, as in override files.
[[nodiscard]] inline tfpp::Document loaded(std::string_view text) {
  tfpp::LoadOptions options;
  options.override_file = true;
  return load(std::string(text), options).partial();
}

}  // namespace tfpp_test
