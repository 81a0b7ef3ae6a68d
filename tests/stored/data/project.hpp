// SPDX-License-Identifier: BSL-1.0
// The project that release 0.2 stored.
#pragma once

#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <string_view>

namespace stored_data {

/// Returns a root that calls a module, and has one resource named `server`.
inline tfpp::Project project(std::string_view server) {
  using namespace tfpp;
  LocalModule service("modules/service");
  service.add(Variable("port"));
  service.document("outputs.tf").add(Output("port").value(var("port")));
  Root app("app");
  app.add(Resource("terraform_data", server).set("input", "server"));
  app.add(app.call("service", service).set("port", 80));
  return Project().add(service, app);
}

/// Returns the same with a second root and a plain file.
inline tfpp::Project larger_project(std::string_view server) {
  using namespace tfpp;
  Root jobs("jobs");
  jobs.add(Resource("terraform_data", "backup"));
  return project(server).add(jobs).file("notes.txt", "Generated.\n");
}

}  // namespace stored_data
