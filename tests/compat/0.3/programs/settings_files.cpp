// SPDX-License-Identifier: BSL-1.0
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>

#include <iostream>
#include <string>
#include <vector>

namespace settings_files_program {

using namespace tfpp;

struct Team {
  std::string name;
  int port = 80;
  bool tls = false;
  static constexpr auto optional_members = {"tls"};
};

struct Settings {
  std::vector<Team> teams;
};

void print(const Settings& settings) {
  for (const Team& team : settings.teams)
    std::cout << team.name << ' ' << team.port << ' ' << team.tls << '\n';
}

int run() {
  print(load_value("../../inputs/teams.json").as<Settings>());
  print(load_file("../../inputs/teams.tfvars").as<Settings>({.ignore_unknown_keys = true}));
  return 0;
}

}  // namespace settings_files_program
