// SPDX-License-Identifier: BSL-1.0
// The project that release 0.10 saved in 0.10/backslash.
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

namespace stored_data {

/// Release 0.10 did not read the module, and recorded its call like a remote one.
inline tfpp::Project queues() {
  using namespace tfpp;
  return Project().add(
      Root("app").add(Module("jobs").source(".\\jobs").set("size", 1)),
      LocalModule("app/jobs")
          .add(Variable("size"), Resource("terraform_data", "a").set("input", var("size"))));
}

}  // namespace stored_data
