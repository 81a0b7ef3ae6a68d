// SPDX-License-Identifier: BSL-1.0
#include <tfpp/built_in.hpp>
#include <tfpp/edit.hpp>
#include <tfpp/project.hpp>
#include <tfpp/scope.hpp>
#include <tfpp/testing.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>

namespace whole_projects_program {

using namespace tfpp;
using namespace tfpp::testing;

int run() {
  Root network("network");
  network.backend(built_in::backend::Local().path("network.tfstate"));
  network.add(Document().add(Output("cidr").value("10.0.0.0/16")));
  Scope(network, "blue").add(Resource("terraform_data", "gateway"));
  Root app("app");
  app.add(Resource("terraform_data", "web").set("input", app.read(network).attr("cidr")));

  Project project;
  project.add(network, app);
  std::cout << project.for_each<Resource>("terraform_data.*", [](Resource& each) {
    each.set("triggers_replace", 1);
  }) << '\n';
  if (!check(network) || !plan_offline(network).ok) return 1;
  if (!all(project, resources("terraform_data"), with("triggers_replace", 1))) return 1;
  const Plan plan = plan_offline(project);
  if (!creates(plan, "terraform_data.web", with("input", "10.0.0.0/16"))) return 1;
  std::cout << plan.find("terraform_data.web")->root << '\n';
  project.save("out");
  return 0;
}

}  // namespace whole_projects_program
