// SPDX-License-Identifier: BSL-1.0
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>

#include <iostream>
#include <string>
#include <vector>

namespace yaml_settings_program {

using namespace tfpp;

struct Team {
  std::string name;
  int port = 0;
  bool tls = false;
};

int run() {
  for (const Team& team : load_value("../../inputs/teams.yaml").as<std::vector<Team>>())
    std::cout << team.name << ' ' << team.port << ' ' << team.tls << '\n';
  return 0;
}

}  // namespace yaml_settings_program
