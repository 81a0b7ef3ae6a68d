// SPDX-License-Identifier: BSL-1.0
#include <tfpp/temporary_directory.hpp>
#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>

namespace running_terraform_program {

using namespace tfpp;

int run() {
  Document doc;
  const auto env = Variable("env").type(types::string);
  doc.add(env, Resource("terraform_data", "web").set("input", tmpl("web-{}", env)));
  const auto terraform = find_terraform();
  if (!terraform) return 1;

  const TemporaryDirectory folder;
  WorkingDirectory directory(*terraform, folder.path());
  directory.save("main.tf.json", doc);
  if (const auto init = directory.init(); !init) std::cerr << init.diagnostics;
  const auto plan = directory.plan({.variables = {{"env", "prod"}},
                                    .run = {.timeout = std::chrono::minutes(2)}});
  if (!plan) std::cerr << plan.diagnostics;
  for (const auto& change : plan.changes) std::cout << change.address << ' ' << change.after["input"].as<std::string>() << '\n';
  return 0;
}

}  // namespace running_terraform_program
