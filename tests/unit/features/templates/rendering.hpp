// SPDX-License-Identifier: BSL-1.0
#pragma once

#include <tfpp/fill.hpp>
#include <tfpp/load.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <string>

namespace tfpp_test {

inline tfpp::Document template_of(const std::string& hcl) {
  return tfpp::load(hcl, {.name = "main.tf"}).value();
}

/// Returns the result as HCL, or the message of the error.
inline std::string rendered_hcl(const std::string& hcl, const tfpp::ValueView& values) {
  const tfpp::Document model = template_of(hcl);
  try {
    return to_hcl(render_template(model, values));
  } catch (const tfpp::Error& error) {
    return error.what();
  }
}

}  // namespace tfpp_test
