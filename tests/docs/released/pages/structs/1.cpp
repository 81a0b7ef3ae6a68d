#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>
#include <tfpp/tfpp.hpp>
#include <tfpp/write_hcl.hpp>

#include <iostream>
#include <map>
#include <string>
#include <vector>
using namespace tfpp;

enum class Tier { web, database };

struct Team {
  std::string name;
  int port = 80;
  bool tls = false;
  Tier tier = Tier::web;
  std::map<std::string, std::string> tags{};

  static constexpr auto optional_members = {"tls", "tier", "tags"};
};

struct Settings {
  std::vector<Team> teams;
};

int main() {
  const auto settings = load_value("teams.yaml").as<Settings>();
  Document doc;
  for (const Team& team : settings.teams) doc.add(Resource("terraform_data", team.name).set("input", team));
  doc.save("main.tf");
if (std::getenv("BLOCK_5")) {
try {
  std::cout << load_value("wrong.yaml").as<Settings>().teams.size();
} catch (const Error& error) {
  std::cout << error.what() << '\n';
}
} else if (std::getenv("BLOCK_9")) {
const auto teams = load_layers({"base.yaml", "prod.yaml"}).as<std::map<std::string, Team>>();
for (const auto& [key, team] : teams) std::cout << team.name << ' ' << team.port << '\n';
} else if (std::getenv("BLOCK_12")) {
for (const Team& team : load_value("teams.csv").as<std::vector<Team>>())
  std::cout << team.name << ' ' << team.port << '\n';
} else if (std::getenv("BLOCK_14")) {
std::cout << to_native(load_value("teams.csv").as<Value>()) << '\n';
}
}
