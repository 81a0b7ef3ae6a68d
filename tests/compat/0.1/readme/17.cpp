#include <tfpp/terraform.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>
using namespace tfpp;

int main() {
  Document doc;
  const auto env = Variable("env").type(types::string);
  doc.add(env, Resource("terraform_data", "web").set("input", tmpl("web-{}", env)));
  const auto terraform = find_terraform();
  if (!terraform) return 0;

  const TemporaryDirectory folder;
  WorkingDirectory directory(*terraform, folder.path());
  directory.save("main.tf.json", doc);
  if (const auto init = directory.init(); !init) std::cerr << init.diagnostics;
  const auto plan = directory.plan({.variables = {{"env", "prod"}},
                                    .run = {.timeout = std::chrono::minutes(2)}});
  if (!plan) std::cerr << plan.diagnostics;
  for (const auto& change : plan.changes) std::cout << change.address << ' ' << change.after;
}
