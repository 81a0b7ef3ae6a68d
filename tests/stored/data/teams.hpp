// SPDX-License-Identifier: BSL-1.0
#pragma once

// The project that release 0.7 saved in 0.7/former_root.

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>

#include <initializer_list>

namespace stored_data {

/// Returns these roots, and the variable files of the roots `kept` and `gone`.
inline tfpp::Project teams(std::initializer_list<const char*> roots) {
  using namespace tfpp;
  Project project;
  for (const char* path : roots)
    project.add(Root(path).add(
        Variable("teams"), Resource("terraform_data", "team").for_each(fn::toset(var("teams")))));
  project.file("kept/terraform.tfvars", "teams = [\"red\"]\n");
  project.file("gone/terraform.tfvars", "teams = [\"blue\"]\n");
  return project;
}

}  // namespace stored_data
