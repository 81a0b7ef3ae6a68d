// SPDX-License-Identifier: BSL-1.0
// Generates a whole project: a root that calls one module for each service in a list of structs.
#include <tfpp/project.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <iostream>
#include <string>
#include <vector>

using namespace tfpp;

struct Service {
  std::string name;
  int port = 80;
};

namespace {

LocalModule service_module() {
  LocalModule module("modules/service");
  const auto server =
      Resource("terraform_data", "server").set("input", tmpl("{}:{}", var("name"), var("port")));
  module.add(variables_of<Service>()).add(server);
  module.document("outputs.tf").add(Output("address").value(server.attr("output")));
  return module;
}

Project shop(const std::vector<Service>& services) {
  const LocalModule service = service_module();
  Root root(".");
  for (const auto& [name, port] : services) {
    const Module call = root.call(name, service).set("name", name).set("port", port);
    root.add(call, Output(name).value(call.attr("address")));
  }
  return Project().add(service, root);
}

}  // namespace

int main(int argc, char** argv) {
  const Project project = shop({{.name = "web"}, {.name = "api", .port = 8080}});
  if (const Diagnostics found = check(project); found.has_errors()) {
    std::cerr << found;
    return 1;
  }
  // If you rename a module call, this adds the `moved` block.
  std::cout << project.save(argc > 1 ? argv[1] : ".", {.moves = MoveHistory{}});
  std::cout << plan_offline(project).at(".");
}
