// SPDX-License-Identifier: BSL-1.0
// Built with release 0.10 and run in this folder, it wrote the projects in 0.10/.
#include "queues.hpp"

int main() {
  using namespace stored_data;
  queues().save("0.10/backslash", {.moves = tfpp::MoveHistory{.version = 1}});
}
