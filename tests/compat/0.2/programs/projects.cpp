// SPDX-License-Identifier: BSL-1.0
#include <tfpp/project.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>
#include <string>

namespace projects_program {

using namespace tfpp;

Project infrastructure(std::initializer_list<std::string> environments) {
  Root network("network");
  const auto vpc = Resource("aws_vpc", "main").set("cidr_block", "10.0.0.0/16");
  network.add(vpc, Output("vpc_id").value(vpc.attr("id")));

  LocalModule service("modules/service");
  service.add(Variable("vpc_id"), Resource("aws_security_group", "web").set("vpc_id", var("vpc_id")));

  Project project;
  project.add(network, service);
  for (const std::string& name : environments) {
    Root root(name);
    root.add(root.call("web", service).set("vpc_id", root.read(network).attr("vpc_id")));
    project.add(root);
  }
  return project;
}

int run() {
  if (check(infrastructure({"dev", "prod"})).has_errors()) return 1;
  for (const auto& path : infrastructure({"dev", "prod"}).save("out").written) std::cout << "+ " << path << '\n';
  for (const auto& path : infrastructure({"prod"}).save("out").removed) std::cout << "- " << path << '\n';
  return 0;
}

}  // namespace projects_program
