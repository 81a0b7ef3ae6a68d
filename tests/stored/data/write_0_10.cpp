// SPDX-License-Identifier: BSL-1.0
// Built with release 0.10 and run in this folder, it wrote the projects in 0.10/.
#include "listeners.hpp"
#include "queues.hpp"

#include <fstream>

int main() {
  using namespace stored_data;
  queues().save("0.10/backslash", {.moves = tfpp::MoveHistory{.version = 1}});
  listeners("first").save("0.10/listeners", listener_options(1));
  std::ofstream("0.10/listeners/app/ports.tf") << listener_ports;
  listeners("first").save("0.10/listeners", listener_options(1));
}
