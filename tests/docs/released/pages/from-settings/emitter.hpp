#pragma once
#include <tfpp/load.hpp>
#include <tfpp/project.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

struct Alarm {
  int error_threshold = 5;
};

struct Service {
  std::string image;
  int port = 0;
  int replicas = 1;
  bool public_ = false;
  std::vector<std::string> needs{};
  std::optional<Alarm> alarm{};

  static constexpr auto required_members = {"image", "port"};
};

struct Settings {
  std::string domain;
  std::vector<std::pair<std::string, std::optional<Service>>> services;
};

/// Returns what the settings do wrong, although their keys and types are right.
inline tfpp::Diagnostics check_rules(const std::string& env, const Settings& settings,
                                     const tfpp::LoadedValue& files) {
  std::map<std::string, bool> exists;
  for (const auto& [name, service] : settings.services) exists[name] = service.has_value();
  const std::string missing = env + " has no service ";
  tfpp::Diagnostics found;
  for (const auto& [name, service] : settings.services) {
    if (!service) continue;
    if (service->replicas < 1)
      found.add(files.at("services", name, "replicas").error("a service needs a replica"));
    for (const std::string& other : service->needs)
      if (!exists[other]) found.add(files.at("services", name, "needs").error(missing + other));
  }
  return found;
}

/// Returns the blocks of one service.
inline tfpp::Document blocks_of(const std::string& name, const Service& service,
                                const std::string& domain) {
  using namespace tfpp;
  List<> needs;
  for (const std::string& other : service.needs)
    needs.add(Resource("terraform_data", other).attr("id"));
  const auto server = Resource("terraform_data", name)
                          .set("input", {{"image", service.image},
                                         {"port", service.port},
                                         {"replicas", service.replicas},
                                         {"needs", needs}});
  Document blocks;
  blocks.add(server);
  if (service.alarm)
    blocks.add(Resource("terraform_data", name + "_alarm").set("input", *service.alarm));
  if (service.public_) blocks.add(Output(name + "_url").value("https://" + name + "." + domain));
  return blocks;
}

inline tfpp::Root environment(const std::string& env) {
  const auto files = tfpp::load_layers({"settings/base.yaml", "settings/" + env + ".yaml"});
  const auto settings = files.as<Settings>();
  if (const tfpp::Diagnostics found = check_rules(env, settings, files); found.has_errors())
    throw tfpp::Error(found.text());

  tfpp::Root root(env);
  root.comment("Generated from the files in settings/.");
  for (const auto& entry : settings.services) {
    if (!entry.second) continue;
    build_from(files.at("services", entry.first),
               [&] { root.add(blocks_of(entry.first, *entry.second, settings.domain)); });
  }
  return root;
}

inline tfpp::Project infrastructure() {
  tfpp::Project project;
  project.laid_over("out");
  for (const char* env : {"dev", "prod"}) project.add(environment(env));
  return project;
}
