// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <iostream>
#include <string>

namespace protected_files_program {

using namespace tfpp;

Root app() { return Root("app").file("main.tf", Document().add(Variable("size"))); }

Project with_values(const std::string& name) {
  return Project().add(app().file(name, VariableValues{{"size", 2}}));
}

bool is_refused(const Project& project, const ProjectOptions& options) {
  try {
    project.save("out", options);
  } catch (const Error&) {
    return true;
  }
  return false;
}

int run() {
  const ProjectOptions careful{.refuse_deletions = true};
  with_values("terraform.tfvars").save("out", careful);
  std::cout << is_refused(Project().add(app()), careful) << '\n'
            << is_refused(Project().add(app()).hand_back("app/misspelled.tfvars"), {}) << '\n'
            << is_refused(with_values("size.auto.tfvars"), careful) << '\n';
  return 0;
}

}  // namespace protected_files_program
