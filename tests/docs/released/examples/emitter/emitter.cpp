// SPDX-License-Identifier: BSL-1.0
// Emits a configuration from a settings file: one module call for each service of each team. It
// uses only Terraform's built-in provider, so `terraform init && terraform apply` works offline.
// Link `tfpp::compiled_library`, and `tfpp::functions` for YAML.
//
//     emitter [OUTDIR [SETTINGS]]     writes OUTDIR/main.tf.json and OUTDIR/modules/service
#include <tfpp/check.hpp>
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <exception>
#include <filesystem>
#include <iostream>
#include <map>
#include <string>
#include <vector>

using namespace tfpp;

// These types are the format of the settings file. A member is required unless it has a default or
// is a std::optional.
enum class Tier { frontend, backend };

struct Service {
  std::string name;
  Tier tier;
  int port = 80;
  int replicas = 1;
  std::string command = "serve";
  bool tls = false;
  // C++ cannot tell `= false`, `= 0` or `{}` from no default, so such members are listed.
  static constexpr auto optional_members = {"tls"};
};

struct Team {
  std::string owner;
  std::vector<Service> services;
};

struct Settings {
  std::string domain;
  std::map<std::string, Team> teams;
};

namespace {

Document service_module() {
  // The struct also gives the variable its type and its defaults.
  const auto service = Variable("service").type(types::of<Service>());
  const auto host = Variable("host").type(types::string);
  const auto replica = Resource("terraform_data", "replica")
                           .comment("Stands in for a container or a machine.")
                           .count(service.attr("replicas"))
                           .set("input", service.attr("command"));
  const Expr scheme = cond(service.attr("tls"), "https", "http");
  Document module;
  module.add(service, host, replica);
  module.add(Output("url").value(tmpl("{}://{}:{}", scheme, host, service.attr("port"))),
             Output("commands").value(replica.splat().attr("output")));
  return module;
}

Document root_module(const Settings& settings) {
  Document root;
  for (const auto& [team_name, team] : settings.teams) {
    for (const Service& service : team.services) {
      const std::string name = team_name + "-" + service.name;
      const std::string domain = service.tier == Tier::frontend ? settings.domain : "internal";
      // A struct is a value. Its strings stay literal, so a `${` in the data is not evaluated.
      const Module call = Module(name)
                              .source("./modules/service")
                              .comment("Owned by " + team.owner + ".")
                              .set("service", service)
                              .set("host", tmpl("{}.{}", service.name, domain));
      root.add(call, Output(name).value(call));
    }
  }
  return root;
}

}  // namespace

int main(int argc, char** argv) {
  try {
    // The error lists every misspelled key, missing member and wrong type, each with its line.
    const auto settings = load_value(argc > 2 ? argv[2] : "teams.yaml").as<Settings>();
    const Document root = root_module(settings);
    const std::filesystem::path out = argc > 1 ? argv[1] : ".";
    std::filesystem::create_directories(out / "modules/service");
    service_module().save(out / "modules/service/main.tf.json");

    // With the directory, this also compares each call with the module's variables.
    const Diagnostics found = check(root, {.directory = out.string()});
    std::cerr << found;
    if (found.has_errors()) return 1;
    root.save(out / "main.tf.json");
  } catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 1;
  }
}
