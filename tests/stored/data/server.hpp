// SPDX-License-Identifier: BSL-1.0
// The project that each release saved in renamed/ and half_renamed/.
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

namespace stored_data {

inline tfpp::Project server(const char* name) {
  using namespace tfpp;
  return Project().add(Root("app").add(Resource("terraform_data", name).set("input", "server")));
}

}  // namespace stored_data
