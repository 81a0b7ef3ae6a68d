// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/terraform.hpp>

#include <iostream>
#include <string>

namespace running_terraform_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  Project project;
  project.add(Root("right").add(Resource("terraform_data", "web")),
              Root("ancient").add(Terraform().required_version("< 0.12")));
  const TerraformVerdict verdict = accepted_by_terraform(project);
  std::cout << static_cast<bool>(verdict) << ' ' << verdict.has_failed_download() << '\n';
  for (const std::string& root : verdict.rejected_roots()) std::cout << root << '\n';
  return 0;
}

}  // namespace running_terraform_program
