// SPDX-License-Identifier: BSL-1.0
#include <tfpp/load.hpp>
#include <tfpp/structs.hpp>

#include <iostream>
#include <string>
#include <vector>

namespace csv_settings_program {

using namespace tfpp;

enum class Tier { public_, internal };

struct Team {
  std::string name;
  int port = 0;
  Tier tier = Tier::internal;
};

int run() {
  for (const Team& team : load_value("../../inputs/teams.csv").as<std::vector<Team>>())
    std::cout << team.name << ' ' << team.port << ' ' << enum_name(team.tier) << '\n';
  return 0;
}

}  // namespace csv_settings_program
