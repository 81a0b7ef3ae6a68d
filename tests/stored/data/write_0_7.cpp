// SPDX-License-Identifier: BSL-1.0
// Built with release 0.7 and run in this folder, it wrote 0.7/former_root. The manifest of
// 0.7/converted is from that release's `tfpp init PROJECT --from 0.7/converted --in-place`.
#include "teams.hpp"

int main() {
  using tfpp::MoveHistory;
  stored_data::teams({"kept", "gone"})
      .save("0.7/former_root", {.moves = MoveHistory{.version = 1}});
  stored_data::teams({"kept"}).save("0.7/former_root", {.moves = MoveHistory{.version = 2}});
}
