// SPDX-License-Identifier: BSL-1.0
#include <tfpp/error.hpp>
#include <tfpp/plan.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <iostream>
#include <optional>
#include <string>
#include <vector>

namespace structs_program {

using namespace tfpp;

enum class Tier { web, database };

struct Service {
  std::string name;
  Tier tier;
  int port = 80;
  std::optional<bool> public_{};
};

struct Settings {
  std::vector<Service> services;
};

int run() {
  Document doc;
  doc.add(variables_of<Settings>());
  doc.save("main.tf.json");

  const Settings prod{{{.name = "api", .tier = Tier::web}}};
  VariableValues::from(prod).save("prod.tfvars.json");

  // This text would come from `terraform output -json`.
  const State state = parse_outputs(R"({"all": {"value": [{"name": "db", "tier": "cache"}]}})");
  try {
    std::cout << state.outputs.at("all").value.as<std::vector<Service>>().size();
  } catch (const Error&) {
    std::cout << "rejected\n";
  }
  return 0;
}

}  // namespace structs_program
