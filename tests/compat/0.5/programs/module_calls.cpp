// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>
#include <tfpp/built_in.hpp>

#include <worker_module/module.hpp>

namespace module_calls_program {

using namespace tfpp;

int run() {
  LocalModule worker("modules/worker");
  worker.add(Variable("name").type(types::string));
  const auto east = Provider("aws").alias("east");
  const auto west = Provider("aws").alias("west");

  Root app("envs/app");
  app.backend(built_in::backend::Azurerm().key("app").encryption_scope("states"));
  app.add(east, west, Terraform().required_provider("aws", {.source = "hashicorp/aws"}));
  app.add(Terraform().required_provider("random", {.source = "hashicorp/random"}));
  app.add(app.call(worker_module::Module("typed", {.name = "mail"}).provider("aws", east), worker));
  app.add(app.call("untyped", worker)
              .set("name", "jobs")
              .provider("aws", east)
              .provider("aws.replica", west));
  app.add(Output("tags").value(fn::merge({{"a", 1}}, {{"b", 2}}, {{"c", 3}}, {{"d", 4}})));
  Project().add(worker, app).save("out");
  return 0;
}

}  // namespace module_calls_program
