// SPDX-License-Identifier: BSL-1.0
#include <tfpp/all.hpp>

#include <hosted/cloud.hpp>
#include <hosted/providers.hpp>

#include <iostream>

namespace project_schemas_program {

using namespace tfpp;
using namespace tfpp::testing;
using hosted::cloud::Firewall;

Root environment(const char* name) {
  Root root(name);
  Firewall web("web");
  web.tags({{"Owner", name}}).ingress(Firewall::Ingress().port(22));
  web.ingress(dynamic_blocks(List{80, 443},
                             [](auto& rule, const Iterator& port) { rule.port(port.value); }));
  root.add(web, hosted::cloud::Route("out").target("gateway"));
  return root;
}

int run() {
  const LoadedSchemas schemas = load_schemas("../../inputs/schemas.json");
  Project built;
  built.add(environment("dev"), environment("prod"));
  hosted::require_used_providers(built);
  const Project project = conform(built, *schemas);
  const Plan plan = plan_offline(project);
  for (const Verdict& verdict :
       {all(project, resources("cloud_*").having("tags"), with("tags.Owner")),
        all(project, resources("cloud_*"), with("tags.Owner")),
        all(conform(built.root("dev"), *schemas), resources().having("target"), with("target")),
        count_is(plan, creates("cloud_*").having("tags"), 2)})
    std::cout << static_cast<bool>(verdict) << ' ' << verdict.undecided() << '\n';

  for (const auto& change : diff(project.root("dev"), project.root("prod")))
    std::cout << change.address << '\n';
  project.root("dev").document("main.tf.json").save("main.tf.json");
  return 0;
}

}  // namespace project_schemas_program
