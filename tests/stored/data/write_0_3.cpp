// SPDX-License-Identifier: BSL-1.0
// Built with release 0.3 and run in this folder, it wrote 0.3/.
#include "fleet.hpp"

int main() {
  unsigned version = 0;
  for (const char* name : {"first", "second", "third"}) {
    stored_data::fleet(name).save(
        "0.3/project", {.source_map = true, .moves = tfpp::MoveHistory{.version = ++version}});
  }
}
